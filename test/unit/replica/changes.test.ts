/** Changes of the members, transfers and trims: each gets one answer, and the right one. */
import { beforeEach, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { Changes } from "../../../src/replica/changes.ts";
import { manualClock } from "../storage/simulated.ts";
import type { ManualClock } from "../storage/simulated.ts";

let clock: ManualClock;
let changes: Changes;
/** `name result` for each answer, in order. */
let answers: string[];

beforeEach(() => {
  clock = manualClock();
  changes = new Changes(clock);
  answers = [];
});

function add(name: string): number {
  return changes.add((result) => {
    answers.push(`${name} ${result instanceof ProglogError ? codeOf(result) : "done"}`);
  });
}

function codeOf({ code, outcome }: ProglogError): string {
  return `${code} ${String(outcome)}`;
}

/** A change that is in the log. */
function placed(name: string, index: number, term = 1): void {
  changes.accepted(add(name), index, term);
}

test("a change succeeds when its own entry is applied, and fails if another one is", () => {
  placed("own", 5);
  placed("other", 6);
  changes.applied(4, 1);
  expect(answers).toEqual([]);
  changes.applied(5, 1);
  changes.applied(6, 2);
  expect(answers).toEqual(["own done", "other no-leader not_applied"]);
  changes.applied(5, 1);
  changes.close();
  expect(answers).toHaveLength(2);
});

test("the outcome is unknown for a change whose entry was cut and replaced by another one on this node", () => {
  placed("cut", 5, 1);
  placed("new", 5, 3);
  expect(answers).toEqual(["cut outcome-unknown unknown"]);
  changes.applied(5, 3);
  expect(answers).toEqual(["cut outcome-unknown unknown", "new done"]);
});

test("a snapshot makes outcomes up to its index unknown, and later ones are still awaited", () => {
  for (const index of [4, 5, 6]) placed(String(index), index);
  changes.overtaken(5);
  expect(answers).toEqual(["4 outcome-unknown unknown", "5 outcome-unknown unknown"]);
  changes.applied(6, 1);
  expect(answers.at(-1)).toBe("6 done");
});

test("a change in the log waits for ten seconds, or for a short grace period once leadership is lost", () => {
  placed("first", 5);
  clock.advance(9999);
  changes.expire();
  expect(answers).toEqual([]);
  placed("second", 6);
  clock.advance(1);
  changes.expire();
  expect(answers).toEqual(["first outcome-unknown unknown"]);
  changes.leadershipLost(200);
  clock.advance(199);
  changes.expire();
  expect(answers).toHaveLength(1);
  clock.advance(1);
  changes.expire();
  expect(answers.at(-1)).toBe("second outcome-unknown unknown");
});

test("a lost leadership never makes a change wait longer", () => {
  placed("change", 5);
  clock.advance(9900);
  changes.leadershipLost(5000);
  clock.advance(100);
  changes.expire();
  expect(answers).toEqual(["change outcome-unknown unknown"]);
});

test("a stop answers every request, and none twice", () => {
  placed("change", 5);
  add("transfer");
  changes.close();
  changes.close();
  expect(answers).toEqual(["change outcome-unknown unknown", "transfer outcome-unknown unknown"]);
});
