/** `consume --json | produce --records`: every record reads back, and bad lines are named. */
import { PassThrough, Readable } from "node:stream";

import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { contentOfLine, lineOf } from "../../../../src/cli/proglog/records/record-line.ts";
import { checkDetails, wholeContentOf } from "../../../../src/common/api/whole-record.ts";
import { present } from "../../../../src/common/assert.ts";
import { decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import { systemBudget } from "../../../../src/common/system.ts";
import { decodeRecords, readBatchHeader } from "../../../../src/kafka/records/batch-decoder.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { drained } from "../../../support/drained.ts";
import { batchOf } from "../../../support/kafka-batches.ts";
import { surroundingsOf } from "./run-with.ts";
import type { Ended } from "./run-with.ts";

let cluster: TestCluster;
let logCount = 0;

beforeAll(async () => {
  cluster = await TestCluster.start();
});
afterAll(async () => cluster.close());

/** Uses only a follower, which has to relay the appends. */
async function run(line: string, chunks: readonly Buffer[] = []): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough({ highWaterMark: 2 ** 26 });
  const servers = [`${cluster.followers()[0]?.name ?? ""}:8400`];
  const code = await runProglog(line.split(" "), {
    ...surroundingsOf(cluster.client({ servers, discovery: false }), complaints, stdout),
    stdin: Readable.from(chunks),
  });
  return { code, complaints, printed: drained(stdout) };
}

/** Imports into a new log, and exports that log again, without offsets and times. */
async function imported(...chunks: readonly Buffer[]): Promise<Ended & { lines: string }> {
  logCount += 1;
  await run(`logs create log${logCount}`);
  const ended = await run(`produce --records --log log${logCount}`, chunks);
  return { ...ended, lines: unplaced((await run(`consume --json --log log${logCount}`)).printed) };
}

function unplaced(lines: string): string {
  return lines.replace(/^\{"offset":\d+,/gm, "{").replace(/,"timestamp":"[^"]{24}"/g, "");
}

const text = fc.oneof(
  fc.string({ unit: "binary", maxLength: 6 }),
  fc.constantFrom("", "a", "__proto__", "\ufeff", "\r\n", "null", '"', "\\"),
);
const utf8 = text.map((one) => Buffer.from(one));
const bytes = fc.oneof(
  utf8,
  fc.uint8Array({ maxLength: 8 }).map((one) => Buffer.from(one)),
);
const jsonText = fc.oneof(
  fc
    .tuple(fc.jsonValue(), fc.constantFrom("", " ", "\t"))
    .map(([value, space]) => JSON.stringify(value, undefined, space)),
  fc.constantFrom(
    " 1.0\n",
    "12345678901234567890",
    '"\\u0061\\ud800"',
    '{"a":1,"a":{"message":2}}',
  ),
  fc.integer({ min: 63, max: 66 }).map((depth) => "[ ".repeat(depth) + "]".repeat(depth)),
);
// An object would sort the names that are integers.
const name = text.filter((one) => !/^\d+$/.test(one));
const native = fc
  .record(
    {
      value: fc.oneof(
        bytes,
        jsonText.map((one) => Buffer.from(one)),
      ),
      json: fc.boolean(),
      key: text,
      headers: fc.dictionary(name, text, { minKeys: 1, maxKeys: 3 }),
    },
    { requiredKeys: ["value"] },
  )
  .map(async (content) => encodeRecords([content]));
const fromKafka = fc
  .record({
    timeMs: fc.oneof(fc.constantFrom(-1, 0), fc.maxSafeNat()),
    key: fc.option(bytes),
    value: fc.option(bytes),
    headers: fc.array(
      fc.tuple(
        name.map((one) => Buffer.from(one)),
        fc.option(bytes),
      ),
      { maxLength: 4 },
    ),
  })
  .map(async (record) => {
    const batch = batchOf([record]);
    const terms = { keepsTime: true, bytesMax: 2 ** 20, lane: systemBudget.lane("kafka-produce") };
    return decodeRecords(batch, readBatchHeader(batch), terms);
  });
const stored = fc.oneof(native, fromKafka);

function exported(records: Buffer): string {
  const [record] = decodeBatch({ offset: 7, count: 1, timestampMs: 0, records });
  return lineOf(present(record, "there is a record"), 3);
}

test("the line of any record reads back as the same stored bytes", async () => {
  const property = fc.property(stored, async (encoding) => {
    const records = await encoding;
    const line = exported(records);
    expect(line).not.toMatch(/[\r\n]/);
    const content = present(contentOfLine(line), "the line is a record");
    expect(encodeRecords([content]).toString("hex"), line).toBe(records.toString("hex"));
  });
  await fc.assert(property, { seed: 47, numRuns: 1500 });
});

test("random records, Kafka's among them, are the same after an import and an export", async () => {
  const records = await Promise.all(await fc.sample(stored, { seed: 48, numRuns: 500 }));
  const file = records.map((one) => `${exported(one)}\n`).join("");
  const { code, complaints, lines } = await imported(Buffer.from(file));
  expect([code, complaints]).toEqual([0, ["500 records are in the log, at offsets 0 to 499."]]);
  expect(lines).toBe(unplaced(file).replaceAll(',"partition":3}\n', "}\n"));
});

const two = '{"message":"ü👍"}\n{"message":[1.0],"key":"k"}\n';
const windows = `\ufeff${two.replaceAll("\n", "\r\n")}`;

test.each([
  ["no last line break", Buffer.from(two.trim())],
  ["blank lines", Buffer.from(`\n \n${two.replaceAll("\n", "\n\n")}`)],
  ["lines of progress", Buffer.from(`{"next":5}\n${two}{"next":9}\n`)],
  ["the mark and the line ends of Windows", Buffer.from(windows)],
  ["UTF-16", Buffer.from(windows, "utf16le")],
  ["UTF-16 with the high byte first", Buffer.from(windows, "utf16le").swap16()],
])("a file may have %s, however it arrives", async (_what, file) => {
  for (const chunks of [[file], [...file].map((byte) => Buffer.of(byte))]) {
    expect(await imported(...chunks)).toMatchObject({ code: exitCodes.done, lines: two });
  }
});

test.each([
  ['{"message":"cut', "isn't JSON"],
  ['[{"message":1}]', "jq -c"],
  ['{"value":"x"}', 'no field "value"'],
  ['{"key":"k"}', 'no field "message"'],
  ['{"message":"x","key":7}', '"key" needs strings'],
  [`{"message":"x","key":"${"k".repeat(65_536)}"}`, "65535 bytes"],
  ['{"message":"x","headers":{"a":1}}', '"headers" needs strings'],
  ['{"message":"x!","encoding":"base64"}', "isn't base64"],
  ['{"message":"x","isNull":true}', "empty"],
  ['{"message":"x","producedAtMs":1.5}', "milliseconds"],
  ['{"message":"x","headers":{"a":"2"},"headerList":[{"name":"a","value":"1"}]}', "differ"],
  ['{"message":"\xe9"}', "UTF-8"],
])("a bad line ends the import, and the message says what was appended: %#", async (bad, why) => {
  const input = [Buffer.from(`${two}\n`), Buffer.from(`${bad}\n{"message":1}\n`, "latin1")];
  const { code, complaints, lines } = await imported(...input);
  expect([code, lines]).toEqual([exitCodes.couldNot, two]);
  const told = /^Line 4: .* 2 records are in the log, at offsets 0 to 1; nothing from line 4 on/;
  expect(complaints).toEqual([expect.stringMatching(told)]);
  expect(complaints[0]).toContain(why);
});

test("UTF-16 without a mark is refused, however it arrives", async () => {
  const file = Buffer.from(two, "utf16le");
  for (const chunks of [[file], [...file].map((byte) => Buffer.of(byte))]) {
    expect(await imported(...chunks)).toMatchObject({
      code: exitCodes.couldNot,
      complaints: [expect.stringContaining("byte-order mark")],
      lines: "",
    });
  }
});

test("a message that was edited counts, and not the text that it was stored as", async () => {
  const { lines } = await imported(Buffer.from('{"message":[2],"jsonText":"[ 1 ]"}'));
  expect(lines).toBe('{"message":[2]}\n');
});

test.each(["--key k", "--header a=1", "--delay 1s", "--value-json", "file.jsonl"])(
  "--records can't be combined with %s",
  async (flags) => {
    expect(await run(`produce --records ${flags}`)).toHaveProperty("code", exitCodes.usage);
  },
);

test.each([
  [{ producedAtMs: -1 }, "milliseconds"],
  [{ producedAtMs: 2 ** 53 }, "milliseconds"],
  [{ headerList: Array.from({ length: 1025 }, () => ({ name: "a", value: null })) }, "1024"],
])("a node refuses details that no Kafka producer can send: %#", (details, why) => {
  const records = encodeRecords([wholeContentOf({ value: Buffer.alloc(1), key: "k", ...details })]);
  expect(() => checkDetails(records)).toThrow(why);
});

test("a value that is nested too deeply is marked as unparsed only once", () => {
  const value = Buffer.from("[".repeat(65) + "]".repeat(65));
  const line = lineOf({ offset: 0, timestampMs: 0, value, json: true }, undefined);
  expect(line.match(/"unparsed":true/g)).toHaveLength(1);
});
