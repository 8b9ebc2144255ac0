/**
 * Limits how many bytes per second go into background work: reading segments, repairing them,
 * sending snapshots.
 *
 * Callers of one limit share its rate, in the order in which they ask. A limit never allows more
 * than its rate, except for the credit that it was created with.
 */
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";

export interface RateLimitParts {
  readonly clock: Clock;
  /**
   * Infinity sets no limit. Callers then still wait for a timer of 0 ms, unless `creditMsMax` is
   * set.
   */
  readonly bytesPerSecond: number;
  /**
   * How much unused time late callers may make up for. Without this credit, timers that fire late
   * on a busy node would lower the rate. Default 0.
   */
  readonly creditMsMax?: number;
}

export class RateLimit {
  readonly #clock: Clock;
  readonly #bytesPerSecond: number;
  readonly #creditMsMax: number;
  /** The time at which the bytes allowed so far are used up, at the given rate. */
  #usedUntilMs = -Infinity;

  constructor({ clock, bytesPerSecond, creditMsMax = 0 }: RateLimitParts) {
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
    this.#creditMsMax = creditMsMax;
  }

  /** Waits until the rate allows this many bytes. Rejects with the signal's reason if it aborts. */
  async spend(bytes: number, signal?: AbortSignal): Promise<void> {
    const nowMs = this.#clock.now();
    const owedMs = Math.max(-this.#creditMsMax, this.#usedUntilMs - nowMs);
    const waitMs = owedMs + (1000 * bytes) / this.#bytesPerSecond;
    this.#usedUntilMs = nowMs + waitMs;
    if (waitMs >= 0) await sleep(this.#clock, waitMs, signal);
  }
}

export interface SpareRateParts extends RateLimitParts {
  readonly logs: { readonly appendedBytes: number };
  /** The minimum share of its rate that background work keeps, even under heavy appends. */
  readonly shareMin: number;
}

/** How often the append rate is sampled, so that background work soon yields to a burst. */
const countMs = 200;

/**
 * A rate limit that gives appends priority. Background work gets the share of the rate that recent
 * appends have left unused.
 */
export class SpareRateLimit extends RateLimit {
  readonly #parts: SpareRateParts;
  /** The last sample: its time, the appended bytes, and the share of the rate that was unused. */
  #counted: { readonly atMs: number; readonly bytes: number; readonly share: number };

  constructor(parts: SpareRateParts) {
    super(parts);
    this.#parts = parts;
    this.#counted = { atMs: parts.clock.now(), bytes: parts.logs.appendedBytes, share: 1 };
  }

  override async spend(bytes: number, signal?: AbortSignal): Promise<void> {
    const { clock, logs, bytesPerSecond, shareMin } = this.#parts;
    const atMs = clock.now();
    const tookMs = atMs - this.#counted.atMs;
    if (tookMs >= countMs) {
      const rate = (1000 * (logs.appendedBytes - this.#counted.bytes)) / tookMs;
      const share = Math.max(shareMin, 1 - rate / bytesPerSecond);
      this.#counted = { atMs, bytes: logs.appendedBytes, share };
    }
    return super.spend(bytes / this.#counted.share, signal);
  }
}
