/** The immediate retry of an urgent job starts before waiting jobs of a lower priority. */
import { expect, onTestFinished, test } from "vitest";

import { RetryAfter } from "../../../../src/client/core/queues/job.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

test.each([
  { how: "an error", tookMs: 100, error: new Error("a conflict") },
  { how: "a quick error", tookMs: 0, error: new Error("a conflict") },
  { how: "an error while jobs were taken ahead", tookMs: 0, error: new Error("no"), isAhead: true },
  { how: "RetryAfter", tookMs: 100, error: new RetryAfter(0) },
  { how: "a timeout", tookMs: 9000, error: new Error("too late") },
])("after $how", async ({ tookMs, error, isAhead = false }) => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const queue = cluster
    .client()
    .log<string>("jobs", { create: true, json: true })
    .queue("q", { priorities: true });
  await queue.addBatch([{ data: "low" }, { data: "low" }], { priority: "lowest" });
  if (isAhead) await queue.add("quick", { priority: "highest" });
  await queue.add("urgent", { priority: "highest", backoffMs: 0 });
  const started: string[] = [];
  queue.work(
    async ({ data }) => {
      if (data === "quick") return;
      const count = started.push(data);
      if (data === "low" || tookMs > 0) await cluster.clock.sleep(data === "low" ? 500 : tookMs);
      if (count < 3) throw error;
    },
    { timeoutMs: 1000, onError: () => undefined },
  );
  await cluster.until(() => started.length >= 3, { timeoutMs: 60_000 });
  expect(started.slice(0, 3)).toEqual(["urgent", "urgent", "urgent"]);
});
