/** A limit on starts holds up no more than it must, and a cancelled job hears of it soon. */
import { expect, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";

test("elections that are closer together than the period don't use up the starts", async () => {
  await TestCluster.run({ seed: 1 }, async (cluster) => {
    const log = cluster.client();
    let count = 0;
    log.queue("q", { startsMax: 5, startsPerMs: 10_000 }).work(() => (count += 1));
    for (let round = 0; round < 7; round += 1) {
      await log.produce("a");
      await cluster.advance(6000);
      await cluster.leader()?.restart();
    }
    expect(count).toBe(7);
  });
});

test("a second election doesn't forget the starts before the first", async () => {
  await TestCluster.run({ seed: 1 }, async (cluster) => {
    const log = cluster.client();
    let count = 0;
    log.queue("q", { startsMax: 2, startsPerMs: 60_000 }).work(() => (count += 1));
    for (let round = 0; round < 4; round += 1) {
      await log.produce("a");
      await cluster.advance(2000);
      await cluster.leader()?.restart();
    }
    expect(count).toBe(2);
  });
});

test("jobs that don't fit into an answer don't count as started", async () => {
  await TestCluster.run({ seed: 1, nodes: 1 }, async (cluster) => {
    const log = cluster.client();
    for (let job = 0; job < 8; job += 1) await log.produce(Buffer.alloc(400_000));
    let count = 0;
    const queue = log.queue("q", { startsMax: 7, startsPerMs: 60_000 });
    queue.work(() => (count += 1), { concurrency: 8 });
    await cluster.advance(3000);
    expect(count).toBe(7);
  });
});

test("a job that is cancelled just after an election is aborted before its renewal", async () => {
  await TestCluster.run({ seed: 1 }, async (cluster) => {
    const log = cluster.client();
    const queue = log.queue("q", { leaseMs: 600_000 });
    await log.produce("a");
    let signal: AbortSignal | undefined;
    queue.work(async (job) => {
      ({ signal } = job);
      await new Promise((resolve) => job.signal.addEventListener("abort", resolve));
    });
    await cluster.until(() => signal !== undefined);
    await cluster.advance(1000);
    cluster.leader()?.crash();
    await cluster.until(() => cluster.leader() !== undefined);
    expect(await queue.cancel({ state: "any" })).toBe(1);
    await cluster.advance(3000);
    expect(signal?.aborted).toBe(true);
  });
});
