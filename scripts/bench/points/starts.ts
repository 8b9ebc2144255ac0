/**
 * Measures how soon nodes serve again after SIGKILL: one node that is a cluster of its own, and all
 * three nodes of a cluster at once.
 */
import { performance } from "node:perf_hooks";

import { Client } from "../../../src/index.js";
import { TestCluster } from "../../../test/support/cluster/harness.js";
import type { ClusterOptions, NodeProcess } from "../../../test/support/cluster/harness.js";
import { median, until } from "../../../test/support/cluster/poll.js";
import { appendRecords } from "../loads/append-records.js";
import { roundCount } from "./rounds.js";

export const startNames = { one: "start of one node", all: "start of all nodes" } as const;

export interface Start {
  readonly name: (typeof startNames)[keyof typeof startNames];
  /** Median of all rounds. */
  readonly seconds: number;
  readonly rounds: readonly number[];
  /** Number of records in the log. */
  readonly records: number;
}

export const startRecords = 3_000_000;
/** Appended just before each kill, so that the node has something to recover. */
const recentRecords = 100_000;

/**
 * Measures the start of a node that is a cluster of its own. Nothing else can delay it then. It
 * serves when `/readyz` answers 200.
 *
 * @param filled Called when the log has its records.
 */
export async function startOne(
  options: ClusterOptions,
  records = startRecords,
  filled?: (node: NodeProcess) => Promise<void>,
): Promise<Start> {
  const cluster = await TestCluster.start({ ...options, nodeCount: 1 });
  try {
    const node = cluster.node(0);
    await appendRecords(node, records - roundCount * recentRecords);
    await filled?.(node);
    const rounds: number[] = [];
    for (let round = 0; round < roundCount; round += 1) {
      await appendRecords(node, recentRecords);
      await node.kill9();
      const startMs = performance.now();
      node.start();
      await untilReady(node);
      rounds.push((performance.now() - startMs) / 1000);
    }
    return { name: startNames.one, seconds: median(rounds), rounds, records };
  } finally {
    await cluster.close();
  }
}

/** Kills all nodes of the cluster, starts them, and waits until a client's append succeeds. */
export async function startAll(cluster: TestCluster): Promise<Start> {
  const rounds: number[] = [];
  let records = 0;
  for (let round = 0; round < roundCount; round += 1) {
    await appendRecords(await cluster.leader(), recentRecords);
    await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
    const startMs = performance.now();
    for (const node of cluster.nodes) node.start();
    const client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
    const { offset } = await client.produce("the first record after the start");
    rounds.push((performance.now() - startMs) / 1000);
    records = offset + 1;
    await client.close();
    await Promise.all(cluster.nodes.map(untilReady));
  }
  return { name: startNames.all, seconds: median(rounds), rounds, records };
}

async function untilReady({ name, httpUrl }: NodeProcess): Promise<void> {
  await until(
    `${name} to be ready`,
    async () => {
      const { ok } = await fetch(`${httpUrl}/readyz`);
      return ok ? true : undefined;
    },
    { everyMs: 10 },
  );
}
