/** Uploads, evictions and deletions of segments, with a simulated bucket. */
import { describe, expect, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { sleep } from "../../../../src/common/clock.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { coreOf, diskOf } from "../cleaning/world.ts";
import { startWithBucket } from "./world.ts";

type World = Awaited<ReturnType<typeof startWithBucket>>;
const local = { localBytes: 4096 };

function evictedCount(world: World): number {
  return world.segments().filter(({ isEvicted }) => isEvicted).length;
}

describe.each([false, true])("with --compress %s", (compress) => {
  test("old segments leave every disk, and are read from the bucket, after a crash too", async () => {
    const world = await startWithBucket(local, { options: { compress } });
    await world.fill(31);
    await world.cluster.advance(5000);
    expect(evictedCount(world)).toBe(9);
    expect(world.segments()[0]?.stored?.isCompressed).toBe(compress);
    for (const node of world.cluster.nodes) {
      expect(await world.storesOf(node)).toHaveLength(2);
      expect(await world.read(node)).toEqual(world.expected);
      node.crash({ loseUnsynced: true });
      await node.restart();
      await world.cluster.settle();
      expect(await world.read(node)).toEqual(world.expected);
    }
    expect(world.logged("segment-damaged")).toEqual([]);
  });
});

test("`localMs` evicts by age, and nothing is evicted without a limit or with `compact`", async () => {
  const world = await startWithBucket({});
  await world.fill(10);
  await world.cluster.advance(5000);
  expect([world.names("segments/").length, evictedCount(world)]).toEqual([3, 0]);
  await world.set({ localMs: 10_000 });
  await world.cluster.advance(3000);
  expect(evictedCount(world)).toBe(0);
  await world.cluster.advance(3000);
  expect(evictedCount(world)).toBe(3);
  await world.set({ compact: true });
  for (const key of "abcdefg") await world.fill(1, key);
  await world.compact();
  await world.cluster.advance(20_000);
  expect(world.core().replica.logs.localOffsetOf(world.id)).toBe(9);
  expect(await world.read()).toEqual(world.expected.slice(9));
});

test("a node keeps and serves its files until it has itself read from the bucket", async () => {
  const world = await startWithBucket(local);
  const [other] = world.cluster.followers() as [TestNode];
  world.store.faults.set(other.name, "refused");
  await world.fill(16);
  await world.cluster.advance(3000);
  await other.restart();
  await world.cluster.advance(1000);
  expect([(await world.storesOf()).length, (await world.storesOf(other)).length]).toEqual([2, 6]);
  expect(await world.read(other)).toEqual(world.expected);
  expect(coreOf(other).bucket.facts().failure?.fault).toBe("refused");
  world.store.faults.clear();
  await world.cluster.advance(10_000);
  expect(await world.storesOf(other)).toHaveLength(2);
  expect(coreOf(other).bucket.facts().failure).toBeUndefined();
});

test("a node keeps the file of each object that it can't find", async () => {
  const world = await startWithBucket(local);
  const [other] = world.cluster.followers() as [TestNode];
  world.store.faults.set(other.name, "down");
  await world.fill(16);
  await world.cluster.advance(3000);
  world.store.lose(world.keyOf(world.names("segments/")[1] ?? ""));
  world.store.faults.clear();
  // Otherwise the leader would upload that file again at once.
  world.store.faults.set(world.cluster.leader()?.name ?? "", "down");
  await world.cluster.advance(10_000);
  expect(await world.storesOf(other)).toHaveLength(3);
  expect(await world.read(other)).toEqual(world.expected);
});

test.each(["flip", "lose"] as const)("an object is uploaded again after a %s", async (harm) => {
  const world = await startWithBucket({});
  await world.fill(10);
  await world.cluster.advance(2000);
  const [name = ""] = world.names("segments/");
  world.store[harm](world.keyOf(name));
  await world.set(local);
  await world.cluster.advance(3000);
  expect(world.logged("bucket-object-lost").map(({ fields }) => fields)).toEqual([
    { object: name },
  ]);
  expect(evictedCount(world)).toBe(2);
  expect(await world.read()).toEqual(world.expected);
  expect(world.state()?.bases).toHaveLength(2);
});

test("a sweep deletes orphans, keeps foreign objects, and reports missing ones", async () => {
  const world = await startWithBucket(local, { bucketLimits: { sweepMs: 10_000 } });
  await world.cluster.advance(1000);
  let lateCount = 0;
  world.store.onRequest = ({ operation, keys }) =>
    operation === "put" && keys[0]?.includes("segments/") && (lateCount += 1) <= 3
      ? { lateMs: 3000 }
      : undefined;
  const foreign = ["other/segments/1", world.keyOf("notes.txt"), world.keyOf("journal/notes")];
  for (const key of foreign) world.store.plant(key, Buffer.alloc(1));
  await world.fill(10);
  await world.cluster.advance(5000);
  expect(world.names("segments/")).toHaveLength(6);
  const named = world.segments().flatMap(({ stored }) => stored?.name ?? []);
  world.store.lose(world.keyOf(named[0] ?? ""));
  await world.cluster.advance(10_000);
  expect(world.names("segments/")).toEqual(named.slice(1));
  expect(foreign.filter((key) => world.store.bytesOf(key) === undefined)).toEqual([]);
  expect(world.facts().missingCount).toBe(1);
  await expect(world.read()).rejects.toMatchObject({ code: "data-damaged" });
});

test("a deposed leader's sweep doesn't take its successor's objects for orphans", async () => {
  const world = await startWithBucket({}, { bucketLimits: { sweepMs: 1000, requestMs: 600_000 } });
  const old = world.cluster.leader() as TestNode;
  let isListing = false;
  world.store.onRequest = ({ caller, operation, keys }) => {
    const isSweep = caller === old.name && operation === "list" && keys[0]?.endsWith("segments/");
    if (isSweep !== true || isListing) return undefined;
    isListing = true;
    return { delayMs: 20_000 };
  };
  await world.cluster.until(() => isListing);
  old.pause();
  world.cluster.partition([old], world.cluster.followers());
  await world.cluster.advance(5000);
  await world.fill(10);
  await world.cluster.advance(20_000);
  const names = world.names("segments/");
  expect(names).toHaveLength(3);
  old.resume();
  await world.cluster.advance(5000);
  expect(world.names("segments/")).toEqual(names);
});

test("a sweep leaves the object of a rewrite alone whose entry is still to come", async () => {
  const bucketLimits = { sweepMs: 300, requestMs: 60_000 };
  const world = await startWithBucket({ ...local, keys: true }, { nodes: 1, bucketLimits });
  await world.fill(1, "ada");
  await world.fill(9);
  await world.cluster.advance(3000);
  const clock = present(world.cluster.leader()?.life, "a node leads").process;
  const { replica } = world.core();
  const change = replica.change.bind(replica);
  vi.spyOn(replica, "change").mockImplementation(async (table, wanted, weight) => {
    if ("stored" in wanted && table === "cleaning") await sleep(clock, 2000);
    return change(table, wanted, weight);
  });
  await world.erase("ada");
  await world.cluster.advance(5000);
  expect((await world.read()).slice(0, -1)).toEqual(world.expected.slice(1));
});

test("retention never reads the bucket, and objects stay while a base needs them", async () => {
  const world = await startWithBucket(local, { options: { backupKeepMs: 60_000 } });
  await world.fill(10);
  await world.cluster.advance(2000);
  const names = world.names("segments/");
  world.store.requests.length = 0;
  await world.set({ retentionMs: 5000 });
  await world.cluster.advance(100_000);
  expect(await world.read()).toEqual([]);
  expect(world.store.requests.filter(({ operation }) => operation === "get")).toEqual([]);
  expect(world.names("segments/")).toEqual(names);
  await world.cluster.until(() => world.names("segments/").length === 0, { timeoutMs: 600_000 });
  await world.cluster.advance(1000);
  expect(world.core().replica.state.bucket.retired.size).toBe(0);
});

describe.each([0, 60_000])("with --backup-keep-ms %i", (backupKeepMs) => {
  test("an erasure is done only when no object has the key", async () => {
    const settings = { ...local, keys: true, tombstoneMs: 0 };
    // A resting cluster checks 1000 times less often. Bases that late would look like a wrong
    // clock.
    const bucketLimits = { lookMs: 20 };
    const world = await startWithBucket(settings, { options: { backupKeepMs }, bucketLimits });
    for (let round = 0; round < 4; round += 1) {
      await world.fill(1, "ada-lovelace");
      await world.fill(3);
    }
    await world.cluster.advance(3000);
    expect(evictedCount(world)).toBe(4);
    await world.erase("ada-lovelace");
    const waits = new Set<string>();
    for (let tries = 0; tries < 300; tries += 1) {
      const [{ state, waitsFor } = { state: "", waitsFor: [] }] = await world.erasures();
      if (state === "done") break;
      for (const what of waitsFor) waits.add(what);
      expect(world.core().cleaning.facts().erasing[0]?.stuckMs).toBeLessThan(20_000);
      await world.cluster.advance(1000);
    }
    expect(await world.erasures()).toMatchObject([{ state: "done" }]);
    expect([...waits]).toContainEqual(expect.stringContaining("in the bucket"));
    expect(world.objectsWith("ada-lovelace")).toEqual([]);
    expect(await world.filesWith("ada-lovelace")).toEqual([]);
    const kept = world.expected.filter((record) => !record.includes("ada"));
    for (const node of world.cluster.nodes) {
      expect(await world.read(node)).toEqual([...kept, "16:stub"]);
    }
    expect(world.logged("backup-gap")).toEqual([]);
  });
});

test("a wipe waits for the journal, so that an outage leaves no gap", async () => {
  const world = await startWithBucket({ keys: true, tombstoneMs: 0 });
  await world.cluster.advance(2000);
  world.store.faults.set("*", "down");
  await world.fill(2, "ada");
  await world.erase("ada");
  await world.erasures();
  await world.cluster.advance(20_000);
  expect((await world.erasures())[0]?.waitsFor[0]).toMatch(/that the bucket still lacks/);
  world.store.faults.clear();
  await world.untilErased("values-removed");
  expect(world.logged("backup-gap")).toEqual([]);
});

test("a node that has set damaged files aside says that a wipe doesn't cover them", async () => {
  const world = await startWithBucket({ keys: true }, { nodes: 1 });
  await world.run(diskOf(world.cluster.node("n1")).makeDirectory("damaged/old"));
  await world.erase("ada");
  await world.erasures();
  await world.cluster.until(() => world.logged("disk-wiped").length > 0);
  await world.cluster.advance(100);
  expect(world.logged("damaged-not-wiped")).toHaveLength(1);
});
