/**
 * Limits how many reads may wait for the bucket at once. Each holds a permit of a semaphore. Local
 * reads have a separate limit, so a slow bucket never delays them.
 */
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { Semaphore } from "../../common/semaphore.ts";
import type { SemaphoreLimits } from "../../common/semaphore.ts";
import type { ReadOptions } from "../api.ts";

/** How long a read waits for a permit. Each read ahead of it may wait this long for the bucket. */
const permitTimeoutMs = 5000;

function tooManyWait(): ProglogError {
  return new ProglogError("unavailable", "Too many reads are waiting for the bucket. Retry.");
}

export class ColdReadPermits {
  readonly #clock: Clock;
  readonly #limit: Semaphore;

  constructor(clock: Clock, limits: SemaphoreLimits) {
    this.#clock = clock;
    this.#limit = new Semaphore(limits);
  }

  /** True if work could start without waiting. */
  get hasPlace(): boolean {
    return this.#limit.hasPlace;
  }

  /** As `Semaphore.run`. @throws ProglogError `unavailable` if no permit becomes free. */
  async run<Result>(signal: AbortSignal | undefined, work: () => Promise<Result>): Promise<Result> {
    const free = await this.take(signal);
    return work().finally(free);
  }

  /** Takes a permit. @returns The function that gives it back. @throws As `run`. */
  async take(signal: AbortSignal | undefined): Promise<() => void> {
    return this.#limit.acquire(signal, {
      clock: this.#clock,
      ms: permitTimeoutMs,
      error: tooManyWait,
    });
  }

  /**
   * Runs work under the limit for local reads. If the work calls `beforeCold` (see `ReadOptions`),
   * it releases its local permit, and takes a permit for bucket reads instead.
   */
  async runFrom<Result>(
    local: Semaphore,
    signal: AbortSignal,
    work: (beforeCold: ReadOptions["beforeCold"]) => Promise<Result>,
  ): Promise<Result> {
    let free = await local.acquire(signal);
    let moving: Promise<void> | undefined;
    const move = async (late: Promise<unknown> | undefined): Promise<void> => {
      free();
      free = () => undefined;
      const cold = await (late === undefined ? this.take(signal) : this.#takeBefore(late, signal));
      if (cold !== undefined) {
        free = cold;
        return;
      }
      // The late records are in memory now. If the work waited in line, nothing would limit them.
      local.force(1);
      free = () => local.give(1);
      // The next answer may be late too.
      moving = undefined;
    };
    try {
      return await work(async (late) => (moving ??= move(late)));
    } finally {
      free();
    }
  }

  /**
   * Waits for a permit, but returns undefined if `late` settles first. That read may have been slow
   * for a reason other than the bucket.
   */
  async #takeBefore(
    late: Promise<unknown>,
    signal: AbortSignal,
  ): Promise<(() => void) | undefined> {
    const answered = new AbortController();
    const end = (): void => answered.abort();
    late.then(end, end);
    try {
      return await this.#limit.acquire(AbortSignal.any([signal, answered.signal]));
    } catch (error) {
      if (answered.signal.aborted) return undefined;
      throw error;
    }
  }
}
