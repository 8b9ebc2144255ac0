/** A page has consecutive records: once one doesn't fit, no later one is on it. */
import { expect, test } from "vitest";

import type { LogRecord } from "../../../../src/common/record.js";
import { recordHeaderBytes } from "../../../../src/common/record.js";
import { PageFill } from "../../../../src/service/records/page-fill.js";

function recordOf(offset: number, bytes: number): LogRecord {
  return { offset, timestampMs: 0, value: Buffer.alloc(bytes - recordHeaderBytes) };
}

test.each([
  [[50, 40, 10, 10], { limit: 9, bytesMax: 100 }, 3],
  [[50, 60, 10], { limit: 9, bytesMax: 100 }, 1],
  [[500, 10], { limit: 9, bytesMax: 100 }, 1],
  [[10, 10, 10], { limit: 2, bytesMax: 100 }, 2],
  [[10, 10], { limit: 9, bytesMax: 100 }, 2],
])("of records with %j bytes, a page with %j has the first %i", (sizes, limits, count) => {
  const page = new PageFill(limits);
  const added = sizes.map((bytes, offset) => page.add(recordOf(offset, bytes)));
  expect(added).toEqual(sizes.map((_, offset) => offset < count));
  expect(page.records.map(({ offset }) => offset)).toEqual([...Array(count).keys()]);
  expect(page.isFull).toBe(count < sizes.length);
});
