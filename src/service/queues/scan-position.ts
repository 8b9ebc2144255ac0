/**
 * A place in a queue's log that moves on to the next open job of one level.
 *
 * Invariant: `seek` passes no open job of that level.
 * Tested in `test/unit/service/queues/priorities.test.ts`: "jobs start by level and then by offset,
 * but only with the setting".
 */
import type { Block } from "./job-index.js";
import { endOf } from "./job-index.js";
import type { ParkingParts } from "./parking.js";

type ScanPositionParts = Pick<ParkingParts, "queue" | "index">;

export class ScanPosition {
  offset: number;
  readonly #parts: ScanPositionParts;
  readonly #level: number | undefined;
  /** The last job that was found. Its block may have left the cache since. */
  #found = -1;

  /** @param level Undefined stands for all jobs. */
  constructor(parts: ScanPositionParts, level: number | undefined, offset = 0) {
    this.#parts = parts;
    this.#level = level;
    this.offset = offset;
  }

  /** Moves on to an open job of any level, at least to `from`. @returns The new offset. */
  skipClosed(from = 0): number {
    return (this.offset = this.#parts.queue.jobs.nextOpen(Math.max(this.offset, from)));
  }

  /** True if the job at `offset` is known to have the level. */
  get isAtJob(): boolean {
    return this.#level === undefined || this.#found === this.offset;
  }

  /** True if this job of a block has the level. */
  fits({ from, levels }: Block, offset: number): boolean {
    return this.#level === undefined || (levels?.[offset - from] ?? 0) === this.#level;
  }

  /** Searches one block. @returns False if the index has to load it first. */
  seek(): boolean {
    const { queue, index } = this.#parts;
    const block = index.at(queue.log, this.offset);
    if (block === undefined) return false;
    for (const to = endOf(block); this.offset < to; this.offset += 1) {
      if (!this.fits(block, this.offset) || !queue.jobs.isOpen(this.offset)) continue;
      this.#found = this.offset;
      break;
    }
    return true;
  }
}
