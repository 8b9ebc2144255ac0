/** Large batches: finding a record, and how much work their records count for. */
import { expect, test } from "vitest";

import { finish } from "../../../src/common/work-budget.ts";
import { encodeRecords, recordPosition, recordWork } from "../../../src/common/record.ts";
import { PageFill } from "../../../src/service/records/page-fill.ts";

const value = Buffer.alloc(0);

test("only the first reader walks a large batch", () => {
  const records = encodeRecords(Array.from({ length: 20_000 }, () => ({ value })));
  let reads = 0;
  const counted = new Proxy(records, {
    get: (target, name) => {
      reads += 1;
      return Reflect.get(target, name) as unknown;
    },
  });
  for (const ordinal of [20_000, 0, 4095, 4096, 8193]) {
    expect(recordPosition(counted, ordinal)).toBe(5 * ordinal);
  }
  reads = 0;
  expect(recordPosition(counted, 16_400)).toBe(5 * 16_400);
  expect(reads).toBeLessThan(100);
});

test("a page takes a step for each record with very many headers", () => {
  const headers = new Map(Array.from({ length: 30_000 }, (_, at) => [`h${at}`, ""]));
  const records = encodeRecords([0, 1].map(() => ({ value, headers })));
  const batches = [{ offset: 0, count: 2, timestampMs: 0, records }];
  const limits = { limit: 10, bytesMax: records.length };
  expect([...new PageFill(limits).add(batches)].map((work) => work > 1000)).toEqual([true, true]);
  const page = new PageFill(limits);
  finish(page.add(batches));
  expect(page.records.map((record) => recordWork(record) > 1000)).toEqual([true, true]);
});
