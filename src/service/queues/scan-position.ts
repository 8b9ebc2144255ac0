/**
 * A position in a queue's log that advances to the next open job of one priority class.
 *
 * Invariant: `seek` never skips an open job of that class.
 * Tested in `test/unit/service/queues/priorities.test.ts`: "jobs start by level and then by offset,
 * but only with the setting".
 */
import type { Block } from "./job-index.ts";
import { endOf } from "./job-index.ts";
import type { ParkingParts } from "./parking.ts";

type ScanPositionParts = Pick<ParkingParts, "queue" | "index">;

export class ScanPosition {
  offset: number;
  readonly #parts: ScanPositionParts;
  readonly #rank: number | undefined;
  /** The last job that was found. Its block may have left the cache since. */
  #found = -1;

  /** @param rank The priority rank to look for; undefined matches all jobs. */
  constructor(parts: ScanPositionParts, rank: number | undefined, offset = 0) {
    this.#parts = parts;
    this.#rank = rank;
    this.offset = offset;
  }

  /** Advances to an open job of any priority, at least to `from`. @returns The new offset. */
  skipClosed(from = 0): number {
    return (this.offset = this.#parts.queue.jobs.nextOpen(Math.max(this.offset, from)));
  }

  /** True if the job at `offset` is known to be in this class. */
  get isAtJob(): boolean {
    return this.#rank === undefined || this.#found === this.offset;
  }

  /** True if this job of a block is in this class. */
  fits({ from, levels }: Block, offset: number): boolean {
    return this.#rank === undefined || (levels?.[offset - from] ?? 0) === this.#rank;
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
