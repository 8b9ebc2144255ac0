/**
 * Whether a Raft log and a checkpoint fit together, tested right at the index where the checkpoint
 * ends.
 */
import { expect, test } from "vitest";

import {
  checkCovered,
  checkFollows,
  checkHolds,
  checkTerm,
  isReplacedBySnapshot,
} from "../../../../src/storage/checkpoint/checkpoint-check.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { EntryLocations } from "../../../../src/storage/raft-log/entry-locations.ts";

const checkpoint = { appliedIndex: 10, appliedTerm: 3 };

/** A log with these entries, all of one term. */
function logOf(from: number, to: number, term = 3): EntryLocations {
  const places = new EntryLocations();
  for (let index = from; index <= to; index += 1) {
    places.set(index, { sequence: 1, position: 0, bytes: 8, term });
  }
  return places;
}

test("a log may start up to the entry after the checkpoint, but no later", () => {
  for (const from of [1, 10, 11]) checkFollows(logOf(from, 20), checkpoint);
  checkFollows(new EntryLocations(), checkpoint);
  expect(() => {
    checkFollows(logOf(12, 20), checkpoint);
  }).toThrow("entries 11 to 11 are neither in the log nor in the checkpoint");
});

test("a log is void if it ends before the checkpoint, or has another entry at its end", () => {
  expect(isReplacedBySnapshot(new EntryLocations(), checkpoint)).toBe(false);
  for (const from of [1, 10, 11])
    expect(isReplacedBySnapshot(logOf(from, 20), checkpoint)).toBe(false);
  expect(isReplacedBySnapshot(logOf(1, 10), checkpoint)).toBe(false);
  expect(isReplacedBySnapshot(logOf(1, 9), checkpoint)).toBe(true);
  for (const from of [1, 10])
    expect(isReplacedBySnapshot(logOf(from, 20, 2), checkpoint)).toBe(true);
  expect(isReplacedBySnapshot(logOf(11, 20, 4), checkpoint)).toBe(false);
});

test("refuses a term older than the checkpoint's, and a checkpoint older than the log needs", () => {
  checkTerm(3, checkpoint);
  checkCovered(10, checkpoint);
  expect(() => {
    checkTerm(2, checkpoint);
  }).toThrow(DamageError);
  expect(() => {
    checkCovered(11, checkpoint);
  }).toThrow(DamageError);
});

test("only a snapshot, and no checkpoint of the node itself, may be ahead of its log", () => {
  const own = { ...emptyCheckpoint, ...checkpoint, raftFile: 1 };
  for (const log of [logOf(1, 9), logOf(1, 20, 2)]) {
    checkHolds(log, { ...own, raftFile: undefined });
    expect(() => checkHolds(log, own)).toThrow("01.raft at 0: entry 10 is missing");
  }
  for (const log of [logOf(1, 10), logOf(11, 20), new EntryLocations()]) checkHolds(log, own);
});
