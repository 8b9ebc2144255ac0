/**
 * Limits how many bytes of memory, or how many slots for appends, all clients together can use in
 * the HTTP server.
 *
 * Invariant: the total in use never exceeds the limit. Each amount that is taken must be given back
 * exactly once.
 */
import { assert } from "../../common/assert.ts";

/** A limited number of bytes or slots. */
export class Budget {
  readonly #max: number;
  #held = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /** Takes `amount` and returns true, or returns false if that would exceed the limit. */
  take(amount: number): boolean {
    if (this.#held + amount > this.#max) return false;
    this.#held += amount;
    return true;
  }

  giveBack(amount: number): void {
    this.#held -= amount;
    assert(this.#held >= 0, "a budget gets back only what was taken from it");
  }
}
