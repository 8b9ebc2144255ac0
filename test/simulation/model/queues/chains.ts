/**
 * Chains of jobs, in which each step adds the next one with `after: job`. Once a cancellation in any
 * state or an erasure has returned, the jobs that it selects are gone, and so are their successors.
 */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import { isNoJob } from "./queue-ledger.ts";
import type { TrueQueue } from "./queue-ledger.ts";
import type { Run, Runs } from "./runs.ts";

/** Lets handlers add successors, and operators stop them, in some of the seeds with queues. */
export function withChains(plan: Plan): Plan {
  const { model } = plan;
  const random = new SeededRandom(plan.seed, "chains");
  if (model?.queues === undefined || !random.chance(0.3)) return plan;
  const queues = { ...model.queues, chainRate: random.pick([0.4, 0.8]) };
  return { ...plan, model: { ...model, queues } };
}

/** Without any field, it selects all jobs. */
export interface Selection {
  readonly offsets?: readonly number[] | undefined;
  readonly key?: string | undefined;
  readonly keyPrefix?: string | undefined;
}

export function selects({ offsets, key, keyPrefix }: Selection, record: TrueRecord): boolean {
  return (
    offsets?.includes(record.offset) !== false &&
    (key ?? record.key) === record.key &&
    (keyPrefix === undefined || record.key?.startsWith(keyPrefix) === true)
  );
}

/** A cancellation, or an erasure, which is for all queues of its log. */
interface Stop extends Selection {
  readonly handle: Handle;
  readonly name?: string;
  readonly call: Call;
}

export class Chains {
  readonly #scene: Scene;
  readonly #runs: Runs;
  readonly #watchers = new Set<(run: Run) => void>();

  constructor(scene: Scene, runs: Runs) {
    this.#scene = scene;
    this.#runs = runs;
  }

  /** Call this shortly before a handler adds its successor. */
  announce(run: Run): void {
    for (const watch of this.#watchers) watch(run);
  }

  /** Waits for such a step, for at most a second. */
  async nextStep(program: Program): Promise<Run | undefined> {
    const { promise, resolve } = Promise.withResolvers<Run>();
    this.#watchers.add(resolve);
    const run = await Promise.race([promise, program.pause(1000).then(() => undefined)]);
    this.#watchers.delete(resolve);
    return run;
  }

  /** A job and its predecessors in a queue, newest first, for as long as they are selected. */
  lineOf(queue: TrueQueue, record: TrueRecord, selection: Selection): TrueRecord[] {
    if (!selects(selection, record)) return [];
    const run = this.#runs.all.find(
      ({ queue: { id }, result }) => id === queue.id && result?.records[0]?.value === record.value,
    );
    const isChained = run !== undefined && run.record.log === record.log;
    return [record, ...(isChained ? this.lineOf(queue, run.record, selection) : [])];
  }

  /** grants.ts checks that a job that is gone gets no lease. */
  judgeStop(stop: Stop): void {
    const { ledger, world } = this.#scene;
    const { handle, name, call } = stop;
    const { answer, beganAt, endedAt } = call;
    if (answer === undefined) return;
    const queues = [...ledger.queues.all.values()].filter(
      (queue) =>
        queue.name === (name ?? queue.name) &&
        handle.mayUse(queue.log) &&
        queue.createdAt <= endedAt &&
        endedAt < Math.min(queue.deletedAt, queue.log.deletedAt),
    );
    for (const queue of queues) {
      for (const record of queue.log.records.slice(queue.from)) {
        if (record.at > endedAt || isNoJob(record, endedAt)) continue;
        const first = this.lineOf(queue, record, stop).find(({ at }) => at < beganAt);
        // A rewind during the call may have asked for either job again.
        const homes = [first, record].map((one) => one && queue.homeOf(one.offset));
        if (first === undefined || (homes[0]?.createdAt ?? 0) >= beganAt) continue;
        if (homes[1] !== homes[0] && (homes[1]?.createdAt ?? 0) >= record.at) continue;
        if (first !== record) world.count("successors-stopped");
        if (queue.eventsOf(record.offset).some(({ parked, at }) => !parked && at <= endedAt))
          continue;
        const what = `${name === undefined ? "erasure" : "cancellation"} of steps ${beganAt} to ${endedAt}`;
        const job = `job ${record.offset} of ${String(queue)}`;
        const origin = first === record ? "" : `, which follows job ${first.offset},`;
        world.violate("job-cancelled", `${job}${origin} outlasts the ${what}`);
      }
    }
  }
}
