/** `queue.jobs()`: the jobs of all states in one list. */
import { expect, onTestFinished, test } from "vitest";

import { stateOfListed } from "../../../../src/common/api/queues/queues.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { delayed, hourMs, named, start } from "./world.ts";

type Jobs = AsyncIterable<{ readonly offset: number; readonly state: string }>;

async function linesOf(jobs: Jobs): Promise<string[]> {
  return Array.fromAsync(jobs, ({ offset, state }) => `${offset} ${state}`);
}

test.each([true, false])("lists a key's jobs in all states, with keys: %s", async (keys) => {
  const world = await start({ order: "strict", leaseMs: hourMs });
  const client = world.cluster.client();
  await client.createLog(named.log, { keys });
  await world.add("a/1", "a/2", "a/3", "b");
  await world.take();
  await world.done(0);
  await world.fail(1, { giveUp: true });
  await world.add("a/2", delayed("a/3", hourMs), "a/3", null);
  await world.take("a", { max: 1 });
  const queue = client.log(named.log).queue(named.name);
  const ofKey = ["2 active", "5 delayed", "6 waiting"];
  expect(await linesOf(queue.jobs({ key: "a/3" }))).toEqual(ofKey);
  expect(await linesOf(queue.jobs({ key: "a/1" }))).toEqual([]);
  expect(await linesOf(queue.jobs({ keyPrefix: "a/" }))).toEqual(
    ["1 dead", "4 blocked", ...ofKey].sort(),
  );
  expect(await linesOf(queue.jobs())).toHaveLength(7);
  expect(await linesOf(queue.dead())).toEqual(["1 dead"]);
  await expect(queue.jobs({ key: undefined }).next()).rejects.toThrow("undefined");
  await expect(queue.jobs({ keyPrefix: "" }).next()).rejects.toThrow("can't be empty");
});

test("lists each job once, although all change their states between two pages", async () => {
  const world = await start({ order: "none", leaseMs: hourMs });
  await world.add(...Array.from({ length: 150 }, () => delayed("a", hourMs)));
  const jobs = world.cluster.client().log(named.log).queue(named.name).jobs({ key: "a" });
  expect((await jobs.next()).value).toMatchObject({ offset: 0, state: "delayed" });
  await world.change("run", "delayed");
  await world.take("a", { max: 101 });
  await world.fail(100, { giveUp: true });
  const stateOf = (offset: number): string =>
    offset < 100 ? "delayed" : offset === 100 ? "dead" : "waiting";
  const rest = Array.from({ length: 149 }, (_, nth) => `${nth + 1} ${stateOf(nth + 1)}`);
  expect(await linesOf(jobs)).toEqual(rest);
});

test("always has a job of a running chain, whenever its step commits", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1, diskLatencyMs: 4 });
  onTestFinished(async () => cluster.close());
  const queue = cluster.client().log("steps", { create: true }).queue("steps");
  await queue.add("step", { key: "run" });
  queue.work(async (job) => queue.add("step", { key: "run", after: job }), {
    onError: () => undefined,
  });
  for (let count = 0; count < 100; count += 1)
    expect(await linesOf(queue.jobs({ key: "run" }))).not.toEqual([]);
});

test("leaves out the tombstone of an erasure", async () => {
  const world = await start();
  await world.cluster.client().createLog(named.log, { keys: true });
  await world.add("a", "b");
  await world.run(world.core().cleaning.erase({ log: named.log, key: "a" }));
  const queue = world.cluster.client().log(named.log).queue(named.name);
  expect(await linesOf(queue.jobs())).toEqual(["1 waiting"]);
  expect(await linesOf(queue.jobs({ keyPrefix: "a" }))).toEqual([]);
});

test("refuses the answer of an older node, which has no states", () => {
  expect(stateOfListed({}, "dead")).toBe("dead");
  expect(() => stateOfListed({}, "any")).toThrow("needs 0.14.0 on all nodes and gateways");
});
