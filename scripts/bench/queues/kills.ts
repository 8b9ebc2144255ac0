/**
 * Worker processes do jobs while leaders and workers are killed in turn. Each job appends its offset
 * as its result. The jobs are added in one share for each kill, so every kill hits running jobs.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import type { Client } from "../../../src/client/client.ts";
import type { TestCluster } from "../../../test/support/cluster/harness.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { QueueProcess, createQueue, patience, serversOf } from "./queue-process.ts";

export interface KillSizes {
  readonly workers: number;
  readonly jobs: number;
  /** At least ten for each worker, so that all of them get jobs. */
  readonly keys: number;
  /** Of each kind. */
  readonly kills: number;
}

export interface KillFigures {
  /** Jobs without a result. */
  readonly missing: number;
  /** Results beyond the first of their job. */
  readonly doubled: number;
  /** Results that follow a later one of their key. */
  readonly misplaced: number;
  /** Runs that were followed by another run of their job, by the fate of their worker. */
  readonly repeated: { readonly killed: number; readonly living: number };
  /** For each election, the time until a job started whose predecessor the new leader finished. */
  readonly flowMs: readonly number[];
}

interface Worker {
  readonly program: QueueProcess;
  readonly runsPath: string;
}

interface Run {
  readonly offset: number;
  readonly atMs: number;
  readonly isKilled: boolean;
}

class Trial {
  readonly workers: Worker[] = [];
  /** When each killed leader was gone. */
  readonly deathsMs: number[] = [];
  readonly #cluster: TestCluster;
  readonly #client: Client;
  readonly #sizes: KillSizes;
  #added = 0;

  constructor(cluster: TestCluster, client: Client, sizes: KillSizes) {
    this.#cluster = cluster;
    this.#client = client;
    this.#sizes = sizes;
  }

  async addWorker(): Promise<void> {
    const program = new QueueProcess(serversOf(this.#cluster));
    const runsPath = join(this.#cluster.directory, `runs-${this.workers.length}`);
    this.workers.push({ program, runsPath });
    await program.run("work", { runsPath });
  }

  /** The key of a job follows from its offset. */
  async #addUpTo(end: number): Promise<void> {
    while (this.#added < end) {
      const items = Array.from({ length: Math.min(5000, end - this.#added) }, (_, at) => ({
        value: "null",
        key: String((this.#added + at) % this.#sizes.keys),
      }));
      await this.#client.log("jobs").produceBatch(items);
      this.#added += items.length;
    }
  }

  /** Waits until all jobs have ended, and the queue knows exactly the living workers. */
  async untilCalm(): Promise<void> {
    const queue = this.#client.log("jobs").queue("bench");
    const isCalm = async (): Promise<true> => {
      const { waiting, active, delayed, workers } = await queue.status();
      if (waiting + active + delayed === 0 && workers.length === this.#sizes.workers) return true;
      throw new Error(JSON.stringify({ waiting, active, delayed, workers }));
    };
    await until("the jobs to end", isCalm, { ...patience, everyMs: 200 });
  }

  /** Does the jobs up to `end`, and kills a leader or a worker meanwhile. */
  async round(end: number, victim: "leader" | "worker"): Promise<void> {
    const leader = await this.#cluster.leader();
    const third = Math.ceil((end - this.#added) / 3);
    const flowing = this.#added + third / 4;
    await this.#addUpTo(end - third);
    const results = this.#client.log("results");
    await until("results", async () => (await results.endOffset()) >= flowing || undefined);
    if (victim === "leader") {
      await leader.kill9();
      this.deathsMs.push(Date.now());
      await this.#addUpTo(end);
      await this.untilCalm();
      leader.restart();
      await this.#cluster.untilVoters(3);
      return;
    }
    const doomed = this.workers.find(({ program }) => !program.hasEnded)?.program;
    await doomed?.run("dieInNextJob", {}).catch((error: unknown) => {
      // Its death may be noticed before its answer.
      if (!doomed.hasEnded) throw error;
    });
    await this.#addUpTo(end);
    await until("the worker to die", async () => Promise.resolve(doomed?.hasEnded || undefined));
    await this.addWorker();
    await this.untilCalm();
  }
}

/** @param cluster Three nodes that log at the level `info`. */
export async function tryKills(cluster: TestCluster, sizes: KillSizes): Promise<KillFigures> {
  const client = await createQueue(cluster, { leaseMs: 5000, backoffMs: 100 });
  const trial = new Trial(cluster, client, sizes);
  try {
    await Promise.all(Array.from({ length: sizes.workers }, async () => trial.addWorker()));
    await trial.untilCalm();
    for (let round = 1; round <= 2 * sizes.kills; round += 1) {
      const end = Math.round((sizes.jobs * round) / (2 * sizes.kills));
      await trial.round(end, round % 2 === 1 ? "leader" : "worker");
    }
    const { finishedMs, ...counts } = await checkResults(client, sizes);
    const runs = trial.workers.flatMap(runsOf).sort((one, other) => one.atMs - other.atMs);
    const flowMs = trial.deathsMs.map((deathMs) => {
      const run = runs.find(({ offset }) => (finishedMs.get(offset - sizes.keys) ?? 0) > deathMs);
      return (run?.atMs ?? NaN) - electionAfter(cluster, deathMs);
    });
    return { ...counts, repeated: repeatsOf(runs), flowMs };
  } finally {
    for (const { program } of trial.workers) program.kill();
    await client.close();
  }
}

async function checkResults(client: Client, { jobs, keys }: KillSizes) {
  const finishedMs = new Map<number, number>();
  const newest = new Map<number, number>();
  let [doubled, misplaced] = [0, 0];
  for await (const record of client.log("results").consume()) {
    const offset = Number(record.text());
    if (finishedMs.has(offset)) doubled += 1;
    if ((newest.get(offset % keys) ?? -1) > offset) misplaced += 1;
    finishedMs.set(offset, record.timestampMs);
    newest.set(offset % keys, offset);
  }
  return { finishedMs, missing: jobs - finishedMs.size, doubled, misplaced };
}

function linesOf(path: string): string[] {
  return readFileSync(path, "utf8").split("\n").slice(0, -1);
}

function runsOf({ program, runsPath }: Worker): Run[] {
  return linesOf(runsPath).map((line) => {
    const [offset = NaN, atMs = NaN] = line.split(" ").map(Number);
    return { offset, atMs, isKilled: program.hasEnded };
  });
}

function repeatsOf(runs: readonly Run[]): KillFigures["repeated"] {
  const last = new Map(runs.map((run) => [run.offset, run]));
  const repeated = runs.filter((run) => last.get(run.offset) !== run);
  const killed = repeated.filter(({ isKilled }) => isKilled).length;
  return { killed, living: repeated.length - killed };
}

/** When the next leader was elected, by the nodes' logs. */
function electionAfter(cluster: TestCluster, deathMs: number): number {
  const times = cluster.nodes
    .flatMap(({ logPath }) => linesOf(logPath))
    .filter((line) => line.includes('"raft-state"') && line.includes('"role":"leader"'))
    .map((line) => new Date((JSON.parse(line) as { time: string }).time).getTime());
  return Math.min(...times.filter((atMs) => atMs >= deathMs));
}
