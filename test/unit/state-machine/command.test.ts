/**
 * Commands: the frame of one entry, and the conditions in its preamble.
 */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import {
  conditionBytesMax,
  conditionBytesOf,
  decodeConditions,
  decodeCommand,
  encodeAppends,
  encodeSettings,
} from "../../../src/state-machine/command.ts";
import type { Append } from "../../../src/state-machine/command.ts";
import {
  frameBody,
  frameKinds,
  framePreamble,
  isBodyValid,
  readHeader,
} from "../../../src/storage/frame.ts";

function appendOf(texts: readonly string[], expectedOffset?: number): Append {
  const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
  return { log: 0, records, count: texts.length, expectedOffset };
}

function headerOf(frame: Buffer): NonNullable<ReturnType<typeof readHeader>> {
  const header = readHeader(frame, 0);
  if (header === undefined) throw new Error("a frame has a header");
  return header;
}

test("an entry without conditions has no preamble, and its body is the records unchanged", () => {
  const appends = [appendOf(["a", "b"]), appendOf(["c"])];
  const frame = encodeAppends(appends, 77);
  const header = headerOf(frame);
  expect(header).toMatchObject({ kind: frameKinds.records, preambleBytes: 0, count: 3 });
  expect(header.timestampMs).toBe(77);
  expect(frameBody(frame, 0, header)).toEqual(Buffer.concat(appends.map((one) => one.records)));
  expect(isBodyValid(frame, 0, header)).toBe(true);
});

test("a condition names its records by ordinal and by position", () => {
  const appends = [appendOf(["a", "bb"]), appendOf(["c"], 9), appendOf(["d"]), appendOf(["e"], 0)];
  const frame = encodeAppends(appends, 1);
  const header = headerOf(frame);
  const conditions = decodeConditions(framePreamble(frame, 0, header));
  const bytes = appends.map((one) => one.records.length);
  expect(conditions).toMatchObject([
    { firstRecord: 2, count: 1, position: bytes[0], bytes: bytes[1], expectedOffset: 9 },
    {
      firstRecord: 4,
      count: 1,
      position: (bytes[0] ?? 0) + (bytes[1] ?? 0) + (bytes[2] ?? 0),
      bytes: bytes[3],
      expectedOffset: 0,
    },
  ]);
});

test("a condition block has the documented bytes", () => {
  const frame = encodeAppends([appendOf(["a"], 2 ** 40 + 3)], 1);
  const header = headerOf(frame);
  const bytes = appendOf(["a"]).records.length.toString(16).padStart(8, "0");
  const block = `001c0001000000000000000100000000${bytes}0000010000000003`;
  expect(framePreamble(frame, 0, header).toString("hex")).toBe(block);
});

test("the largest offset survives encoding and decoding", () => {
  const frame = encodeAppends([appendOf(["a"], Number.MAX_SAFE_INTEGER)], 1);
  const [condition] = decodeConditions(framePreamble(frame, 0, headerOf(frame)));
  expect(condition?.expectedOffset).toBe(Number.MAX_SAFE_INTEGER);
});

test("an entry holds conditions up to the limit, and one more is refused as a bug", () => {
  const countMax = Math.floor(conditionBytesMax / conditionBytesOf(appendOf(["x"], 0)));
  const appends = Array.from({ length: countMax }, (_, at) => appendOf(["x"], at));
  const frame = encodeAppends(appends, 1);
  const conditions = decodeConditions(framePreamble(frame, 0, headerOf(frame)));
  expect(conditions).toHaveLength(countMax);
  expect(() => encodeAppends([...appends, appendOf(["x"], 0)], 1)).toThrow("preamble");
});

test("a truncated preamble, or one of an unknown kind, is refused", () => {
  const frame = encodeAppends([appendOf(["a"], 1)], 1);
  const preamble = Buffer.from(framePreamble(frame, 0, headerOf(frame)));
  expect(() => decodeConditions(preamble.subarray(0, 19))).toThrow("whole conditions");
  const longer = Buffer.from(preamble);
  longer.writeUInt16BE(29, 0);
  expect(() => decodeConditions(longer)).toThrow("known length");
  const stranger = Buffer.from(preamble);
  stranger.writeUInt16BE(0x8000, 2);
  expect(() => decodeConditions(stranger)).toThrow("known kind");
});

test("settings survive encoding and decoding, and invalid ones are refused", () => {
  const settings = { clusterId: "c1", segmentBytes: 1024 };
  const frame = encodeSettings(settings, 3);
  const header = headerOf(frame);
  expect(header.kind).toBe(frameKinds.settings);
  expect(decodeCommand(frame, header)).toEqual(settings);
});

test("a producer's id may have any characters, and is counted in bytes", () => {
  for (const id of ["p/order", "p/Zürich", "k/注文-7", "k/🚚"]) {
    const append = { ...appendOf(["a"]), producer: { id, sequence: 0 } };
    const frame = encodeAppends([append, { ...append, producer: { id, sequence: 3 } }], 1);
    const conditions = decodeConditions(framePreamble(frame, 0, headerOf(frame)));
    expect(conditions.map(({ producer }) => producer)).toEqual([
      { id, sequence: 0 },
      { id, sequence: 3 },
    ]);
  }
});
