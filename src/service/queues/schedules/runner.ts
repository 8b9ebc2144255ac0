/**
 * Appends the records of schedules when they are due, for one term of a leader.
 *
 * A run is an ordinary append with a condition: the schedule is still at this planned time. So it
 * can be retried after any error, by this leader or the next. The append advances the schedule to
 * its first planned time in the future, so one run replaces all that were missed in an outage.
 */
import { scheduledAtHeader } from "../../../common/api/queues/schedules.ts";
import { dueNow, setDueTimer } from "../../../common/clock.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { Heap } from "../../heap.ts";
import { decodeRecord, encodeRecords } from "../../../common/record.ts";
import type { Logger } from "../../../observability/logger.ts";
import type { Replica } from "../../../replica/replica.ts";
import type { ScheduleRow } from "../../../storage/checkpoint/rows.ts";
import type { ReplicatedLogs } from "../../logs/replicated-logs.ts";
import type { Rules } from "./rules.ts";

export interface RunnerParts {
  readonly replica: Replica;
  readonly logs: Pick<ReplicatedLogs, "records">;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "warn">;
  readonly rules: Rules;
  /** Called when a run's record is in the log, with how long after its planned time that was. */
  readonly onRun?: ((lateMs: number) => void) | undefined;
}

/** Maximum number of runs that are in flight, or waiting for a retry. */
const openMax = 1000;
/** The cost of a run, in the units of `WorkBudget`. */
const runWork = 5;
/** Replaced and deleted schedules are dropped in steps of this many, each with this cost. */
const [dropMax, dropWork] = [256, 64];
const retryMs = 1000;
/**
 * Bounds for the poll interval. The cluster's time may be corrected, especially after an election.
 */
const pollMs = { least: 1000, most: 60_000 };
/** Leaders' times may differ by less than this, without moving any schedule back. */
const toleranceMs = 5000;

export class Runner {
  /** The error of the last run, if it has failed. */
  failure: string | undefined;
  readonly #parts: RunnerParts;
  readonly #signal: AbortSignal;
  readonly #startMs: number;
  /** The schedules that aren't running, by their next time. */
  readonly #upcoming: Heap<ScheduleRow>;
  /** The runs that are in flight, or waiting for a retry. */
  readonly #open = new Set<ScheduleRow>();
  /** The cluster's time minus the monotonic time, at the last poll. */
  #offsetMs = Infinity;
  #isPolling = false;
  #timer: Timer | undefined;
  /** The planned time for which the timer is set. */
  #awaitedMs = Infinity;
  /** Aborts the running pass of `#moveBack`. */
  #moving: AbortController | undefined;

  /** @param signal Aborts when the term ends. */
  constructor(parts: RunnerParts, signal: AbortSignal) {
    const { schedules } = parts.replica.state;
    this.#parts = parts;
    this.#signal = signal;
    this.#startMs = parts.clock.now();
    this.#upcoming = new Heap(
      ({ nextMs }) => nextMs,
      (row) => this.#isCurrent(row),
    );
    for (const row of schedules.rows()) this.#upcoming.push(row);
    schedules.onChange = (row) => this.#plan(row);
    signal.addEventListener("abort", () => {
      schedules.onChange = undefined;
      this.#timer?.cancel();
      this.#moving?.abort();
    });
    this.#pollAfter(0);
  }

  /** The schedule that has been due for longest; undefined if none is due. */
  get oldestDue(): ScheduleRow | undefined {
    const first = this.#upcoming.peek(dropMax);
    let oldest = first !== undefined && this.#isCurrent(first) ? first : undefined;
    for (const row of this.#open)
      if (row.nextMs < (oldest?.nextMs ?? Infinity) && this.#isCurrent(row)) oldest = row;
    return oldest !== undefined && oldest.nextMs <= this.#parts.replica.nowMs()
      ? oldest
      : undefined;
  }

  #isCurrent(row: ScheduleRow): boolean {
    return this.#parts.replica.state.schedules.get(row.schedule) === row;
  }

  #plan(row: ScheduleRow): void {
    this.#upcoming.push(row);
    if (row.nextMs < this.#awaitedMs) this.#pollAfter(0);
  }

  #pollAfter(delayMs: number, awaitedMs = -Infinity): void {
    if (this.#isPolling || this.#signal.aborted) return;
    this.#timer?.cancel();
    this.#awaitedMs = awaitedMs;
    const { clock, replica } = this.#parts;
    const dueMs = (): number => dueNow(clock) + awaitedMs - replica.nowMs();
    this.#timer = setDueTimer(clock, delayMs, () => void this.#poll(), dueMs);
  }

  /** Starts the runs that are due, and sets the timer for the next one. */
  async #poll(): Promise<void> {
    const { replica, clock, rules } = this.#parts;
    const offsetMs = replica.nowMs() - clock.now();
    if (offsetMs < this.#offsetMs - toleranceMs) void this.#moveBack();
    this.#offsetMs = offsetMs;
    this.#isPolling = true;
    for (
      let row = this.#upcoming.peek(dropMax);
      row !== undefined;
      row = this.#upcoming.peek(dropMax)
    ) {
      if (!this.#isCurrent(row)) {
        await replica.budget.lane("schedules").take(dropWork);
        if (this.#signal.aborted) return;
        continue;
      }
      const nowMs = replica.nowMs();
      if (row.nextMs > nowMs || this.#open.size >= openMax) break;
      this.#upcoming.pop();
      this.#open.add(row);
      const turn = replica.budget.lane("schedules").take(runWork + rules.workOf(row.rule, nowMs));
      if (turn !== undefined) await turn;
      if (this.#signal.aborted) return;
      void this.#run(row);
    }
    this.#isPolling = false;
    const nextMs = this.#upcoming.peek()?.nextMs;
    // Without a timer, the end of a run or a new schedule triggers the next poll.
    this.#awaitedMs = Infinity;
    if (nextMs === undefined || this.#open.size >= openMax) return;
    const mostMs = Math.min(Math.max(pollMs.least, clock.now() - this.#startMs), pollMs.most);
    this.#pollAfter(Math.max(1, Math.min(nextMs - replica.nowMs(), mostMs)), nextMs);
  }

  async #run(row: ScheduleRow): Promise<void> {
    const { replica, logs, clock, rules, onRun } = this.#parts;
    const end = (): void => {
      this.#open.delete(row);
      if (this.#isCurrent(row)) this.#plan(row);
      else if (this.#awaitedMs === Infinity) this.#pollAfter(0);
    };
    try {
      const { schedule, rule, nextMs: fromMs, last } = row;
      const afterMs = Math.max(fromMs, replica.nowMs(), last?.atMs ?? 0);
      const step = { schedule, fromMs, toMs: rules.next(rule, afterMs, fromMs) };
      if (replica.state.schedules.canRun(step)) {
        await logs
          .records(row.log)
          .produce({ records: recordOfRun(row, fromMs), schedule: step, forwarded: true });
        onRun?.(Math.max(0, replica.nowMs() - fromMs));
      } else await replica.change("schedules", { type: "move", ...step });
      this.failure = undefined;
      end();
    } catch (error) {
      if (this.#isCurrent(row)) this.#noteFailure(row, error);
      clock.setTimer(this.#isCurrent(row) ? retryMs : 0, end);
    }
  }

  /** Warns once, until a run succeeds again. */
  #noteFailure({ log, name }: ScheduleRow, cause: unknown): void {
    const { replica, logger } = this.#parts;
    const error = ProglogError.from(cause).message;
    if (this.failure === undefined && !this.#signal.aborted)
      logger.warn(
        { log: replica.state.logTable.nameOf(log), schedule: name, error },
        "schedule-failed",
      );
    this.failure = error;
  }

  /**
   * If the cluster's time was ahead, schedules may be planned too far in the future. This moves
   * them back, but never to a time that has already run.
   */
  async #moveBack(): Promise<void> {
    const { replica, rules } = this.#parts;
    this.#moving?.abort();
    const { signal } = (this.#moving = new AbortController());
    let moves: Promise<unknown>[] = [];
    for (const { schedule, rule, nextMs: fromMs, last } of replica.state.schedules.rows()) {
      const afterMs = Math.max(replica.nowMs() + toleranceMs, last?.atMs ?? 0);
      const turn = replica.budget.lane("schedules").take(rules.workOf(rule, afterMs));
      if (turn !== undefined) await turn;
      if (signal.aborted) return;
      const move = async (): Promise<void> => {
        const toMs = fromMs <= afterMs ? fromMs : rules.next(rule, afterMs, fromMs);
        if (toMs < fromMs)
          await replica.change("schedules", { type: "move", schedule, fromMs, toMs });
      };
      // After an error, the next poll starts another pass.
      moves.push(move().catch(() => (this.#offsetMs = Infinity)));
      if (moves.length < openMax) continue;
      await Promise.all(moves);
      moves = [];
    }
  }
}

/** The schedule's record for a run at this time, encoded. */
export function recordOfRun({ record }: ScheduleRow, atMs: number): Buffer {
  const content = decodeRecord(Buffer.from(record, "base64"), 0);
  const headers = { ...content.headers, [scheduledAtHeader]: new Date(atMs).toISOString() };
  return encodeRecords([{ ...content, headers }]);
}
