/** The checkpoint on its way between nodes: it arrives unchanged, or is refused. */
import { expect, test } from "vitest";

import {
  CheckpointReader,
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../../src/storage/checkpoint/checkpoint-text.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";

const checkpoint: Checkpoint = {
  appliedIndex: 12,
  appliedTerm: 3,
  configurationIndex: 1,
  configuration: '{"voters":[],"learners":[]}',
  startOffset: 2,
  endOffset: 7,
  timestampMs: 99,
  segmentBytes: 4096,
  producers: [{ id: "p/a", appends: [{ sequence: 1, offset: 2, count: 1, timestampMs: 3 }] }],
  ...{
    cursors: [],
    queues: [],
    workers: [],
    keyPages: [],
    jobPages: [],
    outcomes: [],
    groups: [],
    groupMembers: [],
  },
  schedules: [],
  compactions: [],
  erasures: [],
  retired: [],
  clusterId: "c1",
  segments: [{ log: 0, baseOffset: 0, endOffset: 7, bytes: 640, checksum: 5 }],
};

test("a checkpoint is decoded as it was encoded", () => {
  expect(decodeCheckpoint(encodeCheckpoint(checkpoint))).toEqual(checkpoint);
});

test.each([
  ["an index below zero", { appliedIndex: -1 }],
  ["a term that isn't an integer", { appliedTerm: 1.5 }],
  ["an end that isn't a safe integer", { endOffset: 2 ** 60 }],
  ["a start below zero", { startOffset: -1 }],
  ["a configuration that isn't a text", { configuration: 5 }],
  ["no segments", { segments: undefined }],
  ["a segment that isn't an object", { segments: [null] }],
  ["a segment without a checksum", { segments: [{ baseOffset: 0, endOffset: 7, bytes: 640 }] }],
])("refuses a checkpoint with %s", (_what, fields) => {
  const bytes = Buffer.from(JSON.stringify({ ...checkpoint, producers: [], ...fields }));
  expect(decodeCheckpoint(bytes)).toBeUndefined();
});

test("refuses bytes that aren't a checkpoint", () => {
  for (const text of ["", "null", "[]", "{", "7"]) {
    expect(decodeCheckpoint(Buffer.from(text))).toBeUndefined();
  }
});

test("a checkpoint without a start offset starts with its first segment", () => {
  const { startOffset: _start, ...older } = checkpoint;
  const bytes = Buffer.from(JSON.stringify({ ...older, producers: [] }));
  expect(decodeCheckpoint(bytes)).toMatchObject({ startOffset: 0, endOffset: 7 });
  const segments = [{ ...checkpoint.segments[0], baseOffset: 3 }];
  const restored = Buffer.from(JSON.stringify({ ...older, producers: [], segments }));
  expect(decodeCheckpoint(restored)).toMatchObject({ startOffset: 3 });
});

const row = { log: 1, name: "orders", retentionBytes: 0, retentionMs: 5, keys: true };
const ref = { log: 1, baseOffset: 0, endOffset: 4, bytes: 320, checksum: 2 ** 32 - 1 };
const state = { startOffset: 0, endOffset: 4, segments: [ref] };
const cursor = { cursor: 1, log: 0, name: "till", offset: 0, epoch: 0, holder: "", movedMs: 0 };
const floors = { epoch: 3, position: 4, queue: 5 };
const named = {
  ...{ nextLog: 2, position: 11, defaultRetention: { retentionMs: 0 } },
  ...{ logs: [{ row, state }], nextCursor: 2 },
};

test("named logs, cursors and the positions of producers arrive unchanged, even if they are 0", () => {
  const appends = [
    { sequence: 0, offset: 0, count: 0, timestampMs: 0 },
    { sequence: 1, offset: 2, count: 3, timestampMs: 4 },
  ];
  const producers = [
    { id: "p/a", position: 0, appends },
    { id: "p/b", position: 9, appends },
    { id: "p/c", appends },
  ];
  const full = { ...checkpoint, named, producers, cursors: [cursor] };
  for (const one of [full, { ...full, floors }]) {
    expect(decodeCheckpoint(encodeCheckpoint(one))).toStrictEqual(one);
  }
});

test("refuses a checkpoint in which any field that a node relies on is missing", () => {
  const text = encodeCheckpoint({ ...checkpoint, named, cursors: [cursor] }).toString();
  const accepted: string[] = [];
  for (const { 1: name = "", index } of text.matchAll(/"(\w+)":/g)) {
    const renamed = `${text.slice(0, index + 1)}_${text.slice(index + 1)}`;
    if (decodeCheckpoint(Buffer.from(renamed)) !== undefined) accepted.push(name);
  }
  // The optional fields: of the checkpoint, of the default log, of a named log and of a segment.
  expect(accepted).toEqual(["startOffset", "named", "retentionMs", "keys", "log"]);
});

test.each([
  ["no id", [7, [1, 2, 3, 4]]],
  ["no append", ["p/a", 5]],
  ["a short append", ["p/a", [1, 2, 3, 4], [1, 2, 3]]],
  ["an offset below zero", ["p/a", [1, -2, 3, 4]]],
])("refuses a checkpoint with a producer that has %s", (_what, producer) => {
  const producers = [["p/b", [1, 2, 3, 4]], producer];
  expect(
    decodeCheckpoint(Buffer.from(JSON.stringify({ ...checkpoint, producers }))),
  ).toBeUndefined();
});

test("format 3 has its rows in short lines, which may arrive cut anywhere", () => {
  const cursors = Array.from({ length: 5000 }, (_, at) => ({ ...cursor, cursor: at, name: "ä\n" }));
  const large = { ...checkpoint, named, floors, cursors };
  const bytes = encodeCheckpoint(large);
  const lines = bytes.toString().split("\n");
  expect(lines.length).toBeGreaterThan(3);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThan(200_000);
  const reader = new CheckpointReader();
  for (let at = 0; at < bytes.length; at += 997)
    Array.from(reader.add(bytes.subarray(at, at + 997)));
  const steps = reader.finish();
  steps.next();
  expect(steps.next().value).toEqual(large);
  expect(decodeCheckpoint(Buffer.from(lines.slice(0, -1).join("\n")))).toBeUndefined();
});

test("older formats are one text, in the form that their releases read", () => {
  const text = encodeCheckpoint({ ...checkpoint, named, cursors: [cursor] }).toString();
  const { cursors: _, queues: _1, workers: _2, jobPages: _3, ...newer } = checkpoint;
  const { groups: _4, groupMembers: _5, schedules: _6, keyPages: _11, ...older } = newer;
  const { compactions: _7, erasures: _8, retired: _9, outcomes: _10, ...rest } = older;
  expect(JSON.parse(text)).toEqual({
    ...rest,
    segments: [{ baseOffset: 0, endOffset: 7, bytes: 640, checksum: 5 }],
    producers: [["p/a", [1, 2, 1, 3]]],
    named: { ...named, cursors: [cursor] },
  });
});
