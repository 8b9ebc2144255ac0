/** What is durable after a sync or an install of named logs, and which of their files stay. */
import { afterEach, expect, test } from "vitest";

import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import {
  indexName,
  storeName,
  incomingName,
  logDirectory,
  segmentPath,
} from "../../../../src/storage/commit-log/segment.ts";
import { readWholeFile, syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { gatedDisk } from "../gated-disk.ts";
import { countingOpenFiles, outcomeOf, quickDisk, settled } from "../simulated.ts";
import { add as addBatch } from "./commit-log-fixture.ts";
import {
  add,
  checkpointOf,
  closeAll,
  crashed,
  long,
  open,
  restarted,
  textsOf,
} from "./commit-logs-fixture.ts";
import type { Node } from "./commit-logs-fixture.ts";

afterEach(closeAll);

const first = { log: 1, baseOffset: 0 };
const path = segmentPath(first);

/** Creates logs with the same records in each. */
function fill(node: Node, logs: readonly number[], ...texts: string[]): void {
  for (const log of logs) {
    node.logs.create(log);
    for (const text of texts) add(node, log, text);
  }
}

/** The records of all named logs after a power cut at this moment. */
async function survivors(node: Node): Promise<string[][]> {
  const after = await open(node.disk.fork("lose-unsynced"), checkpointOf(node));
  return Promise.all(
    after.logs
      .all()
      .slice(1)
      .map(async (log) => textsOf(after, log)),
  );
}

test.each(["sync", "syncDirectory"])(
  "a later sync doesn't end while an earlier one waits for its %s",
  async (slow) => {
    const { disk, hold, release } = gatedDisk();
    const node = await open(disk);
    fill(node, [1], "a");
    // If the log's directory is already durable, only its file needs a sync.
    if (slow === "sync") await node.logs.sync();
    add(node, 1, "b");
    hold((call) => call.operation === slow && [path, "logs"].includes(call.path));
    const syncs = [node.logs.sync()];
    await settled();
    disk.onCall = undefined;
    syncs.push(node.logs.sync());
    expect(await outcomeOf(Promise.race(syncs))).toBe("pending");
    release();
    await Promise.all(syncs);
    expect(await survivors(node)).toEqual([["a", "b"]]);
  },
);

test("a third sync waits for the second one, even after the first one has ended", async () => {
  const { disk, hold, release } = gatedDisk();
  const node = await open(disk);
  fill(node, [1, 2], "a");
  await node.logs.sync();
  add(node, 1, "b");
  hold(({ operation }) => operation === "sync");
  const syncs = [node.logs.sync()];
  await settled();
  add(node, 2, "b");
  syncs.push(node.logs.sync());
  await settled();
  release();
  hold(({ operation }) => operation === "sync");
  await settled();
  syncs.push(node.logs.sync());
  expect(await Promise.all(syncs.map(outcomeOf))).toEqual(["resolved", "pending", "pending"]);
  release();
  await Promise.all(syncs);
});

test.each([
  ["write", segmentPath({ log: 2, baseOffset: 0 })],
  ["syncDirectory", "logs"],
  ["syncDirectory", ""],
])("a sync makes up for an earlier one whose %s of '%s' met a full disk", async (name, where) => {
  const node = await open();
  fill(node, [1, 2, 3], "a");
  node.disk.onCall = (call) => {
    if (call.operation !== name || call.path !== where) return "ok";
    node.disk.onCall = undefined;
    return "full";
  };
  const [failing, waiting] = [node.logs.sync(), node.logs.sync()];
  await expect(failing).rejects.toMatchObject({ fault: "full" });
  node.clock.advance(commitLogDefaults.fullRetryMs);
  await waiting;
  expect(await survivors(node)).toEqual([["a"], ["a"], ["a"]]);
  const { callCount } = node.disk;
  await node.logs.sync();
  expect(node.disk.callCount).toBe(callCount);
});

test("the size, the numbers and the count of unsynced logs cover all logs, awake or not", async () => {
  const before = await open();
  fill(before, [2, 10, 9], long, long);
  expect(before.logs.unsyncedCount).toBe(3);
  await before.logs.sync();
  expect(before.logs.unsyncedCount).toBe(0);
  const frameBytes = before.disk.snapshotBytes(segmentPath({ log: 2, baseOffset: 0 }))?.length ?? 0;
  const node = await crashed(before, "lose-unsynced", checkpointOf(before));
  add(node, 2, long);
  addBatch(node.logs.default, 1);
  expect(node.logs.bytes).toBe(7 * frameBytes + 256);
  expect(node.logs.all()).toEqual([0, 2, 9, 10]);
  node.logs.delete(9);
  expect(node.logs.bytes).toBe(5 * frameBytes + 256);
});

test("the first write after a crash cuts off and deletes what came after the checkpoint", async () => {
  const before = await open();
  fill(before, [1], "kept");
  const checkpoint = checkpointOf(before);
  for (let at = 0; at < 3; at += 1) add(before, 1, long);
  await before.logs.sync();
  const node = await crashed(before, "kill", checkpoint);
  add(node, 1, "new");
  await node.logs.sync();
  expect(await node.disk.list(logDirectory(1))).toEqual([indexName(0), storeName(0)]);
  expect(node.disk.durableBytes(path)).toHaveLength(node.logs.bytes);
  expect(node.damaged).toEqual([]);
});

test("the first write after a start keeps trimmed segments that the checkpoint names", async () => {
  const node = await restarted([long, long]);
  const checkpoint = checkpointOf(node);
  node.logs.trim(1, 1);
  add(node, 1, "new");
  await node.logs.sync();
  await node.logs.removeTrimmed(checkpoint);
  expect(node.logs.hasTrimmed).toBe(true);
  expect(await textsOf(await crashed(node, "kill", checkpoint), 1)).toEqual([long, long]);
});

test.each([
  ["is too short", async (disk: SimulatedDisk) => disk.truncateFile(path, 10)],
  ["is missing", async (disk: SimulatedDisk) => disk.remove(path)],
])("a first write reports a file that %s, or stops a node without peers", async (_, spoil) => {
  const node = await restarted(["old"]);
  const alone = await open(node.disk.fork("kill"), checkpointOf(node));
  for (const { disk } of [node, alone]) await spoil(disk);
  const found = alone.disk.snapshotBytes(path);
  for (const each of [node, alone]) add(each, 1, "new");
  await node.logs.sync();
  expect(node.damaged).toContainEqual(first);
  await expect(alone.logs.sync()).rejects.toMatchObject({ file: path });
  expect(alone.failures.splice(0)).toHaveLength(1);
  expect(alone.disk.snapshotBytes(path)).toEqual(found);
});

test("a deleted log keeps its files while the checkpoint names it or any snapshot is sent", async () => {
  const node = await restarted(["a"]);
  const { disk, logs } = node;
  const older = checkpointOf(node);
  logs.delete(1);
  await logs.removeTrimmed(older);
  const releases = [logs.removal.hold("snapshot"), logs.removal.hold("snapshot")];
  for (const release of releases) {
    await logs.removeTrimmed(checkpointOf(node));
    expect(await logs.readRaw(first, 0, 64)).toHaveLength(64);
    expect(logs.hasTrimmed).toBe(true);
    release();
  }
  await logs.removeTrimmed(checkpointOf(node));
  expect([await disk.list("logs"), logs.hasTrimmed]).toEqual([[], false]);
});

test("named logs from a snapshot are durable once it is installed", async () => {
  const leader = await open();
  fill(leader, [1, 2], long, "end", long);
  await leader.logs.sync();
  const snapshot = checkpointOf(leader);
  const node = await open();
  const refs = snapshot.named?.logs.flatMap(({ state }) => state.segments) ?? [];
  await node.disk.makeDirectory("incoming");
  for (const ref of refs) {
    const file = await node.disk.create(`incoming/${incomingName(ref)}`);
    await writeAll(file, 0, await readWholeFile(leader.disk, segmentPath(ref)));
    await syncFile(file);
    await file.close();
  }
  await node.logs.install(snapshot, "incoming", new Set(refs.map(incomingName)));
  expect(await survivors(node)).toEqual([1, 2].map(() => [long, "end", long]));
});

test("a snapshot replaces logs that are awake or resting, and closes their files", async () => {
  const { disk, openCount } = countingOpenFiles(quickDisk());
  const node = await open(disk as unknown as SimulatedDisk);
  fill(node, [1], "a");
  node.logs.create(2);
  await node.logs.install(emptyCheckpoint, "incoming", new Set());
  expect([node.logs.all().slice(1), openCount()]).toEqual([[], 0]);
});

test("closed logs leave no open file and no timer, even if one was deleted and the disk is full", async () => {
  const inner = quickDisk();
  const { disk, openCount } = countingOpenFiles(inner);
  const node = await open(disk as unknown as SimulatedDisk, emptyCheckpoint, {
    unwrittenBytesMax: 1000,
  });
  fill(node, [1, 2], "a");
  await node.logs.sync();
  node.logs.delete(2);
  inner.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  add(node, 1, long);
  await settled();
  await node.logs.close();
  node.clock.advance(commitLogDefaults.fullRetryMs);
  await settled();
  expect([openCount(), node.clock.pendingCount]).toEqual([0, 0]);
});

test("more than a thousand logs keep few files open when they are written in the background", async () => {
  const { disk, openCountMax } = countingOpenFiles(quickDisk());
  const node = await open(disk as unknown as SimulatedDisk, emptyCheckpoint, {
    unwrittenBytesMax: 160_000,
  });
  const logs = Array.from({ length: 1200 }, (_, at) => at + 1);
  fill(node, logs, "a");
  await settled();
  expect(node.logs.unsyncedCount).toBe(0);
  expect(openCountMax()).toBeLessThan(100);
});

test("logs that have become idle don't make a thousand others sync at each write", async () => {
  const { disk, openCount } = countingOpenFiles(quickDisk());
  const node = await open(disk as unknown as SimulatedDisk, emptyCheckpoint, {
    unwrittenBytesMax: 100_000,
  });
  const logs = Array.from({ length: 1100 }, (_, at) => at + 1);
  fill(node, logs, "a");
  await node.logs.sync();
  for (const log of logs.slice(0, 1000)) add(node, log, "b");
  await settled();
  expect(node.logs.unsyncedCount).toBe(1000);
  expect(openCount()).toBeGreaterThan(500);
});
