/**
 * Checks reads by time: such a read must start at the first record that isn't older than the time.
 *
 * Records never change, and their timestamps never fall along the log. So two records are enough to
 * check a read: the one where it started, and the one before. These records may become known only
 * after the read.
 */
import type { SeededRandom } from "../../src/testing/seeded-random.ts";

/** Where a read by time started. */
export interface TimeRead {
  readonly by: string;
  readonly timestampMs: number;
  readonly offset: number;
  /** The log ended here or later when the read began. */
  readonly endOffset: number;
}

/** The number of acknowledged timestamps to choose from. */
const toldMax = 64;

export class Times {
  readonly #records = new Map<number, number>();
  readonly #reads: TimeRead[] = [];
  #told: number[] = [];

  /** Notes the timestamp of an acknowledged append, for later reads. */
  told(timestampMs: number): void {
    this.#told.push(timestampMs);
    if (this.#told.length > 2 * toldMax) this.#told = this.#told.slice(-toldMax);
  }

  /** Returns a time near that of some record. */
  any(random: SeededRandom): number {
    return random.pick(this.#told.length === 0 ? [1] : this.#told) + random.integer(-1, 1);
  }

  record(offset: number, timestampMs: number): void {
    this.#records.set(offset, timestampMs);
  }

  read(read: TimeRead): void {
    this.#reads.push(read);
  }

  /**
   * Returns what is wrong with a read, if anything.
   *
   * @param startOffset Where the log starts now. It may already have started there when the read
   *   began.
   */
  fault(startOffset: number): string | undefined {
    for (const { by, timestampMs, offset, endOffset } of this.#reads) {
      if (offset <= startOffset) continue;
      const before = this.#records.get(offset - 1) ?? -Infinity;
      // A record that came after the read began may be older than the time.
      const at = offset < endOffset ? (this.#records.get(offset) ?? Infinity) : Infinity;
      if (before < timestampMs && timestampMs <= at) continue;
      const found = `offsets ${offset - 1} and ${offset} are from ${before} and ${at}`;
      return `${by} reads from ${timestampMs} on, and starts at ${offset}; ${found}`;
    }
    return undefined;
  }
}
