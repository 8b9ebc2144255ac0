/**
 * A weighted FIFO semaphore. Each permit stands for a piece of work or for a byte. Unlike a
 * `Budget`, which refuses what exceeds its limit, it lets callers wait.
 *
 * Invariants:
 * - Callers get their permits as soon as enough are free. That happens in the order of their
 *   arrival, except with `favorsNewest`.
 * - A caller that needs more than `placesMax` gets its permits when none is taken.
 * - A caller whose wait fails holds nothing.
 */
import { onAbort } from "./abort.ts";
import type { Clock } from "./clock.ts";
import { ProglogError } from "./errors.ts";

export interface SemaphoreLimits {
  readonly placesMax: number;
  /** Infinity if something else limits the number of callers. */
  readonly waitingMax: number;
  /**
   * True: once a caller has given up, the newest goes first, until the line is empty. In
   * the usual order, each caller would get its turn just before it gives up too. A full line then
   * refuses its oldest caller instead of the new one.
   */
  readonly favorsNewest?: boolean;
}

/** How long a caller waits, and the error that it gets then. */
export interface WaitTimeout {
  readonly clock: Pick<Clock, "setTimer">;
  readonly ms: number;
  readonly error: () => Error;
}

interface Waiter {
  readonly count: number;
  readonly start: () => void;
  readonly fail: (error: Error) => void;
}

export class Semaphore {
  readonly #limits: SemaphoreLimits;
  readonly #line = new Set<Waiter>();
  #takenCount = 0;
  #isNewestFirst = false;

  constructor(limits: SemaphoreLimits) {
    this.#limits = limits;
  }

  get takenCount(): number {
    return this.#takenCount;
  }

  get hasWaiters(): boolean {
    return this.#line.size > 0;
  }

  /** True if a caller would get one place without waiting. */
  get hasPlace(): boolean {
    return !this.hasWaiters && this.#fits(1);
  }

  /**
   * Runs `work` while holding `count` places. If they are free, the work starts at once.
   *
   * @param signal Aborts when nobody needs the work any more. Such work never starts.
   * @throws As `take`, and what the work throws.
   */
  async run<Result>(
    signal: AbortSignal | undefined,
    work: () => Promise<Result>,
    count = 1,
  ): Promise<Result> {
    signal?.throwIfAborted();
    if (!this.tryTake(count)) await this.take(count, signal);
    try {
      signal?.throwIfAborted();
      return await work();
    } finally {
      this.give(count);
    }
  }

  /**
   * Takes one place, unless the signal has aborted.
   *
   * @returns The function that gives it back, which is safe to call twice. @throws As `take`.
   */
  async acquire(signal: AbortSignal | undefined, timeout?: WaitTimeout): Promise<() => void> {
    if (!this.tryTake(1)) await this.take(1, signal, timeout);
    let isHeld = true;
    const release = (): void => {
      if (isHeld && signal?.aborted === true) this.#noteGivenUp();
      if (isHeld) this.give(1);
      isHeld = false;
    };
    if (signal?.aborted === true) release();
    signal?.throwIfAborted();
    return release;
  }

  /** Takes permits if that needs no wait. */
  tryTake(count: number): boolean {
    if (this.hasWaiters || !this.#fits(count)) return false;
    this.#takenCount += count;
    return true;
  }

  /**
   * Takes permits, which the caller returns with `give`. The signal only ends a wait.
   *
   * @throws The signal's reason; the timeout's error; ProglogError `overloaded` if the line is
   *   full.
   */
  async take(count: number, signal?: AbortSignal, timeout?: WaitTimeout): Promise<void> {
    if (this.tryTake(count)) return;
    signal?.throwIfAborted();
    if (this.#line.size >= this.#limits.waitingMax) {
      const detail = "Too many requests are waiting for large responses; try again.";
      const [oldest] = this.#isNewestFirst ? this.#line : [];
      if (oldest === undefined) throw new ProglogError("overloaded", detail);
      oldest.fail(new ProglogError("overloaded", detail));
    }
    await new Promise<void>((resolve, reject) => {
      const leave = (): void => {
        this.#line.delete(waiter);
        timer?.cancel();
        forget?.();
      };
      const start = (): void => {
        leave();
        resolve();
      };
      const fail = (error: Error): void => {
        leave();
        this.#noteGivenUp();
        // The waiters behind this one may need fewer permits, and fit now.
        this.#serve();
        reject(error);
      };
      const abort = (): void => fail(signal?.reason as Error);
      const timer = timeout?.clock.setTimer(timeout.ms, () => fail(timeout.error()));
      const waiter = { count, start, fail };
      this.#line.add(waiter);
      const forget = signal && onAbort(signal, abort);
    });
  }

  give(count: number): void {
    this.#takenCount -= count;
    this.#serve();
  }

  /** Takes permits at once, even beyond the limit and ahead of the waiters. */
  force(count: number): void {
    this.#takenCount += count;
  }

  #noteGivenUp(): void {
    this.#isNewestFirst = this.#limits.favorsNewest === true;
  }

  #fits(count: number): boolean {
    return this.#takenCount === 0 || this.#takenCount + count <= this.#limits.placesMax;
  }

  #serve(): void {
    if (this.#isNewestFirst && this.hasWaiters && !this.#fits(1)) return;
    for (const { count, start } of this.#isNewestFirst ? [...this.#line].reverse() : this.#line) {
      if (!this.#fits(count)) return;
      this.#takenCount += count;
      start();
    }
    this.#isNewestFirst = false;
  }
}
