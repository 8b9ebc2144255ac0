/**
 * Limits the reads in libuv's pool, whose threads also write, sync, compress and look up names.
 * Otherwise, reads from a slow disk could take them all, and the sync that an acknowledgement needs
 * would have to wait.
 *
 * Invariant: reads get at most half of the threads, unless there is only one.
 */

/**
 * The number of reads that may be in flight.
 *
 * @param sizes The values that UV_THREADPOOL_SIZE may have had when the pool started.
 */
export function readsInFlightMax(sizes: readonly (string | undefined)[]): number {
  // libuv takes the leading digits, and starts from 1 to 1024 threads.
  const threads = Math.min(1024, ...sizes.map((size = "4") => Number.parseInt(size, 10)));
  return threads >= 2 ? threads >> 1 : 1;
}

export class ReadLimiter {
  #freeCount: number;
  readonly #waiting: (() => void)[] = [];

  constructor(countMax: number) {
    this.#freeCount = countMax;
  }

  get isFull(): boolean {
    return this.#freeCount === 0;
  }

  /** Calls `start` once a turn is free. The turn lasts until `release`. */
  take(start: () => void): void {
    if (this.#freeCount === 0) {
      this.#waiting.push(start);
      return;
    }
    this.#freeCount -= 1;
    start();
  }

  release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#freeCount += 1;
    else next();
  }
}
