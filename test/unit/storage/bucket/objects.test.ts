/** Which cluster wrote an object, how checksums protect it, and what a new cluster inherits. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { encodeParts } from "../../../../src/state-machine/command.ts";
import {
  withInheritedObjects,
  withoutBucket,
} from "../../../../src/storage/bucket/bucket-state.ts";
import { BucketError, KeptObjects, removeAll } from "../../../../src/storage/bucket/bucket.ts";
import { contentsOf, withChecksum } from "../../../../src/storage/bucket/objects.ts";
import {
  readSegmentKeys,
  SegmentKeysBuilder,
} from "../../../../src/storage/bucket/segment-keys.ts";
import type { ReadKeyBytes } from "../../../../src/storage/bucket/segment-keys.ts";
import { buildSegmentObject, decodeIndex } from "../../../../src/storage/bucket/segment-object.ts";
import { newWriterId, originOf, withMark } from "../../../../src/storage/bucket/writers.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { StoredRef } from "../../../../src/storage/commit-log/bucket/remote-segments.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { stampSlot } from "../../../../src/storage/frame.ts";
import { narrowKeys } from "../../../../src/storage/keys/key-width.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

const ref = { log: 0, baseOffset: 0, endOffset: 3, bytes: 1, checksum: 0 };

test.each([
  ["c", 1, 20, "own"],
  ["c", 1, 21, "foreign"],
  ["c", 2, 99, "own"],
  ["c", 3, 10, "unknown"],
  ["c", 3, 11, "foreign"],
  ["b", 1, 99, "inherited"],
])("an object of cluster %s, writer %i and entry %i is %s", (cluster, seed, index, origin) => {
  const writers = [1, 2].map((nth) => ({
    id: newWriterId("c", new SeededRandom(nth)),
    index: 10 * nth,
  }));
  const name = withMark("a", { writer: newWriterId(cluster, new SeededRandom(seed)), index });
  expect(originOf(name, { clusterId: "c", writers })).toBe(origin);
});

test("a checksum covers the name and all bytes", () => {
  const contents = Buffer.alloc(256 * 1024 + 1, "abc");
  const object = Buffer.concat(withChecksum("a", [contents, Buffer.alloc(0)]));
  expect(object.readUInt32BE(contents.length)).toBe(crc32(contents, crc32("a")));
  expect(() => contentsOf("b", object)).toThrow(DamageError);
  expect(() => contentsOf("a", Buffer.alloc(0))).toThrow(DamageError);
});

test("a removal tries every key, and names all that it couldn't delete", async () => {
  const keys = Array.from({ length: 2001 }, (_, at) => String(at));
  const remove = async (some: readonly string[]) => {
    throw new KeptObjects(new BucketError("refused", "locked"), some);
  };
  await expect(removeAll({ remove }, keys, new AbortController().signal)).rejects.toMatchObject({
    keys,
  });
});

test("an object has the times of its segment, and an index in which any flip is found", async () => {
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  const frames = [5, 9, 7].map((atMs, offset) => {
    const frame = encodeParts([{ log: 0, appends: [{ log: 0, records, count: 1 }] }], atMs);
    stampSlot(frame, offset, 1);
    return frame;
  });
  const plain = Buffer.concat(frames);
  const whole = { ...ref, bytes: plain.length };
  const { stored, buffers } = await buildSegmentObject({
    name: "a",
    ref: whole,
    plain,
    keyWidth: undefined,
    compress: undefined,
    pause: async () => undefined,
  });
  expect(stored).toMatchObject({ firstMs: 5, lastMs: 7, latestMs: 9 });
  const index = present(buffers[1], "the index follows the segment");
  expect(decodeIndex(whole, index)?.marks).toEqual([
    { offset: 0, position: 0, timestampMs: 5, latestMs: 9 },
  ]);
  for (const [at, byte] of index.entries()) {
    expect(decodeIndex(whole, Buffer.from(index).fill(byte ^ 1, at, at + 1))).toBeUndefined();
  }
});

test.each([{ baseOffset: 1 }, { endOffset: 2 }])(
  "the keys of another segment are damage: %j",
  async (other) => {
    const notes = new SegmentKeysBuilder(narrowKeys);
    notes.add({
      offset: 0,
      count: 3,
      timestampMs: 0,
      records: encodeRecords([..."abc"].map((key) => ({ key, value: Buffer.from(key) }))),
    });
    const bytes = Buffer.concat(notes.finish());
    const read: ReadKeyBytes = async (_, range) => bytes.subarray(0, range.bytes);
    const segment = {
      ...ref,
      endOffset: 4,
      ...other,
      stored: { keysBytes: bytes.length },
    } as StoredRef;
    await expect(readSegmentKeys(read, segment, 0).next()).rejects.toThrow(DamageError);
  },
);

test("a new cluster inherits only evicted objects, and all locations that may hold them", () => {
  const local = { ...ref, stored: { name: "a" } } as StoredRef;
  const evicted = { ...local, isEvicted: true } as const;
  const state = {
    ...emptyCheckpoint,
    segments: [evicted, local],
    retired: [{ name: "b", index: 1, atMs: 1 }],
    bucket: {
      address: "s3://a",
      bases: [{ index: 1, term: 1, atMs: 1 }],
      cleanIndex: 7,
      sources: ["older"],
    },
  };
  const bucket = { bases: [], cleanIndex: 7 };
  expect(withInheritedObjects(state)).toEqual({
    ...emptyCheckpoint,
    segments: [evicted, ref],
    bucket,
  });
  expect(withInheritedObjects(state, "old").bucket).toEqual({
    ...bucket,
    sources: ["old", "older"],
  });
  expect(withoutBucket(state)).toEqual({ ...emptyCheckpoint, segments: [ref, ref] });
});
