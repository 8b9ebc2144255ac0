/** The part of a seed's plan that covers a shared cursor. Such a run has no other feature. */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";

export interface GroupPlan {
  /** True if consumers finish their records with `after`, and false for `commit()`. */
  readonly hasOutput: boolean;
  readonly keyCount: number;
  /** Whether an operator rewinds the group, and skips records. */
  readonly isMoved: boolean;
  /** 0 keeps all input. */
  readonly retentionMs: number;
  /** The share of the consumers that freeze or crash. */
  readonly mishapRate: number;
  /** Set if the run ends with a rolling deploy (deploy.ts). */
  readonly deploy?: DeployPlan;
}

export interface DeployPlan {
  /** The duration of the longest batch. */
  readonly batchMs: number;
  readonly waitMs: number;
  /** How many consumers are replaced. One more stays. */
  readonly consumerCount: number;
  /** Whether a consumer hangs afterwards. */
  readonly hasHang: boolean;
}

/** "A few batches": for how many a record may wait. */
export const batchesMax = 6;
/** What the messages, the leader's checks and a lagging consumer's last records may add. */
export const slackMs = 10_000;

/** How much time a run gets for its deploy. */
export function deployMsOf({ deploy }: Pick<GroupPlan, "deploy"> = {}): number {
  return deploy === undefined ? 0 : 60 * (deploy.batchMs + deploy.waitMs) + 5 * slackMs;
}

function planDeploy(random: SeededRandom): DeployPlan {
  return {
    batchMs: Math.round(10 * 6000 ** random.between(0, 1)),
    waitMs: random.pick([0, 0, 0, 50, 2000, 30_000]),
    consumerCount: random.integer(1, 4),
    hasHang: random.chance(0.3),
  };
}

export function withGroup(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "group");
  const faulty = {
    hasOutput: random.chance(0.7),
    keyCount: random.pick([1, 4, 12, 40]),
    isMoved: random.chance(0.35),
    retentionMs: random.pick([0, 0, 0, 600]),
    mishapRate: random.pick([0, 0.2, 0.4]),
  };
  const { cursorsMax: _cursorsMax, producers: _producers, ...limits } = plan.limits;
  const programs = ["p1", "p2", "p3", "p4"].slice(0, random.integer(2, 4));
  const waves = { waveMs: random.pick([60, 150]), waveActionsMax: 2 };
  const hasDeploy = !faulty.isMoved && faulty.retentionMs === 0 && random.chance(0.7);
  const group = hasDeploy ? { ...faulty, deploy: planDeploy(random) } : faulty;
  // A consumer that gets no stream would wait for as long as the others have theirs.
  const streams = hasDeploy && { streamsMax: 100, httpConnectionsMax: 200 };
  return {
    ...plan,
    limits: { ...limits, claimMs: 30_000 },
    options: { ...plan.options, logsMax: 1000, pendingBytesMax: 65_536, ...streams },
    model: { ...plan.model, ...waves, group, programs, sleepers: [], limits: {}, logNames: ["a"] },
  };
}
