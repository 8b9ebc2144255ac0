/** How `?body=` turns bytes into records. */
import { isUtf8 } from "node:buffer";
import { zstdCompressSync } from "node:zlib";

import * as fc from "fast-check";
import { expect, test } from "vitest";

import { finish } from "../../../src/common/work-budget.ts";
import { splitBody } from "../../../src/http/request/split-body.ts";
import type { BodyMode } from "../../../src/http/request/split-body.ts";

const runs = { seed: 1, numRuns: 300 };
const recordBytesMax = 2 ** 20;

function split(mode: BodyMode, body: string | Buffer, contentType = "application/json") {
  const contents = finish(splitBody(Buffer.from(body), { mode, contentType, recordBytesMax }));
  return contents.map(({ value, json = false }) => ({ value, json }));
}

function parses(bytes: Buffer): boolean {
  try {
    JSON.parse(bytes.toString());
    return isUtf8(bytes);
  } catch {
    return false;
  }
}

const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
const mark = fc.constantFrom("", "\ufeff");
const space = fc.constantFrom("", " ", "\r\n", "\t\n");
const jsonText = fc.oneof(
  fc.json({ maxDepth: 4 }),
  fc.bigInt().map((big) => `{"n":${big}}`),
  fc.integer({ min: 1, max: 63 }).map(nested),
  fc.constantFrom("1.0", "1e400", "-0", "9007199254740993", '"],["', '{"a":"\\n"}'),
);
/** JSON, or JSON with arbitrary bytes inserted. */
const damaged = fc
  .tuple(jsonText, fc.nat(), fc.uint8Array({ min: 1, maxLength: 2 }))
  .map(([text, place, added]) => {
    const [bytes, at] = [Buffer.from(text), place % (text.length + 1)];
    return Buffer.concat([bytes.subarray(0, at), added, bytes.subarray(at)]);
  });

test("each line keeps its bytes, and only objects and arrays are JSON", async () => {
  const line = damaged.filter((bytes) => !bytes.includes("\n") && bytes.at(-1) !== 0x0d);
  const end = fc.constantFrom("\n", "\r\n", "\n\n", "\r\n \t\r\n");
  const rows = fc.array(fc.tuple(mark, line, end));
  const property = fc.property(rows, fc.boolean(), (lines, hasLastEnd) => {
    const parts = lines.flat().map((part) => Buffer.from(part));
    expect(split("lines", Buffer.concat(hasLastEnd ? parts : parts.slice(0, -1)))).toEqual(
      lines.map(([, value]) => ({ value, json: parses(value) && /^\s*[[{]/.test(String(value)) })),
    );
  });
  await fc.assert(property, runs);
});

test.each([0, 1000, 100_000])("a line with %i spaces is checked to its end", (count) => {
  const start = `[${" ".repeat(count)}`;
  expect(split("lines", `${start}]\n${start}}`).map(({ json }) => json)).toEqual([true, false]);
});

test("each element keeps its text and its digits, and a string is stored as text", async () => {
  const property = fc.property(mark, space, fc.array(jsonText), (start, gap, texts) => {
    expect(split("array", `${start}${gap}[${texts.join(`,${gap}`)}${gap}]`)).toEqual(
      texts.map((text) => {
        const json = !text.startsWith('"');
        return { value: Buffer.from(json ? text : (JSON.parse(text) as string)), json };
      }),
    );
  });
  await fc.assert(property, runs);
});

test("raw keeps any bytes, and array refuses exactly what isn't JSON", async () => {
  const property = fc.property(damaged, (value) => {
    expect(split("raw", value)).toEqual([{ value, json: parses(value) }]);
    expect(split("raw", value, "text/plain")).toEqual([{ value, json: false }]);
    if (parses(value))
      expect(split("array", value)).toHaveLength([JSON.parse(String(value))].flat().length);
    else expect(() => split("array", value)).toThrow(/JSON|UTF-8/);
  });
  await fc.assert(property, runs);
});

test.each([65, 100_000])(
  "JSON with %i levels is stored as text, or refused as an array",
  (depth) => {
    const value = nested(depth);
    for (const mode of ["raw", "lines"] as const)
      expect(split(mode, value).map((one) => [String(one.value), one.json])).toEqual([
        [value, false],
      ]);
    expect(() => split("array", value)).toThrow("deeper than 64");
  },
);

test.each(["lines", "array"] as const)("%s refuses UTF-16 by name", (mode) => {
  for (const text of ['\ufeff{"a":1}\r\n', '{"a":1}\r\n']) {
    expect(() => split(mode, Buffer.from(text, "utf16le"))).toThrow("UTF-16");
    expect(() => split(mode, Buffer.from(text, "utf16le").swap16())).toThrow("UTF-16");
  }
});

test("lines refuses CR line ends, but a line may contain a CR", () => {
  expect(() => split("lines", "a\rb\r")).toThrow("not CR");
  for (const type of ["text/csv; charset=utf-8", "text/tab-separated-values"])
    expect(() => split("lines", "a\rb", type)).toThrow("not CR");
  expect(split("lines", "a\rb\n").map(({ value }) => String(value))).toEqual(["a\rb"]);
});

test.each(["from Windows\r", "10 %\r20 %"])("lines takes the single event %j", (event) => {
  expect(split("lines", event)).toHaveLength(1);
});

test.each(["lines", "array"] as const)("%s refuses a compressed body by name", (mode) => {
  expect(() => split(mode, zstdCompressSync("[1]\n"))).toThrow("compressed with zstd");
});

test.each([
  ["lines", (count: number) => "1\n".repeat(count)],
  ["array", (count: number) => `[${"1,".repeat(count - 1)}1]`],
] as const)("%s may have 100 000 records", (mode, bodyOf) => {
  expect(split(mode, bodyOf(100_000))).toHaveLength(100_000);
  expect(() => split(mode, bodyOf(100_001))).toThrow("more than 100000 records");
});

test.each([
  ["lines", "\n".repeat(recordBytesMax)],
  ["lines", "{\n".repeat(100_000)],
  ["array", `[${"1,".repeat(99_999)}1]`],
  ["raw", `[${"1,".repeat(500_000)}1]`],
] as const)("a large body is split in many steps (%s)", (mode, body) => {
  const format = { mode, contentType: "application/json", recordBytesMax };
  expect([...splitBody(Buffer.from(body), format)].length).toBeGreaterThan(20);
});

test.each([
  ['{"n":1}{"n":2}', "--data-binary"],
  ['{"n":1} {"n":2}\r{"n":3}', "--data-binary"],
  ['{\n  "n": 1\n}\n', "body=array"],
  ['\ufeff[\r\n  {"n": "é"},\r\n  {"n": 2}\r\n]', "body=array"],
  ['{\n  "n": 1\n}\n{\n  "n": 2\n}\n', "body=array"],
])("lines refuses the mangled JSON %j", (body, remedy) => {
  expect(() => split("lines", body)).toThrow(remedy);
});

test.each(['{"cut":\n{"n":2}\n{"n"', '{"n":1}{"n":2}\n{"n":3}', "[INFO] a\n[WARN] b", "[1] [x]"])(
  "lines keeps the bad lines of %j as text",
  (body) => {
    expect(split("lines", body).map(({ value }) => String(value))).toEqual(body.split("\n"));
  },
);

test.each(["lines", "array"] as const)("%s refuses a form", (mode) => {
  expect(() => split(mode, "--a\r\n", "multipart/form-data; boundary=a")).toThrow("not -F");
});
