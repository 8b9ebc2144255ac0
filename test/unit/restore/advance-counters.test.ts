/** What a restored or recovered cluster does so that programs of the lost one can keep running. */
import { describe, expect, it } from "vitest";

import type { Random } from "../../../src/common/random.ts";
import { withAdvancedCounters } from "../../../src/restore/advance-counters.ts";
import { CursorTable } from "../../../src/state-machine/cursors/table.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";

const always = (value: number): Random => ({ next: () => value, uuid: () => "" });
const cursor = { log: 0, offset: 3, movedMs: 7 };
const old: Checkpoint = {
  ...emptyCheckpoint,
  named: {
    nextLog: 5,
    position: 90,
    defaultRetention: { keys: true },
    logs: [],
    nextCursor: 9,
  },
  cursors: [
    { ...cursor, cursor: 2, name: "held", epoch: 41, holder: "worker" },
    { ...cursor, cursor: 8, name: "free", epoch: 4, holder: "" },
  ],
};

describe("the numbers of a new cluster", () => {
  it("skip ahead by a large, random step", () => {
    const least = withAdvancedCounters(old, always(0), 0).named;
    expect(least).toMatchObject({ nextLog: 5 + 2 ** 16, nextCursor: 9 + 2 ** 16, position: 90 });
    expect(withAdvancedCounters(old, always(0.5), 0).named?.nextLog).toBe(5 + 2 ** 16 + 2 ** 21);
  });

  it("skip ahead even if the state has no named logs yet", () => {
    const { named } = withAdvancedCounters({ ...emptyCheckpoint, endOffset: 12 }, always(0), 0);
    expect(named).toMatchObject({ nextLog: 1 + 2 ** 16, position: 12, logs: [] });
  });

  it("stay the same for existing cursors, which lose their claims", () => {
    expect(withAdvancedCounters(old, always(0), 0).cursors).toEqual([
      { ...cursor, cursor: 2, name: "held", epoch: 42, holder: "" },
      { ...cursor, cursor: 8, name: "free", epoch: 4, holder: "" },
    ]);
  });

  it("include epochs above those of the state, and above those of an earlier restore", () => {
    expect(withAdvancedCounters(old, always(0), 0).floors?.epoch).toBe(41 + 2 ** 20);
    const floors = { queue: 3, epoch: 500, position: 6 };
    expect(withAdvancedCounters({ ...old, floors }, always(0), 0).floors).toEqual({
      queue: 3 + 2 ** 16,
      epoch: 500 + 2 ** 20,
      generation: 2 ** 20,
      position: 6,
    });
    const inAYear = withAdvancedCounters(old, always(0), Date.UTC(2021, 0, 1));
    expect(inAYear.floors?.epoch).toBe(366 * 86_400);
  });

  it("include generations above those of all groups, whose members are dropped", () => {
    const texts = { protocolType: "consumer", protocol: "range", leaderId: "m" };
    const groups = [{ ...texts, group: "g", generation: 70, isStable: true, memberIds: ["m"] }];
    const floors = { queue: 0, epoch: 0, position: 0, generation: 9 };
    const next = withAdvancedCounters({ ...old, groups, floors }, always(0), 0);
    expect(next).toMatchObject({ groups: [], floors: { generation: 70 + 2 ** 20 } });
    expect(withAdvancedCounters(next, always(0), 0).floors?.generation).toBe(70 + 2 ** 21);
  });
});

describe("the offsets of groups in a new cluster", () => {
  it("count as used at the first look, however old they are", () => {
    const cursors = [{ ...cursor, cursor: 2, name: "g", epoch: 0, holder: "", usedMs: 7 }];
    const floors = { queue: 0, epoch: 0, position: 0, lookedMs: 9000 };
    const next = withAdvancedCounters({ ...old, cursors, floors }, always(0), 0);
    const table = new CursorTable(next, () => 3);
    table.lookedMs = next.floors?.lookedMs;
    table.apply({ type: "look", nowMs: 9500, gapMsMax: 1000 }, 9500);
    expect(table.rows()).toMatchObject([{ usedMs: 9500 }]);
  });
});

it("recoveries name all the clusters that they replace, and a restore names none", () => {
  const first = withAdvancedCounters({ ...old, formerClusterId: "a" }, always(0), 0);
  const { restored } = withAdvancedCounters({ ...first, formerClusterId: "b" }, always(0), 0);
  expect(restored?.recoveredFrom).toEqual(["b", "a"]);
  expect(
    withAdvancedCounters({ ...old, restored }, always(0), 0).restored?.recoveredFrom,
  ).toBeUndefined();
});
