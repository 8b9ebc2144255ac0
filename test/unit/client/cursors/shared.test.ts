/** Consumers that share a cursor, on a simulated cluster. */
import { expect, test } from "vitest";

import type { ShareRequest } from "../../../../src/common/api/log-description.ts";
import { present } from "../../../../src/common/assert.ts";
import { groupWorld, range } from "./group-world.ts";

test("consumers divide the keys, and are one cursor", async () => {
  const { cluster, log, produce, join, offsets } = await groupWorld({}, 3);
  const members = ["a", "b", "c"].map((holder) => join({ holder }));
  await cluster.advance(1000);
  await produce(200);
  await cluster.advance(2000);
  const keys = members.map(({ got }) => new Set(got.map(({ key }) => key)).size);
  expect([Math.min(...keys) > 5, keys.reduce((sum, size) => sum + size)]).toEqual([true, 50]);
  expect(offsets()).toEqual(range(0, 200));
  const [cursor, ...others] = await log.cursors();
  expect([cursor, others]).toMatchObject([{ name: "trips", offset: 200, holder: null }, []]);
  expect(cursor?.consumers?.map(({ holder, lag }) => `${holder} ${lag}`).sort()).toEqual([
    "a 0",
    "b 0",
    "c 0",
  ]);
});

test("a join and a leave take effect at once, and repeat nothing", async () => {
  const { cluster, produce, join, offsets, sizes } = await groupWorld();
  const first = join();
  await produce(100);
  await cluster.advance(500);
  join();
  await produce(100);
  await cluster.advance(300);
  expect(await sizes()).toEqual([128, 128]);
  first.leave();
  await produce(100);
  await cluster.advance(300);
  expect([await sizes(), offsets(), first.failure]).toEqual([[256], range(0, 300), undefined]);
});

test.each(Array.from({ length: 12 }, (_, ms) => ms))(
  "a consumer that stops %i ms after a trade has begun leaves no share behind",
  async (ms) => {
    const { cluster, join, cursor } = await groupWorld({}, 3);
    cluster.network({ delayMs: [1, 1] });
    const [first, second] = [join(), join()];
    await cluster.advance(2000);
    first.leave();
    await cluster.advance(ms);
    second.leave();
    await cluster.advance(500);
    expect([await cursor(), second.failure]).toEqual([
      expect.not.objectContaining({ consumers: expect.anything() }),
      undefined,
    ]);
  },
);

test("a client that closes leaves the group, unless its handler is running", async () => {
  const { cluster, produce, join, hang, sizes } = await groupWorld();
  const [idle, busy] = [join(), join(), join()];
  await cluster.advance(500);
  await idle.client.close();
  await cluster.advance(500);
  expect(await sizes()).toEqual([128, 128]);
  hang(busy);
  await produce(100);
  await cluster.advance(100);
  await busy.client.close();
  await cluster.advance(500);
  expect(await sizes()).toEqual([128, 128]);
});

test("keys don't move while a handler works on them", async () => {
  const { cluster, produce, join, hang, offsets, sizes } = await groupWorld();
  const thaw = hang(join());
  await produce(100);
  await cluster.advance(500);
  const second = join();
  await cluster.advance(120_000);
  expect([await sizes(), second.got]).toEqual([[256, 0], []]);
  thaw();
  await cluster.advance(500);
  expect([await sizes(), offsets()]).toEqual([[128, 128], range(0, 100)]);
});

test("the keys of a consumer that leaves don't wait for one that hangs", async () => {
  const { cluster, produce, join, hang, sizes } = await groupWorld();
  const [hanging, leaving] = [join(), join(), join()];
  await cluster.advance(500);
  hang(hanging);
  await produce(100);
  await cluster.advance(500);
  leaving.leave();
  await cluster.advance(2500);
  expect((await sizes())?.reduce((sum, size) => sum + size)).toBe(256);
});

test("keys wait for a commit that lags behind", async () => {
  const { cluster, produce, join, offsets, sizes } = await groupWorld();
  const later = (batch: { commit(): Promise<void> }[]): undefined => {
    void cluster.clock.sleep(300).then(async () => batch.at(-1)?.commit());
  };
  join({ finish: later });
  for (let nth = 0; nth < 80; nth += 1) {
    if (nth === 5) join();
    await Promise.all([produce(10), cluster.advance(100)]);
  }
  await cluster.advance(1000);
  expect([await sizes(), offsets()]).toEqual([[128, 128], range(0, 800)]);
});

test("a consumer that never commits gives up keys after ten seconds", async () => {
  const { cluster, produce, join, sizes } = await groupWorld();
  const first = join({ finish: () => undefined });
  await produce(100);
  await cluster.advance(500);
  const second = join();
  await cluster.advance(9000);
  expect(await sizes()).toEqual([256, 0]);
  await cluster.advance(2000);
  expect([await sizes(), first.got.length + second.got.length]).toEqual([[128, 128], 200]);
  await expect(first.got[0]?.commit()).rejects.toMatchObject({ code: "cursor-taken" });
});

test("a committed record can be committed again after its keys have moved", async () => {
  const { cluster, produce, join } = await groupWorld();
  const first = join();
  await produce(10);
  await cluster.advance(500);
  join();
  await cluster.advance(500);
  await expect(first.got.at(-1)?.commit()).resolves.toBeUndefined();
});

test("a consumer that is cut off loses its keys after leaseMs, and joins again", async () => {
  const { cluster, produce, join, hang, sizes } = await groupWorld();
  const [cut, other] = [join({ leaseMs: 2000 }), join()];
  await cluster.advance(500);
  const thaw = hang(cut);
  await produce(100);
  await cluster.advance(100);
  for (const node of cluster.nodes) cluster.cut(cut.client, node);
  await cluster.advance(2500);
  expect([await sizes(), other.got.length]).toEqual([[256], 100]);
  expect(other.got.at(-1)?.epoch).toBeGreaterThan(cut.got[0]?.epoch ?? Infinity);
  cluster.heal();
  thaw();
  await cluster.advance(8000);
  expect([await sizes(), cut.refusals, cut.failure]).toEqual([
    [128, 128],
    ["cursor-taken"],
    undefined,
  ]);
  expect(cut.warnings.join()).toContain("has lost its keys");
});

test("a change of leader costs no consumer its keys", async () => {
  const { cluster, produce, join, offsets } = await groupWorld({}, 3);
  const members = [join({ leaseMs: 1000 }), join({ leaseMs: 1000 })];
  await cluster.advance(1000);
  await produce(100);
  cluster.leader()?.crash();
  await cluster.advance(20_000);
  await produce(100);
  await cluster.advance(1000);
  expect(offsets()).toEqual(range(0, 200));
  expect(members.flatMap(({ refusals }) => refusals)).toEqual([]);
});

test("the whole group is rewound, skipped and deleted while it runs", async () => {
  const { cluster, log, produce, join, hang, offsets } = await groupWorld();
  const members = [join(), join()];
  await produce(100);
  await cluster.advance(2000);
  offsets();
  await log.setCursor("trips", 40, { reset: true });
  await cluster.advance(500);
  expect(offsets()).toEqual(range(40, 100));
  const thaws = members.map(hang);
  await produce(50);
  await cluster.advance(100);
  await produce(50);
  await log.setCursor("trips", -10);
  await cluster.advance(100);
  offsets();
  for (const thaw of thaws) thaw();
  await cluster.advance(500);
  expect([offsets(), members.flatMap(({ refusals }) => refusals)]).toEqual([range(190, 200), []]);
  await log.deleteCursor("trips");
  await cluster.advance(500);
  expect(members.map(({ failure }) => failure?.code)).toEqual(["unknown-cursor", "unknown-cursor"]);
});

test("a group waits for an exclusive consumer, and the next one waits for the group", async () => {
  const { cluster, produce, join, offsets, cursor } = await groupWorld();
  const exclusive = { shared: false, exclusive: true };
  const before = join(exclusive);
  await cluster.advance(500);
  const member = join();
  await produce(10);
  await cluster.advance(40_000);
  expect(member.got).toEqual([]);
  before.leave();
  await cluster.advance(1000);
  const after = join(exclusive);
  await produce(10);
  await cluster.advance(1000);
  expect([member.got.length, after.got]).toEqual([10, []]);
  member.leave();
  await cluster.advance(500);
  await produce(10);
  await cluster.advance(500);
  expect([after.got.length, offsets(), (await cursor()).lag]).toEqual([10, range(0, 30), 0]);
});

test("a consumer without a claim can't move a shared cursor", async () => {
  const { cluster, produce, join, hang, cursor } = await groupWorld();
  hang(join());
  await cluster.advance(500);
  const plain = join({ shared: false, exclusive: false });
  await produce(10);
  await cluster.advance(500);
  expect([plain.refusals, (await cursor()).offset]).toEqual([["cursor-taken"], 0]);
});

test("a filter applies, and the group passes what it leaves out", async () => {
  const { cluster, produce, join, offsets, cursor } = await groupWorld({ keys: true });
  for (let nth = 0; nth < 2; nth += 1) join({ keyPrefix: "car-4", start: 10 });
  await produce(100);
  await cluster.advance(4000);
  expect([offsets(), (await cursor()).lag]).toEqual([[...range(40, 50), 54, ...range(90, 100)], 0]);
});

test("an erasure's tombstone reaches the consumer of its key, and a compacted log has no lag", async () => {
  const { cluster, log, produce, join, cursor } = await groupWorld({ keys: true, compact: true });
  await produce(100);
  await log.compact();
  const members = [join(), join()];
  await cluster.advance(2000);
  await produce(50);
  await cluster.advance(100);
  const { offset } = await log.erase("car-7");
  await cluster.advance(2000);
  const owner = members.find(({ got }) => got.some((record) => record.offset === 107));
  expect([owner?.got.at(-1)?.offset, (await cursor()).lag]).toEqual([offset, 0]);
  expect((await log.erasures())[0]).not.toHaveProperty("unseenBy");
});

test("explain names a consumer that hangs, but not one on a quiet log", async () => {
  const { cluster, admin, produce, join, hang } = await groupWorld();
  const stuck = async () =>
    (await admin.cluster.explain()).findings.filter(({ code }) => code === "consumer-stuck");
  const [first] = [join({ holder: "hangs" }), join({ holder: "works" })];
  await cluster.advance(120_000);
  hang(first);
  await produce(100);
  expect(await stuck()).toEqual([]);
  await cluster.advance(61_000);
  const details = (await stuck()).map(({ detail }) => detail);
  expect(details).toEqual([expect.stringContaining('the consumer "hangs" of positions/trips.')]);
});

test("explain names a consumer that hangs, even without the time to check all cursors", async () => {
  const { cluster, admin, log, produce, join, hang } = await groupWorld();
  await produce(5);
  for (const offset of range(0, 5)) await log.setCursor(`idle-${offset}`, offset);
  hang(join({ start: "latest" }));
  await cluster.advance(500);
  await produce(1);
  await cluster.skip(70_000);
  const { replica, logs } = present(cluster.leader()?.life, "there is a leader").core;
  const records = replica.logs.at(present(logs.idOf("positions"), "the log exists"));
  const read = records.read.bind(records);
  records.read = async (...given) => cluster.clock.sleep(100).then(async () => read(...given));
  const { findings } = await admin.cluster.explain();
  expect(findings.map(({ code }) => code)).toContain("consumer-stuck");
});

test("the list of cursors marks every consumer that hangs, and a group that has stopped", async () => {
  const { cluster, admin, log, produce, join, hang } = await groupWorld();
  const members = ["first", "second", "works"].map((holder) => join({ holder }));
  const listed = async () => (await log.cursors({ withLagMs: true }))[0];
  const codes = async () => (await admin.cluster.explain()).findings.map(({ code }) => code);
  await cluster.advance(5000);
  const thaws = [];
  for (const member of members.slice(0, 2)) {
    thaws.push(hang(member));
    await produce(40);
    await cluster.advance(1000);
  }
  expect(await listed()).not.toHaveProperty("stuckMs");
  await cluster.advance(61_000);
  const stuck = (await listed())?.consumers?.filter(({ stuckMs }) => stuckMs !== undefined);
  expect(stuck?.map(({ holder }) => holder).sort()).toEqual(["first", "second"]);
  const longestMs = Math.max(...(stuck ?? []).map(({ stuckMs = 0 }) => stuckMs));
  expect((await listed())?.stuckMs).toBeGreaterThanOrEqual(longestMs);
  expect(await codes()).not.toContain("reader-behind");

  for (const thaw of thaws) thaw();
  await cluster.advance(1000);
  for (const member of members) member.leave();
  await cluster.advance(120_000);
  await produce(2);
  expect(await listed()).not.toHaveProperty("stuckMs");
  await cluster.advance(61_000);
  expect((await listed())?.stuckMs).toBeGreaterThan(60_000);
  expect(await codes()).toContain("reader-behind");
  // A cursor that catches up has old records before it too.
  await log.setCursor("trips", 81);
  expect(await listed()).not.toHaveProperty("stuckMs");
});

test.each([
  [{ follow: false }, "needs the option cursor, and follow"],
  [{ exclusive: true }, 'combined with "exclusive"'],
  [{ to: 0 }, 'combined with "to"'],
  [{ limit: 5 }, 'combined with "limit"'],
  [{ shared: "yes" as never }, "must be true or false"],
  [{ holder: "a\nb" }, "without line breaks"],
])("shared with %j is refused", async (options, text) => {
  const { cluster, join } = await groupWorld();
  const member = join(options);
  await cluster.advance(500);
  expect(member.failure).toMatchObject({
    code: "invalid-request",
    message: expect.stringContaining(text),
  });
});

test("a group with one slow consumer settles after a change", async () => {
  const { cluster, produce, join, sizes } = await groupWorld();
  const taking = (ms: number) =>
    join({
      finish: async (batch) => cluster.clock.sleep(ms).then(async () => batch.at(-1)?.commit()),
    });
  const traffic = async (seconds: number): Promise<void> => {
    for (let nth = 0; nth < 5 * seconds; nth += 1)
      await Promise.all([produce(50), cluster.advance(200)]);
  };
  for (const ms of [200, 200, 200]) taking(ms);
  await traffic(2);
  taking(8000);
  const brief = join();
  await traffic(12);
  brief.leave();
  await traffic(30);
  expect(await sizes()).toEqual([64, 64, 64, 64]);
});

test("keys don't move while onInvalid runs, and it isn't called again", async () => {
  const { cluster, log, cursor } = await groupWorld();
  const called: number[] = [];
  const onInvalid = async (_: unknown, { offset }: { offset: number }): Promise<void> => {
    called.push(offset);
    await cluster.clock.sleep(12_000);
  };
  const join = async (): Promise<void> => {
    const typed = cluster.client().log("positions", { json: true });
    for await (const batch of typed.batches({
      cursor: "trips",
      shared: true,
      follow: true,
      onInvalid,
    }))
      await batch.at(-1)?.commit();
  };
  await log.produceBatch(["{", "1"].map((value) => ({ key: "car", value })));
  for (const ms of [500, 15_000]) {
    join().catch(() => undefined);
    await cluster.advance(ms);
  }
  expect([called, (await cursor()).lag]).toEqual([[0], 0]);
});

test("a consumer gets no buffered record once its lease may have expired", async () => {
  const { cluster, produce, join, hang } = await groupWorld();
  await produce(10);
  const member = join({ leaseMs: 1000, max: 1, finish: () => undefined });
  const thaw = hang(member);
  await cluster.advance(200);
  for (const node of cluster.nodes) cluster.cut(member.client, node);
  await cluster.advance(2000);
  thaw();
  await cluster.advance(500);
  expect(member.got).toHaveLength(1);
});

async function leaderWorld() {
  const world = await groupWorld({}, 3);
  await world.log.setCursor("trips", 0);
  const leader = present(world.cluster.leader(), "a node leads");
  const { cursors } = present(leader.life, "it runs").core;
  const ask = async (action: ShareRequest["action"], epoch?: number) => {
    const asking = cursors.share({ log: "positions", name: "trips", consumer: "a", action, epoch });
    const [answer] = await Promise.allSettled([asking, world.cluster.advance(3000)]);
    return answer.status === "fulfilled" ? answer.value : undefined;
  };
  return { ...world, leader, ask };
}

test("a request for a share that arrives after its consumer has left gets none", async () => {
  const { ask, sizes } = await leaderWorld();
  await ask("leave");
  expect([await ask("take"), await sizes()]).toEqual([undefined, undefined]);
});

test("a leader that is cut off renews no share", async () => {
  const { cluster, leader, ask } = await leaderWorld();
  const epoch = (await ask("take"))?.epoch;
  expect(await ask("renew", epoch)).toMatchObject({ epoch });
  for (const follower of cluster.followers()) cluster.cut(leader, follower);
  expect(await ask("renew", epoch)).toBeUndefined();
});
