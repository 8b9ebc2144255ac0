/**
 * The memory of producers: what it keeps and forgets depends only on the log.
 */
import { expect, test } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import {
  Producers,
  appendCountMax,
  certaintyMs,
  idIn,
  producerCountMax,
} from "../../../src/state-machine/producers.ts";
import type { ProducerRow } from "../../../src/storage/checkpoint/rows.ts";

let offset = 0;

function note(producers: Producers, id: string, sequence: number, timestampMs = 0): number {
  offset += 1;
  producers.note(id, { sequence, offset, count: 1, timestampMs });
  return offset;
}

test("a repeated append is found at its offset, and one after a gap is new", () => {
  const producers = new Producers([], systemClock);
  const first = note(producers, "a", 4);
  expect(producers.find({ id: "a", sequence: 4 })).toMatchObject({ offset: first });
  expect(producers.find({ id: "a", sequence: 9 })).toBe("new");
  expect(producers.find({ id: "b", sequence: 4 })).toBe("new");
});

test("a sequence below the remembered ones is too old, even if it was never used", () => {
  const producers = new Producers([], systemClock);
  for (let sequence = 1; sequence <= appendCountMax + 1; sequence += 1) {
    note(producers, "a", sequence * 2);
  }
  expect(producers.find({ id: "a", sequence: 2 })).toBe("too-old");
  expect(producers.find({ id: "a", sequence: 5 })).toBe("too-old");
  expect(producers.find({ id: "a", sequence: 4 })).toMatchObject({ sequence: 4 });
});

test("the producer whose last append is oldest is forgotten when there are too many", () => {
  const producers = new Producers([], systemClock);
  note(producers, "a", 1);
  note(producers, "b", 1);
  note(producers, "a", 2);
  for (let at = 0; at < producerCountMax - 1; at += 1) note(producers, `c${String(at)}`, 1);
  expect(producers.states()).toHaveLength(producerCountMax);
  expect(producers.find({ id: "b", sequence: 1 })).toBe("new");
  expect(producers.find({ id: "a", sequence: 1 })).toMatchObject({ sequence: 1 });
});

test("no producer is forgotten because of a timestamp from a clock that is far ahead", () => {
  const producers = new Producers([], systemClock);
  note(producers, "a", 1, 1000);
  note(producers, "b", 1, 1000 + 365 * 24 * 3_600_000);
  expect(producers.find({ id: "a", sequence: 1 })).toMatchObject({ sequence: 1 });
});

test("keys never push out a producer, and producers never push out a key", () => {
  const producers = new Producers([], systemClock);
  note(producers, "p/a", 1);
  for (let at = 0; at <= 32_768; at += 1) note(producers, `k/${String(at)}`, 0);
  expect(producers.find({ id: "p/a", sequence: 1 })).toMatchObject({ sequence: 1 });
  expect(producers.find({ id: "k/0", sequence: 0 })).toBe("new");
  for (let at = 0; at <= producerCountMax; at += 1) note(producers, `p/${String(at)}`, 1);
  expect(producers.find({ id: "k/1", sequence: 0 })).toMatchObject({ sequence: 0 });
  expect(producers.find({ id: "p/a", sequence: 1 })).toBe("new");
});

test("an append that isn't found is uncertain while other producers are being forgotten quickly", () => {
  let nowMs = 5000;
  const clock = { now: () => nowMs };
  const producers = new Producers([], clock);
  note(producers, "p/mine", 1);
  for (let at = 0; at < producerCountMax; at += 1) note(producers, `p/${String(at)}`, 1);
  expect(producers.settlementOf({ id: "p/mine", sequence: 1 })).toBe("uncertain");
  expect(producers.settlementOf({ id: "p/7", sequence: 2 })).toBe("open");
  expect(producers.settlementOf({ id: "k/x", sequence: 0 })).toBe("open");
  // Neither a leader whose clock is a day ahead nor a restart makes the answer certain.
  note(producers, "p/next", 1, 24 * 3_600_000);
  expect(producers.settlementOf({ id: "p/mine", sequence: 1 })).toBe("uncertain");
  nowMs += certaintyMs;
  expect(producers.settlementOf({ id: "p/mine", sequence: 1 })).toBe("open");
  const restarted = new Producers(producers.states(), clock);
  expect(restarted.settlementOf({ id: "p/mine", sequence: 1 })).toBe("uncertain");
});

test("an append is uncertain for some time after it was forgotten, however long the node has run", () => {
  let nowMs = 5000;
  const producers = new Producers([], { now: () => nowMs });
  note(producers, "p/mine", 1);
  note(producers, "p/stays", 1);
  nowMs += 3_600_000;
  note(producers, "p/mine", 2);
  note(producers, "p/stays", 2);
  for (let at = 0; at < producerCountMax - 1; at += 1) note(producers, `p/${String(at)}`, 1);
  expect(producers.settlementOf({ id: "p/mine", sequence: 2 })).toBe("uncertain");
  // This producer was remembered all the time.
  note(producers, "p/stays", 3);
  expect(producers.settlementOf({ id: "p/stays", sequence: 4 })).toBe("open");
  nowMs += certaintyMs;
  expect(producers.settlementOf({ id: "p/mine", sequence: 2 })).toBe("open");
});

test("an append from before a restart is uncertain once others have pushed it out", () => {
  let nowMs = 5000;
  const clock = { now: () => nowMs };
  const before = new Producers([], clock);
  note(before, "p/mine", 1);
  nowMs += 3_600_000;
  const producers = new Producers(before.states(), clock);
  for (let at = 0; at < producerCountMax; at += 1) note(producers, `p/${String(at)}`, 1);
  expect(producers.settlementOf({ id: "p/mine", sequence: 1 })).toBe("uncertain");
  nowMs += certaintyMs;
  expect(producers.settlementOf({ id: "p/mine", sequence: 1 })).toBe("open");
});

test("a sequence is uncertain if its producer was forgotten and has come back with a retry", () => {
  const producers = new Producers([], systemClock);
  note(producers, "p/a", 5);
  note(producers, "p/a", 6);
  for (let at = 0; at < producerCountMax; at += 1) note(producers, `p/${String(at)}`, 1);
  note(producers, "p/a", 5);
  expect(producers.settlementOf({ id: "p/a", sequence: 6 })).toBe("uncertain");
  note(producers, "p/a", 7);
  expect(producers.settlementOf({ id: "p/a", sequence: 6 })).toBe("forgotten");
  const restarted = new Producers(producers.states(), systemClock);
  expect(restarted.settlementOf({ id: "p/a", sequence: 6 })).toBe("forgotten");
});

test("a producer list from a checkpoint forgets in the same order as the original", () => {
  const going = new Producers([], systemClock);
  for (const id of ["a", "k/1", "b", "c", "k/0", "k7/x", "p7/x"]) note(going, id, 1);
  note(going, "a", 2);
  const kept = JSON.parse(JSON.stringify(going.states())) as ProducerRow[];
  const restored = new Producers(kept.reverse(), systemClock);
  expect(restored.states()).toEqual(going.states());
  const ids = restored.states().map(({ id }) => id);
  expect(ids).toEqual(["b", "c", "p7/x", "a", "k/1", "k/0", "k7/x"]);
  for (const id of ids) {
    expect(restored.settlementOf({ id, sequence: 1 })).toMatchObject({ sequence: 1 });
  }
});

test("later appends don't change the rows that a checkpoint holds", () => {
  const producers = new Producers([], systemClock);
  note(producers, "a", 1);
  const kept = producers.states();
  const text = JSON.stringify(kept);
  note(producers, "a", 2);
  expect(JSON.stringify(kept)).toBe(text);
});

test("an append is reported as applied, never applied, open or forgotten", () => {
  const producers = new Producers([], systemClock);
  expect(producers.settlementOf({ id: "a", sequence: 3 })).toBe("open");
  for (const sequence of [1, 3, 5, 7, 9, 11]) note(producers, "a", sequence);
  expect(producers.settlementOf({ id: "a", sequence: 5 })).toMatchObject({ sequence: 5, count: 1 });
  expect(producers.settlementOf({ id: "a", sequence: 4 })).toBe("never");
  expect(producers.settlementOf({ id: "a", sequence: 12 })).toBe("open");
  // Sequence 1 was in the log and 0 wasn't, but neither is remembered.
  for (const sequence of [0, 1, 2]) {
    expect(producers.settlementOf({ id: "a", sequence })).toBe("forgotten");
  }
});

test("a void append counts as never applied, and keeps its place among the producers", () => {
  const producers = new Producers([], systemClock);
  const at = note(producers, "a", 1);
  for (const sequence of [0, 1]) {
    producers.note("b", { sequence, offset: at + 1, count: 0, timestampMs: 0 });
  }
  producers.note("c", { sequence: 1, offset: at + 1, count: 1, timestampMs: 0 });
  expect(producers.settlementOf({ id: "b", sequence: 1 })).toBe("never");
  const kept = new Producers(producers.states(), systemClock);
  expect(kept.states().map(({ id }) => id)).toEqual(["a", "b", "c"]);
  expect(kept.settlementOf({ id: "b", sequence: 1 })).toBe("never");
});

test("producers whose newest appends have the same offset are ordered by id, as in a checkpoint", () => {
  const live = new Producers([], systemClock);
  const at = (offset: number, timestampMs: number, count: number) => {
    return { sequence: 1, offset, count, timestampMs };
  };
  live.note("p/zed", at(7, 1000, 0));
  live.note("p/mid", at(7, 2000, 0));
  live.note("p/abe", at(7, 5000, 1));
  const ids = (producers: Producers): string[] => producers.states().map(({ id }) => id);
  expect(ids(live)).toEqual(["p/abe", "p/mid", "p/zed"]);
  const again = new Producers([...live.states()].reverse(), systemClock);
  expect(ids(again)).toEqual(ids(live));
  for (const producers of [live, again]) {
    producers.note("p/mid", { ...at(8, 6000, 1), sequence: 2 });
    producers.note("p/new", at(9, 7000, 1));
  }
  expect(ids(again)).toEqual(ids(live));
  expect(live.find({ id: "p/zed", sequence: 1 })).toEqual(again.find({ id: "p/zed", sequence: 1 }));
});

test("if too many producers have their newest append at one offset, only the excess is forgotten", () => {
  const producers = new Producers([], systemClock);
  for (let at = producerCountMax + 50; at > 0; at -= 1) {
    const id = `p/${String(at).padStart(6, "0")}`;
    producers.note(id, { sequence: 1, offset: 3, count: 0, timestampMs: 1 });
  }
  expect(producers.states()).toHaveLength(producerCountMax);
  expect(new Producers(producers.states(), systemClock).states()).toEqual(producers.states());
});

test("a producer that appends again at the newest position is listed once", () => {
  const producers = new Producers([], systemClock);
  producers.note("p/a", { sequence: 1, offset: 1, count: 1, timestampMs: 0 });
  producers.note("p/b", { sequence: 1, offset: 2, count: 1, timestampMs: 0 });
  // A void append adds no record, so it has the position of the newest one.
  producers.note("p/a", { sequence: 2, offset: 2, count: 0, timestampMs: 0 });
  expect(producers.states().map(({ id }) => id)).toEqual(["p/a", "p/b"]);
});

test("only ids that begin as a key's are keys, in a log of any number", () => {
  const producers = new Producers([], systemClock);
  const keys = [idIn(12, "k/a"), idIn(4_000_000, "k/a")];
  const named = ["p/desk/1", idIn(1, "p/2a"), idIn(12, "p/a"), idIn(12, "p/k7/a")];
  for (const id of [...keys, ...named]) note(producers, id, 1);
  // Keys are listed after the producers.
  expect(producers.states().map(({ id }) => id)).toEqual([...named, ...keys]);
});

/** Rows of a checkpoint, with the ids `<prefix>0`, `<prefix>1` and so on, oldest first. */
function rowsOf(prefix: string, count: number): ProducerRow[] {
  return Array.from({ length: count }, (_, at) => {
    offset += 1;
    const appends = [{ sequence: 1, offset, count: 1, timestampMs: 0 }];
    return { id: `${prefix}${String(at)}`, appends };
  });
}

// The limits are part of the disk format: nodes with different limits apply entries differently.
test.each([
  ["p/", 8192, "k/"],
  ["k/", 32_768, "p/"],
])("after a restart, ids with %s are uncertain only if all %i places are taken", (...row) => {
  const [prefix, countMax, otherPrefix] = row;
  const rows = rowsOf(prefix, countMax);
  const stranger = { id: `${prefix}stranger`, sequence: 1 };
  expect(new Producers(rows.slice(1), systemClock).settlementOf(stranger)).toBe("open");
  const full = new Producers(rows, systemClock);
  expect(full.settlementOf(stranger)).toBe("uncertain");
  expect(full.settlementOf({ ...stranger, id: `${otherPrefix}stranger` })).toBe("open");
});

test("forgetting a producer that has been silent for long makes no answer uncertain", () => {
  let nowMs = 5000;
  const producers = new Producers(rowsOf("p/", producerCountMax), { now: () => nowMs });
  nowMs += certaintyMs;
  note(producers, "p/new", 1);
  expect(producers.find({ id: "p/0", sequence: 1 })).toBe("new");
  expect(producers.settlementOf({ id: "p/stranger", sequence: 1 })).toBe("open");
});

test("forgetting a silent producer doesn't hide that a recent one was forgotten before it", () => {
  let nowMs = 5000;
  const producers = new Producers([], { now: () => nowMs });
  const empty = { sequence: 1, offset, count: 0, timestampMs: 0 };
  producers.note("p/silent", empty);
  nowMs += certaintyMs;
  // At the same position, the lower id is forgotten first.
  producers.note("p/recent", empty);
  for (let at = 0; at < producerCountMax; at += 1) note(producers, `p/${String(at)}`, 1);
  expect(producers.settlementOf({ id: "p/recent", sequence: 1 })).toBe("uncertain");
});

test("if all producers are at one position, the one with the lowest id is forgotten", () => {
  const rows = rowsOf("p/", producerCountMax).map((row) => ({ ...row, position: 3 }));
  const producers = new Producers(rows, systemClock);
  producers.note("p/new", { sequence: 1, offset: 3, count: 0, timestampMs: 0 }, 3);
  expect(producers.find({ id: "p/0", sequence: 1 })).toBe("new");
  expect(producers.settlementOf({ id: "p/new", sequence: 1 })).toBe("never");
});
