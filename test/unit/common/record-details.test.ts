/** A record's details, in every form in which a reader can get a record. */
import { expect, test } from "vitest";

import { parseRecord } from "../../../src/client/fetch/record.ts";
import { ConsumedRecord, rowOf } from "../../../src/client/grpc/record.ts";
import { withDetails } from "../../../src/common/api/record-details.ts";
import { olderBatches } from "../../../src/common/older-records.ts";
import { finish } from "../../../src/common/work-budget.ts";
import {
  countRecords,
  countStoredRecords,
  decodeBatch,
  encodeRecords,
} from "../../../src/common/record.ts";
import type { LogRecord, RecordBatch } from "../../../src/common/record.ts";
import { Record as WireRecord } from "../../../src/gen/log/v1/log.ts";
import {
  recordHeaders,
  recordJson,
  recordJsonInSteps,
} from "../../../src/http/response/representation.ts";
import { jobOf } from "../../../src/service/queues/job-records.ts";
import { recordFromWire, recordToWire } from "../../../src/wire/records.ts";

/** A record from its attributes and the rest of its bytes. */
function stored(attributes: number, hex: string): Buffer {
  const rest = Buffer.from(hex.replaceAll(" ", ""), "hex");
  return Buffer.concat([Buffer.of(0, 0, 0, rest.length + 1, attributes), rest]);
}

function batchOf(...parts: Buffer[]): RecordBatch {
  return { offset: 7, timestampMs: 9, count: parts.length, records: Buffer.concat(parts) };
}

const list = "0004 0001 61 0001 31  0001 61 0001 32  0001 62 0001 ff  0001 63 ffff";
const everything = stored(0b111_1011, `0002 fffe ${list} 0000019000000001`);
const [record] = [...decodeBatch(batchOf(everything))] as [LogRecord];
const details = {
  keyBytes: Buffer.of(0xff, 0xfe),
  headerList: [
    { name: "a", value: "1" },
    { name: "a", value: "2" },
    { name: "b", value: Buffer.of(0xff) },
    { name: "c", value: null },
  ],
  isNull: true,
  producedAtMs: 0x190 * 2 ** 32 + 1,
};

test("decodes every detail", () => {
  const rest = { offset: 7, timestampMs: 9, value: Buffer.alloc(0), headers: { a: "2" } };
  expect(record).toEqual({ ...rest, ...details });
  const [early] = decodeBatch(batchOf(stored(64, "fffffffffffffffe 61")));
  expect(early).toMatchObject({ producedAtMs: -2, value: Buffer.from("a") });
});

test.each([
  [1 | 8, "0001 ff"],
  [2 | 16, list],
  [32, ""],
  [64, "0000000000000001"],
])("native writers can't set the attributes %i", (attributes, hex) => {
  expect(countStoredRecords(stored(attributes, hex))).toBe(1);
  expect(() => countRecords(stored(attributes, hex), 100)).toThrow("malformed");
});

test.each([
  ["binary key without a key", 8, "0001 ff"],
  ["list without headers", 16, "0000"],
  ["null value that has bytes", 32, "61"],
  ["null value that is JSON", 32 | 4, ""],
  ["time that is cut short", 64, "00000000000001"],
  ["null header outside a list", 2, "0001 0001 63 ffff"],
])("a record with a %s is malformed", (_what, attributes, hex) => {
  expect(() => countStoredRecords(stored(attributes, hex))).toThrow("malformed");
});

test("gRPC's Record and Client's records keep the details", () => {
  const wire = Buffer.from(WireRecord.encode(recordToWire(record)).finish());
  expect(recordFromWire(WireRecord.decode(wire))).toEqual(record);
  const consumed = new ConsumedRecord(record);
  expect(withDetails({}, consumed)).toEqual(details);
  expect(consumed.json()).toBeNull();
  expect(rowOf(consumed)).toBeUndefined();
  const row = rowOf(new ConsumedRecord({ ...record, value: Buffer.from("a") }));
  expect(row?.().headerList).toEqual(details.headerList);
});

test("a queue orders jobs by their binary keys", () => {
  const hashOf = (byte: number): number => jobOf({ ...record, keyBytes: Buffer.of(byte) }, 0).hash;
  expect(hashOf(0xff)).toBe(hashOf(0xff));
  expect(hashOf(0xff)).not.toBe(hashOf(0xfe));
});

test("an ordinary record gains no members", () => {
  const plain = { offset: 0, timestampMs: 0, value: Buffer.from("a") };
  expect(recordFromWire(recordToWire(plain))).toStrictEqual(plain);
  expect(new ConsumedRecord(plain)).not.toHaveProperty("producedAtMs");
  expect(parseRecord(recordJson(plain))).not.toHaveProperty("producedAtMs");
});

test("JSON, HttpClient's records and the headers of raw bytes keep the details", () => {
  const text = recordJson(record);
  expect(Buffer.concat(finish(recordJsonInSteps(record))).toString()).toBe(text);
  expect(JSON.parse(text)).toMatchObject({ message: "", keyBytes: "//4=", isNull: true });
  const read = parseRecord(text);
  expect(recordJson(withDetails({ ...record }, read))).toBe(text);
  expect(Object.keys(withDetails({}, read))).toEqual(Object.keys(details));
  expect(read.headerList?.[2]?.value).toEqual(Uint8Array.of(0xff));
  expect(recordHeaders(record)).toMatchObject({
    "X-Proglog-Key-Bytes": "//4=",
    "X-Proglog-Headers": "a=2",
    "X-Proglog-Header-List": "a=MQ&a=Mg&b=_w&c",
    "X-Proglog-Null": "true",
    "X-Proglog-Produced-At-Ms": String(details.producedAtMs),
  });
});

test("readers that omit `format` get what the old encoding can hold, and other records unchanged", () => {
  const ordinary = stored(1, "0001 ff 61");
  const plain = batchOf(ordinary);
  expect([...olderBatches(plain)][0]).toBe(plain);
  const old = encodeRecords([{ value: Buffer.alloc(0), headers: { a: "2" } }]);
  const parts = [...olderBatches(batchOf(ordinary, ...Array<Buffer>(1500).fill(everything)))];
  expect(parts.map(({ offset, count }) => [offset, count])).toEqual([
    [7, 1024],
    [1031, 477],
  ]);
  const bytes = Buffer.concat(parts.map(({ records }) => records));
  expect(bytes.equals(Buffer.concat([ordinary, ...Array<Buffer>(1500).fill(old)]))).toBe(true);
});
