/**
 * Runs a leader's background work for each log when it is due, for only a few logs at once. Without
 * work, there is no timer.
 *
 * Invariant: a log's chore never runs twice at once. If it's asked for meanwhile, it runs again.
 * Asserted in `#wait`.
 */
import { assert } from "../../common/assert.js";
import type { Clock, Timer } from "../../common/clock.js";
import { Semaphore } from "../../common/semaphore.js";
import type { Task } from "../../replica/background.js";

export interface LogSchedulerParts {
  readonly clock: Clock;
  /** Aborts when the term ends. */
  readonly signal: AbortSignal;
  readonly concurrency: number;
  /** Logs of the same group share two places, so that a large group leaves room for the others. */
  readonly groupOf?: (log: number) => number;
  /** @returns The time until the chore should run again, or Infinity if nothing is due. */
  readonly run: (log: number) => Promise<number>;
  /** Gets the result of each run. A chore that has failed is tried again. */
  readonly task: Task;
}

interface LogTask {
  /** By the monotonic clock. */
  dueMs: number;
  timer: Timer | undefined;
  /** Set from when it's due until it has ended. */
  isActive: boolean;
  /** Since when it waits for a place. */
  waitsSinceMs: number | undefined;
  /** True during the pause after a failure. */
  isPaused: boolean;
}

/** The cluster's time may be corrected, so no wait for a date is longer than this. */
const waitMsMax = 5 * 60_000;
const groupPlaces = { placesMax: 2, waitingMax: Infinity };
const retry = { firstMs: 500, maxMs: 30_000 };

export class LogScheduler {
  readonly #parts: LogSchedulerParts;
  readonly #chores = new Map<number, LogTask>();
  readonly #places: Semaphore;
  /** The groups with active chores, and how many each has. */
  readonly #groups = new Map<number, { readonly places: Semaphore; count: number }>();

  constructor(parts: LogSchedulerParts) {
    this.#parts = parts;
    this.#places = new Semaphore({ placesMax: parts.concurrency, waitingMax: Infinity });
    parts.signal.addEventListener("abort", () => {
      for (const { timer } of this.#chores.values()) timer?.cancel();
    });
  }

  /** Why a log's chore has failed, if its last run has. */
  errorOf(log: number): string | undefined {
    return this.#parts.task.errorOf(log)?.message;
  }

  /** How long a log's chore has been waiting for those of other logs. */
  waitingMs(log: number): number {
    const nowMs = this.#parts.clock.now();
    return nowMs - (this.#chores.get(log)?.waitsSinceMs ?? nowMs);
  }

  /** Runs a log's chore after this time at the latest, unless it has to pause after an error. */
  plan(log: number, afterMs: number): void {
    const chore = this.#chores.get(log) ?? {
      dueMs: Infinity,
      timer: undefined,
      isActive: false,
      waitsSinceMs: undefined,
      isPaused: false,
    };
    this.#chores.set(log, chore);
    const dueMs = this.#parts.clock.now() + Math.min(afterMs, waitMsMax);
    if (dueMs >= chore.dueMs || chore.isPaused) return;
    chore.dueMs = dueMs;
    if (!chore.isActive) this.#wait(log, chore);
  }

  #wait(log: number, chore: LogTask): void {
    const { clock, signal } = this.#parts;
    chore.timer?.cancel();
    if (signal.aborted) return;
    chore.timer = clock.setTimer(Math.max(0, Math.ceil(chore.dueMs - clock.now())), () => {
      assert(!chore.isActive, "a chore never runs twice at once");
      [chore.isActive, chore.waitsSinceMs] = [true, clock.now()];
      void this.#runInTurn(log, chore);
    });
  }

  async #runInTurn(log: number, chore: LogTask): Promise<void> {
    const id = this.#parts.groupOf?.(log) ?? log;
    const group = this.#groups.get(id) ?? { places: new Semaphore(groupPlaces), count: 0 };
    this.#groups.set(id, group);
    group.count += 1;
    await group.places.run(undefined, async () =>
      this.#places.run(undefined, async () => this.#run(log, chore)),
    );
    group.count -= 1;
    if (group.count === 0) this.#groups.delete(id);
  }

  /** Never rejects. */
  async #run(log: number, chore: LogTask): Promise<void> {
    const { clock, signal, run, task } = this.#parts;
    chore.dueMs = Infinity;
    chore.waitsSinceMs = undefined;
    chore.isPaused = false;
    try {
      signal.throwIfAborted();
      const afterMs = await run(log);
      task.succeeded(log);
      if (afterMs < Infinity) this.plan(log, afterMs);
    } catch (error) {
      if (signal.aborted) return;
      task.failed(error, log);
      chore.isPaused = true;
      chore.dueMs = clock.now() + task.pauseMs(retry, log);
    }
    chore.isActive = false;
    if (chore.dueMs < Infinity) this.#wait(log, chore);
    else this.#chores.delete(log);
  }
}
