/** Dead jobs, and the jobs behind them, cost other jobs nothing but memory. */
import { expect, test, vi } from "vitest";

import { JobReader } from "../../../../src/service/queues/job-reader.ts";
import { delayed, hourMs, named, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;

const strict = { order: "strict", attempts: 1 } as const;

/** Lets each job die that can start. @returns Their offsets. */
async function failAll(world: World): Promise<number[]> {
  const all: number[] = [];
  for (;;) {
    const jobs = await world.take("a", { holding: [], waitMs: 100 });
    if (jobs.length === 0) return all;
    const offsets = jobs.map((job) => Number.parseInt(job, 10));
    await world.settle({ failed: offsets.map((offset) => ({ lease: world.lease(offset) })) });
    all.push(...offsets);
  }
}

test("their pages change no priority", async () => {
  const world = await start({ priorities: true, attempts: 1 });
  const bad = [null, { "proglog-delay-ms": "soon" }] as const;
  await world.add(...Array.from({ length: 2560 }, (_, nth) => (nth % 256 === 0 ? bad : null)));
  await world.status();
  await world.run(world.queues().rewind({ ...named, from: "latest" }));
  world.limit(1000, 1000, 4);
  await world.add(
    [null, { "proglog-priority": "lowest" }],
    [null, { "proglog-priority": "highest" }],
  );
  expect(await world.take("a", { max: 1 })).toEqual(["2561/1"]);
  expect(await world.status()).toMatchObject({ dead: 10 });
  expect(world.queues().troubles()).toEqual([]);
});

test("delayed jobs leave room for blocked ones, and blocked jobs for delayed ones", async () => {
  const world = await start(strict);
  world.limit(1000, 8);
  await world.add(
    ...Array.from({ length: 5 }, () => delayed(null, hourMs)),
    "a",
    "a",
    "a",
    "a",
    "a",
  );
  expect(await failAll(world)).toEqual([5]);
  await world.add(delayed(null, hourMs), "b");
  expect(await world.take()).toEqual(["11/1"]);
  expect(await world.status()).toMatchObject({ waiting: 0, blocked: 4, delayed: 6 });
});

test("a new leader reads a dead job's record only for a job with the same hash", async () => {
  const world = await start(strict, 3);
  await world.add("a", "b", "plumless");
  await failAll(world);
  using records = vi.spyOn(JobReader.prototype, "records");
  await world.newLeader();
  await world.add("c", "buckeroo");
  expect(await failAll(world)).toEqual([3, 4]);
  const read = records.mock.calls.flatMap(([, offsets]) => [...offsets]);
  expect(read.filter((offset) => offset < 3)).toEqual([2]);
});

test.for([{}, { tenantSeparator: "/" }])(
  "a drop takes the same few commits with any backlog, even at the limit (%j)",
  async (settings) => {
    const world = await start({ ...strict, ...settings }, 3);
    world.limit(100_000, 5000);
    await world.add(...Array<string>(2501).fill("shop/a"));
    await failAll(world);
    const commitIndex = () => world.cluster.leader()?.status().commitIndex ?? 0;
    for (const offset of [1, 2, 3]) {
      const before = commitIndex();
      await world.change("drop", "dead");
      expect(await failAll(world)).toEqual([offset]);
      expect(commitIndex() - before).toBeLessThanOrEqual(4);
    }
    await world.change("run", "dead");
    expect(await failAll(world)).toEqual([3]);
    const jobAt = async (offset: number) => world.run(world.queues().findJob({ ...named, offset }));
    expect(await jobAt(3)).toMatchObject({ state: "dead", blocks: 2497 });
    expect(await jobAt(2500)).toMatchObject({ state: "blocked", blockedBy: 3 });
    expect(await world.status()).toMatchObject({ waiting: 0, dead: 1, blocked: 2497 });
  },
);

test("released jobs move behind an earlier dead job in batches, and keep their order", async () => {
  const world = await start(strict);
  await world.add(delayed("a", 5000), ...Array<string>(2500).fill("a"));
  expect(await failAll(world)).toEqual([1]);
  await world.cluster.advance(6000);
  expect(await failAll(world)).toEqual([0]);
  const commitIndex = () => world.cluster.leader()?.status().commitIndex ?? 0;
  const before = commitIndex();
  await world.change("run", "dead", { offsets: [1] });
  expect(await failAll(world)).toEqual([]);
  expect(commitIndex() - before).toBeLessThan(10);
  expect(await world.status()).toMatchObject({ waiting: 0, dead: 1, blocked: 2500 });
  await world.change("drop", "dead");
  expect(await world.take("a", { waitMs: 1000 })).toEqual(["1/1"]);
});

test("dead jobs expire once the queue gets a deadMs, even under a new leader", async () => {
  const world = await start({ attempts: 1 }, 3);
  await world.add("a", "b");
  await failAll(world);
  await world.set({ deadMs: 60_000 });
  await world.cluster.advance(61_000);
  expect(await world.status()).toMatchObject({ dead: 0 });
  await world.add("c");
  await failAll(world);
  await world.newLeader();
  await world.cluster.advance(61_000);
  expect(await world.status()).toMatchObject({ dead: 0 });
});
