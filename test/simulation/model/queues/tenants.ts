/** The model's view of tenants. runs.ts, grants.ts and job-options.ts check their rules with it. */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";
import type { TrueRecord } from "../ledger.ts";
import type { Grant } from "./grant-ledger.ts";
import type { TrueQueue } from "./queue-ledger.ts";

/**
 * Adds tenants to a plan with queues. With the separator "a", the keys a1 and a2 share a tenant.
 * If operators change settings in this plan, they change these too.
 */
export function withTenants(plan: Plan): Plan {
  const { model } = plan;
  if (model?.queues === undefined) return plan;
  const random = new SeededRandom(plan.seed, "tenants");
  const anyLimits = () => ({
    tenantSeparator: random.pick(["a", "a", "a", "1", "ck"]),
    tenantActiveMax: random.pick([0, 1, 1, 2]),
    tenantIntervalMs: random.pick([0, 0, 40, 400]),
  });
  const off = { tenantSeparator: null, tenantActiveMax: 0, tenantIntervalMs: 0 };
  const settings = { ...model.queues.settings, ...anyLimits() };
  const { controls } = model.queues;
  const changes = controls && { controls: [...controls, anyLimits(), anyLimits(), off] };
  return { ...plan, model: { ...model, queues: { ...model.queues, settings, ...changes } } };
}

/** The tenant of a job, by the settings of a grant. Undefined for a job without a key. */
export function tenantIn({ limits }: Grant, job: TrueRecord | undefined): string | undefined {
  return job?.key?.split(limits.tenantSeparator ?? "\0")[0];
}

/** True if a leader may be unable to read a job's tenant, because its record is gone. */
export function isGone({ log }: TrueQueue, { offset }: TrueRecord): boolean {
  return offset < log.startOffset || log.records[offset]?.removed !== undefined;
}
