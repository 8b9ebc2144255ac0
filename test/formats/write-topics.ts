/**
 * Writes what format 3 stores for Kafka's clients and delayed jobs, as write.ts does for the rest:
 * `node test/formats/write-topics.ts > test/formats/format-3-topics.json`. Never write the file of a
 * released format again.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { brokersOf, kafkaJs, startKafkaCluster } from "../e2e/kafka/kafka-cluster.ts";
import { ask, everything } from "./answers.ts";
import { pack } from "./packed.ts";

const flags = ["--segment-bytes", "1MiB", "--raft-log-file-bytes", "2MiB"];
const cluster = await startKafkaCluster({ nodeCount: 1, flags });
const node = await cluster.leader();
const kafka = kafkaJs(brokersOf(cluster));

async function writeTopic(topic: string): Promise<void> {
  const [admin, producer] = [kafka.admin(), kafka.producer({ idempotent: true })];
  await Promise.all([admin.connect(), producer.connect()]);
  const configEntries = [{ name: "cleanup.policy", value: "compact" }];
  await admin.createTopics({ topics: [{ topic, numPartitions: 2, configEntries }] });
  await admin.createPartitions({ topicPartitions: [{ topic, count: 3 }] });
  const [key, headers] = [Buffer.from([0xff]), { h: ["1", "2"] }];
  const messages = [{ partition: 2, key, headers, value: null, timestamp: "1000" }];
  await producer.send({ topic, messages });
  await admin.setOffsets({
    groupId: "my group",
    topic,
    partitions: [{ partition: 2, offset: "9" }],
  });
  await Promise.all([admin.disconnect(), producer.disconnect()]);
  await ask(node.httpAddr, `POST /logs/${topic}/data`, { message: "later", delayMs: 3e10 });
  await ask(node.httpAddr, `PUT /logs/${topic}/queues/senders`, {});
}

try {
  await writeTopic("before");
  await node.terminate();
  node.restart();
  await cluster.untilVoters(1);
  await writeTopic("after");
  const directory = join(cluster.directory, "packed");
  mkdirSync(directory);
  writeFileSync(join(directory, "answers.json"), JSON.stringify(await everything(node.httpAddr)));
  const backup = ["backup", join(directory, "all.backup"), "--all", "--server", node.rpcAddr];
  execFileSync(process.execPath, ["bin/proglog.js", ...backup], { stdio: "pipe" });
  await node.kill9();
  cpSync(node.dataDir, join(directory, "data"), { recursive: true });
  process.stdout.write(`${JSON.stringify(pack(directory))}\n`);
} finally {
  await cluster.close();
}
