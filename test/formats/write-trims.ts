/**
 * Lets a release write trims, shared entries, and all else of format 13 that write-kept-jobs.ts
 * lacks. It needs Garage: `node test/formats/write-trims.ts CHECKOUT > format-13-trims.json`.
 * Never write the file of a released format again.
 *
 * The names that end with `after` are only in the node's Raft log, except for the trims and the
 * compaction, which cause a checkpoint. A restore from the bucket applies the entries of all.
 */
import { setTimeout } from "node:timers/promises";

import { kafkaJs } from "../e2e/kafka/kafka-cluster.ts";
import { until } from "../support/cluster/poll.ts";
import { freePort } from "../support/cluster/ports.ts";
import { ask, listsOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

export interface Saved {
  /** The `nextMs` of the yearly schedules. */
  readonly nextMs: number;
}

const [checkout = "."] = process.argv.slice(2);
const kafkaAddr = `127.0.0.1:${await freePort()}`;
const release = await ReleaseNode.prepare(checkout, ["--kafka-addr", kafkaAddr]);
const { node, must } = release;

async function create(log: string, keys: readonly string[], settings = {}): Promise<void> {
  await must(`PUT /logs/${log}`, settings);
  for (const key of keys) await must(`POST /logs/${log}/data`, { key, message: key });
}

async function take(path: string, more = {}): Promise<unknown> {
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max: 1, waitMs: 9000, ...more });
  return (jobs as Answer[])[0]?.["lease"];
}

/** Erases two keys by their prefix, and the result of the first one's job. */
async function writeErasure(): Promise<void> {
  const path = "/logs/tenants/queues/senders";
  await create("results", [], { keys: true });
  await create("tenants", ["acme/1", "acme/2", "other/1"], { keys: true });
  const { id } = await must(`PUT ${path}`, { results: "results" });
  const job = { log: "tenants", queue: "senders", lease: await take(path, { results: "results" }) };
  const headers = { "proglog-job": `${String(id)}/0` };
  await must("POST /logs/results/data", { key: "acme/1", message: "result", headers, job });
  await must(`POST ${path}/settle`, { worker: "w", leave: true });
  await must("POST /logs/tenants/erasures", { keyPrefix: "acme/" });
}

/** One trim is forced past a job, one is refused, one frees a segment, and one empties a log. */
async function writeTrims(when: string): Promise<void> {
  await create(`forced-${when}`, ["a", "b", "c"]);
  await must(`PUT /logs/forced-${when}/queues/senders`, {});
  await must(`POST /logs/forced-${when}/trim`, { before: 1, force: true });
  const refused = await ask(node.httpAddr, `POST /logs/forced-${when}/trim`, { before: 2 });
  if (refused["code"] !== "unsafe-change") throw new Error(JSON.stringify(refused));

  await create(`freed-${when}`, []);
  for (const message of ["x".repeat(20_000), "kept"])
    await must(`POST /logs/freed-${when}/data`, { message });
  await must(`POST /logs/freed-${when}/trim`, { before: 1 });

  await must("POST /logs/default/data", { message: when });
  await must("POST /logs/default/trim", { before: "latest" });
}

/** A pass announces its `reach`. */
async function writeCompaction(log: string): Promise<void> {
  await create(log, ["a", "b", "a"], { keys: true, compact: true });
  await must(`POST /logs/${log}/compaction`, { waitMs: 30_000 });
}

/** The first write goes alone. The others share an entry, in which one of them is refused. */
async function writeSharedEntry(when: string): Promise<void> {
  const left = `left-${when}`;
  const right = `right-${when}`;
  for (const log of [left, right]) await create(log, []);
  const atomic = async (message: string, condition = {}): Promise<Answer> => {
    const parts = [
      { log: left, message, ...condition },
      { log: right, message },
    ];
    return ask(node.httpAddr, "POST /appends", { parts }, { "Idempotency-Key": message + when });
  };
  const writes = [
    async () => atomic("first", { expectedOffset: 0 }),
    async () => atomic("refused", { expectedOffset: 0 }),
    async () => must(`POST /logs/${right}/data`, { message: "plain" }),
    async () => atomic("last"),
  ];
  // Each write needs an open connection, and the paused node then reads them all in one turn.
  await Promise.all([...writes, ...writes].map(async () => must("GET /logs")));
  node.stop();
  const sent: Promise<Answer>[] = [];
  for (const write of writes) {
    sent.push(write());
    await setTimeout(50);
  }
  node.cont();
  await Promise.all(sent);
}

/** A topic whose name never stands for its first partition, and a setting with such a suffix. */
async function writeTopic(topic: string): Promise<void> {
  const admin = kafkaJs([kafkaAddr]).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] });
  await admin.disconnect();
  await must(`POST /logs/${topic}~0/data`, { message: "first" });
  await create(`events-${topic}`, [], { keys: true });
  await must(`PUT /logs/${topic}~0/queues/senders`, { events: `events-${topic}~0` });
}

/** A postponed job, a provisional queue with `results`, and a schedule with a fixed offset. */
async function writeJobs(log: string): Promise<Answer> {
  const path = `/logs/${log}/queues`;
  await create(log, ["a"]);
  await must(`PUT ${path}/patient`, {});
  const failed = [{ lease: await take(`${path}/patient`), retryMs: 86_400_000 }];
  await must(`POST ${path}/patient/settle`, { worker: "w", failed, leave: true });
  await must(`PUT ${path}/unused`, {});
  await must(`PUT ${path}/unused`, { results: "results", ifNew: true });
  const rule = { cron: "0 9 1 7 *", timeZone: "+03:00" };
  return must(`PUT /logs/${log}/schedules/yearly`, { ...rule, message: "run" });
}

/** The cursor passes both tombstones, but has skipped the first one. */
async function writeCursor(name: string): Promise<void> {
  const path = `/logs/tenants/cursors/${name}`;
  await must(`PUT ${path}`, { offset: 0 });
  await must(`PUT ${path}`, { from: 0, offset: 5, skippedErasures: { from: 3, to: 4 } });
}

async function write(when: string): Promise<Saved> {
  await writeTrims(when);
  await writeCompaction(`table-${when}`);
  await setTimeout(settleMs);
  await writeSharedEntry(when);
  await writeTopic(`topic-${when}`);
  await writeCursor(when);
  return { nextMs: Number((await writeJobs(`jobs-${when}`))["nextMs"]) };
}

try {
  await release.start();
  await writeErasure();
  await write("before");
  await release.restart();
  await until(
    "the removal of the erased values",
    async () => {
      const erasures = Object.values(await listsOf(node.httpAddr, "erasures")).flat();
      return erasures.every(({ state }) => state !== "pending") || undefined;
    },
    { timeoutMs: 120_000, everyMs: 1000 },
  );
  const saved = await write("after");
  await setTimeout(settleMs);
  await release.save(saved);
  release.print();
} finally {
  await release.close();
}
// Node.js can hang here, although everything is closed.
process.exit();
