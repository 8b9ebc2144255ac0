/** From disk format 9 on, an index by key is wide if it's new. */
import { expect, test } from "vitest";

import { LogTable } from "../../../src/state-machine/log-table.ts";

test("only an index that starts in format 9 is wide, in all partitions", () => {
  const table = new LogTable(undefined);
  const settings = { retentionBytes: 0, retentionMs: 0, keys: true };
  const wide = () => table.all().filter((log) => table.settingsOf(log)?.hasWideKeys);
  table.apply({ create: [{ name: "old", ...settings }] }, 8);
  table.apply({ change: [{ log: 1, keys: true, partitions: 2 }] }, 9);
  expect(wide()).toEqual([]);
  table.apply({ create: [{ name: "new", ...settings }], change: [{ log: 0, keys: true }] }, 9);
  table.apply({ change: [{ log: 3, partitions: 2 }] }, 9);
  expect(wide()).toEqual([0, 3, 4]);
  for (const keys of [false, true]) table.apply({ change: [{ log: 1, keys }] }, 9);
  expect(wide()).toEqual([0, 1, 2, 3, 4]);
});
