/** The part of a seed's plan that covers a shared cursor. Such a run has no other feature. */
import { SeededRandom } from "../../../../src/testing/seeded-random.js";
import type { Plan } from "../../plan.js";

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
}

export function withGroup(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "group");
  const group = {
    hasOutput: random.chance(0.7),
    keyCount: random.pick([1, 4, 12, 40]),
    isMoved: random.chance(0.35),
    retentionMs: random.pick([0, 0, 0, 600]),
    mishapRate: random.pick([0, 0.2, 0.4]),
  };
  const { cursorsMax: _cursorsMax, producers: _producers, ...limits } = plan.limits;
  const programs = ["p1", "p2", "p3", "p4"].slice(0, random.integer(2, 4));
  const waves = { waveMs: random.pick([60, 150]), waveActionsMax: 2 };
  return {
    ...plan,
    limits: { ...limits, claimMs: 30_000 },
    options: { ...plan.options, logsMax: 1000, pendingBytesMax: 65_536 },
    model: { ...plan.model, ...waves, group, programs, sleepers: [], limits: {}, logNames: ["a"] },
  };
}
