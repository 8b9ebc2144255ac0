/** The keys that an object has beside its segment. */
import { expect, test } from "vitest";

import { holeOf } from "../../../../src/common/holes.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import {
  readSegmentKeys,
  SegmentKeysBuilder,
} from "../../../../src/storage/bucket/segment-keys.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { narrowKeys } from "../../../../src/storage/keys/key-width.ts";

const baseOffset = 2 ** 40;

/** @param parts The keys of a batch, or the size of a hole. */
function notesOf(...parts: ((string | undefined)[] | number)[]) {
  const notes = new SegmentKeysBuilder(narrowKeys);
  const expected = { rows: [] as { key: string; offset: number }[], holes: [] as number[] };
  let offset = baseOffset;
  for (const part of parts) {
    const keys = typeof part === "number" ? [] : part;
    const value = Buffer.from("value");
    const records = encodeRecords(
      keys.map((key) => (key === undefined ? { value } : { key, value })),
    );
    const batch: RecordBatch =
      typeof part === "number"
        ? holeOf(offset, part, 0)
        : { offset, count: part.length, timestampMs: 0, records };
    notes.add(batch);
    if (typeof part === "number") expected.holes.push(offset, offset + part);
    for (const [at, key] of keys.entries()) {
      if (key !== undefined)
        expected.rows.push({ key: narrowKeys.indexedKey(key), offset: offset + at });
    }
    offset += batch.count;
  }
  const bytes = Buffer.concat(notes.finish());
  const sizes = { storeBytes: 1, indexBytes: 1, keysBytes: bytes.length };
  const stored = { name: "o", ...sizes, isCompressed: false, firstMs: 0, lastMs: 0 };
  const ref = { log: 1, baseOffset, endOffset: offset, bytes: 1, checksum: 0, stored };
  const read = async (from = baseOffset) => {
    const blocks = [];
    const part = async (_: unknown, range: { position: number; bytes: number }) =>
      bytes.subarray(range.position, range.position + range.bytes);
    for await (const block of readSegmentKeys(part, ref, from)) blocks.push(block);
    expect(blocks.at(-1)?.to).toBe(offset);
    return {
      rows: blocks.flatMap(({ rows }) => rows),
      holes: blocks.flatMap(({ holes }) => holes),
    };
  };
  return { bytes, expected, read };
}

test("keys and holes can be read from any offset, and each key has two bytes of overhead", async () => {
  const many = Array.from({ length: 10_000 }, (_, at) => `key-${10_000 + at}`);
  const odd = ["", undefined, "x".repeat(64), "x".repeat(60_000), undefined];
  const { bytes, expected, read } = notesOf(3, odd, 4_000_000_000, many, 2, [undefined]);
  expect(await read()).toEqual(expected);
  expect(bytes.length).toBeLessThan(many.length * 11 + 300);
  for (const from of [baseOffset + 1, baseOffset + 4_000_005_000]) {
    const { rows, holes } = await read(from);
    expect(rows).toEqual(expected.rows.filter(({ offset }) => offset >= from));
    expect(holes[0]).toBe(from === baseOffset + 1 ? from : expected.holes[4]);
  }
  expect(await notesOf([undefined]).read()).toEqual({ rows: [], holes: [] });
});

test("any flipped byte is found", async () => {
  const { bytes, read } = notesOf(["a", undefined, "b"], 300, ["c"]);
  for (const [at, byte] of bytes.entries()) {
    bytes[at] = byte ^ 1;
    await expect(read()).rejects.toBeInstanceOf(DamageError);
    bytes[at] = byte;
  }
});
