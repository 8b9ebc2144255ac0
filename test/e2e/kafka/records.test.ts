/** Real clients of Kafka write and read records, and native readers see the same ones. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { credentials } from "@grpc/grpc-js";
import kafkajs from "kafkajs";
import type { Admin, KafkaMessage } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { countRecords } from "../../../src/common/record.ts";
import { LogClient } from "../../../src/gen/log/v1/log.ts";
import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import {
  brokersOf,
  kafkaJs,
  kcat,
  needKafkaTools,
  outputOf,
  python,
  startKafkaCluster,
} from "./kafka-cluster.ts";

let cluster: TestCluster;
let brokers: string[];
let client: Client;
let admin: Admin;

beforeAll(async () => {
  cluster = await startKafkaCluster();
  brokers = brokersOf(cluster);
  client = await Client.connect({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  admin = kafkaJs(brokers).admin();
});

afterAll(async () => {
  await admin.disconnect();
  await client.close();
  await cluster.close();
});

async function readWithKafkaJs(topic: string, count: number): Promise<KafkaMessage[]> {
  const consumer = kafkaJs(brokers).consumer({ groupId: `of-${topic}`, maxWaitTimeInMs: 100 });
  const messages: KafkaMessage[] = [];
  try {
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachBatch: async ({ batch }) => void messages.push(...batch.messages) });
    await until("all records", async () => (messages.length >= count ? true : undefined));
    return messages;
  } finally {
    await consumer.disconnect();
  }
}

async function all<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const list: Item[] = [];
  for await (const item of items) list.push(item);
  return list;
}

/** Lines that compress well, so that no client sends them as they are. */
function linesOf(writer: string): string[] {
  return Array.from({ length: 300 }, (_, at) => `${writer} ${at} ${"text ".repeat(at % 90)}.`);
}

const pythonClients = `
import sys, kafka, confluent_kafka
servers = sys.argv[1]
def lines(writer):
    return [f"{writer} {at} {'text ' * (at % 90)}.".encode() for at in range(300)]
`;

test("each client reads what the others wrote with each codec", async (context) => {
  needKafkaTools(context);
  const topic = "shared";
  const log = client.log(topic, { create: true });
  await log.produceBatch(linesOf("Client"));
  const writers = ["Client", "kafkajs"];
  const producer = kafkaJs(brokers).producer();
  await producer.connect();
  const messages = linesOf("kafkajs").map((value) => ({ value }));
  await producer.send({ topic, messages, compression: kafkajs.CompressionTypes.GZIP });
  await producer.disconnect();
  const codecs = ["none", "gzip", "snappy", "lz4", "zstd"];
  for (const codec of codecs) {
    const words = ["-P", "-t", topic, "-X", `compression.codec=${codec}`];
    await kcat(brokers, words, `${linesOf(`kcat-${codec}`).join("\n")}\n`);
    writers.push(`kcat-${codec}`);
  }
  const printed = await python(
    brokers,
    `${pythonClients}
for codec in ["gzip", "snappy", "lz4"]:
    if not getattr(kafka.codec, "has_" + codec)(): continue
    producer = kafka.KafkaProducer(bootstrap_servers=servers, compression_type=codec, linger_ms=50, batch_size=200000)
    for sent in [producer.send("${topic}", line) for line in lines("python-" + codec)]: sent.get(60)
    producer.close()
    print("python-" + codec)
producer = confluent_kafka.Producer({"bootstrap.servers": servers, "compression.codec": "zstd", "enable.idempotence": True})
for line in lines("confluent"): producer.produce("${topic}", line)
assert producer.flush(60) == 0
print("confluent")`,
  );
  writers.push(...printed.trim().split("\n"));
  const expected = writers.flatMap(linesOf);
  const text = `${expected.join("\n")}\n`;

  expect((await all(log.consume())).map((record) => record.text())).toEqual(expected);
  expect(await kcat(brokers, ["-C", "-t", topic, "-e", "-q", "-X", "check.crcs=true"])).toBe(text);
  const read = await readWithKafkaJs(topic, expected.length);
  expect(read.map(({ value }) => String(value))).toEqual(expected);
  const byPython = await python(
    brokers,
    `${pythonClients}
consumer = kafka.KafkaConsumer(bootstrap_servers=servers, auto_offset_reset="earliest")
consumer.assign([kafka.TopicPartition("${topic}", 0)])
for _ in range(${expected.length}): print(next(consumer).value.decode())
consumer = confluent_kafka.Consumer({"bootstrap.servers": servers, "group.id": "c", "check.crcs": True, "enable.auto.commit": False})
consumer.assign([confluent_kafka.TopicPartition("${topic}", 0, 0)])
for _ in range(${expected.length}): print(consumer.poll(60).value().decode())`,
  );
  expect(byPython).toBe(text + text);
});

test("every reader and a backup keep what only Kafka's records have", async () => {
  const topic = "details";
  const log = client.log(topic);
  const { id } = await client.createLog(topic, { keys: true });
  const [key, bytes] = [Buffer.of(0xff, 1), Buffer.of(0xfe)];
  const producer = kafkaJs(brokers).producer();
  await producer.connect();
  const messages = [
    { key, value: null, headers: { a: ["1", "2"], b: bytes }, timestamp: "1234" },
    ...["kept", "gone"].map((name) => ({ key: name, value: "v", timestamp: "5" })),
    { key: "gone", value: null, timestamp: "6" },
  ];
  await producer.send({ topic, messages });
  await producer.disconnect();
  const [message] = await readWithKafkaJs(topic, 4);
  const headers = { a: [Buffer.from("1"), Buffer.from("2")], b: bytes };
  expect(message).toMatchObject({ key, value: null, headers, timestamp: "1234" });

  const detailsWith = (make: (bytes: Buffer) => unknown, encoding?: object): object => ({
    keyBytes: make(key),
    headers: { a: "2" },
    headerList: [{ value: "1" }, { value: "2" }, { name: "b", value: make(bytes), ...encoding }],
    isNull: true,
    producedAtMs: 1234,
  });
  const native = detailsWith((same) => same);
  const json = detailsWith((some) => some.toString("base64"), { encoding: "base64" });
  expect(await log.read(0)).toMatchObject(native);
  expect((await all(log.consume()))[0]).toMatchObject(native);
  const { httpUrl, rpcAddr } = await cluster.leader();
  const http = new HttpClient({ servers: [httpUrl] });
  expect(await http.log(topic).read(0)).toMatchObject(detailsWith((some) => new Uint8Array(some)));
  void http.close();
  const job = await new Promise((resolve) => {
    const worker = log.queue("q").work((first) => void worker.close().then(() => resolve(first)));
  });
  expect(job).toMatchObject(native);
  const table = await log.table();
  expect([...table.entries()]).toMatchObject([["kept", { producedAtMs: 5 }]]);
  await table.close();

  const gateway = await GatewayProcess.start(cluster.directory, [rpcAddr]);
  try {
    await gateway.untilReady();
    for (const url of [httpUrl, gateway.httpUrl]) {
      const page = await (await fetch(`${url}/logs/${topic}/data?from=0`)).json();
      expect(page).toHaveProperty(["messages", 0], expect.objectContaining({ isNull: true }));
      expect(await (await fetch(`${url}/logs/${topic}/data?offset=0`)).json()).toMatchObject(json);
    }
  } finally {
    await gateway.close();
  }
  expect(countRecords(await batchForOlderReader(rpcAddr, id), 1000)).toBe(4);

  const proglog = async (...words: string[]): Promise<string> =>
    outputOf(process.execPath, [join(import.meta.dirname, "../../../bin/proglog.js"), ...words]);
  const from = ["--server", rpcAddr, "--log", topic];
  const line = await proglog("consume", ...from, "--from", "0", "--limit", "1", "--json");
  expect(JSON.parse(line)).toMatchObject(json);
  const file = join(cluster.directory, "details.backup");
  await proglog("backup", file, ...from);
  const restored = new TestCluster();
  try {
    const node = await restored.prepare();
    await proglog("restore", file, "--data-dir", node.dataDir);
    node.start();
    await restored.untilVoters(1);
    const answer = await fetch(`${node.httpUrl}/logs/${topic}/data?offset=0`);
    expect(await answer.json()).toMatchObject(json);
  } finally {
    await restored.close();
  }
});

/** The records of a log, as a caller gets them that doesn't announce a format. */
async function batchForOlderReader(address: string, log: number): Promise<Buffer> {
  const stub = new LogClient(address, credentials.createInsecure());
  try {
    const call = stub.consumeBatches({ offset: 0n, consistency: 0, follow: false, log });
    const batches = await all<{ readonly records: Buffer }>(call);
    return Buffer.concat(batches.map(({ records }) => records));
  } finally {
    stub.close();
  }
}

test("an idempotent producer leaves each record once and in order while leaders die", async (context) => {
  needKafkaTools(context);
  const topic = "once";
  await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] });
  const stopFile = join(cluster.directory, "stop");
  const producing = python(
    brokers,
    `${pythonClients}
import os
producer = confluent_kafka.Producer({"bootstrap.servers": servers, "enable.idempotence": True, "linger.ms": 0, "batch.num.messages": 2, "socket.nagle.disable": True, "reconnect.backoff.max.ms": 200, "log_level": 0})
errors, count = [], 0
while not os.path.exists(${JSON.stringify(stopFile)}):
    for _ in range(40):
        producer.produce("${topic}", str(count), partition=count % 2, on_delivery=lambda error, _: error and errors.append(error))
        count += 1
    while len(producer) > 40: producer.poll(0.01)
assert producer.flush(100) == 0 and not errors, errors
print(count)`,
  );
  const log = client.log(`${topic}~0`);
  const progress = async (): Promise<void> => {
    const start = await log.endOffset();
    const grown = async () => ((await log.endOffset()) > start + 40 ? true : undefined);
    await Promise.race([until("more records", grown), producing]);
  };
  for (let kills = 0; kills < Number(process.env["PROGLOG_KAFKA_KILLS"] ?? 2); kills += 1) {
    await progress();
    const leader = await cluster.leader();
    await leader.kill9();
    await progress();
    leader.restart();
    await cluster.untilVoters(3);
  }
  writeFileSync(stopFile, "");
  const count = Number(await producing);
  for (const [partition, name] of [`${topic}~0`, `${topic}~1`].entries()) {
    const values = (await all(client.log(name).consume())).map((record) => Number(record.text()));
    expect(values).toEqual(Array.from({ length: count / 2 }, (_, at) => 2 * at + partition));
  }
});
