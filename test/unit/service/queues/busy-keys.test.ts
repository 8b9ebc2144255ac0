/** Keys with long backlogs, keys that share a hash, and the leader's limits for them. */
import { crc32 } from "node:zlib";

import * as fc from "fast-check";
import { expect, test, vi } from "vitest";

import { hashOf, keyIdOf } from "../../../../src/service/queues/job-keys.ts";
import type { Job } from "./world.ts";
import { delayed, hourMs, named, start } from "./world.ts";

const many = (count: number, job: Job): Job[] => Array<Job>(count).fill(job);
const slow = { backoffMs: hourMs, backoffMsMax: hourMs, leaseMs: hourMs };

test("the hash of a key is the CRC-32 that stored rows have", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), (key) => {
      expect(hashOf(keyIdOf({ key }))).toBe(crc32(key) | 0 || 1);
    }),
    { seed: 1 },
  );
});

test("a job starts behind 150 000 jobs of a running key, and none of them is parked", async () => {
  const { core, add, take, done } = await start(slow);
  for (let batch = 0; batch < 15; batch += 1) await add(...many(10_000, "busy"));
  await add("other");
  expect(await take("a", { max: 1 })).toEqual(["0/1"]);
  expect(await take("b", { waitMs: 5000 })).toEqual(["150000/1"]);
  await done(0);
  expect(await take()).toEqual(["1/1"]);
  expect(core().replica.state.queues.parkedCount).toBe(0);
});

test("the queues of a log read its backlog once", async () => {
  const { core, run, queues, add, takeAll } = await start(slow);
  await add(...many(20_000, "busy"), "other");
  const reads = vi.spyOn(core().replica.logs.at(1), "read");
  for (let nth = 0; nth < 20; nth += 1) {
    const name = `q${nth}`;
    await run(queues().put({ ...named, name, settings: slow }));
    await takeAll("a", { name, max: 1 });
    expect((await takeAll("b", { name })).jobs).toMatchObject([{ record: { key: "other" } }]);
  }
  // The other reads are those of single jobs.
  expect(reads.mock.calls.filter(([, bytes]) => bytes > 1).length).toBeLessThan(5);
});

test("keys with the same CRC-32 hold each other up neither by a lease nor by a retry", async () => {
  const { add, take, fail, done, lease, newLeader } = await start(slow, 3);
  await add("plumless", "buckeroo", "plumless", "buckeroo", "buckeroo");
  expect(await take()).toEqual(["0/1", "1/1"]);
  await fail(0);
  await done(1);
  expect(await take()).toEqual(["3/1"]);
  await newLeader();
  expect(await take("a", { holding: [lease(3)] })).toEqual([]);
  await done(3);
  expect(await take()).toEqual(["4/1"]);
});

test("a due job doesn't overtake the backlog of its key because somebody has counted it", async () => {
  const { cluster, add, take, done, status, limit } = await start(slow);
  limit(3, 100);
  await add(...many(10, "busy"), "k", delayed("k", 1000));
  await status();
  await cluster.advance(2000);
  expect(await take()).toEqual(["0/1", "10/1"]);
  await done(10);
  expect(await take()).toEqual(["11/1"]);
});

test("a few old jobs are parked, so that the floor rises", async () => {
  const { core, add, take, fail, done, change, limit } = await start(slow);
  limit(8, 100);
  await add("k", "k", "k", ...many(100, null));
  await take("a", { max: 1 });
  await fail(0);
  for (let jobs = await take(); jobs.length > 0; jobs = await take())
    await done(...jobs.map((job) => Number.parseInt(job)));
  expect(core().replica.state.queues.all()[0]?.jobs.floor).toBe(103);
  await change("run", "delayed");
  for (const job of ["0/2", "1/1", "2/1"]) {
    expect(await take()).toEqual([job]);
    await done(Number.parseInt(job));
  }
});

test("a queue stops running ahead of a busy key when the table has too many pages", async () => {
  const { core, queues, add, take, done, limit } = await start(slow);
  limit(1000, 100, 2);
  for (let page = 0; page < 8; page += 1) await add(...many(255, "busy"), null);
  await take("a", { max: 1 });
  for (let jobs = await take("a", { max: 1 }); jobs.length > 0; jobs = await take("a", { max: 1 }))
    await done(...jobs.map((job) => Number.parseInt(job)));
  expect(core().replica.state.queues.pageCount).toBe(3);
  expect(queues().troubles()).toMatchObject([{ isStalled: true }]);
  await done(0);
  expect(await take()).toEqual(["1/1"]);
});

test("with any room, every job that may start is given out, and each key keeps its order", async () => {
  const key = fc.constantFrom("busy", "busy", "busy", "plumless", "buckeroo", null);
  const step = fc.oneof(
    fc.record({
      add: fc.tuple(key, fc.constantFrom(1, 1, 3, 400), fc.constantFrom(0, 0, 0, 5000)),
    }),
    fc.record({ end: fc.tuple(fc.nat(), fc.constantFrom("done", "done", "retry", "release")) }),
    fc.constantFrom({ wait: true }, { look: true }, { elect: true }),
  );
  const steps = fc.array(step, { minLength: 20, maxLength: 60 });
  const property = fc.property(fc.constantFrom(1, 4, 1000), steps, async (room, all) => {
    const world = await start({ ...slow, attempts: 1000 });
    world.limit(room, 10_000);
    /** The unfinished jobs. Those that aren't due become due at the next `wait`. */
    const jobs = new Map<number, { key: string | null; isDue: boolean; isRetry: boolean }>();
    const held = new Set<number>();
    const mayStart = (): number[] => {
      const all = [...jobs];
      const seen = new Set(all.filter(([offset]) => held.has(offset)).map(([, job]) => job.key));
      const inLines = [
        ...all.filter(([, job]) => job.isRetry),
        ...all.filter(([, job]) => !job.isRetry && job.isDue),
      ];
      const firsts = inLines.filter(
        ([, { key }]) => key === null || seen.size < seen.add(key).size,
      );
      return firsts
        .filter(([offset, job]) => job.isDue && !held.has(offset))
        .map(([offset]) => offset);
    };
    let end = 0;
    for (const one of all) {
      if ("add" in one) {
        const [name, wanted, ms] = one.add;
        const count = name === null ? Math.min(wanted, 3) : wanted;
        await world.add(...many(count, ms > 0 ? delayed(name, 1000 * ms) : name));
        for (const to = end + count; end < to; end += 1)
          jobs.set(end, { key: name, isDue: ms === 0, isRetry: false });
      } else if ("end" in one) {
        const offset = [...held][one.end[0] % held.size] ?? -1;
        const job = jobs.get(offset);
        if (job === undefined) continue;
        held.delete(offset);
        if (one.end[1] === "release") await world.settle({ release: [world.lease(offset)] });
        else if (one.end[1] === "done") await world.done(offset).then(() => jobs.delete(offset));
        else {
          await world.fail(offset);
          Object.assign(job, { isDue: false, isRetry: true });
        }
      } else if ("wait" in one) {
        await world.change("run", "delayed");
        for (const job of jobs.values()) job.isDue = true;
      } else if ("look" in one) await world.status();
      else {
        // A new service knows as little as a new leader.
        await world.settle({ leave: true });
        held.clear();
        world.queues().close();
        world.limit(room, 10_000);
      }
      const expected = mayStart().sort((a, b) => a - b);
      const taken: number[] = [];
      for (let some = await world.take(); some.length > 0; some = await world.take())
        taken.push(...some.map((job) => Number.parseInt(job)));
      expect(taken.sort((a, b) => a - b)).toEqual(expected);
      for (const offset of taken) held.add(offset);
    }
    await world.cluster.close();
  });
  await fc.assert(property, {
    seed: 1,
    numRuns: 15,
    endOnFailure: true,
  });
});
