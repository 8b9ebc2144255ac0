/** The part of a seed's plan that covers schedules. */
import type { ScheduleRule } from "../../../../src/common/api/queues/schedules.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";

/** A rule whose planned times are evenly spaced, so that the checks need no calendar. */
export interface EvenRule {
  readonly rule: ScheduleRule;
  readonly periodMs: number;
}

export interface SchedulePlan {
  readonly names: readonly string[];
  /** Programs mostly declare the first one. */
  readonly rules: readonly [EvenRule, ...EvenRule[]];
  /** Share of the declarations that have any rule and any record. */
  readonly changeRate: number;
}

const every = (everyMs: number): EvenRule => ({ rule: { everyMs }, periodMs: everyMs });
const cron = (seconds: number, timeZone?: string): EvenRule => ({
  rule: { cron: `*/${seconds} * * * * *`, timeZone },
  periodMs: seconds * 1000,
});

/** Adds schedules to a plan of the model. */
export function withSchedules(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "schedules");
  // An idle minute would have hundreds of runs.
  const all =
    (plan.badDay?.idleMs ?? 0) > 0
      ? [every(4000), cron(5)]
      : [every(150), every(300), every(300), every(700), cron(1), cron(2, "Asia/Kathmandu")];
  const schedules: SchedulePlan = {
    names: random.pick([["tick"], ["tick"], ["tick", "tock"]]),
    rules: [random.pick(all), random.pick(all), random.pick(all)],
    changeRate: random.pick([0, 0.1, 0.4]),
  };
  return { ...plan, model: { ...plan.model, schedules } };
}
