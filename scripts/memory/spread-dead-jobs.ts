/**
 * Measures what a million dead jobs, one in 256, cost a node: memory, and processor time for new
 * jobs. It needs Linux, and a build: `node scripts/memory/spread-dead-jobs.ts [MEMORY]`.
 *
 * Running 256 million jobs would take hours. So it writes the dead ones into the checkpoint of a
 * stopped node, below the start of an empty log. A node that read their records would fail.
 */
import { join } from "node:path";
import { crc32 } from "node:zlib";

import { Client } from "../../src/client/client.ts";
import { pageJobs } from "../../src/state-machine/queues/job-pages.ts";
import { LevelDbCheckpointStore } from "../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { patienceMs, times } from "../bench/loads/bulk.ts";
import { usageOf } from "../bench/machine/usage.ts";
import { memoryOf } from "./node-memory.ts";
import { Stage } from "./stage.ts";

const deadCount = 1_000_000;
/** A node whose heap has 30 % of its memory collects garbage far more often. */
const [memory = "4GiB"] = process.argv.slice(2);
const roundCount = 4;
/** A round's records fill the default `checkpointBytes`, so each round has a checkpoint. */
const round = { jobs: 40_000, bytes: 850, batch: 1000 };
const logs = { old: "the queue with the dead jobs", other: "another queue" };

function keyOf(nth: number): string {
  return `key-${nth}`;
}

async function addDeadJobs({ leader }: Stage, count: number): Promise<void> {
  const store = await LevelDbCheckpointStore.open(join(leader.dataDir, "checkpoint"));
  const saved = await store.load();
  const [old, ...others] = saved?.queues ?? [];
  if (saved?.named === undefined || old === undefined) throw new Error("The queue is missing.");
  const end = deadCount * pageJobs;
  const closed = times(8, () => 0);
  const dead = { state: "dead", atMs: Date.now(), attempts: 1 } as const;
  // A new job with the same hash would make the leader read the dead job's record.
  const taken = new Set(times(round.jobs, (nth) => crc32(keyOf(nth)) | 0));
  const jobPages = times(count, (page) => {
    const drawn = Math.imul(page + 1, 0x9e3779b1);
    const hash = taken.has(drawn) ? 1 : drawn;
    const error = String(page).padEnd(100, "x");
    const parked = [{ offset: page * pageJobs, ...dead, hash, error }];
    return { queue: old.queue, page, closed, parked, delayed: [] };
  });
  const state = { segments: [], startOffset: end, endOffset: end };
  const all = saved.named.logs.map((log) => (log.row.log === old.log ? { ...log, state } : log));
  const queues = [{ ...old, floor: end }, ...others];
  await store.save({ ...saved, named: { ...saved.named, logs: all }, queues, jobPages });
  await store.close();
}

async function prepare(stage: Stage, count: number): Promise<void> {
  await stage.start(["--memory-bytes", memory]);
  for (const log of Object.keys(logs)) {
    await stage.log(log);
    await stage.http("PUT", `/logs/${log}/queues/q`, { body: { order: "strict" } });
  }
  await stage.restart(async () => addDeadJobs(stage, count));
}

/** @returns The node's processor time for each job, in microseconds. */
async function runRound(stage: Stage, name: string): Promise<number> {
  const { rpcAddr, pid } = stage.leader;
  const timeouts = { readTimeoutMs: patienceMs, deliveryTimeoutMs: patienceMs };
  await using client = new Client({ servers: [rpcAddr], ...timeouts });
  const log = client.log(name);
  const before = usageOf(pid).cpuMicroseconds;
  const worker = log.queue("q", { create: false }).work(() => undefined, { concurrency: 200 });
  const value = "x".repeat(round.bytes);
  for (let added = 0; added < round.jobs; added += round.batch)
    await log.produceBatch(times(round.batch, (at) => ({ key: keyOf(added + at), value })));
  await worker.drained();
  await worker.close();
  await stage.http("GET", "/metrics");
  return (usageOf(pid).cpuMicroseconds - before) / round.jobs;
}

async function heldBytes({ cluster, leader }: Stage): Promise<number> {
  const { heapUsed, external } = await memoryOf(cluster, leader);
  return heapUsed + external;
}

const [without, withDead] = [new Stage(), new Stage()];
try {
  await prepare(without, 0);
  await prepare(withDead, deadCount);
  // The first round warms the nodes up, and has the first checkpoint, which compares all rows.
  for (const stage of [without, withDead]) await runRound(stage, "old");
  const bytes = (await heldBytes(withDead)) - (await heldBytes(without));
  const peakMib = Math.round(usageOf(withDead.leader.pid).residentBytesMax / 2 ** 20);
  console.log(`A dead job holds ${Math.round(bytes / deadCount)} bytes. Peak: ${peakMib} MiB`);
  for (const [name, title] of Object.entries(logs)) {
    const sums = { without: 0, withDead: 0 };
    // The nodes take turns, so that both meet the same noise.
    for (let nth = 0; nth < roundCount; nth += 1) {
      sums.without += (await runRound(without, name)) / roundCount;
      sums.withDead += (await runRound(withDead, name)) / roundCount;
    }
    const figures = `${sums.withDead.toFixed(1)} µs instead of ${sums.without.toFixed(1)}`;
    console.log(
      `A job of ${title}: ${figures}, ${(sums.withDead / sums.without).toFixed(2)} times`,
    );
  }
} finally {
  await Promise.all([without.close(), withDead.close()]);
}
