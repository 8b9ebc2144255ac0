/** Encoded records: what goes in comes out, and no malformed batch gets through. */
import { describe, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import {
  checkEncodable,
  countRecords,
  countStoredRecords,
  cutOut,
  decodeBatch,
  encodeRecords,
  recordBytes,
  recordHeaderBytes,
  recordPosition,
} from "../../../src/common/record.ts";
import type { RecordBatch, RecordContent } from "../../../src/common/record.ts";

const value = Buffer.from("value");
const records: readonly RecordContent[] = [
  { value },
  { value: Buffer.alloc(0) },
  { value, key: "" },
  { value, key: "schlüssel", json: true },
  { value, headers: {} },
  { value, headers: { one: "1", "": "", zwei: "zwölf" } },
  { value: Buffer.alloc(70_000, 7), key: "k", headers: { h: "v" }, json: true },
];

function batchOf(contents: readonly RecordContent[], offset = 40): RecordBatch {
  return { offset, count: contents.length, timestampMs: 9, records: encodeRecords(contents) };
}

/** A record in a form that can be compared quickly. */
function textOf({ value: bytes, key, headers, json }: RecordContent): string {
  return JSON.stringify([bytes.toString("latin1"), key, headers && Object.entries(headers), json]);
}

/** The records of a batch as text, each after its offset. */
function contentsOf(batch: RecordBatch): string[] {
  return [...decodeBatch(batch)].map(({ offset, timestampMs, ...content }) => {
    expect(timestampMs).toBe(batch.timestampMs);
    return `${String(offset)} ${textOf(content)}`;
  });
}

function expected(contents: readonly RecordContent[], offset: number): string[] {
  return contents.map((content, at) => `${String(offset + at)} ${textOf(content)}`);
}

function codeOf(run: () => unknown): string {
  try {
    run();
    return "none";
  } catch (error) {
    return ProglogError.from(error).code;
  }
}

test("records are decoded as they were encoded, with consecutive offsets", () => {
  const batch = batchOf(records);
  expect(contentsOf(batch)).toEqual(expected(records, 40));
  expect(countRecords(batch.records, 100_000)).toBe(records.length);
  expect(batch.records).toHaveLength(records.reduce((sum, each) => sum + recordBytes(each), 0));
});

test("headers called __proto__ and constructor are decoded like any others", () => {
  const headers = JSON.parse('{"__proto__":"x","constructor":"y"}') as Record<string, string>;
  const [record] = decodeBatch(batchOf([{ value, headers }]));
  expect(Object.entries(record?.headers ?? {})).toEqual(Object.entries(headers));
});

describe("a batch", () => {
  test("can be cut at any two offsets", () => {
    const batch = batchOf(records);
    const end = batch.offset + batch.count;
    for (let from = 38; from <= end + 1; from += 1) {
      for (let to = from + 1; to <= end + 2; to += 1) {
        const part = cutOut(batch, from, to);
        const isThere = from >= batch.offset && from < end;
        expect(part === undefined).toBe(!isThere);
        if (part === undefined) continue;
        expect(contentsOf(part)).toEqual(expected(records.slice(from - 40, to - 40), from));
        expect(countRecords(part.records, 100_000)).toBe(part.count);
      }
    }
  });

  test("that is cut short is refused, unless the cut is between two records", () => {
    const { records: whole } = batchOf(records.slice(0, 6));
    const ends = new Set(records.slice(0, 7).map((_, ordinal) => recordPosition(whole, ordinal)));
    for (let bytes = 0; bytes <= whole.length; bytes += 1) {
      const code = codeOf(() => countRecords(whole.subarray(0, bytes), 1000));
      expect([bytes, code]).toEqual([bytes, ends.has(bytes) ? "none" : "invalid-request"]);
    }
  });

  test("is refused if a key or header runs past its record, or an attribute is unknown", () => {
    const spoilt = (content: RecordContent, position: number, byte: number): string => {
      const batch = encodeRecords([content, { value }]);
      batch[position] = byte;
      return codeOf(() => countRecords(batch, 1000));
    };
    const keyed = { value: Buffer.alloc(0), key: "abc" };
    expect(spoilt(keyed, 6, 3)).toBe("none");
    expect(spoilt(keyed, 6, 4)).toBe("invalid-request");
    const headed = { value: Buffer.alloc(0), headers: { a: "b" } };
    expect(spoilt(headed, 6, 1)).toBe("none");
    expect(spoilt(headed, 6, 2)).toBe("invalid-request");
    expect(spoilt(headed, 11, 2)).toBe("invalid-request");
    expect(spoilt({ value }, 4, 8)).toBe("invalid-request");
    expect(spoilt({ value }, 3, 0)).toBe("invalid-request");
  });

  test("is refused if one of its records is too large, not counting the record's header", () => {
    const batch = encodeRecords([{ value }, { value: Buffer.alloc(100), key: "k" }]);
    expect(codeOf(() => countRecords(batch, 103))).toBe("none");
    expect(codeOf(() => countRecords(batch, 102))).toBe("record-too-large");
    expect(recordBytes({ value })).toBe(recordHeaderBytes + value.length);
  });
});

test("keys and headers are limited to 65 535 bytes each, not characters", () => {
  const long = "ä".repeat(32_767);
  for (const name of ["key", "name", "value"] as const) {
    const recordWith = (text: string): RecordContent => ({
      value,
      ...(name === "key" && { key: text }),
      ...(name === "name" && { headers: { [text]: "" } }),
      ...(name === "value" && { headers: { h: text } }),
    });
    expect(codeOf(() => checkEncodable(recordWith(`${long}x`)))).toBe("none");
    expect(codeOf(() => checkEncodable(recordWith(`${long}ä`)))).toBe("invalid-request");
  }
  const names = Array.from({ length: 65_536 }, (_, at) => [String(at), ""]);
  expect(codeOf(() => checkEncodable({ value, headers: Object.fromEntries(names) }))).toBe(
    "invalid-request",
  );
  const fewer = Object.fromEntries(names.slice(1)) as Record<string, string>;
  expect(codeOf(() => checkEncodable({ value, headers: fewer }))).toBe("none");
});

test("a record from a newer release is refused, not misread", () => {
  const records = encodeRecords([{ value: Buffer.from("a") }]);
  records[4] = 128;
  expect(() => countRecords(records, 100)).toThrow(ProglogError);
  expect(() => countStoredRecords(records)).toThrow(ProglogError);
  const batch = { offset: 0, timestampMs: 1, count: 1, records };
  expect(() => [...decodeBatch(batch)]).toThrow(expect.objectContaining({ code: "internal" }));
});
