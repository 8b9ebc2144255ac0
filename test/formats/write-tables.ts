/**
 * Lets a release write everything that format 4 has added, as write.ts does for logs. It needs
 * Garage: `node test/formats/write-tables.ts CHECKOUT > test/formats/format-FORMAT-tables.json`.
 * Never write the file of a released format again.
 *
 * - `data/` is of a killed node. Logs with `after` in their names are only in its Raft log.
 * - `bucket/` has that node's objects, and `all.backup` is its backup.
 * - `restored/` is what the release has made of the backup.
 * - `reused/` is the same, after the release has run on it, created a schedule, and was killed.
 */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

import { kafkaJs } from "../e2e/kafka/kafka-cluster.ts";
import { TestCluster } from "../support/cluster/harness.ts";
import { until } from "../support/cluster/poll.ts";
import { freePort } from "../support/cluster/ports.ts";
import { everything, listsOf, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { ReleaseNode, settleMs, sizes } from "./release-node.ts";
import { sendPair } from "./sequenced.ts";

const [checkout = "."] = process.argv.slice(2);
const dayMs = 86_400_000;
const kafkaAddr = `127.0.0.1:${await freePort()}`;
const release = await ReleaseNode.prepare(checkout, ["--kafka-addr", kafkaAddr, "--compress"]);
const { node, directory, must } = release;
const heir = new TestCluster();

async function writeLog(log: string, settings: object, keys: readonly string[]): Promise<void> {
  await must(`PUT /logs/${log}`, { keys: true, ...settings });
  for (const key of keys) await must(`POST /logs/${log}/data`, { key, message: key.repeat(100) });
}

/** Leaves holes, a tombstone, an erasure, a compressed and an evicted segment, a retired object. */
async function writeRemovals(): Promise<void> {
  await writeLog("cold", { localMs: 1 }, ["ada", "bob", "ada", "cy"]);
  await must("POST /logs/cold/erasures", { key: "bob" });
  await release.untilLogged("segment-evicted");
  await must("POST /logs/cold/erasures", { key: "cy" });
  await writeLog("table", { compact: true, tombstoneMs: 2 * dayMs }, ["ada", "bob", "ada", "cy"]);
  await must("POST /logs/table/data", { key: "bob", message: null });
  await must("POST /logs/table/data", { key: "dee", message: "dee".repeat(100) });
  await must("POST /logs/table/compaction", { waitMs: 30_000 });
}

/** Leaves one schedule that has run, and one that hasn't. */
async function writeSchedules(log: string): Promise<void> {
  const path = `/logs/${log}/schedules`;
  await must(`PUT /logs/${log}`, {});
  const yearly = { cron: "0 9 1 7 *", timeZone: "Europe/Berlin" };
  await must(`PUT ${path}/yearly`, { ...yearly, message: { log }, key: "k", headers: { h: "1" } });
  await must(`PUT ${path}/ticks`, { everyMs: 500, message: "tick" });
  await until("a run", async () => must(`GET /logs/${log}/data?offset=0`));
  await must(`PUT ${path}/ticks`, { everyMs: 300 * dayMs, message: "tick" });
}

/** Leaves job 0 replaced, 1 cancelled, 2 done with the only start of the day, and 3 waiting. */
async function writeQueue(log: string): Promise<void> {
  const path = `/logs/${log}/queues/limited`;
  await writeLog(log, {}, ["a", "b", "a", "c"]);
  await must(`PUT ${path}`, { activeMax: 2, startsMax: 1, startsPerMs: dayMs, only: "newest" });
  await must(`DELETE ${path}/jobs?key=b`);
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max: 1, waitMs: 5000 });
  const done = (jobs as Answer[]).map((job) => job["lease"]);
  await must(`POST ${path}/settle`, { worker: "w", done, leave: true });
}

/** Leaves a producer with a digest, and a group of the same name with a member. */
async function writeTopic(topic: string): Promise<void> {
  const kafka = kafkaJs([kafkaAddr]);
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] });
  await admin.disconnect();
  await sendPair(kafkaAddr, topic, { epoch: 1, sequence: 0 });
  const consumer = kafka.consumer({ groupId: topic, sessionTimeout: 300_000 });
  await consumer.connect();
  await consumer.subscribe({ topic });
  await consumer.run({ autoCommit: false, eachMessage: async () => undefined });
  await consumer.commitOffsets([{ topic, partition: 1, offset: "1" }]);
}

async function writeRestored(): Promise<void> {
  const dataDir = join(directory, "reused");
  await release.proglog("restore", join(directory, "all.backup"), "--data-dir", dataDir);
  cpSync(dataDir, join(directory, "restored"), { recursive: true });
  const restored = await heir.prepare(sizes, { launch: { checkout }, dataDir });
  restored.start();
  await heir.untilVoters(1);
  await setTimeout(settleMs);
  await must("PUT /logs/default/schedules/newer", { everyMs: 300 * dayMs, message: "" }, restored);
  await restored.kill9();
}

try {
  await release.start();
  await writeRemovals();
  for (const when of ["before", "after"]) {
    await writeSchedules(`clock-${when}`);
    await writeQueue(`jobs-${when}`);
    await writeTopic(`topic-${when}`);
    if (when === "before") {
      await release.restart();
      // This call starts the wipe that the erasures wait for.
      await listsOf(node.httpAddr, "erasures");
    }
    await setTimeout(settleMs);
  }
  const { httpAddr } = node;
  const answers = {
    logs: await everything(httpAddr),
    queues: await queuesOf(httpAddr),
    schedules: await listsOf(httpAddr, "schedules"),
    erasures: await listsOf(httpAddr, "erasures"),
    groups: await must("GET /groups"),
  };
  await release.save(answers);
  await writeRestored();
  release.print();
} finally {
  await Promise.all([release.close(), heir.close()]);
}
// The members of the groups would keep trying to connect.
process.exit();
