/** The metrics and the finding about the passes of each node's scrub. */
import { expect, test, vi } from "vitest";

import type { NodeCore } from "../../../src/agent/node-core.ts";
import { readingOf } from "../../../src/agent/node-metrics.ts";
import { Metrics } from "../../../src/observability/metrics.ts";
import { tunedCluster } from "../../support/tuned-cluster.ts";

const dayMs = 86_400_000;

async function scrape(core: NodeCore): Promise<string> {
  return (await new Metrics(() => readingOf(core, undefined, undefined)).text()).body;
}

test("a follower's scrub shows its last pass, and is reported once it's overdue", async () => {
  const cluster = await tunedCluster(3, () => ({
    scrubBytesPerSecond: 2 ** 20,
    scrubRestMs: 1000,
  }));
  const [follower] = cluster.followers();
  const core = follower?.life?.core ?? expect.unreachable();
  const client = cluster.client();
  await cluster.advance(5000);
  expect(await scrape(core)).toMatch(/^proglog_scrub_completed_timestamp_seconds [1-9]/m);
  expect(await scrape(core)).toContain("\nproglog_scrub_overdue_seconds 0\n");
  expect((await client.cluster.explain()).findings).toEqual([]);

  const late = { completedMs: 0, ageMs: 3 * dayMs, dueMs: 2 * dayMs };
  vi.spyOn(core, "scrubProgress", "get").mockReturnValue(late);
  expect(await scrape(core)).toContain("\nproglog_scrub_overdue_seconds 86400\n");
  const { findings } = await client.cluster.explain();
  expect(findings).toMatchObject([{ code: "scrub-overdue", member: { name: follower?.name } }]);
  expect(findings[0]?.detail).toContain("for 3 days");
});

test("a scrub that is turned off has no gauges", async () => {
  const cluster = await tunedCluster(1, () => ({ scrubBytesPerSecond: 0 }));
  const core = cluster.leader()?.life?.core ?? expect.unreachable();
  expect(await scrape(core)).not.toMatch(/proglog_scrub_(completed|overdue)/);
});
