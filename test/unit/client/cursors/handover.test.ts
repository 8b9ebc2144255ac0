/** How keys move between the consumers of a group, and how commits get through an outage. */
import { expect, test } from "vitest";

import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import { groupWorld, range } from "./group-world.ts";

/** A world in which minutes are cheap. */
async function slowWorld() {
  const world = await groupWorld({}, 1, { heartbeatMs: 1000, electionTimeoutMs: 5000 });
  const { cluster, produce, join } = world;
  const taking = (ms: number) =>
    join({
      finish: async (batch) => cluster.clock.sleep(ms).then(async () => batch.at(-1)?.commit()),
    });
  const traffic = async (seconds: number): Promise<void> => {
    for (let nth = 0; nth < seconds; nth += 1)
      await Promise.all([produce(20), cluster.advance(1000)]);
  };
  return { ...world, taking, traffic };
}

test("after a leave, each consumer with slow batches trades its share once", async () => {
  const { cluster, cursor, sizes, taking, traffic } = await slowWorld();
  const [leaving] = [20_000, 23_000, 26_000, 29_000, 32_000].map(taking);
  await cluster.advance(1000);
  await traffic(45);
  const { epoch } = await cursor();
  leaving?.leave();
  await traffic(100);
  expect([await sizes(), (await cursor()).epoch]).toEqual([[64, 64, 64, 64], epoch + 5]);
});

test("free shards pass over a consumer that hangs in a group with slow batches", async () => {
  const { cluster, hang, sizes, taking, traffic } = await slowWorld();
  const [hanging, leaving] = [taking(10_000), taking(10_000), taking(10_000)];
  await cluster.advance(1000);
  await traffic(25);
  hang(hanging);
  leaving.leave();
  await traffic(80);
  expect((await sizes())?.reduce((sum, size) => sum + size)).toBe(256);
});

test("a join delivers the batch that a consumer has collected", async () => {
  const { cluster, produce, join, offsets, sizes } = await slowWorld();
  const first = join({ waitMs: 60_000 });
  await cluster.advance(500);
  await produce(100);
  await cluster.advance(5000);
  expect(first.got).toEqual([]);
  join({ waitMs: 60_000 });
  await cluster.advance(1000);
  expect([first.got.length, offsets(), await sizes()]).toEqual([100, range(0, 100), [128, 128]]);
});

test("inherited records come in one batch, and don't wait for waitMs again", async () => {
  const { cluster, produce, join } = await slowWorld();
  const lengths: number[] = [];
  const first = join({ waitMs: 60_000 });
  await cluster.advance(500);
  for (let nth = 0; nth < 20; nth += 1) await produce(5);
  first.leave();
  await first.ended;
  join({ waitMs: 60_000, finish: (batch) => void lengths.push(batch.length) });
  await cluster.advance(1000);
  expect(lengths).toEqual([100]);
});

test.each([1000, 30_000])("a stream that commits every %i ms finishes its records", async (ms) => {
  const { cluster, produce, join, offsets, sizes } = await slowWorld();
  let stream: Promise<unknown> = Promise.resolve();
  const finish = ([record]: CursorRecord[]): undefined => {
    stream = stream.then(async () => cluster.clock.sleep(ms)).then(async () => record?.commit());
  };
  await produce(16);
  join({ max: 1, finish });
  await cluster.advance(1.5 * ms);
  join();
  await cluster.advance(16 * ms);
  await stream;
  expect([await sizes(), offsets()]).toEqual([[128, 128], range(0, 16)]);
});

test("a stream keeps its keys while one of its commits waits through an outage", async () => {
  const { cluster, produce, join, offsets, sizes } = await slowWorld();
  let stream: Promise<unknown> = Promise.resolve();
  const finish = ([record]: CursorRecord[]): undefined => {
    stream = stream.then(async () => cluster.clock.sleep(1000)).then(async () => record?.commit());
  };
  await produce(16);
  join({ max: 1, finish, leaseMs: 30_000 });
  await cluster.advance(1500);
  join({ leaseMs: 30_000 });
  await cluster.advance(7000);
  const [node] = cluster.nodes;
  node?.crash();
  await cluster.advance(14_000);
  await node?.restart();
  await cluster.advance(30_000);
  await stream;
  expect([await sizes(), offsets()]).toEqual([[128, 128], range(0, 16)]);
});

test("a consumer that commits every 400th record gets records until it does", async () => {
  const { cluster, join, offsets, sizes, traffic } = await slowWorld();
  const finish = ([record]: CursorRecord[]) =>
    (record?.offset ?? 0) % 400 === 399 ? record?.commit() : undefined;
  join({ max: 1, finish });
  await traffic(22);
  join();
  await traffic(20);
  await cluster.advance(1000);
  expect([await sizes(), offsets()]).toEqual([[128, 128], range(0, 840)]);
});

test("keys wait for onHandover, in a rebalance and when the consumer stops", async () => {
  const { cluster, produce, join, offsets, sizes, cursor } = await slowWorld();
  let last: CursorRecord | undefined;
  const onHandover = async (): Promise<void> => {
    await cluster.clock.sleep(40_000);
    await last?.commit();
  };
  const first = join({ onHandover, finish: (batch) => void (last = batch.at(-1)) });
  await produce(100);
  await cluster.advance(500);
  join();
  await cluster.advance(39_000);
  expect(await sizes()).toEqual([256, 0]);
  await cluster.advance(2000);
  await produce(100);
  await cluster.advance(500);
  first.leave();
  await cluster.advance(39_000);
  expect(await sizes()).toEqual([128, 128]);
  await cluster.advance(3000);
  expect([await sizes(), offsets(), (await cursor()).lag]).toEqual([[256], range(0, 200), 0]);
  expect(first.failure).toBeUndefined();
});

test("an error of onHandover ends the consumer, and its records are delivered again", async () => {
  const { cluster, produce, join, sizes } = await slowWorld();
  const error = new Error("The warehouse is down.");
  const first = join({ onHandover: async () => Promise.reject(error), finish: () => undefined });
  await produce(10);
  await cluster.advance(500);
  const second = join();
  await cluster.advance(500);
  expect([first.failure, second.got.length, await sizes()]).toEqual([error, 10, [256]]);
});

test("a commit in onHandover that a rewind has overtaken doesn't end the consumer", async () => {
  const { cluster, log, produce, join } = await slowWorld();
  await produce(10);
  const onHandover = async (): Promise<void> => member.got.at(-1)?.commit();
  const member = join({ start: 5, onHandover, finish: () => undefined });
  await cluster.advance(500);
  await log.setCursor("trips", 1, { reset: true });
  await cluster.advance(500);
  expect([member.failure, member.got.length]).toEqual([undefined, 5 + 9]);
});

test.each([
  [{ shared: false, onHandover: () => undefined }, "Option onHandover needs shared: true."],
  [{ onHandover: "flush" as never }, "Option onHandover must be a function."],
])("onHandover with %j is refused", async (options, message) => {
  const { cluster, join } = await slowWorld();
  const member = join(options);
  await cluster.advance(500);
  expect(member.failure?.message).toContain(message);
});

test.each([{}, { shared: false }, { shared: false, exclusive: false }])(
  "a consumer with %j and its commits outlast an outage of 25 seconds",
  async (options) => {
    const { cluster, produce, join, hang, offsets, cursor } = await groupWorld({}, 3);
    const member = join({ ...options, max: 10 });
    const thaw = hang(member);
    await produce(30);
    await cluster.advance(500);
    const down = cluster.followers();
    for (const node of down) node.crash();
    thaw();
    await cluster.advance(25_000);
    for (const node of down) await node.restart();
    await cluster.advance(10_000);
    expect([member.failure, member.refusals]).toEqual([undefined, []]);
    expect([offsets(), (await cursor()).lag]).toEqual([range(0, 30), 0]);
  },
);
