/** The model's view of strict order. runs.ts, job-history.ts and progress.ts check its rules. */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";
import type { TrueRecord } from "../ledger.ts";
import type { TrueQueue } from "./queue-ledger.ts";

/** Gives a plan's queues strict order. */
export function withStrictOrder(plan: Plan): Plan {
  const { model } = plan;
  if (model?.queues === undefined) return plan;
  const random = new SeededRandom(plan.seed, "strict order");
  const strict = { order: "strict", only: "all", attempts: random.pick([1, 2, 3]) } as const;
  const queues = {
    ...model.queues,
    settings: { ...model.queues.settings, ...strict },
    failureRate: random.pick([0.2, 0.5]),
  };
  return { ...plan, model: { ...model, queues } };
}

export function isAlwaysStrict({ settings }: TrueQueue): boolean {
  return settings.every(({ order }) => order === "strict");
}

export function earlierOfKey({ log, offset, key }: TrueRecord): TrueRecord[] {
  return log.records.slice(0, offset).filter((other) => key !== undefined && other.key === key);
}

/** An earlier job of the record's key that has been dead from before a step until now. */
export function deadBefore(
  queue: TrueQueue,
  record: TrueRecord,
  since = Infinity,
): number | undefined {
  return earlierOfKey(record).find(({ offset }) => {
    const last = queue.eventsOf(offset).at(-1);
    return last?.parked?.state === "dead" && last.at < since;
  })?.offset;
}

/** True if an erasure of the record had begun before a step. */
export function isErased({ log }: TrueQueue, { offset, key }: TrueRecord, before: number): boolean {
  return log.records
    .slice(offset + 1)
    .some((other) => other.kind === "erasure" && other.key === key && other.at < before);
}
