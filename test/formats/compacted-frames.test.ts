/**
 * The bytes of a rewritten segment in disk format 4. Members of different releases must write the
 * same ones, so these figures never change.
 */
import { expect, test } from "vitest";

import { encodeRecords } from "../../src/common/record.ts";
import {
  CompactedFrames,
  removedBy,
} from "../../src/storage/commit-log/cleaning/compacted-frames.ts";
import { frameHeaderBytes } from "../../src/storage/frame.ts";

/** Rewrites batches of records that start at offset 42, and are 200 ms apart. */
function rewrite(batches: readonly (readonly string[])[], runs: readonly number[]): Buffer[] {
  const frames = new CompactedFrames(
    { log: 7, baseOffset: 42, generation: 900 },
    removedBy(42, runs),
  );
  let offset = 42;
  for (const [nth, values] of batches.entries()) {
    const records = encodeRecords(values.map((value) => ({ value: Buffer.from(value) })));
    frames.add({ offset, count: values.length, timestampMs: 1000 + 200 * nth, records });
    offset += values.length;
  }
  frames.finish();
  return frames.take();
}

test("a frame of survivors has the bytes that docs/internals/formats.md describes", () => {
  const frames = rewrite([[..."abc"], [..."def"]], [0, 1, 2, 1, 1, 1]);
  const header = [
    "01180000", // version, kind, no preamble
    "0000001f", // body bytes
    "000000000000002a", // first offset
    "0000000000000384", // generation
    "000000000000002a", // base offset
    "0000000000000000", // barrier
    "00000000000003e8", // timestamp
    "00000006", // count, with removed offsets
    "00000007", // log
  ];
  const body = [
    "00000009", // bytes of the table
    "01020c00", // 1 removed, then 2 records of 12 bytes
    "010106c801", // 1 removed, then 1 record of 6 bytes, 200 ms later
    ...["000000020062", "000000020063", "000000020065"], // b, c, e
    "00", // padding
  ];
  const withoutChecksums = (frame: Buffer): string =>
    frame.toString("hex", 4, 12) + frame.toString("hex", 16);
  expect(frames.map(withoutChecksums)).toEqual([[...header, ...body].join("")]);
});

test("a frame ends with the record that brings it to 16 KiB", () => {
  const countsWith = (valueBytes: number): number[] =>
    rewrite([["x".repeat(valueBytes), "y", "z"]], []).map((frame) =>
      frame.readUInt32BE(frameHeaderBytes - 8),
    );
  // A record has 5 bytes besides its value.
  expect(countsWith(16_384 - 5)).toEqual([1, 2]);
  expect(countsWith(16_384 - 6)).toEqual([2, 1]);
});
