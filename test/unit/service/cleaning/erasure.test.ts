/** The erasure of keys in a simulated cluster, down to the bytes on every disk. */
import { describe, expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { writeAll } from "../../../../src/storage/disk/disk.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { coreOf, diskOf, hourMs, recordOf, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;
const [key, value] = ["ada-lovelace", "secret-value"];

/** Spreads the key over segments, recycled files of the Raft log, and runs of the index. */
async function spread(world: World): Promise<void> {
  for (let round = 0; round < 8; round += 1) {
    const others = Array.from({ length: 10_000 }, (_, at) => `k${at}=${"x".repeat(60)}`);
    await world.add(`${key}=${value}`, ...others);
  }
}

const ofKey = { match: { key } };

describe.each(["users", "default"])("the log %s", (log) => {
  test("no file has the values, and later the key, even in an idle cluster", async () => {
    const world = await start({ keys: true, tombstoneMs: hourMs }, { log });
    await spread(world);
    const kinds = (await world.filesWith(key)).map((path) => path.split(".").at(-1));
    expect(new Set(kinds)).toEqual(new Set(["raft", "log", "keys"]));
    expect(await world.erase(key)).toMatchObject({ offset: 80_008, state: "pending" });
    await world.untilErased("values-removed");
    expect(await world.filesWith(value)).toEqual([]);
    expect(await world.read(undefined, ofKey)).toEqual([`80008:${key}=`]);
    expect((await world.erasures())[0]?.waitsFor).toEqual([
      expect.stringMatching(/tombstone's expiry/),
    ]);
    expect(await world.describe()).toMatchObject({ erasing: 1 });
    await world.cluster.advance(2 * hourMs);
    expect(await world.erasures(true)).toMatchObject([{ state: "done", waitsFor: [] }]);
    expect(await world.filesWith(key)).toEqual([]);
    for (const node of world.cluster.nodes) node.crash({ loseUnsynced: true });
    for (const node of world.cluster.nodes) await node.restart();
    await world.cluster.settle();
    expect(await world.filesWith(key)).toEqual([]);
    const records = await world.read();
    expect([records.length, records.at(-1)]).toEqual([80_001, "80008:stub"]);
  });
});

test("later records of the key stay, and a key without records can be erased", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 });
  await world.add("a=1", "b=1");
  await world.erase("a");
  await world.add("a=2");
  await world.erase("nobody");
  await world.add("b=2");
  await world.untilErased();
  expect(await world.read()).toEqual(["1:b=1", "3:a=2", "5:b=2"]);
});

test("is refused without `keys`, and goes on if they are turned off later", async () => {
  const world = await start({ tombstoneMs: 0 }, { nodes: 1 });
  await world.add(`${key}=${value}`, "b=1");
  await expect(world.erase(key)).rejects.toMatchObject({ code: "keys-not-kept" });
  await world.set({ keys: true });
  await world.erase(key);
  await world.set({ keys: false });
  await world.untilErased();
  expect(await world.filesWith(key)).toEqual([]);
});

test("covers trimmed records that are still in a file, also if the tombstone is trimmed", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 }, { nodes: 1 });
  await spread(world);
  await world.call("trimPartition", { logId: world.id, offset: 70_010 });
  await world.erase(key);
  await world.untilErased();
  expect(await world.filesWith(key)).toEqual([]);
  await world.add("bob-kahn=1");
  const { replica } = world.core();
  const erasing = world.core().cleaning.erase({ log: "users", key: "bob-kahn" });
  const both = erasing.then(async () => replica.trim([[world.id, 2 ** 40]]));
  await world.run(both);
  await world.untilErased();
  expect(await world.filesWith("bob-kahn")).toEqual([]);
});

test("isn't done while a member is down, has damaged/, or sends a backup", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 });
  await spread(world);
  const [other] = world.cluster.followers() as [TestNode];
  const waitsFor = async (): Promise<unknown> => {
    await world.erasures();
    await world.cluster.advance(30_000);
    return (await world.erasures()).map(({ state, waitsFor: what }) => [state, ...what]);
  };
  other.crash({ loseUnsynced: true });
  await world.erase(key);
  expect(await waitsFor()).toEqual([
    ["pending", `member ${other.name}: it is down, or can't be reached`],
  ]);
  expect(world.core().cleaning.facts().erasing).toMatchObject([{ log: "users", pending: 1 }]);
  expect(world.core().cleaning.facts().erasing[0]?.stuckMs).toBeGreaterThan(20_000);
  await other.restart();
  const release = coreOf(other).replica.logs.removal.hold("backup");
  expect(await waitsFor()).toEqual([["pending", `member ${other.name}: it is sending a backup`]]);
  const disk = diskOf(other);
  await world.run(disk.makeDirectory("damaged/old"));
  await world.run(writeAll(await world.run(disk.create("damaged/old/copy")), 0, Buffer.from(key)));
  release();
  expect(await waitsFor()).toEqual([
    ["pending", expect.stringMatching(/damaged\/ has to be deleted/)],
  ]);
  await world.run(disk.removeTree("damaged"));
  await world.untilErased();
  expect(await world.filesWith(key)).toEqual([]);
});

test("a deleted log leaves the Raft files within the hour", async () => {
  const world = await start({ keys: true });
  await spread(world);
  await world.call("deleteLog", { log: "users" });
  await world.cluster.advance(60_000);
  expect(await world.filesWith(value)).not.toEqual([]);
  await world.cluster.advance(hourMs - 60_000);
  expect(await world.filesWith(key)).toEqual([]);
});

test("covers all partitions of a topic", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 }, { nodes: 1 });
  await world.call("growTopic", { log: "users", partitions: 3, isTrial: false });
  const records = encodeRecords([recordOf(`${key}=${value}`)]);
  await world.run(
    world
      .core()
      .logs.records(world.id + 2)
      .produce({ records }),
  );
  await world.erase(key);
  await world.untilErased();
  expect(await world.filesWith(key)).toEqual([]);
});

test("an erased key counts as one without records, before and after its tombstone goes", async () => {
  const world = await start({ keys: true, tombstoneMs: hourMs }, { nodes: 1 });
  const appendIf = async (name: string, lastOffset: number | null) => {
    const request = {
      records: encodeRecords([recordOf(`${name}=2`)]),
      ifUnchanged: [{ key: name, lastOffset }],
    };
    return world.run(world.core().logs.records(world.id).produce(request));
  };
  await world.add("a=1", "b=1", "c=1");
  for (const name of ["a", "b", "c"]) await world.erase(name);
  await expect(appendIf("a", 0)).rejects.toMatchObject({ fields: { lastOffset: null } });
  await appendIf("a", null);
  await appendIf("b", 4);
  await expect(appendIf("a", null)).rejects.toMatchObject({ fields: { lastOffset: 6 } });
  await world.set({ tombstoneMs: 0 });
  await world.cluster.advance(1000);
  expect(await world.read()).toEqual(["6:a=2", "7:b=2"]);
  await appendIf("c", null);
});

test("the key's jobs are skipped, and no queue gives out a hole or a tombstone", async () => {
  const world = await start({ keys: true }, { nodes: 1 });
  const take = async (name: string) => {
    const { jobs } = await world.call("takeJobs", {
      log: "users",
      name,
      worker: "w",
      max: 9,
      waitMs: 100,
    });
    return jobs.map(({ record }) => record.offset);
  };
  await world.call("putQueue", { log: "users", name: "old", settings: { order: "none" } });
  await world.add("a=1");
  expect(await take("old")).toEqual([0]);
  await world.add({ ...recordOf("a=2"), headers: { "proglog-delay-ms": "99000" } }, "a=3", "b=1");
  await world.call("findQueue", { log: "users", name: "old" });
  await world.erase("a");
  await world.untilErased("values-removed");
  await world.call("putQueue", { log: "users", name: "new", settings: {} });
  expect([await take("old"), await take("new")]).toEqual([[3], [3]]);
  const counts = { waiting: 0, delayed: 0, dead: 0 };
  expect(await world.call("findQueue", { log: "users", name: "old" })).toMatchObject({
    ...counts,
    skipped: 3,
    erased: 3,
  });
  expect(await world.call("findQueue", { log: "users", name: "new" })).toMatchObject({
    ...counts,
    skipped: 0,
  });
});

test("neither compaction nor a later erasure removes an erasure's tombstone", async () => {
  const world = await start({ keys: true, compact: true, tombstoneMs: hourMs }, { nodes: 1 });
  await world.add("a=1");
  await world.erase("a");
  await world.erase("a");
  await world.add("a=2", "b=1");
  await world.compact();
  await world.cluster.advance(1000);
  expect(await world.read()).toEqual(["1:a=", "2:a=", "3:a=2", "4:b=1"]);
});
