/** Where cursors can be moved to, and what consumers do when the log's start or the cursor moves. */
import { expect, test } from "vitest";

import { boundedReadingOf } from "../../../../src/agent/node-metrics.ts";
import { present } from "../../../../src/common/assert.ts";
import type { CursorRecord, ProglogError } from "../../../../src/index.ts";
import { groupWorld, range } from "./group-world.ts";
import type { Member } from "./group-world.ts";

const plain = { shared: false };
const unclaimed = { ...plain, exclusive: false };
const kinds = [unclaimed, plain, { shared: true }];

/** A log whose start moves all the time. */
async function expiring() {
  const world = await groupWorld({ retentionMs: 5000 });
  const traffic = async (seconds: number): Promise<void> => {
    for (let nth = 0; nth < 2 * seconds; nth += 1)
      await Promise.all([world.produce(1), world.cluster.advance(500)]);
  };
  const start = async () => (await world.admin.logs()).at(-1)?.startOffset ?? 0;
  return { ...world, traffic, start };
}

test("setCursor takes what from takes", async () => {
  const { cluster, log, produce } = await groupWorld();
  await produce(10);
  await cluster.advance(60_000);
  const { timestampMs } = await produce(10);
  await cluster.advance(10);
  const offsets = [];
  for (const to of [new Date(timestampMs), "latest", -3, "earliest", -100] as const)
    offsets.push((await log.setCursor("trips", to, { reset: true })).offset);
  expect(offsets).toEqual([10, 20, 17, 0, 0]);
  await expect(log.setCursor("trips", new Date(timestampMs + 60_000))).rejects.toThrow("future");
  await expect(log.setCursor("trips", undefined as never)).rejects.toThrow("must be an offset");
});

test("setCursor takes the present of a clock that is ahead, and any record's timestamp", async () => {
  const { cluster, log, produce } = await groupWorld();
  const node = present(cluster.nodes[0], "there is a node");
  await produce(10);
  expect((await log.setCursor("trips", new Date(cluster.clock.wallNow() + 5000))).offset).toBe(10);
  node.skewClock({ stepMs: 3_600_000 });
  await cluster.skip(70_000);
  const { timestampMs } = await produce(5);
  node.skewClock({ stepMs: 0 });
  await cluster.skip(70_000);
  expect((await log.setCursor("other", new Date(timestampMs))).offset).toBe(10);
  await expect(log.setCursor("other", new Date(timestampMs + 1))).rejects.toThrow("future");
});

test("setCursor moves a claimed cursor, and names its holder", async () => {
  const { cluster, log, join } = await groupWorld();
  join({ ...plain, exclusive: true, holder: "worker-7" });
  await cluster.advance(500);
  expect(await log.setCursor("trips", "latest")).toMatchObject({ holder: "worker-7" });
});

test("with a time in the future, from and start deliver no earlier record", async () => {
  const { cluster, log, produce, join, offsets } = await groupWorld();
  const time = new Date((await produce(1)).timestampMs + 10_000);
  const first = log.consume({ from: time, follow: true }).next();
  const member = join({ ...plain, start: time });
  await cluster.advance(2000);
  await produce(1);
  // A restart must not forget the time.
  member.leave();
  const once = join({ ...plain, start: time, follow: false });
  join({ start: time });
  await cluster.advance(10_000);
  await produce(1);
  await cluster.advance(500);
  expect([(await first).value?.offset, offsets(), once.failure]).toEqual([2, [2], undefined]);
});

test.each(kinds)("a cursor stays at the oldest record until its first commit: %j", async (kind) => {
  const { cluster, log, join, traffic, start, cursor } = await expiring();
  await traffic(20);
  const failed = join({ ...kind, finish: () => undefined });
  await cluster.advance(2000);
  failed.leave();
  await traffic(20);
  expect(await cursor()).toEqual(expect.not.objectContaining({ deleted: expect.anything() }));
  // A move forward must not put it in front of the start.
  expect((await log.setCursor("trips", 1)).offset).toBe(await start());
  const oldest = await start();
  const finish = async (batch: CursorRecord[]) =>
    member.client.produce("x", { after: batch.at(-1) });
  const member: Member = join({ ...kind, finish });
  await cluster.advance(200);
  expect([member.refusals, member.failure, (await cursor()).lag]).toEqual([[], undefined, 0]);
  expect(member.got[0]?.offset).toBeOneOf([oldest, await start()]);
});

test.each(kinds)("onTrimmed lets an overtaken consumer continue: %j", async (kind) => {
  const { cluster, log, join, traffic, start, cursor } = await expiring();
  await traffic(1);
  await log.setCursor("trips", 1);
  await traffic(20);
  const without = join(kind);
  const refusing = join({ ...kind, onTrimmed: () => Promise.reject(new Error("no")) });
  await cluster.advance(1000);
  expect([without.failure?.code, refusing.failure?.message]).toEqual(["offset-trimmed", "no"]);
  expect((await cursor()).offset).toBe(1);
  const errors: ProglogError[] = [];
  const onTrimmed = async (error: ProglogError): Promise<void> => {
    errors.push(error);
    // The start moves again meanwhile.
    await cluster.clock.sleep(8000);
  };
  const before = await start();
  const member = join({ ...kind, onTrimmed });
  await traffic(10);
  expect(errors).toMatchObject([{ code: "offset-trimmed", fields: { cursor: "trips" } }]);
  expect(member.got[0]?.offset).toBeGreaterThan(before);
  expect([member.failure, (await cursor()).lag]).toEqual([undefined, 0]);
});

test("onTrimmed works without a cursor, and limit counts across it", async () => {
  const { log, traffic, start } = await expiring();
  await traffic(20);
  const [offsets, oldest] = [[] as number[], await start()];
  for await (const batch of log.batches({ from: 1, limit: 3, onTrimmed: () => offsets.push(-1) }))
    offsets.push(...batch.map(({ offset }) => offset));
  expect(offsets).toEqual([-1, ...range(oldest, oldest + 3)]);
});

test.each([
  [plain, 10, "cursor-moved"],
  [unclaimed, 100, undefined],
])("a consumer with %j whose cursor is moved ahead gets %i records", async (kind, count, code) => {
  const { cluster, log, produce, join, hang } = await groupWorld();
  await produce(100);
  const member = join({ ...kind, max: 10 });
  const thaw = hang(member);
  await cluster.advance(500);
  await log.setCursor("trips", "latest");
  thaw();
  await cluster.advance(500);
  expect([member.got.length, member.failure?.code, member.warnings]).toEqual([count, code, []]);
});

test("a program that commits with setCursor too gets no warning", async () => {
  const { cluster, log, produce, join } = await groupWorld();
  await produce(100);
  const member = join({
    ...plain,
    max: 10,
    finish: async (batch) =>
      log.setCursor("trips", (batch.at(-1)?.offset ?? 0) + 1).then(async () => batch[0]?.commit()),
  });
  await cluster.advance(2000);
  expect([member.got.length, member.warnings]).toEqual([100, []]);
});

test("listings and metrics have the age of the oldest unread record", async () => {
  const { cluster, admin, log, produce } = await groupWorld();
  await produce(1);
  await cluster.advance(60_000);
  await produce(1);
  for (const offset of [0, 1, 2]) await log.setCursor(`at-${offset}`, offset);
  await cluster.advance(30_000);
  for (const listing of [log.cursors({ withLagMs: true }), admin.allCursors({ withLagMs: true })]) {
    const seconds = (await listing).map(({ lagMs }) => lagMs && Math.round(lagMs / 1000));
    expect(seconds).toEqual([90, 30, undefined]);
  }
  expect((await log.cursors())[0]).not.toHaveProperty("lagMs");
  const { core, process } = present(cluster.leader()?.life, "a node leads");
  let text = "";
  void boundedReadingOf(core, process, 1000).then((read) => (text = read));
  await cluster.until(() => text !== "");
  const values = [...text.matchAll(/^proglog_cursor_lag_seconds\{.*\} (\d+)/gm)].map(
    ([, one]) => one,
  );
  expect(values).toEqual(["90", "30", "0"]);
});

test("explain's remedy for an overtaken group skips the deleted records, and repeats none", async () => {
  const { admin, log, join, hang, traffic, offsets, cursor } = await expiring();
  const [hangs, works] = [join(), join()];
  await traffic(2);
  hang(hangs);
  await traffic(30);
  const { findings } = await admin.cluster.explain();
  const { action } = findings.find(({ code }) => code === "unread-deleted") ?? {};
  expect(action).toContain("run proglog cursors set trips earliest --log positions. Or");
  const { deleted = 0, offset } = await cursor();
  expect((await log.setCursor("trips", "earliest")).offset).toBeGreaterThanOrEqual(
    offset + deleted,
  );
  await traffic(2);
  const got = offsets();
  expect([deleted > 0, new Set(got).size, works.refusals]).toEqual([true, got.length, []]);
});

test("explain names a consumer that hangs in its first batch on a log that expires", async () => {
  const { admin, join, hang, traffic } = await expiring();
  await traffic(1);
  hang(join());
  await traffic(65);
  const { findings } = await admin.cluster.explain();
  expect(findings.map(({ code }) => code)).toContain("consumer-stuck");
});

test("a consumer isn't stuck at the first record after retention has emptied its log", async () => {
  const { cluster, log, produce, join, hang } = await expiring();
  const member = join();
  await produce(3);
  await cluster.skip(120_000);
  hang(member);
  await produce(1);
  const [cursor] = await log.cursors({ withLagMs: true });
  expect([cursor?.offset, cursor?.lag, cursor?.stuckMs]).toEqual([3, 1, undefined]);
});

test.each([0, 20])(
  "after %i s, a group's first commit lets retention overtake all keys",
  async (seconds) => {
    const { cluster, produce, join, hang, traffic, cursor } = await expiring();
    await traffic(seconds);
    await cluster.advance(10_000);
    const told: string[] = [];
    const [hangs] = [join(), join({ onTrimmed: ({ code }) => void told.push(code) })];
    await cluster.advance(500);
    const thaw = hang(hangs);
    await produce(100);
    await traffic(20);
    expect((await cursor()).deleted).toBeGreaterThan(100);
    hangs.leave();
    thaw();
    await traffic(2);
    expect(told).toEqual(["offset-trimmed"]);
  },
);

test("a start before the oldest record stays at the oldest record", async () => {
  const { cluster, log, join, traffic, cursor } = await expiring();
  await traffic(20);
  const member = join({ ...plain, start: new Date(0), finish: () => undefined });
  await log.setCursor("set", new Date(0));
  await cluster.advance(500);
  member.leave();
  await traffic(20);
  expect(await cursor()).not.toHaveProperty("deleted");
  expect(await log.cursor("set")).not.toHaveProperty("deleted");
});

test("a consumer's commit doesn't undo a rewind to the oldest record", async () => {
  const { cluster, log, produce, join } = await groupWorld();
  const member = join(plain);
  await produce(10);
  await cluster.advance(500);
  await log.setCursor("trips", "earliest", { reset: true });
  await produce(1);
  await cluster.advance(500);
  expect(member.refusals).toEqual(["cursor-moved"]);
});

test("onTrimmed ends before its keys move, so only one consumer calls it", async () => {
  const { cluster, log, produce, join } = await expiring();
  await produce(10);
  await log.setCursor("trips", 1);
  await cluster.advance(20_000);
  const told: string[] = [];
  const onTrimmed = async ({ code }: ProglogError) => cluster.clock.sleep(1000 * told.push(code));
  for (const ms of [500, 5000]) {
    join({ onTrimmed });
    await cluster.advance(ms);
  }
  expect(told).toEqual(["offset-trimmed"]);
});
