/** The options of `npm run bench`. */
import { tmpdir } from "node:os";
import { parseArgs } from "node:util";

import { roundCount } from "./points/rounds.js";

const help = `npm run bench -- [options]
  --json           print one JSON document instead of tables
  --peer etcd      also measure etcd, in turn with proglog
  --peer bullmq    instead, compare work queues with BullMQ on Redis
  --against WHAT   instead, take turns with a commit, or with the built checkout in a directory
  --rounds N       with --against or --peer bullmq: the turns of each side (default 5)
  --quick          measure fewer points, 2 s each
  --records N      instead, append N records of 128 B, 1024 in flight, and report the memory
  --logs N         instead, compare N named logs with one
  --growth         instead, compare the usual sizes with ten times as much
  --limits         instead, try each documented limit, and fail if one stalls a node
  --queues         instead, try work queues (--only kills, --only delayed), and fail at a miss
  --jobs N         jobs for each measurement (default 100000, with --peer bullmq 20000)
  --workers N      with --queues: worker processes, with 25 keys for each (default 20)
  --delayed N      with --queues: jobs that are due next month (default 1000000)
  --seconds N      measure each point for N seconds (default 5)
  --window N       divide the records in flight into N batches (default 2)
  --only TEXT      measure only points or limits whose names contain TEXT ("128 B", "http")
  --within DIR     directory for the nodes' data (default: the temporary one; --limits: /dev/shm)
  --no-build       use the existing dist directory
`;

export interface BenchOptions {
  readonly isJson: boolean;
  readonly isQuick: boolean;
  readonly isBuilt: boolean;
  readonly hasPeer: boolean;
  readonly against: string | undefined;
  readonly rounds: number;
  readonly records: number | undefined;
  readonly logs: number | undefined;
  readonly isGrowth: boolean;
  readonly isLimits: boolean;
  readonly isQueues: boolean;
  readonly isBullmq: boolean;
  readonly jobs: number | undefined;
  readonly workers: number | undefined;
  readonly delayed: number | undefined;
  readonly window: number | undefined;
  readonly measureMs: number;
  /** In lower case. */
  readonly only: string | undefined;
  readonly within: string;
}

/** @returns The help if it is wanted. @throws Error if an option is unknown or wrong. */
export function readOptions(): BenchOptions | string {
  const { values } = parseArgs({
    options: {
      json: { type: "boolean", default: false },
      peer: { type: "string" },
      against: { type: "string" },
      rounds: { type: "string" },
      quick: { type: "boolean", default: false },
      "no-build": { type: "boolean", default: false },
      records: { type: "string" },
      logs: { type: "string" },
      growth: { type: "boolean", default: false },
      limits: { type: "boolean", default: false },
      queues: { type: "boolean", default: false },
      jobs: { type: "string" },
      workers: { type: "string" },
      delayed: { type: "string" },
      seconds: { type: "string" },
      window: { type: "string" },
      only: { type: "string" },
      within: { type: "string" },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help) return help;
  if (values.peer !== undefined && values.peer !== "etcd" && values.peer !== "bullmq") {
    throw new Error(`--peer must be etcd or bullmq, not ${values.peer}`);
  }
  return {
    isJson: values.json,
    isQuick: values.quick,
    isBuilt: values["no-build"],
    hasPeer: values.peer === "etcd",
    against: values.against,
    rounds: numberOf(values.rounds) ?? roundCount,
    records: numberOf(values.records),
    logs: numberOf(values.logs),
    isGrowth: values.growth,
    isLimits: values.limits,
    isQueues: values.queues,
    isBullmq: values.peer === "bullmq",
    jobs: numberOf(values.jobs),
    workers: numberOf(values.workers),
    delayed: numberOf(values.delayed),
    window: numberOf(values.window),
    measureMs: 1000 * (numberOf(values.seconds) ?? (values.quick ? 2 : 5)),
    only: values.only?.toLowerCase(),
    // The limits are measured in processor time, so they needn't wait for a disk.
    within: values.within ?? (values.limits ? "/dev/shm" : tmpdir()),
  };
}

function numberOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(text);
}
