/** A schedule runs once for each planned time, whatever is changed or arrives late. */
import { expect, test, vi } from "vitest";

import {
  ScheduleTable,
  scheduleBytesMax,
} from "../../../../src/state-machine/queues/schedule-table.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";

const rule = { cron: "* * * * *", timeZone: "UTC" };
const put = { type: "put", log: 1, name: "b", rule, record: "AAAA", nextMs: 10 } as const;

/** Schedule 1 has run at 10, and is planned for 20. */
function open(): ScheduleTable {
  const table = new ScheduleTable(emptyCheckpoint, (log) => log < 3);
  table.apply(put);
  table.run({ schedule: 1, fromMs: 10, toMs: 20 }, 7);
  table.onChange = vi.fn();
  return table;
}

test.each<[object, number, number]>([
  [{}, 1, 20],
  [{ record: "BBBB" }, 2, 20],
  [{ rule: { ...rule, cron: "1 * * * *" } }, 2, 10],
  [{ rule: { ...rule, timeZone: "Asia/Tokyo" } }, 2, 10],
  [{ rule: { ...rule, everyMs: 5 } }, 2, 10],
])("with %j, a schedule has the number %i and is planned for %i", (other, schedule, nextMs) => {
  const table = open();
  table.apply({ ...put, ...other });
  expect(table.capture().schedules).toMatchObject([
    { ...other, schedule, nextMs, last: { atMs: 10, offset: 7 } },
  ]);
  expect(table.onChange).toHaveBeenCalledTimes(schedule - 1);
  const times = [10, 19, 20, 21].filter((fromMs) => table.canRun({ schedule, fromMs, toMs: 30 }));
  expect(times).toEqual(nextMs === 20 ? [20] : []);
});

test.each([
  [20, 11, 11],
  [20, 10, 20],
  [19, 30, 20],
  [21, 30, 20],
])("a move from %i to %i plans the run for %i", (fromMs, toMs, nextMs) => {
  const table = open();
  expect(table.apply({ type: "move", schedule: 1, fromMs, toMs }).row?.nextMs).toBe(nextMs);
  expect(table.onChange).toHaveBeenCalledTimes(Number(nextMs === toMs));
});

test("the names follow each change, and the numbers outlast their rows", () => {
  const table = open();
  expect(table.namesOf(1)).toEqual(["b"]);
  for (const log of [2, 3, 1]) table.apply({ ...put, log, name: "a" });
  expect(table.namesOf(1)).toEqual(["a", "b"]);
  table.apply({ type: "delete", log: 1, name: "b" });
  expect(table.namesOf(1)).toEqual(["a"]);
  table.dropLog(1);
  expect([...table.rows()]).toMatchObject([{ log: 2 }]);
  expect(table.floors()).toEqual({ schedule: 3 });
});

test("a replaced record frees its room, and a refused one leaves the old schedule", () => {
  const table = open();
  const full = "A".repeat((scheduleBytesMax / 3) * 4);
  const numbers = [full, `${full}AA`, "AAAA", full, `${full}AA`].map(
    (record) => table.apply({ ...put, record }).row?.schedule,
  );
  expect(numbers).toEqual([2, undefined, 3, 4, undefined]);
  expect(table.find(1, "b")?.schedule).toBe(4);
});
