/** `queue.jobs()`: the jobs of all states in one list. */
import { expect, test, vi } from "vitest";

import { stateOfListed } from "../../../../src/common/api/queues/queues.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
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

test("has the successor of a job that finishes during the search", async () => {
  const world = await start({ leaseMs: hourMs });
  await world.add("run");
  await world.take();
  const { replica, logs } = world.core();
  const lane = replica.budget.lane("queues");
  const turn = Promise.withResolvers<undefined>();
  const take = vi.spyOn(lane, "take").mockReturnValueOnce(turn.promise);
  const listing = world.queues().listJobs({ ...named, state: "any", key: "run" });
  await world.cluster.until(() => take.mock.calls.length > 0);
  const job = { log: named.log, queue: named.name, lease: world.lease(0) };
  const records = encodeRecords([{ key: "run", value: Buffer.from("next") }]);
  await world.run(logs.records(1).produce({ records, job }));
  turn.resolve(undefined);
  const jobs = [{ record: { offset: 1 }, state: "waiting" }];
  expect(await world.run(listing)).toMatchObject({ jobs, next: null });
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
