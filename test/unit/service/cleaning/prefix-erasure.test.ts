/** The erasure of all keys with a prefix, in a simulated cluster. */
import { expect, test } from "vitest";

import { wholeContentOf } from "../../../../src/common/api/whole-record.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { allowedCount, unfinishedMax } from "../../../../src/service/cleaning/erasure-quota.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { diskOf, hourMs, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;
const keyPrefix = "acme-corp/";
const request = { log: "users", keyPrefix };
const settings = { keys: true, tombstoneMs: 0 };

function keysOf(count: number): string[] {
  return Array.from({ length: count }, (_, nth) => `${keyPrefix}${nth}=secret`);
}

function tombstoneCount({ core, id }: World): number {
  return core().replica.state.cleaning.erasuresOf(id).size;
}

test("leaves no file with the prefix, whatever the keys and their newest records are", async () => {
  const world = await start(settings);
  const long = `${keyPrefix}${"x".repeat(300)}`;
  await world.add(`${long}1=secret`, `${long}2=secret`, `${keyPrefix}=secret`, "acme-corp=kept");
  await world.add(`${keyPrefix}deleted=secret`, `${keyPrefix}deleted=`, "other=kept");
  const key = Buffer.concat([Buffer.from(keyPrefix), Buffer.of(0xff)]);
  const records = encodeRecords([wholeContentOf({ keyBytes: key, value: Buffer.from("secret") })]);
  await world.run(world.core().logs.records(world.id).produce({ records, hasDetails: true }));
  expect(await world.call("erasePrefix", request)).toMatchObject({
    keys: 5,
    erasure: { offset: 12, state: "pending" },
  });
  await world.untilErased();
  expect([await world.filesWith(keyPrefix), await world.filesWith("secret")]).toEqual([[], []]);
  expect(await world.read()).toEqual(["3:acme-corp=kept", "6:other=kept", "12:stub"]);
  expect(await world.call("erasePrefix", request)).toEqual({ keys: 0 });
});

test("a prefix that is longer than the index holds is compared whole", async () => {
  const world = await start(settings, { nodes: 1 });
  const long = "x".repeat(300);
  await world.add(`${long}a/1=1`, `${long}b/1=2`);
  const answer = await world.call("erasePrefix", { ...request, keyPrefix: `${long}a/` });
  await world.untilErased();
  expect([answer.keys, await world.read()]).toEqual([1, [`1:${long}b/1=2`, "2:stub"]]);
});

test("says that a record is damaged, and starts nothing", async () => {
  const world = await start(settings, { nodes: 1 });
  await world.add(...keysOf(2));
  const node = world.cluster.node("n1");
  await node.stop();
  await node.restart();
  await world.cluster.settle();
  const [path = ""] = world.core().replica.logs.stateOf(world.id).segments.map(segmentPath);
  diskOf(node).corrupt(path, diskOf(node).snapshotBytes(path)?.indexOf("secret") ?? -1, 1);
  await expect(world.call("erasePrefix", request)).rejects.toMatchObject({
    code: "data-damaged",
    outcome: "not_applied",
  });
});

test("finds the keys of trimmed records that are still in a file", async () => {
  const world = await start(settings, { nodes: 1 });
  await world.add(...keysOf(2), "other=kept");
  await world.run(world.cluster.client().log("users").trim(2));
  expect((await world.call("erasePrefix", request)).keys).toBe(2);
  await world.untilErased();
  expect(await world.filesWith(keyPrefix)).toEqual([]);
});

test("wipes the copies of records that the log has deleted, although it finds no key", async () => {
  const world = await start(settings);
  await world.add(...keysOf(2));
  await world.call("trimLog", { log: "users", before: "latest" });
  await world.cluster.until(() => world.core().replica.logs.bytesOf(world.id) === 0);
  expect(await world.call("erasePrefix", request)).toEqual({ keys: 0 });
  await world.cluster.skip(hourMs);
  expect(await world.filesWith(keyPrefix)).toEqual([]);
});

test("a repeat erases only what is left, and a late copy of a request erases nothing", async () => {
  const world = await start({ keys: true }, { nodes: 1 });
  await world.add(...keysOf(3));
  const { ticket } = await world.call("takeTicket", {});
  const first = await world.call("erasePrefix", { ...request, ticket });
  await world.add(`${keyPrefix}0=again`, `${keyPrefix}new=1`);
  expect(await world.call("erasePrefix", { ...request, ticket })).toEqual(first);
  expect(tombstoneCount(world)).toBe(3);
  const answers = await Promise.all([1, 2].map(async () => world.call("erasePrefix", request)));
  expect([answers.map(({ keys }) => keys), tombstoneCount(world)]).toEqual([[4, 4], 5]);
});

test("outlasts its leader, and rewrites each segment once", async () => {
  const world = await start({ keys: true });
  const { cluster, id } = world;
  await world.add(...keysOf(2000), "other=kept");
  const erasing = cluster.client().log("users").erase({ keyPrefix });
  await cluster.until(() => tombstoneCount(world) > 0);
  expect(tombstoneCount(world)).toBeLessThan(2000);
  cluster.leader()?.crash();
  expect((await erasing).keys).toBe(2000);
  expect(tombstoneCount(world)).toBe(2000);
  await cluster.until(async () => (await world.read()).length === 2001);

  let rewriteCount = 0;
  await world.add(...keysOf(12_000));
  const { logs } = world.core().replica;
  const { segments, endOffset } = logs.stateOf(id);
  logs.onRewritten(() => (rewriteCount += 1));
  await world.call("erasePrefix", request);
  const { cleaning } = world.core().replica.state;
  const isRemoved = (): boolean =>
    cleaning.erasuresFrom(id, endOffset + 11_999, 1)[0]?.removed !== undefined;
  await cluster.until(isRemoved, { timeoutMs: 120_000 });
  expect(rewriteCount).toBeGreaterThan(0);
  expect(rewriteCount).toBeLessThanOrEqual(segments.length);
});

test("covers a topic's partitions, and its last erasure stands for all", async () => {
  const world = await start(settings, { nodes: 1 });
  const client = world.cluster.client();
  await world.call("growTopic", { log: "users", partitions: 3, isTrial: false });
  await client.log("users~1").produce("secret", { key: `${keyPrefix}1` });
  await client.log("users~2").produce("secret", { key: `${keyPrefix}2` });
  await client.log("users~2").produce("secret", { key: `${keyPrefix}1` });
  expect(await client.log("users").erase({ keyPrefix })).toMatchObject({ keys: 2 });
  expect(await world.erasures()).toHaveLength(1);
  await world.untilErased();
  expect(await world.filesWith(keyPrefix)).toEqual([]);
});

test("ends the jobs of its keys, and the successors that they add meanwhile", async () => {
  const world = await start({ keys: true }, { nodes: 1 });
  const { cluster } = world;
  const log = cluster.client().log("users");
  const queue = log.queue("steps", { create: true });
  let count = 0;
  const next = (): string => `${keyPrefix}${(count += 1)}`;
  queue.work(
    async (job) => {
      await queue.add("step", { key: next(), after: job });
    },
    {
      concurrency: 4,
      onError: () => undefined,
    },
  );
  await queue.add("later", { key: next(), delayMs: 60_000 });
  await queue.add("later", { key: "other", delayMs: 60_000 });
  for (let afterMs = 0; afterMs < 6; afterMs += 1) {
    await queue.add("step", { key: next() });
    await cluster.advance(afterMs);
    await cluster.client().log("users").erase({ keyPrefix });
    expect(await Array.fromAsync(queue.jobs())).toMatchObject([{ key: "other" }]);
    const newest = new Map(
      (await Array.fromAsync(log.consume({ keyPrefix }))).map((one) => [one.key, one]),
    );
    expect([...newest.values()].filter((one) => one.text() !== "")).toEqual([]);
  }
});

test("an empty prefix is refused by the node", async () => {
  const world = await start(settings, { nodes: 1 });
  await world.add("a=1");
  await expect(world.call("erasePrefix", { ...request, keyPrefix: "" })).rejects.toMatchObject({
    code: "invalid-request",
  });
  expect(tombstoneCount(world)).toBe(0);
});

test("the quota counts an erasure once, even if it continues in events and results", () => {
  const [jobs, events, results, other] = [1, 2, 3, 4];
  const allowed = (counts: Record<number, number>, log: number): number => {
    const cleaning = {
      unfinishedCount: Object.values(counts).reduce((sum, count) => sum + count),
      erasedLogs: () => Object.keys(counts).map(Number),
      unfinishedCountOf: (one: number) => counts[one] ?? 0,
    };
    const logTable = {
      sourceOf: (one: number) => (one === events ? jobs : undefined),
      find: Number,
      firstPartitionOf: Number,
      partitionsOf: (one: number) => [one],
    };
    const queues = { all: () => [{ log: jobs, settings: { results: String(results) } }] };
    return allowedCount({ cleaning, logTable, queues } as never, log, 10 * unfinishedMax);
  };
  expect(allowed({ [jobs]: 90_000, [events]: 90_000 }, jobs)).toBe(10_000);
  const full = { [jobs]: 100_000, [events]: 100_000, [results]: 100_000 };
  expect(allowed({ ...full, [results]: 0 }, results)).toBeGreaterThanOrEqual(100_000);
  expect([allowed(full, jobs), allowed(full, other)]).toEqual([0, 50_000]);
  // The results come first, and must leave room for the last of their keys.
  expect(allowed({ ...full, [jobs]: 99_999, [events]: 99_999 }, jobs)).toBe(1);
});
