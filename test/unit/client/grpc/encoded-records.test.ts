/** Records that are encoded one behind the other, and appends made from them. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import {
  EncodedRecords,
  joinRecords,
} from "../../../../src/client/grpc/produce/encoded-records.ts";
import type { Encoded } from "../../../../src/client/grpc/produce/encoded-records.ts";
import { ProduceCall } from "../../../../src/client/grpc/produce/produce-call.ts";
import { encodeRecords } from "../../../../src/common/record.ts";

test("any selection of calls gives exactly their records, in order", async () => {
  const call = fc.record({
    values: fc.array(fc.integer({ min: 0, max: 100_000 }), { minLength: 1, maxLength: 3 }),
    isLeftOut: fc.boolean(),
    isLast: fc.boolean(),
  });
  const check = fc.property(fc.array(call, { maxLength: 30 }), (calls) => {
    const records = new EncodedRecords();
    const places: Encoded[] = [];
    const expected: Buffer[] = [];
    for (const [at, { values, isLeftOut, isLast }] of calls.entries()) {
      const contents = values.map((length) => ({ value: Buffer.alloc(length, at + 1) }));
      const place = new ProduceCall(contents);
      records.encode(place);
      if (isLast) records.rest();
      if (isLeftOut) continue;
      places.push(place);
      expected.push(encodeRecords(contents));
    }
    expect(joinRecords(places).equals(Buffer.concat(expected))).toBe(true);
  });
  await fc.assert(check, { numRuns: 50 });
});

test("the records of many calls in a row aren't copied", () => {
  const records = new EncodedRecords();
  const places = Array.from({ length: 1000 }, () => {
    const place = new ProduceCall([{ value: Buffer.alloc(10) }]);
    records.encode(place);
    return place;
  });
  const [last] = places.slice(-1);
  const together = places.filter(({ buffer }) => buffer === last?.buffer);
  expect(together.length).toBeGreaterThan(400);
  expect(joinRecords(together).buffer).toBe(last?.buffer?.buffer);
});

test("a record that can't be encoded leaves the others as they are", () => {
  const records = new EncodedRecords();
  const first = new ProduceCall([{ value: Buffer.from("a") }]);
  const second = new ProduceCall([{ value: Buffer.from("c") }]);
  records.encode(first);
  const tooLong = new ProduceCall([{ value: Buffer.from("b"), key: "k".repeat(70_000) }]);
  expect(() => records.encode(tooLong)).toThrow("length of a key");
  records.encode(second);
  const wanted = encodeRecords([{ value: Buffer.from("a") }, { value: Buffer.from("c") }]);
  expect(joinRecords([first, second]).equals(wanted)).toBe(true);
});
