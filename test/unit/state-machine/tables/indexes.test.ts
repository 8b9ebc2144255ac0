/** The indexes by which tables find a few rows follow every change. */
import { expect, test } from "vitest";

import { CursorTable } from "../../../../src/state-machine/cursors/table.ts";
import { ScheduleTable } from "../../../../src/state-machine/queues/schedule-table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";

test("cursors are found by log, by name, and while they are held", () => {
  const table = new CursorTable(emptyCheckpoint, () => 0);
  const found = () =>
    ([{ log: 1 }, { name: "a" }, "held"] as const).map((only) =>
      table
        .rows(only)
        .map(({ cursor }) => cursor)
        .join(),
    );
  for (const log of [1, 2])
    for (const name of ["a", "b"]) table.apply({ type: "create", log, name, offset: 0 }, 0);
  for (const cursor of [1, 4]) table.apply({ type: "claim", cursor, epoch: 0, holder: "h" }, 0);
  expect(found()).toEqual(["1,2", "1,3", "1,4"]);
  table.apply({ type: "release", cursor: 4, epoch: 1 }, 0);
  table.dropLog(1);
  expect(found()).toEqual(["", "3", ""]);
});

test("the names of schedules stay in order without being sorted again", () => {
  const table = new ScheduleTable(emptyCheckpoint, () => true);
  const put = (name: string, everyMs: number) =>
    table.apply({ type: "put", log: 1, name, rule: { everyMs }, record: "", nextMs: 1 });
  put("c", 1);
  const names = table.namesOf(1);
  for (const name of ["d", "a", "c", "b"]) put(name, 2);
  table.apply({ type: "delete", log: 1, name: "b" });
  expect(table.namesOf(1)).toBe(names);
  expect(names).toEqual(["a", "c", "d"]);
  table.dropLog(1);
  expect(table.namesOf(1)).toEqual([]);
});
