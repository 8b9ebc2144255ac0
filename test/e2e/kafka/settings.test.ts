/** The settings of a topic hold for its producers. */
import kafkajs from "kafkajs";
import type { Admin, Producer } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

import type { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { brokersOf, kafkaAddrOf, kafkaJs, startKafkaCluster } from "./kafka-cluster.ts";

const hourMs = 3_600_000;
let cluster: TestCluster;
let admin: Admin;
let producer: Producer;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await startKafkaCluster({ flags: ["--kafka-auto-create=false"] });
  admin = kafkaJs(brokersOf(cluster)).admin();
  producer = kafkaJs([kafkaAddrOf(await cluster.leader())]).producer({ retry: { retries: 0 } });
  await Promise.all([admin.connect(), producer.connect()]);
});

afterAll(async () => {
  await Promise.all([admin.disconnect(), producer.disconnect()]);
  await cluster.close();
});

async function create(topic: string, config: object): Promise<void> {
  const configEntries = Object.entries(config).map(([name, value]) => ({
    name,
    value: String(value),
  }));
  await admin.createTopics({ topics: [{ topic, configEntries }] });
}

/** The name of Kafka's code for one record. */
async function send(
  topic: string,
  { aheadMs = 0, bytes = 1, acks = -1, timeout = 30_000 } = {},
): Promise<unknown> {
  const messages = [{ value: Buffer.alloc(bytes), timestamp: String(Date.now() + aheadMs) }];
  return producer.send({ topic, messages, acks, timeout }).then(
    () => "NONE",
    (error: unknown) => {
      const { type, cause } = error as { type?: string; cause?: { type?: string } };
      return type ?? cause?.type ?? error;
    },
  );
}

test("a producer creates no topic if the nodes forbid it", async () => {
  expect(await send("unknown")).toBe("UNKNOWN_TOPIC_OR_PARTITION");
});

test("each broker's settings have its own address", async () => {
  const configNames = ["advertised.listeners"];
  for (const { nodeId, host, port } of (await admin.describeCluster()).brokers) {
    const resources = [
      { type: kafkajs.ConfigResourceTypes.BROKER, name: String(nodeId), configNames },
    ];
    expect(await admin.describeConfigs({ resources, includeSynonyms: false })).toMatchObject({
      resources: [{ configEntries: [{ configValue: `PLAINTEXT://${host}:${port}` }] }],
    });
  }
});

test("the highest max.message.bytes that can be set holds for a single record", async () => {
  const bytesMax = 2 ** 20 + 61;
  await expect(create("large", { "max.message.bytes": bytesMax + 1 })).rejects.toThrow();
  await create("large", { "max.message.bytes": bytesMax });
  const framingBytes = 61 + 11;
  expect(await send("large", { bytes: bytesMax - framingBytes })).toBe("NONE");
  expect(await send("large", { bytes: bytesMax - framingBytes + 1 })).toBe("MESSAGE_TOO_LARGE");
});

test("a record's time must be within the topic's limits", async () => {
  await create("timely", {
    "message.timestamp.difference.max.ms": hourMs,
    "message.timestamp.before.max.ms": 3 * hourMs,
  });
  const codes = [];
  for (const hours of [-4, -2, 0, 2]) codes.push(await send("timely", { aheadMs: hours * hourMs }));
  expect(codes).toEqual(["INVALID_TIMESTAMP", "NONE", "NONE", "INVALID_TIMESTAMP"]);
});

test("with acks=all, a record needs as many nodes as min.insync.replicas says", async () => {
  await create("two", { "min.insync.replicas": 2 });
  await create("all", { "min.insync.replicas": 5 });
  expect(await send("all")).toBe("NONE");
  const [follower = cluster.node(0)] = await cluster.followers();
  await follower.kill9();
  // The leader may not have missed the node yet. It then appends the batch, but never confirms it.
  expect(await send("all", { timeout: 200 })).toMatch(/^NOT_ENOUGH_REPLICAS|^REQUEST_TIMED_OUT$/);
  await until(
    "the leader to miss the node",
    async () => (await send("all", { timeout: 200 })) === "NOT_ENOUGH_REPLICAS" || undefined,
  );
  const log = async (): Promise<unknown> =>
    (await ask(`${(await cluster.leader()).httpUrl}/logs/all`)).body;
  const before = await log();
  expect(await send("all")).toBe("NOT_ENOUGH_REPLICAS");
  expect(await log()).toEqual(before);
  expect([await send("two"), await send("all", { acks: 1 })]).toEqual(["NONE", "NONE"]);
});
