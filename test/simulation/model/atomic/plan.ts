/** The part of a seed's plan that covers atomic appends. */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";

export interface AtomicPlan {
  /** The accounts in each of the bank's logs. Fewer have more conflicts. */
  readonly keys: readonly string[];
  /** Share of the other features' conditional appends that get a second part. */
  readonly pairRate: number;
}

/** Adds atomic appends to a plan of the model. */
export function withAtomic(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "atomic");
  const atomic = {
    keys: random.pick([["x"], ["x", "y"], ["x", "y", "z", "w"]]),
    pairRate: random.pick([0, 0.3, 0.8]),
  };
  return { ...plan, options: { ...plan.options, logsMax: 1000 }, model: { ...plan.model, atomic } };
}
