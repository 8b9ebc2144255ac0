/** The series of logs, cursors and queues are bounded, and the largest lags are kept. */
import { expect, test } from "vitest";

import { queueDefaults } from "../../../src/common/api/queues/settings.ts";
import { finish } from "../../../src/common/work-budget.ts";
import { boundedText, emptyReading } from "../../../src/observability/bounded-gauges.ts";
import type { BoundedReading } from "../../../src/observability/bounded-gauges.ts";

const counts = { waiting: 0, active: 0, delayed: 0, dead: 0, done: 0, skipped: 0 };
const queue = { ...queueDefaults, ...counts, log: "l", id: 1, oldestMs: 1500, workers: [] };

function seriesOf(reading: Partial<BoundedReading>): string[] {
  return finish(boundedText({ ...emptyReading, ...reading })).match(/^proglog.*/gm) ?? [];
}

test("a scrape keeps whole queues with the largest backlogs, and counts the rest", () => {
  const queues = [
    { ...queue, name: "calm", done: 900, delayed: 900 },
    { ...queue, name: "behind", waiting: 9 },
    { ...queue, name: "failing", dead: 1 },
  ];
  const series = seriesOf({ seriesMax: 20, queues, unreadQueueCount: 10 });
  expect(series.filter((line) => line.startsWith("proglog_queue"))).toHaveLength(14);
  expect(series).toContain('proglog_queue_jobs{log="l",queue="behind",state="waiting"} 9');
  expect(series).toContain('proglog_queue_oldest_seconds{log="l",queue="failing"} 1.5');
  expect(series).toContain("proglog_series_left_out 77");
  expect(seriesOf({ seriesMax: 20 })).toEqual(["proglog_series_left_out 0"]);
});

test("readers come before logs, and what doesn't fit leaves its room to others", () => {
  const reading = {
    queues: [{ ...queue, name: "q", waiting: 9 }],
    cursors: [0, 50, 7].map((lag) => ({ log: "l", cursor: `c${lag}`, lag })),
    logs: [10, 900].map((bytes) => ({ log: `l${bytes}`, endOffset: 3, bytes })),
  };
  expect(seriesOf({ ...reading, seriesMax: 2 })).toEqual([
    'proglog_cursor_lag{log="l",cursor="c50"} 50',
    'proglog_cursor_lag{log="l",cursor="c7"} 7',
    "proglog_series_left_out 12",
  ]);
  const more = seriesOf({ ...reading, seriesMax: 13 });
  expect(more.filter((line) => line.startsWith("proglog_per_log"))).toEqual([
    'proglog_per_log_end_offset{log="l900"} 3',
    'proglog_per_log_bytes{log="l900"} 900',
  ]);
  expect(more).toContain("proglog_series_left_out 2");
  expect(seriesOf({ ...reading, seriesMax: 0 })).toEqual(["proglog_series_left_out 14"]);
});

test("a name can't end its label or its line", () => {
  const cursors = [{ log: "l", cursor: 'a"\\\nb', lag: 1 }];
  expect(seriesOf({ seriesMax: 1, cursors })[0]).toBe(
    String.raw`proglog_cursor_lag{log="l",cursor="a\"\\\nb"} 1`,
  );
});

test.each([
  ["dead jobs", { dead: 1 }, 70],
  ["lost jobs", { skipped: 1 }, 70],
  ["no jobs", {}, 35],
])("abandoned cursors leave queues with %s their series", (_, jobs, count) => {
  const names = Array.from({ length: 100 }, (_, at) => `n${at}`);
  const series = seriesOf({
    seriesMax: 70,
    queues: names.map((name) => ({ ...queue, name, ...jobs })),
    cursors: names.map((cursor) => ({ log: "l", cursor, lag: 1e9 })),
  });
  expect(series.filter((line) => line.startsWith("proglog_queue"))).toHaveLength(count);
  expect(series.filter((line) => line.startsWith("proglog_cursor"))).toHaveLength(70 - count);
});

test("a log's index has a series once it has files", () => {
  const logs = [0, 50].map((indexBytes) => ({ log: "l", endOffset: 3, bytes: 9, indexBytes }));
  expect(seriesOf({ seriesMax: 3, logs }).slice(2)).toEqual([
    'proglog_per_log_index_bytes{log="l"} 50',
    "proglog_series_left_out 2",
  ]);
});
