/** Which frames of a damaged segment count, for a salvage and for every check. */
import { crc32 } from "node:zlib";

import { afterEach, expect, test } from "vitest";

import { holeOf } from "../../../../src/common/holes.ts";
import { encodeRecords, isHole } from "../../../../src/common/record.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import {
  CompressedFile,
  compressAtOnce,
  writeCompressed,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { PieceFile } from "../../../../src/storage/commit-log/pieces/piece-file.ts";
import { readPiece } from "../../../../src/storage/commit-log/pieces/piece-reads.ts";
import { PieceTable } from "../../../../src/storage/commit-log/pieces/piece-table.ts";
import {
  batchesAround,
  intactFrames,
  readInto,
  unlessDamage,
  wholeOf,
} from "../../../../src/storage/commit-log/salvage.ts";
import type { ReadCopy } from "../../../../src/storage/commit-log/salvage.ts";
import { checkFrames } from "../../../../src/storage/commit-log/segment-check.ts";
import { batchesOfSegment } from "../../../../src/storage/commit-log/segment-reader.ts";
import { combinedCopy } from "../../../../src/storage/commit-log/segment-rebuild.ts";
import type { SegmentCopy } from "../../../../src/storage/commit-log/segment-rebuild.ts";
import { Segment, segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { SparseIndex } from "../../../../src/storage/commit-log/sparse-index.ts";
import { DamageError, NewerFormatError } from "../../../../src/storage/damage.ts";
import { DiskError, replaceFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import {
  allocateFrame,
  frameHeaderBytes,
  frameKinds,
  sealFrame,
  stampSlot,
} from "../../../../src/storage/frame.ts";
import type { NewHeader } from "../../../../src/storage/frame.ts";
import { inspectLogs } from "../../../../src/storage/inspect/inspect-logs.ts";
import { Report } from "../../../../src/storage/inspect/inspect-report.ts";
import { quickDisk } from "../simulated.ts";
import { closeAll, open } from "./commit-logs-fixture.ts";

afterEach(closeAll);

const records = encodeRecords([{ value: Buffer.from("x") }]);

function frameAt(key: number, fields: Partial<NewHeader> = {}): Buffer {
  const frame = allocateFrame(0, records.length);
  records.copy(frame, frameHeaderBytes);
  const sizes = { preambleBytes: 0, bodyBytes: records.length, count: 1 };
  sealFrame(frame, {
    kind: frameKinds.records,
    ...sizes,
    key,
    term: 1,
    fileId: 4,
    barrier: 0,
    timestampMs: key,
    ...fields,
  });
  return frame;
}

const around = (middle: Buffer): Buffer => Buffer.concat([frameAt(4), middle, frameAt(6)]);
const intact = around(frameAt(5));
const ref = { log: 0, baseOffset: 4, endOffset: 7, bytes: intact.length, checksum: crc32(intact) };
const keysIn = (...given: Parameters<typeof intactFrames>): number[] =>
  Array.from(intactFrames(...given), ({ header }) => header.key);

const wrongFrames = [
  ["of another segment", frameAt(5, { fileId: 0 })],
  ["of another log", frameAt(5, { log: 1 })],
  ["of another generation", frameAt(5, { kind: frameKinds.survivors })],
  ["that repeats an offset", frameAt(4)],
  ["beyond the end", frameAt(7)],
  ["with a damaged header", frameAt(5).fill(9, 20, 21)],
  ["with a damaged body", frameAt(5).fill(9, 69, 70)],
  ["with damaged padding", frameAt(5).fill(9, 71)],
] as const;

async function diskWith(bytes: Buffer) {
  const disk = quickDisk();
  await disk.makeDirectory("log");
  await replaceFile(disk, segmentPath(ref), bytes);
  return disk;
}

test.each(wrongFrames)("a frame %s is never used", async (_, frame) => {
  const bytes = around(frame);
  expect(keysIn(ref, bytes)).toEqual([4, 6]);
  const disk = await diskWith(bytes);
  await expect(
    checkFrames(disk, { ...ref, bytes: 999 }, { writtenBytes: ref.bytes }),
  ).rejects.toThrow(DamageError);
  const segment = new Segment(disk, { directory: "log", log: 0 }, 4).sealAs(ref);
  const frames = batchesOfSegment(segment);
  await frames.next();
  await expect(frames.next()).rejects.toThrow(DamageError);
  const index = new SparseIndex();
  index.pieces.add({ count: 3, bytes: ref.bytes, checksum: 0 });
  const indexed = new Segment(disk, { directory: "log", log: 0 }, 4, index).sealAs(ref);
  expect(await readPiece(indexed, 4, 1000)).toMatchObject([{ offset: 4 }]);
  expect(await readPiece(indexed, 5, 1000)).toEqual([]);
  await Promise.all([segment.close(), indexed.close()]);
});

test.each([{ checksum: 1 }, { endOffset: 8 }])(
  "valid frames don't pass for a segment with %j",
  async (other) => {
    const wanted = { ...ref, ...other };
    const checkpoint = {
      ...emptyCheckpoint,
      segments: [wanted],
      startOffset: 4,
      endOffset: wanted.endOffset,
    };
    await expect(open(await diskWith(intact), checkpoint)).rejects.toThrow("doesn't match");
    const { logs } = await open(await diskWith(intact), checkpoint, { isRepairable: true });
    logs.seal(0);
    await logs.sync();
    expect(await logs.default.findDamage(4)).toBeInstanceOf(DamageError);
  },
);

test("a salvage accepts only frames that are in timestamp order and within its range", () => {
  expect(keysIn(ref, around(frameAt(5, { timestampMs: 4 })))).toEqual([4, 5, 6]);
  expect(keysIn(ref, around(frameAt(5, { timestampMs: 3 })))).toEqual([4, 6]);
  expect(keysIn(ref, intact, wholeOf(ref, ref.bytes - 8))).toEqual([4, 5]);
  expect(keysIn({ ...ref, generation: 1 }, intact)).toEqual([]);
});

test.each([
  [[], [4, 5, 6]],
  [
    [0, 2],
    [holeOf(4, 2, 1), 6],
  ],
  [
    [1, 1],
    [4, holeOf(5, 1, 4), 6],
  ],
  [
    [2, 1],
    [4, 5, holeOf(6, 1, 5)],
  ],
  [[0, 3], [holeOf(4, 3, 1)]],
])("the loss %j gives the same holes in a copy that has the records", (runs, expected) => {
  const batches = [...batchesAround(ref, intact, { runs, firstMs: 1 })];
  expect(batches.map((batch) => (isHole(batch) ? batch : batch.offset))).toEqual(expected);
});

const block = 32 * 1024;
const source = Buffer.alloc(2 * block + 50, "abcdefg");

test.each([8, 9, 10, 777, block - 1])(
  "an unreadable byte at %i costs only the rest of its block",
  async (bad) => {
    const plain = Buffer.alloc(source.length);
    const read: ReadCopy = async (at, bytes) =>
      at <= bad && bad < at + bytes ? undefined : source.subarray(at, at + bytes);
    await readInto(plain, read, { ...wholeOf(ref, source.length - 8), position: 8 });
    const expected = Buffer.from(source)
      .fill(0, 0, 8)
      .fill(0, bad, block)
      .fill(0, source.length - 8);
    expect(plain.equals(expected)).toBe(true);
  },
);

test("combined copies give each block from one that has all of it", async () => {
  const copyOf = (from: number, to: number): SegmentCopy => ({
    name: "copy",
    readBytes: block,
    read: async (at, bytes) => {
      if (at < from) throw new Error("unreadable");
      return source.subarray(at, Math.min(to, at + bytes));
    },
  });
  const copy = combinedCopy([copyOf(0, 99), copyOf(block, 2 * block + 9), copyOf(0, block)]);
  expect((await copy.read(5, 2 * block)).equals(source.subarray(5, 2 * block + 5))).toBe(true);
  expect(await copy.read(0, source.length)).toHaveLength(2 * block);
});

test("only damage counts as a loss", () => {
  for (const error of [new DiskError("denied", "open", "a"), new NewerFormatError("a", 0, "it")])
    expect(() => unlessDamage(error)).toThrow(error);
});

test.each(["baseOffset", "bytes", "checksum"])(
  "an index or a table for another %s isn't used",
  async (field) => {
    const [disk, index, other] = [quickDisk(), new SparseIndex(), { ...ref, [field]: 1 }];
    for (const { header, bytes } of intactFrames(ref, intact)) index.addValid(header, bytes);
    expect(SparseIndex.decode(index.encode(ref), other)).toBeUndefined();
    const own = new PieceFile(disk, "table", ref, undefined);
    const foreign = new PieceFile(disk, "table", other, undefined);
    expect(await foreign.save(index.pieces)).toBe(field === "baseOffset");
    await own.save(index.pieces);
    expect(await own.find(0)).toBeDefined();
    expect(await foreign.find(0)).toBeUndefined();
    await Promise.all([own.close(), foreign.close()]);
  },
);

test("a compressed file of a newer version isn't taken for damage", async () => {
  const file = await quickDisk().create("file");
  await writeCompressed(file, {
    bytes: ref.bytes,
    read: async () => intact,
    compress: compressAtOnce,
  });
  const header = Buffer.from(await file.read(0, 24)).fill(2, 11, 12);
  header.writeUInt32BE(crc32(header.subarray(0, 20)), 20);
  await writeAll(file, 0, header);
  await expect(new CompressedFile(file).size()).rejects.toThrow(NewerFormatError);
  await file.close();
});

test("an inspection finds a missing offset, and doesn't call a newer frame damage", async () => {
  const faultsOf = async (frame: Buffer): Promise<unknown> => {
    const [report, bytes] = [new Report(), around(frame)];
    const segments = [{ ...ref, checksum: crc32(bytes) }];
    await inspectLogs(await diskWith(bytes), report, {
      ...emptyCheckpoint,
      segments,
      startOffset: 4,
    });
    return report.faults;
  };
  expect(await faultsOf(frameAt(4))).toMatchObject([{ what: "offset 5 is missing" }]);
  const newer = frameAt(5).fill(2, 4, 5);
  stampSlot(newer, 5, 1);
  await expect(faultsOf(newer)).rejects.toThrow(NewerFormatError);
});

test("an index of another version isn't used", () => {
  const bytes = new SparseIndex().encode(ref).fill(2, 7, 8);
  bytes.writeUInt32BE(crc32(bytes.subarray(0, 32)), 32);
  expect(SparseIndex.decode(bytes, ref)).toBeUndefined();
});

test("a table that can't be written leaves no file", async () => {
  const disk = quickDisk(1, { onCall: ({ operation }) => (operation === "write" ? "full" : "ok") });
  const file = new PieceFile(disk, "table", { ...ref, bytes: 0, checksum: 0 }, undefined);
  expect([await file.save(new PieceTable()), await disk.list("")]).toEqual([false, []]);
});
