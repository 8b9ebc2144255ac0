/** A checkpoint writes exactly the rows that have changed, and looks closely at few others. */
import { expect, test, vi } from "vitest";

import { RowMap } from "../../../../src/common/row-map.ts";
import { finish } from "../../../../src/common/work-budget.ts";
import { RowChanges } from "../../../../src/storage/checkpoint/row-changes.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

interface Row {
  readonly id: number;
  readonly value?: number;
}

const key = ({ id }: Row): string => `${id}`;

test("finds the changes, whatever the order of the rows", () => {
  const random = new SeededRandom(1, "rows");
  const table = new RowMap<number, Row>();
  let before: readonly Row[] = [];
  for (let round = 0; round < 1000; round += 1) {
    if (random.chance(0.005)) table.clear();
    for (let left = random.integer(0, 6); left > 0; left -= 1) {
      const id = random.integer(0, 120);
      if (random.chance(0.5)) table.delete(id);
      if (random.chance(0.7)) table.set(id, random.pick([{ id }, { id, value: round % 2 }]));
    }
    const listed = table.list();
    const copies = listed.map((row) => ({ ...row }));
    const rows = random.pick([listed, listed, copies, random.shuffled(listed)]);
    const stored = new Map(before.map((row) => [key(row), row]));
    const isReopened = random.chance(0.1);
    const changes = new RowChanges(isReopened ? new Map(stored) : undefined);
    finish(changes.compare(isReopened ? [] : before, { rows, key }));
    const isNew = (row: Row) => JSON.stringify(stored.get(key(row))) !== JSON.stringify(row);
    expect(new Set(changes.written.values())).toEqual(new Set([...table.values()].filter(isNew)));
    const gone = before.filter(({ id }) => !table.has(id));
    expect(new Set(changes.deleted.keys())).toEqual(new Set(gone.map(key)));
    before = rows;
  }
});

test("only the rows around a change need a key", () => {
  const before = Array.from({ length: 10_000 }, (_, id) => ({ id }));
  const rows = [...before.slice(3).toSpliced(5000, 0, { id: -1 }), { id: 0, value: 1 }];
  const counted = vi.fn(key);
  finish(new RowChanges().compare(before, { rows, key: counted }));
  expect(counted.mock.calls.length).toBeLessThan(50);
  expect([...new RowChanges().compare(rows, { rows, key })]).toEqual([]);
});
