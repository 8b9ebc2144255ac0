/** Entries as frames: decoding returns what was encoded, and damage is never accepted. */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import type { Entry, Member } from "../../../src/raft/index.ts";
import {
  decodeEntries,
  decodeEntry,
  encodeEntries,
  frameOf,
  numberCommand,
  parseConfiguration,
} from "../../../src/replica/entry-frame.ts";
import { encodeAppends, encodeSettings } from "../../../src/state-machine/command.ts";
import { controlFrame, frameKinds } from "../../../src/storage/frame.ts";

const member: Member = { id: "n1", name: "é", rpcAddr: "127.0.0.1:1", httpAddr: "127.0.0.1:2" };
const noData = Buffer.alloc(0);

function commandAt(index: number, term: number, text = "a"): Entry {
  const records = encodeRecords([{ value: Buffer.from(text), key: "k" }]);
  const data = encodeAppends([{ log: 0, records, count: 1, expectedOffset: 4 }], 9);
  const entry: Entry = { index, term, kind: "command", data };
  numberCommand(entry);
  return entry;
}

function settingsAt(index: number): Entry {
  const data = encodeSettings({ clusterId: "c1", segmentBytes: 4096 }, 1);
  const entry: Entry = { index, term: 1, kind: "command", data };
  numberCommand(entry);
  return entry;
}

const entries: readonly Entry[] = [
  {
    index: 1,
    term: 1,
    kind: "configuration",
    configuration: { voters: [member], learners: [] },
    data: noData,
  },
  settingsAt(2),
  { index: 3, term: 2, kind: "noop", data: noData },
  commandAt(4, 2),
  commandAt(5, 2 ** 40, "x".repeat(5000)),
];

test("every kind of entry is decoded as it was encoded", () => {
  for (const entry of entries) {
    const frame = frameOf(entry);
    expect(decodeEntry(frame, 0)).toEqual({ entry, end: frame.length });
  }
});

test("consecutive entries are decoded in order", () => {
  expect(decodeEntries(Buffer.concat(encodeEntries(entries)))).toEqual(entries);
  expect(decodeEntries(noData)).toEqual([]);
});

test("a single changed bit makes the whole message invalid, unless it is in the padding", () => {
  const frames = Buffer.concat(encodeEntries(entries.slice(0, 4)));
  for (let position = 0; position < frames.length; position += 1) {
    const damaged = Buffer.from(frames);
    damaged.writeUInt8(damaged.readUInt8(position) ^ (1 << (position % 8)), position);
    const decoded = decodeEntries(damaged);
    // A changed bit in the padding of a frame has no effect.
    if (decoded !== undefined) expect(decoded).toEqual(entries.slice(0, 4));
  }
});

test("a message that is cut short is invalid, unless the cut is between two entries", () => {
  const frames = Buffer.concat(encodeEntries(entries.slice(0, 4)));
  const ends = new Set([0]);
  let end = 0;
  for (const frame of encodeEntries(entries.slice(0, 4))) ends.add((end += frame.length));
  for (let bytes = 0; bytes < frames.length; bytes += 1) {
    const decoded = decodeEntries(frames.subarray(0, bytes));
    expect(decoded === undefined, String(bytes)).toBe(!ends.has(bytes));
  }
});

test("refuses frames that aren't entries, even if they are intact", () => {
  for (const kind of [frameKinds.hardState, frameKinds.truncate, frameKinds.barrier]) {
    const frame = controlFrame(kind, { key: 1, term: 1 }, noData);
    expect(decodeEntries(frame)).toBeUndefined();
  }
});

test.each([
  ["not JSON", "{"],
  ["not an object", "[]"],
  ["empty", ""],
  ["null", "null"],
  ["without learners", '{"voters":[]}'],
  ["with a voter that isn't an object", '{"voters":[1],"learners":[]}'],
  [
    "with an invalid isStandby",
    '{"voters":[],"learners":[{"id":"n1","name":"n1","rpcAddr":"","httpAddr":"","isStandby":false}]}',
  ],
  ["with a voter without an address", '{"voters":[{"id":"n1","name":"n1"}],"learners":[]}'],
])("refuses an invalid configuration: %s", (_what, text) => {
  expect(parseConfiguration(text)).toBeUndefined();
  const frame = controlFrame(
    frameKinds.configuration,
    { key: 1, term: 1 },
    Buffer.from(text === "" ? " " : text),
  );
  expect(decodeEntries(frame)).toBeUndefined();
});
