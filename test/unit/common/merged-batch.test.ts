/** Joined batches: their records keep their offsets and times, however they're cut or split. */
import { expect, test } from "vitest";

import { hasSoundDeltas } from "../../../src/common/api/gapped-batch.ts";
import { merged, mergedMax, plainBatches } from "../../../src/common/api/merged-batch.ts";
import { holeOf, stubAt } from "../../../src/common/holes.ts";
import { cutOut, decodeBatch, encodeRecords, slicesOf } from "../../../src/common/record.ts";
import type { RecordBatch } from "../../../src/common/record.ts";
import { decodeConsumedBatch, encodeConsumedBatch } from "../../../src/wire/log-codec.ts";

function batchAt(offset: number, timestampMs: number, count = 1, bytes = 8): RecordBatch {
  const valueOf = (nth: number) => ({ value: Buffer.from(`${offset + nth}`.padEnd(bytes)) });
  const records = encodeRecords(Array.from({ length: count }, (_, nth) => valueOf(nth)));
  return { offset, count, timestampMs, records };
}

function linesOf(batches: Iterable<RecordBatch>): string[] {
  const records = [...batches].flatMap((batch) => [...decodeBatch(batch)]);
  return records.map((one) => `${one.offset} ${one.timestampMs} ${one.value.toString()}`);
}

const countsOf = (batches: readonly RecordBatch[]): number[] => batches.map(({ count }) => count);
const appends = [batchAt(0, 10), batchAt(1, 10, 2), batchAt(3, 500), batchAt(4, 2 ** 31, 3)];

test("each record keeps its offset and time, on the wire and in every part of the batch", () => {
  const [joined, ...others] = merged(appends);
  const batch = decodeConsumedBatch(encodeConsumedBatch(joined ?? batchAt(0, 0)));
  const lines = linesOf(appends);
  expect([others, hasSoundDeltas(batch), linesOf([batch])]).toEqual([[], true, lines]);
  for (let from = 0; from < 7; from += 1) {
    expect(linesOf(slicesOf(batch, from + 1))).toEqual(lines);
    for (let to = from + 1; to <= 7; to += 1) {
      const part = cutOut(batch, from, to) ?? batch;
      expect([hasSoundDeltas(part), linesOf([part])]).toEqual([true, lines.slice(from, to)]);
    }
  }
  const plain = plainBatches(batch);
  expect([countsOf(plain), linesOf(plain)]).toEqual([[3, 1, 3], lines]);
});

test("gaps are bridged only for a reader that accepts them, and only if the deltas fit", () => {
  const matches = [batchAt(5, 1), batchAt(9, 2, 2), batchAt(60_000, 3), batchAt(70_000, 4)];
  expect(merged(matches)).toEqual(matches);
  const joined = merged(matches, { gaps: true });
  expect([countsOf(joined), linesOf(joined)]).toEqual([[4, 1], linesOf(matches)]);
  expect(joined.flatMap((batch) => plainBatches(batch))).toEqual(matches);
  const again = merged([batchAt(1, 0), ...joined], { gaps: true });
  expect([countsOf(again), linesOf(again).slice(1)]).toEqual([[5, 1], linesOf(matches)]);
});

test.each([
  ["a hole", [batchAt(0, 1), holeOf(1, 5, 1), batchAt(6, 2)]],
  ["the stub at the end of a log", [batchAt(0, 1), stubAt(1, batchAt(0, 1))]],
  ["a progress report", [batchAt(0, 1), batchAt(1, 0, 0)]],
  ["a large batch", [batchAt(0, 1), batchAt(1, 1, 1, 40_000), batchAt(2, 1)]],
  ["a record that is 2^16 offsets later", [batchAt(0, 1), batchAt(2 ** 16, 1)]],
  ["a record with an earlier time", [batchAt(0, 2), batchAt(1, 1)]],
  ["a record that is 50 days newer", [batchAt(0, 1), batchAt(1, 1 + 2 ** 32)]],
])("%s stays apart", (_, batches) => {
  expect(merged(batches, { gaps: true })).toEqual(batches);
});

test("no joined batch crosses the end of a read, or exceeds its limits", () => {
  expect(countsOf(merged(appends, { border: 3 }))).toEqual([3, 4]);
  const many = (bytes: number) =>
    Array.from({ length: 1500 }, (_, at) => batchAt(at, at, 1, bytes));
  expect(countsOf(merged(many(8)))).toEqual([1024, 476]);
  const sizes = merged(many(2000)).map(({ records }) => records.length);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(mergedMax.bytes);
});

test("a batch with too few times isn't sound", () => {
  expect(hasSoundDeltas({ ...batchAt(0, 1, 2), timeDeltas: Buffer.alloc(4) })).toBe(false);
});
