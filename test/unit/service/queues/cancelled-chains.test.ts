/** Cancelling and erasing jobs whose steps add their successors. */
import { expect, onTestFinished, test } from "vitest";

import { wholeContentOf } from "../../../../src/common/api/whole-record.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { stepsMax, Successors } from "../../../../src/service/queues/successors.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { named, start } from "./world.ts";

async function startChains(isAtomic: boolean) {
  const network = { delayMs: [0.5, 1.5] } as const;
  const cluster = await TestCluster.start({ nodes: 1, seed: 1, network, diskLatencyMs: 4 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.createLog("audit");
  const log = client.log("steps", { create: { keys: true } });
  const queue = log.queue("steps", { create: true });
  const stepCounts = new Map<string | undefined, number>();
  queue.work(
    async (job) => {
      const { key } = job;
      stepCounts.set(key, (stepCounts.get(key) ?? 0) + 1);
      await cluster.clock.sleep(5, job.signal);
      const parts = ["audit", "steps"].map((name) => ({
        log: client.log(name),
        records: [{ key, value: "" }],
      }));
      if (isAtomic) await client.produceAtomic(parts, { after: job });
      else await queue.add("step", { key, after: job });
    },
    { concurrency: 4, onError: () => undefined },
  );
  const other = cluster.client().log("steps");
  return { cluster, queue, other, stepCounts };
}

type Chains = Awaited<ReturnType<typeof startChains>>;

test.each<[string, boolean, (chains: Chains, key: string) => Promise<unknown>]>([
  ["cancel by key", false, ({ other }, key) => other.queue("steps").cancel({ key, state: "any" })],
  [
    "cancel by prefix",
    true,
    ({ other }, key) => other.queue("steps").cancel({ keyPrefix: key, state: "any" }),
  ],
  ["erase", false, ({ other }, key) => other.erase(key)],
])("%s ends a chain, whenever its step commits", async (name, isAtomic, stop) => {
  const chains = await startChains(isAtomic);
  const { cluster, queue, other, stepCounts } = chains;
  await queue.add("step", { key: "other" });
  for (let afterMs = 10; afterMs < 30; afterMs += 2) {
    const key = `run-${afterMs}`;
    await queue.add("step", { key });
    await cluster.advance(afterMs);
    await stop(chains, key);
    const listed = await Array.fromAsync(queue.active({ key }));
    expect(listed.concat(await Array.fromAsync(queue.waiting({ key })))).toEqual([]);
    const counts = new Map(stepCounts);
    await cluster.advance(50);
    expect(stepCounts.get(key)).toBeLessThanOrEqual((counts.get(key) ?? 0) + 1);
    expect(stepCounts.get("other")).toBeGreaterThan(counts.get("other") ?? 0);
    if (name === "erase") expect(await other.stream(key).last()).toBeUndefined();
  }
});

test("a late cancellation follows only the steps of the jobs that it selects", async () => {
  const world = await start();
  await world.add("a", "b");
  await world.take();
  const step = async (offset: number, key: string) => {
    const job = { log: named.log, queue: named.name, lease: world.lease(offset) };
    const records = encodeRecords([{ key, value: Buffer.from("next") }]);
    await world.run(world.core().logs.records(1).produce({ records, job }));
  };
  await step(0, "a");
  await world.take();
  await step(2, "a");
  await step(1, "a");
  await world.add("a");
  await world.take();
  const cancel = { ...named, key: "a", state: "any", action: "drop" } as const;
  expect(await world.run(world.queues().changeJobs(cancel, 2))).toEqual({ count: 1 });
  const { jobs } = await world.run(world.queues().listJobs({ ...named, state: "any" }));
  expect(jobs.map(({ record }) => record.offset)).toEqual([4, 5]);
});

test("an erasure ends the jobs of its key at once, in every queue, and counts them", async () => {
  const world = await start();
  const second = { ...named, name: "second" };
  await world.cluster.client().createLog(named.log, { keys: true });
  await world.run(world.queues().put({ ...second, settings: {} }));
  const keyBytes = Buffer.of(0xff);
  const records = encodeRecords([wholeContentOf({ keyBytes, value: Buffer.from("x") })]);
  await world.add("a", "b", "a");
  await world.run(world.core().logs.records(1).produce({ records, hasDetails: true }));
  for (const key of ["a", "a", keyBytes])
    await world.run(world.core().cleaning.erase({ log: named.log, key }));
  for (const queue of world.core().replica.state.queues.all())
    expect(queue).toMatchObject({ skipped: 3, erased: 3 });
  expect(await world.take()).toEqual(["1/1"]);
});

test("a leader forgets old steps, and says so", () => {
  const successors = new Successors();
  for (let job = 0; job < stepsMax; job += 1)
    successors.add(1, { job, from: job + 1, to: job + 2 });
  expect(successors.since(1, stepsMax / 2)).toBeUndefined();
  expect(successors.since(1, stepsMax / 2 + 1)).toHaveLength(stepsMax / 2);
  expect(successors.since(1, stepsMax)).toEqual([
    { job: stepsMax - 1, from: stepsMax, to: stepsMax + 1 },
  ]);
  expect(successors.since(2, 0)).toEqual([]);
});
