/**
 * Trims on request, to offsets, times and the end. Each trim of a log needs a call that explains
 * it, and a call for an offset or for the end trims at most once, however often it's repeated.
 * Without `force`, a trim never skips a job or overtakes a cursor.
 */
import type { Trim } from "../../../src/common/api/cleaning/trim.ts";
import type { Plan } from "../plan.ts";
import { mayActAt } from "./call.ts";
import type { Call } from "./call.ts";
import type { Feature, Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import type { TrueLog, TrueTrim } from "./ledger.ts";
import type { Program } from "./program.ts";

interface TrimCall {
  readonly handle: Handle;
  readonly before: number | "latest" | Date;
  readonly force: boolean;
  readonly call: Call<Trim>;
}

/** Retention is off, so that every trim has to be explained by a call. */
export function withTrims(plan: Plan): Plan {
  return plan.model
    ? { ...plan, model: { ...plan.model, retentionRate: 0, hasTrims: true } }
    : plan;
}

export function trims(scene: Scene): Feature {
  if (scene.world.plan.model?.hasTrims !== true) return { actions: {} };
  const trimmer = new Trimmer(scene);
  const run = async (program: Program): Promise<void> => trimmer.trim(program);
  return {
    actions: { trim: { weight: 15, isEssential: true, run } },
    // Among so many actions, a run would have only one or two trims.
    async accompany(program) {
      while (!program.isStopped) {
        await program.pause(program.random.integer(20, 300));
        await run(program);
      }
    },
    judge: () => trimmer.judge(),
  };
}

class Trimmer {
  readonly #scene: Scene;
  readonly #calls: TrimCall[] = [];

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  async trim(program: Program): Promise<void> {
    const { random } = program;
    const handle = program.anyHandle();
    const { startOffset = 0, records = [] } = handle.likelyLog ?? {};
    const offset = random.integer(Math.max(0, startOffset - 1), records.length + 2);
    const time = new Date(this.#scene.ledger.wallMs - random.integer(-700, 2000));
    const before = random.pick([offset, offset, time, "latest"] as const);
    const force = random.chance(0.4);
    const what = `trim of ${String(handle)} before ${JSON.stringify(before)}, force ${force}`;
    const call = program.begin(what, handle.api.trim(before, { force }));
    this.#calls.push({ handle, before, force, call });
    await call.ended;
    handle.checkError(call);
    if (call.error?.message.includes("still needed")) this.#scene.world.count("refused trims");
  }

  judge(): void {
    const { ledger, world } = this.#scene;
    for (const log of ledger.logs.values()) this.#explain(log);
    for (const asked of this.#calls) {
      const { answer } = asked.call;
      const isTrue = (log: TrueLog): boolean => this.#isTrue(asked, log);
      if (answer === undefined || ledger.logs.values().some(isTrue)) continue;
      const what = `the trim of ${String(asked.handle)} from step ${asked.call.beganAt}`;
      world.violate("trimmed", `${what} has a wrong answer: ${JSON.stringify(answer.value)}`);
    }
  }

  /** Gives each trim a call of its own. logs.ts judges those that are left. */
  #explain(log: TrueLog): void {
    const used = new Map<TrimCall, TrueTrim>();
    const assign = (trim: TrueTrim, tried: Set<TrimCall>): boolean =>
      this.#calls.some((asked) => {
        if (tried.has(asked) || !this.#mayCause(asked, log, trim)) return false;
        // With a wrong clock, a repeat may find further records before the same time.
        if (asked.before instanceof Date) return true;
        const other = used.get(asked);
        tried.add(asked);
        if (other !== undefined && !assign(other, tried)) return false;
        used.set(asked, trim);
        return true;
      });
    for (const trim of log.trims) {
      trim.isAsked = assign(trim, new Set());
      if (trim.isAsked) this.#scene.world.count("trims on request");
    }
  }

  #mayCause({ handle, before, force, call }: TrimCall, log: TrueLog, trim: TrueTrim): boolean {
    const newest = log.records[trim.startOffset - 1];
    if (!handle.mayUse(log) || !mayActAt(call, trim.at) || newest === undefined) return false;
    if (newest.at > call.endedAt || (!force && this.#isNeeded(log, trim))) return false;
    if (typeof before === "number") return trim.startOffset === before;
    if (before === "latest") return isPast(log, trim.startOffset, { before, call });
    return log.records
      .slice(log.trims[log.trims.indexOf(trim) - 1]?.startOffset, trim.startOffset)
      .every(({ timestampMs, removed }) => removed !== undefined || timestampMs < before.getTime());
  }

  /** True if the trim has skipped a job, or has overtaken a cursor. */
  #isNeeded(log: TrueLog, trim: TrueTrim): boolean {
    const lags = this.#scene.ledger.cursors.values().some((cursor) => {
      const state = cursor.states.findLast(({ index }) => index < trim.index);
      const exists = cursor.log === log && cursor.deletedAt > trim.at;
      return exists && state !== undefined && state.offset < trim.startOffset;
    });
    return lags || this.#skippedBy(log, trim) > 0;
  }

  #skippedBy(log: TrueLog, { index }: TrueTrim): number {
    const queues = [...this.#scene.ledger.queues.all.values()].filter((one) => one.log === log);
    // A rewound queue shares the earlier jobs' changes with its successor.
    const events = new Set(queues.flatMap((queue) => [...queue.events.values()].flat()));
    return [...events].filter((event) => event.index === index && event.cause === "skip").length;
  }

  /** True if a call's answer fits what has happened to this log. */
  #isTrue(asked: TrimCall, log: TrueLog): boolean {
    const { handle, call } = asked;
    const { startOffset = 0, trimmed = 0, skipped = 0 } = call.answer?.value ?? {};
    if (!handle.mayUse(log) || !isPast(log, startOffset, asked)) return false;
    const nth = log.trims.findIndex((trim) => trim.startOffset === startOffset);
    const trim = log.trims[nth];
    if (trim === undefined) return startOffset + trimmed + skipped === 0;
    if (trimmed === 0) return skipped === 0 && trim.at <= call.endedAt;
    const count = startOffset - (log.trims[nth - 1]?.startOffset ?? 0);
    return mayActAt(call, trim.at) && trimmed === count && skipped === this.#skippedBy(log, trim);
  }
}

/** True if a log with this start has none of the records that a call must delete. */
function isPast(
  log: TrueLog,
  startOffset: number,
  { before, call }: Pick<TrimCall, "before" | "call">,
): boolean {
  if (typeof before === "number") return startOffset >= before;
  const beforeMs = before === "latest" ? Infinity : before.getTime();
  return log.records.slice(startOffset).every(({ at, timestampMs, removed }) => {
    return at >= call.beganAt || timestampMs >= beforeMs || removed !== undefined;
  });
}
