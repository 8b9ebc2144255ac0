/**
 * kafkajs and librdkafka go on through kills, handovers and cuts, and lose no record.
 * `PROGLOG_KAFKA_ROUNDS` repeats the faults.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";

import type { ISocketFactory } from "kafkajs";
import { expect, onTestFinished, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { Client } from "../../../src/index.ts";
import { batchAt } from "../../../src/kafka/records/batch-layout.ts";
import { apiVersionsKey, decodeRequest, produceKey } from "../../../src/kafka/wire/messages.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { handOver } from "../../support/cluster/members.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { tables } from "../../unit/kafka/random-requests.ts";
import { LinkedCluster } from "../core/soak/peer-links.ts";
import { brokersOf, kafkaAddrOf, kafkaJs, kcat, needKafkaTools, python } from "./kafka-cluster.ts";
import { RawClient } from "./raw-client.ts";

const topic = "orders";
const patienceMs = 30_000;
const roundCount = Number(process.env["PROGLOG_KAFKA_ROUNDS"] ?? 1);
let linked: LinkedCluster;
showLogsOnFailure(() => linked.cluster);

/** Writes numbers and reads the topic. Each success adds a byte to a file in the directory. */
const librdkafka = (directory: string): string => `
import os, sys, confluent_kafka
os.chdir(${JSON.stringify(directory)})
common = {"bootstrap.servers": sys.argv[1], "log_level": 0}
producer = confluent_kafka.Producer({**common, "enable.idempotence": True, "linger.ms": 0, "batch.num.messages": 2, "socket.nagle.disable": True})
consumer = confluent_kafka.Consumer({**common, "group.id": "g", "enable.auto.commit": False})
consumer.assign([confluent_kafka.TopicPartition("${topic}", at, 0) for at in range(2)])
written, read = open("written", "wb", 0), open("read", "wb", 0)
errors, count, parent = [], 0, os.getppid()
while not os.path.exists("stop") and os.getppid() == parent:
    while len(producer) < 12:
        producer.produce("${topic}", f"rd-{count}", partition=count % 2, on_delivery=lambda error, _: errors.append(error) if error else written.write(b"."))
        count += 1
    for message in consumer.consume(1000, 0.03): message.error() or read.write(b".")
    producer.poll(0)
assert producer.flush(60) == 0 and not errors, errors
print(count)`;

/** An idempotent producer of kafkajs with four sends under way. */
class JsProducer {
  readonly acknowledged: string[] = [];
  /** The partitions and sequences under which each value was sent. */
  readonly sentAs = new Map<string, Set<string>>();
  isStopped = false;
  #count = 0;

  async run(brokers: readonly string[]): Promise<void> {
    const kafka = kafkaJs(brokers, { socketFactory: this.#socketFactory });
    const producer = kafka.producer({
      idempotent: true,
      retry: { retries: 15, maxRetryTime: 1000 },
    });
    await producer.connect();
    const sendAll = async (size: number): Promise<void> => {
      while (!this.isStopped) {
        await briefly(5);
        const values = Array.from({ length: size }, () => `js-${this.#count++};`);
        await producer.send({ topic, messages: values.map((value) => ({ value })) }).then(
          () => this.acknowledged.push(...values),
          // Only acknowledged records are promised.
          () => undefined,
        );
      }
    };
    await Promise.all([1, 1, 2, 5].map(sendAll));
    await producer.disconnect();
  }

  readonly #socketFactory: ISocketFactory = ({ host, port, onConnect }) => {
    const socket = connect({ host, port, noDelay: true }, onConnect);
    const write = socket.write.bind(socket);
    socket.write = (request: Buffer) => {
      if (request.readInt16BE(4) === produceKey) this.#note(request.subarray(4));
      return write(request);
    };
    return socket;
  };

  #note(bytes: Buffer): void {
    const { topics } = decodeRequest(bytes, tables).request as {
      topics: { partitions: { index: number; batch: Buffer }[] }[];
    };
    for (const { index, batch } of topics.flatMap(({ partitions }) => partitions)) {
      const first = batch.readInt32BE(batchAt.sequence);
      for (const [at, value] of (batch.toString("latin1").match(/js-\d+;/g) ?? []).entries()) {
        this.sentAs.set(value, (this.sentAs.get(value) ?? new Set()).add(`${index}/${first + at}`));
      }
    }
  }
}

/** A connection that has been served, and then stays idle. */
async function idleAt(node: NodeProcess): Promise<RawClient> {
  const client = await RawClient.connect(kafkaAddrOf(node));
  onTestFinished(() => client.close());
  await client.ask(present(tables.get(apiVersionsKey), "ApiVersions is offered"), 0, {});
  return client;
}

async function anyFollower(): Promise<NodeProcess> {
  return present((await linked.cluster.followers())[0], "there is a follower");
}

async function changeLeader(goOn: () => Promise<void>): Promise<void> {
  const idle = await Promise.all(linked.nodes.map(idleAt));
  await handOver(linked.cluster, await anyFollower());
  await goOn();
  expect(idle.map(({ socket }) => socket.readyState)).toEqual(["open", "open", "open"]);
}

async function killLeader(goOn: () => Promise<void>): Promise<void> {
  const leader = await linked.cluster.leader();
  await leader.kill9();
  await goOn();
  leader.restart();
}

async function cutOff(node: NodeProcess, goOn: () => Promise<void>): Promise<void> {
  const idle = await idleAt(node);
  for (const other of linked.nodes.filter((one) => one !== node)) {
    linked.cut(node, other);
    linked.cut(other, node);
  }
  await until("the close of a connection", async () => idle.socket.destroyed || undefined);
  await expect(idleAt(node)).rejects.toThrow();
  // A new client knows all nodes, and starts with the one that is cut off.
  const brokers = [kafkaAddrOf(node), ...brokersOf(linked.cluster)];
  const producer = kafkaJs(brokers).producer();
  await producer.connect();
  await producer.send({ topic, messages: [{ value: "new" }] });
  await producer.disconnect();
  await kcat(brokers, ["-P", "-t", topic], "new\n");
  await goOn();
  linked.heal();
}

async function valuesOf(client: Client, log: string): Promise<string[]> {
  const values: string[] = [];
  for await (const record of client.log(log).consume()) values.push(record.text());
  return values;
}

test(
  "every acknowledged record is in the log, and each client goes on",
  async (context) => {
    needKafkaTools(context);
    linked = await LinkedCluster.start(3, async () => [
      "--kafka-addr",
      `127.0.0.1:${await freePort()}`,
    ]);
    onTestFinished(async () => linked.close());
    const { cluster } = linked;
    const brokers = brokersOf(cluster);
    const admin = kafkaJs(brokers).admin();
    await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] });
    await admin.disconnect();

    // After a kill, kafkajs starts again as a new member, which waits for the old one's session.
    const times = { maxWaitTimeInMs: 200, sessionTimeout: 8000, heartbeatInterval: 500 };
    const consumer = kafkaJs(brokers).consumer({ groupId: "js", ...times });
    onTestFinished(async () => consumer.disconnect());
    let jsReadCount = 0;
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachBatch: async ({ batch }) => void (jsReadCount += batch.messages.length),
    });
    const js = new JsProducer();
    const running = Promise.all([python(brokers, librdkafka(cluster.directory)), js.run(brokers)]);
    onTestFinished(() => void (js.isStopped = true));
    const sizeOf = (name: string): number => {
      const file = join(cluster.directory, name);
      return existsSync(file) ? readFileSync(file).length : 0;
    };
    const counts = () =>
      new Map([
        ["kafkajs wrote", js.acknowledged.length],
        ["kafkajs read", jsReadCount],
        ["librdkafka wrote", sizeOf("written")],
        ["librdkafka read", sizeOf("read")],
      ]);
    const goOn = async (): Promise<void> => {
      const before = counts();
      const all = until(
        "all clients",
        async () => {
          for (const [name, count] of counts()) {
            expect(count, name).toBeGreaterThan((before.get(name) ?? 0) + 40);
          }
          return true;
        },
        { timeoutMs: patienceMs },
      );
      await Promise.race([all, running]);
    };
    const faults = [
      changeLeader,
      killLeader,
      async () => cutOff(await cluster.leader(), goOn),
      changeLeader,
      async () => cutOff(await anyFollower(), goOn),
      killLeader,
    ];
    await goOn();
    for (const fault of Array.from({ length: roundCount }, () => faults).flat()) {
      await fault(goOn);
      await cluster.untilVoters(3);
      await until("all nodes", async () => Promise.all(cluster.nodes.map(idleAt)));
    }
    js.isStopped = true;
    writeFileSync(join(cluster.directory, "stop"), "");
    const count = Number((await running)[0]);

    const client = await Client.connect({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
    onTestFinished(async () => client.close());
    const logs = [await valuesOf(client, `${topic}~0`), await valuesOf(client, `${topic}~1`)];
    const numbers = Array.from({ length: count }, (_, at) => at);
    for (const [partition, values] of logs.entries()) {
      const sent = numbers.filter((at) => at % 2 === partition).map((at) => `rd-${at}`);
      expect(values.filter((value) => value.startsWith("rd-"))).toEqual(sent);
    }
    const copies = new Map<string, number>();
    for (const value of logs.flat()) copies.set(value, (copies.get(value) ?? 0) + 1);
    expect(js.acknowledged.filter((value) => !copies.has(value))).toEqual([]);
    expect([...js.sentAs].filter(([value, as]) => (copies.get(value) ?? 0) > as.size)).toEqual([]);
  },
  240_000 * roundCount,
);
