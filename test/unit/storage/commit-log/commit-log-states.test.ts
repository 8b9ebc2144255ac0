/**
 * What the commit log promises while its disk is busy or full, and after a snapshot has replaced
 * its segments.
 */
import { expect, test } from "vitest";

import type { CommitLog, CommitLogState } from "../../../../src/storage/commit-log/commit-log.ts";
import { storeName } from "../../../../src/storage/commit-log/segment.ts";
import { SparseIndex } from "../../../../src/storage/commit-log/sparse-index.ts";
import { readWholeFile, syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { settledSegments } from "../settled-segments.ts";
import { countingOpenFiles, outcomeOf, quickDisk, settled, slowDisk } from "../simulated.ts";
import { add, openCommitLog, readAll, smallLog, uncached } from "./commit-log-fixture.ts";

test("a log is behind only until its records are written", async () => {
  const { log } = await openCommitLog(quickDisk());
  for (let round = 0; round < 20; round += 1) {
    for (let batch = 0; batch < 5; batch += 1) add(log, 10);
    expect(log.isBehind).toBe(true);
    await log.sync();
    expect(log.isBehind).toBe(false);
  }
  await log.close();
});

test("a sync ends even if an earlier one starts before its records are written", async () => {
  const { log } = await openCommitLog(slowDisk());
  add(log, 1);
  await log.sync();
  const syncs = [1, 2, 3].map(async () => {
    add(log, 1);
    return outcomeOf(log.sync());
  });
  expect(await Promise.all(syncs)).toEqual(["resolved", "resolved", "resolved"]);
  await log.close();
});

test("peers don't get the unwritten part of a segment, and it doesn't count as damaged", async () => {
  const disk = quickDisk();
  const { log } = await openCommitLog(disk);
  const damaged: number[] = [];
  log.onDamage((baseOffset) => damaged.push(baseOffset));
  add(log, 1);
  await log.sync();
  const { writtenBytes = 0 } = log.activeSegment() ?? {};
  disk.onCall = ({ operation }) => (operation === "write" ? { hangs: true } : "ok");
  while (log.state().segments.length < 3) add(log, 5);
  await settled();
  expect(settledSegments(log)).toEqual([]);
  expect(log.sealedSegment(0)).toBeUndefined();
  expect(await log.readRaw(0, 0, writtenBytes)).toHaveLength(writtenBytes);
  const beyond = await outcomeOf(log.readRaw(0, 0, writtenBytes + 1));
  expect(beyond).toMatchObject({ code: "unavailable" });
  expect(damaged).toEqual([]);
});

test("a log on a full disk can be closed, and a checkpoint doesn't wait for space", async () => {
  const disk = quickDisk(1, { capacityBytes: 10_000 });
  const { log, failures } = await openCommitLog(disk);
  for (let batch = 0; batch < 100; batch += 1) add(log, 5);
  expect(await outcomeOf(log.sync())).toMatchObject({ fault: "full" });
  expect(log.isFull).toBe(true);
  expect(await outcomeOf(log.close())).toBe("resolved");
  expect(failures).toEqual([]);
});

test("a closed log has no open files, even if a part was trimmed just before", async () => {
  const { disk, openCount } = countingOpenFiles(quickDisk());
  const { log } = await openCommitLog(disk);
  while (log.state().segments.length < 4) add(log, 5);
  await log.sync();
  log.trim(log.endOffset);
  await log.close();
  expect(openCount()).toBe(0);
});

test("a batch that is larger than one read can be read from the disk", async () => {
  const { log } = await openCommitLog(quickDisk(), undefined, uncached);
  for (const count of [3, 4000, 3]) add(log, count);
  await log.sync();
  expect(await readAll(log, 0)).toBe(log.endOffset);
  await log.close();
});

test("the index of a large segment finds every frame, before and after it is saved", () => {
  const index = new SparseIndex();
  for (let frame = 0; frame < 1000; frame += 1) index.add(frame * 10, frame * 5000);
  const segment = { baseOffset: 7, bytes: 5_000_000, checksum: 9 };
  for (const found of [index, SparseIndex.decode(index.encode(segment), segment)]) {
    for (let frame = 0; frame < 1000; frame += 1) {
      expect(found?.floor(frame * 10 + 9)).toBe(frame * 5000);
      expect(found?.floor(frame * 10)).toBe(frame * 5000);
    }
    expect(found?.countBelow(5000 * 500)).toBe(500);
  }
});

test("a repair of the newest segment covers only written records", async () => {
  const { log } = await openCommitLog(slowDisk());
  add(log, 5);
  const repair = log.rewriteActive(0, async ({ bytes }) => {
    expect(log.activeSegment()?.writtenBytes).toBeGreaterThanOrEqual(bytes);
  });
  add(log, 5);
  expect(await repair).toBe(true);
  await log.close();
});

test("a repair of the newest segment is durable, even if nothing is appended", async () => {
  const disk = quickDisk();
  const { log } = await openCommitLog(disk);
  add(log, 5);
  await log.sync();
  const path = `log/${storeName(0)}`;
  const whole = disk.snapshotBytes(path) ?? Buffer.alloc(0);
  disk.corrupt(path, 100, 3);
  await log.rewriteActive(0, async (_ref, draft) => writeAll(draft, 0, whole));
  const after = disk.crash("lose-unsynced");
  expect(after.snapshotBytes(path)?.equals(whole)).toBe(true);
});

/** Installs a snapshot of another log, as a node does after a long absence. */
async function installed(
  log: CommitLog,
  disk: Disk,
  source: Disk,
  snapshot: CommitLogState,
): Promise<void> {
  await disk.makeDirectory("incoming");
  for (const { baseOffset } of snapshot.segments) {
    const file = await disk.create(`incoming/${storeName(baseOffset)}`);
    await writeAll(file, 0, await readWholeFile(source, `log/${storeName(baseOffset)}`));
    await syncFile(file);
    await file.close();
  }
  await log.install(snapshot, "incoming", new Set(snapshot.segments.map((ref) => ref.baseOffset)));
  await log.removeTrimmed(snapshot.startOffset);
}

test.each([0, smallLog.tailCacheBytes])(
  "a snapshot replaces a log that ends before the snapshot's start, with a cache of %d bytes",
  async (tailCacheBytes) => {
    const source = quickDisk();
    const donor = await openCommitLog(source);
    while (donor.log.state().segments.length < 4) add(donor.log, 4);
    // The start is in the first segment, of which this node has only the first records.
    donor.log.trim(30);
    const snapshot = donor.log.state();
    await donor.log.close();

    const disk = quickDisk();
    const { log } = await openCommitLog(disk, undefined, { tailCacheBytes });
    for (let batch = 0; batch < 3; batch += 1) add(log, 4);
    expect(log.state().endOffset).toBe(12);
    await installed(log, disk, source, snapshot);
    expect(log.state()).toEqual(snapshot);
    for (const { baseOffset } of snapshot.segments.slice(1)) {
      expect(await readAll(log, baseOffset)).toBe(snapshot.endOffset);
    }
    expect(await readAll(log, 30)).toBe(snapshot.endOffset);

    add(log, 4);
    expect(await readAll(log, 30)).toBe(snapshot.endOffset + 4);
    const state = log.state();
    await log.close();
    const again = await openCommitLog(disk, state, uncached);
    expect(await readAll(again.log, 30)).toBe(state.endOffset);
    await again.log.close();
  },
);
