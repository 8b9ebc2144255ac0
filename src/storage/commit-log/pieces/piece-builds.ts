/**
 * Builds missing tables of pieces in the background, for one segment of a node at a time.
 *
 * A build reads the whole segment. So reads start one only after they have wasted a good part of
 * that on whole frames, and each failure doubles that part.
 */
import { ProglogError } from "../../../common/errors.js";
import { DamageError } from "../../damage.js";
import { DiskError } from "../../disk/disk.js";
import type { Segment } from "../segment.js";

/** Each read without a table pays for this much of a build: eight batches of a default client. */
const bytesPerMiss = 2 * 1024 * 1024;

export class PieceBuilds {
  readonly #misses = new WeakMap<Segment, Record<"count" | "factor", number>>();
  #running: Promise<void> | undefined;

  /** Notes a read that found no piece. @returns True if a build should start now. */
  isDueAfterMiss(segment: Segment): boolean {
    const misses = this.#misses.get(segment) ?? { count: 0, factor: 1 };
    this.#misses.set(segment, misses);
    misses.count += 1;
    const needed = misses.factor * Math.max(1, segment.bytesWithoutPieces / bytesPerMiss);
    if (misses.count < needed || this.#running !== undefined) return false;
    this.#misses.set(segment, { count: 0, factor: 2 * misses.factor });
    return true;
  }

  /** Runs a build once no other one runs. It rejects only for a bug. */
  async run(build: () => Promise<void>): Promise<void> {
    while (this.#running !== undefined) await this.#running;
    this.#running = build()
      .catch((error: unknown) => {
        // Reads work without the table, and they report these faults themselves.
        const kinds = [DamageError, DiskError, ProglogError];
        if (!kinds.some((kind) => error instanceof kind)) throw error;
      })
      .finally(() => {
        this.#running = undefined;
      });
    await this.#running;
  }
}
