/**
 * Measures a load on a cluster: how fast records are acknowledged, and what that costs each
 * process. The cluster can be one of another system.
 */
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";

import type { ClientProcess, ClientTask } from "../loads/client-process.ts";
import { Meter } from "../loads/load.ts";
import type { Load } from "../loads/load.ts";
import { Samples } from "../loads/samples.ts";
import { usageOf } from "../machine/usage.ts";

/** How long a round warms up, and how long it is then measured. */
export interface Timing {
  readonly warmUpMs: number;
  readonly measureMs: number;
}

/** The ids of a cluster's processes. */
export interface ClusterPids {
  readonly leader: number;
  readonly followers: readonly number[];
}

export interface Measured {
  readonly recordsPerSecond: number;
  /** Undefined if the load doesn't time its records. */
  readonly p50Ms: number | undefined;
  readonly p99Ms: number | undefined;
  readonly leaderCpuMicrosecondsPerRecord: number;
  /** Mean of all followers. */
  readonly followerCpuMicrosecondsPerRecord: number;
  readonly clientCpuMicrosecondsPerRecord: number;
  readonly leaderResidentBytes: number;
  /** The most memory that the client has used, if it runs in a process of its own. */
  readonly clientResidentBytesMax: number | undefined;
}

/** Measures a load that this process sends. */
export async function measureLoad(
  load: Load,
  pids: ClusterPids,
  { warmUpMs, measureMs }: Timing,
): Promise<Measured> {
  const meter = new Meter();
  await load.start(meter);
  await pause(warmUpMs);
  meter.reset();
  const startMs = performance.now();
  const clientCpu = ownCpuMicroseconds();
  const before = costsOf(pids);
  await pause(measureMs);
  const { samples } = meter;
  const { count } = samples;
  const seconds = (performance.now() - startMs) / 1000;
  const clientCpuMicroseconds = ownCpuMicroseconds() - clientCpu;
  const after = costsOf(pids);
  await load.end();
  if (meter.failure !== undefined) throw meter.failure;
  return {
    recordsPerSecond: count / seconds,
    ...latencyOf(samples),
    ...perRecord(before, after, count),
    clientCpuMicrosecondsPerRecord: clientCpuMicroseconds / count,
    clientResidentBytesMax: undefined,
  };
}

/** Measures a program that uses the client. */
export async function measureClient(
  client: ClientProcess,
  task: ClientTask,
  pids: ClusterPids,
): Promise<Measured> {
  let before = costsOf(pids);
  const figures = await client.run(task, () => {
    before = costsOf(pids);
  });
  const after = costsOf(pids);
  const { count, seconds, waits, cpuMicroseconds, residentBytesMax } = figures;
  const samples = new Samples();
  for (const wait of waits) samples.add(wait);
  return {
    recordsPerSecond: count / seconds,
    ...latencyOf(samples),
    ...perRecord(before, after, count),
    clientCpuMicrosecondsPerRecord: cpuMicroseconds / count,
    clientResidentBytesMax: residentBytesMax,
  };
}

/** The CPU time that a cluster's processes have used so far, and the leader's memory. */
interface Costs {
  readonly leaderCpuMicroseconds: number;
  readonly followerCpuMicroseconds: number;
  readonly leaderResidentBytes: number;
}

function costsOf({ leader, followers }: ClusterPids): Costs {
  const { cpuMicroseconds, residentBytes } = usageOf(leader);
  const all = followers.reduce((sum, pid) => sum + usageOf(pid).cpuMicroseconds, 0);
  return {
    leaderCpuMicroseconds: cpuMicroseconds,
    followerCpuMicroseconds: all / followers.length,
    leaderResidentBytes: residentBytes,
  };
}

function perRecord(
  before: Costs,
  after: Costs,
  count: number,
): Pick<
  Measured,
  "leaderCpuMicrosecondsPerRecord" | "followerCpuMicrosecondsPerRecord" | "leaderResidentBytes"
> {
  const leader = after.leaderCpuMicroseconds - before.leaderCpuMicroseconds;
  const follower = after.followerCpuMicroseconds - before.followerCpuMicroseconds;
  return {
    leaderCpuMicrosecondsPerRecord: leader / count,
    followerCpuMicrosecondsPerRecord: follower / count,
    leaderResidentBytes: after.leaderResidentBytes,
  };
}

function latencyOf(samples: Samples): Pick<Measured, "p50Ms" | "p99Ms"> {
  if (samples.count === 0) return { p50Ms: undefined, p99Ms: undefined };
  return { p50Ms: samples.percentile(0.5), p99Ms: samples.percentile(0.99) };
}

function ownCpuMicroseconds(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}
