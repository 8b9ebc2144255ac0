/** Each part of a backup is checked before it is used, and not only by the trailer. */
import { Readable } from "node:stream";
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import {
  BackupReader,
  BackupWriter,
  backupHeaderBytes,
  backupTrailerBytes,
  encodeBackupHeader,
  looksLikeBackup,
  takenMsOf,
} from "../../../src/storage/backup-file.ts";
import type { BackupContents } from "../../../src/storage/backup-file.ts";
import { encodeCheckpoint } from "../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint, formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { DamageError, NewerFormatError } from "../../../src/storage/damage.ts";
import { writeAll } from "../../../src/storage/disk/disk.ts";
import { frameKinds, stampSlot } from "../../../src/storage/frame.ts";
import { refuseNewerFrames } from "../../../src/storage/newer-format.ts";
import { quickDisk, randomFrom } from "./simulated.ts";

const origin = { clusterId: "c", startOffset: 0, takenMs: 77 };
const cluster = {
  kind: "cluster",
  checkpoint: Buffer.from("state"),
  format: formatVersionMax,
} as const;

async function backupOf(
  contents: BackupContents,
  fill?: (writer: BackupWriter) => Promise<void>,
): Promise<Buffer> {
  const parts: Buffer[] = [];
  const writer = new BackupWriter(
    async (bytes) => void parts.push(bytes),
    randomFrom(1),
    origin,
    contents,
  );
  await fill?.(writer);
  await writer.finish();
  return Buffer.concat(parts);
}

const readerOf = async (bytes: Buffer) => BackupReader.open("backup", Readable.from([bytes]));

test("a changed byte in the header or the description is refused at once", async () => {
  const bytes = await backupOf(cluster);
  for (let at = 0; at < bytes.length - backupTrailerBytes; at += 1) {
    const changed = Buffer.from(bytes).fill(bytes.readUInt8(at) ^ 2, at, at + 1);
    await expect(readerOf(changed), `at ${at}`).rejects.toThrow(DamageError);
  }
});

test("an unknown kind of backup is from a newer version", async () => {
  const bytes = await backupOf(cluster);
  const head = bytes.subarray(backupHeaderBytes).fill(3, 1, 2);
  head.writeUInt32BE(crc32(head.subarray(0, 12)), 12);
  await expect(readerOf(bytes)).rejects.toThrow(NewerFormatError);
});

test("a segment of several chunks needs its own checksum", async () => {
  const plain = Buffer.alloc(1024 * 1024 + 8, "abc");
  const bytes = await backupOf(cluster, async (writer) => writer.addSegmentBytes(plain));
  const read = async (checksum: number): Promise<Buffer> => {
    const reader = await readerOf(bytes);
    const chunks: Buffer[] = [];
    for await (const chunk of reader.segment({
      log: 0,
      baseOffset: 0,
      endOffset: 1,
      bytes: plain.length,
      checksum,
    }))
      chunks.push(chunk);
    await reader.finish();
    return Buffer.concat(chunks);
  };
  expect((await read(crc32(plain))).equals(plain)).toBe(true);
  await expect(read(1)).rejects.toThrow("a segment is damaged");
});

test.each([
  [69, 0, "a frame is damaged"],
  [5, frameKinds.survivors, "a frame is damaged"],
  [4, 2, "newer version"],
])("a frame whose byte %i is %i isn't handed out", async (at, byte, message) => {
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  const bytes = await backupOf({ kind: "log", log: undefined }, async (writer) =>
    writer.add({ offset: 0, count: 1, timestampMs: 1, records }),
  );
  const frame = bytes
    .subarray(-backupTrailerBytes - 72, -backupTrailerBytes)
    .fill(byte, at, at + 1);
  stampSlot(frame, 0, 0);
  await expect((await readerOf(bytes)).frames().next()).rejects.toThrow(message);
  if (at === 4) expect(() => refuseNewerFrames("journal", frame)).toThrow(message);
});

test("a file looks like a backup only with its own header and trailer", async () => {
  const bytes = await backupOf(cluster);
  const mixed = Buffer.concat([encodeBackupHeader(origin, 5), bytes.subarray(backupHeaderBytes)]);
  for (const [content, expected] of [
    [bytes, [true, 77]],
    [mixed, [false, 77]],
    [bytes.subarray(0, 9), [false, 0]],
  ] as const) {
    const file = await quickDisk().create("file");
    await writeAll(file, 0, content);
    expect([await looksLikeBackup(file), await takenMsOf(file)]).toEqual(expected);
    await file.close();
  }
});

test.each([16, 24, 32])("a header with too large a number at %i is refused", async (at) => {
  const bytes = (await backupOf(cluster)).fill(1, at, at + 1);
  bytes.writeUInt32BE(crc32(bytes.subarray(0, 108)), 108);
  await expect(readerOf(bytes)).rejects.toThrow("the header is damaged");
});

test("a checkpoint that is written in steps has the same bytes, even with non-ASCII text", async () => {
  const state = { ...emptyCheckpoint, configuration: "Zürich 😀" };
  const parts: Buffer[] = [];
  const writer = new BackupWriter(async (bytes) => void parts.push(bytes), randomFrom(1), origin);
  await writer.addCheckpoint(state, () => undefined);
  await writer.finish();
  const whole = await backupOf({ kind: "cluster", checkpoint: encodeCheckpoint(state) });
  expect(Buffer.concat(parts)).toEqual(whole);
});
