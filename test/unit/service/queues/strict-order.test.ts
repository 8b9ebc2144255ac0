/** Queues with strict order, through the leader's service. */
import { expect, test, vi } from "vitest";

import { JobReader } from "../../../../src/service/queues/job-reader.ts";
import { firstHeld } from "../../../../src/service/queues/dead-jobs.ts";
import { delayed, hourMs, named, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;

const strict = { order: "strict", attempts: 1 } as const;

/** Adds jobs, lets the first one die, and finishes all that can start. */
async function block(world: World, ...jobs: Parameters<World["add"]>): Promise<string[]> {
  await world.add(...jobs);
  await world.take("a", { max: 1 });
  await world.fail(0);
  return drain(world);
}

/** Finishes jobs until none can start. @returns Them, in the order of their starts. */
async function drain(world: World, countMax = Infinity): Promise<string[]> {
  const all: string[] = [];
  while (all.length < countMax) {
    const jobs = await world.take("a", { holding: [], waitMs: 100 });
    if (jobs.length === 0) break;
    all.push(...jobs);
    await world.done(...jobs.map((job) => Number.parseInt(job, 10)));
  }
  return all;
}

const jobAt = async (world: World, offset: number) =>
  world.run(world.queues().findJob({ ...named, offset }));

test("a dead job blocks only the later jobs of its key, and says how many", async () => {
  const world = await start(strict, 3);
  // The first two keys have the same CRC-32.
  const ran = await block(world, "plumless", "buckeroo", "plumless", null, "plumless");
  expect(ran).toEqual(["1/1", "3/1"]);
  await world.newLeader();
  await world.add("buckeroo", "plumless");
  expect(await drain(world)).toEqual(["5/1"]);

  expect(await world.status()).toMatchObject({ waiting: 0, blocked: 3, dead: 1, oldestMs: 0 });
  expect(await jobAt(world, 0)).toMatchObject({ state: "dead", blocks: 3 });
  expect(await jobAt(world, 2)).toMatchObject({ state: "blocked", blockedBy: 0 });
  expect(world.queues().troubles()).toMatchObject([
    { blockage: { count: 3, worst: { offset: 0, count: 3 } } },
  ]);
  await world.change("run", "dead");
  expect(await drain(world)).toEqual(["0/1", "2/1", "4/1", "6/1"]);
});

test("released jobs count as waiting with their age, and a new leader finds them", async () => {
  const world = await start(strict, 3);
  await block(world, "a", "a", "a");
  await world.cluster.advance(5000);
  await world.change("drop", "dead");
  const { waiting, blocked, oldestMs } = await world.status();
  expect([waiting, blocked]).toEqual([2, 0]);
  expect(oldestMs).toBeGreaterThanOrEqual(5000);
  await world.newLeader();
  await world.add("a");
  expect(await drain(world)).toEqual(["1/1", "2/1", "3/1"]);
});

test.for([{}, { tenantSeparator: "/" }])(
  "a large release keeps its order, and other keys don't wait for it (%j)",
  async (settings) => {
    const world = await start({ ...strict, ...settings });
    const count = 1500;
    await block(world, ...Array<string>(count).fill("shop/a"));
    expect(await world.status()).toMatchObject({ blocked: count - 1 });

    // The released records can't be read for now, as in a slow bucket.
    const gate = Promise.withResolvers<undefined>();
    const records = Reflect.get(JobReader.prototype, "records");
    let readCount = 0;
    using _ = vi.spyOn(JobReader.prototype, "records").mockImplementation(async function* (
      this: JobReader,
      log,
      offsets,
    ) {
      const released = [...offsets].filter((offset) => offset < count);
      readCount += released.length;
      if (released.length > 0) await gate.promise;
      yield* records.call(this, log, offsets);
    });
    await world.change("drop", "dead");
    await world.add("shop/a", "shop/b");
    expect(await drain(world)).toEqual([`${count + 1}/1`]);
    gate.resolve(undefined);
    expect(await drain(world, 1)).toEqual(["1/1"]);
    expect(readCount).toBeLessThan(300);
    const rest = Array.from({ length: count - 1 }, (_, nth) => `${nth + 2}/1`);
    expect(await drain(world)).toEqual(rest);
  },
);

test("a job that dies and is retried again during its release keeps the order", async () => {
  const world = await start(strict, 3);
  const count = 600;
  await block(world, ...Array<string>(count).fill("a"));
  await world.change("run", "dead");
  expect(await world.take("a", { waitMs: 1000 })).toEqual(["0/1"]);

  // The new leader has added the first page's jobs when the job dies again.
  const gate = Promise.withResolvers<undefined>();
  const records = Reflect.get(JobReader.prototype, "records");
  using _ = vi.spyOn(JobReader.prototype, "records").mockImplementation(async function* (
    this: JobReader,
    log,
    offsets,
  ) {
    yield* records.call(this, log, offsets);
    if (offsets.length > 100) await gate.promise;
  });
  await world.newLeader();
  await world.take("a", { holding: [world.lease(0)] });
  await world.fail(0);
  await world.take();
  await world.change("run", "dead");
  await world.add("a");
  gate.resolve(undefined);
  expect(await drain(world)).toEqual(Array.from({ length: count + 1 }, (_, nth) => `${nth}/1`));
});

test("beyond the limit of blocked jobs, jobs keep their order but count as waiting", async () => {
  const world = await start(strict);
  world.limit(1000, 6);
  expect(await block(world, "a", "a", "a", "a", "a", "b")).toEqual(["5/1"]);
  expect(await world.status()).toMatchObject({ dead: 1, blocked: 3, waiting: 1 });
  await world.change("run", "dead");
  expect(await drain(world)).toEqual(["0/1", "1/1", "2/1", "3/1", "4/1"]);
});

test("a delayed job blocks nothing before it's due, and then takes its place", async () => {
  const world = await start(strict);
  await world.add(delayed("a", 5000), "a", delayed("a", 5000));
  expect(await world.take()).toEqual(["1/1"]);
  await world.fail(1);
  await world.cluster.advance(6000);
  expect(await drain(world)).toEqual(["0/1"]);
  expect(await jobAt(world, 2)).toMatchObject({ state: "blocked", blockedBy: 1 });
});

test("a change of the order makes dead jobs block, or releases their keys", async () => {
  const world = await start({ attempts: 1, deadMs: 60_000 });
  await block(world, "a");
  await world.set({ order: "strict" });
  await world.add("a");
  await world.cluster.advance(120_000);
  expect(await drain(world)).toEqual([]);
  expect(await world.status()).toMatchObject({ dead: 1, blocked: 1 });
  await world.set({ order: "key" });
  expect(await drain(world)).toEqual(["1/1"]);
  expect(await world.status()).toMatchObject({ dead: 0 });
});

test("only a dead job with a key delays retention beyond 14 days", async () => {
  const world = await start(strict);
  await world.add(null, "a", "b");
  await world.take();
  await Promise.all([world.fail(0), world.fail(1), world.done(2)]);
  const { replica } = world.core();
  const later = { state: replica.state, nowMs: () => replica.nowMs() + 15 * 24 * hourMs };
  const heldAt = (): number => firstHeld(later as typeof replica, 1, 3);
  expect(heldAt()).toBe(1);
  await world.set({ order: "key" });
  expect(heldAt()).toBe(3);
});

test("a cancellation of a key starts none of its jobs, however many they are", async () => {
  const world = await start(strict);
  await block(world, ...Array<string>(2500).fill("a"));
  const taking = world.queues().take({ ...named, worker: "a", max: 10, waitMs: 5000 });
  const request = { ...named, state: "any", action: "drop", key: "a" } as const;
  expect(await world.run(world.queues().changeJobs(request))).toEqual({ count: 2500 });
  expect((await world.run(taking)).jobs).toEqual([]);
});

test("jobs whose key is being erased never start, and count as erased", async () => {
  const world = await start(strict);
  await block(world, "a", "a", "a");
  // The records stay for now, as while an earlier segment is being rewritten.
  using _ = vi.spyOn(world.core().replica.state.cleaning, "isErasing").mockReturnValue("yes");
  using _count = vi
    .spyOn(world.core().replica.state.cleaning, "unfinishedCount", "get")
    .mockReturnValue(1);
  await world.change("drop", "dead");
  for (let round = 0; round < 3; round += 1) expect(await drain(world)).toEqual([]);
  expect(await world.status()).toMatchObject({ waiting: 0, skipped: 2, erased: 2 });
  expect(await jobAt(world, 2)).toMatchObject({ outcome: "skipped" });
});

test("strict order excludes priorities and only: newest", async () => {
  const world = await start(strict);
  const refusal = { code: "invalid-request", message: expect.stringContaining("strict") as string };
  await expect(world.set({ priorities: true })).rejects.toMatchObject(refusal);
  await expect(world.set({ only: "newest" })).rejects.toMatchObject(refusal);
  await world.set({ order: "key", priorities: true });
  await expect(world.set({ order: "strict" })).rejects.toMatchObject(refusal);
});

test("retention by size releases the jobs behind a dead one that it deletes", async () => {
  const world = await start(strict);
  await block(world, "a", "a", "a");
  await world.run(world.core().replica.trim([[1, 1]]));
  await world.add("a");
  expect(await drain(world)).toEqual(["1/1", "2/1", "3/1"]);
});

test("a cancellation ends a dead job that is retried meanwhile", async () => {
  const world = await start(strict);
  await block(world, "a", "a");
  const { replica } = world.core();
  const queue = replica.state.queues.all()[0]?.queue ?? 0;
  world.cluster.leader()?.slowDisk({ ms: 100 });
  const cancelling = world.queues().changeJobs({ ...named, state: "any", action: "drop" });
  await world.cluster.advance(10);
  await world.run(replica.change("queues", { type: "run", queue, isDead: true, offsets: [0] }));
  await world.run(cancelling);
  expect(await drain(world)).toEqual([]);
});

test("a job that is cancelled just before it would be blocked stays cancelled", async () => {
  const world = await start(strict);
  await block(world, "a");
  await world.add("a");
  const { id: queue } = await world.status();
  const { replica } = world.core();
  await world.run(replica.change("queues", { type: "cancel", queue, offsets: [1] }));
  await world.run(replica.change("queues", { type: "block", queue, jobs: [[1, 0]] }));
  await world.change("drop", "dead");
  expect(await drain(world)).toEqual([]);
});
