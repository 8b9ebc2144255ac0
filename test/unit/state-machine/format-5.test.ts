/** Schedules in a cluster that release 0.4.0 has restored, before and after format 5. */
import { expect, test } from "vitest";

import { ScheduleTable } from "../../../src/state-machine/queues/schedule-table.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";

const declared = (name: string) => ({
  log: 0,
  name,
  rule: { everyMs: 1 },
  record: name,
  nextMs: 1,
});
const schedules = ["a", "b"].map((name, at) => ({ schedule: at + 1, ...declared(name) }));
const open = (saved: object) => new ScheduleTable({ ...emptyCheckpoint, ...saved }, () => true);
const rowsOf = (table: ScheduleTable) =>
  [...table.rows()].map(({ schedule, name }) => `${schedule}${name}`);

test("old entries overwrite as they did, and the repair makes a restart irrelevant", () => {
  const running = open({ schedules, format: 4 });
  running.apply({ type: "put", ...declared("c") });
  expect(rowsOf(running)).toEqual(["1c", "2b"]);
  const restarted = open({ ...running.capture(), floors: running.floors(), format: 4 });
  for (const table of [running, restarted]) {
    table.repair();
    table.apply({ type: "put", ...declared("a") });
    expect([rowsOf(table), table.namesOf(0)]).toEqual([
      ["1c", "2b", "3a"],
      ["a", "b", "c"],
    ]);
  }
});

test("from format 5 on, a number that is in use stops the node", () => {
  const table = open({ schedules, format: 5 });
  expect(() => table.apply({ type: "put", ...declared("c") })).toThrow("number is free");
});
