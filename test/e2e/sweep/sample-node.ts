/**
 * Builds the data directory of a single node that has used all features, and so has every kind of
 * file. It keeps copies from several moments, and a backup.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";

import { Client, GiveUp } from "../../../src/index.ts";
import { NodeProcess } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { range, roundCount, visibleState } from "./visible-state.ts";
import type { VisibleState } from "./visible-state.ts";

/** The copies that have the final state. Each is a directory of this name. */
export const variants = ["stopped", "killed", "backup"] as const;
/** Copies from earlier moments, the newest first. */
export const olderCopies = ["older-0", "older-1", "older-2"] as const;
export const backupName = "all.backup";
export const proglog = join(import.meta.dirname, "../../../bin/proglog.js");

const flags = [
  ...["--segment-bytes", "1MiB", "--checkpoint-bytes", "1MiB", "--max-record-bytes", "256KiB"],
  ...["--raft-log-file-bytes", "1MiB", "--raft-log-keep-bytes", "2MiB"],
];

/** A node that isn't started yet. Its data directory is `name` in `directory`. */
export async function nodeIn(directory: string, name: string): Promise<NodeProcess> {
  const [httpPort, rpcPort, kafkaPort] = [await freePort(), await freePort(), await freePort()];
  const all = [...flags, "--kafka-addr", `127.0.0.1:${kafkaPort}`];
  return new NodeProcess({ name, directory, httpPort, rpcPort, join: [], flags: all });
}

export function clientOf(node: NodeProcess): Client {
  return new Client({ servers: [node.rpcAddr], onWarning: () => undefined });
}

const filler = (nth: number, bytes: number): string =>
  createHash("sha256")
    .update(`${nth}`)
    .digest("hex")
    .repeat(bytes / 64);

export class SampleNode {
  readonly #directory: string;
  readonly #node: NodeProcess;
  readonly #client: Client;

  /** Builds all copies in a directory. @returns What a client sees in each variant. */
  static async build(directory: string): Promise<VisibleState> {
    const sample = new SampleNode(directory, await nodeIn(directory, "stopped"));
    try {
      return await sample.#build();
    } finally {
      await sample.#client.close();
      await sample.#node.terminate();
    }
  }

  private constructor(directory: string, node: NodeProcess) {
    this.#directory = directory;
    this.#node = node;
    this.#client = clientOf(node);
  }

  async #build(): Promise<VisibleState> {
    const client = this.#client;
    await this.#start(true);
    for (const nth of range(roundCount))
      await client.log(`quiet-${nth}`, { create: true }).produce("first");
    const people = client.log("people", { create: { keys: true } });
    await people.produce("a secret", { key: "erased" });
    // An index needs this many keys before it writes a file.
    const visits = client.log("visits", { create: { keys: true } });
    for (const part of range(9))
      await visits.produceBatch(range(4000).map((nth) => ({ key: `${part}-${nth}`, value: "" })));
    for (const round of range(roundCount)) {
      await this.#work(round);
      if (round === 2) await people.erase("erased");
      if (round === 5) await client.log("prices").compact();
      // Segments that are sealed after the second restart stay plain.
      if (round === 3 || round === 11) await this.#start(round === 3);
      if (round === 5) await this.#keep("older-2");
    }
    await this.#keep("older-1");
    mkdirSync(join(this.#directory, "backup"));
    for (const round of range(8)) await this.#changeRows(round);
    await this.#restingState();
    // The erasure has left only one file of the Raft log in use.
    for (const nth of range(6)) await client.log("bulk").produce(filler(nth, 204_800));
    // No checkpoint of the killed node has these changes.
    const waiting = range(5).map((nth) => ({ data: `waits ${nth}` }));
    await client.log("jobs").queue("workers").addBatch(waiting);
    await this.#keep("older-0");
    for (const nth of range(20))
      await client.log(nth % 2 === 0 ? "bulk" : "default").produce(filler(nth, 384));
    await client.log("clicks").setCursor("reader-0", 42);
    const state = await this.#restingState();
    await this.#keep("killed");
    this.#backUp();
    return state;
  }

  async #start(compresses: boolean): Promise<void> {
    if (this.#node.isRunning) await this.#node.terminate();
    this.#node.start([`--compress=${compresses}`]);
    await this.#node.untilAnswering();
  }

  /** Copies the directory as a kill would leave it. */
  async #keep(name: string): Promise<void> {
    this.#node.stop();
    await briefly(100);
    cpSync(this.#node.dataDir, join(this.#directory, name), { recursive: true });
    this.#node.cont();
  }

  #backUp(): void {
    const file = join(this.#directory, "backup", backupName);
    const args = [proglog, "backup", file, "--all", "--server", this.#node.rpcAddr];
    execFileSync(process.execPath, args, { stdio: "pipe" });
  }

  async #moveCursors(names: readonly string[], offset: number): Promise<void> {
    const clicks = this.#client.log("clicks", { create: { retentionBytes: 1 << 20 } });
    const move = async (name: string) => clicks.setCursor(name, offset, { reset: true });
    await Promise.all(
      names.map(async (name) => until("a cursor", async () => move(name).then(() => true))),
    );
  }

  /** Each round changes a few rows for the last time, and many others again. */
  async #work(round: number): Promise<void> {
    const client = this.#client;
    const quiet = client.log(`quiet-${round}`);
    await quiet.produce("second", { idempotencyKey: `once-${round}` });
    await quiet.setCursor("billing", 1);
    const nameOf = (nth: number): string => `reader-${nth}${nth % 5 === 0 ? "" : `-${round % 3}`}`;
    await this.#moveCursors(range(150).map(nameOf), round * 3);
    const people = range(40).map((nth) => ({
      key: `person-${nth}`,
      value: filler(round + nth, 2560),
    }));
    await client.log("people").produceBatch(people);
    const prices = range(40).map((nth) => ({
      key: `item-${nth + round}`,
      value: filler(nth, 1280),
    }));
    await client.log("prices", { create: { compact: true, keys: true } }).produceBatch(prices);
    await this.#runJobs(round);
    for (const nth of range(3)) await client.log("clicks").produce(filler(round + nth, 204_800));
    await client.log("bulk", { create: true }).produce(filler(round, 204_800));
    await client.produce(filler(round, 102_400));
  }

  async #runJobs(round: number): Promise<void> {
    const jobs = this.#client.log("jobs", { create: { keys: true } });
    const queue = jobs.queue("workers", { attempts: 1 });
    await jobs.schedule(`leap-day-${round % 4}`, { cron: `${round} 3 29 2 *` }, "report");
    await queue.addBatch(
      range(40).map((nth) => ({ key: `job-${nth}`, data: nth % 8 === 0 ? "bad" : "good" })),
    );
    await queue.add("later", { delayMs: 30 * 86_400_000 });
    const worker = queue.work(
      (job) => {
        if (job.text() === "bad") throw new GiveUp("a bad job");
      },
      { concurrency: 20, onError: () => undefined },
    );
    await until("the jobs to end", async () => {
      const { done, dead } = await queue.status();
      return done + dead === 40 * (round + 1) || undefined;
    });
    await worker.close();
  }

  /** Changes rows but not their number, as most hours do. The backup takes a checkpoint. */
  async #changeRows(round: number): Promise<void> {
    const quiet = this.#client.log(`quiet-${round}`);
    await quiet.produce("third");
    await quiet.setCursor("billing", 3);
    const names = range(450).filter((nth) => Math.floor(nth / 3) % 5 !== 0);
    await this.#moveCursors(
      names.map((nth) => `reader-${Math.floor(nth / 3)}-${nth % 3}`),
      41 + (round % 2),
    );
    await this.#client
      .log("jobs")
      .queue("workers")
      .dropDead({ offsets: [41 * round] });
    this.#backUp();
  }

  /** Waits until retention, compaction and the erasure have ended, and the mark is written. */
  async #restingState(): Promise<VisibleState> {
    let before: VisibleState | undefined;
    const look = async (): Promise<VisibleState | undefined> => {
      const state = await visibleState(this.#client, AbortSignal.timeout(30_000));
      const isSame = isDeepStrictEqual(state, before);
      before = state;
      const errors = Object.values(state).filter((part) => typeof part !== "string");
      if (errors.length > 0) throw new Error(JSON.stringify(errors));
      return isSame ? state : undefined;
    };
    return until("the state to rest", look, { everyMs: 3000 });
  }
}
