/** The series of queues are bounded, and the largest backlogs are kept. */
import { Registry } from "prom-client";
import { expect, test } from "vitest";

import { queueDefaults } from "../../../src/common/api/queues.js";
import { boundedGauges, queueSubject } from "../../../src/observability/bounded-gauges.js";

const counts = { waiting: 0, active: 0, delayed: 0, dead: 0, done: 0, skipped: 0 };
const queue = { ...queueDefaults, ...counts, log: "l", id: 1, oldestMs: 1500, workers: [] };

test("a scrape keeps whole queues with the largest backlogs, and counts the rest", async () => {
  const registry = new Registry();
  const show = boundedGauges(registry);
  const subjects = [
    queueSubject({ ...queue, name: "calm", done: 900, delayed: 900 }),
    queueSubject({ ...queue, name: "behind", waiting: 9 }),
    queueSubject({ ...queue, name: "failing", dead: 1 }),
  ];
  show({ seriesMax: 20, subjects, unreadCount: 70 });
  const text = await registry.metrics();
  expect(text.match(/^proglog_queue/gm)).toHaveLength(14);
  expect(text).toContain('proglog_queue_jobs{log="l",queue="behind",state="waiting"} 9\n');
  expect(text).toContain('proglog_queue_oldest_seconds{log="l",queue="failing"} 1.5\n');
  expect(text).toContain("\nproglog_series_left_out 77\n");

  show({ seriesMax: 20, subjects: [], unreadCount: 0 });
  expect((await registry.metrics()).match(/^proglog.*/gm)).toEqual(["proglog_series_left_out 0"]);
});
