/**
 * Whether a Raft log and a checkpoint fit together, tested right at the index where the checkpoint
 * ends.
 */
import { expect, test } from "vitest";

import {
  checkCovered,
  checkFollows,
  checkTerm,
  isOvertaken,
} from "../../../../src/storage/checkpoint/checkpoint-check.js";
import { DamageError } from "../../../../src/storage/damage.js";
import { EntryPlaces } from "../../../../src/storage/raft-log/entry-places.js";

const checkpoint = { appliedIndex: 10, appliedTerm: 3 };

/** A log with these entries, all of one term. */
function logOf(from: number, to: number, term = 3): EntryPlaces {
  const places = new EntryPlaces();
  for (let index = from; index <= to; index += 1) {
    places.set(index, { sequence: 1, position: 0, bytes: 8, term });
  }
  return places;
}

test("a log may start up to the entry after the checkpoint, but no later", () => {
  for (const from of [1, 10, 11]) checkFollows(logOf(from, 20), checkpoint);
  checkFollows(new EntryPlaces(), checkpoint);
  expect(() => {
    checkFollows(logOf(12, 20), checkpoint);
  }).toThrow("entries 11 to 11 are neither in the log nor in the checkpoint");
});

test("a log is void if it ends before the checkpoint, or has another entry at its end", () => {
  expect(isOvertaken(new EntryPlaces(), checkpoint)).toBe(false);
  for (const from of [1, 10, 11]) expect(isOvertaken(logOf(from, 20), checkpoint)).toBe(false);
  expect(isOvertaken(logOf(1, 10), checkpoint)).toBe(false);
  expect(isOvertaken(logOf(1, 9), checkpoint)).toBe(true);
  for (const from of [1, 10]) expect(isOvertaken(logOf(from, 20, 2), checkpoint)).toBe(true);
  expect(isOvertaken(logOf(11, 20, 4), checkpoint)).toBe(false);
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
