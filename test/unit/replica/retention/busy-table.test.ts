/** Retention doesn't wait for a moment in which no log is being changed. */
import { expect, test } from "vitest";

import { start } from "../../service/queues/world.ts";

test("records expire while other logs are changed without a pause", async () => {
  const { cluster, core, run } = await start();
  const { replica, logs } = core();
  const short = cluster.client().log("short", { create: { retentionMs: 1000 } });
  await short.produce("old");
  cluster.leader()?.slowDisk({ ms: 20 });
  const untilMs = cluster.nowMs + 6000;
  const change = async () => {
    while (cluster.nowMs < untilMs)
      await replica.changeLogs({ change: [{ log: 1, retentionMs: 0 }] });
    return logs.describe("short")?.startOffset;
  };
  expect(await run(change())).toBe(1);
});
