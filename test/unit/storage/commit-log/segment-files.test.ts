/**
 * How segment files are created, completed and closed while readers use other segments.
 */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import type { CommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import { settledSegments } from "../settled-segments.ts";
import {
  countingOpenFiles,
  countingReads,
  outcomeOf,
  quickDisk,
  settled,
  slowDisk,
} from "../simulated.ts";
import { add, openCommitLog, readAll, smallLog, uncached, valueOf } from "./commit-log-fixture.ts";

test("readers of old segments don't disturb a segment that is being completed", async () => {
  const disk = quickDisk();
  // Small appends wait for more, as they do by default.
  const options = { ...uncached, writeBytesMin: 64 * 1024 };
  const { log, clock, failures } = await openCommitLog(disk, undefined, options);
  while (log.state().segments.length < 8) add(log, 5);
  const { baseOffset } = log.state().segments.at(-1) ?? { baseOffset: 0 };
  for (let batch = 0; batch < 5; batch += 1) add(log, 5);
  await log.sync();
  const checkpoint = log.state();
  const olds = checkpoint.segments.slice(0, -1);
  await log.read(baseOffset, 1);
  for (const ref of olds.slice(0, 4)) await log.read(ref.baseOffset, 1);

  // The segment is full and the next one has started, but its last frames aren't written yet.
  while (log.state().segments.at(-1)?.baseOffset === baseOffset) add(log, 5);
  for (const ref of olds) await log.read(ref.baseOffset, 1);
  clock.advance(10);
  await settled();
  await log.sync();
  expect(failures).toEqual([]);
  expect(await readAll(log, 0)).toBe(log.endOffset);
  await log.close();
  const again = await openCommitLog(disk, checkpoint);
  expect(again.log.endOffset).toBe(checkpoint.endOffset);
  await again.log.close();
});

test("a segment is completed even if a full disk had no space for its index", async () => {
  const disk = quickDisk();
  const { log, clock, failures } = await openCommitLog(disk, undefined, {
    unwrittenBytesMax: 1024 * 1024,
  });
  let isFull = true;
  disk.onCall = ({ operation, path }) =>
    isFull && operation === "write" && path.includes(".index") ? "full" : "ok";
  while (log.state().segments.length < 2) add(log, 5);
  await settled();
  expect(log.isFull).toBe(true);
  isFull = false;
  clock.advance(500);
  await settled();
  while (log.state().segments.length < 4) add(log, 5);
  await log.sync();
  expect(failures).toEqual([]);
  // Scrubs, repairs, snapshots and retention use this list.
  const bases = log.state().segments.map((segment) => segment.baseOffset);
  expect(settledSegments(log).map((segment) => segment.baseOffset)).toEqual(bases.slice(0, -1));
  await log.close();
});

const readers: readonly (readonly [string, (log: CommitLog) => Promise<unknown>])[] = [
  ["a read", async (log) => log.read(log.endOffset - 1, 1)],
  ["a read of an older segment", async (log) => log.read(3, 1)],
  ["a search by time", async (log) => log.offsetAt(1001)],
  ["a peer's read", async (log) => log.readRaw(log.activeSegment()?.baseOffset ?? 0, 0, 100)],
  ["a check", async (log) => expect(await log.findDamage(0)).toBeUndefined()],
];

test.each(readers)("%s isn't disturbed when files are closed meanwhile", async (_, read) => {
  const { disk, openCount } = countingOpenFiles(quickDisk());
  const { log, failures } = await openCommitLog(disk, undefined, uncached);
  while (log.state().segments.length < 8) add(log, 5, 1000 + log.state().segments.length);
  await log.sync();
  const olds = settledSegments(log).slice(1);
  for (let turns = 0; turns < 40; turns += 1) {
    const reading = outcomeOf(read(log));
    for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
    // The node has too many logs in use, and too many segments are read.
    log.closeNewest();
    for (const { baseOffset } of olds) await log.read(baseOffset, 1);
    expect(await reading, `after ${String(turns)} turns`).toBe("resolved");
  }
  add(log, 5);
  await log.sync();
  expect(failures).toEqual([]);
  await log.close();
  expect(openCount()).toBe(0);
});

test.each(readers)("a log doesn't rest during %s", async (_, read) => {
  const { disk, openCount } = countingOpenFiles(quickDisk());
  const { log } = await openCommitLog(disk, undefined, uncached);
  while (log.state().segments.length < 3) add(log, 5, 1000 + log.state().segments.length);
  await log.sync();
  let restCount = 0;
  for (let turns = 0; turns < 150; turns += 5) {
    const reading = outcomeOf(read(log));
    for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
    const hasRested = log.rest() !== undefined;
    expect(await reading, `after ${String(turns)} turns`).toBe("resolved");
    if (hasRested) expect(openCount(), `after ${String(turns)} turns`).toBe(0);
    restCount += hasRested ? 1 : 0;
  }
  expect(restCount).toBeGreaterThan(0);
  expect(log.rest()).toEqual(log.state());
  expect(openCount()).toBe(0);
});

test("a file that is written to or synced isn't closed", async () => {
  const { log, failures } = await openCommitLog(quickDisk(), undefined, uncached);
  for (let turns = 0; turns < 40; turns += 1) {
    add(log, 5);
    const syncing = outcomeOf(log.sync());
    for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
    log.closeNewest();
    expect(await syncing, `after ${String(turns)} turns`).toBe("resolved");
  }
  expect(failures).toEqual([]);
  expect(await readAll(log, 0)).toBe(log.endOffset);
  await log.close();
});

test("files that many readers opened at once are closed again", async () => {
  const disk = slowDisk();
  const { log: first } = await openCommitLog(disk);
  while (first.state().segments.length < 60) add(first, 20);
  await first.sync();
  const state = first.state();
  await first.close();
  const counted = countingOpenFiles(disk);
  const { log } = await openCommitLog(counted.disk, state, uncached);
  const everySegmentTwice = [...state.segments, ...state.segments];
  await Promise.all(everySegmentTwice.map(async ({ baseOffset }) => log.read(baseOffset + 10, 1)));
  for (let pass = 0; pass < 50; pass += 1) await log.read(pass % 5, 1);
  await settled();
  expect(counted.openCount()).toBeLessThanOrEqual(smallLog.openFilesMax + 3);
  await log.close();
  await settled();
  expect(counted.openCount()).toBe(0);
});

test.each([1, 100, 600, 6000])(
  "reads batches of %i records little more than once",
  async (count) => {
    const counting = countingReads(quickDisk(), (path) => path.endsWith(".log"));
    const { log } = await openCommitLog(counting.disk, undefined, uncached);
    const value = (offset: number) => ({ value: Buffer.from(valueOf(offset)) });
    while (log.endOffset < 12_000) {
      const records = encodeRecords(
        Array.from({ length: count }, (_, at) => value(log.endOffset + at)),
      );
      log.append({ count, term: 1, timestampMs: 1, records, recordsCrc: crc32(records) }, 2 ** 30);
    }
    await log.sync();
    expect(await readAll(log, 0, 256 * 1024)).toBe(12_000);
    expect(counting.bytes() / log.bytes).toBeLessThan(1.15);
  },
);
