/** Rewinds of queues, and what becomes of the jobs and the leases from before them. */
import { expect, test, vi } from "vitest";

import { delayed, hourMs, named, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;

const rewind = async (world: World, from: number | string, skip?: true) =>
  world.run(world.queues().rewind({ ...named, from, skip }));
const jobAt = async (world: World, offset: number) =>
  world.run(world.queues().findJob({ ...named, offset }));

test("every job from the start on runs again, with the queue's id and settings", async () => {
  const world = await start({ attempts: 1, leaseMs: 5000 }, 3);
  await world.add("a", "b", "c", "d");
  await world.take();
  await Promise.all([world.done(0, 1), world.fail(2), world.fail(3)]);
  await world.change("drop", "dead", { offsets: [3] });
  const { id } = await world.status();

  expect(await rewind(world, 1)).toMatchObject({ id, leaseMs: 5000, waiting: 3, dead: 0, done: 0 });
  await world.newLeader();
  expect(await world.take("a", { holding: [] })).toEqual(["1/1", "2/1", "3/1"]);
  await world.done(1, 2, 3);
  for (const offset of [0, 3])
    expect(await jobAt(world, offset)).toMatchObject({ outcome: "done" });
});

test("skip leaves the earlier dead, blocked and delayed jobs, and raises no alarm", async () => {
  const world = await start({ order: "strict", attempts: 1 });
  await world.add("a", "a");
  await world.take();
  await world.fail(0);
  await world.take();
  await world.add("b", delayed("c", hourMs), "a", "d");

  expect(await rewind(world, -2, true)).toMatchObject({
    dead: 1,
    blocked: 1,
    delayed: 1,
    waiting: 2,
    skipped: 1,
  });
  expect(world.queues().troubles()).toMatchObject([{ skipped: 0 }]);
  expect(await world.run(world.queues().readings(1))).toMatchObject([{ rewoundSkipped: 1 }]);
  expect(await jobAt(world, 2)).toMatchObject({ state: "finished", outcome: "skipped" });
  expect(await world.take("a", { holding: [] })).toEqual(["5/1"]);
  await world.change("drop", "dead");
  expect(await world.take()).toEqual(["1/1"]);
});

test.for([false, true])(
  "a running job is cancelled, and holds up its key until it stops (election: %s)",
  async (hasElection) => {
    const world = await start({}, 3);
    await world.add("a", "a");
    await world.take();
    await world.done(0);
    await world.take();
    const old = world.lease(1);
    await rewind(world, "earliest");
    if (hasElection) await world.newLeader();

    expect(await world.take("b", { holding: [] })).toEqual([]);
    expect(await world.takeAll("a", { holding: [old] })).toMatchObject({
      jobs: [],
      cancelled: [old],
    });
    expect(await world.result(old)).toBe("job-finished");
    expect(await world.settle({ done: [old] })).toEqual([old]);
    expect(await world.take("b")).toEqual(["0/1"]);
    expect(await world.status()).toMatchObject({ done: 0, waiting: 1, active: 1 });
  },
);

test("a lease from before a rewind costs no attempt when it expires", async () => {
  const world = await start({ attempts: 1, leaseMs: 1000 });
  await world.add("a");
  await world.take();
  await rewind(world, "earliest");
  await world.take("a", { holding: [world.lease(0)] });
  await world.cluster.advance(3000);
  expect(await world.take("b")).toEqual(["0/1"]);
});

test("an end or a result that is committed just after a rewind finishes no job", async () => {
  const world = await start({}, 3);
  await world.add("a", "b");
  await world.take();
  const { id: queue } = await world.status();
  const { replica } = world.core();
  const { lastIndex } = replica.status();
  // The entries take this long to be committed.
  world.cluster.network({ delayMs: [50, 50] });
  const rewinding = replica.change("queues", { type: "rewind", queue, from: 0 });
  await world.cluster.until(() => replica.status().lastIndex > lastIndex);
  expect(replica.state.queues.get(queue)?.rewound).toBeUndefined();
  const ends = await Promise.allSettled([world.done(0), world.result(world.lease(1)), rewinding]);
  expect(ends.slice(0, 2)).toMatchObject([
    { reason: { retryable: true } },
    { value: "lease-lost" },
  ]);
  expect(await world.take("a", { holding: [] })).toEqual(["0/1", "1/1"]);
  expect(await world.result(world.lease(1), 2)).toBe(0);
  expect(await world.status()).toMatchObject({ done: 1 });
});

test("a start that is invalid, beyond the end or in the future changes nothing", async () => {
  const world = await start();
  await world.add("a");
  const future = new Date(world.core().replica.nowMs() + hourMs).toISOString();
  for (const from of ["yesterday", 1.5, 2, future])
    await expect(rewind(world, from)).rejects.toMatchObject({ code: "invalid-request" });
  expect(await world.status()).not.toHaveProperty("rewoundAtMs");
});

test("a paused queue isn't drained while a new leader doesn't know its running jobs", async () => {
  const world = await start({ leaseMs: 60_000 }, 3);
  await world.add("a");
  await world.take();
  await world.set({ paused: true });
  await world.newLeader();
  const queue = world.cluster.client().log(named.log).queue(named.name);
  const onDrained = vi.fn();
  const draining = queue
    .work(() => undefined)
    .drained()
    .then(onDrained);
  await world.cluster.advance(5000);
  expect(onDrained).not.toHaveBeenCalled();
  await world.take("a", { holding: [world.lease(0)] });
  await world.done(0);
  await world.run(draining);
});

test("earlier jobs that were blocked, and are waiting now, are skipped", async () => {
  const world = await start({ order: "strict", attempts: 1 });
  await world.add("a", "a");
  await world.take();
  await world.fail(0);
  await world.take();
  await world.change("drop", "dead");
  expect(await rewind(world, "latest")).toMatchObject({ waiting: 0, blocked: 0 });
  expect(await jobAt(world, 1)).toMatchObject({ state: "finished", outcome: "skipped" });
});

test("a rewind starts no earlier than the oldest record that retention has left", async () => {
  const world = await start();
  await world.add("a", "b", "c");
  await world.run(world.core().replica.trim([[1, 2]]));
  expect(await rewind(world, 0)).toMatchObject({ waiting: 1, skipped: 0 });
  expect(await world.take()).toEqual(["2/1"]);
});

test("after a rewind, a new queue of the log still needs a start", async () => {
  const world = await start();
  await world.add("a");
  await world.take();
  await world.done(0);
  await rewind(world, 0);
  const putting = world.queues().put({ ...named, name: "other", settings: {} });
  await expect(world.run(putting)).rejects.toMatchObject({ code: "unsafe-change" });
});

test("a skip is refused if the table has no room for the jobs that aren't due", async () => {
  const world = await start();
  world.limit(1000, 1);
  await world.add(delayed("a", hourMs), delayed("b", hourMs), "c");
  await expect(rewind(world, "latest")).rejects.toMatchObject({ code: "unsafe-change" });
  expect(await jobAt(world, 1)).toMatchObject({ state: "delayed" });
});
