/**
 * Consumer groups of real clients: rebalances, offsets as cursors, admin calls and dying leaders.
 */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

import type { Admin, Consumer, Kafka } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import {
  brokersOf,
  kafkaJs,
  kcat,
  needKafkaTools,
  outputOf,
  python,
  startKafkaCluster,
} from "./kafka-cluster.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
const killCount = Number(process.env["PROGLOG_GROUP_KILLS"] ?? 3);
const partitions = [0, 1, 2];

let cluster: TestCluster;
let kafka: Kafka;
let admin: Admin;
let client: Client;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await startKafkaCluster();
  kafka = kafkaJs(brokersOf(cluster));
  admin = kafka.admin();
  client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  await admin.connect();
});

afterAll(async () => {
  await Promise.all([admin.disconnect(), client.close()]);
  await cluster.close();
});

async function proglog(...words: string[]): Promise<string> {
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr).join();
  return outputOf(process.execPath, [bin, ...words, "--server", servers]);
}

/** Appends a record to each partition. @returns Their values. */
async function fill(topic: string, round: number): Promise<string[]> {
  return Promise.all(
    partitions.map(async (partition) => {
      await client.log(`${topic}~${partition}`).produce(`${partition}-${round}`);
      return `${partition}-${round}`;
    }),
  );
}

async function create(topic: string): Promise<void> {
  await admin.createTopics({ topics: [{ topic, numPartitions: partitions.length }] });
}

interface Member {
  readonly consumer: Consumer;
  readonly values: string[];
  /** The partitions of its newest generation. */
  assigned: readonly number[];
}

async function memberOf(groupId: string, topic: string): Promise<Member> {
  const times = { heartbeatInterval: 100, maxWaitTimeInMs: 100, sessionTimeout: 10_000 };
  const consumer = kafka.consumer({ groupId, ...times, rebalanceTimeout: 10_000 });
  const member: Member = { consumer, values: [], assigned: [] };
  onTestFinished(async () => consumer.disconnect());
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    member.assigned = payload.memberAssignment[topic] ?? [];
  });
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => void member.values.push(String(message.value)),
  });
  return member;
}

async function untilShared(members: readonly Member[]): Promise<void> {
  await until("each partition to have one reader", async () => {
    const shares = members.map(({ assigned }) => assigned);
    const isShared = shares.every((share) => share.length > 0);
    return (isShared && shares.flat().sort().join() === partitions.join()) || undefined;
  });
}

async function offsetsOf(groupId: string, topic: string, of = admin): Promise<string[]> {
  const [found] = await of.fetchOffsets({ groupId, topics: [topic] });
  const sorted = found?.partitions.sort((one, other) => one.partition - other.partition) ?? [];
  return sorted.map(({ offset }) => offset);
}

async function untilCommitted(groupId: string, topic: string, offset: number): Promise<void> {
  await until(`${groupId} to commit ${offset}`, async () => {
    const offsets = await offsetsOf(groupId, topic);
    return offsets.every((one) => one === String(offset)) || undefined;
  });
}

test("members share a topic as they come and go, and tools see and delete their group", async () => {
  const [groupId, topic] = ["sharers", "shared"];
  await create(topic);
  const first = await memberOf(groupId, topic);
  const sent = await fill(topic, 0);
  await untilCommitted(groupId, topic, 1);
  const second = await memberOf(groupId, topic);
  await untilShared([first, second]);
  sent.push(...(await fill(topic, 1)));
  await untilCommitted(groupId, topic, 2);
  expect((await admin.listGroups()).groups).toContainEqual({ groupId, protocolType: "consumer" });
  const member = { clientId: "kafkajs", clientHost: expect.stringContaining("127.0.0.1") };
  expect((await admin.describeGroups([groupId])).groups).toMatchObject([
    { state: "Stable", protocol: "RoundRobinAssigner", members: [member, member] },
  ]);
  await expect(admin.deleteGroups([groupId])).rejects.toMatchObject({
    groups: [{ errorCode: 68 }],
  });
  await first.consumer.disconnect();
  sent.push(...(await fill(topic, 2)));
  await untilCommitted(groupId, topic, 3);
  expect([...first.values, ...second.values].sort()).toEqual(sent.sort());
  await second.consumer.disconnect();
  expect((await admin.describeGroups([groupId])).groups).toMatchObject([{ state: "Empty" }]);
  await admin.deleteGroups([groupId]);
  expect((await admin.describeGroups([groupId])).groups).toMatchObject([{ state: "Dead" }]);
  expect(await client.log(`${topic}~0`).cursors()).toEqual([]);
});

test("a group's offsets are cursors, which show its lag, can be reset, and are backed up", async () => {
  const [groupId, topic] = [`my group/${"é".repeat(120)}`, "lagging"];
  const name = `my~20group~2F${"~C3~A9".repeat(120)}`;
  await create(topic);
  for (const round of [0, 1, 2]) await fill(topic, round);
  const wanted = ["3", "1", "100"].map((offset, partition) => ({ partition, offset }));
  await admin.setOffsets({ groupId, topic, partitions: wanted });
  const log = ["--log", `${topic}~1`];
  const shown = await proglog("cursors", ...log, "--json");
  expect(shown).toMatch(/"name": ?"my~20group~2F(~C3~A9){120}".*"offset": ?1,\s*"lag": ?2/s);
  await proglog("cursors", "set", name, "2", "--reset", "--log", `${topic}~0`);
  const address = `${cluster.node(0).httpUrl}/logs/${topic}~1/cursors/${name}`;
  expect((await fetch(address, { method: "DELETE" })).status).toBe(204);
  expect(await offsetsOf(groupId, topic)).toEqual(["2", "-1", "100"]);

  await memberOf("stayers", topic);
  await untilCommitted("stayers", topic, 3);
  const restored = new TestCluster();
  onTestFinished(async () => restored.close());
  const broker = `127.0.0.1:${await freePort()}`;
  const node = await restored.prepare(["--kafka-addr", broker]);
  const file = join(restored.directory, "all.backup");
  await proglog("backup", file, "--all");
  await outputOf(process.execPath, [bin, "restore", file, "--data-dir", node.dataDir]);
  node.start();
  await restored.untilVoters(1);
  const other = kafkaJs([broker]).admin();
  onTestFinished(async () => other.disconnect());
  expect(await offsetsOf(groupId, topic, other)).toEqual(["2", "-1", "100"]);
  const { groups } = await other.describeGroups(["stayers"]);
  expect(groups).toMatchObject([{ state: "Empty", members: [] }]);
});

test("a backup of one log refuses a topic with several partitions", async () => {
  await create("partly");
  const words = ["backup", join(cluster.directory, "partly.backup"), "--log", "partly"];
  const server = ["--server", cluster.node(0).rpcAddr];
  const saving = promisify(execFile)(process.execPath, [bin, ...words, ...server]);
  const stderr = expect.stringContaining("The topic partly has") as string;
  await expect(saving).rejects.toMatchObject({ code: 2, stderr });
});

test("kcat and both Python clients go on where the one before has stopped", async (context) => {
  needKafkaTools(context);
  const brokers = brokersOf(cluster);
  await create("relay");
  const first = await fill("relay", 0);
  const words = ["-G", "runners", "relay", "-e", "-q", "-X", "auto.offset.reset=earliest"];
  expect((await kcat(brokers, words)).split("\n").sort()).toEqual(["", ...first]);
  const second = await fill("relay", 1);
  const plain = await python(
    brokers,
    `
import itertools, kafka, sys
servers = sys.argv[1].split(",")
consumer = kafka.KafkaConsumer("relay", group_id="runners", bootstrap_servers=servers)
print(*sorted(record.value.decode() for record in itertools.islice(consumer, 3)))
admin = kafka.KafkaAdminClient(bootstrap_servers=servers)
[group] = admin.describe_consumer_groups(["runners"])
print(group.state, len(group.members), ("runners", "consumer") in admin.list_consumer_groups())
consumer.close()
print(*(one.offset for one in admin.list_consumer_group_offsets("runners").values()))
`,
  );
  expect(plain).toBe(`${second.join(" ")}\nStable 1 True\n2 2 2\n`);
  const third = await fill("relay", 2);
  const cooperative = await python(
    brokers,
    `
import confluent_kafka, sys
def member():
    consumer = confluent_kafka.Consumer({
        "bootstrap.servers": sys.argv[1], "group.id": "runners", "heartbeat.interval.ms": 100,
        "partition.assignment.strategy": "cooperative-sticky"})
    consumer.subscribe(["relay"])
    return consumer
members = [member()]
print(*sorted(record.value().decode() for record in members[0].consume(3)))
members[0].commit(asynchronous=False)
members.append(member())
while sorted(len(one.assignment()) for one in members) != [1, 2]:
    assert [one.poll(0.05) for one in members] == [None, None]
for one in members: one.close()
`,
  );
  expect(cooperative).toBe(`${third.join(" ")}\n`);
  expect(await offsetsOf("runners", "relay")).toEqual(["3", "3", "3"]);
});

test("a group of three reads every record while leaders are killed", async () => {
  const [groupId, topic] = ["survivors", "storm"];
  await create(topic);
  const members = await Promise.all(partitions.map(async () => memberOf(groupId, topic)));
  await untilShared(members);
  const sent: string[] = [];
  const done = new AbortController();
  onTestFinished(() => done.abort());
  const filling = (async () => {
    for (let round = 0; !done.signal.aborted; round += 1) {
      sent.push(...(await fill(topic, round)));
      await briefly();
    }
  })();
  for (let count = 0; count < killCount; count += 1) {
    const leader = await cluster.leader();
    await leader.kill9();
    const before = members.map(({ values }) => values.length + 10);
    await cluster.leader();
    leader.restart();
    await until("all members to read again", async () => {
      return members.every(({ values }, at) => values.length > (before[at] ?? 0)) || undefined;
    });
    await cluster.untilVoters(3);
  }
  done.abort();
  await filling;
  await untilCommitted(groupId, topic, sent.length / partitions.length);
  expect([...new Set(members.flatMap(({ values }) => values))].sort()).toEqual(sent.sort());
});
