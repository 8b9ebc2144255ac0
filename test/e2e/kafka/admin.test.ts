/** What Kafka's clients learn about brokers and topics, and how they change topics. */
import kafkajs from "kafkajs";
import type { Admin } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

import { codes } from "../../../src/kafka/wire/codes.ts";
import * as t from "../../../src/kafka/wire/types.ts";
import type { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { tables } from "../../unit/kafka/random-requests.ts";
import {
  brokersOf,
  kafkaAddrOf,
  kafkaJs,
  kcat,
  needKafkaTools,
  startKafkaCluster,
} from "./kafka-cluster.ts";
import { RawClient } from "./raw-client.ts";

let cluster: TestCluster;
let admin: Admin;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await startKafkaCluster({ flags: ["--logs-max", "40"] });
  admin = kafkaJs(brokersOf(cluster)).admin();
  await admin.connect();
});

afterAll(async () => {
  await admin.disconnect();
  await cluster.close();
});

async function create(topic: string, numPartitions = 1, config: object = {}): Promise<boolean> {
  const configEntries = Object.entries(config).map(([name, value]) => ({ name, value }));
  return admin.createTopics({ topics: [{ topic, numPartitions, configEntries }] });
}

async function settingsOf(name: string): Promise<Record<string, string>> {
  const resources = [{ type: kafkajs.ConfigResourceTypes.TOPIC, name }];
  const described = await admin.describeConfigs({ resources, includeSynonyms: true });
  const entries = described.resources[0]?.configEntries ?? [];
  const given = entries.filter(({ isDefault }) => !isDefault);
  return Object.fromEntries(given.map((entry) => [entry.configName, entry.configValue]));
}

async function logOf(name: string): Promise<unknown> {
  return (await ask(`${(await cluster.leader()).httpUrl}/logs/${name}`)).body;
}

async function partitionsOf(name: string): Promise<number | undefined> {
  return (await admin.fetchTopicMetadata({ topics: [name] })).topics[0]?.partitions.length;
}

/** The brokers as one node lists them. */
async function listedBy(address: string): Promise<{ all: string[]; controller: string }> {
  const client = await RawClient.connect(address);
  const { brokers, controllerId } = await client
    .ask(metadata, 1, { topics: [] })
    .finally(() => client.close());
  const shown = (some: typeof brokers): string[] => some.map(({ host, port }) => `${host}:${port}`);
  const controller = shown(brokers.filter(({ id }) => id === controllerId)).join();
  return { all: shown(brokers).sort(), controller };
}

const partition = t.struct({
  errorCode: t.int16,
  index: t.int32,
  leader: t.int32,
  replicas: t.list(t.int32),
  inSync: t.list(t.int32),
});
const metadata = {
  key: 3,
  request: t.struct({ topics: t.nullableList(t.string) }),
  response: t.struct({
    brokers: t.list(t.struct({ id: t.int32, host: t.string, port: t.int32, rack: t.string })),
    controllerId: t.int32,
    topics: t.list(
      t.struct({ errorCode: t.int16, name: t.string, own: t.int8, partitions: t.list(partition) }),
    ),
  }),
};

async function untilListed(addresses: readonly string[]): Promise<void> {
  await until("each node to list these brokers", async () => {
    const all = await Promise.all(addresses.map(listedBy));
    for (const listed of all) expect(listed.all).toEqual([...addresses].sort());
    return all;
  });
}

test("every node lists all brokers, and the leader as the controller", async () => {
  await untilListed(brokersOf(cluster));
  await until("the leader to be the controller", async () => {
    const leader = kafkaAddrOf(await cluster.leader());
    for (const node of brokersOf(cluster)) expect((await listedBy(node)).controller).toBe(leader);
    return true;
  });
});

test("a topic is created once, grows, and is deleted with all its partitions", async () => {
  expect(await create("orders", 3)).toBe(true);
  expect(await create("orders", 3)).toBe(false);
  expect(await logOf("orders~2")).toMatchObject({ name: "orders~2" });
  await admin.createPartitions({ topicPartitions: [{ topic: "orders", count: 5 }] });
  expect(await partitionsOf("orders")).toBe(5);
  await expect(
    admin.createPartitions({ topicPartitions: [{ topic: "orders", count: 2 }] }),
  ).rejects.toMatchObject({ type: "INVALID_PARTITIONS" });
  await expect(
    admin.createPartitions({
      topicPartitions: [{ topic: "orders", count: 7, assignments: [[1]] }],
    }),
  ).rejects.toMatchObject({ type: "INVALID_REPLICA_ASSIGNMENT" });
  expect(await partitionsOf("orders")).toBe(5);
  expect(await admin.listTopics()).toEqual(expect.arrayContaining(["default", "orders"]));
  expect(await admin.listTopics()).not.toContain("orders~1");
  await admin.deleteTopics({ topics: ["orders"] });
  expect(await logOf("orders~4")).toMatchObject({ code: "unknown-log" });
  expect(await admin.listTopics()).not.toContain("orders");
});

test("a trial creates nothing", async () => {
  const topics = [{ topic: "trial" }];
  await admin.createTopics({ topics, validateOnly: true, waitForLeaders: false });
  expect(await logOf("trial")).toMatchObject({ code: "unknown-log" });
});

test.for([
  ["INVALID_TOPIC_EXCEPTION", "a~1", 1, {}],
  ["INVALID_PARTITIONS", "none", 0, {}],
  ["POLICY_VIOLATION", "many", 2 ** 31 - 1, {}],
  ["INVALID_CONFIG", "mistyped", 1, { "retention.mss": "1" }],
  ["INVALID_CONFIG", "wordy", 1, { "retention.ms": "a week" }],
  ["INVALID_CONFIG", "bogus", 1, { "compression.type": "bogus" }],
  ["INVALID_CONFIG", "huge", 1, { "max.message.bytes": "5000000" }],
] as const)("%s refuses the topic %s", async ([type, name, partitions, config]) => {
  await expect(create(name, partitions, config)).rejects.toMatchObject({ errors: [{ type }] });
});

test("settings come back as they were sent, and set the retention of every partition", async () => {
  const config = { "retention.ms": "9223372036854775807", "retention.bytes": "5000000" };
  await create("kept", 2, config);
  expect(await settingsOf("kept")).toEqual(config);
  expect(await logOf("kept~1")).toMatchObject({ retentionMs: 0, retentionBytes: 5_000_000 });
  const configEntries = [{ name: "retention.ms", value: "60000" }];
  const resources = [{ type: kafkajs.ConfigResourceTypes.TOPIC, name: "kept", configEntries }];
  await admin.alterConfigs({ resources, validateOnly: false });
  expect(await settingsOf("kept")).toEqual({ "retention.ms": "60000" });
  expect(await logOf("kept~1")).toMatchObject({ retentionMs: 60_000, retentionBytes: 0 });
});

test("a retention that our own client sets shows among the settings", async () => {
  await create("shared", 1, { "retention.ms": "60000" });
  const url = `${(await cluster.leader()).httpUrl}/logs/shared`;
  await ask(url, {
    method: "PUT",
    headers: { "content-type": "application/json" },
    body: '{"retentionMs":0}',
  });
  expect(await settingsOf("shared")).toEqual({ "retention.ms": "-1" });
});

const edit = t.struct({ name: t.string, operation: t.int8, value: t.nullableString });
const incrementalAlterConfigs = {
  key: 44,
  flexibleFrom: 1,
  request: t.struct({
    resources: t.list(t.struct({ type: t.int8, name: t.string, edits: t.list(edit) })),
    isTrial: t.boolean,
  }),
  response: t.struct({
    throttle: t.int32,
    results: t.list(t.struct({ code: t.int16, message: t.string, type: t.int8, name: t.string })),
  }),
};

async function editAt(
  address: string,
  name: string,
  one: t.ValueOf<typeof edit>,
  code = 0,
): Promise<void> {
  const client = await RawClient.connect(address);
  const request = { resources: [{ type: 2, name, edits: [one] }], isTrial: false };
  const { results } = await client.ask(incrementalAlterConfigs, 1, request);
  client.close();
  expect(results).toMatchObject([{ code, ...(code === 0 && { message: "" }) }]);
}

test("a compacted topic has no retention, until an edit adds the policy delete", async () => {
  await create("table", 1, { "cleanup.policy": "compact", "retention.ms": "60000" });
  expect(await logOf("table")).toMatchObject({ compact: true, retentionMs: 0 });
  const append = { name: "cleanup.policy", operation: 2, value: "delete" };
  await editAt(kafkaAddrOf(await cluster.leader()), "table", append);
  expect(await settingsOf("table")).toEqual({
    "cleanup.policy": "compact,delete",
    "retention.ms": "60000",
  });
  expect(await logOf("table")).toMatchObject({ compact: true, retentionMs: 60_000 });
});

test("a bad value changes nothing, however it is set", async () => {
  await create("checked", 1, { "max.message.bytes": "1000" });
  const bad = { name: "max.message.bytes", value: "-1" };
  const resources = [
    { type: kafkajs.ConfigResourceTypes.TOPIC, name: "checked", configEntries: [bad] },
  ];
  await expect(admin.alterConfigs({ resources, validateOnly: false })).rejects.toMatchObject({
    type: "INVALID_CONFIG",
  });
  const address = kafkaAddrOf(cluster.node(0));
  await editAt(address, "checked", { ...bad, operation: 0 }, codes.invalidConfig);
  await editAt(
    address,
    "checked",
    { name: "cleanup.policy", operation: 2, value: "erase" },
    codes.invalidConfig,
  );
  expect(await settingsOf("checked")).toEqual({ "max.message.bytes": "1000" });
});

/** Sends one request to a follower, with the node's own tables. */
async function askFollower<Answer = unknown>(
  name: string,
  version: number,
  request: object,
): Promise<Answer> {
  const [follower = cluster.node(0)] = await cluster.followers();
  const api = [...tables.values()].find((one) => one.name === name);
  if (api === undefined) throw new Error(`${name} isn't offered`);
  const client = await RawClient.connect(kafkaAddrOf(follower));
  return (await client.ask(api, version, request).finally(() => client.close())) as Answer;
}

function creation(name: string): object {
  return { topics: [{ name, partitions: 2, replicationFactor: 3, assignments: [], configs: [] }] };
}

test("a follower passes the settings of compaction on", async () => {
  const name = "passed";
  const configs = [
    { name: "cleanup.policy", value: "compact" },
    { name: "min.compaction.lag.ms", value: "5" },
  ];
  const topic = { name, partitions: 2, replicationFactor: 3, assignments: [], configs };
  await askFollower("CreateTopics", 0, { topics: [topic] });
  expect(await logOf("passed~1")).toMatchObject({ compact: true, compactAfterMs: 5 });
  const others = [{ name: "delete.retention.ms", value: "6" }];
  await askFollower("AlterConfigs", 0, { resources: [{ type: 2, name, configs: others }] });
  const log = await logOf("passed~1");
  expect(log).toMatchObject({ compactAfterMs: 0, tombstoneMs: 6 });
  expect(log).not.toHaveProperty("compact");
});

test("a follower creates, grows, trims and deletes a topic, even in the oldest versions", async () => {
  const name = "relayed";
  const create = async (): Promise<unknown> => askFollower("CreateTopics", 0, creation(name));
  expect(await create()).toMatchObject({ topics: [{ name, errorCode: 0 }] });
  expect(await create()).toMatchObject({ topics: [{ errorCode: codes.topicAlreadyExists }] });
  const grown = await askFollower("CreatePartitions", 0, { topics: [{ name, count: 3 }] });
  expect(grown).toMatchObject({ results: [{ errorCode: 0 }] });

  const producer = kafkaJs(brokersOf(cluster)).producer();
  await producer.connect();
  const messages = ["a", "b"].map((value) => ({ value, partition: 2 }));
  await producer.send({ topic: name, messages }).finally(async () => producer.disconnect());
  const partitions = [1, 3, -2].map((offset) => ({ index: 2, offset }));
  const outside = { errorCode: codes.offsetOutOfRange };
  expect(await askFollower("DeleteRecords", 0, { topics: [{ name, partitions }] })).toMatchObject({
    topics: [{ partitions: [{ startOffset: 1, errorCode: 0 }, outside, outside] }],
  });

  const resources = [{ type: 2, name, keys: ["min.insync.replicas"] }];
  expect(await askFollower("DescribeConfigs", 0, { resources })).toMatchObject({
    results: [{ configs: [{ value: "2", isDefault: true }] }],
  });
  expect(await askFollower("DeleteTopics", 0, { names: [name] })).toMatchObject({
    results: [{ errorCode: 0 }],
  });
  expect(await logOf(name)).toMatchObject({ code: "unknown-log" });
});

test("a topic is found and deleted by its id, which a later topic of that name doesn't have", async () => {
  const name = "reborn";
  const create = async (): Promise<Buffer | undefined> =>
    (await askFollower<{ topics: { id: Buffer }[] }>("CreateTopics", 7, creation(name))).topics[0]
      ?.id;
  const find = async (id: Buffer | undefined, byName = ""): Promise<unknown> =>
    askFollower("Metadata", 12, { topics: [{ id, name: byName }] });
  const remove = async (id: Buffer | undefined): Promise<unknown> =>
    askFollower("DeleteTopics", 6, { topics: [{ name: null, id }] });

  const id = await create();
  const found = { topics: [{ name, id, errorCode: 0 }] };
  expect([await find(id), await find(t.uuid.absent, name)]).toMatchObject([found, found]);
  expect(await remove(id)).toMatchObject({ results: found.topics });
  expect(await create()).not.toEqual(id);
  const unknown = [{ name: null, id, errorCode: codes.unknownTopicId }];
  expect([await find(id), await remove(id)]).toMatchObject([
    { topics: unknown },
    { results: unknown },
  ]);
  expect(await logOf(name)).toMatchObject({ name });
});

test("DescribeCluster and Metadata 10 name the same brokers, and the allowed operations", async () => {
  await untilListed(brokersOf(cluster));
  const asked = { topics: [], wantsClusterOperations: true };
  const listed = await askFollower<{ brokers: { nodeId: number }[]; operations: number }>(
    "Metadata",
    10,
    asked,
  );
  for (const { nodeId } of listed.brokers) expect(nodeId).toBeLessThan(2 ** 24);
  expect(listed.operations).toBeGreaterThan(0);
  const { brokers, operations } = listed;
  expect(await askFollower("DescribeCluster", 0, { wantsOperations: true })).toMatchObject({
    errorCode: 0,
    brokers,
    operations,
  });
});

test("kafkajs learns that no partition moves, and that none can", async () => {
  expect(await admin.listPartitionReassignments({})).toEqual({ topics: [] });
  const topics = [{ topic: "default", partitionAssignment: [{ partition: 0, replicas: [1] }] }];
  await expect(admin.alterPartitionReassignments({ topics })).rejects.toMatchObject({
    errors: [{ type: "INVALID_REPLICA_ASSIGNMENT" }],
  });
});

test("edits that reach all nodes at once are all kept", async () => {
  await create("edited");
  const names = ["segment.ms", "flush.ms", "retention.ms"];
  await Promise.all(
    brokersOf(cluster).map(async (address, at) =>
      editAt(address, "edited", { name: names[at] ?? "", operation: 0, value: "5000" }),
    ),
  );
  expect(await settingsOf("edited")).toEqual(
    Object.fromEntries(names.map((name) => [name, "5000"])),
  );
});

test("deleted records move the start of their partition", async () => {
  await create("trimmed", 2);
  const producer = kafkaJs(brokersOf(cluster)).producer();
  await producer.connect();
  const messages = ["a", "b", "c"].map((value) => ({ value, partition: 1 }));
  await producer.send({ topic: "trimmed", messages }).finally(async () => producer.disconnect());
  // kafkajs only deletes from partitions whose leader it has looked up.
  await admin.fetchTopicOffsets("trimmed");
  await admin.deleteTopicRecords({ topic: "trimmed", partitions: [{ partition: 1, offset: "2" }] });
  expect(await logOf("trimmed~1")).toMatchObject({ startOffset: 2, endOffset: 3 });
  await admin.deleteTopicRecords({
    topic: "trimmed",
    partitions: [{ partition: 1, offset: "-1" }],
  });
  expect(await logOf("trimmed~1")).toMatchObject({ startOffset: 3, endOffset: 3 });
});

test("the metrics count connections and requests", async () => {
  const { text } = await ask(`${(await cluster.leader()).httpUrl}/metrics`);
  expect(text).toMatch(/^proglog_kafka_connections [1-9]/m);
  expect(text).toMatch(/^proglog_kafka_requests_total\{api="Metadata"\} [1-9]/m);
});

test("a follower creates a topic on demand, and refuses a name that no topic can have", async () => {
  const [follower = cluster.node(0)] = await cluster.followers();
  const client = await RawClient.connect(kafkaAddrOf(follower));
  const topics = await until("the topic", async () => {
    const answer = await client.ask(metadata, 1, { topics: ["fresh", "no way", "fresh"] });
    return answer.topics[0]?.errorCode === codes.leaderNotAvailable ? undefined : answer.topics;
  });
  client.close();
  expect(topics).toMatchObject([
    { name: "fresh", errorCode: 0, partitions: [{ index: 0, errorCode: 0 }] },
    { name: "no way", errorCode: codes.invalidTopic },
  ]);
});

test("kafkajs learns that a transaction is refused, and not that a coordinator is missing", async () => {
  const producer = kafkaJs(brokersOf(cluster)).producer({ transactionalId: "once" });
  const attempt = producer.connect().then(async () => producer.transaction());
  await expect(attempt.finally(async () => producer.disconnect())).rejects.toMatchObject({
    type: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  });
});

test("kcat lists the brokers and the partitions", async (context) => {
  needKafkaTools(context);
  await create("listed", 2);
  const listed = JSON.parse(await kcat(brokersOf(cluster), ["-L", "-J", "-t", "listed"]));
  expect(listed.brokers).toHaveLength(3);
  expect(listed.topics[0].partitions).toMatchObject([
    { partition: 0, leader: listed.controllerid },
    { partition: 1, leader: listed.controllerid },
  ]);
});

test("a member that stops isn't listed, and comes back with another address", async () => {
  const [moved = cluster.node(0)] = await cluster.followers();
  const others = cluster.nodes.filter((node) => node !== moved).map(kafkaAddrOf);
  expect(await moved.terminate()).toEqual({ code: 0, signal: null });
  await untilListed(others);
  const address = kafkaAddrOf(moved).replace("127.0.0.1", "localhost");
  moved.restart(["--advertise-kafka-addr", address]);
  await untilListed([...others, address]);
});

test("a node that hasn't caught up since its start doesn't deny that a topic exists", async () => {
  await create("recent");
  await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
  const node = cluster.node(0);
  node.start();
  for (const topics of [null, ["recent"]]) {
    const client = await until("the port", async () => RawClient.connect(kafkaAddrOf(node)));
    await expect(client.ask(metadata, 1, { topics })).rejects.toThrow("closed the connection");
  }
});
