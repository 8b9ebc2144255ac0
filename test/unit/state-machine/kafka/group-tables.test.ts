/** What topics, consumer groups and their cursors keep, also when a new cluster inherits them. */
import { expect, test } from "vitest";

import { CursorTable, inheritCursors } from "../../../../src/state-machine/cursors/table.ts";
import type { Commit, CursorChange } from "../../../../src/state-machine/cursors/table.ts";
import { GroupTable, inheritGroups } from "../../../../src/state-machine/kafka/group-table.ts";
import { LogTable } from "../../../../src/state-machine/log-table.ts";
import { inheritQueues } from "../../../../src/state-machine/queues/table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { CursorRow, GroupMemberRow } from "../../../../src/storage/checkpoint/rows.ts";

const floors = { epoch: 0, position: 0, queue: 0, lookedMs: 100 };
const row = {
  cursor: 1,
  log: 0,
  name: "g",
  offset: 5,
  epoch: 2,
  holder: "",
  movedMs: 1,
  usedMs: 80,
  commit: { offset: 5, note: "old" },
};
const group = {
  group: "g",
  generation: 4,
  isStable: true,
  protocolType: "",
  protocol: "",
  leaderId: "a",
  memberIds: ["a", "b"],
};

function cursorsWith(other: Partial<CursorRow> = {}): CursorTable {
  const saved = { cursors: [{ ...row, ...other }], floors, named: { nextCursor: 2 } };
  return new CursorTable(saved, (log) => (log < 2 ? 9 : undefined));
}

function commit(offset: number, log = 0): Commit {
  return {
    type: "commit",
    name: "g",
    offsets: [[log, offset, ""]],
    canMoveAny: false,
    cursorsMax: 1,
  };
}

const movedTo = (offset: number, sent = offset) => ({
  offset,
  movedMs: 90,
  usedMs: 100,
  commit: { offset: sent, note: "" },
});
const look = (nowMs: number) => ({ type: "look", nowMs, gapMsMax: 10 }) as const;
const foreign = { usedMs: undefined };

test.each<[CursorChange, Partial<CursorRow>, object, string?]>([
  [commit(3), {}, movedTo(3)],
  [commit(5), {}, { ...movedTo(5), movedMs: 1 }],
  [commit(10), {}, movedTo(9, 10)],
  [commit(-1), {}, movedTo(0, -1)],
  [commit(3), foreign, {}, "foreign"],
  [{ ...commit(3), canMoveAny: true }, foreign, { ...movedTo(3), ...foreign }],
  [{ ...commit(3), canMoveAny: true }, { holder: "h" }, {}, "taken"],
  [commit(3, 1), {}, {}, "full"],
  [commit(3, 2), {}, {}, "unknown"],
  [{ type: "set", cursor: 1, epoch: 0, offset: 3 }, {}, { ...movedTo(3), usedMs: 90 }],
  [{ type: "keep", cursor: 1 }, {}, { usedMs: 90 }],
  [{ type: "keep", cursor: 1 }, foreign, {}],
  [{ type: "expire", cursor: 1, beforeMs: 80 }, {}, {}],
  [{ type: "expire", cursor: 1, beforeMs: 81 }, { holder: "h" }, {}],
  [{ type: "expire", cursor: 1, beforeMs: 81 }, foreign, {}],
  [
    { type: "claim", cursor: 1, epoch: 2, holder: "h" },
    { leaseMs: 5 },
    { epoch: 3, holder: "h", leaseMs: undefined },
  ],
  [
    { type: "claim", cursor: 1, epoch: 2, holder: "h", leaseMs: 7 },
    {},
    { epoch: 3, holder: "h", leaseMs: 7 },
  ],
  [look(110), {}, {}],
  [look(111), {}, { usedMs: 91 }],
  [look(111), { usedMs: 105 }, { usedMs: 111 }],
  [look(111), foreign, {}],
])("%j changes a cursor with %j only by %j", (change, before, changed, fault) => {
  const table = cursorsWith(before);
  expect(table.apply(change, 90).faults?.[0]).toBe(fault);
  expect(table.rows()).toEqual([{ ...row, ...before, ...changed }]);
  expect(table.floors().lookedMs).toBe(change.type === "look" ? change.nowMs : 100);
});

test("the floor of epochs is that of the highest deleted cursor", () => {
  const table = cursorsWith();
  table.apply({ ...commit(1, 1), cursorsMax: 2 }, 1);
  for (const cursor of [1, 2]) table.apply({ type: "expire", cursor, beforeMs: 101 }, 1);
  expect([table.size, table.floors().epoch]).toEqual([0, 2]);
});

test("a group has the newest rows of its listed members, and generations never fall", () => {
  const member = (id: string, assignment = "") =>
    ({ group: "g", id, assignment }) as GroupMemberRow;
  const groupMembers = ["c", "b", "a"].map((id) => member(id));
  const table = new GroupTable({
    ...emptyCheckpoint,
    groups: [group],
    groupMembers,
    floors: { ...floors, generation: 3 },
  });
  table.apply({ ...group, generation: 5, members: [member("b", "new")] });
  expect(table.capture()).toEqual({
    groups: [{ ...group, generation: 5 }],
    groupMembers: [member("a"), member("b", "new")],
  });
  expect(table.generationFloor).toBe(3);
  for (const generation of [6, 1])
    table.apply({ ...group, generation, memberIds: [], members: [] });
  expect([table.all(), table.floors()]).toEqual([[], { generation: 6 }]);
  expect(table.capture()).toEqual({ groups: [], groupMembers: [] });
});

test.each([
  [0, 102, 104],
  [9, 109, 109],
])("an heir counts on above all rows and the floor %i", (floor, epoch, generation) => {
  const saved = {
    ...emptyCheckpoint,
    cursors: [
      { ...row, holder: "h" },
      { ...row, epoch: 1 },
    ],
    groups: [group],
    workers: [{ queue: 1, worker: "w", name: "", leaseMs: 1 }],
    floors: { ...floors, epoch: floor, generation: floor, queue: 1 },
    named: { nextLog: 1, position: 0, defaultRetention: {}, logs: [], nextCursor: 3 },
  };
  const skip = { number: (count: number) => count + 10, epoch: (count: number) => count + 100 };
  expect(inheritQueues(inheritGroups(inheritCursors(saved, skip), skip), skip)).toEqual({
    ...emptyCheckpoint,
    cursors: [
      { ...row, epoch: 3 },
      { ...row, epoch: 1 },
    ],
    floors: { position: 0, queue: 11, epoch, generation },
    named: { ...saved.named, nextCursor: 13 },
  });
});

test("all partitions of a topic have its settings, whenever they were added", () => {
  const table = new LogTable(undefined);
  const settings = { retentionBytes: 1, retentionMs: 2, keys: true };
  const config = { a: "b" };
  table.apply({ create: [{ name: "t", partitions: 2, config, ...settings }] });
  expect([...table.rows()]).toMatchObject([settings, settings]);
  expect(table.apply({ change: [{ log: 1, partitions: 3, retentionMs: 5 }] })).toEqual({
    created: [3],
    changed: [1, 2, 3],
    deleted: [],
  });
  table.apply({
    change: [
      { log: 1, partitions: 2 },
      { log: 2, keys: false },
    ],
    delete: [0, 2],
  });
  const changed = { ...settings, retentionMs: 5 };
  expect([...table.rows()]).toMatchObject([
    { ...changed, partitions: 3, config },
    changed,
    changed,
  ]);
  expect([table.firstPartitionOf(3), table.withKeys()]).toEqual([1, [1, 2, 3]]);
  expect(table.apply({ delete: [1] }).deleted).toEqual([1, 2, 3]);
  expect([table.find("t"), table.nextLog]).toEqual([undefined, 4]);
});

test("a restore ends a lapsed claim, so its holder can't resume it", () => {
  const saved = {
    ...emptyCheckpoint,
    cursors: [{ ...row, isLapsed: true as const }],
    floors,
    named: { nextLog: 1, position: 0, defaultRetention: {}, logs: [], nextCursor: 3 },
  };
  const { cursors } = inheritCursors(saved, { number: Number, epoch: Number });
  expect(cursors).toEqual([{ ...row, epoch: row.epoch + 1 }]);
});
