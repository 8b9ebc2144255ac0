/**
 * The backup file: a reader returns exactly what was written, and refuses any other bytes.
 */
import { Readable } from "node:stream";
import { crc32 } from "node:zlib";

import { describe, expect, test } from "vitest";

import { holeOf, stubAt } from "../../../src/common/holes.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import type { RecordBatch, RecordContent } from "../../../src/common/record.ts";
import {
  BackupReader,
  BackupWriter,
  backupHeaderBytes,
  backupTrailerBytes,
  chunksOf,
  encodeBackupDescription,
  encodeBackupHeader,
  encodeBackupTrailer,
  fileSink,
  looksLikeBackup,
} from "../../../src/storage/backup-file.ts";
import type {
  BackupContents,
  BackupOrigin,
  BackupSummary,
} from "../../../src/storage/backup-file.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { readWholeFile, writeAll } from "../../../src/storage/disk/disk.ts";
import {
  allocateFrame,
  frameBody,
  frameHeaderBytes,
  frameKinds,
  sealFrame,
} from "../../../src/storage/frame.ts";
import type { NewHeader } from "../../../src/storage/frame.ts";
import { quickDisk, randomFrom } from "./simulated.ts";

const origin: BackupOrigin = {
  clusterId: "00000000-0000-4000-8000-00000000000c",
  startOffset: 7,
  takenMs: 1_700_000_000_123,
};

const contents: BackupContents = {
  kind: "log",
  log: { name: "orders", retentionBytes: 5, retentionMs: 6, keys: true },
};
/** Where the first frame starts. */
const framesPosition = backupHeaderBytes + encodeBackupDescription(contents).length;

function batch(
  offset: number,
  timestampMs: number,
  contents: readonly RecordContent[],
): RecordBatch {
  return { offset, count: contents.length, timestampMs, records: encodeRecords(contents) };
}

const batches: readonly RecordBatch[] = [
  batch(7, 1000, [{ value: Buffer.from("plain") }]),
  batch(8, 1000, [
    { value: Buffer.from([0, 255, 128]), key: "a key", headers: { one: "1", two: "" } },
    { value: Buffer.from('{"json":1}'), json: true },
  ]),
  batch(10, 1002, [{ value: Buffer.alloc(0) }]),
];

async function write(
  given: readonly RecordBatch[] = batches,
  from = origin,
): Promise<{ readonly bytes: Buffer; readonly summary: BackupSummary }> {
  const disk = quickDisk();
  const file = await disk.create("b");
  const writer = new BackupWriter(fileSink(file), randomFrom(1), from, contents);
  for (const each of given) await writer.add(each);
  const summary = await writer.finish();
  await file.close();
  return { bytes: await readWholeFile(disk, "b"), summary };
}

/** Reads the bytes as a backup. */
async function read(
  ...pieces: Buffer[]
): Promise<{ readonly summary: BackupSummary; readonly batches: RecordBatch[] }> {
  const reader = await BackupReader.open("b", Readable.from(pieces));
  const found: RecordBatch[] = [];
  for await (const { header, frame } of reader.frames()) {
    const { key: offset, count, timestampMs } = header;
    found.push({ offset, count, timestampMs, records: Buffer.from(frameBody(frame, 0, header)) });
  }
  return { summary: await reader.finish(), batches: found };
}

describe("a backup file", () => {
  test("returns the records that were written, and describes itself", async () => {
    const { bytes, summary } = await write();
    expect(summary).toEqual({ ...origin, endOffset: 11, count: 4, bytes: bytes.length });
    expect(await read(bytes)).toEqual({ summary, batches });
  });

  test("keeps holes, turns a stub into one, and never lets their time run backwards", async () => {
    const far = 4_000_000_000;
    const [before, record] = [holeOf(7, far - 7, 5), batch(far, 9, [{ value: Buffer.of(1) }])];
    const { bytes, summary } = await write([before, record, stubAt(far + 1, before)]);
    expect(summary).toMatchObject({ endOffset: far + 2, count: 1 });
    const found = [before, record, holeOf(far + 1, 1, 9)];
    expect(await read(bytes)).toEqual({ summary, batches: found });
  });

  test("of a log needs disk format 4, which has all settings of a log", () => {
    const log = { name: "orders", retentionBytes: 0, retentionMs: 0 };
    expect(encodeBackupDescription({ kind: "log", log }).readUInt16BE(2)).toBe(4);
  });

  test("keeps the name and the settings of its log", async () => {
    const reader = await BackupReader.open("b", Readable.from([(await write()).bytes]));
    expect(reader.contents).toEqual(contents);
  });

  test("can be read from a pipe that delivers single bytes", async () => {
    const { bytes, summary } = await write();
    expect(await read(...[...bytes].map((byte) => Buffer.of(byte)))).toEqual({ summary, batches });
  });

  test("is written as it grows", async () => {
    const file = await quickDisk().create("b");
    const writer = new BackupWriter(fileSink(file), randomFrom(1), origin, contents);
    for (let offset = 7; offset < 47; offset += 1) {
      await writer.add(batch(offset, 5, [{ value: Buffer.alloc(100_000) }]));
      expect(writer.bytes - (await file.size())).toBeLessThan(2 ** 21);
    }
    expect(await looksLikeBackup(file)).toBe(false);
    expect(await writer.finish()).toMatchObject({ count: 40 });
    expect(await looksLikeBackup(file)).toBe(true);
  });

  test("can hold no records", async () => {
    const { bytes, summary } = await write([], { ...origin, startOffset: 0 });
    expect(bytes).toHaveLength(framesPosition + backupTrailerBytes);
    expect(await read(bytes)).toEqual({ summary, batches: [] });
    expect(summary.count).toBe(0);
  });

  test("can hold records larger than one read, and many small ones", async () => {
    const big = batch(0, 5, [{ value: Buffer.alloc(3 * 1024 * 1024 + 1, "x") }]);
    const small = Array.from({ length: 20_000 }, (_, at) =>
      batch(1 + at, 5 + at, [{ value: Buffer.from(`record ${String(at)}`.repeat(6)) }]),
    );
    const all = [big, ...small, batch(20_001, 50_000, [{ value: Buffer.alloc(1_048_576) }])];
    const { bytes } = await write(all, { ...origin, startOffset: 0 });
    const found = await read(bytes);
    expect(found.batches).toHaveLength(all.length);
    expect(found.batches.every((each, at) => each.records.equals(all[at]?.records ?? bytes))).toBe(
      true,
    );
  });

  test("is refused if it is cut at any byte", async () => {
    const { bytes } = await write();
    for (let length = 0; length < bytes.length; length += 1) {
      await expect(read(bytes.subarray(0, length)), `${String(length)} bytes`).rejects.toThrow(
        DamageError,
      );
    }
  });

  test("is refused if any single bit is flipped", async () => {
    const { bytes } = await write();
    for (let bit = 0; bit < bytes.length * 8; bit += 1) {
      const flipped = Buffer.from(bytes);
      flipped[bit >> 3] = (flipped[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      await expect(read(flipped), `bit ${String(bit)}`).rejects.toThrow(DamageError);
    }
  });

  test("is refused if anything follows it, even a copy of itself", async () => {
    const { bytes } = await write();
    await expect(read(Buffer.concat([bytes, Buffer.alloc(8)]))).rejects.toThrow(
      "other data follows",
    );
    await expect(read(Buffer.concat([bytes, bytes]))).rejects.toThrow("other data follows");
  });

  test("is refused if a frame is missing or comes from another backup", async () => {
    const { bytes } = await write();
    const other = (await write([batch(7, 1000, [{ value: Buffer.from("other") }])])).bytes;
    const first = framesPosition + frameHeaderBytes + 16;
    const without = Buffer.concat([bytes.subarray(0, framesPosition), bytes.subarray(first)]);
    await expect(read(without)).rejects.toThrow(DamageError);
    const mixed = Buffer.from(bytes);
    other.copy(mixed, framesPosition, framesPosition, first);
    await expect(read(mixed)).rejects.toThrow("are not the ones that were saved");
  });

  test("is told apart from a newer version and from other files", async () => {
    const { bytes } = await write();
    const newer = Buffer.from(bytes);
    newer.write("03", 6);
    await expect(read(newer)).rejects.toThrow("newer version");
    await expect(read(Buffer.alloc(4096, "x"))).rejects.toThrow("not a proglog backup");
    await expect(read(Buffer.alloc(0))).rejects.toThrow("not a proglog backup");
  });

  test("is refused if its records are badly encoded, even if all checksums match", async () => {
    const records = Buffer.from("00000009ffffff", "hex");
    const { bytes } = await write([{ offset: 7, count: 1, timestampMs: 1, records }]);
    await expect(read(bytes)).rejects.toThrow("not encoded as records");
  });
});

describe("a backup of version 1 whose checksums all match", () => {
  const salt = 5;

  /** A backup of the offsets 7 and 8, with other fields in its second frame or in its trailer. */
  function built(second: Partial<NewHeader>, trailer: object): Buffer {
    const records = encodeRecords([{ value: Buffer.from("v") }]);
    const frames = [{ key: 7 }, { key: 8, ...second }].map((fields) => {
      const sizes = { preambleBytes: 0, bodyBytes: records.length };
      const place = { term: 0, fileId: salt, barrier: 0, timestampMs: 1000, count: 1 };
      const header = { kind: frameKinds.records, ...sizes, ...place, ...fields };
      const frame = allocateFrame(header.preambleBytes, header.bodyBytes).fill(0);
      records.copy(frame, frameHeaderBytes + header.preambleBytes, 0, header.bodyBytes);
      sealFrame(frame, header);
      return frame;
    });
    const bytes = Buffer.concat([encodeBackupHeader(origin, salt, 1), ...frames]);
    const end = { salt, endOffset: 9, count: 2, position: bytes.length, checksum: crc32(bytes) };
    return Buffer.concat([bytes, encodeBackupTrailer({ ...end, ...trailer })]);
  }

  test.each<[string, Partial<NewHeader>, object, string]>([
    ["skips an offset", { key: 9 }, {}, "offset 8 is missing"],
    ["repeats an offset", { key: 7 }, {}, "offset 8 is missing"],
    ["goes back in time", { timestampMs: 999 }, {}, "offset 8 is missing"],
    ["miscounts a frame", { count: 2 }, { endOffset: 10, count: 3 }, "not encoded as records"],
    ["has an empty frame", { count: 0, bodyBytes: 0 }, { endOffset: 8, count: 1 }, "is damaged"],
    ["has a frame of another kind", { kind: frameKinds.trim }, {}, "is damaged"],
    ["has a frame of another file", { fileId: 6 }, {}, "is damaged"],
    ["has a frame with conditions", { preambleBytes: 8 }, {}, "is damaged"],
    ["ends at another offset", {}, { endOffset: 10, count: 3 }, "not the ones that were saved"],
    ["miscounts its records", {}, { count: 3 }, "not the ones that were saved"],
    ["has the trailer of another file", {}, { salt: 6 }, "cut short"],
  ])("is refused if it %s", async (_name, second, trailer, what) => {
    expect((await read(built({}, {}))).batches).toHaveLength(2);
    await expect(read(built(second, trailer))).rejects.toThrow(what);
  });
});

describe("a backup of a cluster", () => {
  const checkpoint = Buffer.from('{"state":1}');
  const segments = [Buffer.from("first segment"), Buffer.alloc(0), Buffer.from("third")];

  async function written(): Promise<Buffer> {
    const pieces: Buffer[] = [];
    const sink = async (bytes: Buffer): Promise<void> => void pieces.push(bytes);
    const writer = new BackupWriter(sink, randomFrom(1), origin, { kind: "cluster", checkpoint });
    for (const segment of segments) await writer.addSegmentBytes(segment);
    await writer.finish();
    return Buffer.concat(pieces);
  }

  async function readCluster(bytes: Buffer): Promise<unknown[]> {
    const reader = await BackupReader.open("b", Readable.from([bytes]));
    const found: unknown[] = [reader.contents];
    for (const data of segments) {
      const ref = {
        log: 0,
        baseOffset: 0,
        endOffset: 1,
        bytes: data.length,
        checksum: crc32(data),
      };
      for await (const chunk of reader.segment(ref)) found.push(chunk.toString());
    }
    await reader.finish();
    return found;
  }

  test("returns its checkpoint and its segments", async () => {
    const found = await readCluster(await written());
    expect(found).toEqual([{ kind: "cluster", checkpoint }, "first segment", "third"]);
  });

  test("is refused if it is cut at any byte, or if any bit is flipped", async () => {
    const bytes = await written();
    for (let at = 0; at < bytes.length; at += 1) {
      await expect(readCluster(bytes.subarray(0, at))).rejects.toThrow(DamageError);
      for (let bit = 0; bit < 8; bit += 1) {
        const flipped = Buffer.from(bytes);
        flipped.writeUInt8(bytes.readUInt8(at) ^ (1 << bit), at);
        await expect(readCluster(flipped)).rejects.toThrow(DamageError);
      }
    }
  });

  test("is refused if it has a newer disk format", async () => {
    const bytes = await written();
    const description = bytes.subarray(backupHeaderBytes);
    description.writeUInt16BE(formatVersionMax + 1, 2);
    description.writeUInt32BE(crc32(description.subarray(0, 12)), 12);
    await expect(readCluster(bytes)).rejects.toThrow("newer version");
  });
});

describe("a backup reader", () => {
  test("reads in small parts, and notices a file that is cut in the meantime", async () => {
    const large = [7, 8, 9, 10].map((at) => batch(at, 5, [{ value: Buffer.alloc(600_000) }]));
    const { bytes } = await write(large);
    const disk = quickDisk();
    const file = await disk.create("b");
    await writeAll(file, 0, bytes);
    const frames = (await BackupReader.open("b", chunksOf(file))).frames();
    await frames.next();
    disk.truncateFile("b", 700_000);
    // A reader that tries again and again ends with a fault.
    const last = disk.callCount + 10;
    disk.onCall = ({ ordinal }) => (ordinal < last ? "ok" : "io");
    await expect(frames.next()).rejects.toThrow("cut short");
  });
});

describe("a backup writer", () => {
  test("refuses gaps, repeated offsets and timestamps that run backwards", async () => {
    const writer = new BackupWriter(async () => undefined, randomFrom(1), origin, contents);
    const value = Buffer.from("v");
    await expect(writer.add(batch(8, 1, [{ value }]))).rejects.toThrow("have no gaps");
    await writer.add(batch(7, 1000, [{ value }]));
    await expect(writer.add(batch(7, 1000, [{ value }]))).rejects.toThrow("have no gaps");
    await expect(writer.add(batch(8, 999, [{ value }]))).rejects.toThrow("time never runs");
  });
});
