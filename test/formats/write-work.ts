/**
 * Lets a release write queues in the middle of their work and topics that are in use, as write.ts
 * does for logs: `node test/formats/write-work.ts CHECKOUT > test/formats/format-FORMAT-work.json`.
 * Never write the file of a released format again.
 *
 * What has `before` in its name is in the checkpoint. What has `after` is only in the Raft log.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

import { kafkaJs } from "../e2e/kafka/kafka-cluster.ts";
import { TestCluster } from "../support/cluster/harness.ts";
import { freePort } from "../support/cluster/ports.ts";
import { ask, everything, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { pack } from "./packed.ts";
import { sendPair } from "./sequenced.ts";

const [checkout = "."] = process.argv.slice(2);
const kafkaAddr = `127.0.0.1:${await freePort()}`;
const sizes = ["--segment-bytes", "1MiB", "--raft-log-file-bytes", "2MiB"];
const flags = [...sizes, "--kafka-addr", kafkaAddr];
const cluster = await TestCluster.start({ nodeCount: 1, flags, checkout });
const node = await cluster.leader();
const dayMs = 86_400_000;

async function must(request: string, body?: object): Promise<Answer> {
  const answer = await ask(node.httpAddr, request, body);
  if (Number(answer["status"]) < 300) return answer;
  throw new Error(`${request}: ${JSON.stringify(answer)}`);
}

/**
 * Leaves job 0 done, 1 dead, 2 waiting for its retry and 3 behind it, 4 delayed, 5 with a worker
 * and 6 behind it, and 7 waiting.
 *
 * @returns The lease of job 5.
 */
async function writeQueues(log: string): Promise<unknown> {
  const senders = `/logs/${log}/queues/senders`;
  await must(`PUT /logs/${log}`, {});
  await must(`PUT ${senders}`, { backoffMs: dayMs, backoffMsMax: dayMs, leaseMs: 3_600_000 });
  await must(`PUT /logs/${log}/queues/archivers`, { paused: true, order: "none", attempts: 2 });
  for (const key of ["ada", "bob", "cy", "cy", "dee", "eve", "eve"]) {
    const delay = key === "dee" ? { delayMs: 30 * dayMs } : {};
    await must(`POST /logs/${log}/data`, { message: `to ${key}`, key, ...delay });
  }
  const { jobs } = await must(`POST ${senders}/take`, { worker: "w", max: 9, waitMs: 5000 });
  const [done, dead, retried, held] = (jobs as Answer[]).map((job) => job["lease"]);
  const failed = [
    { lease: dead, error: "no address", giveUp: true },
    { lease: retried, error: "busy" },
  ];
  await must(`POST ${senders}/settle`, { worker: "w", done: [done], failed });
  await must(`POST /logs/${log}/data`, { message: "to all" });
  return held;
}

async function writeTopic(topic: string): Promise<void> {
  const admin = kafkaJs([kafkaAddr]).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] });
  for (const sequence of [0, 2]) await sendPair(kafkaAddr, topic, { epoch: 1, sequence });
  await admin.setOffsets({
    groupId: "mailers",
    topic,
    partitions: [{ partition: 1, offset: "3" }],
  });
  await admin.disconnect();
}

try {
  const before = await writeQueues("mails-before");
  await writeTopic("topic-before");
  await node.terminate();
  node.restart();
  await cluster.untilVoters(1);
  // A node saves one checkpoint about a second after its start.
  await setTimeout(5000);
  await must("POST /logs/mails-before/queues/senders/take", {
    worker: "w",
    max: 0,
    holding: [before],
  });
  const leases = { "mails-before": before, "mails-after": await writeQueues("mails-after") };
  await writeTopic("topic-after");

  const directory = join(cluster.directory, "packed");
  mkdirSync(directory);
  const [logs, queues] = [await everything(node.httpAddr), await queuesOf(node.httpAddr)];
  const answers = { writtenMs: Date.now(), logs, queues, leases };
  writeFileSync(join(directory, "answers.json"), JSON.stringify(answers));
  // A backup saves a checkpoint, so the directory is copied first.
  await node.kill9();
  cpSync(node.dataDir, join(directory, "data"), { recursive: true });
  node.restart();
  await cluster.untilVoters(1);
  const backup = ["backup", join(directory, "all.backup"), "--all", "--server", node.rpcAddr];
  execFileSync(process.execPath, [join(checkout, "bin/proglog.js"), ...backup], { stdio: "pipe" });
  process.stdout.write(`${JSON.stringify(pack(directory))}\n`);
} finally {
  await cluster.close();
}
