/** Which faults in a segment count as damage, and how much of a segment a read needs. */
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test } from "vitest";

import type { CommitLog, CommitLogState } from "../../../../src/storage/commit-log/commit-log.ts";
import {
  incomingName,
  incomingSegment,
  segmentPath,
} from "../../../../src/storage/commit-log/segment.ts";
import { DamageError, IntactDataError } from "../../../../src/storage/damage.ts";
import { writeAll } from "../../../../src/storage/disk/disk.ts";
import { frameKinds, readHeader, sealFrame } from "../../../../src/storage/frame.ts";
import type { FrameHeader } from "../../../../src/storage/frame.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { gatedDisk } from "../gated-disk.ts";
import { outcomeOf, quickDisk, settled } from "../simulated.ts";
import { add, openCommitLog, readAll, smallLog, uncached } from "./commit-log-fixture.ts";

/** Size of a frame with one record. A segment has 64 of them. */
const frameBytes = 256;
const path = segmentPath({ log: 0, baseOffset: 0 });

/** Writes a log of eight segments. The time of each record is its offset. */
async function stored(disk: SimulatedDisk): Promise<CommitLogState> {
  const { log } = await openCommitLog(disk);
  while (log.endOffset < 8 * 64) add(log, 1, log.endOffset);
  await log.close();
  return log.state();
}

async function opened(
  disk: SimulatedDisk,
  state: CommitLogState,
  isRepairable = false,
): Promise<{ readonly log: CommitLog; readonly damaged: number[] }> {
  const { log } = await openCommitLog(disk, state, { ...uncached, isRepairable });
  onTestFinished(async () => log.close());
  const damaged: number[] = [];
  log.onDamage((baseOffset) => damaged.push(baseOffset));
  return { log, damaged };
}

/** Changes one frame of the first segment. */
async function change(
  disk: SimulatedDisk,
  offset: number,
  edit: (frame: Buffer) => void,
): Promise<void> {
  const file = await disk.open(path);
  const frame = Buffer.from(await file.read(offset * frameBytes, frameBytes));
  edit(frame);
  await writeAll(file, offset * frameBytes, frame);
  await file.close();
}

/** An edit that changes fields of a frame's header, and keeps its checksums valid. */
function withFields(fields: Partial<FrameHeader>): (frame: Buffer) => void {
  return (frame) => {
    const header = readHeader(frame, 0);
    if (header === undefined) throw new Error("the frame is intact");
    sealFrame(frame, { ...header, ...fields });
  };
}

const readers: readonly (readonly [string, (log: CommitLog) => Promise<unknown>])[] = [
  ["a read", async (log) => log.read(40, 1)],
  ["a search by time", async (log) => log.offsetAt(40)],
  ["a peer's read", async (log) => log.readRaw(0, 0, 64 * frameBytes)],
  [
    "a check",
    async (log) => {
      const damage = await log.findDamage(0);
      if (damage !== undefined) throw damage;
    },
  ],
];

test.each([
  ["another log", 5, { log: 7 }],
  ["another segment", 5, { fileId: 64 }],
  ["another kind", 5, { kind: frameKinds.noop }],
  ["a later offset", 5, { key: 6 }],
  ["an earlier offset, at the end", 63, { key: 62 }],
])("a valid frame of %s is reported, and never served", async (_, offset, fields) => {
  const disk = quickDisk();
  const state = await stored(disk);
  await change(disk, offset, withFields(fields));
  const { log, damaged } = await opened(disk, state);
  await expect(log.read(offset, 1)).rejects.toThrow(DamageError);
  expect(await log.findDamage(0)).toMatchObject({ position: offset * frameBytes });
  expect(damaged).toEqual([0, 0]);
});

test("a frame of a newer version is refused as intact data, which no repair may replace", async () => {
  const disk = quickDisk();
  const state = await stored(disk);
  await change(disk, 5, (frame) => {
    frame[4] = 2;
    frame.writeUInt32BE(crc32(frame.subarray(4, 64)), 0);
  });
  disk.corrupt(path, 40 * frameBytes + 4, 1);
  const { log } = await opened(disk, state);
  expect(await outcomeOf(log.read(5, 1))).toBeInstanceOf(IntactDataError);
  const damage = await outcomeOf(log.read(40, 1));
  expect(damage).toBeInstanceOf(DamageError);
  expect(damage).not.toBeInstanceOf(IntactDataError);
});

test.each(readers)("%s reports a file that is cut short or unreadable", async (_, read) => {
  const disk = quickDisk();
  const { log, damaged } = await opened(disk, await stored(disk));
  disk.onCall = (call) => (call.operation === "read" && call.path === path ? "io" : "ok");
  await expect(read(log)).rejects.toThrow(DamageError);
  disk.onCall = undefined;
  disk.truncateFile(path, 20 * frameBytes);
  await expect(read(log)).rejects.toThrow(DamageError);
  expect(damaged).toEqual([0, 0]);
});

test.each(readers)(
  "%s that can't open a file reports no damage, and works later",
  async (_, read) => {
    const disk = quickDisk();
    const { log, damaged } = await opened(disk, await stored(disk));
    disk.onCall = (call) => (call.operation === "open" && call.path === path ? "io" : "ok");
    await expect(read(log)).rejects.toMatchObject({ name: "DiskError" });
    disk.onCall = undefined;
    await read(log);
    expect(damaged).toEqual([]);
  },
);

test("a read that fails while a snapshot closes its file reports no damage", async () => {
  const { disk, release } = gatedDisk();
  const state = await stored(disk);
  const { log, damaged } = await opened(disk, state);
  disk.onCall = (call) =>
    call.operation === "read" && call.path === path ? { delayMs: 1, fault: "io" } : "ok";
  const reading = log.read(0, 1).catch((error: unknown) => error);
  await settled();
  const installing = log.install(state, "incoming", new Set());
  await settled();
  release();
  await installing;
  expect([await reading, damaged]).toMatchObject([{ code: "unavailable" }, []]);
});

test("all damage that is found at a start is reported, and only once", async () => {
  const disk = quickDisk();
  const state = await stored(disk);
  await disk.remove(segmentPath({ log: 0, baseOffset: 64 }));
  disk.truncateFile(segmentPath({ log: 0, baseOffset: 192 }), 10);
  disk.corrupt(segmentPath({ log: 0, baseOffset: 448 }), 100, 1);
  const { log, damaged } = await opened(disk, state, true);
  log.onDamage((baseOffset) => damaged.push(baseOffset));
  expect(damaged).toEqual([64, 192, 448]);
});

test("a read starts near its offset in any segment, so earlier damage doesn't stop it", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk, await stored(disk));
  while (log.endOffset < 10 * 64) add(log, 1, log.endOffset);
  await log.sync();
  const bases = log.state().segments.map(({ baseOffset }) => baseOffset);
  for (const baseOffset of bases) {
    disk.corrupt(segmentPath({ log: 0, baseOffset }), 15 * frameBytes + 100, 1);
  }
  for (const baseOffset of bases) {
    expect(await log.read(baseOffset + 16, 1)).toMatchObject([{ offset: baseOffset + 16 }]);
    expect(await log.offsetAt(baseOffset + 40)).toBe(baseOffset + 40);
  }
});

test("the segments that were read last stay open", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk, await stored(disk));
  const opens: string[] = [];
  disk.onCall = (call) => {
    if (call.operation === "open" && call.path.endsWith(".log")) opens.push(call.path);
    return "ok";
  };
  // With the first segment, each round uses as many as may be open.
  for (const first of [1, 4]) {
    for (let round = 0; round < 2; round += 1) {
      for (let at = first; at < first + smallLog.openFilesMax - 1; at += 1) {
        await log.read(0, 1);
        await log.read(at * 64, 1);
      }
    }
  }
  expect(opens).toEqual(
    [0, 1, 2, 3, 4, 5, 6].map((at) => segmentPath({ log: 0, baseOffset: at * 64 })),
  );
  expect(await readAll(log, 0)).toBe(log.endOffset);
});

test("the name of an incoming file tells its log and segment, and other names tell nothing", () => {
  for (const id of [
    { log: 0, baseOffset: 0 },
    { log: 12, baseOffset: 2 ** 50 },
  ]) {
    const name = incomingName(id);
    expect(incomingSegment(name)).toStrictEqual(id);
    for (const other of [`${name}.tmp`, `x${name}`, name.replace(".log", ".index")]) {
      expect(incomingSegment(other)).toBeUndefined();
    }
  }
});
