/** The rules of Produce, Fetch and ListOffsets, request by request. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { gzipSync } from "node:zlib";

import type { Admin } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

import { codes } from "../../../src/kafka/wire/codes.ts";
import * as t from "../../../src/kafka/wire/types.ts";
import type { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { batchOf, recordsIn, recordWith } from "../../support/kafka-batches.ts";
import { brokersOf, kafkaAddrOf, kafkaJs, startKafkaCluster } from "./kafka-cluster.ts";
import { decodeResponse, encodeRequest, framed, RawClient } from "./raw-client.ts";

const byTopic = <Item>(item: t.Type<Item>) =>
  t.list(t.struct({ name: t.string, parts: t.list(item) }));
const result = { index: t.int32, code: t.int16 };

/** Up to version 4. */
const produceApi = {
  key: 0,
  request: t.struct({
    transaction: t.since(3, t.nullableString),
    acks: t.int16,
    timeoutMs: t.int32,
    topics: byTopic(t.struct({ index: t.int32, batch: t.bytes })),
  }),
  response: t.struct({
    topics: byTopic(t.struct({ ...result, offset: t.int64, timeMs: t.int64 })),
    throttleMs: t.int32,
  }),
};

/** Version 0. */
const initProducerIdApi = {
  key: 22,
  request: t.struct({ transaction: t.nullableString, timeoutMs: t.fixed(t.int32) }),
  response: t.struct({ throttleMs: t.int32, code: t.int16, id: t.int64, epoch: t.int16 }),
};

/** Version 4. */
const fetchApi = {
  key: 1,
  request: t.struct({
    ...{ replica: t.fixed(t.int32, -1), waitMs: t.int32, bytesMin: t.int32, bytesMax: t.int32 },
    isolation: t.fixed(t.int8),
    topics: byTopic(t.struct({ index: t.int32, offset: t.int64, bytesMax: t.int32 })),
  }),
  response: t.struct({
    throttleMs: t.int32,
    topics: byTopic(
      t.struct({ ...result, end: t.int64, stable: t.int64, aborted: t.int32, records: t.bytes }),
    ),
  }),
};

/** Version 1. */
const listOffsetsApi = {
  key: 2,
  request: t.struct({
    replica: t.fixed(t.int32, -1),
    topics: byTopic(t.struct({ index: t.int32, timeMs: t.int64 })),
  }),
  response: t.struct({
    topics: byTopic(t.struct({ ...result, timeMs: t.int64, offset: t.int64 })),
  }),
};

const mebibyte = 2 ** 20;
let cluster: TestCluster;
let admin: Admin;
let address: string;
let raw: RawClient;

let traces = "";
const collector = createServer((request, response) => {
  const take = (body: string): void => {
    traces += body;
    response.end();
  };
  text(request).then(take, () => undefined);
});

beforeAll(async () => {
  await once(collector.listen(0, "127.0.0.1"), "listening");
  const endpoint = `http://127.0.0.1:${(collector.address() as AddressInfo).port}`;
  const flags = ["--pending-bytes-max", String(3 * mebibyte), "--otlp-endpoint", endpoint];
  cluster = await startKafkaCluster({ flags });
  admin = kafkaJs(brokersOf(cluster)).admin();
  await create("first");
  address = kafkaAddrOf(await cluster.leader());
  raw = await RawClient.connect(address);
});

afterAll(async () => {
  raw.close();
  await admin.disconnect();
  await cluster.close();
  collector.close();
});

async function create(topic: string, numPartitions = 1, config: Record<string, string> = {}) {
  const configEntries = Object.entries(config).map(([name, value]) => ({ name, value }));
  await admin.createTopics({ topics: [{ topic, numPartitions, configEntries }] });
}

function produceRequest(name: string, batch: Buffer, { index = 0, acks = -1 } = {}) {
  return {
    transaction: null as string | null,
    acks,
    timeoutMs: 60_000,
    topics: [{ name, parts: [{ index, batch }] }],
  };
}

async function produce(name: string, batch: Buffer, { index = 0, acks = -1, over = raw } = {}) {
  const answer = await over.ask(produceApi, 3, produceRequest(name, batch, { index, acks }));
  return answer.topics[0]?.parts[0];
}

/** Fetches from each partition's offset, over a connection of its own. */
async function fetch(name: string, offsets: readonly number[], limits = {}, from = address) {
  const { each, ...rest } = { waitMs: 0, bytesMin: 1, bytesMax: 2 ** 30, each: 2 ** 30, ...limits };
  const parts = offsets.map((offset, index) => ({ index, offset, bytesMax: each }));
  const own = await RawClient.connect(from);
  const answer = await own.ask(fetchApi, 4, { ...rest, topics: [{ name, parts }] });
  own.close();
  return (answer.topics[0]?.parts ?? []).map((part) => {
    const records = recordsIn(part.records);
    return { ...part, records, count: records.length };
  });
}

async function offsetAt(name: string, timeMs: number, over = raw) {
  const topics = [{ name, parts: [{ index: 0, timeMs }] }];
  return (await over.ask(listOffsetsApi, 1, { topics })).topics[0]?.parts[0];
}

const small = batchOf([recordWith("a")]);

test("refuses what it doesn't offer, with codes that clients don't retry", async () => {
  const codeOf = async (version: number, request: ReturnType<typeof produceRequest>) =>
    (await raw.ask(produceApi, version, request)).topics[0]?.parts[0]?.code;
  const request = produceRequest("first", small);
  expect(await codeOf(2, request)).toBe(codes.unsupportedVersion);
  expect(await codeOf(3, { ...request, transaction: "t" })).toBe(53);
  expect(await codeOf(3, { ...request, acks: 2 })).toBe(codes.invalidRequiredAcks);
  expect((await produce("default", small))?.code).toBe(codes.invalidTopic);
  expect((await produce("first", small, { index: 1 }))?.code).toBe(codes.unknownTopicOrPartition);
  const bomb = batchOf([recordWith(Buffer.alloc(5 * mebibyte))], {
    attributes: 1,
    compress: gzipSync,
  });
  expect((await produce("first", bomb))?.code).toBe(codes.messageTooLarge);
  const large = batchOf([recordWith(Buffer.alloc(2 * mebibyte))]);
  expect((await produce("first", large))?.code).toBe(codes.messageTooLarge);
  expect((await offsetAt("first", -1))?.offset).toBe(0);
  expect(await raw.ask(initProducerIdApi, 0, { transaction: "t" })).toMatchObject({ code: 53 });
});

test("a follower sends clients to the leader", async () => {
  const [follower = ""] = (await cluster.followers()).map(kafkaAddrOf);
  const over = await RawClient.connect(follower);
  const answers = [
    await produce("first", small, { over }),
    await offsetAt("first", -1, over),
    ...(await fetch("first", [0], {}, follower)),
  ];
  expect(answers.map((answer) => answer?.code)).toEqual([6, 6, 6]);
  over.socket.write(
    framed(encodeRequest(produceApi, 3, produceRequest("first", small, { acks: 0 }))),
  );
  expect(await over.receive()).toBeUndefined();
});

test("appends a connection's batches in order, even beyond the leader's room", async () => {
  await create("ordered");
  const count = 40;
  for (let at = 0; at < count; at += 1) {
    // Large batches take more steps than the small ones after them.
    const record = recordWith(Buffer.alloc(at % 2 === 0 ? 900_000 : 1), { timeMs: at });
    const batch = batchOf([record], at % 4 < 2 ? { attributes: 1, compress: gzipSync } : {});
    const request = produceRequest("ordered", batch, { acks: at % 5 === 0 ? 0 : 1 });
    raw.socket.write(framed(encodeRequest(produceApi, 3, request)));
  }
  for (let at = 0; at < count; at += 1) {
    if (at % 5 === 0) continue;
    const { topics } = decodeResponse(produceApi, 3, (await raw.receive()) ?? Buffer.of());
    expect(topics[0]?.parts).toMatchObject([{ code: 0, offset: at }]);
  }
  const [part] = await fetch("ordered", [0]);
  // An answer has at most 8 MiB.
  expect(part?.records.map(({ timeMs }) => timeMs)).toEqual([...Array(18).keys()]);
});

test("applies a producer's batch once, and refuses gaps and old epochs", async () => {
  await create("sequences");
  const send = async (epoch: number, sequence: number) => {
    const batch = batchOf([recordWith("a"), recordWith("b")], {
      producer: { id: 7, epoch, sequence },
    });
    const answer = await produce("sequences", batch);
    return answer?.code === 0 ? `at ${answer.offset}` : answer?.code;
  };
  const first = [await send(0, 0), await send(0, 2), await send(0, 0), await send(0, 5)];
  expect(first).toEqual(["at 0", "at 2", "at 0", codes.outOfOrderSequenceNumber]);
  expect([await send(1, 0), await send(0, 4)]).toEqual(["at 4", codes.invalidProducerEpoch]);
});

test("appends another batch with a sequence that was used, instead of dropping it", async () => {
  await create("reused");
  const producer = { id: 7, epoch: 0, sequence: 0 };
  await produce("reused", batchOf([recordWith("a"), recordWith("b")], { producer }));
  const other = await produce("reused", batchOf([recordWith("c")], { producer }));
  expect(other).toMatchObject({ code: 0, offset: 2 });
});

test("a request of almost 100 MiB is appended whole", async () => {
  await create("huge", 2);
  const batch = batchOf([recordWith(Buffer.alloc(mebibyte / 4 - 200))]);
  const parts = Array.from({ length: 400 }, (_, at) => ({ index: at % 2, batch }));
  // The encoder refuses a message of this size, so the list of partitions is put together here.
  const encoded = parts.map(({ index }) =>
    encodeRequest(produceApi, 3, produceRequest("huge", batch, { index })),
  );
  const items = encoded.map((request) => request.subarray(-batch.length - 8));
  const head = Buffer.from(encoded[0]?.subarray(0, -batch.length - 8) ?? []);
  head.writeInt32BE(parts.length, head.length - 4);
  raw.socket.write(framed(Buffer.concat([head, ...items])));
  const [topic] = decodeResponse(produceApi, 3, (await raw.receive()) ?? Buffer.of()).topics;
  expect(topic?.parts).toMatchObject(parts.map((_, at) => ({ code: 0, offset: at >> 1 })));
  await admin.deleteTopics({ topics: ["huge"] });
});

test("a Produce stops decoding when its time is up", async () => {
  await create("late");
  const bomb = batchOf([recordWith(Buffer.alloc(5 * mebibyte))], {
    attributes: 1,
    compress: gzipSync,
  });
  const parts = Array.from({ length: 200 }, () => ({ index: 0, batch: bomb }));
  const request = {
    ...produceRequest("late", bomb),
    timeoutMs: 1,
    topics: [{ name: "late", parts }],
  };
  const answer = await raw.ask(produceApi, 3, request);
  expect(answer.topics[0]?.parts.at(-1)?.code).toBe(codes.notEnoughReplicas);
});

test("a topic's settings choose the time and limit the batches", async () => {
  await create("set", 1, { "message.timestamp.type": "LogAppendTime", "max.message.bytes": "100" });
  const { timeMs = 0 } = (await produce("set", small)) ?? {};
  expect(timeMs).toBeGreaterThan(1e12);
  expect((await fetch("set", [0]))[0]?.records).toMatchObject([{ timeMs, isAppendTime: true }]);
  expect((await produce("set", batchOf([recordWith(Buffer.alloc(100))])))?.code).toBe(10);
});

test("Fetch keeps to its limits, but always sends the first record", async () => {
  await create("limits", 3);
  const batch = batchOf(Array.from({ length: 10 }, () => recordWith(Buffer.alloc(1000))));
  for (const index of [1, 2]) await produce("limits", batch, { index });
  const counts = async (limits: object) =>
    (await fetch("limits", [0, 3, 0], limits)).map(({ count }) => count);
  expect(await counts({})).toEqual([0, 7, 10]);
  expect(await counts({ each: 2500 })).toEqual([0, 2, 2]);
  expect(await counts({ bytesMax: 9000 })).toEqual([0, 7, 1]);
  expect(await counts({ each: 1 })).toEqual([0, 1, 0]);
  expect(await counts({ bytesMax: 0 })).toEqual([0, 1, 0]);
  const beyond = await fetch("limits", [1, -1, 10, 0], { waitMs: 600_000 });
  expect(beyond.map(({ code }) => code)).toEqual([1, 1, 0, 3]);
});

test("a Fetch that is full doesn't read its other partitions", async () => {
  await create("full", 2);
  await produce("full", batchOf([1, 2].map(() => recordWith(Buffer.alloc(1000)))));
  await produce("full", small, { index: 1 });
  expect(await fetch("full", [0, 0], { bytesMax: 1500 })).toMatchObject([
    { count: 1 },
    { count: 0 },
  ]);
  expect(await fetch("full", [1, 0], { bytesMax: 1500 })).toMatchObject([
    { count: 1 },
    { count: 1 },
  ]);
});

/** Creates a topic whose first partition has more than an answer can hold. */
async function createBacklog(name: string): Promise<void> {
  await create(name, 2);
  const batch = batchOf([recordWith(Buffer.alloc(1_000_000))]);
  for (let left = 9; left > 0; left -= 1) await produce(name, batch);
  await produce(name, batch, { index: 1 });
}

test("a partition with a backlog doesn't starve those that are named after it", async () => {
  await createBacklog("backlog");
  await until("a record of the second partition", async () => {
    const [, second] = await fetch("backlog", [0, 0]);
    return second?.count === 1 || undefined;
  });
});

test("consumers that don't read their answers don't hold up another one", async () => {
  await createBacklog("stalled");
  const topics = [{ name: "stalled", parts: [{ index: 0, offset: 0, bytesMax: 2 ** 30 }] }];
  const request = encodeRequest(fetchApi, 4, { waitMs: 0, bytesMin: 1, bytesMax: 2 ** 30, topics });
  const stalled: RawClient[] = [];
  while (stalled.length < 12) {
    const client = await RawClient.connect(address);
    stalled.push(client);
    client.socket.write(framed(request));
    await once(client.socket, "data");
  }
  expect((await fetch("stalled", [0]))[0]?.count).toBeGreaterThan(0);
  // None had to be closed to make room.
  for (const client of stalled) {
    expect(await client.receive()).toBeDefined();
    client.close();
  }
});

test("Fetch waits until any partition has enough, its time is up, or its topic is gone", async () => {
  await create("waits", 3);
  const startMs = performance.now();
  expect(await fetch("waits", [0], { waitMs: 200 })).toMatchObject([{ code: 0, count: 0 }]);
  expect(performance.now() - startMs).toBeGreaterThan(150);
  const any = fetch("waits", [0, 0, 0], { waitMs: 600_000 });
  const enough = fetch("waits", [0, 0, 0], { waitMs: 600_000, bytesMin: 1500 });
  const batch = batchOf([recordWith(Buffer.alloc(1000))]);
  await briefly(50);
  await produce("waits", batch, { index: 2 });
  expect((await any).map(({ count, end }) => [count, end])).toEqual([
    [0, 0],
    [0, 0],
    [1, 1],
  ]);
  await produce("waits", batch, { index: 1 });
  expect((await enough).map(({ count }) => count)).toEqual([0, 1, 1]);
  const last = fetch("waits", [0, 1], { waitMs: 600_000 });
  await admin.deleteTopics({ topics: ["waits"] });
  expect((await last).map(({ code }) => code)).toEqual([3, 3]);
});

test("ListOffsets finds the first record that isn't older, even if times run backwards", async () => {
  await create("times");
  const times = [50, 10, 20, 30, 20, 90, 40, 10, 60, 70, 95, 10];
  const append = async (timeMs: number) =>
    produce("times", batchOf([recordWith(Buffer.alloc(400_000), { timeMs })]));
  for (const timeMs of times) await append(timeMs);
  const check = async (start: number) => {
    for (const wanted of [55, 0, 25, 50, 90, 91, 96, 100]) {
      const offset = times.findIndex((timeMs, at) => at >= start && timeMs >= wanted);
      expect(await offsetAt("times", wanted)).toMatchObject({
        offset,
        timeMs: times[offset] ?? -1,
      });
    }
    expect(await offsetAt("times", -2)).toMatchObject({ offset: start });
    expect(await offsetAt("times", -1)).toMatchObject({ offset: times.length });
  };
  await check(0);
  times.push(99);
  await append(99);
  // kafkajs only trims a topic that it has already looked up.
  await admin.fetchTopicOffsets("times");
  await admin.deleteTopicRecords({ topic: "times", partitions: [{ partition: 0, offset: "7" }] });
  await check(7);
  expect(await fetch("times", [6])).toMatchObject([{ code: codes.offsetOutOfRange }]);
});

test("appends and reads are traced", async () => {
  await create("traced");
  await produce("traced", small);
  await fetch("traced", [0]);
  // The tests before this one have the same spans, and have already waited for the exporter.
  const names = ["kafka/Produce", "committed", "kafka/Fetch"];
  await until("the spans", async () => names.every((name) => traces.includes(name)) || undefined);
  expect(traces).toContain("messaging.destination.name");
});

test("a waiting Fetch is answered when its node stops leading", async () => {
  const waiting = fetch("first", [0], { waitMs: 600_000 });
  for (const follower of await cluster.followers()) follower.stop();
  expect(await waiting).toMatchObject([{ code: codes.notLeaderOrFollower }]);
});
