/**
 * A monotonic time that goes on while the machine sleeps (ADR-0036). Linux's monotonic clock stands
 * still then, so a sleep would look like a jump of the wall clock.
 *
 * Invariant: time counts as sleep only if both the wall clock and the uptime have advanced by that
 * much more than the monotonic clock.
 */
import type { Clock } from "../../common/clock.ts";

/** The shortest sleep that can be detected, because some systems count uptime in whole seconds. */
const sleepMsMin = 1000;
/** The clocks are compared this often, so that their drift never adds up to a sleep. */
const compareMs = 60_000;

/** How far the wall clock and the uptime were ahead of the monotonic clock at the time `now`. */
interface Reading {
  readonly now: number;
  readonly wallOffsetMs: number;
  readonly uptimeOffsetMs: number | undefined;
}

export class ElapsedTime {
  readonly #clock: Clock;
  #last: Reading;
  #sleptMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#last = this.#read(clock.now());
  }

  /** Milliseconds since an arbitrary start. Even the first call after a sleep includes it. */
  now(): number {
    const now = this.#clock.now();
    const last = this.#last;
    const jumpMs = this.#clock.wallNow() - now - last.wallOffsetMs;
    if (Math.abs(jumpMs) > sleepMsMin || now - last.now >= compareMs) {
      this.#last = this.#read(now);
      this.#sleptMs += sleptBetween(last, this.#last);
    }
    return now + this.#sleptMs;
  }

  #read(now: number): Reading {
    const uptimeMs = this.#clock.uptimeMs?.();
    const wallMs = this.#clock.wallNow();
    // A pause of the process between these calls must not look like a sleep.
    const after = this.#clock.now();
    const uptimeOffsetMs = uptimeMs === undefined ? undefined : uptimeMs - now;
    return { now, wallOffsetMs: wallMs - after, uptimeOffsetMs };
  }
}

function sleptBetween(before: Reading, after: Reading): number {
  if (before.uptimeOffsetMs === undefined || after.uptimeOffsetMs === undefined) return 0;
  const sleptMs = Math.min(
    after.wallOffsetMs - before.wallOffsetMs,
    after.uptimeOffsetMs - before.uptimeOffsetMs,
  );
  return sleptMs > sleepMsMin ? sleptMs : 0;
}
