/** When a commit log writes and syncs, and what it gives back of the limits that all logs share. */
import { expect, onTestFinished, test } from "vitest";

import { CommitLog, emptyCommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import type { CommitLogOptions } from "../../../../src/storage/commit-log/commit-log.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { SharedResources } from "../../../../src/storage/commit-log/shared-resources.ts";
import { TailCache } from "../../../../src/storage/commit-log/tail-cache.ts";
import { writeAll } from "../../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import type { DiskCall, SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { gatedDisk } from "../gated-disk.ts";
import { manualClock, outcomeOf, quickDisk, settled } from "../simulated.ts";
import type { ManualClock } from "../simulated.ts";
import { add, readAll, smallLog, uncached } from "./commit-log-fixture.ts";

const path = segmentPath({ log: 0, baseOffset: 0 });

interface Opened {
  readonly log: CommitLog;
  readonly shares: SharedResources;
  readonly clock: ManualClock;
  readonly failures: Error[];
}

async function open(disk: Disk, changes: Partial<CommitLogOptions> = {}): Promise<Opened> {
  const options = { ...smallLog, ...changes };
  const shares = new SharedResources(options);
  const clock = manualClock();
  const failures: Error[] = [];
  const onFailed = (error: Error): unknown => failures.push(error);
  const log = await CommitLog.open(disk, clock, emptyCommitLog, options, onFailed, shares);
  onTestFinished(async () => {
    await outcomeOf(log.close());
  });
  return { log, shares, clock, failures };
}

/** Lists the calls of the disk from now on. */
function callsOf(disk: SimulatedDisk): DiskCall[] {
  const calls: DiskCall[] = [];
  disk.onCall = (call) => {
    calls.push(call);
    return "ok";
  };
  return calls;
}

test("appends share writes, up to exactly the limit of a write", async () => {
  const disk = quickDisk();
  // A batch of one record takes 256 bytes.
  const { log } = await open(disk, { writeBytesMax: 1024 });
  const calls = callsOf(disk);
  for (let batch = 0; batch < 10; batch += 1) add(log, 1);
  await log.sync();
  const writes = calls.filter(({ operation }) => operation === "write");
  expect(writes.map(({ bytes }) => bytes)).toEqual([1024, 1024, 512]);
});

test("a log syncs by itself whenever enough is written, and its directory only for a new file", async () => {
  const disk = quickDisk();
  const { log } = await open(disk, { syncBytes: 1024 });
  const calls = callsOf(disk);
  for (let count = 1; count <= 13; count += 1) {
    add(log, 1);
    await settled(1);
    expect(disk.durableBytes(path)?.length ?? 0).toBe(1024 * Math.floor(count / 4));
  }
  const syncs = calls.map(({ operation }) => operation).filter((name) => name.startsWith("sync"));
  expect(syncs).toEqual(["sync", "syncDirectory", "sync", "sync"]);
  await log.sync();
  const { callCount } = disk;
  await log.sync();
  expect(disk.callCount).toBe(callCount);
});

test("all callers of write wait until the last of their records is in the file", async () => {
  const { disk, hold, release } = gatedDisk();
  const { log } = await open(disk, { writeBytesMax: 256, writeBytesMin: 2 ** 20 });
  expect(await log.write()).toBe(false);
  for (let batch = 0; batch < 3; batch += 1) add(log, 1);
  hold(({ operation, position }) => operation === "write" && position === 512);
  const writes = [log.write(), log.write()];
  expect(await outcomeOf(Promise.race(writes))).toBe("pending");
  release();
  expect(await outcomeOf(Promise.all(writes))).toBe("resolved");
  expect(await Promise.all(writes)).toEqual([true, true]);
  expect(disk.snapshotBytes(path)).toHaveLength(768);
});

test.each(["write", "sync"] as const)(
  "after a failed %s, everybody who waits or comes later gets an error, and the disk is left alone",
  async (failing) => {
    const disk = quickDisk();
    const { log, failures } = await open(disk);
    add(log, 1);
    await settled();
    disk.onCall = ({ operation }) => (operation === failing ? "io" : "ok");
    if (failing === "write") add(log, 1);
    const waiting: Promise<unknown>[] = [log.sync()];
    add(log, 1);
    waiting.push(log.sync(), log.write());
    const outcomes = await Promise.all(waiting.map(outcomeOf));
    expect(outcomes).toMatchObject([{ fault: "io" }, { fault: "io" }, { fault: "io" }]);
    const calls = callsOf(disk);
    add(log, 1);
    expect(await outcomeOf(log.write())).toBeInstanceOf(Error);
    expect([calls, failures.length]).toEqual([[], 1]);
  },
);

test("a full disk is tried again only after a pause, however many appends arrive", async () => {
  const disk = quickDisk();
  const { log, clock } = await open(disk);
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  add(log, 1);
  await settled();
  const calls = callsOf(disk);
  add(log, 1);
  clock.advance(smallLog.fullRetryMs - 1);
  await settled();
  expect(calls).toEqual([]);
  clock.advance(1);
  await settled();
  expect(disk.snapshotBytes(path)).toHaveLength(512);
});

test("a log that is closed on a full disk no longer counts as full or behind, and stops writing", async () => {
  const disk = quickDisk();
  const { log, shares, clock } = await open(disk);
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  add(log, 1);
  await settled();
  expect(shares.load).toEqual({ unwrittenBytes: 256, fullCount: 1, rewriteCount: 0 });
  await log.close();
  const calls = callsOf(disk);
  clock.advance(smallLog.fullRetryMs);
  await settled();
  expect(shares.load).toEqual({ unwrittenBytes: 0, fullCount: 0, rewriteCount: 0 });
  expect(calls).toEqual([]);
});

test("a log doesn't rest until its records are written and synced", async () => {
  const { disk, hold, release } = gatedDisk();
  const { log } = await open(disk, { writeBytesMin: 2 ** 20 });
  add(log, 1);
  expect(log.rest(), "unwritten").toBeUndefined();
  await log.write();
  expect(log.rest(), "unsynced").toBeUndefined();
  hold(({ operation }) => operation === "syncDirectory");
  const syncing = log.sync();
  await settled();
  expect(log.rest(), "during the sync").toBeUndefined();
  release();
  await syncing;
  expect(log.rest()).toEqual(log.state());
});

const endings: readonly (readonly [string, (log: CommitLog) => Promise<unknown>])[] = [
  ["rests", async (log) => log.rest()],
  ["is retired", async (log) => log.retire()],
  ["is closed", async (log) => log.close()],
  ["is trimmed", async (log) => log.trim(log.endOffset)],
  ["installs a snapshot", async (log) => log.install(log.state(), "incoming", new Set())],
];

test.each(endings)("a log that %s leaves the whole cache to other logs", async (_, end) => {
  const { log, shares } = await open(quickDisk(), { tailCacheBytes: 100_000 });
  while (log.state().segments.length < 2) add(log, 5);
  await log.sync();
  await end(log);
  const other = new TailCache(shares.tail);
  other.written(other.add({ offset: 0, count: 1, timestampMs: 0, records: Buffer.alloc(100_000) }));
  expect(other.bytes).toBe(100_000);
});

test("written records are read from memory, but only as many as the cache holds", async () => {
  const disk = quickDisk();
  const { log } = await open(disk);
  for (let batch = 0; batch < 40; batch += 1) add(log, 1);
  await log.sync();
  const calls = callsOf(disk);
  await readAll(log, 30);
  expect(calls).toEqual([]);
  await readAll(log, 20);
  expect(calls).not.toEqual([]);
});

test.each([
  ["memory", {}],
  ["the disk", uncached],
])(
  "a read from %s returns all batches that fit into its limit, and no more",
  async (_, options) => {
    const { log } = await open(quickDisk(), options);
    for (let batch = 0; batch < 5; batch += 1) add(log, 1);
    await log.sync();
    const bytes = (await log.read(0, 1))[0]?.records.length ?? 0;
    const counts: number[] = [];
    for (const bytesMax of [0, bytes, 2 * bytes - 1, 2 * bytes, 3 * bytes + 1]) {
      counts.push((await log.read(1, bytesMax)).length);
    }
    expect(counts).toEqual([1, 1, 1, 2, 3]);
  },
);

test("a repair of the newest segment fails if its write fails, and appends go on", async () => {
  const disk = quickDisk();
  const { log, failures } = await open(disk, uncached);
  add(log, 1);
  await log.sync();
  const bytes = disk.snapshotBytes(path) ?? Buffer.alloc(0);
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  const repair = log.rewriteActive(0, async (_ref, draft) => writeAll(draft, 0, bytes));
  expect(await outcomeOf(repair)).toMatchObject({ fault: "full" });
  disk.onCall = undefined;
  add(log, 1);
  expect(await outcomeOf(log.sync())).toBe("resolved");
  expect([await readAll(log, 0), failures]).toEqual([2, []]);
});

test("a repair that is meant for an older segment doesn't write to the newest one", async () => {
  const { log } = await open(quickDisk());
  while (log.state().segments.length < 2) add(log, 5);
  expect(await log.rewriteActive(0, () => Promise.reject(new Error("written")))).toBe(false);
});
