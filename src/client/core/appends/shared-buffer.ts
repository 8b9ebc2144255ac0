/**
 * The limit that all producers of a client share for their appends, in bytes or in calls.
 *
 * One producer may fill the whole buffer. If its log is stuck, the others must still get through,
 * and it may even be waiting for one of their appends. So there is a reserve beyond the limit, for
 * producers that hold little.
 *
 * Invariants: no producer holds more than the limit. All together hold less than the limit, the
 * reserve and one append. Producers that wait for space take turns.
 */

/** The size of the reserve, as a share of the limit. */
const reserveShare = 1 / 8;
/** A producer that holds this share of the limit gets nothing from the reserve. */
const littleShare = 1 / 64;

export class SharedBuffer {
  readonly limit: number;
  /** The number of calls that wait for space, across all producers. */
  waitingCount = 0;
  #used = 0;
  /** The callbacks of the producers that wait for space, oldest first. */
  readonly #waiters = new Set<() => void>();

  constructor(limit: number) {
    this.limit = limit;
  }

  /** True if the amount fits without the reserve. */
  fits(amount: number): boolean {
    return this.#used + amount <= this.limit;
  }

  /** True if a producer that already holds `own` may add the amount. */
  hasRoom(amount: number, { own }: { readonly own: number }): boolean {
    if (this.fits(amount)) return true;
    return own < this.limit * littleShare && own + amount <= this.limit && !this.#isExhausted;
  }

  get #isExhausted(): boolean {
    return this.#used >= this.limit * (1 + reserveShare);
  }

  take(amount: number): void {
    this.#used += amount;
  }

  /** Frees space, and wakes the waiting producers in order. */
  giveBack(amount: number): void {
    this.#used -= amount;
    for (const turn of this.#waiters) {
      if (this.#isExhausted) return;
      turn();
    }
  }

  /**
   * Calls `turn` whenever there may be space. A producer that takes some must leave the queue, and
   * rejoin it if it needs more.
   */
  joinLine(turn: () => void): void {
    this.#waiters.add(turn);
  }

  leaveLine(turn: () => void): void {
    this.#waiters.delete(turn);
  }
}
