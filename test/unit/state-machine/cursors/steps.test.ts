/** When an append may move a cursor, and which fault it gets if it may not. */
import { expect, test } from "vitest";

import { CursorTable } from "../../../../src/state-machine/cursors/table.ts";
import type { CursorStep } from "../../../../src/state-machine/cursors/table.ts";

const endOffset = 50;

/**
 * Cursor 1 has no holder. Cursor 2 was claimed, released and claimed again. Both are at offset 20.
 */
function tableOf(): CursorTable {
  const table = new CursorTable({ cursors: [] }, (log) => (log === 0 ? endOffset : undefined));
  for (const name of ["free", "claimed"]) {
    table.apply({ type: "create", log: 0, name, offset: 20 }, 1);
  }
  table.apply({ type: "claim", cursor: 2, holder: "old", epoch: 0 }, 1);
  table.apply({ type: "release", cursor: 2, epoch: 1 }, 1);
  table.apply({ type: "claim", cursor: 2, holder: "new", epoch: 2 }, 1);
  return table;
}

const free = { cursor: 1, from: 20, to: 21, epoch: 0 };
const claimed = { cursor: 2, from: 20, to: 21, epoch: 3 };

const cases: readonly (readonly [string, CursorStep, string])[] = [
  ["from where it stands", free, "may move"],
  ["to the end of the log", { ...free, to: endOffset }, "may move"],
  ["beyond the end of the log", { ...free, to: endOffset + 1 }, "beyond-end"],
  ["from a record that is done", { ...free, from: 19 }, "has moved"],
  ["after it was set back", { ...free, from: 30, to: 31 }, "has moved"],
  ["that doesn't exist", { ...free, cursor: 3 }, "unknown"],
  ["with its newest claim", claimed, "may move"],
  ["with a claim that was released", { ...claimed, epoch: 1 }, "taken"],
  ["without a claim although it has a holder", { ...claimed, epoch: 0 }, "taken"],
  ["with a claim although it has no holder", { ...free, epoch: 1 }, "taken"],
];

test.each(cases)("says whether an append may move a cursor %s", (_, step, expected) => {
  const answer = tableOf().faultOf(step);
  expect(answer === undefined ? "may move" : (answer.fault ?? "has moved")).toBe(expected);
});
