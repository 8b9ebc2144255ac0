/**
 * Limits the number of files that a node keeps open for reading, in all of its logs together.
 *
 * A segment isn't closed while it is being read or written.
 */
import type { Segment } from "./segment.js";

export class OpenSegments {
  readonly #countMax: number;
  /** The most recently used segment is at the end. */
  readonly #order = new Map<Segment, (() => void) | undefined>();

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  /**
   * Notes that a segment is being used, and closes the least recently used segments if too many are
   * open.
   *
   * @param pause Closes the file of an active segment, if its log isn't writing to it.
   */
  use(segment: Segment, pause?: () => void): void {
    this.#order.delete(segment);
    this.#order.set(segment, pause);
    for (const [open, pauseOpen] of this.#order) {
      if (this.#order.size <= this.#countMax || open === segment) return;
      if (open.isBeingRead || (!open.isAtRest && pauseOpen === undefined)) continue;
      this.#order.delete(open);
      if (open.isAtRest) open.release();
      else pauseOpen?.();
    }
  }

  /** Stops counting the segment, because it is closed or will be. */
  forget(segment: Segment): void {
    this.#order.delete(segment);
  }
}
