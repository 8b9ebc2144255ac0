/** What the checksums of a state depend on, and what they must not depend on. */
import { expect, test } from "vitest";

import { finish } from "../../../src/common/work-budget.ts";
import { differing } from "../../../src/service/consistency-check/difference.ts";
import { digestOf } from "../../../src/state-machine/state-digest.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { noRows } from "../../../src/storage/checkpoint/rows.ts";

const differences = (...states: object[]): string[] =>
  differing(states.map((state) => finish(digestOf({ ...emptyCheckpoint, ...state })).tables));

test.each(Object.keys(noRows))("a nested field of a row of %s counts", (name) => {
  expect(differences({ [name]: [{ a: [{ b: 1 }] }] }, { [name]: [{ a: [{ b: 2 }] }] })).toEqual([
    name,
  ]);
});

test("the ends of logs and the counters count", () => {
  const named = (endOffset: number) => ({
    named: { logs: [{ row: { log: 7 }, state: { endOffset } }] },
  });
  expect(differences({}, { endOffset: 1 })).toEqual(["logs"]);
  expect(differences(named(33), named(45))).toEqual(["logs"]);
  expect(differences({ floors: { schedule: 1 } }, { floors: { schedule: 2 } })).toEqual([
    "counters",
  ]);
});

test("order, a trip through JSON, and what only one node has don't count", () => {
  const one = { cursors: [{ a: 1, b: -0, c: undefined }, { a: Infinity }] };
  const other = { cursors: [{ a: null }, { b: 0, a: 1 }] };
  const own = { raftFile: 3, formerClusterId: "c", segments: [{ isEvicted: true }] };
  expect(differences(one, { ...other, ...own })).toEqual([]);
});

test("a full table is summed in short steps", () => {
  const row = { log: 0, name: "a", rule: { everyMs: 1 }, record: "x".repeat(1000), nextMs: 1 };
  const schedules = Array.from({ length: 10_000 }, (_, schedule) => ({ ...row, schedule }));
  const steps = [...digestOf({ ...emptyCheckpoint, schedules })];
  expect([steps.length > 10_000, Math.max(...steps) < 10]).toEqual([true, true]);
});

test.each([
  ["bucket", { bucket: { cleanIndex: 1 } }],
  ["logs", { startOffset: 1 }],
  ["logs", { named: { defaultRetention: { keys: true } } }],
  ["counters", { named: { position: 1 } }],
  ["counters", { wipes: { index: 1 } }],
  ["counters", { timestampMs: 1 }],
  ["counters", { segmentBytes: 1 }],
])("the checksum %s covers %j", (name, other) => {
  expect(differences({ named: {} }, { named: {}, ...other })).toEqual([name]);
});
