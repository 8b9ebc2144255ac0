/** How the table of cursors divides the shards of a shared cursor, and who may move them. */
import { expect, test } from "vitest";

import { sharedConsumersMax, shardOf } from "../../../../src/common/api/cursors/shares.ts";
import { present } from "../../../../src/common/assert.ts";
import { isOutdated, offsetsOf, shareOf } from "../../../../src/state-machine/cursors/shares.ts";
import { CursorTable, isUnused } from "../../../../src/state-machine/cursors/table.ts";
import type { CursorChange } from "../../../../src/state-machine/cursors/table.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

const cursor = 1;

function start(offset = 10) {
  const table = new CursorTable(
    { cursors: [], floors: { epoch: 0, position: 0, queue: 0 } },
    () => 1000,
  );
  const apply = (change: CursorChange, atMs = 1) => table.apply(change, atMs);
  apply({ type: "create", log: 0, name: "trips", offset });
  const row = () => present(table.row(cursor), "the cursor exists");
  const share = (consumer: string) => present(shareOf(row(), consumer), "it has a share");
  const take = (consumer: string, epoch = shareOf(row(), consumer)?.epoch ?? 0) =>
    apply({ type: "take", cursor, consumer, holder: consumer, epoch });
  const leave = (consumer: string, epoch = 0) => apply({ type: "leave", cursor, consumer, epoch });
  const commit = (consumer: string, to: number, atMs = 1) =>
    apply({ type: "move", cursor, epoch: share(consumer).epoch, offset: to }, atMs);
  const outdated = () => row().shares?.filter((one) => isOutdated(row(), one)) ?? [];
  const settle = () => {
    for (let [next] = outdated(); next !== undefined; [next] = outdated()) take(next.consumer);
  };
  const join = (...consumers: string[]) => {
    for (const consumer of consumers) take(consumer);
    settle();
  };
  const sizes = () => row().shares?.map(({ shards }) => shards.length);
  return { table, apply, row, share, take, leave, commit, outdated, settle, join, sizes };
}

test("the hash is the one that formats.md records", () => {
  const keys = ["vehicle-7", "Köln", ""].map((key) => shardOf({ offset: 1, key }));
  const bytes = [Buffer.from("Köln"), Buffer.from([255, 0])].map((keyBytes) =>
    shardOf({ offset: 1, keyBytes }),
  );
  expect([keys, bytes, shardOf({ offset: 1000 })]).toEqual([[242, 229, 174], [229, 61], 8]);
});

test("a new consumer gets shards only after their owner has traded its share", () => {
  const { take, sizes, outdated } = start();
  take("a");
  take("b");
  expect([sizes(), outdated().map(({ consumer }) => consumer)]).toEqual([[256, 0], ["a"]]);
  take("a");
  expect([sizes(), outdated().map(({ consumer }) => consumer)]).toEqual([[128, 0], ["b"]]);
  take("b");
  expect([sizes(), outdated()]).toEqual([[128, 128], []]);
});

test("a consumer that stays keeps its shards when another one leaves", () => {
  const { join, leave, settle, share } = start();
  join("a", "b", "c");
  const before = share("c").shards;
  leave("a");
  settle();
  expect(share("c").shards).toEqual(expect.arrayContaining([...before]));
});

test.each([1, 2, 3])("any joins, leaves and trades end in an even division, seed %i", (seed) => {
  const random = new SeededRandom(seed, "shares");
  const { apply, row, take, leave, settle, sizes } = start();
  for (let step = 0; step < 400; step += 1) {
    const consumer = `c${random.integer(1, 20)}`;
    const action = random.pick(["take", "take", "leave", "late"]);
    if (action === "take") take(consumer);
    else if (action === "leave") leave(consumer);
    else apply({ type: "late", cursor, consumer, epoch: 0 });
    const held = row().shares?.flatMap(({ shards }) => shards) ?? [];
    expect(new Set(held).size).toBe(held.length);
  }
  settle();
  expect(sizes()?.reduce((sum, size) => sum + size)).toBe(256);
  expect(Math.max(...(sizes() ?? [])) - Math.min(...(sizes() ?? []))).toBeLessThanOrEqual(1);
});

test("others get the free shards of a late consumer, which keeps its own", () => {
  const { apply, join, leave, share, take, sizes, settle } = start();
  join("a", "b", "c", "d");
  leave("c");
  leave("d");
  apply({ type: "late", cursor, consumer: "a", epoch: share("a").epoch });
  take("b");
  expect(sizes()).toEqual([64, 192]);
  settle();
  expect(sizes()).toEqual([128, 128]);
});

test("consumers beyond 256 are standbys, up to a limit", () => {
  const { take, settle, sizes, leave, share } = start();
  for (let nth = 0; nth < sharedConsumersMax; nth += 1) take(`c${nth}`);
  expect([take("more").fault, take("c7").fault]).toEqual(["full", undefined]);
  for (let nth = 258; nth < sharedConsumersMax; nth += 1) leave(`c${nth}`);
  settle();
  expect(sizes()).toEqual([...Array<number>(256).fill(1), 0, 0]);
  leave("c0");
  settle();
  expect(share("c256").shards).toHaveLength(1);
});

test("a repeated take, and a late end of an earlier share, change nothing", () => {
  const { take, leave, row, share } = start();
  take("a");
  const { epoch } = share("a");
  take("a");
  const before = row();
  take("a", epoch);
  take("a", 0);
  leave("a", epoch);
  expect(row()).toBe(before);
});

test("the cursor's offset and time are those of its slowest shard", () => {
  const { join, commit, row } = start();
  join("a", "b");
  commit("a", 50, 7);
  expect(row()).toMatchObject({ offset: 10, movedMs: 1 });
  commit("b", 30, 8);
  expect(row()).toMatchObject({ offset: 30, movedMs: 8 });
  commit("b", 50);
  expect(row()).not.toHaveProperty("shardOffsets");
});

test("an inherited share starts at its slowest shard, and no shard moves back", () => {
  const { join, commit, leave, take, share, row } = start();
  join("a", "b");
  commit("a", 50);
  leave("b");
  take("a");
  expect(share("a").offset).toBe(10);
  commit("a", 20);
  expect(new Set(offsetsOf(row()))).toEqual(new Set([50, 20]));
});

test("only a current share's epoch moves a shared cursor", () => {
  const { table, apply, take, leave, share, row } = start();
  take("a");
  const { epoch: old } = share("a");
  take("a");
  for (const epoch of [0, old]) {
    expect(apply({ type: "move", cursor, epoch, offset: 20 }).fault).toBe("taken");
    expect(table.faultOf({ cursor, epoch, from: 10, to: 20 })?.fault).toBe("taken");
  }
  const { epoch } = share("a");
  expect(apply({ type: "claim", cursor, epoch, holder: "x" }).fault).toBe("taken");
  expect(apply({ type: "release", cursor, epoch }).fault).toBe("taken");
  expect(apply({ type: "set", cursor, epoch, offset: 0 }).fault).toBe("taken");
  leave("a");
  expect(apply({ type: "move", cursor, epoch, offset: 20 }).fault).toBe("taken");
  expect(row().offset).toBe(10);
});

test("an append must start at its share's offset", () => {
  const { table, join, commit, share } = start();
  join("a", "b");
  commit("a", 50);
  const step = { cursor, epoch: share("a").epoch, to: 60 };
  expect(table.faultOf({ ...step, from: 10 })?.row?.offset).toBe(50);
  expect(table.faultOf({ ...step, from: 50 })).toBeUndefined();
});

test("nobody takes a share while an exclusive consumer has the cursor", () => {
  const { apply, take } = start();
  apply({ type: "claim", cursor, epoch: 0, holder: "x" });
  expect(take("a").fault).toBe("taken");
});

test("a skip stops only the shares that it moves, and accepts commits that it has passed", () => {
  const { table, apply, join, commit, share, sizes } = start();
  join("a", "b");
  commit("a", 80);
  apply({ type: "move", cursor, epoch: 0, offset: 50, isOfAll: true });
  expect([share("a").isMoved, share("b").isMoved, sizes()]).toEqual([undefined, true, [128, 128]]);
  expect([commit("b", 50).fault, commit("b", 51).fault]).toEqual([undefined, "moved"]);
  expect(table.faultOf({ cursor, epoch: share("b").epoch, from: 10, to: 20 })).toBeDefined();
});

test("a commit in flight can't undo a rewind", () => {
  const { apply, join, commit, settle, share } = start();
  join("a");
  apply({ type: "set", cursor, epoch: 0, offset: 5 });
  expect(commit("a", 20).fault).toBe("moved");
  settle();
  expect(share("a").offset).toBe(5);
});

test("a Kafka group can't move a shared cursor or let it expire, but its reset moves it", () => {
  const { apply, join, row, share } = start();
  join("a");
  const offsets = [[0, 3, ""]] as const;
  const commit = {
    type: "commit",
    name: "trips",
    offsets,
    canMoveAny: true,
    cursorsMax: 9,
  } as const;
  expect(apply(commit).faults).toEqual(["taken"]);
  expect(apply({ ...commit, isOfAll: true }).faults).toEqual([undefined]);
  expect([row().offset, share("a").isMoved]).toEqual([3, true]);
  expect(isUnused({ ...row(), usedMs: 0 }, 100)).toBe(false);
});
