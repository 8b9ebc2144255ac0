/** The rules of work queues, as the leader's service applies them, in virtual time. */
import { describe, expect, test } from "vitest";

import type * as api from "../../../../src/common/api/queues/queues.ts";
import type { Job } from "./world.ts";
import { delayed, hourMs, named, start } from "./world.ts";

describe("order", () => {
  test("a key has one job at a time, and jobs without a key have no order", async () => {
    const { add, take, done, status } = await start();
    await add("k", "k", null, null, "l", "k");
    expect(await take()).toEqual(["0/1", "2/1", "3/1", "4/1"]);
    expect(await status()).toMatchObject({
      waiting: 2,
      active: 4,
      workers: [{ name: "a", active: 4 }],
    });
    expect(await take("b")).toEqual([]);
    await done(0, 3);
    expect(await take()).toEqual(["1/1"]);
    expect(await status()).toMatchObject({ waiting: 1, active: 3, done: 2 });
  });

  test("a change of the order counts the jobs that are running", async () => {
    const { add, take, done, set } = await start({ order: "none" });
    await add("k", "k", "k");
    expect(await take("a", { max: 2 })).toEqual(["0/1", "1/1"]);
    await set({ order: "key" });
    await done(0);
    expect(await take()).toEqual([]);
    await done(1);
    expect(await take()).toEqual(["2/1"]);
  });

  test("a retry holds up its key and no other, with a backoff that doubles, until it is dead", async () => {
    const { cluster, add, take, fail, list, status } = await start({
      attempts: 3,
      backoffMs: 4000,
      leaseMs: hourMs,
    });
    await add("k", "k");
    await take();
    await add("l");
    await fail(0);
    expect(await take()).toEqual(["2/1"]);
    expect(await status()).toMatchObject({ waiting: 1, delayed: 1 });
    expect(await take("a", { waitMs: 3000 })).toEqual([]);
    expect(await take("a", { waitMs: 3000 })).toEqual(["0/2"]);
    await fail(0);
    const failedMs = cluster.nowMs;
    expect(await take("a", { waitMs: 20_000 })).toEqual(["0/3"]);
    expect(cluster.nowMs - failedMs).toBeGreaterThan(7900);
    await fail(0, { error: "ä".repeat(600) });
    expect(await take()).toEqual(["1/1"]);
    expect((await list("dead")).jobs).toMatchObject([{ attempt: 3, error: "ä".repeat(512) }]);
  });

  test("retryMs costs no attempt, and giveUp makes a job dead at once", async () => {
    const { add, take, fail, change, status } = await start({ attempts: 1 });
    await add("k");
    await take();
    await fail(0, { retryMs: 500 });
    expect(await take("a", { waitMs: 1000 })).toEqual(["0/1"]);
    await fail(0, { giveUp: true });
    expect(await status()).toMatchObject({ dead: 1, delayed: 0 });
    expect(await change("run", "dead", { key: "other" })).toBe(0);
    expect(await change("run", "dead", { key: "k" })).toBe(1);
    expect(await take()).toEqual(["0/1"]);
  });
});

describe("delays", () => {
  test("a delayed job holds up nothing, and then waits for the running job of its key", async () => {
    const { cluster, add, take, done } = await start({ leaseMs: hourMs });
    await add(delayed("k", 5000), "k", "k");
    expect(await take()).toEqual(["1/1"]);
    await cluster.advance(6000);
    expect(await take()).toEqual([]);
    await done(1);
    expect(await take()).toEqual(["0/1"]);
  });

  test("are listed in pages, cancelled and run, even if no worker has read them", async () => {
    const { add, take, list, change, status } = await start();
    await add(null, delayed("k", hourMs), delayed("l", hourMs), delayed("k", hourMs));
    expect(await list("delayed", { limit: 2 })).toMatchObject({
      jobs: [{ error: null }, {}],
      next: 3,
    });
    expect(await list("delayed", { from: 3 })).toMatchObject({
      jobs: [{ record: { offset: 3 } }],
      next: null,
    });
    expect(await change("drop", "delayed", { offsets: [] })).toBe(0);
    expect(await change("drop", "delayed", { key: "k", offsets: [0, 2, 3] })).toBe(1);
    expect(await change("run", "delayed", { offsets: [2] })).toBe(1);
    expect(await status()).toMatchObject({ waiting: 2, delayed: 1, done: 0 });
    expect(await take()).toEqual(["0/1", "2/1"]);
  });

  test.each([
    ["proglog-delay-ms", "5s"],
    ["proglog-delay-ms", "-1"],
    ["proglog-delay-ms", "99999999999"],
    ["proglog-run-at", "2030-02-30T00:00:00Z"],
  ])("%s: %s makes the job dead until deadMs has passed", async (name, value) => {
    const { cluster, add, take, list, status } = await start({ deadMs: 10_000 });
    await add(["k", { [name]: value }], "k");
    expect(await take()).toEqual(["1/1"]);
    expect((await list("dead")).jobs).toMatchObject([{ attempt: 0, error: expect.any(String) }]);
    await cluster.advance(11_000);
    expect(await status()).toMatchObject({ dead: 0 });
  });
});

describe("leases", () => {
  test("one that expires costs an attempt, changes nothing later, and its worker goes", async () => {
    const { cluster, add, take, settle, lease, status } = await start({
      leaseMs: 2000,
      backoffMs: 0,
    });
    await add("k");
    await take();
    const first = lease(0);
    await cluster.advance(1500);
    expect(await settle({ renew: [first] })).toEqual([]);
    expect(await take("b", { waitMs: 1500 })).toEqual([]);
    expect(await take("b", { waitMs: 1500 })).toEqual(["0/2"]);
    expect(await settle({ done: [first, lease(0), "nonsense"] })).toEqual([
      first,
      lease(0),
      "nonsense",
    ]);
    await cluster.advance(1000);
    expect(await status()).toMatchObject({ active: 1, done: 0 });
    await cluster.advance(5000);
    expect(await status()).toMatchObject({ active: 0, workers: [] });
  });

  test("those that a worker doesn't list are released, unless its list is outdated", async () => {
    const { add, take, takeAll, settle, status } = await start();
    await add("k");
    const { turn, jobs } = await takeAll("a", { turn: "", holding: [] });
    expect(jobs).toEqual([]);
    expect(await take("a", { turn, holding: [] })).toEqual(["0/1"]);
    const late = await takeAll("a", { turn, holding: [] });
    expect([late.jobs, await take("b")]).toEqual([[], []]);
    expect(await take("a", { turn: late.turn, holding: [] })).toEqual(["0/1"]);
    await settle({ leave: true });
    expect(await status()).toMatchObject({ waiting: 1, workers: [{ name: "b" }] });
  });

  test("a new leader waits for all workers, and takes over what they hold", async () => {
    const { add, take, lease, done, newLeader } = await start({ leaseMs: 60_000 }, 3);
    await add("k", "l", "k", "m");
    await take("a", { max: 1 });
    await take("b", { max: 1 });
    await newLeader();
    expect(await take("a", { holding: [lease(0)] })).toEqual([]);
    expect(await take("b", { holding: [] })).toEqual(["1/1", "3/1"]);
    expect(await done(0)).toEqual([]);
    expect(await take()).toEqual(["2/1"]);
  });

  test("a new leader waits a silent worker's longest lease, but not for new jobs without a key", async () => {
    const { add, take, set, newLeader } = await start({ leaseMs: 20_000 }, 3);
    await add("k");
    await take();
    await set({ leaseMs: 10_000 });
    await newLeader();
    await add(null);
    expect(await take("b", { holding: [] })).toEqual(["1/1"]);
    expect(await take("c", { waitMs: 9000 })).toEqual([]);
    await set({ paused: true });
    expect(await take("c", { waitMs: 15_000 })).toEqual([]);
    await set({ paused: false });
    expect(await take("c")).toEqual(["0/1", "1/2"]);
  });
});

test("a result is appended once, with the lease in force, also after an election", async () => {
  const { add, take, fail, lease, result, status, newLeader } = await start({ backoffMs: 0 }, 3);
  await add("k", "k");
  await take();
  const first = lease(0);
  await fail(0);
  expect(await take()).toEqual(["0/2"]);
  expect(await result(first)).toBe("lease-lost");
  await newLeader();
  expect(await result(lease(0), 2)).toBe(0);
  expect(await result(lease(0), 2)).toBe(0);
  expect(await result(lease(0), 3)).toBe("job-finished");
  expect(await take("a", { holding: [] })).toEqual(["1/1"]);
  expect(await Promise.all([result(lease(1), 4), result(lease(1), 5)])).toEqual([
    1,
    "job-finished",
  ]);
  expect(await status()).toMatchObject({ done: 2, active: 0 });
});

test("a job that is released while its result is on the way doesn't start again", async () => {
  const { cluster, add, take, settle, lease, result } = await start({}, 3);
  await add("k", "k");
  await take();
  await take("b");
  for (const node of cluster.followers()) node.slowDisk({ ms: 100 });
  const appending = result(lease(0));
  void settle({ release: [lease(0)] });
  const taking = take("b", { waitMs: 5000 });
  expect([await appending, await taking]).toEqual([0, ["1/1"]]);
});

describe("retention", () => {
  test("by age stops at the first unfinished job, even if the entry says more", async () => {
    const { cluster, core, run, add, take, done, change } = await start();
    await add(null, delayed(null, hourMs), null);
    await take();
    await done(0, 2);
    await run(core().logs.put(named.log, { retentionMs: 1000 }));
    await cluster.advance(30_000);
    await run(core().replica.trim([[1, 3, 0]]));
    expect(core().replica.logs.stateOf(1).startOffset).toBe(1);
    await change("drop", "delayed");
    await cluster.advance(30_000);
    expect(core().replica.logs.stateOf(1).startOffset).toBe(3);
  });

  test("by size skips jobs, but a running one still holds up its key", async () => {
    const { core, run, add, take, done, status } = await start();
    await add("k", delayed(null, hourMs), "k", "k");
    await take();
    await run(core().replica.trim([[1, 3]]));
    expect(await status()).toMatchObject({ skipped: 3, waiting: 1, delayed: 0, active: 0 });
    expect(await take()).toEqual([]);
    await done(0);
    expect(await take()).toEqual(["3/1"]);
  });
});

describe("limits", () => {
  test("a key that keeps failing doesn't fill the leader's memory, and stays in order", async () => {
    const { add, take, fail, done, change, limit } = await start({
      backoffMs: hourMs,
      backoffMsMax: hourMs,
    });
    limit(3, 100);
    await add(...Array<Job>(10).fill("k"), "l");
    expect(await take("a", { max: 1 })).toEqual(["0/1"]);
    await fail(0);
    expect(await take("a", { waitMs: 5000 })).toEqual(["10/1"]);
    expect(await change("run", "delayed")).toBe(1);
    for (let offset = 0; offset < 10; offset += 1) {
      expect(await take()).toEqual([`${offset}/${offset === 0 ? 2 : 1}`]);
      await done(offset);
    }
  });

  test("with too many parked jobs, a queue stops reading until there is room", async () => {
    const { run, queues, add, take, change, limit } = await start();
    limit(100, 2);
    await add(...Array<Job>(3).fill(delayed(null, hourMs)), null);
    expect(await take("a", { waitMs: 2500 })).toEqual([]);
    expect(await run(queues().readings(1))).toMatchObject([{ delayed: 2, waiting: 2 }]);
    expect(queues().troubles()).toMatchObject([{ isStalled: true }]);
    await change("drop", "delayed", { offsets: [0] });
    expect(await take("a", { waitMs: 2500 })).toEqual(["3/1"]);
  });

  test("a queue whose jobs all fail stops at the limit of parked jobs, and others go on", async () => {
    const { run, queues, add, takeAll, settle, status, change, limit } = await start();
    limit(2, 4);
    await add(...Array<Job>(30).fill(null));
    const failAll = async (): Promise<number> => {
      const { jobs } = await takeAll("a", { max: 2, waitMs: 2500 });
      await settle({ failed: jobs.map(({ lease }) => ({ lease, giveUp: true })) });
      return jobs.length;
    };
    while ((await failAll()) > 0);
    const { dead, waiting } = await status();
    expect(dead).toBeLessThan(10);
    expect(dead + waiting).toBe(30);
    expect(queues().troubles()).toMatchObject([{ isStalled: true }]);

    await run(queues().put({ ...named, name: "others", from: "earliest", settings: {} }));
    expect((await takeAll("b", { name: "others" })).jobs).not.toEqual([]);
    await change("drop", "dead");
    expect(await failAll()).toBeGreaterThan(0);
  });

  test.each([{ attempts: 0 }, { leaseMs: 1.5 }, { order: "fifo" }, { paused: 1 }, { retries: 3 }])(
    "%j is refused and changes nothing",
    async (wrong) => {
      const { set, status } = await start();
      const settings = { backoffMs: 7, ...wrong } as api.PutQueueRequest["settings"];
      await expect(set(settings)).rejects.toMatchObject({ code: "invalid-request" });
      expect(await status()).toMatchObject({ backoffMs: 1000 });
    },
  );
});

test("a deletion ends waiting calls, and old ids and leases don't reach the new queue", async () => {
  const { run, queues, add, take, takeAll, done, lease, status, set } = await start();
  await add("k");
  await take();
  const { id } = await status();
  const waiting = takeAll("b", { waitMs: 60_000 }).catch((error: unknown) => error);
  await run(queues().delete(named));
  expect(await waiting).toMatchObject({ code: "unknown-queue" });
  expect(await set({})).toMatchObject({ isNew: true, queue: { id: id + 1, waiting: 1 } });
  await expect(takeAll("a", { id })).rejects.toMatchObject({ code: "unknown-queue" });
  expect(await done(0)).toEqual([lease(0)]);
});

test("all of a queue's state survives a restart of all nodes", async () => {
  const { cluster, add, take, done, fail, status } = await start({ backoffMs: hourMs }, 3);
  await add("a", "b", "c", "d", delayed("e", hourMs));
  await take();
  await done(1);
  await fail(2);
  await fail(3, { giveUp: true });
  for (const node of cluster.nodes) await node.stop();
  for (const node of cluster.nodes) await node.restart();
  await cluster.until(() => cluster.leader() !== undefined);
  expect(await status()).toMatchObject({
    waiting: 1,
    delayed: 2,
    dead: 1,
    done: 1,
    workers: [{ name: "a" }],
  });
});

test("a follower holds back a worker's error for a moment, or until a new leader", async () => {
  const { cluster, run } = await start({}, 3);
  const follower = cluster.nodes.find((node) => node !== cluster.leader())?.life?.core;
  if (follower === undefined) throw new Error("a node follows");
  const heldMs = async (): Promise<number> => {
    const startMs = cluster.nowMs;
    await run(follower.queues.holdBack(undefined));
    // Virtual times are fractions, whose difference can be off in its last digit.
    return Number((cluster.nowMs - startMs).toFixed(6));
  };
  expect(await heldMs()).toBeGreaterThanOrEqual(400);
  const transfer = cluster.leader()?.life?.core.replica.transfer();
  expect(await heldMs()).toBeLessThan(400);
  await run(Promise.resolve(transfer));
});
