/**
 * Notices a disk that is too slow for the node's work, or hangs. It measures the share of the time
 * in which writes are late, so a short pause doesn't count.
 */
import type { Clock } from "../../common/clock.ts";

/** A write that waits longer than this is late. */
const lateMs = 200;
/** The approximate length of the window over which late writes are measured. */
const windowMs = 10_000;
/** The disk is slow if writes are late for more than this share of the time. */
const lateShareMax = 0.5;

export class SlowDiskDetector {
  readonly #clock: Pick<Clock, "now">;
  readonly #tickMs: number;
  #lateShare = 0;
  #slowMs = -Infinity;

  constructor(clock: Pick<Clock, "now">, tickMs: number) {
    this.#clock = clock;
    this.#tickMs = tickMs;
  }

  /**
   * Called at each tick.
   *
   * @param unsyncedTicks How long the Raft log's oldest write has been waiting.
   * @param isBehind True if entries aren't applied, because segments wait for the disk.
   */
  tick(unsyncedTicks: number, isBehind: boolean): void {
    const isLate = isBehind || (unsyncedTicks - 1) * this.#tickMs > lateMs;
    this.#lateShare += (Number(isLate) - this.#lateShare) * Math.min(1, this.#tickMs / windowMs);
    if (isLate && this.#lateShare > lateShareMax) this.noteSlow();
  }

  noteSlow(): void {
    this.#slowMs = this.#clock.now();
  }

  /** Infinity if the disk has never been slow. */
  get slowAgoMs(): number {
    return this.#clock.now() - this.#slowMs;
  }
}
