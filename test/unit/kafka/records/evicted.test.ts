/** What Kafka's clients get from evicted segments, and what that costs in requests. */
import { randomBytes } from "node:crypto";

import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import type { Api } from "../../../../src/kafka/api.ts";
import type { Brokers } from "../../../../src/kafka/brokers.ts";
import { recordApis } from "../../../../src/kafka/records/apis.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { BucketClusterOptions } from "../../../support/bucket-cluster.ts";
import { batchOf, recordsIn, recordWith } from "../../../support/kafka-batches.ts";
import { startCold } from "../../service/bucket/cold-world.ts";
import { anyCall } from "./record-node.ts";

const mebibyte = 2 ** 20;
const highest = -3;

interface Part {
  readonly errorCode: number;
  readonly offset: number;
  readonly records: Buffer;
}

/** The topic `users` is offloaded, and `hot` isn't. */
async function start(options: BucketClusterOptions["options"] = {}) {
  const world = await startCold({}, { options });
  await world.call("putLog", { log: "hot", settings: {} });
  const made = new WeakMap<object, readonly Api[]>();
  const shared = new AbortController().signal;
  const apiOf = (name: string): Api | undefined => {
    const core = world.core();
    const apis =
      made.get(core) ??
      recordApis({
        ...{ services: core, budget: core.replica.budget, logger: silentLogger, stopping: shared },
        brokers: { isLeader: () => true } as Brokers,
        limits: { recordBytesMax: mebibyte, appendBytesMax: 4 * mebibyte },
        clock: present(world.cluster.leader()?.life, "a node leads").process,
        random: new SeededRandom(5),
      });
    made.set(core, apis);
    return apis.find((one) => one.name === name);
  };
  const ask = async (name: string, parts: object, more: object = {}, signal = shared) => {
    const topics = Object.entries(parts).map(([topic, part]: [string, object]) => ({
      name: topic,
      partitions: [{ index: 0, ...part }],
    }));
    const call = {
      ...anyCall,
      version: name === "Fetch" ? 12 : 7,
      signal,
      proceed: () => undefined,
    };
    const answer = await apiOf(name)?.handle({ topics, ...more }, call);
    return (answer as { topics: { partitions: Part[] }[] }).topics.flatMap((one) => one.partitions);
  };
  const fetch = async (offsets: Record<string, number>, signal = shared, waitMs = 500) => {
    const parts = Object.entries(offsets).map(([name, offset]) => [
      name,
      { offset, bytesMax: 5000 },
    ]);
    const limits = { sessionId: 0, waitMs, bytesMin: 1, bytesMax: mebibyte };
    const answers = await ask("Fetch", Object.fromEntries(parts) as object, limits, signal);
    return answers.map(({ errorCode, records }) =>
      errorCode === 0 ? recordsIn(records).map(({ offset }) => offset) : errorCode,
    );
  };
  const send = async (topic: string, sequence: number, timeMs: number, ...values: Buffer[]) => {
    const records = values.map((value) => recordWith(value, { timeMs }));
    const batch = batchOf(records, { producer: { id: 7, epoch: 0, sequence } });
    const terms = { transactionalId: null, acks: -1, timeoutMs: 30_000 };
    return (await world.run(ask("Produce", { [topic]: { batch } }, terms)))[0];
  };
  const search = async (timeMs: number) => (await ask("ListOffsets", { users: { timeMs } }))[0];
  return { ...world, fetch, send, search };
}

test("a consumer gets every record once, even if it never waits", async () => {
  const world = await start();
  await world.fill(20);
  await world.restart();
  world.store.faults.set("*", { delayMs: 30 });
  const offsets: number[] = [];
  while (offsets.length < 20) {
    const [got] = await world.run(world.fetch({ users: offsets.length }, undefined, 0));
    expect(got).toContain(offsets.length);
    offsets.push(...(got as number[]));
  }
  expect(offsets).toEqual([...Array(20).keys()]);
  expect(world.gets()).toHaveLength(2 * world.evicted().length);
});

test("the retry of an evicted batch adds nothing, even if it is cut anew", async () => {
  const world = await start();
  const [a, b] = [Buffer.from("a"), Buffer.from("b")];
  await world.send("users", 0, 1, a, b);
  await world.fill(12);
  await world.restart();
  const heal = world.hang();
  expect(await world.send("users", 0, 1, a, b)).toMatchObject({ errorCode: 0, offset: 0 });
  expect(await world.send("users", 1, 1, b)).toMatchObject({
    errorCode: codes.notLeaderOrFollower,
  });
  heal();
  expect(await world.send("users", 1, 1, b)).toMatchObject({ errorCode: 0, offset: 1 });
  expect(await world.describe()).toMatchObject({ endOffset: 14 });
});

test("a hanging bucket delays no local partition, and gives an error that clients retry", async () => {
  const world = await start();
  await world.fill(12);
  await world.send("hot", 0, 1, Buffer.from("a"));
  await world.restart();
  const heal = world.hang();
  const connections = Array.from({ length: 100 }, () => new AbortController().signal);
  const cold = Promise.all(connections.map(async (one) => world.fetch({ users: 0 }, one, 30_000)));
  await world.cluster.advance(100);
  const mixed = await world.timed(world.fetch({ users: 0, hot: 0 }));
  expect([mixed.result, mixed.ms < 100]).toEqual([[[], [0]], true]);
  const waiting = world.timed(world.fetch({ users: 0, hot: 1 }, undefined, 30_000));
  await world.send("hot", 1, 1, Buffer.from("b"));
  expect([(await waiting).result, (await waiting).ms < 200]).toEqual([[[], [1]], true]);
  expect(await world.run(cold)).toEqual(Array(100).fill([codes.notLeaderOrFollower]));
  await world.cluster.advance(6000);
  expect(await world.run(world.fetch({ users: 0, hot: 0 }))).toEqual([
    codes.notLeaderOrFollower,
    [0, 1],
  ]);
  heal();
  // A partition that always has records doesn't keep the evicted one from its turn.
  await world.run(world.fetch({ users: 0, hot: 0 }));
  await world.cluster.advance(100);
  expect((await world.run(world.fetch({ users: 0, hot: 0 })))[0]).toContain(0);
});

test("records that were read for an earlier fetch aren't sent once they are erased", async () => {
  const world = await start();
  await world.set({ keys: true });
  await world.fill(1, "secret");
  await world.fill(12);
  await world.send("hot", 0, 1, Buffer.from("a"));
  await world.restart();
  world.store.faults.set("*", { delayMs: 30 });
  expect(await world.run(world.fetch({ users: 0, hot: 0 }))).toEqual([[], [0]]);
  await world.erase("secret");
  await world.erasures();
  await world.cluster.until(() => world.core().replica.logs.generationOf(world.id) > 0, {
    timeoutMs: 50_000,
  });
  const [offsets] = await world.run(world.fetch({ users: 0 }));
  expect((offsets as number[])[0]).toBe(1);
});

test("a repeated batch is recognized without a request", async () => {
  const world = await start();
  await world.send("users", 0, 1, Buffer.from("a"));
  await world.fill(12);
  await world.restart();
  expect(await world.send("users", 0, 1, Buffer.from("a"))).toMatchObject({ offset: 0 });
  expect(world.gets()).toEqual([]);
});

test.each([false, true])(
  "searches by time need five GETs at most (compress %s)",
  async (compress) => {
    const world = await start({ compress, segmentBytes: 4 * mebibyte, kafkaAddr: "n1:9092" });
    const times = Array.from({ length: 100 }, (_, at) => 1000 + 10 * at - (at % 3) * 25);
    [times[3], times[30], times[60]] = [9000, 8000, 7000];
    for (const [at, timeMs] of times.entries())
      await world.send("users", at, timeMs, randomBytes(1e5));
    await world.restart("times");
    await world.cluster.advance(3000);
    expect([world.evicted().length, world.gets()]).toEqual([2, []]);
    for (const start of [0, 4, 31, 61]) {
      if (start > 0) await world.call("trimPartition", { logId: world.id, offset: start });
      const top = Math.max(...times.slice(start));
      for (const wanted of [0, 1200, 1700, 1980, 7500, 9001, highest]) {
        for (const ref of world.evicted()) world.core().bucket.reads?.forget(ref);
        world.store.requests.length = 0;
        const timeMs = wanted === highest ? top : wanted;
        const offset = times.findIndex((one, at) => at >= start && one >= timeMs);
        expect(await world.run(world.search(wanted))).toMatchObject({ errorCode: 0, offset });
        expect(world.gets().length, `${wanted} from ${start}`).toBeLessThanOrEqual(5);
      }
    }
  },
);

test("a search that waits for the bucket delays no search for a recent time", async () => {
  const world = await start();
  for (let at = 0; at < 12; at += 1) await world.send("users", at, at, Buffer.alloc(1200));
  await world.restart();
  world.hang();
  const cold = world.search(1);
  await world.cluster.advance(100);
  const { result, ms } = await world.timed(world.search(11));
  expect([result?.offset, ms < 100]).toEqual([11, true]);
  expect(await world.run(cold)).toMatchObject({ errorCode: codes.notLeaderOrFollower });
});
