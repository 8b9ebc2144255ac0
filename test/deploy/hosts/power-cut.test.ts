/**
 * All nodes lose power at once, under load. Acknowledged records are still there afterwards, no
 * node's term is lower than one that it led in, and no node changes a vote that it gave.
 *
 * PROGLOG_POWER_ROUNDS sets the number of rounds (default 3).
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { performance } from "node:perf_hooks";

import { expect } from "vitest";

import { handOver } from "../../support/cluster/members.ts";
import { briefly, report } from "../../support/cluster/poll.ts";
import { anyOf, Workload } from "../../support/cluster/workload.ts";
import { DiskCluster } from "./disk-cluster.ts";
import { hostTest } from "./requirements.ts";

const rounds = Number(process.env["PROGLOG_POWER_ROUNDS"] ?? 3);
const testTimeoutMs = 180_000 + rounds * 90_000;

/**
 * With files this small, a new file, a checkpoint and the removal of an old file come every few
 * dozen records. At these moments, a power cut reveals a file name that wasn't synced, or syncs
 * in the wrong order.
 */
const flags = [
  ...["--raft-log-file-bytes", "1MiB"],
  ...["--raft-log-keep-bytes", "0"],
  ...["--segment-bytes", "1MiB"],
  ...["--checkpoint-bytes", "1MiB"],
  ...["--max-record-bytes", "256KiB"],
];
const valueBytes = 20_000;

/** The term and vote on a node's disk. */
interface HardState {
  readonly term: number;
  readonly vote: string | undefined;
}

async function hardStateOf(cluster: DiskCluster, at: number): Promise<HardState> {
  const text = await cluster.inspect(cluster.node(at));
  const found =
    /^Raft log: (?:entries .*|no entries), term (\d+), (?:vote for ([0-9a-f-]{36})|no vote)/m.exec(
      text,
    );
  if (found === null) throw new Error(`inspect names no hard state: ${text}`);
  return { term: Number(found[1]), vote: found[2] };
}

/**
 * The latest term in which each node said that it led. A majority of the disks must know the
 * highest of these terms.
 */
class Reigns {
  readonly #cluster: DiskCluster;
  readonly termByNode = new Map<string, number>();
  #isOver = false;
  #loop: Promise<void> | undefined;

  constructor(cluster: DiskCluster) {
    this.#cluster = cluster;
  }

  start(): void {
    this.#isOver = false;
    this.#loop = this.#watch();
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#loop;
  }

  get highestTerm(): number {
    return Math.max(0, ...this.termByNode.values());
  }

  async #watch(): Promise<void> {
    while (!this.#isOver) {
      for (const node of this.#cluster.nodes) {
        const status = await node.status(1_000).catch(() => undefined);
        if (status?.leader?.name === node.name) this.termByNode.set(node.name, status.term);
      }
      await briefly();
    }
  }
}

/** Compares the disks after a power cut with what the nodes said and stored before it. */
async function checkHardStates(
  cluster: DiskCluster,
  reigns: Reigns,
  before: readonly HardState[],
): Promise<HardState[]> {
  const after = await Promise.all(cluster.nodes.map(async (_, at) => hardStateOf(cluster, at)));
  for (const [at, { term, vote }] of after.entries()) {
    const { name } = cluster.node(at);
    expect(term, `${name} led in a later term`).toBeGreaterThanOrEqual(
      reigns.termByNode.get(name) ?? 0,
    );
    const earlier = before[at];
    if (earlier === undefined) continue;
    expect(term, `${name} stored a later term`).toBeGreaterThanOrEqual(earlier.term);
    if (term === earlier.term && earlier.vote !== undefined) expect(vote).toBe(earlier.vote);
  }
  const level = after.filter(({ term }) => term >= reigns.highestTerm).length;
  expect(level, "nodes that know the last leader's term").toBeGreaterThanOrEqual(2);
  return after;
}

/** Writes a file on each disk without syncing it. */
async function writeUnsynced(cluster: DiskCluster, name: string): Promise<string[]> {
  const paths = cluster.disks.map((disk) => cluster.space.seen(join(disk.path, name)));
  for (const path of paths) await writeFile(path, "this will be lost");
  return paths;
}

/** Proves that the power cut was real: unsynced files are gone or empty. */
async function expectLost(paths: readonly string[]): Promise<void> {
  for (const path of paths) expect(await readFile(path, "utf8").catch(() => "")).toBe("");
}

/** Moves leadership, so that the power cut comes right after new votes. */
async function moveLeadership(cluster: DiskCluster): Promise<void> {
  await handOver(cluster, anyOf(await cluster.followers()));
}

/**
 * Keeps a follower down until it needs a snapshot, so that the power cut comes while one is sent.
 */
async function leaveBehind(cluster: DiskCluster, workload: Workload): Promise<void> {
  const [follower] = await cluster.followers();
  await follower?.kill9();
  await workload.untilMore(200);
  follower?.restart();
  await follower?.untilAnswering();
}

hostTest(
  "keeps every acknowledged record and vote when all nodes lose power under 8 writers",
  ["mount"],
  async () => {
    await DiskCluster.with({ nodeCount: 3, flags }, async (cluster) => {
      const reigns = new Reigns(cluster);
      // The writers never rest, so that each cut finds writes under way.
      const workload = new Workload(cluster, valueBytes, 0);
      let states: HardState[] = [];
      workload.start({ writers: 8, readers: 2 });
      try {
        for (let round = 0; round < rounds; round += 1) {
          reigns.start();
          const unsynced = await writeUnsynced(cluster, `unsynced-${round}`);
          await workload.untilMore(60 + Math.floor(Math.random() * 80));
          if (round % 3 === 1) await moveLeadership(cluster);
          if (round % 3 === 2) await leaveBehind(cluster, workload);
          await cluster.cutPower();
          await reigns.end();
          await expectLost(unsynced);
          states = await checkHardStates(cluster, reigns, states);
          const start = performance.now();
          for (const node of cluster.nodes) node.restart();
          await cluster.untilVoters(3);
          const backMs = Math.round(performance.now() - start);
          const terms = states.map(({ term }) => term).join(" ");
          report(`round ${round + 1}: terms ${terms}, back ${backMs} ms after the power returned`);
        }
        await workload.untilMore(20);
      } finally {
        await reigns.end();
        await workload.end();
      }
      report(workload.summary());
      await workload.check();
      // A node that took a torn write for damage would have repaired itself unnoticed.
      for (const node of cluster.nodes) expect(node.log(Infinity)).not.toContain("node-damaged");
    });
  },
  testTimeoutMs,
);
