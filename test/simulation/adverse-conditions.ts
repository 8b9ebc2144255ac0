/**
 * The adverse conditions that a seed chooses: wall clocks that are wrong (wall-clocks.ts), requests
 * that arrive seconds late (late-requests.ts), and one key that has most of the jobs.
 */
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { Plan } from "./plan.ts";

export interface AdverseConditions {
  /** Mean time between two jumps of wall clocks; Infinity if they never jump. */
  readonly jumpMeanMs: number;
  /** Whether a minority of the nodes has a wall clock that stays wrong. */
  readonly hasWrongClocks: boolean;
  /** Whether all nodes then stop at once, and some with right clocks come back late. */
  readonly hasBlackouts?: boolean;
  /** How long nothing happens after the faults, so that nodes have wrong clocks for a long time. */
  readonly idleMs: number;
  /** Shares of the changes of settings, and of all other requests, that arrive late. */
  readonly lateRates: { readonly settings: number; readonly others: number };
  /** Share of the jobs that have the busy key. */
  readonly busyRate: number;
}

/** Adds a bad day to a plan of the model. */
export function withAdverseConditions(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "bad day");
  const badDay = {
    jumpMeanMs: random.pick([Infinity, 500, 1500]),
    hasWrongClocks: random.chance(0.3),
    // A minute costs almost as many steps as the rest of a run.
    idleMs: random.chance(0.05) ? 65_000 : 0,
    lateRates: {
      settings: random.pick([0, 0.15, 0.3]),
      others: random.pick([0, 0, 0.01, 0.05]),
    },
    busyRate: random.pick([0.3, 0.7, 0.9]),
  };
  // Nothing about time is promised once clocks run at the wrong speed.
  const faults = new Set([...plan.faults].filter((kind) => kind !== "clocks"));
  // Only a wrong clock can reach these times.
  const long = [{ retentionMs: 20_000 }, { retentionMs: 3_600_000 }];
  const model = { ...plan.model, retentions: random.pick([plan.model.retentions, long]) };
  return { ...plan, faults, model, badDay };
}

/** Adds blackouts to a bad day. No clock jumps, because that would mislead the nodes that start. */
export function withBlackouts(plan: Plan): Plan {
  if (plan.badDay === undefined) return plan;
  const clocks = { jumpMeanMs: Infinity, hasWrongClocks: true, hasBlackouts: true };
  return { ...plan, badDay: { ...plan.badDay, ...clocks } };
}
