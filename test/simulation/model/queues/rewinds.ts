/**
 * Rewinds, in both directions. A call explains each one, and where it starts. The jobs from there on
 * are new. The earlier ones stay as they are, unless the call skips those that are waiting or active.
 */
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";
import { mayActAt } from "../call.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import type { Answers } from "./answers.ts";
import type { JobEvent, TrueQueue } from "./queue-ledger.ts";
import type { Runs } from "./runs.ts";
import { earlierOfKey } from "./strict.ts";
import type { WorkerParts } from "./workers.ts";

/** Lets operators rewind queues, in a share of the seeds with queues. */
export function withRewinds(plan: Plan, rate: number): Plan {
  const { model } = plan;
  if (model?.queues === undefined || !new SeededRandom(plan.seed, "rewinds").chance(rate))
    return plan;
  return { ...plan, model: { ...model, queues: { ...model.queues, rewinds: true } } };
}

interface Rewind {
  readonly handle: Handle;
  readonly name: string;
  readonly from: "earliest" | "latest" | number | Date;
  readonly skips: boolean;
  /** Where the log started when the call began. */
  readonly startOffset: number;
  readonly call: Call;
}

export class Rewinds {
  readonly #scene: Scene;
  readonly #runs: Runs;
  readonly #answers: Answers;
  readonly #calls: Rewind[] = [];

  constructor(scene: Scene, runs: Runs, answers: Answers) {
    this.#scene = scene;
    this.#runs = runs;
    this.#answers = answers;
  }

  /** @param offset Near a job that runs or is new. */
  async rewind(program: Program, place: Pick<WorkerParts, "handle" | "queue">, offset: number) {
    const { ledger } = this.#scene;
    const { random } = program;
    const { handle, queue } = place;
    const { records = [], startOffset = 0 } = handle.likelyLog ?? {};
    const time = new Date(Math.floor(ledger.wallMs - random.between(0, 1000)));
    const after = Math.min(offset + 1, records.length);
    const from = random.pick(["earliest", "latest", -3, time, offset, after, after] as const);
    const options = random.chance(0.25) ? { skip: true } : {};
    const what = `rewind to ${JSON.stringify([from, options])} of ${queue.name} through ${String(handle)}`;
    const call = program.begin(what, queue.rewind(from, options));
    const skips = from === "latest" || options.skip === true;
    this.#calls.push({ handle, name: queue.name, from, skips, startOffset, call });
    await call.ended;
    if (call.answer === undefined) return;
    const now = ledger.queues.all.get(call.answer.value.id);
    if (now?.before === undefined || now.createdAt < call.beganAt)
      return this.#scene.world.violate("lost", `the ${what} has rewound nothing`);
    if (now.before.createdAt < call.beganAt)
      this.#answers.checkCounts(handle, call.answer.value, now.createdAt + 1);
  }

  judge(): void {
    const { ledger, world } = this.#scene;
    for (const queue of ledger.queues.all.values()) {
      const { log, name, rewound, createdAt } = queue;
      if (rewound === undefined) continue;
      const calls = this.#calls.filter(
        (one) =>
          one.name === name &&
          one.handle.mayUse(log) &&
          mayActAt(one.call, createdAt) &&
          mayStartAt(one, { log, offset: rewound.from, at: createdAt }),
      );
      const faults = calls.map(({ skips }) => this.#faultOf(queue, skips));
      if (faults.includes(undefined)) continue;
      const what = `the rewind to ${rewound.from} at step ${createdAt}, which made ${String(queue)},`;
      world.violate("unasked", `${what} ${faults[0] ?? "has no call that explains it"}`);
    }
  }

  /** Compares what a rewind has done to each job with what a call asks for. */
  #faultOf(queue: TrueQueue, skips: boolean): string | undefined {
    const { world } = this.#scene;
    const { from = 0 } = queue.rewound ?? {};
    let keptCount = 0;
    for (const record of queue.log.records.slice(queue.from)) {
      const { offset } = record;
      const isChanged = queue
        .eventsOf(offset)
        .some(({ cause, rewinds }) => cause === "rewind" && rewinds === queue.rewinds);
      const state = offset < from ? this.#stateBefore(queue, record) : "new";
      const isOpen = skips && state === "perhaps waiting";
      if (!isOpen && isChanged !== (skips && state === "waiting"))
        return `${isChanged ? "takes away" : "leaves"} job ${offset}, which is ${state}`;
      if (state === "waiting") keptCount += 1;
    }
    world.count("queues-rewound");
    world.count(`waiting jobs ${skips ? "skipped" : "kept"} by rewinds`, keptCount);
    return undefined;
  }

  /** `waiting` includes active jobs. */
  #stateBefore(queue: TrueQueue, record: TrueRecord): string {
    const { atMs = 0 } = queue.rewound ?? {};
    const lastOf = (offset: number): JobEvent | undefined =>
      queue.eventsOf(offset).findLast(({ rewinds = 0 }) => rewinds < (queue.rewinds ?? 0));
    const last = lastOf(record.offset);
    if (last === undefined) {
      const dueMs = this.#runs.dueMs(record);
      if (dueMs <= atMs) return "waiting";
      const { areTrusted, slackMs } = this.#scene.world.wallClocks;
      return areTrusted && dueMs > atMs + slackMs && !record.removed
        ? "delayed"
        : "perhaps waiting";
    }
    if (last.parked === undefined) return "finished";
    const { state, atMs: dueMs, after = -1 } = last.parked;
    if (state === "dead") return state;
    const isStrict = queue.settingsAt(queue.createdAt).order === "strict";
    const dead = earlierOfKey(record).filter(
      ({ offset }) => lastOf(offset)?.parked?.state === "dead",
    );
    // A released job shows as waiting until the leader has put it behind its key's next dead job.
    if (isStrict && state === "behind" && dead.length > 0)
      return dead.some(({ offset }) => offset === after) ? "blocked" : "perhaps waiting";
    return (state === "delayed" || state === "retry") && dueMs > atMs ? "delayed" : "waiting";
  }
}

/** True if a call's `from` can mean an offset. A trim during the call may have moved it up. */
function mayStartAt(
  { from, startOffset, call }: Rewind,
  { log, offset, at }: { readonly log: TrueLog; readonly offset: number; readonly at: number },
): boolean {
  const endAt = (step: number): number => log.records.filter((one) => one.at < step).length;
  const isStart = offset === 0 || log.trims.some((trim) => trim.startOffset === offset);
  if (from === "earliest" || from === 0) return isStart;
  if (from instanceof Date) {
    const isOld = ({ timestampMs, removed }: TrueRecord): boolean =>
      timestampMs < from.getTime() || removed !== undefined;
    const [last, first] = [log.records[offset - 1], log.records[offset]];
    if (first !== undefined && first.at < call.beganAt && !first.removed && isOld(first))
      return false;
    return isStart || last === undefined || isOld(last);
  }
  if (from !== "latest" && from > 0)
    return from >= startOffset && (offset === from || (isStart && offset > from));
  const back = from === "latest" ? 0 : from;
  return endAt(call.beganAt) + back <= offset && (isStart || offset <= endAt(at + 1) + back);
}
