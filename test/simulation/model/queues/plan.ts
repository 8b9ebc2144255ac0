/** The part of a seed's plan that covers queues. */
import type { QueueSettings } from "../../../../src/common/api/queues/queues.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";

export interface QueuePlan {
  readonly names: readonly string[];
  /** Those of a new queue. */
  readonly settings: Omit<QueueSettings, "paused" | "results">;
  /** Whether operators change the order of a queue. */
  readonly reorders: boolean;
  /** Share of the appends of jobs that have a delay. */
  readonly delayRate: number;
  /** Shares of the handlers that may outlast a lease, that fail, and that append a result. */
  readonly slowRate: number;
  readonly failureRate: number;
  readonly resultRate: number;
  /**
   * The limits and the values of `only` that operators may set. Only if this is defined do they
   * look up jobs, and cancel them in any state.
   */
  readonly controls?: readonly Partial<QueueSettings>[];
  /** Whether workers die with their leader, and programs look at queues without options. */
  readonly hasCrashes?: boolean;
  /** Whether jobs have ids, priorities, their own attempts, and results that handlers return. */
  readonly hasJobOptions?: boolean;
  readonly hasEvents?: boolean;
  /** Whether operators rewind queues. */
  readonly rewinds?: boolean;
  /** Share of the handlers that add a successor with their job's key. Operators then stop some. */
  readonly chainRate?: number;
  /** How many dead jobs each queue has before the programs start. */
  readonly oldDeadCount?: number;
}

/** Adds queues to a plan of the model. */
export function withQueues(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "queues");
  const queues: QueuePlan = {
    names: random.pick([["q"], ["q"], ["q", "r"]]),
    settings: {
      attempts: random.pick([1, 2, 3, 8]),
      backoffMs: random.pick([0, 30, 300]),
      backoffMsMax: random.pick([100, 1000]),
      leaseMs: random.pick([150, 400, 1000, 3000]),
      deadMs: random.pick([300, 86_400_000, 0]),
      order: random.chance(0.8) ? "key" : "none",
    },
    reorders: random.chance(0.15),
    delayRate: random.pick([0, 0.15, 0.5]),
    slowRate: random.pick([0.02, 0.1, 0.3]),
    failureRate: random.pick([0.05, 0.2, 0.5]),
    resultRate: random.pick([0, 0.2, 0.6]),
  };
  const limits = {
    aheadMax: random.pick([1, 3, 8, 1000]),
    parkedMax: random.pick([2, 8, 1000, 1000]),
  };
  // Leases and delays take time, so programs do less at once.
  const waves = random.pick([
    { waveMs: 100, waveActionsMax: 2 },
    { waveMs: 300, waveActionsMax: 4 },
  ]);
  return {
    ...plan,
    model: { ...plan.model, ...waves, queues },
    limits: { ...plan.limits, queues: limits },
  };
}

/** Adds limits, `only: "newest"` and the calls for single jobs to a plan with queues. */
export function withControls(plan: Plan): Plan {
  const { model } = plan;
  if (model?.queues === undefined) return plan;
  const random = new SeededRandom(plan.seed, "controls");
  const anyActive = (): Partial<QueueSettings> => ({ activeMax: random.pick([0, 0, 1, 2, 3]) });
  const anyStarts = (): Partial<QueueSettings> => ({
    startsMax: random.pick([0, 0, 2, 4, 12]),
    startsPerMs: random.pick([200, 1000, 2500]),
  });
  const anyOnly = (): Partial<QueueSettings> => ({ only: random.pick(["all", "all", "newest"]) });
  const settings = { ...model.queues.settings, ...anyActive(), ...anyStarts(), ...anyOnly() };
  const controls = [anyActive, anyActive, anyStarts, anyStarts, anyOnly, anyOnly].map((any) =>
    any(),
  );
  return { ...plan, model: { ...model, queues: { ...model.queues, settings, controls } } };
}

/** Adds workers that die with their leader. A term must outlast a lease for anybody to notice. */
export function withCrashes(plan: Plan): Plan {
  const { model } = plan;
  if (model?.queues === undefined) return plan;
  const attempts = new SeededRandom(plan.seed, "crashes").pick([1, 2, 2, 3]);
  const quick = { attempts, leaseMs: 300, backoffMs: 30, startsMax: 0, only: "all" } as const;
  const settings = { ...model.queues.settings, ...quick };
  // With few calls, a run lasts for many terms.
  const few = { programs: ["p1"], logNames: ["a"], waveMs: 300, waveActionsMax: 4 };
  const queues = { ...model.queues, names: ["q", "r"], settings, hasCrashes: true };
  return {
    ...plan,
    faults: new Set(plan.nodeCount === 1 ? ["kills"] : ["kills", "transfers"]),
    faultMeanMs: 1000,
    model: { ...model, ...few, queues },
  };
}

/** Makes jobs outlast their leader's term, while further jobs wait because of `activeMax`. */
export function withLongJobs(plan: Plan): Plan {
  const { model } = plan;
  if (model?.queues === undefined) return plan;
  const activeMax = new SeededRandom(plan.seed, "long jobs").pick([1, 2, 3]);
  const settings = { ...model.queues.settings, activeMax, leaseMs: 1000 };
  const queues = { ...model.queues, names: ["q"], settings, slowRate: 0.8 };
  // With few calls, a run lasts for many terms.
  const few = { logNames: ["a"], waveMs: 300, waveActionsMax: 3 };
  return {
    ...plan,
    faults: new Set(["transfers"]),
    faultMeanMs: 700,
    model: { ...model, ...few, queues },
  };
}

/** Adds the options of single jobs to a plan with queues. */
export function withJobOptions(plan: Plan): Plan {
  const { model, limits } = plan;
  if (model?.queues === undefined || limits.queues === undefined) return plan;
  const random = new SeededRandom(plan.seed, "job options");
  const settings = { ...model.queues.settings, priorities: random.chance(0.85) };
  return {
    ...plan,
    model: { ...model, queues: { ...model.queues, settings, hasJobOptions: true } },
    limits: { ...limits, queues: { ...limits.queues, pagesMax: random.pick([1, 3, 1000, 1000]) } },
  };
}

/** Adds events to a plan with queues. Each log has another one for them. */
export function withEvents(plan: Plan): Plan {
  const { model, options } = plan;
  if (model?.queues === undefined) return plan;
  return {
    ...plan,
    options: { ...options, logsMax: 2 * options.logsMax + 2 * model.logNames.length },
    model: { ...model, queues: { ...model.queues, hasEvents: true } },
  };
}

export function eventLogOf(jobsLog: string): string {
  return `${jobsLog}-events`;
}

export function isEventLog({ name }: { readonly name: string }): boolean {
  return name.endsWith(eventLogOf(""));
}
