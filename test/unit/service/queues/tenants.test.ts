/** Fairness between the tenants of a queue, their limits, and the leader's bounds for them. */
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";

import { JobReader } from "../../../../src/service/queues/job-reader.ts";
import { tenantOf } from "../../../../src/service/queues/tenant-ids.ts";
import type { Job } from "./world.ts";
import { delayed, hourMs, named, start } from "./world.ts";

const fair = { backoffMs: hourMs, backoffMsMax: hourMs, leaseMs: hourMs, tenantSeparator: "/" };
const jobsOf = (tenant: string, count: number): string[] =>
  Array.from({ length: count }, (_, nth) => `${tenant}/${nth}`);
const offsetsOf = (jobs: readonly string[]): number[] => jobs.map((job) => Number.parseInt(job));
const urgent = (key: string): Job => [key, { "proglog-priority": "high" }];

test.each([
  ["/", "acme/1", "acme/2/3", true],
  ["/", "acme", "acme/1", true],
  ["/", "acme1", "acme2", false],
  ["::", "a:b::1", "a:b::2", true],
  ["::", "a:b:", "a:b::2", false],
  ["→", "é→1", "é→2", true],
  ["/", "/1", undefined, false],
])("with the separator %s, %s and %s share a tenant: %s", (separator, one, other, isSame) => {
  const second = tenantOf(other === undefined ? {} : { key: other }, separator);
  expect(tenantOf({ key: one }, separator) === second).toBe(isSame);
});

test("a new tenant gets the next slot behind a long backlog, which has all others", async () => {
  const { cluster, add, take, done } = await start(fair);
  for (let batch = 0; batch < 5; batch += 1) await add(...jobsOf(`large/${batch}`, 10_000));
  expect(await take("a", { max: 3 })).toEqual(["0/1", "1/1", "2/1"]);
  await add("small/1");
  await cluster.advance(100);
  await done(0);
  expect(await take("a", { max: 1 })).toEqual(["50000/1"]);
  expect(await take("a", { max: 2 })).toEqual(["3/1", "4/1"]);
});

test("tenants with equally many running jobs take turns", async () => {
  const { add, take, done } = await start(fair);
  await add(...jobsOf("a", 3), ...jobsOf("b", 3), null, null);
  const order: number[] = [];
  while (order.length < 8) {
    order.push(...offsetsOf(await take("a", { max: 1 })));
    await done(...order.slice(-1));
  }
  expect(order).toEqual([0, 3, 6, 1, 4, 7, 2, 5]);
});

test("a tenant whose jobs are all behind one key doesn't make the others wait", async () => {
  const { add, take, fail } = await start(fair);
  await add("busy/k");
  await take();
  await fail(0);
  for (let batch = 0; batch < 3; batch += 1) await add(...Array<Job>(10_000).fill("busy/k"));
  await add("other/1", "busy/free");
  expect(await take("a", { max: 1, waitMs: 1000 })).toEqual(["30001/1"]);
  expect(await take("a", { waitMs: 1000 })).toEqual(["30002/1"]);
});

test("tenantActiveMax holds across workers, priorities and elections", async () => {
  const settings = { ...fair, tenantActiveMax: 2, priorities: true };
  const { add, take, done, lease, newLeader, status } = await start(settings, 3);
  await add(...jobsOf("a", 3), urgent("a/urgent"), "b/1");
  expect(await take("a", { max: 1 })).toEqual(["3/1"]);
  expect(offsetsOf(await take("b")).sort()).toEqual([0, 4]);
  expect(await status()).toMatchObject({ waiting: 2, tenantLimited: true });
  await newLeader();
  expect(await take("a", { holding: [lease(3)] })).toEqual([]);
  expect(await take("b", { holding: [lease(0), lease(4)] })).toEqual([]);
  await done(3);
  expect(await take()).toEqual(["1/1"]);
});

test("tenantIntervalMs spaces a tenant's starts, also across an election", async () => {
  const settings = { ...fair, tenantIntervalMs: 20_000 };
  const { cluster, add, take, done, newLeader, takeAll } = await start(settings, 3);
  await add(...jobsOf("a", 3), "b/1");
  let startMs = cluster.nowMs;
  expect(await take()).toEqual(["0/1", "3/1"]);
  expect(await takeAll("a", {})).toMatchObject({ jobs: [], isLimited: true });
  await done(0, 3);
  for (const offset of [1, 2]) {
    expect(await take("a", { waitMs: 30_000, holding: [] })).toEqual([`${offset}/1`]);
    expect(cluster.nowMs - startMs).toBeGreaterThan(19_990);
    startMs = cluster.nowMs;
    await done(offset);
    await newLeader();
  }
});

test("all three settings can change while jobs run", async () => {
  const { add, take, set } = await start({ leaseMs: hourMs });
  await add("a/x:1", "a/x:2", "a/y:1", "a/x:3", "a/y:2", "b/1", "b/2", "b/3");
  expect(await take("a", { max: 2 })).toEqual(["0/1", "1/1"]);
  await set({ tenantSeparator: "/", tenantActiveMax: 1, tenantIntervalMs: 60_000 });
  expect(await take()).toEqual(["5/1"]);
  await set({ tenantActiveMax: 2 });
  expect(await take()).toEqual([]);
  await set({ tenantIntervalMs: 0 });
  expect(await take()).toEqual(["6/1"]);
  await set({ tenantSeparator: ":" });
  expect(await take()).toEqual(["2/1", "4/1", "7/1"]);
  await set({ tenantSeparator: null, tenantActiveMax: 0 });
  expect(await take()).toEqual(["3/1"]);
});

test.each([
  [{}, { tenantActiveMax: 1 }, "tenantActiveMax needs tenantSeparator"],
  [{ ...fair, tenantIntervalMs: 5 }, { tenantSeparator: null }, "tenantIntervalMs needs"],
  [{}, { tenantSeparator: "" }, "1 to 8 characters"],
  [fair, { tenantIntervalMs: 60_001 }, "from 0 to 60000"],
])("a queue with %j refuses %j", async (settings, change, message) => {
  const { set } = await start(settings);
  await expect(set(change)).rejects.toThrow(message);
});

test('with only: "newest", tenants still take turns', async () => {
  const { cluster, add, take, done, set } = await start(fair);
  await cluster.client().createLog(named.log, { keys: true });
  await set({ only: "newest" });
  await add("a/1", "a/2", "a/3", "b/1", "c/1", "a/1");
  const order: number[] = [];
  while (order.length < 5) {
    const taken = offsetsOf(await take("a", { max: 1, waitMs: 1000 }));
    expect(taken).toHaveLength(1);
    order.push(...taken);
    await done(...taken);
  }
  expect(order.slice(0, 3).sort()).toEqual([1, 3, 4]);
});

test("beyond the bound on tenants, every job still runs", async () => {
  const { add, take, done, limit } = await start({ ...fair, tenantActiveMax: 1 });
  limit(8, 100);
  await add(...Array.from({ length: 3000 }, (_, nth) => `${nth % 1500}/${nth}`));
  let count = 0;
  for (let jobs; (jobs = await take("a", { max: 500 })).length > 0; count += jobs.length)
    await done(...offsetsOf(jobs));
  expect(count).toBe(3000);
});

test("jobs that were read ahead wait while too many are parked, until a parked one runs", async () => {
  const { queues, add, take, fail, change, limit, done } = await start(fair);
  limit(1000, 2);
  await add(...jobsOf("a", 6));
  await take("a", { max: 3 });
  for (const offset of [0, 1, 2]) await fail(offset);
  expect(await take()).toEqual([]);
  expect(queues().troubles()).toMatchObject([{ isStalled: true }]);
  await change("run", "delayed");
  await done(...offsetsOf(await take()));
  expect(await take("a", { waitMs: 5000 })).toEqual(["3/1", "4/1", "5/1"]);
});

test.each([0, 2])(
  "an offloaded backlog isn't read ahead for busy slots, with tenantActiveMax %i",
  async (max) => {
    const { cluster, core, add, take, limit, set, done } = await start(fair);
    await set({ tenantActiveMax: max });
    const value = "x".repeat(200);
    for (let batch = 0; batch < 30; batch += 1) await add(...jobsOf(`a/${value}/${batch}`, 1000));
    const isCold = vi.spyOn(JobReader.prototype, "isCold").mockReturnValue(true);
    const reads = vi.spyOn(core().replica.logs.at(1), "read");
    try {
      limit(100_000, 100);
      await take("a", { max: 2, waitMs: 1000 });
      await cluster.advance(5000);
      await done(0);
      expect(await take("a", { max: 1 })).toHaveLength(1);
    } finally {
      isCold.mockRestore();
    }
    expect(Math.max(...reads.mock.calls.map(([offset]) => offset))).toBeLessThan(6000);
  },
);

test("a page of a rare prefix ends early, and the next one continues", async () => {
  const { add, run, queues } = await start();
  for (let batch = 0; batch < 3; batch += 1) await add(...jobsOf("ab", 10_000));
  await add("a/1");
  const page = async (from: number) =>
    run(queues().listJobs({ ...named, state: "waiting", keyPrefix: "a/", from }));
  expect(await page(0)).toEqual({ jobs: [], next: 20_000 });
  expect(await page(20_000)).toMatchObject({ jobs: [{ record: { key: "a/1" } }], next: null });
});

test("with any memory, each start follows the rules, and every job runs", async () => {
  const key = fc.constantFrom("a/1", "a/1", "a/2", "a/*", "b/1", "b/*", "c", null);
  const step = fc.oneof(
    fc.record({ add: fc.tuple(key, fc.constantFrom(1, 1, 3, 1200), fc.constantFrom(0, 0, 0, 1)) }),
    fc.record({ end: fc.tuple(fc.nat(), fc.constantFrom("done", "done", "retry", "release")) }),
    fc.constantFrom({ wait: true }, { elect: true }),
  );
  const steps = fc.array(step, { minLength: 20, maxLength: 50 });
  const shape = fc.tuple(fc.constantFrom(1, 40, 100_000), fc.constantFrom(0, 1, 3));
  const property = fc.property(shape, steps, async ([room, tenantActiveMax], all) => {
    const world = await start({ ...fair, tenantActiveMax, attempts: 1000 });
    world.limit(room, 100_000);
    const jobs = new Map<number, { key: string | null; isDue: boolean; isRetry: boolean }>();
    const held = new Set<number>();
    const tenantAt = (offset: number) => jobs.get(offset)?.key?.[0];
    const loadAt = (offset: number) =>
      [...held].filter((other) => tenantAt(other) === tenantAt(offset)).length;
    const eligible = (): number[] => {
      const listed = [...jobs];
      const seen = new Set([...held].map((offset) => jobs.get(offset)?.key));
      return [
        ...listed.filter(([, job]) => job.isRetry),
        ...listed.filter(([, job]) => !job.isRetry && job.isDue),
      ]
        .filter(([, { key }]) => key === null || seen.size < seen.add(key).size)
        .filter(([offset, job]) => job.isDue && !held.has(offset))
        .map(([offset]) => offset)
        .filter((offset) => loadAt(offset) < (tenantActiveMax || Infinity));
    };
    let end = 0;
    for (const one of all) {
      if ("add" in one) {
        const [name, count, hours] = one.add;
        const keys = Array.from(
          { length: count },
          (_, nth) => name?.replace("*", `n${end + nth}`) ?? null,
        );
        await world.add(...keys.map((own) => (hours > 0 ? delayed(own, hourMs) : own)));
        for (const own of keys) jobs.set(end++, { key: own, isDue: hours === 0, isRetry: false });
      } else if ("end" in one) {
        const offset = [...held][one.end[0] % held.size] ?? -1;
        if (!held.delete(offset)) continue;
        if (one.end[1] === "release") await world.settle({ release: [world.lease(offset)] });
        else if (one.end[1] === "done") await world.done(offset).then(() => jobs.delete(offset));
        else {
          await world.fail(offset);
          Object.assign(jobs.get(offset) ?? expect.unreachable(), { isDue: false, isRetry: true });
        }
      } else if ("wait" in one) {
        await world.change("run", "delayed");
        for (const job of jobs.values()) job.isDue = true;
      } else {
        // A new service knows as little as a new leader.
        await world.settle({ leave: true });
        held.clear();
        world.queues().close();
        world.limit(room, 100_000);
        await world.settle({});
      }
      for (let nth = 0; nth < 2; nth += 1) {
        const wanted = eligible();
        const [offset] = offsetsOf(await world.take("a", { max: 1, waitMs: 200 }));
        // With space for one tenant, those behind a tenant at its limit aren't found.
        if (room > 1 || held.size === 0) expect(offset !== undefined).toBe(wanted.length > 0);
        if (offset === undefined) break;
        const own = wanted.filter((other) => tenantAt(other) === tenantAt(offset));
        expect(offset).toBe(Math.min(...own));
        if (room > 40) {
          const older = wanted.filter((other) => other <= offset && !jobs.get(other)?.isRetry);
          const busyKeyCount = [...jobs.values()].filter((job) => job.key?.length === 3).length;
          // A tenant may lose one turn while 2000 jobs of a blocked key are passed.
          if (busyKeyCount < 2000)
            expect(older.every((other) => loadAt(other) >= loadAt(offset))).toBe(true);
        }
        held.add(offset);
      }
    }
    await world.cluster.close();
  });
  await fc.assert(property, {
    seed: 1,
    numRuns: Number(process.env["PROGLOG_RUNS"] ?? 12),
    endOnFailure: true,
  });
});
