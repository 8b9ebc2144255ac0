/**
 * With `--leave-on-terminate`, a node asks the leader to remove it from the cluster before it
 * stops. The node repeats the request until it succeeds, is refused, or time runs out. If the node
 * isn't removed, it stops anyway, and stays a member.
 */
import { sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";

export interface LeavingParts {
  readonly clock: Clock;
  readonly patienceMs: number;
  /** Asks the leader to remove this node. Resolves when this node isn't a member any more. */
  readonly ask: () => Promise<unknown>;
}

const retryMs = 100;

/**
 * @throws ProglogError The last error, if this node stays a member or may still be one. Its outcome
 *   is `unknown` if any attempt had an unknown outcome.
 */
export async function leave({ clock, patienceMs, ask }: LeavingParts): Promise<void> {
  const deadline = clock.now() + patienceMs;
  let mayBeRemoved = false;
  for (;;) {
    const error = await errorOf(ask(), clock, Math.max(0, deadline - clock.now()));
    if (error === undefined) return;
    // If the outcome of one request is unknown, that request may still be carried out, even if a
    // later one is refused.
    mayBeRemoved ||= error.outcome === "unknown";
    const isFinal = !error.retryable && error.code !== "outcome-unknown";
    if (isFinal || clock.now() + retryMs >= deadline) {
      if (!mayBeRemoved) throw error;
      const { code, message: detail } = error;
      throw new ProglogError(code, detail, { outcome: "unknown", cause: error });
    }
    await sleep(clock, retryMs);
  }
}

/**
 * Returns the error that the request ends with, or undefined if it succeeds. If the request takes
 * too long, the outcome of the error is `unknown`.
 */
async function errorOf(
  asked: Promise<unknown>,
  clock: Clock,
  timeoutMs: number,
): Promise<ProglogError | undefined> {
  const answered = new AbortController();
  const late = (): ProglogError =>
    new ProglogError("unavailable", "No member answered in time.", { outcome: "unknown" });
  const failed = asked.then(
    () => undefined,
    (error: unknown) => ProglogError.from(error),
  );
  // `answered` cancels the timer. A timer that is left over would keep a program that embeds the
  // node from exiting.
  const timedOut = sleep(clock, timeoutMs, answered.signal).then(late, late);
  try {
    return await Promise.race([failed, timedOut]);
  } finally {
    answered.abort();
  }
}
