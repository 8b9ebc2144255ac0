/** The options of `npm run bench`. */
import { tmpdir } from "node:os";
import { resolve } from "node:path";
import { parseArgs } from "node:util";

import type { Shape } from "./clients/rows.js";
import type { Timing } from "./points/measure.js";
import { roundCount } from "./points/rounds.js";

const help = `npm run bench -- [options]
  --json           print one JSON document instead of tables
  --peer etcd      also measure etcd, in turn with proglog
  --peer nats      instead, compare produce() and consume() with NATS JetStream
  --peer redis     instead, compare them with Redis streams
  --peer bullmq    instead, compare work queues with BullMQ on Redis
  --cloud          instead, measure with syncs of 2 ms and round trips of 2 and 40 ms
  --kafka          instead, compare kcat with our own client
  --set costs      other points: idling, memory, tokens, 100 readers, one key, 1000 logs
  --set failover   instead, measure how long writes pause if the leader is killed or frozen
  --rounds N       the turns of each side of a comparison (default 5)
  --quick          measure fewer points, in rounds of 1 s
  --records N      instead, append N records of 128 B, 1024 in flight, and report the memory
  --logs N         instead, compare N named logs with one
  --followers N    instead, measure what N followers of different keys cost, and fail at a miss
  --tenfold        instead, compare the usual loads with ten times as much
  --growth         instead, measure the costs of large logs, and fail if one misses its aim
  --sizes N,N      with --growth: the records in a log (default 500000,5000000)
  --segments N,N   with --growth: the segments of a log (default 1000,10000)
  --compaction     instead, compact and erase in a log of --records N (default 5000000)
  --bucket         instead, measure backup and offloading with Garage, and fail at a miss
  --limits         instead, try each documented limit, and fail if one stalls a node
  --queues         instead, try work queues (--only kills, delayed or priorities); fail at a miss
  --jobs N         jobs for each measurement (default 100000, with --peer bullmq 20000)
  --workers N      with --queues: worker processes, with 25 keys for each (default 20)
  --delayed N      with --queues: jobs that are delayed, or wait by priority (default 1000000)
  --seconds N      measure each round for N seconds (default 2.5, with --cloud 8)
  --warm-up N      run each round for N seconds before it is measured (default 1.5)
  --warm-calls N   each side makes at least N calls of a point before its rounds (default 5000)
  --run-in N       put the nodes under load for N seconds before the first point (default 25)
  --window N       divide the records in flight into N batches (default 2)
  --only TEXT      measure only points or rows whose names contain TEXT ("128 B", "http,sse")
  --within DIR     directory for the nodes' data (default: the temporary one; --limits: /dev/shm)
  --no-build       use the existing dist directory

Paired runs, in which two systems take turns in short slices:
  --against WHAT   compare with a commit, or with the built checkout in a directory ("." is this one)
  --clients NxM,…  N connections with M calls in flight each (default 200x1,20x10). It selects the
                   small calls: alone, or with --against, --peer etcd or --peer bullmq
  --cloud          with --against: the latencies with slow syncs and long links, or with
                   --only rate, the rates of 256 appends in flight
  --set age        compare full tables with empty ones, watch a client's heap, and fail at a miss
  --scale N        with --set age: the share of the rows and calls (default 1)
  --only ROW,…     the small calls are append, last, commit, atomic, update and jobs. Others are
                   single, read, batch, offset, compressed, idempotent, schedule, cancel, delete,
                   transaction, hot, http, zones, regions, rate, and with --set age, heap
  --rounds N       how often all processes are started (default 8; for age and profiles 1)
  --seconds N      the time of each side for each row and round (default 8, for age 3)
  --warm-calls N   calls before a row is measured (default 10000; expensive rows make fewer)
  --records N      records in the logs that are read by key or offset (default 160000)
  --plant N        plant a slowdown of N % in this build, to check the benchmark
  --idle N         N more workers or cursors wait beside the busy ones
  --profiles DIR   write CPU profiles of the warm leader, gateway and client for each row
`;

const sets = ["usual", "costs", "age", "failover"] as const;
const peers = ["etcd", "nats", "redis", "bullmq"] as const;

const flags = {
  json: { type: "boolean", default: false },
  peer: { type: "string" },
  against: { type: "string" },
  clients: { type: "string" },
  plant: { type: "string" },
  scale: { type: "string" },
  idle: { type: "string" },
  profiles: { type: "string" },
  rounds: { type: "string" },
  quick: { type: "boolean", default: false },
  "no-build": { type: "boolean", default: false },
  records: { type: "string" },
  logs: { type: "string" },
  followers: { type: "string" },
  tenfold: { type: "boolean", default: false },
  growth: { type: "boolean", default: false },
  sizes: { type: "string", default: "500000,5000000" },
  segments: { type: "string", default: "1000,10000" },
  compaction: { type: "boolean", default: false },
  bucket: { type: "boolean", default: false },
  limits: { type: "boolean", default: false },
  cloud: { type: "boolean", default: false },
  kafka: { type: "boolean", default: false },
  queues: { type: "boolean", default: false },
  jobs: { type: "string" },
  workers: { type: "string" },
  delayed: { type: "string" },
  seconds: { type: "string" },
  "warm-up": { type: "string" },
  "warm-calls": { type: "string" },
  "run-in": { type: "string" },
  set: { type: "string", default: "usual" },
  window: { type: "string" },
  only: { type: "string" },
  within: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

export interface BenchOptions {
  readonly isJson: boolean;
  readonly isQuick: boolean;
  readonly isBuilt: boolean;
  readonly peer: (typeof peers)[number] | undefined;
  readonly set: (typeof sets)[number];
  readonly against: string | undefined;
  /** Whether the systems take turns in short slices. */
  readonly isPaired: boolean;
  readonly shapes: readonly Shape[] | undefined;
  /** In percent. */
  readonly plant: number | undefined;
  readonly scale: number;
  readonly idle: number | undefined;
  readonly profiles: string | undefined;
  readonly rounds: number;
  readonly records: number | undefined;
  readonly logs: number | undefined;
  readonly followers: number | undefined;
  readonly isTenfold: boolean;
  readonly isGrowth: boolean;
  readonly sizes: readonly number[];
  readonly segments: readonly number[];
  readonly isCompaction: boolean;
  readonly isBucket: boolean;
  readonly isLimits: boolean;
  readonly isCloud: boolean;
  readonly isKafka: boolean;
  readonly isQueues: boolean;
  readonly jobs: number | undefined;
  readonly workers: number | undefined;
  readonly delayed: number | undefined;
  readonly window: number | undefined;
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
  // `--growth` has its own use for `--against`.
  const isAgainst = values.against !== undefined && !values.growth;
  const isPaired = set === "age" || isAgainst || values.clients !== undefined;
  if (!isPaired && (values.plant ?? values.profiles) !== undefined) {
    throw new Error("--plant and --profiles need --against, --clients or --set age");
  }
  const paired = set === "age" ? { rounds: 1, seconds: 3 } : { rounds: 8, seconds: 8 };
  const usual = isPaired ? paired : { rounds: roundCount, seconds: values.cloud ? 8 : 2.5 };
  const seconds = amountOf("--seconds", values.seconds, 3600) ?? (values.quick ? 1 : usual.seconds);
  return {
    isJson: values.json,
    isQuick: values.quick,
    isBuilt: values["no-build"],
    peer,
    set,
    against: values.against,
    isPaired,
    shapes: values.clients?.split(",").map(shapeOf),
    plant: amountOf("--plant", values.plant, 1000),
    scale: amountOf("--scale", values.scale, 1) ?? 1,
    idle: countOf("--idle", values.idle),
    profiles: values.profiles === undefined ? undefined : resolve(values.profiles),
    rounds: countOf("--rounds", values.rounds) ?? (values.profiles ? 1 : usual.rounds),
    records: numberOf(values.records),
    logs: numberOf(values.logs),
    followers: numberOf(values.followers),
    isTenfold: values.tenfold,
    isGrowth: values.growth,
    sizes: countsOf("--sizes", values.sizes),
    segments: countsOf("--segments", values.segments),
    isCompaction: values.compaction,
    isBucket: values.bucket,
    isLimits: values.limits,
    isCloud: values.cloud,
    isKafka: values.kafka,
    isQueues: values.queues,
    jobs: numberOf(values.jobs),
    workers: numberOf(values.workers),
    delayed: numberOf(values.delayed),
    window: numberOf(values.window),
    warmCalls: countOf("--warm-calls", values["warm-calls"]) ?? (isPaired ? 10_000 : 5000),
    timing: {
      warmUpMs: 1000 * (numberOf(values["warm-up"]) ?? 1.5),
      measureMs: 1000 * seconds,
    },
    runInMs: 1000 * (numberOf(values["run-in"]) ?? 25),
    only: values.only?.toLowerCase(),
    // The limits are measured in processor time, so they needn't wait for a disk.
    within: values.within ?? (values.limits ? "/dev/shm" : tmpdir()),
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
