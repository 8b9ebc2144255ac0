/** The part of a seed's plan that covers the restores and recoveries of its cluster. */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { spoilingClasses } from "../plan.ts";
import type { Plan } from "../plan.ts";

/** A restore from a backup file or from the bucket, or a recovery from one node's disk. */
export type RecoveryMethod = "file" | "bucket" | "recovery";

/** Lets a plan of the model lose its cluster once or twice. */
export function withDisasterRecoveries(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "successions");
  const hasBackup = plan.bucket !== undefined && plan.options.backupKeepMs > 0;
  const anyWay = (): RecoveryMethod =>
    hasBackup && random.chance(0.6) ? "bucket" : random.pick(["file", "recovery"] as const);
  const successions = Array.from({ length: random.pick([1, 1, 1, 2]) }, anyWay);
  const faults = new Set(plan.faults).add("kills");
  // A new cluster comes from a single copy, which has to be intact.
  for (const kind of spoilingClasses) faults.delete(kind);
  const bucket = plan.bucket && { ...plan.bucket, spoilRate: 0, hasTwin: false };
  const whole = { ...plan, successions, faults, flipsBits: false, ...(bucket && { bucket }) };
  if (plan.model === undefined || !successions.includes("recovery")) return whole;
  // A recovery replays entries with the released limits for producers, which no option changes.
  const { producers: _ofModel, ...modelLimits } = plan.model.limits;
  const { producers: _ofNodes, ...limits } = plan.limits;
  return { ...whole, limits, model: { ...plan.model, limits: modelLimits } };
}
