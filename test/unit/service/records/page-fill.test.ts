/** A page has consecutive records: once one doesn't fit, no later one is on it. */
import { expect, test } from "vitest";

import { finish } from "../../../../src/common/work-budget.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import { encodeRecords, recordHeaderBytes } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { PageFill } from "../../../../src/service/records/page-fill.ts";

function batchOf(bytes: number, offset: number): RecordBatch {
  const records = encodeRecords([{ value: Buffer.alloc(bytes - recordHeaderBytes) }]);
  return { offset, count: 1, timestampMs: 0, records };
}

test.each([
  [[50, 40, 10, 10], { limit: 9, bytesMax: 100 }, 3],
  [[50, 60, 10], { limit: 9, bytesMax: 100 }, 1],
  [[500, 10], { limit: 9, bytesMax: 100 }, 1],
  [[10, 10, 10], { limit: 2, bytesMax: 100 }, 2],
  [[10, 10], { limit: 9, bytesMax: 100 }, 2],
])("of records with %j bytes, a page with %j has the first %i", (sizes, limits, count) => {
  const page = new PageFill(limits);
  finish(page.add(sizes.map(batchOf)));
  expect(page.next).toBe(count);
  expect(page.records.map(({ offset }) => offset)).toEqual([...Array(count).keys()]);
  expect(page.isFull).toBe(count < sizes.length);
});

test("a page leaves holes out, and moves past them until it is full", () => {
  const far = 4_000_000_000;
  const page = new PageFill({ limit: 2, bytesMax: 100 });
  finish(page.add([holeOf(0, far, 0), batchOf(10, far), holeOf(far + 1, 5, 0)]));
  expect(page.next).toBe(far + 6);
  finish(page.add([batchOf(10, far + 6), holeOf(far + 7, 5, 0)]));
  expect(page.records.map(({ offset }) => offset)).toEqual([far, far + 6]);
  expect(page.next).toBe(far + 7);
});
