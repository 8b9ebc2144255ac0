/** A cursor remembers its filter, and a poll neither hangs nor writes without need. */
import { expect, test } from "vitest";

import { filterIdOf } from "../../../../src/client/core/cursors/cursor-filter.ts";
import type { ConsumeOptions } from "../../../../src/index.ts";
import { all } from "../queues/cluster.ts";
import { groupWorld } from "./group-world.ts";

const other = { code: "invalid-request", message: expect.stringContaining("own cursor") as string };

async function filterWorld(nodes = 1) {
  const world = await groupWorld({ keys: true }, nodes);
  await world.produce(4);
  const poll = async (options: ConsumeOptions = {}): Promise<number[]> => {
    const offsets = [];
    for await (const record of world.log.consume({ ...options, cursor: "trips" })) {
      offsets.push(record.offset);
      await record.commit();
    }
    return offsets;
  };
  const entries = (): number => world.cluster.leader()?.status().commitIndex ?? NaN;
  return { ...world, poll, entries };
}

test("the id of a filter never changes, and has no key in it", () => {
  const filters = [{}, { contains: "" }, { key: "a" }, { keyPrefix: "a", contains: "b" }];
  expect(filters.map(filterIdOf)).toMatchInlineSnapshot(`
    [
      "none",
      "none",
      "key:99798953",
      "keyPrefix+contains:ff1d9f1e",
    ]
  `);
});

test.each([
  [{ key: "car-1" }, { key: "car-2" }],
  [{ key: "car-1" }, { keyPrefix: "car-1" }],
  [{ key: "car-1" }, {}],
  [{}, { key: "car-1" }],
  [{ contains: "1" }, { contains: "2" }],
  [{ key: "nobody" }, { key: "car-1" }],
])("after a consumer with %j, one with %j is refused", async (first, second) => {
  const { cluster, poll, cursor, join } = await filterWorld();
  await poll(first);
  const before = await cursor();
  expect(before.filter).toBe(filterIdOf(first));
  for (const exclusive of [true, false])
    await expect(poll({ ...second, exclusive })).rejects.toMatchObject(other);
  const member = join(second);
  await cluster.advance(500);
  expect(member.failure).toMatchObject(other);
  expect(await cursor()).toEqual(before);
  expect(await poll(first)).toEqual([]);
});

test("a move or a reset makes a cursor forget its filter, but a repeated setCursor doesn't", async () => {
  const { log, poll, produce, cursor } = await filterWorld();
  await poll({ key: "car-1" });
  await log.setCursor("trips", 0);
  await expect(poll()).rejects.toMatchObject(other);
  await log.setCursor("trips", (await cursor()).offset, { reset: true });
  await produce(2);
  expect(await poll({ key: "car-4" })).toEqual([4]);
  await produce(1);
  expect(await log.setCursor("trips", "latest")).toMatchObject({ filter: null });
  await produce(1);
  expect(await poll()).toEqual([7]);
  await log.deleteCursor("trips");
  expect(await poll({ key: "car-2" })).toEqual([2]);
});

test("without a claim, the first commit or append decides between two filters", async () => {
  const { admin, log, cursor } = await filterWorld();
  const bills = admin.log("bills", { create: true });
  const first = async (key: string) => {
    const { value } = await log.consume({ cursor: "trips", exclusive: false, key }).next();
    return value ?? expect.unreachable();
  };
  const [one, two] = [await first("car-0"), await first("car-1")];
  expect((await cursor()).filter).toBeNull();
  await bills.produce("bill", { after: one });
  const refusal = { ...other, outcome: "not_applied" };
  await expect(bills.produce("bill", { after: two })).rejects.toMatchObject(refusal);
  await expect(two.commit()).rejects.toMatchObject(other);
  expect(await bills.endOffset()).toBe(1);
});

test.each([true, false])("of two filters that start together, one wins (%s)", async (shared) => {
  const { cluster, join } = await filterWorld(3);
  const members = ["car-1", "car-2"].map((key) => join({ key, shared }));
  await cluster.advance(40_000);
  expect(members.map(({ failure }) => failure?.code).sort()).toEqual([
    "invalid-request",
    undefined,
  ]);
});

test("a filter outlasts a checkpoint and a restart", async () => {
  const { cluster, poll } = await filterWorld();
  await poll({ key: "car-1" });
  const node = cluster.leader() ?? expect.unreachable();
  await node.stop();
  await node.restart();
  await expect(poll()).rejects.toMatchObject(other);
});

test.each([{}, { key: "car-1" }, { to: 2 }])(
  "an idle poll with %j writes nothing",
  async (given) => {
    const { poll, entries } = await filterWorld();
    await poll(given);
    const before = entries();
    for (let nth = 0; nth < 3; nth += 1) expect(await poll(given)).toEqual([]);
    expect(entries()).toBe(before);
  },
);

test("a poll whose filter finds nothing only moves the cursor", async () => {
  const { poll, produce, entries, cursor } = await filterWorld();
  await poll({ key: "car-1" });
  await produce(2);
  const before = entries();
  expect(await poll({ key: "car-1" })).toEqual([]);
  expect([entries() - before, (await cursor()).lag]).toEqual([1, 0]);
});

test("a poll without lag still reports the records that retention has deleted unread", async () => {
  const { cluster, admin, poll, produce, cursor } = await filterWorld();
  await poll();
  await produce(2);
  await admin.createLog("positions", { retentionMs: 1000, force: true });
  await cluster.until(async () => (await cursor()).deleted === 2, { timeoutMs: 600_000 });
  await expect(poll()).rejects.toMatchObject({ code: "offset-trimmed" });
});

test("a poll whose whole range is compacted away throws once, and moves its cursor", async () => {
  const { admin, log, poll, produce } = await filterWorld();
  await produce(50);
  await admin.createLog("positions", { compact: true, force: true });
  await log.compact();
  await expect(poll({ to: 4 })).rejects.toMatchObject({ code: "key-changed" });
  expect(await poll({ to: 4 })).toEqual([]);
});

test("a consumer waits for a claim until its timeout, and then leaves the line", async () => {
  const { cluster, log, join, cursor } = await filterWorld();
  const holder = join({ shared: false, holder: "service", finish: () => undefined });
  await cluster.advance(500);
  let failure: unknown;
  all(log.consume({ cursor: "trips", timeoutMs: 2000 })).catch((error: unknown) => {
    failure = error;
  });
  await cluster.advance(1500);
  expect(failure).toBeUndefined();
  await cluster.advance(1000);
  expect(failure).toMatchObject({ code: "cursor-taken", fields: { holder: "service" } });
  holder.leave();
  await cluster.advance(500);
  expect((await cursor()).holder).toBeNull();
});
