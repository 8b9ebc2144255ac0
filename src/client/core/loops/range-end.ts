/**
 * Ends a loop at its option `to`.
 *
 * Invariant: once the record before an offset has been yielded, the next one isn't even decoded. So
 * a typed loop can stop in front of an invalid value.
 */
import type { Keyed } from "../keys/table.js";

export class RangeEnd {
  isReached = false;
  readonly #offset: number;
  readonly #timestampMs: number;

  constructor(to: number | Date) {
    this.#offset = typeof to === "number" ? to : Infinity;
    this.#timestampMs = typeof to === "number" ? Infinity : to.getTime();
  }

  /** Notes that the loop has no further record below an offset. @returns At most the end. */
  pass(offset: number): number {
    this.isReached ||= offset >= this.#offset;
    return Math.min(offset, this.#offset);
  }

  /** The records of a group that come before the end. */
  *cut<Item extends Keyed>(items: Iterable<Item>): Generator<Item, void> {
    for (const item of items) {
      this.isReached = item.offset >= this.#offset || item.timestampMs >= this.#timestampMs;
      if (this.isReached) return;
      yield item;
      if (this.pass(item.offset + 1) === this.#offset) return;
    }
  }
}
