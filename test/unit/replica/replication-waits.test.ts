/** Each wait for copies ends once and in time, and counts only copies that the leader knows of. */
import { expect, test } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import type { RaftStatus } from "../../../src/raft/index.ts";
import { memberDisksOf, ReplicationWaits } from "../../../src/replica/replication-waits.ts";
import type { CopiesHeld, CopyCount } from "../../../src/replica/replication-waits.ts";

const later = Number.MAX_SAFE_INTEGER;

function world(countMax = 10) {
  const disks: Record<string, number> = { a: 5, b: 3, c: 0 };
  const leader = { isLeading: true, now: 0 };
  const clock = { ...systemClock, now: () => leader.now };
  const waits = new ReplicationWaits(clock, countMax, () =>
    leader.isLeading
      ? { memberIds: Object.keys(disks), durableIndex: (id) => disks[id] ?? 0 }
      : undefined,
  );
  const ended: [string, CopiesHeld][] = [];
  const add = (name: string, index: number, copies: CopyCount, deadline = later) =>
    waits.add(index, copies, deadline, (held) => ended.push([name, held]));
  return { disks, leader, waits, ended, add };
}

test("a wait ends as soon as enough disks have the entry, and no earlier", () => {
  const { disks, waits, ended, add } = world();
  add("two of 3", 3, 2);
  expect(ended).toEqual([["two of 3", { isMet: true, acks: 2 }]]);
  add("three of 3", 3, 3);
  add("all of 4", 4, "all");
  disks["c"] = 3;
  waits.wake();
  expect(ended.slice(1)).toEqual([["three of 3", { isMet: true, acks: 3 }]]);
  disks["b"] = 9;
  disks["c"] = 9;
  waits.wake();
  waits.wake();
  expect(ended.slice(2)).toEqual([["all of 4", { isMet: true, acks: 3 }]]);
  expect(waits.isEmpty).toBe(true);
});

test("waits that end together no longer count toward the limit", () => {
  const { disks, waits, ended, add } = world(3);
  for (const round of [1, 2, 3]) {
    for (const name of ["a", "b", "c"]) add(name, 10 * round, 2);
    expect(waits.isFull).toBe(true);
    Object.assign(disks, { a: 10 * round, b: 10 * round });
    waits.wake();
    expect(waits.count).toBe(0);
  }
  expect(ended.every(([, { isMet }]) => isMet)).toBe(true);
});

test("indexes are compared as numbers, however many digits they have", () => {
  const indexes = [9, 10, 95, 1200];
  for (const a of indexes) {
    for (const b of indexes) {
      const { disks, waits, ended, add } = world(12);
      Object.assign(disks, { a: 0, b: 0, c: 0 });
      const expected: string[] = [];
      for (const copies of [1, 2, 3]) {
        for (const index of indexes) {
          const name = `${copies} copies of ${index}`;
          add(name, index, copies);
          if ([a, b, 100].filter((held) => held >= index).length >= copies) expected.push(name);
        }
      }
      Object.assign(disks, { a, b, c: 100 });
      waits.wake();
      expect(ended.map(([name]) => name)).toEqual(expected);
    }
  }
});

test("waits for different numbers of copies don't hold each other up", () => {
  const { disks, waits, ended, add } = world();
  add("three", 4, 3);
  add("two", 4, 2);
  disks["b"] = 4;
  waits.wake();
  expect(ended).toEqual([["two", { isMet: true, acks: 2 }]]);
});

test("a member that hasn't answered the leader yet doesn't count as a copy", () => {
  const [a, b, c] = ["a", "b", "c"].map((id) => ({ id, name: id, rpcAddr: id, httpAddr: id }));
  const configuration = { voters: [a, b], learners: [c] };
  const followers = [{ id: "b", matchIndex: 7 }];
  const status = { role: "leader", id: "a", durableIndex: 9, configuration, followers };
  const disks = memberDisksOf(status as unknown as RaftStatus);
  expect(disks?.memberIds.map(disks.durableIndex)).toEqual([9, 7, 0]);
  expect(memberDisksOf({ ...status, role: "follower" } as unknown as RaftStatus)).toBeUndefined();
});

test("`all` means the current members", () => {
  const { disks, waits, ended, add } = world();
  add("all", 5, "all");
  disks["b"] = 5;
  disks["c"] = 5;
  disks["d"] = 4;
  waits.wake();
  expect(ended).toEqual([]);
  delete disks["d"];
  waits.wake();
  expect(ended).toEqual([["all", { isMet: true, acks: 3 }]]);
});

test("a number of copies that the remaining members can't have is never met", () => {
  const { disks, waits, ended, add } = world();
  add("three", 5, 3);
  delete disks["c"];
  disks["b"] = 5;
  waits.wake();
  expect(ended).toEqual([]);
  disks["d"] = 5;
  waits.wake();
  expect(ended).toEqual([["three", { isMet: true, acks: 3 }]]);
});

test("cancelling a wait ends only that wait and frees its capacity, and does nothing once it has ended", () => {
  const { disks, waits, ended, add } = world(2);
  const giveUp = add("left", 4, 3);
  add("stays", 4, 3);
  expect(waits.isFull).toBe(true);
  giveUp();
  giveUp();
  expect(ended).toEqual([["left", { isMet: false, acks: 1 }]]);
  expect(waits.count).toBe(1);
  const giveUpLate = add("met", 5, 1);
  giveUpLate();
  disks["b"] = 4;
  disks["c"] = 4;
  waits.wake();
  expect(ended.slice(1).map(([name]) => name)).toEqual(["met", "stays"]);
});

test("a wait that isn't met ends at its deadline, and says how many disks have the entry", () => {
  const { leader, waits, ended, add } = world();
  add("soon", 4, 3, 10);
  add("later", 4, 3, 20);
  leader.now = 10;
  waits.expire();
  expect(ended).toEqual([["soon", { isMet: false, acks: 1 }]]);
  leader.now = 20;
  waits.expire();
  expect(ended.slice(1)).toEqual([["later", { isMet: false, acks: 1 }]]);
  add("too late", 4, 3, 20);
  expect(ended.slice(2)).toEqual([["too late", { isMet: false, acks: 1 }]]);
});

test("all waits end when leadership is lost, because only a leader knows what is on the other disks", () => {
  const { leader, waits, ended, add } = world();
  add("one", 4, 3);
  leader.isLeading = false;
  waits.wake();
  add("two", 4, 3);
  expect(ended.map(([name, { isMet }]) => [name, isMet])).toEqual([
    ["one", false],
    ["two", false],
  ]);
});

test("limits the number of waits", () => {
  const { waits, ended, add } = world(1);
  add("one", 9, 3);
  expect(waits.isFull).toBe(true);
  add("two", 9, 3);
  expect(ended).toEqual([["two", { isMet: false, acks: 0 }]]);
});

test("each wait ends at its own deadline, whatever the order in which they were added", () => {
  const { leader, waits, ended, add } = world();
  add("20", 6, 2, 20);
  add("10", 6, 3, 10);
  add("40", 7, 2, 40);
  add("30", 7, "all", 30);
  add("50", 8, "all", 50);
  for (const now of [10, 20, 30, 40, 50]) {
    leader.now = now;
    waits.expire();
    expect(ended.splice(0).map(([name]) => name)).toEqual([String(now)]);
  }
});

test("an entry with enough copies is confirmed even at the limit of waits, or with no time left", () => {
  const { ended, add } = world(1);
  add("waits", 9, 3);
  add("no room", 3, 2);
  add("no time", 3, 2, 0);
  expect(ended.map(([, { isMet }]) => isMet)).toEqual([true, true]);
});
