/** The option `startTime` of a test's cluster. */
import { describe, expect, it } from "vitest";

import { TestCluster, TestClusterError } from "../../../src/testing/index.ts";

const startTime = new Date("2031-05-06T07:08:09Z");
const minuteMs = 60_000;

describe("startTime", () => {
  it("is 2026-01-01 by default", async () => {
    await TestCluster.run({ nodes: 1 }, async (cluster) => {
      const { timestampMs } = await cluster.client().produce("one");
      expect(new Date(timestampMs).toISOString()).toMatch(/^2026-01-01T00:00:/);
    });
  });

  it("sets the calendar of the nodes, the clients and the program", async () => {
    await TestCluster.run({ startTime }, async (cluster) => {
      expect(cluster.clock.wallNow()).toBe(Math.floor(startTime.getTime() + cluster.nowMs));
      const log = cluster.client();
      const runAt = startTime.getTime() + 2 * minuteMs;
      const { timestampMs } = await log.produce("later", { runAt });
      expect(new Date(timestampMs).toISOString()).toMatch(/^2031-05-06T07:08:/);
      const ranAt: number[] = [];
      log.queue("jobs").work(() => void ranAt.push(cluster.clock.wallNow()));
      await cluster.until(() => ranAt.length > 0, { timeoutMs: 3 * minuteMs });
      expect(ranAt[0]).toBeGreaterThanOrEqual(runAt);
    });
  });

  it("is part of the instructions to repeat a run", async () => {
    const run = TestCluster.run({ nodes: 1, startTime }, async () => Promise.reject(new Error()));
    await expect(run).rejects.toThrow('startTime: new Date("2031-05-06T07:08:09.000Z")');
  });

  it.each([["2031-05-06"], [0], [null], [new Date(Number.NaN)], [new Date(-1)], [new Date(8e15)]])(
    "refuses %s",
    async (given) => {
      const start = TestCluster.start({ startTime: given as Date });
      await expect(start).rejects.toThrow(TestClusterError);
      await expect(start).rejects.toThrow("startTime must be a time in the years 1970 to 8999");
    },
  );
});
