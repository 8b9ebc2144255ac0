/**
 * Checks the disk's free bytes regularly. Writes are refused before the disk is full, so that votes
 * and reads can go on.
 */
import { setRoutineTimer } from "../../common/clock.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Disk } from "../../storage/disk/disk.ts";

export interface DiskWatchParts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly intervalMs: number;
  /** The disk is low if it has fewer free bytes than this. */
  readonly freeBytesMin: number;
  /** Accepted bytes that may not be on the disk yet. */
  readonly pendingBytes: () => number;
  readonly logger: Pick<Logger, "warn">;
  readonly onFailed: (error: Error) => void;
}

/** Copies of each record on one disk: one in the Raft log, and one in the commit log. */
export const copies = 2;

export class DiskWatch {
  readonly #parts: DiskWatchParts;
  #isLow = false;
  #freeBytes = Infinity;
  /** Bytes that were accepted since the last check. */
  #takenBytes = 0;
  /** Accepted bytes that may not have been on the disk yet at the last check. */
  #underwayBytes = 0;
  #looking: Promise<void> | undefined;
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(parts: DiskWatchParts) {
    this.#parts = parts;
  }

  /**
   * True if the disk has too little free space. Bytes that were accepted since the last check are
   * subtracted, because many appends can arrive between two checks.
   */
  get isLow(): boolean {
    return this.#marginBytes < 0;
  }

  get #marginBytes(): number {
    const taken = this.#takenBytes + this.#underwayBytes;
    return this.#freeBytes - copies * taken - this.#parts.freeBytesMin;
  }

  /** Undefined before the first check. */
  get freeBytes(): number | undefined {
    return Number.isFinite(this.#freeBytes) ? this.#freeBytes : undefined;
  }

  /** How many bytes can be written before disk space is low. */
  get spareBytes(): number {
    return Math.max(0, this.#marginBytes);
  }

  /** Counts accepted records, which take space in both the Raft log and the commit log. */
  take(bytes: number): void {
    this.#takenBytes += bytes;
    const { freeBytesMin } = this.#parts;
    // Files may have been deleted since the last check. So the free bytes are checked again before
    // writes are refused because of this estimate.
    const isHalfGone = 2 * copies * this.#takenBytes > this.#freeBytes - freeBytesMin;
    if (isHalfGone) this.refresh();
  }

  /** Checks the free bytes now, unless a check is under way. */
  refresh(): void {
    if (this.#looking === undefined) this.#look().catch(this.#parts.onFailed);
  }

  start(): void {
    if (this.#isStopped) return;
    const { clock, intervalMs, onFailed } = this.#parts;
    this.#look().then(
      () => {
        if (this.#isStopped) return;
        this.#timer = setRoutineTimer(clock, intervalMs, () => {
          this.start();
        });
      },
      (error: unknown) => {
        onFailed(error as Error);
      },
    );
  }

  async #look(): Promise<void> {
    this.#looking ??= this.#lookOnce().finally(() => {
      this.#looking = undefined;
    });
    await this.#looking;
  }

  async #lookOnce(): Promise<void> {
    const { disk, freeBytesMin, logger, pendingBytes } = this.#parts;
    const takenBytes = this.#takenBytes;
    const underwayBytes = pendingBytes();
    const freeBytes = await disk.freeBytes();
    this.#takenBytes -= takenBytes;
    this.#underwayBytes = underwayBytes;
    this.#freeBytes = freeBytes;
    const isLow = freeBytes < freeBytesMin;
    if (isLow !== this.#isLow) logger.warn({ freeBytes, isLow }, "disk-space");
    this.#isLow = isLow;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }
}
