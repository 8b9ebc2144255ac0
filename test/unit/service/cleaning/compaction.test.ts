/** Compaction in a simulated cluster: which records go, when, and that all nodes agree. */
import { describe, expect, test } from "vitest";

import { encodeRecords, recordAttributes, recordTimeBytes } from "../../../../src/common/record.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { coreOf, diskOf, hourMs, recordOf, start } from "./world.ts";

const filler = "x".repeat(1000);
type World = Awaited<ReturnType<typeof start>>;

/** Appends about a MB in each round, with the same keys. */
async function fill(world: World, rounds: number, keyCount = 1000): Promise<void> {
  for (let round = 0; round < rounds; round += 1) {
    for (let from = 0; from < 1000; from += 250) {
      const keys = Array.from({ length: 250 }, (_, at) => `k${(from + at) % keyCount}`);
      await world.add(...keys.map((key) => `${key}=${round}${filler}`));
    }
  }
}

/** The bytes of a node's segments, by path. */
function segmentsOf(node: TestNode, log: number): Record<string, Buffer | undefined> {
  const paths = coreOf(node).replica.logs.stateOf(log).segments.map(segmentPath);
  return Object.fromEntries(paths.map((path) => [path, diskOf(node).snapshotBytes(path)]));
}

describe.each(["users", "default"])("the log %s", (log) => {
  test("keeps each key's newest record and those without a key, with offsets and times", async () => {
    const world = await start({ compact: true }, { log });
    await world.add("a=1", "b=1", "plain");
    await world.cluster.advance(5000);
    const { timestampMs } = await world.add("a=2", "c=1", "c=2");
    expect(await world.compact()).toMatchObject({ offset: 6, isDone: true, progress: 1 });
    await world.add("b=2");
    for (const node of world.cluster.nodes)
      expect(await world.read(node)).toEqual(["1:b=1", "2:plain", "3:a=2", "5:c=2", "6:b=2"]);
    const records = world.core().logs.records(world.id);
    expect(await world.run(records.read(5))).toMatchObject({ key: "c", timestampMs });
    expect(await world.run(records.read(0))).toMatchObject({
      headers: { "proglog-removed": "true" },
    });
    const from = { kind: "timestamp", timestampMs };
    expect(await world.read(undefined, { from })).toEqual(["3:a=2", "5:c=2", "6:b=2"]);
  });

  test("shrinks by itself, and all nodes have the same files, also after power cuts", async () => {
    const world = await start({ compact: true, keys: true }, { log });
    await fill(world, 5, 100);
    await world.cluster.advance(10_000);
    expect((await world.describe()).bytes).toBeLessThan(1_300_000);
    await world.compact();
    const before = await world.read();
    expect(before).toHaveLength(100);
    expect((await world.describe()).bytes).toBeLessThan(2 * 100 * 1000);
    for (const node of world.cluster.nodes) node.crash({ loseUnsynced: true });
    for (const node of world.cluster.nodes) await node.restart();
    await world.cluster.settle();
    await world.cluster.advance(10_000);
    const [first, ...others] = world.cluster.nodes.map((node) => segmentsOf(node, world.id));
    for (const other of others) expect(other).toEqual(first);
    for (const node of world.cluster.nodes) {
      expect(await world.read(node)).toEqual(before);
      expect(await world.read(node, { match: { key: "k7", last: 5 } })).toHaveLength(1);
      const stores = (await world.filesOf(node)).filter((path) => path.endsWith(".log"));
      expect(stores).toEqual(Object.keys(first ?? {}));
    }
  });

  test("a node that missed a tombstone and its expiry never serves the key", async () => {
    const world = await start({ compact: true, keys: true, tombstoneMs: 1000 }, { log });
    await world.add("gone=1", "stays=1");
    await world.cluster.settle();
    const [late] = world.cluster.followers();
    await late?.stop();
    await world.add("gone=");
    await fill(world, 6, 1);
    await world.compact();
    await world.cluster.advance(5000);
    await late?.restart();
    await world.cluster.settle();
    await world.call("transferLeader", { id: coreOf(late).replica.status().id });
    await world.cluster.settle();
    expect(world.cluster.leader()).toBe(late);
    expect((await world.read()).map((text) => text.slice(0, 9))).toEqual([
      "1:stays=1",
      "6002:k0=5",
    ]);
    expect(await world.read(late, { match: { key: "gone" } })).toEqual([]);
  });
});

test("a tombstone goes `tombstoneMs` after its pass, even in a quiet log", async () => {
  const world = await start({ compact: true, tombstoneMs: hourMs });
  await world.add("a=1", "b=1", "c=1", "a=", { ...recordOf("b=null"), json: true }, "c=null", "d=");
  await world.cluster.advance(2 * hourMs);
  await world.compact();
  await world.cluster.advance(hourMs - 5000);
  expect(await world.read()).toEqual(["3:a=", "4:b=null", "5:c=null", "6:d="]);
  expect(await world.describe()).not.toHaveProperty("purgeCount");
  await world.cluster.advance(hourMs / 20);
  // The last record always stays.
  expect(await world.read()).toEqual(["5:c=null", "6:d="]);
  expect(await world.describe()).toMatchObject({ purgedOffset: 5, purgeCount: 1 });
  await expect(world.read(undefined, { purgeCount: 0 })).rejects.toMatchObject({
    code: "tombstones-purged",
  });
  const from = { kind: "offset", offset: 5 };
  expect(await world.read(undefined, { purgeCount: 0, from })).toHaveLength(2);
  await world.add("e=1");
  await world.cluster.advance(26 * hourMs);
  expect(await world.read()).toEqual(["5:c=null", "7:e=1"]);
});

test("in a topic that Kafka's clients compact, only null is a tombstone", async () => {
  const world = await start({ compact: true, tombstoneMs: 0 }, { nodes: 1 });
  const config = { "cleanup.policy": "compact", "max.compaction.lag.ms": "60000" };
  await world.run(world.core().replica.changeLogs({ change: [{ log: world.id, config }] }));
  const nullOfB = encodeRecords([{ attributes: 1 | 32, value: Buffer.from("\0\x01b") }]);
  await world.add("a=1", "b=1", "a=");
  await world.run(
    world.core().logs.records(world.id).produce({ records: nullOfB, hasDetails: true }),
  );
  await world.add("c=1");
  await world.cluster.advance(70_000);
  expect(await world.read()).toEqual(["2:a=", "4:c=1"]);
});

test("leaves records alone that are newer than `compactAfterMs`", async () => {
  const world = await start({ compact: true, compactAfterMs: hourMs }, { nodes: 1 });
  await world.add("a=1", "a=2");
  await world.cluster.advance(hourMs + 1);
  await world.add("a=3", "a=4");
  expect(await world.compact()).toMatchObject({ offset: 2 });
  expect(await world.read()).toEqual(["1:a=2", "2:a=3", "3:a=4"]);
  await world.cluster.advance(26 * hourMs);
  expect(await world.read()).toEqual(["3:a=4"]);
});

test("a node whose old segment is damaged fetches the new one", async () => {
  const world = await start({});
  await fill(world, 2, 900);
  await world.cluster.settle();
  const [victim] = world.cluster.followers() as [TestNode];
  await victim.stop();
  await victim.restart();
  const [path = ""] = Object.keys(segmentsOf(victim, world.id));
  diskOf(victim).corrupt(path, 5000, 1);
  await world.set({ compact: true });
  await world.compact();
  await world.cluster.advance(5000);
  expect(await world.read(victim)).toEqual(await world.read());
  expect(coreOf(victim).damagedCount).toBe(0);
});

test("a follower with a full disk writes the new segment once it has room", async () => {
  const world = await start({});
  await fill(world, 2, 900);
  await world.cluster.settle();
  const [victim] = world.cluster.followers() as [TestNode];
  victim.fillDisk();
  await world.set({ compact: true });
  await world.compact();
  victim.healDisk();
  await world.cluster.advance(5000);
  expect(await world.read(victim)).toEqual(await world.read());
});

test("a read that a pass overtakes goes on to the records that have replaced the removed", async () => {
  const world = await start({ compact: true, compactAfterMs: hourMs }, { nodes: 1 });
  await fill(world, 1);
  const stream = world
    .core()
    .logs.records(world.id)
    .stream({ from: { kind: "earliest" }, follow: false });
  await world.run(stream.next());
  await world.add("k999=new");
  await world.set({ compactAfterMs: 0 });
  await world.compact();
  let end = 0;
  const reading = async (): Promise<void> => {
    for await (const { offset, count } of stream) end = offset + count;
  };
  await world.run(reading());
  expect(end).toBe(1001);
});

test("compaction and queues exclude each other, even if both are asked for at once", async () => {
  const world = await start({});
  const queue = { log: "users", name: "jobs", settings: {} };
  await expect(world.compact()).rejects.toThrow(/Set compact: true/);
  const ends = await Promise.allSettled([
    world.set({ compact: true }),
    world.call("putQueue", queue),
  ]);
  expect(ends.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
  await world.set({ compact: false });
  await world.call("putQueue", queue);
  await expect(world.set({ compact: true })).rejects.toThrow(/jobs of the queue jobs/);
  await world.call("deleteQueue", queue);
  await world.set({ compact: true });
  await expect(world.call("putQueue", queue)).rejects.toThrow(/The log is compacted/);
});

test("with more keys than fit in memory, several passes do the work", async () => {
  const world = await start(
    { compact: true, compactAfterMs: hourMs },
    { nodes: 1, memoryBytes: 2 ** 20 },
  );
  const keys = Array.from({ length: 2000 }, (_, at) => `${at}${"k".repeat(500)}`);
  for (const round of [1, 2]) await world.add(...keys.map((key) => `${key}=${round}`));
  await world.set({ compactAfterMs: 0 });
  await world.compact();
  expect(await world.read()).toEqual(keys.map((key, at) => `${2000 + at}:${key}=2`));
});

test("a clock that was a year ahead doesn't keep tombstones for a year", async () => {
  const world = await start({ compact: true, tombstoneMs: hourMs }, { nodes: 1 });
  const skew = async (stepMs: number): Promise<void> => {
    world.cluster.leader()?.skewClock({ stepMs });
    await world.cluster.advance(120_000);
  };
  await world.add("a=1", "a=", "b=1");
  await skew(365 * 24 * hourMs);
  await world.compact();
  await skew(-365 * 24 * hourMs);
  expect(await world.read()).toEqual(["1:a=", "2:b=1"]);
  await world.cluster.advance(2 * hourMs);
  expect(await world.read()).toEqual(["2:b=1"]);
});

test("an empty value from Kafka stays, whereas one of our own deletes its key", async () => {
  const world = await start({ compact: true, tombstoneMs: 1000 }, { nodes: 1 });
  const attributes = recordAttributes.hasKey | recordAttributes.hasTime;
  const records = encodeRecords([
    { attributes, key: "kafka", value: Buffer.alloc(recordTimeBytes) },
  ]);
  await world.run(world.core().logs.records(world.id).produce({ records, hasDetails: true }));
  await world.add("ours=", "last=1");
  await world.compact();
  await world.cluster.advance(5000);
  expect(await world.read()).toEqual(["0:kafka=", "2:last=1"]);
});
