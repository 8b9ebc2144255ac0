/**
 * The clock that a simulated cluster lends to the program under test. The program's own timers then
 * run in virtual time, and in the same order in every run.
 */
import type { Timer } from "../common/clock.js";
import { shownValue } from "../common/shown-value.js";
import type { VirtualTime } from "./virtual-time.js";

/** A cluster's time. The functions also work without their object. */
export interface TestClock {
  /** Virtual milliseconds since the cluster was created, in place of `performance.now()`. */
  readonly now: () => number;
  /** Milliseconds since 1970 on the cluster's calendar, in place of `Date.now()`. */
  readonly wallNow: () => number;
  /** Calls `fire` after this much virtual time. The timer doesn't make time move. */
  readonly setTimer: (delayMs: number, fire: () => void) => Timer;
  /** Lets this much virtual time pass. If the signal aborts first, rejects with its reason. */
  readonly sleep: (delayMs: number, signal?: AbortSignal) => Promise<void>;
}

/** @param describe Makes the error for wrong use. */
export function testClock(time: VirtualTime, describe: (what: string) => Error): TestClock {
  const checked = (delayMs: number): number => {
    if (Number.isFinite(delayMs) && delayMs >= 0) return delayMs;
    throw describe(`delayMs must be a number that is at least 0, not ${shownValue(delayMs)}`);
  };
  return {
    now: () => time.nowMs,
    wallNow: () => time.clock.wallNow(),
    setTimer: (delayMs, fire) =>
      time.clock.setTimer(checked(delayMs), () => {
        try {
          fire();
        } catch (error) {
          // The program's error must not look like a failure of the simulation.
          void time.end(error instanceof Error ? error : describe(shownValue(error)));
        }
      }),
    sleep: async (delayMs, signal) => time.advance(checked(delayMs), signal),
  };
}
