/**
 * `npm run bench`: measures how fast three real nodes on this machine acknowledge records, and how
 * fast the machine itself is. docs/internals/performance.md explains the results.
 *
 * Except for limits and queues, it has no pass or fail: a figure is valid only for its machine.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

import { settleCollector } from "../../src/cli/proglog-node/gc-tuning.js";
import { TestCluster } from "../../test/support/cluster/harness.js";
import { etcdVersion } from "./etcd/cluster.js";
import { tryLimits } from "./limits/try-limits.js";
import { Meter } from "./loads/load.js";
import { RpcLoad } from "./loads/rpc-load.js";
import { describeMachine, machineLine } from "./machine/machine.js";
import { readOptions } from "./options.js";
import type { BenchOptions } from "./options.js";
import { compare, withCheckout } from "./points/against.js";
import { measurePoints } from "./points/measure-points.js";
import { pointGroups } from "./points/points.js";
import { etcdTable, pointTable } from "./points/results.js";
import { startAll, startNames, startOne } from "./points/starts.js";
import type { Start } from "./points/starts.js";
import { compareBullmq, redisMissing, redisVersion } from "./queues/bullmq.js";
import { tryQueues } from "./queues/try-queues.js";
import { growLoads, growLog, growthTable } from "./sizes/growth.js";
import { compareLogs } from "./sizes/many-logs.js";
import { watchMemory } from "./sizes/memory.js";

const root = join(import.meta.dirname, "..", "..");
/**
 * The load before the first measurement lasts this long. V8 needs about 25 s of load on two
 * processors to compile the code of the nodes. In this time, the Raft logs also start to recycle
 * their files, which needs `raft-log-keep-bytes` of entries and a checkpoint.
 */
const runInMs = 25_000;
const nodeFlags = ["--log-level", "warn"];
const etcdMissing =
  "--peer etcd needs the program etcd. On Debian, install it with: apt-get install etcd-server";

type Say = (line: string) => void;

/** Warms up the cluster with a load that isn't measured. */
async function runIn(cluster: TestCluster): Promise<void> {
  const leader = await cluster.leader();
  const load = new RpcLoad({ rpcAddr: leader.rpcAddr, inFlight: 1024, valueBytes: 128 });
  const meter = new Meter();
  await load.start(meter);
  await pause(runInMs);
  await load.end();
  if (meter.failure !== undefined) throw meter.failure;
}

/** Runs a part of the benchmark on three nodes. */
async function withCluster<T>(
  within: string,
  run: (cluster: TestCluster) => Promise<T>,
  checkout?: string,
): Promise<T> {
  const cluster = await TestCluster.start({ flags: nodeFlags, within, checkout });
  try {
    return await run(cluster);
  } catch (error) {
    process.stderr.write(`${cluster.logs()}\n`);
    throw error;
  } finally {
    // Stop the nodes instead of killing them, so that a profile requested with NODE_OPTIONS is
    // written.
    await Promise.all(
      cluster.nodes
        .filter((node) => node.isRunning)
        .map(async (node) => Promise.race([node.terminate(), pause(5_000)])),
    );
    await cluster.close();
  }
}

async function measureAll(options: BenchOptions, say: Say): Promise<object> {
  const { only, isQuick, within } = options;
  const isWanted = (name: string): boolean => (only === undefined ? !isQuick : name.includes(only));
  const starts: Start[] = [];
  const add = (start: Start): void => {
    starts.push(start);
    say(`${start.name}: ${start.seconds.toFixed(2)} s, with ${start.records} records`);
  };
  const hasPoints = pointGroups(options).length > 0;
  const measured = await withCluster(within, async (cluster) => {
    if (hasPoints || isWanted(startNames.all)) await runIn(cluster);
    const results = await measurePoints(cluster, options, say);
    if (isWanted(startNames.all)) add(await startAll(cluster));
    return results;
  });
  if (isWanted(startNames.one)) add(await startOne({ flags: nodeFlags, within }));
  const { points } = measured;
  for (const table of [pointTable(points), etcdTable(points)]) {
    if (table.length > 0) say(["", ...table].join("\n"));
  }
  return { ...measured, starts };
}

async function measureAgainst(checkout: string, options: BenchOptions, say: Say): Promise<object> {
  const both = async (own: TestCluster, other: TestCluster): Promise<object> => {
    await Promise.all([runIn(own), runIn(other)]);
    const sides = { own: { cluster: own, checkout: root }, other: { cluster: other, checkout } };
    return compare(sides, options, say);
  };
  return withCluster(options.within, async (own) =>
    withCluster(options.within, async (other) => both(own, other), checkout),
  );
}

async function measureWanted(options: BenchOptions, say: Say): Promise<object> {
  const { records, logs, isGrowth, within, measureMs } = options;
  if (options.isLimits) return tryLimits(options, say);
  if (options.isQueues) return tryQueues(options, say);
  if (options.isBullmq) {
    return withCluster(within, async (cluster) => compareBullmq(cluster, options, say));
  }
  if (options.against !== undefined) {
    const place = { wanted: options.against, root, within };
    return withCheckout(place, async (checkout) => measureAgainst(checkout, options, say));
  }
  if (records !== undefined) {
    return withCluster(within, async (cluster) => watchMemory(cluster, records));
  }
  if (isGrowth) {
    const sizes = await withCluster(within, async (cluster) => {
      await runIn(cluster);
      return growLoads(cluster, measureMs, say);
    });
    const log = await growLog({ flags: nodeFlags, within }, say);
    const rows = [...sizes, ...log];
    say(["", ...growthTable(rows)].join("\n"));
    return { growth: rows };
  }
  if (logs === undefined) return measureAll(options, say);
  return withCluster(within, async (cluster) => {
    await runIn(cluster);
    return compareLogs(cluster, logs, measureMs, say);
  });
}

async function main(): Promise<void> {
  settleCollector();
  const options = readOptions();
  if (typeof options === "string") {
    process.stdout.write(options);
    return;
  }
  const say = (line: string): void => {
    if (!options.isJson) process.stdout.write(`${line}\n`);
  };
  const etcd = options.hasPeer ? etcdVersion() : undefined;
  const redis = options.isBullmq ? redisVersion() : undefined;
  if ((options.hasPeer || options.isBullmq) && (etcd ?? redis) === undefined) {
    process.stderr.write(`${options.hasPeer ? etcdMissing : redisMissing}\n`);
    process.exitCode = 1;
    return;
  }
  if (!options.isBuilt) execFileSync("npm", ["run", "--silent", "build"], { cwd: root });
  const machine = describeMachine(options.within);
  say(machineLine(machine));
  if (etcd !== undefined) say(`etcd ${etcd}`);
  if (redis !== undefined) say(`Redis ${redis}`);
  say("The nodes and the client share this machine and one disk.\n");
  const measured = await measureWanted(options, say);
  if (options.isJson || options.records !== undefined) {
    process.stdout.write(
      `${JSON.stringify({ machine, etcd, redis, ...measured }, undefined, 2)}\n`,
    );
  }
}

await main();
