/** Looking jobs up, cancelling them, limits for all workers, and keeping a key's newest job. */
import { describe, expect, test } from "vitest";

import type * as api from "../../../../src/common/api/queues/queues.ts";
import type { Job } from "./world.ts";
import { delayed, hourMs, named, start as startWorld } from "./world.ts";

const many = (count: number, job: Job): Job[] => Array<Job>(count).fill(job);

async function start(settings: api.PutQueueRequest["settings"] = {}, nodes = 1) {
  const world = await startWorld(
    { leaseMs: hourMs, backoffMs: hourMs, backoffMsMax: hourMs, ...settings },
    nodes,
  );
  const { run, queues } = world;
  return {
    ...world,
    job: async (offset: number, waitMs = 0) => run(queues().findJob({ ...named, offset, waitMs })),
    async offsets(state: api.JobSelection["state"], more: Partial<api.ListJobsRequest> = {}) {
      const { jobs } = await run(queues().listJobs({ ...named, state, ...more }));
      return jobs.map(({ record }) => record.offset);
    },
    cancel: async (more: Partial<api.JobSelection> = {}) =>
      (await run(queues().changeJobs({ ...named, state: "any", action: "drop", ...more }))).count,
    /** Leaves the jobs 0 to 5 finished, dead, delayed by a retry, active, delayed and waiting. */
    async addOneOfEach() {
      await world.add("a", "b", "c", "d");
      await world.take();
      await world.done(0);
      await world.fail(1, { giveUp: true, error: "no" });
      await world.fail(2);
      await world.add(delayed("e", hourMs), "d");
    },
  };
}

describe("a job's state", () => {
  test("is known for each job, even for a delayed one that nobody has read", async () => {
    const { addOneOfEach, job, offsets } = await start();
    await addOneOfEach();
    const jobs = [];
    for (let offset = 0; offset < 6; offset += 1) jobs.push(await job(offset));
    expect(jobs).toMatchObject([
      { state: "finished" },
      { state: "dead", attempt: 1, error: "no" },
      { state: "delayed", attempt: 1 },
      { state: "active", attempt: 1, worker: "a" },
      { state: "delayed", attempt: 0, error: null },
      { state: "waiting", attempt: 0 },
    ]);
    expect([await offsets("waiting"), await offsets("active")]).toEqual([[5], [3]]);
    await expect(job(6)).rejects.toMatchObject({ code: "offset-out-of-range" });
  });

  test("tells retries from jobs that are planned for later", async () => {
    const { addOneOfEach, take, offsets, cancel } = await start();
    await addOneOfEach();
    await take();
    expect(await offsets("delayed", { hasFailed: true })).toEqual([2]);
    expect(await offsets("delayed", { hasFailed: false })).toEqual([4]);
    expect(await cancel({ state: "delayed", hasFailed: true })).toBe(1);
    expect(await offsets("delayed")).toEqual([4]);
  });

  test("can be awaited until the job ends, the time is over, or the queue is deleted", async () => {
    const { cluster, run, queues, add, take, done, job } = await start();
    await add(null, null);
    await take();
    expect(await job(0, 3000)).toMatchObject({ state: "active" });
    const startMs = cluster.nowMs;
    expect((await Promise.all([job(0, 60_000), done(0)]))[0]).toMatchObject({ state: "finished" });
    const waiting = job(1, 60_000).catch((error: unknown) => error);
    await cluster.advance(100);
    await run(queues().delete(named));
    expect(await waiting).toMatchObject({ code: "unknown-queue" });
    expect(cluster.nowMs - startMs).toBeLessThan(1000);
  });

  test("is active after an election, as soon as its worker has called", async () => {
    const { cluster, add, take, lease, job, newLeader } = await start({}, 3);
    await add("k");
    await take();
    await newLeader();
    const asking = job(0);
    await cluster.advance(500);
    await take("a", { holding: [lease(0)] });
    expect(await asking).toMatchObject({ state: "active" });
  });
});

describe("cancelling", () => {
  test("finishes jobs in any state, and counts none as done", async () => {
    const { addOneOfEach, cancel, status } = await start();
    await addOneOfEach();
    expect([await cancel({ offsets: [0, 1, 99] }), await cancel({ key: "d" })]).toEqual([1, 2]);
    expect(await cancel()).toBe(2);
    expect(await status()).toMatchObject({ waiting: 0, active: 0, delayed: 0, dead: 0, done: 1 });
  });

  test("by key spares a key with the same CRC-32, in a long backlog", async () => {
    const { add, cancel, offsets } = await start();
    await add(...many(3000, "plumless"), "buckeroo", delayed("plumless", hourMs));
    expect(await cancel({ key: "plumless" })).toBe(3001);
    expect(await offsets("any")).toEqual([3000]);
  });

  test("tells the worker at once, refuses its result, and holds up the key until it stops", async () => {
    const { cluster, add, take, takeAll, settle, lease, cancel, result, newLeader } = await start(
      {},
      3,
    );
    await add("k", "k");
    await take();
    const { turn } = await takeAll("a", { turn: "" });
    const waiting = takeAll("a", { turn, holding: [lease(0)], waitMs: 60_000 });
    await cluster.advance(100);
    await cancel({ offsets: [0] });
    expect(await waiting).toMatchObject({ jobs: [], cancelled: [lease(0)], waitedMs: 0 });
    expect(await result(lease(0))).toBe("job-finished");
    expect([await settle({ renew: [lease(0)] }), await take("b")]).toEqual([[lease(0)], []]);
    await newLeader();
    await take("a", { holding: [lease(0)] });
    expect(await take("b", { holding: [] })).toEqual([]);
    await settle({ release: [lease(0)] });
    expect(await take("b")).toEqual(["1/1"]);
  });
});

describe("limits for all workers", () => {
  test("activeMax holds across workers and elections", async () => {
    const { add, take, done, lease, newLeader } = await start({ activeMax: 3 }, 3);
    await add(...many(5, null));
    expect([await take("a", { max: 2 }), await take("b")]).toEqual([["0/1", "1/1"], ["2/1"]]);
    await newLeader();
    await add(null);
    expect(await take("b", { holding: [lease(2)] })).toEqual([]);
    expect(await take("a", { holding: [lease(0), lease(1)] })).toEqual([]);
    await done(0);
    expect(await take("b")).toEqual(["3/1"]);
  });

  test("startsMax holds in every period, across an election too", async () => {
    const { cluster, add, take, newLeader } = await start({ startsMax: 5, startsPerMs: 10_000 }, 3);
    await add(...many(30, null));
    const times: number[] = [];
    while (times.length < 30) {
      const jobs = await take("a", { max: 3, waitMs: 60_000, holding: [] });
      times.push(...jobs.map(() => cluster.nowMs));
      if (times.length === 8) await newLeader();
    }
    const spans = times.slice(5).map((ms, at) => ms - (times[at] ?? 0));
    // The answers take a few milliseconds.
    expect(Math.min(...spans)).toBeGreaterThan(9950);
    expect(spans.filter((ms) => ms > 10_500).length).toBeLessThanOrEqual(5);
  });

  test("an election doesn't use up the starts that a long period has left", async () => {
    const { cluster, add, take, done, newLeader } = await start(
      { startsMax: 5, startsPerMs: hourMs },
      3,
    );
    await add(null);
    await take();
    await done(0);
    await cluster.advance(2000);
    await newLeader();
    await add(...many(9, null));
    expect(await take("a", { holding: [] })).toHaveLength(4);
  });

  test.each([{ activeMax: -1 }, { startsMax: 0.5 }, { startsPerMs: 0 }, { only: "new" }])(
    "%j is refused by name",
    async (wrong) => {
      const { set } = await start();
      await expect(set(wrong as never)).rejects.toThrow(Object.keys(wrong)[0]);
    },
  );
});

describe("only the newest job of a key", () => {
  async function startNewest() {
    const world = await start();
    await expect(world.set({ only: "newest" })).rejects.toMatchObject({ code: "keys-not-kept" });
    await world.run(world.core().logs.put(named.log, { keys: true }));
    await world.set({ only: "newest" });
    return world;
  }

  test("runs, and so does one that arrives during a run or a retry", async () => {
    const { add, take, done, fail, change, status } = await startNewest();
    await add("plumless", "k", "buckeroo", "k", null, null);
    expect([...(await take()), ...(await take())].sort()).toEqual([
      "0/1",
      "2/1",
      "3/1",
      "4/1",
      "5/1",
    ]);
    await add("k", "k");
    await fail(3);
    await change("run", "delayed");
    expect(await take()).toEqual(["3/2"]);
    await done(3);
    expect(await take()).toEqual(["7/1"]);
    expect(await status()).toMatchObject({ waiting: 0, done: 1 });
  });

  test("moves a reminder, forwards and back", async () => {
    const { add, take } = await startNewest();
    await add(delayed("a", 1000), delayed("b", 9000), delayed("a", 5000), delayed("b", 2000));
    const wait = async () => take("a", { waitMs: 20_000 });
    expect([await wait(), await wait(), await wait()]).toEqual([["3/1"], ["2/1"], []]);
  });

  test("is reached behind thousands of older ones with a few entries", async () => {
    const { core, add, take } = await startNewest();
    await add(...many(5000, "k"));
    const before = core().replica.appliedIndex;
    expect(await take("a", { max: 1, waitMs: 5000 })).toEqual(["4999/1"]);
    expect(core().replica.appliedIndex - before).toBeLessThan(20);
  });

  test("keeps the log's index by key on", async () => {
    const { run, core } = await startNewest();
    await expect(run(core().logs.put(named.log, { keys: false }))).rejects.toThrow(named.name);
  });
});
