/** Exactly when a producer may be forgotten or lost, and when Kafka's sequences leave a gap. */
import { expect, test } from "vitest";

import {
  distance,
  epochSequences as epoch,
  sequenceAfter,
  wrapSequence as wrap,
} from "../../../src/state-machine/kafka/sequences.ts";
import { Producers } from "../../../src/state-machine/producers.ts";

const clock = { now: () => 0 };
const limits = { named: 2, clients: 2, keys: 2 };
const append = { sequence: 5, offset: 0, count: 2, timestampMs: 0 };

/** The producers are at the positions 10, 20 and so on. The second table has restarted. */
function tablesOf(ids: readonly string[], floor = 0): Producers[] {
  const table = new Producers([], clock, limits, floor);
  for (const [nth, id] of ids.entries()) table.note(id, append, 10 + 10 * nth);
  return [table, new Producers(table.states(), clock, limits, floor)];
}

test.each(["p/", "p12/~", "k12/"])("only a full list of %s makes a try suspect", (prefix) => {
  for (const table of tablesOf([..."abc"].map((name) => prefix + name))) {
    const suspects = (id: string, position = 99) =>
      [undefined, 0, 20, 21].filter((since) =>
        table.mayBeForgotten({ id, sequence: 9, since }, position),
      );
    for (const other of ["p/", "p12/~", "k12/"]) {
      expect(suspects(`${other}a`)).toEqual(other === prefix ? [0, 20] : []);
    }
    expect([suspects(`${prefix}b`), suspects(`${prefix}a`, 20)]).toEqual([[], [0]]);
    expect([4, 6].map((sequence) => table.mayHaveApplied({ id: `${prefix}b`, sequence }))).toEqual([
      true,
      false,
    ]);
  }
});

test.each([
  ["p/a", true],
  ["p/~a", true],
  ["k/a", false],
])("the floor makes %s suspect: %s", (id, isSuspect) => {
  for (const table of tablesOf([], 7)) {
    expect([6, 7].map((since) => table.mayBeForgotten({ id, sequence: 0, since }, 9))).toEqual([
      isSuspect,
      false,
    ]);
    expect(table.settlementOf({ id, sequence: 0 })).toBe(isSuspect ? "uncertain" : "open");
  }
});

test("both lists of format 3 know that the old list has just forgotten a producer", () => {
  const table = new Producers([], clock, limits);
  for (const [nth, id] of ["p/a", "p/b", "p/~c"].entries()) table.note(id, append, nth);
  table.separateClients();
  for (const id of ["p/a", "p/~a"])
    expect(table.settlementOf({ id, sequence: 5 })).toBe("uncertain");
});

test.each([
  [5, 7, false],
  [5, 8, true],
  [5, 6, true],
  [5, epoch, false],
  [5, epoch + 7, true],
  [wrap - 1, 1, false],
  [wrap - 1, 0, true],
  [wrap - 2, 0, false],
  [wrap - 3, 0, false],
  [wrap - 3, 1, true],
  [wrap - 4, 0, true],
])("after two records at %i, the sequence %i leaves a gap: %s", (last, sequence, isGap) => {
  const table = new Producers([{ id: "q/1", appends: [{ ...append, sequence: last }] }], clock);
  const next = { id: "q/1", sequence, digest: 1 };
  expect([table.find(next), table.leavesGap(next, () => true)]).toEqual(["new", isGap]);
  expect(table.leavesGap({ ...next, maySkip: true }, () => false)).toBe(false);
});

test("sequences wrap within their epoch", () => {
  expect(sequenceAfter(epoch + wrap - 1, 3)).toBe(epoch + 2);
  const targets = [1, epoch + wrap - 1, epoch + 3, 2 * epoch];
  expect(targets.map((to) => distance({ from: epoch + 1, to }))).toEqual([
    -Infinity,
    -2,
    2,
    Infinity,
  ]);
});

test("a producer of Kafka is excused only by its own deleted log, or by a later restore", () => {
  for (const table of tablesOf(["q12/7"])) {
    const ids = ["q12/7", "q13/7", "q13/8"];
    const excused = (gone: number) =>
      ids.filter((id) => table.standingOf(id, (log) => log === gone).mayBeForgotten);
    expect([12, 1].map(excused)).toEqual([["q13/7"], []]);
    const lost = (at?: number) =>
      ids.filter((id) => table.standingOf(id, () => false, at).mayBeLost);
    expect([undefined, 10, 11].map(lost)).toEqual([[], ids.slice(1), ids]);
  }
});

test.each([undefined, 1])("with the digest %s, Kafka's newest append is a repeat", (digest) => {
  for (const table of tablesOf(["q/1"])) {
    expect([4, 5].map((sequence) => table.find({ id: "q/1", sequence, digest }))).toEqual([
      "too-old",
      append,
    ]);
    expect(
      [7, 8].map((sequence) => table.leavesGap({ id: "q/1", sequence, digest }, () => false)),
    ).toEqual([false, true]);
  }
});
