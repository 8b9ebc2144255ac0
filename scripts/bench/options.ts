/** The options of `npm run bench`. */
import { tmpdir } from "node:os";
import { resolve } from "node:path";
import { parseArgs } from "node:util";

import type { Shape } from "./clients/rows.ts";
import type { Timing } from "./points/measure.ts";
import { roundCount } from "./points/rounds.ts";

export const redisAdvice = `To get Redis 8, run this and put DIR/bin first on the PATH:
  micromamba create -p DIR -c conda-forge redis-server`;

const help = `npm run bench -- [options]
  --json           print one JSON document instead of tables
  --peer etcd      also measure etcd, in turn with proglog
  --peer nats      instead, compare produce() and consume() with NATS JetStream
  --peer redis     instead, compare them with Redis streams
  --peer bullmq    instead, compare work queues with BullMQ on Redis
  --cloud          instead, measure with syncs of 2 ms and round trips of 2 and 40 ms
  --set costs      other points: batches over HTTP, atomic appends, 1000 logs
  --set failover   instead, measure how long writes pause if the leader is killed or frozen
  --set tenants    instead, measure a small tenant's wait behind a backlog, and fail at a miss
  --set exports    instead, measure an NDJSON export and pages, beside a bare server
  --set overload   instead, measure the calls that succeed at 2 and 5 times the capacity
  --set groups     instead, measure a consumer group's rate and a rolling deploy, beside kafkajs
  --set reads      instead, measure every way to read logs that were written singly and in bulk
  --set calls      instead, time every public call and command against the nearest tuned call
  --checkout DIR   with --set reads: measure this built checkout instead
  --rounds N       the turns of each side of a comparison (default 5)
  --followers N    instead, measure what N followers of different keys cost, and fail at a miss
  --growth         instead, measure the costs of large logs, and fail if one misses its aim
  --sizes N,N      the records in a log: with --growth (default 500000,5000000), or with
                   --set reads (default 10000,1000000)
  --segments N,N   with --growth: the segments of a log (default 1000,10000)
  --seconds N      measure each round for N seconds (default 2.5, with --cloud 8)
  --warm-up N      run each round for N seconds before it is measured (default 1.5)
  --warm-calls N   each side makes at least N calls of a point before its rounds (default 5000)
  --run-in N       put the nodes under load for N seconds before the first point (default 25)
  --only TEXT      measure only points or rows whose names contain TEXT ("128 B", "http,consume")
  --within DIR     directory for the nodes' data (default: the temporary one)
  --no-build       use the existing dist directory

Paired runs, in which two systems take turns in short slices:
  --against WHAT   compare with a commit, or with the built checkout in a directory ("." is this one)
  --clients NxM,…  N connections with M calls in flight each (default 200x1,20x10). It selects the
                   small calls: alone, or with --against, --peer etcd or --peer bullmq
  --cloud          with --against: the latencies with slow syncs and long links, or with
                   --only rate, the rates of 256 appends in flight
  --set age        compare full tables with empty ones, watch a client's heap, and fail at a miss
  --scale N        with --set age: the share of the rows and calls (default 1)
  --only ROW,…     the small calls are append, last, record, commit, atomic, update and jobs.
                   Others are single, read, batch, batch-keyed, offset, compressed, last-skewed,
                   idempotent, schedule, cancel, delete, transaction, hot, tenants, http, zones,
                   regions, rate, and with --set age, heap. --peer bullmq adds one-node (jobs on a
                   single node), and --peer etcd adds etcd3-append and etcd3-last (etcd's Node.js
                   client)
  --rounds N       how often all processes are started (default 8; for age and profiles 1)
  --seconds N      the time of each side for each row and round (default 8, for age 3)
  --warm-calls N   calls before a row is measured (default 10000; expensive rows make fewer)
  --records N      records in the logs that are read by key or offset (default 160000). In
                   last-skewed, each has 1000 bytes and its own key
  --processes N    divide each side's clients among N processes (default 1)
  --plant N        plant a slowdown of N % in this build, to check the benchmark
  --idle N         N more workers or cursors wait beside the busy ones
  --profiles DIR   write CPU profiles of the warm leader, gateway and client for each row

The peers are the programs etcd, nats-server and redis-server on the PATH.
${redisAdvice}
`;

const sets = [
  "usual",
  "costs",
  "age",
  "failover",
  "tenants",
  "exports",
  "overload",
  "groups",
  "reads",
  "calls",
] as const;
const peers = ["etcd", "nats", "redis", "bullmq"] as const;

const flags = {
  json: { type: "boolean", default: false },
  peer: { type: "string" },
  against: { type: "string" },
  clients: { type: "string" },
  processes: { type: "string" },
  plant: { type: "string" },
  scale: { type: "string" },
  idle: { type: "string" },
  profiles: { type: "string" },
  rounds: { type: "string" },
  "no-build": { type: "boolean", default: false },
  records: { type: "string" },
  followers: { type: "string" },
  growth: { type: "boolean", default: false },
  sizes: { type: "string" },
  checkout: { type: "string" },
  segments: { type: "string", default: "1000,10000" },
  cloud: { type: "boolean", default: false },
  seconds: { type: "string" },
  "warm-up": { type: "string" },
  "warm-calls": { type: "string" },
  "run-in": { type: "string" },
  set: { type: "string", default: "usual" },
  only: { type: "string" },
  within: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

export interface BenchOptions {
  readonly isJson: boolean;
  readonly isBuilt: boolean;
  readonly peer: (typeof peers)[number] | undefined;
  readonly set: (typeof sets)[number];
  readonly against: string | undefined;
  readonly checkout: string | undefined;
  /** Whether the systems take turns in short slices. */
  readonly isPaired: boolean;
  readonly shapes: readonly Shape[] | undefined;
  readonly processes: number;
  /** In percent. */
  readonly plant: number | undefined;
  readonly scale: number;
  readonly idle: number | undefined;
  readonly profiles: string | undefined;
  readonly rounds: number;
  readonly records: number | undefined;
  readonly followers: number | undefined;
  readonly isGrowth: boolean;
  readonly sizes: readonly number[];
  readonly segments: readonly number[];
  readonly isCloud: boolean;
  readonly timing: Timing;
  /** V8 compiles code after a number of calls. A fixed time would leave slow points cold. */
  readonly warmCalls: number;
  /**
   * V8 needs about 25 s of load on two processors to compile the code of the nodes. In this time,
   * the Raft logs also start to recycle their files.
   */
  readonly runInMs: number;
  /** In lower case. */
  readonly only: string | undefined;
  readonly within: string;
}

/** @returns The help if it is wanted. @throws Error if an option is unknown or wrong. */
export function readOptions(): BenchOptions | string {
  const { values } = parseArgs({ options: flags });
  if (values.help) return help;
  const peer = peers.find((name) => name === values.peer);
  if (peer !== values.peer) throw new Error(`--peer must be one of ${peers.join(", ")}`);
  const set = sets.find((name) => name === values.set);
  if (set === undefined) throw new Error(`--set must be one of ${sets.join(", ")}`);
  if (set !== "usual" && values.against !== undefined) throw new Error("--set excludes --against");
  if (values.growth && values.against !== undefined) throw new Error("--growth excludes --against");
  const isPaired = set === "age" || values.against !== undefined || values.clients !== undefined;
  if (!isPaired && (values.plant ?? values.profiles) !== undefined) {
    throw new Error("--plant and --profiles need --against, --clients or --set age");
  }
  const paired = set === "age" ? { rounds: 1, seconds: 3 } : { rounds: 8, seconds: 8 };
  const usual = isPaired ? paired : { rounds: roundCount, seconds: values.cloud ? 8 : 2.5 };
  const seconds = amountOf("--seconds", values.seconds, 3600) ?? usual.seconds;
  return {
    isJson: values.json,
    isBuilt: values["no-build"],
    peer,
    set,
    against: values.against,
    checkout: values.checkout === undefined ? undefined : resolve(values.checkout),
    isPaired,
    shapes: values.clients?.split(",").map(shapeOf),
    processes: countOf("--processes", values.processes) ?? 1,
    plant: amountOf("--plant", values.plant, 1000),
    scale: amountOf("--scale", values.scale, 1) ?? 1,
    idle: countOf("--idle", values.idle),
    profiles: values.profiles === undefined ? undefined : resolve(values.profiles),
    rounds: countOf("--rounds", values.rounds) ?? (values.profiles ? 1 : usual.rounds),
    records: numberOf(values.records),
    followers: numberOf(values.followers),
    isGrowth: values.growth,
    sizes: countsOf(
      "--sizes",
      values.sizes ?? (set === "reads" ? "10000,1000000" : "500000,5000000"),
    ),
    segments: countsOf("--segments", values.segments),
    isCloud: values.cloud,
    warmCalls: countOf("--warm-calls", values["warm-calls"]) ?? (isPaired ? 10_000 : 5000),
    timing: {
      warmUpMs: 1000 * (numberOf(values["warm-up"]) ?? 1.5),
      measureMs: 1000 * seconds,
    },
    runInMs: 1000 * (numberOf(values["run-in"]) ?? 25),
    only: values.only?.toLowerCase(),
    within: values.within ?? tmpdir(),
  };
}

function shapeOf(text: string): Shape {
  const [, clients, depth = "1"] = /^([1-9]\d*)(?:x([1-9]\d*))?$/.exec(text) ?? [];
  if (clients === undefined) throw new Error("--clients must look like 200 or 200x1,20x10");
  return { clients: Number(clients), depth: Number(depth) };
}

function amountOf(flag: string, text: string | undefined, most: number): number | undefined {
  const amount = numberOf(text);
  if (amount === undefined || (amount > 0 && amount <= most)) return amount;
  throw new Error(`${flag} must be above 0 and at most ${most}`);
}

function countOf(flag: string, text: string | undefined): number | undefined {
  if (text === undefined || /^[1-9]\d*$/.test(text)) return numberOf(text);
  throw new Error(`${flag} must be a whole number above 0`);
}

function countsOf(flag: string, text: string): number[] {
  if (/^[1-9]\d*(,[1-9]\d*)*$/.test(text)) return text.split(",").map(Number);
  throw new Error(`${flag} must be whole numbers with commas in between`);
}

function numberOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(text);
}
