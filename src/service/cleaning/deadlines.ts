/**
 * Works out when tombstones expire and wipes are due.
 *
 * All times are the cluster's, so a node with a wrong clock removes nothing early.
 */

/** Tombstones expire in at most this many waves during `tombstoneMs`. */
const waveCount = 24;
const futureCountMax = 100_000;

export class Deadlines {
  readonly nowMs: () => number;
  /** When this leader first saw each stored timestamp that was in the future. */
  readonly #future = new Map<number, number>();

  constructor(nowMs: () => number) {
    this.nowMs = nowMs;
  }

  /**
   * Clamps a future timestamp to when it was first seen, so that a fast clock can't postpone work.
   */
  believed(atMs: number): number {
    const nowMs = this.nowMs();
    const seenMs = Math.min(this.#future.get(atMs) ?? atMs, nowMs);
    if (seenMs < atMs && this.#future.size < futureCountMax) this.#future.set(atMs, seenMs);
    return seenMs;
  }

  /**
   * When a tombstone expires, if its key's records were removed at this time. The result is rounded
   * up, because each wave rewrites segments, and makes tables that are loading start again.
   */
  expiryOf(atMs: number, tombstoneMs: number): number {
    const stepMs = Math.max(1, Math.floor(tombstoneMs / waveCount));
    return Math.ceil((this.believed(atMs) + tombstoneMs) / stepMs) * stepMs;
  }
}
