/**
 * The clock that a simulated cluster lends to the program under test. The program's own timers then
 * run in virtual time, and in the same order in every run.
 */
import { callSafely } from "../common/callbacks.ts";
import type { Timer } from "../common/clock.ts";
import { formatValue } from "../common/format-value.ts";
import { isError } from "../common/realms.ts";
import { msOf } from "../common/time-values.ts";
import type { Milliseconds } from "../common/time-values.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** A cluster's virtual clock. You can pass its methods around without binding them. */
export interface TestClock {
  /** Virtual milliseconds since the cluster was created, in place of `performance.now()`. */
  readonly now: () => number;
  /** Virtual milliseconds since 1970, in place of `Date.now()`. */
  readonly wallNow: () => number;
  /** Calls `fire` after this much virtual time. Setting a timer doesn't advance time. */
  readonly setTimer: (delayMs: Milliseconds, fire: () => void) => Timer;
  /** Waits for `delayMs` of virtual time. If the signal aborts first, rejects with its reason. */
  readonly sleep: (delayMs: Milliseconds, signal?: AbortSignal) => Promise<void>;
}

/** How many waits of no time may start at one moment. Further ones take a millisecond. */
const instantWaitsMax = 1000;

/** @param describe Makes the error for wrong use. */
export function testClock(time: VirtualTime, describe: (what: string) => Error): TestClock {
  let instant = { atMs: 0, count: 0 };
  const waitMsOf = (delay: Milliseconds): number => {
    const delayMs = msOf(delay, "delayMs");
    if (!Number.isFinite(delayMs) || delayMs < 0) {
      throw describe(`delayMs must be a number that is at least 0, not ${formatValue(delayMs)}`);
    }
    if (delayMs > 0) return delayMs;
    // A timer that always sets itself again would otherwise keep time from moving.
    if (instant.atMs !== time.nowMs) instant = { atMs: time.nowMs, count: 0 };
    instant.count += 1;
    return instant.count > instantWaitsMax ? 1 : 0;
  };
  // The program's error must not look like a failure of the simulation.
  const end = (error: unknown): void =>
    void time.end(isError(error) ? error : describe(formatValue(error)));
  return {
    now: () => time.nowMs,
    wallNow: () => time.clock.wallNow(),
    setTimer: (delayMs, fire) => time.setTimer(waitMsOf(delayMs), () => callSafely(fire, end)),
    sleep: async (delayMs, signal) => time.advance(waitMsOf(delayMs), signal),
  };
}
