/**
 * Waits between two tries of a call.
 *
 * Invariant: a pause never lasts beyond the deadline of its call.
 */
import { sleep } from "../../common/clock.js";
import type { Clock } from "../../common/clock.js";

/**
 * @returns False if the pause has reached the deadline. The caller must not try again then: a try
 *   without time can only fail, and would leave the outcome of a write unknown.
 * @throws The signal's reason.
 */
export async function backOffBeforeRetry(
  clock: Clock,
  pauseMs: number,
  { deadlineMs, signal }: { readonly deadlineMs: number; readonly signal: AbortSignal },
): Promise<boolean> {
  const leftMs = deadlineMs - clock.now();
  if (leftMs > 0) await sleep(clock, Math.min(pauseMs, leftMs), signal);
  return pauseMs < leftMs;
}
