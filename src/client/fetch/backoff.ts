/**
 * The pause before an HTTP client tries a request again. It stays short for about as long as it
 * takes to replace a crashed leader. Then it doubles, so a cluster that stays down gets about two
 * tries a second. A `Retry-After` is added to it, so that clients don't all return at once.
 */
import type { ProglogError } from "../../common/errors.js";
import { backoffMs } from "../../common/random.js";
import type { Random } from "../../common/random.js";

const backoff = { baseMs: 50, maxMs: 1000 };
const quickTries = 12;
/** How requests fail while a leader is replaced. After other errors, the pause doubles at once. */
const failoverCodes: ReadonlySet<string | undefined> = new Set([
  ...["not-leader", "no-leader", "no-quorum", "cannot-confirm", "unavailable", "outcome-unknown"],
]);

/**
 * @param attempt The number of the failed try, from 0.
 * @param hasUntried True if the next try goes to a server that hasn't refused the call.
 */
export function retryPauseMs(
  random: Random,
  attempt: number,
  error: ProglogError | undefined,
  hasUntried = false,
): number {
  const doublings = failoverCodes.has(error?.code) ? Math.max(0, attempt - quickTries) : attempt;
  const askedMs = hasUntried ? 0 : (error?.retryAfterMs ?? 0);
  return askedMs + backoffMs(random, doublings, backoff);
}
