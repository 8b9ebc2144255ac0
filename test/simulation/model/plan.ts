/**
 * The part of a seed's plan that covers the model: the programs, the logs and cursors that they
 * share, and limits that are so small that a short run reaches them.
 */
import type { NodeLimits } from "../../../src/agent/node-core.ts";
import type { LogSettings } from "../../../src/common/api/log-description.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { FaultClass, Plan } from "../plan.ts";
import type { AtomicPlan } from "./atomic/plan.ts";
import type { CarelessPlan } from "./careless/plan.ts";
import type { GroupPlan } from "./groups/plan.ts";
import type { KafkaPlan } from "./kafka/plan.ts";
import type { QueuePlan } from "./queues/plan.ts";
import type { RemovalPlan } from "./removal/plan.ts";
import type { SchedulePlan } from "./schedules/plan.ts";

export interface ModelPlan {
  /** The hosts of the programs. */
  readonly programs: readonly string[];
  /** Those that seldom act, so that what they know of the cluster gets old. */
  readonly sleepers: readonly string[];
  /** Share of the programs that use `HttpClient`. */
  readonly httpRate: number;
  /** Time between two waves of actions. */
  readonly waveMs: number;
  /** Maximum number of actions that a program starts in a wave. */
  readonly waveActionsMax: number;
  readonly logNames: readonly string[];
  readonly cursorNames: readonly string[];
  /** Share of the changes of a log that make it trim its records. */
  readonly retentionRate: number;
  /** What such a change may set. */
  readonly retentions: readonly LogSettings[];
  /** Share of the calls of `client.log` with the option `create`. */
  readonly createRate: number;
  /** Share of the loops with a cursor that claim it, as they do by default. */
  readonly exclusiveRate: number;
  /** Whether all nodes restart before only a quorum heals. */
  readonly restartsQuorum: boolean;
  readonly limits: Pick<NodeLimits, "producers" | "cursorsMax">;
  /** Whether programs make many calls without awaiting them (pipelines.ts). */
  readonly hasPipelines?: true;
  /** Whether programs trim logs (trims.ts). */
  readonly hasTrims?: true;
  /** The family decides which of these a run has. None has both queues and Kafka. */
  readonly queues?: QueuePlan;
  readonly kafka?: KafkaPlan;
  readonly schedules?: SchedulePlan;
  readonly removal?: RemovalPlan;
  readonly atomic?: AtomicPlan;
  /** A run with careless programs has no other feature. */
  readonly careless?: CarelessPlan;
  /** If given, transactions over these keys replace the careless programs. */
  readonly transactionKeys?: readonly string[];
  /** A run with a shared cursor has no other feature either. */
  readonly group?: GroupPlan;
}

/** Turns a plan into one for the model, which has no other clients. */
export function modelPlan(plan: Plan, nodeCount: number | undefined): Plan {
  const random = new SeededRandom(plan.seed, "model");
  const httpRate = new SeededRandom(plan.seed, "http").pick([0, 0, 0.5, 1]);
  const model = { ...planPrograms(random), httpRate };
  // The seeds in seeds.test.ts need these draws to keep their plans.
  if (!random.chance(0.2)) random.next();
  const own: readonly FaultClass[] = ["silent-connections", "stale-leaders"];
  const electionTimeoutMs = random.pick([300, 500]);
  const { options, limits, link } = plan;
  return {
    ...plan,
    model,
    nodeCount: nodeCount ?? random.pick([3, 3, 3, 3, 3, 3, 3, 3, 4, 5]),
    // With fewer classes, the cluster works for long enough to combine its features.
    faults: new Set([
      ...[...plan.faults].filter(() => random.chance(0.5)),
      ...own.filter(() => random.chance(0.7)),
    ]),
    faultMeanMs: random.pick([400, 800, 1500]),
    link: { ...link, lossRate: Math.min(link.lossRate, 0.03), gridMs: random.pick([0, 2, 5, 10]) },
    healsQuorumFirst: random.chance(0.6),
    clients: {
      ...plan.clients,
      writers: 0,
      readers: 0,
      copiesRate: 0,
      timeoutMs: random.pick([300, 600, 1200]),
    },
    programs: [],
    options: {
      ...options,
      electionTimeoutMs,
      heartbeatMs: electionTimeoutMs / 4,
      retentionBytes: 0,
      retentionMs: 0,
      segmentBytes: random.pick([256, 1024, 4096]),
      checkpointBytes: Math.max(options.checkpointBytes, 1024),
      pendingBytesMax: random.pick([1024, 65_536, 65_536]),
      logsMax: random.pick([1, 2, 1000, 1000]),
    },
    limits: {
      ...limits,
      ...model.limits,
      replica: { ...limits.replica, recentKeysMax: random.pick([3, 8, 1000]) },
      retentionLookMs: random.pick([150, 400]),
      claimMs: random.pick([300, 1500, 30_000]),
    },
  };
}

function planPrograms(random: SeededRandom): Omit<ModelPlan, "httpRate"> {
  const producers = { named: random.pick([1, 3, 100]), clients: random.pick([1, 2, 6]), keys: 1 };
  const sleepers = ["s1", "s2", "s3"];
  return {
    programs: [...["p1", "p2", "p3"].slice(0, random.integer(2, 3)), ...sleepers],
    sleepers,
    ...random.pick([
      { waveMs: 60, waveActionsMax: 3 },
      { waveMs: 150, waveActionsMax: 8 },
      { waveMs: 300, waveActionsMax: 16 },
    ]),
    logNames: random.pick([["a"], ["a"], ["a", "default"], ["a", "b"], ["a", "b", "default"]]),
    cursorNames: random.pick([["all"], ["some"], ["all", "some"]]),
    retentionRate: random.pick([0, 0.6, 1]),
    retentions: [{ retentionBytes: 200 }, { retentionMs: 100 }, { retentionMs: 600 }],
    createRate: random.pick([0, 0, 0.1]),
    exclusiveRate: random.pick([0.3, 0.7, 1]),
    restartsQuorum: random.chance(0.4),
    limits: {
      ...(random.chance(0.6) ? { producers } : {}),
      ...(random.chance(0.25) ? { cursorsMax: random.integer(1, 2) } : {}),
    },
  };
}
