/** Priorities, and the retries of single jobs, as the leader gives them out. */
import { expect, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { Progress } from "../../../../src/service/queues/progress.ts";
import type { Job } from "./world.ts";
import { named, start } from "./world.ts";

const job = (priority: string, key: string | null = null, more = {}): Job => [
  key,
  { "proglog-priority": priority, ...more },
];
const many = (count: number, one: Job): Job[] => Array.from({ length: count }, () => one);

test("jobs start by level and then by offset, but only with the setting", async () => {
  const world = await start();
  await world.add(job("lowest"), job("low"), job("7"), job("high"), null, job("highest"));
  expect(await world.take("a", { max: 1 })).toEqual(["0/1"]);
  await world.set({ priorities: true });
  expect(await world.take("a", { max: 3 })).toEqual(["5/1", "3/1", "2/1"]);
  await world.set({ priorities: false });
  expect(await world.take()).toEqual(["1/1", "4/1"]);
});

test("a key runs one job at a time, and a retry holds it up only in its level", async () => {
  const world = await start({ priorities: true });
  await world.add(job("low", "k"), job("high", "k"), job("high", "k"));
  expect(await world.take()).toEqual(["1/1"]);
  await world.fail(1);
  expect(await world.take()).toEqual(["0/1"]);
  await world.cluster.advance(2000);
  expect(await world.take()).toEqual([]);
  await world.done(0);
  expect(await world.take()).toEqual(["1/2"]);
});

test("a busy key's jobs keep their levels when its line reads them again", async () => {
  const world = await start({ priorities: true });
  world.limit(1, 1000);
  const [high, parked] = [job("high", "k"), job("low", "k", { "proglog-delay-ms": "500" })];
  await world.add(...many(3, high), job("low", "k"), parked, high);
  await world.status();
  await world.cluster.advance(1000);
  for (const offset of [0, 1, 2, 5, 3, 4]) {
    expect(await world.take()).toEqual([`${offset}/1`]);
    await world.done(offset);
  }
});

test.each([
  ["a higher level", true, [job("high", "k"), job("low"), job("high", "k")], "2/1"],
  ["an older job", false, ["k", "k", null], "1/1"],
  ["but no younger job", false, ["k", null, "k"], "1/1"],
])("a call that finishes a job gets what that sets free: %s", async (_, priorities, jobs, next) => {
  const world = await start({ priorities });
  await world.add(...jobs);
  await world.take("a", { max: 1 });
  expect(await world.take("a", { max: 1, done: [world.lease(0)] })).toEqual([next]);
});

test("a stalled level doesn't delay the others", async () => {
  const world = await start({ priorities: true });
  world.limit(1000, 0);
  await world.add(job("low"), job("high", null, { "proglog-delay-ms": "60000" }));
  expect(await world.take()).toEqual(["0/1"]);
  expect(world.queues().troubles()).toMatchObject([{ isStalled: true }]);
});

test("delayed, retried and revived jobs keep their level through an election", async () => {
  const world = await start({ priorities: true }, 3);
  await world.add(
    null,
    job("high", "k", { "proglog-delay-ms": "500" }),
    job("high"),
    job("highest"),
  );
  for (const next of ["3/1", "2/1"]) expect(await world.take("a", { max: 1 })).toEqual([next]);
  await world.fail(3, { giveUp: true });
  await world.newLeader();
  await world.fail(2);
  await world.change("run", "dead");
  await world.cluster.advance(2000);
  await world.take("a", { holding: [], max: 0 });
  for (const next of ["3/1", "1/1", "2/2", "0/1"])
    expect(await world.take("a", { max: 1 })).toEqual([next]);
});

test("no job passes an urgent one while the leader looks for a newer one", async () => {
  const world = await start();
  await world.cluster.client().createLog(named.log, { keys: true });
  await world.set({ priorities: true, only: "newest" });
  await world.add(null, job("highest", "k"), job("high", "k"));
  expect(await world.take("a", { max: 1, waitMs: 1000 })).toEqual(["2/1"]);
});

test("an answer that is cut short keeps the urgent jobs", async () => {
  const world = await start({ priorities: true });
  const log = world.cluster.client().log(named.log);
  for (const priority of ["low", "low", "high"] as const)
    await log.produce("x".repeat(600_000), { priority });
  expect(await world.take()).toEqual(["2/1", "0/1"]);
});

test("a new leader finds an urgent job without reading the backlog", async () => {
  const world = await start({ priorities: true, startsMax: 5 }, 3);
  for (let round = 0; round < 6; round += 1) await world.add(...many(11_000, job("low")));
  await world.add(job("high", "k"));
  await world.cluster.advance(100);
  const reads = world.cluster.nodes.map(({ life }) =>
    vi.spyOn(present(life, "it runs").core.replica.logs.at(1), "read"),
  );
  await world.newLeader();
  expect(await world.take("a", { max: 1 })).toEqual(["66000/1"]);
  const offsets = reads.flatMap(({ mock }) => mock.calls.map(([offset]) => offset));
  expect(offsets.filter((offset) => offset > 0 && offset < 55_000)).toEqual([]);
});

test("records that can't be read delay lower levels only for a moment", async () => {
  const world = await start({ priorities: true });
  await world.add(job("low"), job("low"));
  await world.take("a", { max: 1 });
  const log = world.core().replica.logs.at(1);
  const read = log.read.bind(log);
  vi.spyOn(log, "read").mockImplementation(async (offset, ...rest) =>
    offset > 1 ? Promise.reject(new Error("The disk has failed.")) : read(offset, ...rest),
  );
  await world.add(null);
  expect(await world.take("a", { waitMs: 1500 })).toEqual(["1/1"]);
});

test("endless urgent jobs neither overflow the table nor stop the queue", async () => {
  const world = await start({ priorities: true });
  world.limit(1000, 1000, 8);
  let wasCrowded = false;
  for (let round = 0; round < 30; round += 1) {
    await world.add(job("low"), ...many(300, job("high")));
    const { jobs } = await world.takeAll("a", { max: 256 });
    expect(jobs).toHaveLength(256);
    await world.settle({ done: jobs.map(({ lease }) => lease) });
    expect(world.core().replica.state.queues.pageCount).toBeLessThanOrEqual(8);
    wasCrowded ||= world.queues().troubles()[0]?.isCrowded === true;
  }
  expect(wasCrowded).toBe(true);
});

test.each([1, 9])(
  "a job's two attempts hold through crashes if its queue has %i",
  async (attempts) => {
    const world = await start({ attempts, leaseMs: 5000 }, 3);
    await world.add([null, { "proglog-attempts": "2", "proglog-backoff-ms": "0" }]);
    for (const expected of ["0/1", "0/2"]) {
      expect(await world.take()).toEqual([expected]);
      await world.newLeader();
      await world.take("a", { holding: [world.lease(0)] });
      await world.cluster.advance(5200);
    }
    expect((await world.list("dead")).jobs).toMatchObject([{ attempt: 2 }]);
  },
);

test("a job's only attempt doesn't go to a call that has waited for long", async () => {
  const world = await start();
  const { turn } = await world.takeAll("a", { turn: "" });
  const old = world.queues().take({ ...named, worker: "a", max: 1, turn, waitMs: 9000 });
  await world.cluster.advance(1000);
  await world.add([null, { "proglog-attempts": "1" }]);
  const answer = await world.run(old);
  expect(answer.jobs).toEqual([]);
  expect(await world.take("a", { turn: answer.turn })).toEqual(["0/1"]);
});

test("a leader drops progress beyond its limit, until there is room again", () => {
  const [progress, first, last] = [new Progress(), {}, {}];
  progress.set(first, "x".repeat(16 * 1024 * 1024));
  progress.set(last, "1");
  expect(progress.get(last)).toBeUndefined();
  progress.delete(first);
  progress.set(last, "1");
  expect(progress.get(last)).toBe(1);
});
