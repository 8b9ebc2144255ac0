/**
 * The leader's processor time for a million records of 128 B through Kafka's port, with three
 * nodes and kcat. The producer is idempotent. Several checkouts take turns, each on its own nodes.
 */
import { brokersOf, startKafkaCluster } from "../../../test/e2e/kafka/kafka-cluster.js";
import type { TestCluster } from "../../../test/support/cluster/harness.js";
import { median } from "../../../test/support/cluster/poll.js";
import { usageOf } from "../machine/usage.js";
import { nodeFlags } from "../points/stage.js";
import { consumeFlags, hasKcat, produceFlags, recordCount, runKcat } from "./kcat.js";

export interface BulkOptions {
  /** The roots of built checkouts. Undefined stands for this one, which is the default. */
  readonly checkouts?: readonly (string | undefined)[];
  /** The measured rounds. One more comes first, and warms the nodes up. */
  readonly rounds?: number;
  /** Where to create the nodes' directories. A round adds 430 MB for each checkout. */
  readonly within?: string;
}

/** Medians of the rounds. */
export interface BulkCost {
  readonly produceCpuMs: number;
  readonly consumeCpuMs: number;
}

/** @returns The cost on each checkout, or undefined if the machine doesn't have kcat. */
export async function measureKafkaBulk({
  checkouts = [undefined],
  rounds = 3,
  ...place
}: BulkOptions = {}): Promise<BulkCost[] | undefined> {
  if (!hasKcat()) return undefined;
  const sides: { cluster: TestCluster; costs: BulkCost[] }[] = [];
  try {
    for (const checkout of checkouts) {
      const cluster = await startKafkaCluster({ ...place, checkout, flags: nodeFlags });
      sides.push({ cluster, costs: [] });
    }
    let produce: readonly string[] | undefined;
    for (let round = 0; round <= rounds; round += 1) {
      for (const { cluster, costs } of sides) {
        produce ??= [...produceFlags(cluster.directory), "-X", "enable.idempotence=true"];
        const produceCpuMs = await leaderMs(cluster, produce);
        const consume = consumeFlags(round * recordCount, recordCount);
        const consumeCpuMs = await leaderMs(cluster, consume);
        if (round > 0) costs.push({ produceCpuMs, consumeCpuMs });
      }
    }
    return sides.map(({ costs }) => ({
      produceCpuMs: median(costs.map(({ produceCpuMs }) => produceCpuMs)),
      consumeCpuMs: median(costs.map(({ consumeCpuMs }) => consumeCpuMs)),
    }));
  } finally {
    await Promise.all(sides.map(async ({ cluster }) => cluster.close()));
  }
}

/** The leader's processor time for one run of kcat. */
async function leaderMs(cluster: TestCluster, words: readonly string[]): Promise<number> {
  const { pid } = await cluster.leader();
  const before = usageOf(pid).cpuMicroseconds;
  await runKcat(["-b", brokersOf(cluster).join(","), "-t", "bulk", ...words]);
  return (usageOf(pid).cpuMicroseconds - before) / 1000;
}
