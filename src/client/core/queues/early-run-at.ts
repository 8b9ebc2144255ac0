/**
 * Warns of a `runAt` that lies in the early 1970s. That is almost always a time in seconds instead
 * of milliseconds, and the job would run at once.
 */
import type { Calls } from "../calls.js";
import { messageIn } from "../error-context.js";
import type { Context } from "../error-context.js";
import { warnOnce } from "../options/undefined-options.js";
import type { Delay } from "./delay.js";

/** This is in 1973. As a number of seconds, it would be thousands of years from now. */
const secondsBelow = 1e11;
/** This is in 2001 as a number of seconds. A smaller number is more likely a duration. */
const secondsFrom = 1e9;

/** Warns if `runAt` seems to be in seconds, or a duration. Its job runs at once all the same. */
export function warnOfEarlyRunAt(calls: Calls, options: unknown, context: Context): void {
  const runAt = (options as Delay | null | undefined)?.runAt;
  if (typeof runAt !== "number" && !(runAt instanceof Date)) return;
  const atMs = Number(runAt);
  // A program may pass 0 for "now", and a test's clock may start in 1970.
  if (!(atMs > 0 && atMs < secondsBelow) || calls.parts.clock.wallNow() < secondsBelow) return;
  const remedy =
    atMs < secondsFrom
      ? "To run it after a delay, use delayMs."
      : "It takes milliseconds since 1970, so multiply Unix seconds by 1000.";
  const problem = `Option runAt is ${new Date(atMs).toISOString()}, so the job runs at once.`;
  warnOnce(calls, messageIn(`${problem} ${remedy}`, context), remedy);
}
