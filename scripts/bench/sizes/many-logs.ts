/**
 * Compares many named logs with one: how fast three nodes take records, and how soon they serve
 * again after all of them were killed.
 */
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";

import { Client } from "../../../src/index.js";
import type { NodeProcess, TestCluster } from "../../../test/support/cluster/harness.js";
import { until } from "../../../test/support/cluster/poll.js";
import { Meter } from "../loads/load.js";
import { RpcLoad } from "../loads/rpc-load.js";
import type { RpcLoadOptions } from "../loads/rpc-load.js";
import { usageOf } from "../machine/usage.js";
import { roundCount } from "../points/rounds.js";

const inFlight = 16_384;
const warmUpMs = 1000;
/** How many logs are created or read at the same time. */
const togetherMax = 100;

interface Round {
  readonly recordsPerSecond: number;
  readonly leaderCpuMicrosecondsPerRecord: number;
}

/** @param say Prints a line. */
export async function compareLogs(
  cluster: TestCluster,
  count: number,
  measureMs: number,
  say: (line: string) => void,
): Promise<object> {
  const client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  try {
    const names = Array.from({ length: count }, (_, at) => `log-${at}`);
    const ids = await inGroups(names, async (name) => (await client.createLog(name)).id);
    // The records in flight are divided into as many batches as there are logs.
    const loads = {
      "one log": { logs: ids.slice(0, 1) },
      "one log, small batches": { logs: ids.slice(0, 1), window: count },
      "all logs": { logs: ids },
    };
    const rounds = new Map<string, Round[]>();
    // The first records of a log cost more, because its files are created.
    for (const load of Object.values(loads)) await measure(cluster, load, measureMs);
    for (let round = 0; round < roundCount; round += 1) {
      for (const [name, load] of Object.entries(loads)) {
        const result = await measure(cluster, load, measureMs);
        rounds.set(name, [...(rounds.get(name) ?? []), result]);
        say(`${name.padEnd(22)} ${describe(result)}`);
      }
    }
    const ends = await inGroups(names, async (name) => readLast(client, name));
    const medians = [...rounds].map(([name, results]) => ({ name, ...medianOf(results) }));
    say("medians:");
    for (const { name, ...median } of medians) say(`${name.padEnd(22)} ${describe(median)}`);
    const readyMs = await restart(cluster);
    say(`${sum(ends)} records; all nodes killed and started: ready after ${readyMs.toFixed(0)} ms`);
    return { logs: count, medians, records: sum(ends), readyMs };
  } finally {
    await client.close();
  }
}

async function inGroups<T, U>(items: readonly T[], work: (item: T) => Promise<U>): Promise<U[]> {
  const done: U[] = [];
  for (let at = 0; at < items.length; at += togetherMax) {
    done.push(...(await Promise.all(items.slice(at, at + togetherMax).map(work))));
  }
  return done;
}

/** Reads the last record of a log. @returns The number of records in the log. */
async function readLast(client: Client, name: string): Promise<number> {
  for await (const { offset } of client.log(name).consume({ from: -1 })) return offset + 1;
  throw new Error(`${name} is empty`);
}

async function measure(
  cluster: TestCluster,
  shape: Pick<RpcLoadOptions, "logs" | "window">,
  measureMs: number,
): Promise<Round> {
  const leader = await cluster.leader();
  const meter = new Meter();
  const load = new RpcLoad({ rpcAddr: leader.rpcAddr, inFlight, valueBytes: 128, ...shape });
  await load.start(meter);
  await pause(warmUpMs);
  meter.reset();
  const cpu = usageOf(leader.pid).cpuMicroseconds;
  const startMs = performance.now();
  await pause(measureMs);
  const { count } = meter.samples;
  const recordsPerSecond = (1000 * count) / (performance.now() - startMs);
  const leaderCpuMicrosecondsPerRecord = (usageOf(leader.pid).cpuMicroseconds - cpu) / count;
  await load.end();
  if (meter.failure !== undefined) throw meter.failure;
  return { recordsPerSecond, leaderCpuMicrosecondsPerRecord };
}

/** Kills all nodes and starts them again. @returns How long it takes until all are ready. */
async function restart(cluster: TestCluster): Promise<number> {
  await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
  const startMs = performance.now();
  for (const node of cluster.nodes) node.start();
  await Promise.all(cluster.nodes.map(untilReady));
  return performance.now() - startMs;
}

async function untilReady({ name, httpUrl }: NodeProcess): Promise<void> {
  await until(`${name} to be ready`, async () => {
    const { ok } = await fetch(`${httpUrl}/readyz`);
    return ok ? true : undefined;
  });
}

function medianOf(rounds: readonly Round[]): Round {
  const sorted = [...rounds].sort((one, other) => one.recordsPerSecond - other.recordsPerSecond);
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (middle === undefined) throw new Error("there are no rounds");
  return middle;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function describe({ recordsPerSecond, leaderCpuMicrosecondsPerRecord }: Round): string {
  const cpu = leaderCpuMicrosecondsPerRecord.toFixed(2);
  return `${recordsPerSecond.toFixed(0)} records/s, ${cpu} µs of the leader for each`;
}
