/**
 * Everything that a seed decides before the run starts: the number of nodes, their options, the
 * network, the disks, the classes of faults and the clients.
 *
 * Each seed turns whole classes of faults on or off (swarm testing). A bug that needs one fault
 * often stays hidden if another fault keeps the cluster from getting that far.
 */
import { nodeOptions } from "../../src/agent/options/options.ts";
import type { NodeLimits } from "../../src/agent/node-core.ts";
import type { NodeOptions } from "../../src/agent/options/options.ts";
import type { LinkFaults } from "../../src/testing/simulated/network.ts";
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { AdverseConditions } from "./adverse-conditions.ts";
import type { BucketPlan } from "./bucket/plan.ts";
import type { RecoveryMethod } from "./disaster-recovery/plan.ts";
import type { ModelPlan } from "./model/plan.ts";
import type { UpgradePlan } from "./upgrade/plan.ts";

/** The classes of faults, as reports name them. */
export const faultClasses = [
  "links",
  "partitions",
  "kills",
  "power-cuts",
  "pauses",
  "clocks",
  "failed-syncs",
  "stalls",
  "full-disks",
  "rot",
  "membership",
  "transfers",
  "wipes",
  "stops",
] as const;

/** More faults of disks: lost and misdirected writes, and swapped disks. */
const diskClasses = ["lost-writes", "misdirected-writes", "swaps"] as const;

/**
 * More membership faults: members that leave permanently but are started again, and operators who
 * change the size of the cluster.
 */
export const departureClasses = ["leaves", "resizes"] as const;

/**
 * Faults that target changes of leaders and the installation of snapshots. Only storms have them.
 */
export const stormClasses = ["usurpers", "slow-links", "install-crashes"] as const;
export type FaultClass =
  | (typeof faultClasses)[number]
  | (typeof diskClasses)[number]
  | (typeof departureClasses)[number]
  | (typeof stormClasses)[number]
  // Only seeds of the model have these (see silent-faults.ts).
  | "silent-connections"
  | "stale-leaders";

/** The faults that damage what one disk has stored. */
export const spoilingClasses = ["rot", ...diskClasses] as const;

/** Share of the seeds that are storms. */
const stormRate = 0.3;

/** Share of the seeds that trim old records. */
const retentionSeedRate = 0.25;

/** Share of the seeds in which some limits are as small as they can be. */
const tightSeedRate = 0.4;

/** Share of the seeds in which clients send several copies of an append. */
const copiesSeedRate = 0.25;

export interface Plan {
  /** Of all random streams. It includes the salt of the family. */
  readonly seed: number;
  readonly nodeCount: number;
  readonly faults: ReadonlySet<FaultClass>;
  /** Whether bits of sealed segments flip on any node. Another node always has an intact copy. */
  readonly flipsBits: boolean;
  /** Mean virtual time between two faults. */
  readonly faultMeanMs: number;
  readonly link: LinkFaults;
  readonly diskLatencyMsMax: number;
  /** Whether only a quorum heals at first, and must serve while the other nodes stay broken. */
  readonly healsQuorumFirst: boolean;
  readonly options: PlannedOptions;
  /** Limits that no option sets. */
  readonly limits: NodeLimits;
  readonly clients: {
    readonly writers: number;
    readonly readers: number;
    /** Mean pause between two operations of a client. */
    readonly thinkMs: number;
    readonly batchMax: number;
    readonly valueBytesMax: number;
    readonly timeoutMs: number;
    /** Share of the seconds in which no client does anything. */
    readonly quietRate: number;
    /** Share of appends with a producer, which can be sent again safely. */
    readonly idempotentRate: number;
    /** Share of appends with an expected offset. */
    readonly conditionalRate: number;
    /** Share of appends that are sent as several copies at once, to different nodes. */
    readonly copiesRate: number;
    /** Share of appends with an idempotency key, or with a producer that never appends again. */
    readonly singleRate?: number;
  };
  readonly logs: LogUse;
  /** True if files are damaged, which nodes must heal by themselves (see disk-damage.ts). */
  readonly damagesFiles: boolean;
  /** What each program with the package's own client does. */
  readonly programs: readonly ProgramKind[];
  /** True if a host's answers to its core are held back (late-answers.ts). */
  readonly holdsAnswers?: true;
  /** Only some families have these (families.ts). */
  readonly model?: ModelPlan;
  /** The size of every disk. */
  readonly diskBytes?: number;
  readonly slowness?: "only" | "with faults";
  /** True if the run ends with faults that stay (liveness/). */
  readonly checksLiveness?: true;
  /** That check fills the disks, instead of giving faults to a minority. */
  readonly fillsDisks?: boolean;
  /** That check has no faults, but this load. */
  readonly load?: "burst" | "slow tenants";
  /** True if it ends with a minority that has any combination of troubles. */
  readonly troublesMinority?: boolean;
  readonly badDay?: AdverseConditions;
  readonly bucket?: BucketPlan;
  readonly upgrade?: UpgradePlan;
  /** How each cluster after the first one is founded. */
  readonly successions?: readonly RecoveryMethod[];
}

/** How a run uses named logs and cursors. */
interface LogUse {
  /** Number of operators who create and delete logs (see log-operator.ts). */
  readonly keepers: number;
  /** Number of workers that copy one log to another (see pipe.ts). */
  readonly pipeWorkers: number;
  /** Whether only one of them works at a time. */
  readonly isPipeExclusive: boolean;
  /** Number of clerks who append to a log by key (see key-updaters.ts). */
  readonly clerks: number;
}

export type ProgramKind = "write" | "follow" | "read";

/** Options that are the same on all nodes. */
export type PlannedOptions = Omit<
  NodeOptions,
  "nodeName" | "httpAddr" | "rpcAddr" | "join" | "bootstrap"
>;

const kibibyte = 1024;

/** The plan that each family starts from (families.ts). */
export function basePlan(seed: number, random: SeededRandom, nodeCount?: number): Plan {
  const plan = withDepartures(withScrub(withCopies(withMore(swarmPlan(seed, nodeCount)))));
  const stormy = random.chance(stormRate) ? stormPlan(plan, random, nodeCount) : plan;
  return withComparisons(withTightLimits(withRetention(stormy)));
}

/** In most seeds, the members compare their state so often that faults meet the comparisons. */
function withComparisons(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "comparisons");
  if (random.chance(0.3)) return plan;
  return { ...plan, limits: { ...plan.limits, compareMs: random.pick([100, 300, 1000]) } };
}

/**
 * A storm: a small cluster with many writes, where one leader after another is cut off with entries
 * that only it has, and messages from old terms arrive late. Most consensus bugs need this, and a
 * cluster with all classes of faults seldom gets that far.
 */
function stormPlan(plan: Plan, random: SeededRandom, nodeCount: number | undefined): Plan {
  const others = ["kills", "power-cuts", "pauses", "transfers", "stalls", "failed-syncs"] as const;
  const electionTimeoutMs = random.pick([200, 300]);
  const { options, clients, link } = plan;
  return {
    ...plan,
    nodeCount: nodeCount ?? random.pick([3, 3, 4, 5]),
    faults: new Set([
      "usurpers",
      ...stormClasses.filter(() => random.chance(0.5)),
      ...others.filter(() => random.chance(0.35)),
      ...(random.chance(0.6) ? (["membership"] as const) : []),
      ...(random.chance(0.2) ? (["rot"] as const) : []),
      ...diskClasses.filter((kind) => plan.faults.has(kind)),
    ]),
    faultMeanMs: electionTimeoutMs * random.pick([1.5, 3]),
    link: {
      ...link,
      delayMsMin: 0.5,
      delayMsMax: random.pick([2, 10, 25]),
      lossRate: random.pick([0, 0.02, 0.1]),
      duplicateRate: random.pick([0, 0.1, 0.5]),
      reorders: random.chance(0.5),
    },
    options: {
      ...options,
      electionTimeoutMs,
      heartbeatMs: electionTimeoutMs / 10,
      raftLogKeepBytes: random.pick([0, 8 * kibibyte, 64 * kibibyte]),
      checkpointBytes: kibibyte * random.pick([1, 4, 64]),
    },
    clients: {
      ...clients,
      writers: random.integer(3, 5),
      readers: random.integer(1, 2),
      thinkMs: random.pick([20, 60]),
      valueBytesMax: random.pick([20, 300]),
      timeoutMs: electionTimeoutMs * random.pick([1.5, 5, 12]),
      quietRate: 0,
    },
  };
}

function swarmPlan(seed: number, nodeCount: number | undefined): Plan {
  const random = new SeededRandom(seed, "plan");
  const faults = new Set(faultClasses.filter(() => random.chance(0.4)));
  const electionTimeoutMs = random.pick([300, 600, 1000]);
  return {
    seed,
    nodeCount: nodeCount ?? random.pick([3, 3, 3, 5, 5, 7]),
    faults,
    faultMeanMs: random.pick([150, 400, 1000, 3000]),
    link: planLink(random, faults.has("links"), electionTimeoutMs),
    diskLatencyMsMax: random.pick([0.2, 2, 8]),
    options: planOptions(random, electionTimeoutMs),
    limits: {},
    clients: {
      writers: random.integer(2, 5),
      readers: random.integer(1, 3),
      thinkMs: random.pick([10, 40, 150]),
      batchMax: random.pick([1, 3, 10]),
      valueBytesMax: random.pick([20, 100, 600]),
      timeoutMs: random.pick([400, 1500, 5000]),
      quietRate: random.pick([0, 0, 0.3]),
      idempotentRate: random.pick([0, 0.5, 1]),
      conditionalRate: 0,
      copiesRate: 0,
    },
    healsQuorumFirst: false,
    flipsBits: false,
    damagesFiles: false,
    logs: { keepers: 0, pipeWorkers: 0, isPipeExclusive: false, clerks: 0 },
    programs: planPrograms(seed),
  };
}

function planPrograms(seed: number): readonly ProgramKind[] {
  const random = new SeededRandom(seed, "programs");
  return (["write", "follow", "read"] as const).filter(() => random.chance(0.5));
}

/** Adds faults from a random stream of their own, so the rest of the plan stays the same. */
function withMore(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "more");
  const more = diskClasses.filter(() => random.chance(0.2));
  return {
    ...plan,
    faults: new Set([...plan.faults, ...more]),
    healsQuorumFirst: random.chance(0.4),
    link: { ...plan.link, gridMs: random.pick([0, 0, 5, 40]) },
    clients: { ...plan.clients, conditionalRate: random.pick([0.15, 0.15, 0.15, 0.7]) },
  };
}

/** Sets how damage is searched for and repaired, from a random stream of its own. */
function withScrub(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "scrub");
  const options = {
    ...plan.options,
    scrubBytesPerSecond: kibibyte * random.pick([0, 4, 64]),
    scrubRestMs: random.pick([1000, 5000]),
    repairBytesPerSecond: kibibyte * random.pick([8, 1024]),
  };
  return { ...plan, options, flipsBits: random.chance(0.3) };
}

/** Adds copies of appends, from a random stream of their own. */
function withCopies(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "copies 658");
  const copiesRate = random.chance(copiesSeedRate) ? random.pick([0.3, 1]) : 0;
  return { ...plan, clients: { ...plan.clients, copiesRate } };
}

/**
 * Adds members that leave and come back, and the removal of dead members, from a random stream of
 * their own.
 */
function withDepartures(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "departures");
  const leaves = random.chance(0.25);
  const resizes = random.chance(0.25);
  // A removed member comes back empty. If disks are damaged, its old disk may hold the last good
  // copy.
  const isSpoiled = plan.flipsBits || spoilingClasses.some((kind) => plan.faults.has(kind));
  const deadServerAfter = random.pick([0, 0, 3, 10]) * (isSpoiled ? 0 : 1);
  const more = departureClasses.filter((kind) =>
    kind === "leaves" ? leaves : resizes && !isSpoiled,
  );
  const faults = new Set([...plan.faults, ...more]);
  return { ...plan, faults, options: { ...plan.options, deadServerAfter } };
}

/**
 * Adds retention, from a random stream of its own. Segments are small, and the log keeps a few of
 * them, or a few seconds of records.
 */
function withRetention(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "retention 1601");
  if (!random.chance(retentionSeedRate)) return plan;
  const segmentBytes = kibibyte * random.pick([0.5, 1, 4]);
  const bytes = segmentBytes * random.pick([1, 2, 6]);
  const [retentionBytes, retentionMs] = random.pick([
    [bytes, 0],
    [0, 1500],
    [bytes, 4000],
  ] as const);
  return { ...plan, options: { ...plan.options, segmentBytes, retentionBytes, retentionMs } };
}

/**
 * Makes some limits so small that they are reached all the time, from a random stream of their own.
 */
function withTightLimits(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "limits");
  if (!random.chance(tightSeedRate)) return plan;
  const { options } = plan;
  const some = <T extends object>(limits: T): Partial<T> =>
    Object.fromEntries(Object.entries(limits).filter(() => random.chance(0.4))) as Partial<T>;
  return {
    ...plan,
    options: {
      ...options,
      ...some({ tailCacheBytes: 0, checkpointBytes: 1, raftLogKeepBytes: 0 }),
      ...some({ pendingBytesMax: 8 * kibibyte, snapshotBytesPerSecond: 64 * kibibyte }),
    },
    limits: {
      raft: some({
        cacheCountMax: 4,
        cacheBytesMax: 1,
        appendBytesMax: 1,
        inflight: { countMax: 1, bytesMax: 1 },
        uncommittedBytesMax: 4 * kibibyte,
        promotionLagMax: 0,
        readCountMax: 2,
      }),
      commitLog: some({
        writeBytesMax: 1,
        writeBytesMin: 0,
        syncBytes: 1,
        unwrittenBytesMax: 1,
        openFilesMax: 1,
      }),
    },
  };
}

function planLink(random: SeededRandom, isBad: boolean, electionTimeoutMs: number): LinkFaults {
  const delayMsMin = random.pick([0.05, 0.5, 5]);
  return {
    lossRate: isBad ? random.pick([0, 0.01, 0.1, 0.3]) : 0,
    duplicateRate: isBad ? random.pick([0, 0.05, 0.5]) : 0,
    delayMsMin,
    delayMsMax: delayMsMin * random.pick([1.1, 3, 10]),
    longDelayRate: isBad ? random.pick([0, 0.002, 0.02]) : 0,
    longDelayMs: electionTimeoutMs * random.pick([1, 5, 20]),
    reorders: isBad && random.chance(0.5),
  };
}

function planOptions(random: SeededRandom, electionTimeoutMs: number): PlannedOptions {
  return {
    ...nodeOptions({}, "simulated"),
    dataDir: "simulated",
    voters: 9,
    followerWrites: random.pick(["redirect", "forward"]),
    electionTimeoutMs,
    heartbeatMs: electionTimeoutMs / 10,
    requestTimeoutMs: random.pick([1000, 5000]),
    maxRecordBytes: 4 * kibibyte,
    segmentBytes: kibibyte * random.pick([1, 4, 32]),
    raftLogFileBytes: kibibyte * random.pick([8, 16, 64]),
    raftLogKeepBytes: random.pick([0, 8 * kibibyte, 64 * kibibyte]),
    checkpointBytes: kibibyte * random.pick([1, 4, 16, 64]),
    tailCacheBytes: kibibyte * random.pick([1, 8, 64]),
    pendingBytesMax: 64 * kibibyte,
    diskFreeBytesMin: 64 * kibibyte,
    compress: false,
    compressBytesPerSecond: 64 * kibibyte,
    scrubBytesPerSecond: 0,
    scrubRestMs: 1000,
    repairBytesPerSecond: kibibyte,
    snapshotBytesPerSecond: Infinity,
    httpConnectionsMax: 1,
    streamsMax: 1,
    logLevel: "silent",
  };
}

/** In half of the seeds, about half of the nodes run with `--compress`. */
export function compresses(seed: number, nodeName: string): boolean {
  const isMixed = new SeededRandom(seed, "compression").chance(0.5);
  return isMixed && new SeededRandom(seed, `compression ${nodeName}`).chance(0.5);
}
