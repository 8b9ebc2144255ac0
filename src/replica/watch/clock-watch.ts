/**
 * Gives new records their time, from the leader's wall clock, and warns if the log's timestamps are
 * ahead of that clock.
 *
 * Timestamps never decrease along the log. If the clock is an hour ahead for a single append, all
 * records of the next hour get the same timestamp. So if the clock jumps forward and is back within
 * seconds, the jump is ignored. If the log is ahead of the leader's clock anyway, the leader can't
 * tell which time is right. So it logs a warning, and an operator must investigate.
 */
import { setRoutineTimer } from "../../common/clock.js";
import type { Clock, Timer } from "../../common/clock.js";
import type { Logger } from "../../observability/logger.js";

/** Clocks of healthy machines differ by less than this. */
const aheadMsMax = 10_000;
const lookMs = 1000;

export interface ClockWatchParts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly isLeader: () => boolean;
  /** Timestamp of the newest record. */
  readonly timestampMs: () => number;
  /** How long a forward jump of the clock must last before records get the new time. */
  readonly patienceMs: number;
}

export class ClockWatch {
  readonly #parts: ClockWatchParts;
  #timer: Timer | undefined;
  #isAhead = false;
  /** The wall clock minus the monotonic clock, when the wall clock was last trusted. */
  #offsetMs: number;
  /** When the wall clock was first seen to have jumped forward. */
  #steppedMs: number | undefined;

  constructor(parts: ClockWatchParts) {
    this.#parts = parts;
    this.#offsetMs = parts.clock.wallNow() - parts.clock.now();
  }

  /** The time for new records. */
  stampMs(): number {
    const { clock, patienceMs } = this.#parts;
    const now = clock.now();
    const offsetMs = clock.wallNow() - now;
    const isStep = offsetMs - this.#offsetMs > aheadMsMax;
    this.#steppedMs = isStep ? (this.#steppedMs ?? now) : undefined;
    const isDoubted = this.#steppedMs !== undefined && now - this.#steppedMs < patienceMs;
    if (!isDoubted) this.#offsetMs = offsetMs;
    return Math.round(now + this.#offsetMs);
  }

  /** How far the log is ahead of this leader's clock; 0 if the difference is normal. */
  get aheadMs(): number {
    const { clock, isLeader, timestampMs } = this.#parts;
    const aheadMs = timestampMs() - clock.wallNow();
    return isLeader() && aheadMs > aheadMsMax ? aheadMs : 0;
  }

  start(): void {
    this.#timer = setRoutineTimer(this.#parts.clock, lookMs, () => {
      this.#look();
      this.start();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #look(): void {
    this.stampMs();
    const { aheadMs } = this;
    if (aheadMs > 0 && !this.#isAhead) this.#parts.logger.warn({ aheadMs }, "timestamps-ahead");
    this.#isAhead = aheadMs > 0;
  }
}
