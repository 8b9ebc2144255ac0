/**
 * Runs a limited amount of work at once, and lets the rest wait in a queue. Unlike a `Budget`,
 * which refuses what exceeds its limit, this class can let work wait, because the work is short.
 *
 * Invariants: work starts in the order in which it came. When a place becomes free, the next work
 * in the queue starts at once. Work whose client has gone never starts. A full queue refuses
 * further work.
 */
import { ProglogError } from "./errors.js";

export class ConcurrencyLimit {
  readonly #placesMax: number;
  readonly #waitingMax: number;
  #taken = 0;
  /** The functions that start the waiting work, in order. */
  readonly #waiting = new Set<() => void>();

  constructor(limits: { readonly placesMax: number; readonly waitingMax: number }) {
    this.#placesMax = limits.placesMax;
    this.#waitingMax = limits.waitingMax;
  }

  /** True if work could start without waiting. */
  get hasPlace(): boolean {
    return this.#taken < this.#placesMax;
  }

  /**
   * Does some work as soon as there is a place for it.
   *
   * @param signal Aborts when nobody needs the work any more. Its reason is thrown.
   * @throws ProglogError `overloaded` if the queue is full.
   */
  async run(signal: AbortSignal | undefined, work: () => Promise<void>): Promise<void> {
    signal?.throwIfAborted();
    if (this.hasPlace) this.#taken += 1;
    else await this.#wait(signal);
    try {
      signal?.throwIfAborted();
      await work();
    } finally {
      this.#release();
    }
  }

  async #wait(signal: AbortSignal | undefined): Promise<void> {
    if (this.#waiting.size >= this.#waitingMax) {
      throw new ProglogError("overloaded", "Too many requests wait for large answers; try again.");
    }
    await new Promise<void>((resolve, reject) => {
      const start = (): void => {
        signal?.removeEventListener("abort", leave);
        resolve();
      };
      const leave = (): void => {
        this.#waiting.delete(start);
        reject(signal?.reason as Error);
      };
      this.#waiting.add(start);
      signal?.addEventListener("abort", leave, { once: true });
    });
  }

  /** Gives the place to the next work in the queue, or frees the place. */
  #release(): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#taken -= 1;
      return;
    }
    this.#waiting.delete(next);
    next();
  }
}
