/**
 * Says when something is worth logging again. It limits how often the same thing is logged, and how
 * many different things are logged, so that a lasting problem doesn't flood the log.
 */
import type { Clock } from "./clock.ts";

/** The same name is reported at most once in this time. */
const silenceMs = 60_000;
/** The maximum number of names that are reported within `silenceMs`. */
const namesMax = 16;

export class LogThrottle {
  readonly #clock: Clock;
  /** When each name was reported. Entries are kept for a minute. */
  readonly #reportedMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Returns true if this name should be reported now. After that, returns false for the same name
   * for a minute.
   */
  isDue(name: string): boolean {
    const nowMs = this.#clock.now();
    for (const [reported, atMs] of this.#reportedMs) {
      if (nowMs - atMs >= silenceMs) this.#reportedMs.delete(reported);
    }
    if (this.#reportedMs.has(name) || this.#reportedMs.size >= namesMax) return false;
    this.#reportedMs.set(name, nowMs);
    return true;
  }
}
