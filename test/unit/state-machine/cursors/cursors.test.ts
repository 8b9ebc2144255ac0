/** Cursors against a model, and appends that move them. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { decodeConditions, encodeAppends } from "../../../../src/state-machine/command.ts";
import type { Append } from "../../../../src/state-machine/command.ts";
import { CursorTable } from "../../../../src/state-machine/cursors/table.ts";
import type { CursorChange } from "../../../../src/state-machine/cursors/table.ts";
import { framePreamble, readHeader } from "../../../../src/storage/frame.ts";

const ends = new Map([
  [0, 50],
  [1, 20],
]);

function tableOf(): CursorTable {
  return new CursorTable({ cursors: [] }, (log) => ends.get(log));
}

const change: fc.Arbitrary<CursorChange> = fc.oneof(
  fc.record({
    type: fc.constant("create" as const),
    log: fc.nat(2),
    name: fc.constantFrom("a", "b"),
    offset: fc.nat(60),
  }),
  fc.record({
    type: fc.constantFrom("move" as const, "set" as const),
    cursor: fc.integer({ min: 1, max: 4 }),
    offset: fc.nat(60),
    epoch: fc.nat(4),
  }),
  fc.record({
    type: fc.constant("claim" as const),
    cursor: fc.integer({ min: 1, max: 4 }),
    holder: fc.constantFrom("x", "y"),
    epoch: fc.nat(4),
  }),
  fc.record({
    type: fc.constant("release" as const),
    cursor: fc.integer({ min: 1, max: 4 }),
    epoch: fc.nat(4),
  }),
  fc.record({ type: fc.constant("delete" as const), cursor: fc.integer({ min: 1, max: 4 }) }),
);

test("only the newest holder moves a claimed cursor, never back or beyond the end", async () => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 60, size: "max" }), (changes) => {
      const table = tableOf();
      for (const [at, one] of changes.entries()) {
        const before = "cursor" in one ? table.row(one.cursor) : undefined;
        const { row, fault } = table.apply(one, at);
        const after = "cursor" in one ? table.row(one.cursor) : row;
        if (fault !== undefined) {
          expect(after).toEqual(before);
          continue;
        }
        if (row === undefined || one.type === "create") continue;
        if (one.type === "delete") {
          expect(after).toBeUndefined();
          continue;
        }
        expect(after).toEqual(row);
        expect(row.offset).toBeLessThanOrEqual(ends.get(row.log) ?? -1);
        expect(row.epoch - (before?.epoch ?? 0)).toBe(
          one.type === "claim" || one.type === "release" ? 1 : 0,
        );
        if (one.type === "move" || one.type === "set") {
          expect(one.epoch).toBe(before?.holder === "" ? 0 : before?.epoch);
        }
        if (one.type === "move") expect(row.offset).toBeGreaterThanOrEqual(before?.offset ?? 0);
      }
      const rows = table.rows();
      expect(new Set(rows.map(({ log, name }) => `${String(log)}/${name}`)).size).toBe(rows.length);
      const again = new CursorTable({ cursors: rows, named: table }, (log) => ends.get(log));
      expect(again.rows()).toEqual(rows);
    }),
    { numRuns: 100, seed: 7 },
  );
});

test.each([
  ["move", 30, 30],
  ["move", 10, 20],
  ["move", 50, 50],
  ["set", 10, 10],
  ["set", 50, 50],
] as const)("a cursor at 20 of 50: a %s to %i leaves it at %i", (type, offset, expected) => {
  const table = tableOf();
  table.apply({ type: "create", log: 0, name: "a", offset: 20 }, 1);
  expect(table.apply({ type, cursor: 1, epoch: 0, offset }, 2).fault).toBeUndefined();
  expect(table.row(1)?.offset).toBe(expected);
});

test("a cursor's number is never used again, and a deleted log loses its cursors", () => {
  const table = tableOf();
  const create = (log: number, name: string) =>
    table.apply({ type: "create", log, name, offset: 3 }, 1).row?.cursor;
  expect([create(0, "a"), create(1, "a"), create(1, "b"), create(0, "a")]).toEqual([1, 2, 3, 1]);
  table.dropLog(1);
  expect(table.rows().map(({ cursor }) => cursor)).toEqual([1]);
  expect(create(1, "a")).toBe(4);
  // A cursor that exists stays where it is.
  const known = table.apply({ type: "create", log: 0, name: "a", offset: 9 }, 2);
  expect(known).toEqual({ row: table.row(1) });
  expect(table.row(1)).toMatchObject({ offset: 3, movedMs: 1 });
  expect(table.apply({ type: "create", log: 9, name: "a", offset: 0 }, 1).fault).toBe("unknown");
});

test("a cursor that moves with an append leaves the rows of a checkpoint as they are", () => {
  const table = tableOf();
  table.apply({ type: "create", log: 0, name: "a", offset: 3 }, 1);
  const kept = table.rows();
  const text = JSON.stringify(kept);
  table.step({ cursor: 1, from: 3, to: 4, epoch: 0 }, 2);
  expect(table.row(1)).toMatchObject({ offset: 4, movedMs: 2 });
  expect(JSON.stringify(kept)).toBe(text);
});

test("an append carries the cursor that it moves, with or without other conditions", () => {
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  const cursor = { cursor: 7, from: 2 ** 40, to: 2 ** 40 + 5, epoch: 3 };
  const producer = { id: "p/till", sequence: 9 };
  const appends: Append[] = [
    { log: 0, records, count: 1, cursor },
    { log: 0, records, count: 1, cursor, expectedOffset: 4 },
    { log: 0, records, count: 1, cursor, expectedOffset: 4, producer },
    { log: 0, records, count: 1, cursor, producer },
  ];
  const frame = encodeAppends(appends, 1);
  const header = readHeader(frame, 0);
  if (header === undefined) throw new Error("the frame has a header");
  const found = decodeConditions(framePreamble(frame, 0, header));
  expect(found.map(({ cursor: step }) => step)).toEqual([cursor, cursor, cursor, cursor]);
  expect(found.map(({ expectedOffset }) => expectedOffset)).toEqual([undefined, 4, 4, undefined]);
  expect(found.map((one) => one.producer)).toEqual([undefined, undefined, producer, producer]);
});

test("a cursor isn't created beyond the end of its log, and the attempt takes no number", () => {
  const table = tableOf();
  const create = (offset: number) => table.apply({ type: "create", log: 1, name: "a", offset }, 1);
  expect(create(21)).toEqual({ row: undefined, fault: "beyond-end" });
  expect(create(20).row).toMatchObject({ cursor: 1, offset: 20 });
});

test("a cursor is found by its log and name, also after a restart", () => {
  const endOf = (): number => 0;
  const table = new CursorTable({ cursors: [] }, endOf);
  const places = [
    { log: 1, name: "1a" },
    { log: 11, name: "a" },
    { log: 1, name: "a" },
  ];
  for (const place of places) table.apply({ type: "create", ...place, offset: 0 }, 1);
  for (const one of [table, new CursorTable({ cursors: table.rows(), named: table }, endOf)]) {
    expect(places.map(({ log, name }) => one.find(log, name)?.cursor)).toEqual([1, 2, 3]);
  }
});

test("each change of a cursor alters only its own fields, and never a row of a checkpoint", () => {
  const table = tableOf();
  table.apply({ type: "create", log: 0, name: "a", offset: 20 }, 0);
  const steps: readonly (readonly [CursorChange, object, string?])[] = [
    [{ type: "move", cursor: 1, epoch: 0, offset: 20 }, {}],
    [
      { type: "claim", cursor: 1, epoch: 0, holder: "x" },
      { epoch: 1, holder: "x" },
    ],
    [{ type: "claim", cursor: 1, epoch: 0, holder: "x" }, {}, "taken"],
    [
      { type: "move", cursor: 1, epoch: 1, offset: 30 },
      { offset: 30, movedMs: 4 },
    ],
    [{ type: "resume", cursor: 1, epoch: 1, holder: "y" }, {}, "taken"],
    [
      { type: "lapse", cursor: 1, epoch: 1 },
      { holder: "", isLapsed: true },
    ],
    [
      { type: "resume", cursor: 1, epoch: 1, holder: "x" },
      { holder: "x", isLapsed: undefined },
    ],
    [{ type: "claim", cursor: 1, epoch: 1, holder: "y" }, {}, "taken"],
    [
      { type: "lapse", cursor: 1, epoch: 1 },
      { holder: "", isLapsed: true },
    ],
    [
      { type: "claim", cursor: 1, epoch: 1, holder: "y" },
      { epoch: 3, holder: "y", isLapsed: undefined },
    ],
    // A former holder that has stopped commits with the epoch after its own.
    [{ type: "move", cursor: 1, epoch: 2, offset: 35 }, {}, "taken"],
    // A former holder learns that it has lost its claim, even from a move that is late.
    [{ type: "move", cursor: 1, epoch: 1, offset: 25 }, {}, "taken"],
    [{ type: "set", cursor: 1, epoch: 1, offset: 99 }, {}, "taken"],
    [{ type: "release", cursor: 1, epoch: 1 }, {}, "taken"],
    [
      { type: "release", cursor: 1, epoch: 3 },
      { epoch: 4, holder: "" },
    ],
    [{ type: "resume", cursor: 1, epoch: 4, holder: "y" }, {}, "taken"],
    [{ type: "set", cursor: 1, epoch: 0, offset: 51 }, {}, "beyond-end"],
    [{ type: "set", cursor: 1, epoch: 0, offset: 30 }, { movedMs: 18 }],
  ];
  for (const [at, [one, altered, fault]] of steps.entries()) {
    const kept = table.row(1);
    const before = { ...kept };
    const answer = table.apply(one, at + 1);
    expect(answer, `step ${String(at + 1)}`).toEqual({ row: { ...before, ...altered }, fault });
    expect(kept).toEqual(before);
  }
});

test("a share after a lapsed claim doesn't get the epoch of that claim's release", () => {
  const table = tableOf();
  table.apply({ type: "create", log: 0, name: "a", offset: 0 }, 0);
  table.apply({ type: "claim", cursor: 1, epoch: 0, holder: "x" }, 0);
  table.apply({ type: "lapse", cursor: 1, epoch: 1 }, 0);
  table.apply({ type: "take", cursor: 1, epoch: 0, consumer: "y", holder: "y" }, 0);
  expect(table.apply({ type: "move", cursor: 1, epoch: 2, offset: 5 }, 0).fault).toBe("taken");
  expect(table.row(1)).not.toHaveProperty("isLapsed");
});

test("a group's cursor outlasts its expiry if it was used meanwhile, and shows when it last moved", () => {
  const table = tableOf();
  const terms = { type: "commit", name: "g", canMoveAny: false, cursorsMax: 1 } as const;
  const commit = (nowMs: number) => table.apply({ ...terms, offsets: [[0, 5, ""]] }, nowMs);
  const survives = (beforeMs: number): boolean => {
    table.apply({ type: "expire", cursor: 1, beforeMs }, 100);
    return table.size === 1;
  };
  commit(10);
  commit(20);
  expect(table.row(1)?.movedMs).toBe(10);
  expect(survives(20)).toBe(true);
  table.apply({ type: "keep", cursor: 1 }, 30);
  expect(survives(30)).toBe(true);
  table.apply({ type: "set", cursor: 1, offset: 0, epoch: 0 }, 40);
  expect(survives(40)).toBe(true);
  table.apply({ type: "claim", cursor: 1, holder: "x", epoch: 0 }, 50);
  expect(survives(60)).toBe(true);
  table.apply({ type: "release", cursor: 1, epoch: 1 }, 50);
  expect(survives(60)).toBe(false);
});
