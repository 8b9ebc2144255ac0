/** The exact entry at which a restore ends, and the erasures that it repeats. */
import { describe, expect, test } from "vitest";

import { catalogOf, UnreachableTime } from "../../../../../src/restore/bucket/backup-catalog.ts";
import { LaterErasures } from "../../../../../src/restore/bucket/later-erasures.ts";
import type { Replay } from "../../../../../src/restore/replay.ts";
import { clusterId, indexesOf, minuteMs, recordAt, startBackup } from "./backup-fixture.ts";

const erasureAt = (index: number) => recordAt(index, { erases: true });

describe("a restore", () => {
  test.each(indexesOf(3, 8))("ends with entry %i for each goal that means it", async (index) => {
    const { base, journal, restore } = startBackup();
    for (const at of [3, 6]) await base(at);
    journal(3, 4);
    journal(4, 7);
    journal(8, 8);
    for (const goal of [
      { untilMs: index * minuteMs },
      { untilMs: (index + 1) * minuteMs - 1 },
      { beforeEntry: index + 1 },
    ]) {
      expect(await restore(goal)).toMatchObject({
        index,
        keys: indexesOf(3, index),
        atMs: index * minuteMs,
        isNewest: index === 8,
        hasEarlierStamps: false,
        erasures: { hasGap: false },
      });
    }
  });

  test.each([{ untilMs: 3 * minuteMs - 1 }, { beforeEntry: 3 }, { beforeEntry: 6 }])(
    "refuses %j, just outside the backup",
    async (goal) => {
      const { base, journal, restore } = startBackup();
      await base(3);
      journal(4, 4);
      await expect(restore(goal)).rejects.toThrow(UnreachableTime);
    },
  );

  test.each(["journal", "base", "damage", "fork"])(
    "doesn't pass one bad entry, shown by a %s",
    async (sign) => {
      const { base, journal, restore, store } = startBackup();
      await base(3);
      journal(4, 4);
      if (sign === "journal") journal(6, 6);
      else if (sign === "base") store.lose((await base(5)).part);
      else if (sign === "damage") store.flip(journal(5, 5));
      else for (const key of "ab") journal(5, 5, recordAt(5, { key, atMs: 4 * minuteMs }));
      for (const goal of [{}, { untilMs: 4 * minuteMs + 1 }, { beforeEntry: 6 }]) {
        await expect(restore(goal)).rejects.toThrow(UnreachableTime);
      }
      for (const goal of [{ untilMs: 4 * minuteMs }, { beforeEntry: 5 }]) {
        expect(await restore(goal)).toMatchObject({ keys: [3, 4], isNewest: false });
      }
    },
  );

  test("doesn't start from a base that may be of either history", async () => {
    const { base, journal, restore } = startBackup();
    await base(5);
    for (const key of "ab") journal(5, 5, recordAt(5, { key }));
    await expect(restore()).rejects.toThrow("two histories");
    await base(6);
    expect(await restore()).toMatchObject({ index: 6, fork: { first: 5, last: 5 } });
  });

  test("doesn't start from a base whose clock was behind", async () => {
    const { base, journal, restore } = startBackup();
    for (const [index, minutes] of [
      [3, 3],
      [5, 5],
      [6, 3.5],
      [7, 7],
    ] as const)
      await base(index, { atMs: minutes * minuteMs });
    journal(4, 7);
    expect(await restore({ untilMs: 4 * minuteMs })).toMatchObject({
      keys: [3, 4],
      hasEarlierStamps: true,
    });
  });

  describe.each(["stored", "evicted"] as const)("with a segment that is %s", (oldest) => {
    test("makes its download durable", async () => {
      const { base, restore } = startBackup();
      await base(9, { oldest });
      expect((await restore({ isLocal: true })).keys).toEqual(indexesOf(3, 9));
    });

    test.each(["flip", "lose"] as const)("gives it up after a %s only if told to", async (harm) => {
      const { base, restore, store } = startBackup();
      store[harm]((await base(9, { oldest })).object);
      const keys = store.keys();
      await expect(restore()).rejects.toThrow("--accept-damage");
      expect(store.keys()).toEqual(keys);
      const { holes, lost } = await restore({ acceptsDamage: true });
      expect([holes.length, lost.length]).toEqual(oldest === "stored" ? [1, 0] : [0, 1]);
    });

    test.each([8, 9])("makes it again from a journal that ends at %i", async (last) => {
      const { base, journal, restore, store } = startBackup();
      await base(3);
      journal(4, last);
      const { object } = await base(9, { oldest });
      store.lose(object);
      expect(await restore({ isLocal: true })).toMatchObject({
        keys: indexesOf(3, 9),
        passedOver: [{ file: object }],
      });
    });
  });

  test("refuses an intact object with other records", async () => {
    const { base, restore, plant } = startBackup();
    const [ref] = (await base(9, { oldest: "stored" })).segments;
    plant(ref?.stored?.name ?? "", [Buffer.alloc(ref?.bytes ?? 0)]);
    await expect(restore()).rejects.toThrow("doesn't match the segment");
  });

  test("sees a copy of the wrong size without reading it", async () => {
    const { base, restore, store } = startBackup();
    store.plant((await base(9, { oldest: "evicted" })).object, Buffer.alloc(9));
    await expect(restore({ skipsCheck: true })).rejects.toThrow("missing or damaged");
  });
});

describe("a later erasure", () => {
  /** The entries that a restore to entry 3 reads, if it has these logs. */
  async function neededIn({ calls }: ReturnType<typeof startBackup>, logs = [0]) {
    const replay = { index: 3, logs: () => logs, has: (log: number) => logs.includes(log) };
    const later = await LaterErasures.open({
      calls,
      clusterId,
      catalog: await catalogOf(calls, clusterId),
      replay: replay as unknown as Replay,
    });
    return indexesOf(4, 9).filter((index) => later.needs({ first: index, last: index }));
  }

  test.each(indexesOf(4, 8))("is read at entry %i, which a base lists", async (index) => {
    const backup = startBackup(erasureAt(index));
    for (const at of [3, 6, 8]) await backup.base(at);
    expect(await neededIn(backup)).toEqual([index, 9]);
  });

  test.each(["is clean", "lacks a log", "is damaged", "is in a fork"])(
    "is looked for everywhere before a base that %s",
    async (why) => {
      const backup = startBackup();
      const { part } = await backup.base(6, {
        bucket: { bases: [], cleanIndex: why === "is clean" ? 4 : 3 },
      });
      if (why === "is damaged") backup.store.flip(part);
      if (why === "is in a fork")
        for (const key of "ab") backup.journal(6, 6, recordAt(6, { key }));
      expect(await neededIn(backup, why === "lacks a log" ? [0, 1] : [0])).toEqual(indexesOf(4, 9));
    },
  );

  test.each(indexesOf(4, 9))(
    "at entry %i is repeated once, from the journal or a base",
    async (index) => {
      for (const source of ["journal", "last base", "two bases"]) {
        const { base, journal, restore } = startBackup(erasureAt(index));
        for (const at of [3, index]) await base(at);
        if (index > 4) journal(4, index - 1);
        if (source === "journal") journal(index, 9);
        if (source === "two bases") {
          await base(12, { oldest: "evicted" });
          journal(index + 1, 12);
        }
        expect(await restore({ untilMs: 3 * minuteMs })).toMatchObject({
          keys: [3, index],
          checkpoint: { erasures: [{ offset: 1 }] },
          erasures: { repeatedCount: 1, unknownCount: 0, hasGap: source !== "journal" },
        });
      }
    },
  );

  test("is found at the start of a segment", async () => {
    const [, second] = (await startBackup().base(9)).segments;
    const index = (second?.baseOffset ?? 0) + 3;
    const { base, restore } = startBackup(
      recordAt(index, { erases: true, key: "key-0".padEnd(1500) }),
    );
    await base(3);
    expect((await base(9)).segments[1]?.baseOffset).toBe(index - 3);
    expect((await restore({ beforeEntry: 4 })).keys).toEqual([3, 0]);
  });

  test.each([true, false])("in a gap is unknown if its object is lost: %s", async (isLost) => {
    const { base, restore, store } = startBackup(erasureAt(4));
    await base(3);
    const { object } = await base(9, { oldest: "evicted" });
    if (isLost) store.lose(object);
    expect((await restore({ untilMs: 3 * minuteMs })).erasures).toEqual({
      repeatedCount: Number(!isLost),
      unknownCount: Number(isLost),
      hasGap: true,
    });
  });

  test("isn't repeated if it's applied, left out, or of another log", async () => {
    const { base, journal, restore } = startBackup(
      ...[4, 5, 6].map(erasureAt),
      recordAt(7, { erases: true, log: 1 }),
    );
    await base(3);
    journal(4, 7);
    expect(await restore({ beforeEntry: 5 })).toMatchObject({
      keys: [3, 4, 6],
      erasures: { repeatedCount: 1, hasGap: true },
    });
  });

  test("may be in the other version of an entry", async () => {
    const { base, journal, restore } = startBackup();
    await base(3);
    for (const key of "ab") journal(4, 4, recordAt(4, { key }));
    expect((await restore({ beforeEntry: 4 })).erasures.hasGap).toBe(true);
  });
});
