/** Real clients of Kafka read past holes, reach the end of each partition, and then wait there. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";

import type { Admin } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { holeOf } from "../../../src/common/holes.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { systemRandom } from "../../../src/common/system.ts";
import { Client } from "../../../src/index.ts";
import { BackupWriter } from "../../../src/storage/backup-file.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { brokersOf, kafkaJs, kcat, needKafkaTools, needPython, outputOf } from "./kafka-cluster.ts";

const waitMs = 100;
/** Less than the records of `table`, so that some fetches start inside a hole. */
const fetchBytes = 1000;
const farOffsets = [2 ** 31 + 5, 2 ** 31 + 7, 2 ** 32 + 2 ** 30];
/** The topic, offset and key of each record. The last one of `table` is a stub. */
const expected = [
  ...farOffsets.map((offset) => `far ${offset} k`),
  ...Array.from({ length: 30 }, (_, at) => `table ${11 + 2 * at} k${at}`),
  "table 71 ",
];
let cluster: TestCluster;
let admin: Admin;
showLogsOnFailure(() => cluster);

/** Writes the backup of a log whose holes have billions of offsets. */
async function writeFar(file: string): Promise<void> {
  const timestampMs = Date.now();
  const origin = { clusterId: "c", startOffset: 0, takenMs: timestampMs };
  const log = { name: "far", retentionBytes: 0, retentionMs: 0, tombstoneMs: 0 };
  const sink = async (bytes: Buffer): Promise<void> => appendFile(file, bytes);
  const writer = new BackupWriter(sink, systemRandom, origin, { kind: "log", log });
  const records = encodeRecords([{ key: "k", value: Buffer.from("v") }]);
  for (const offset of farOffsets) {
    await writer.add(holeOf(writer.endOffset, offset - writer.endOffset, timestampMs));
    await writer.add({ offset, count: 1, timestampMs, records });
  }
  await writer.finish();
}

/** Makes a topic with holes at its start, between all its records, and at its end. */
async function makeTable(client: Client): Promise<void> {
  const configEntries = [
    { name: "cleanup.policy", value: "compact" },
    { name: "delete.retention.ms", value: "0" },
  ];
  await admin.createTopics({ topics: [{ topic: "table", configEntries }] });
  await client.createLog("table", { keys: true });
  const keys = Array.from({ length: 30 }, (_, at) => ["gone", `k${at}`]).flat();
  const all = [...Array<string>(10).fill("k0"), ...keys, "gone"];
  const producer = kafkaJs(brokersOf(cluster)).producer();
  await producer.connect();
  const messages = all.map((key) => ({ key, value: "v".repeat(100) }));
  await producer.send({ topic: "table", messages });
  await producer.disconnect();
  const log = client.log("table");
  await log.compact();
  await log.erase("gone");
  await until("the erasure is done", async () =>
    (await log.erasures()).find(({ state }) => state === "done"),
  );
}

beforeAll(async () => {
  cluster = new TestCluster();
  const node = await cluster.prepare(["--kafka-addr", `127.0.0.1:${await freePort()}`]);
  const file = join(cluster.directory, "far.backup");
  await writeFar(file);
  const command = join(import.meta.dirname, "../../../bin/proglog.js");
  await outputOf(process.execPath, [command, "restore", file, "--data-dir", node.dataDir]);
  node.start();
  await cluster.untilVoters(1);
  admin = kafkaJs(brokersOf(cluster)).admin();
  const client = await Client.connect({ servers: [node.rpcAddr] });
  await makeTable(client).finally(async () => client.close());
});

afterAll(async () => {
  await admin.disconnect();
  await cluster.close();
});

async function fetchCount(): Promise<number> {
  const { text } = await ask(`${cluster.node(0).httpUrl}/metrics`);
  return Number(/^proglog_kafka_requests_total\{.*api="Fetch".*\} (\d+)/m.exec(text)?.[1] ?? 0);
}

/** Waits until the group has read and committed everything, and then watches it idle. */
async function checkGroup(group: string, lines: readonly string[]): Promise<void> {
  await until("the group has no lag in either topic", async () => {
    const { body } = await ask(`${cluster.node(0).httpUrl}/groups/${group}`);
    const { partitions } = body as { partitions: { lag: number | null }[] };
    const isThrough = partitions.filter(({ lag }) => lag === 0).length === 2;
    return (isThrough && lines.length >= expected.length) || undefined;
  });
  const startMs = performance.now();
  const before = await fetchCount();
  const count = await until("the group has fetched again", async () => {
    const since = (await fetchCount()) - before;
    return since >= 6 ? since : undefined;
  });
  // A fetch that finds nothing waits. A busy machine only makes the count smaller.
  expect(count).toBeLessThanOrEqual(3 + (performance.now() - startMs) / waitMs);
  expect(lines.toSorted()).toEqual(expected.toSorted());
}

/** Runs a program until the test ends. @returns Its lines, as they come. */
function linesOf(program: string, words: readonly string[]): string[] {
  const child = spawn(program, words, { stdio: ["ignore", "pipe", "inherit"] });
  const closed = once(child, "close");
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await closed;
  });
  const lines: string[] = [];
  createInterface(child.stdout).on("line", (line) => lines.push(line));
  return lines;
}

test("the description of a topic has its compaction over gRPC", async () => {
  const command = join(import.meta.dirname, "../../../bin/proglog.js");
  const words = ["topics", "show", "table", "--json", "--server", cluster.node(0).rpcAddr];
  const topic: unknown = JSON.parse(await outputOf(process.execPath, [command, ...words]));
  expect(topic).toMatchObject({ compact: true, compactAfterMs: 0, tombstoneMs: 0 });
});

test("a group of kafkajs reaches the end, and idles", async () => {
  const limits = { maxWaitTimeInMs: waitMs, maxBytesPerPartition: fetchBytes };
  const consumer = kafkaJs(brokersOf(cluster)).consumer({ groupId: "kafkajs", ...limits });
  onTestFinished(async () => consumer.disconnect());
  const lines: string[] = [];
  await consumer.subscribe({ topics: ["far", "table"], fromBeginning: true });
  await consumer.run({
    async eachMessage({ topic, message: { offset, key } }) {
      lines.push(`${topic} ${offset} ${key?.toString() ?? ""}`);
    },
  });
  await checkGroup("kafkajs", lines);
});

test("a group of kcat reaches the end, and idles", async (context) => {
  needKafkaTools(context);
  const settings = [
    ...["auto.offset.reset=earliest", "auto.commit.interval.ms=100"],
    ...[`fetch.wait.max.ms=${waitMs}`, `max.partition.fetch.bytes=${fetchBytes}`],
  ].flatMap((setting) => ["-X", setting]);
  const words = ["-b", brokersOf(cluster).join(), "-quf", "%t %o %k\\n", ...settings];
  await checkGroup("kcat", linesOf("kcat", [...words, "-G", "kcat", "far", "table"]));
});

test("kcat ends after it has started inside the last hole", async (context) => {
  needKafkaTools(context);
  const words = ["-Ceq", "-t", "table", "-o", "70", "-f", "%o %h"];
  expect(await kcat(brokersOf(cluster), words)).toBe("71 proglog-removed=true");
});

test("a group of kafka-python reaches the end, and idles", async (context) => {
  const source = `
import sys, kafka
for record in kafka.KafkaConsumer(
    "far", "table", bootstrap_servers=sys.argv[1], group_id="python", auto_offset_reset="earliest",
    auto_commit_interval_ms=100, fetch_max_wait_ms=${waitMs},
    max_partition_fetch_bytes=${fetchBytes},
):
    print(record.topic, record.offset, (record.key or b"").decode(), flush=True)
`;
  const words = ["-c", source, brokersOf(cluster).join()];
  await checkGroup("python", linesOf(needPython(context, "Debian"), words));
});
