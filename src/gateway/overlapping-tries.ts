/**
 * Runs the overlapping tries of a gateway's read. A member that waits for the bucket looks like one
 * whose disk hangs. So a late try stays open while the next member is asked, and the first answer
 * counts.
 *
 * Invariants: each try may last until the read's deadline. No try outlives the read.
 */
import { withRetries } from "../client/core/servers/retries.ts";
import type { Deadline, RetryParts, Try } from "../client/core/servers/retries.ts";
import type { CallLimits } from "../client/grpc/node-calls.ts";
import { linkedAbort } from "../common/abort.ts";
import type { Clock, Timer } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { lateError, withDeadlineExtension } from "../wire/call-options.ts";
import type { WatchLate } from "../wire/call-options.ts";

export interface OverlapParts extends RetryParts {
  /** False if the member doesn't answer status requests either, so waiting for it is useless. */
  readonly isAnswering: (address: string) => boolean;
  /** True if no other try can succeed after this error. */
  readonly isFinal: (error: ProglogError) => boolean;
}

type Ask<T> = (address: string, limits: CallLimits) => Promise<T>;

/** Like `withRetries`, but a late try can still win. @throws ProglogError; the signal's reason. */
export async function withOverlappingTries<T>(
  { isAnswering, isFinal, ...retries }: OverlapParts,
  limits: Deadline,
  ask: Ask<T>,
): Promise<T> {
  const { clock } = retries;
  const read = linkedAbort(limits.signal);
  /** The answers that late tries still wait for, by member. */
  const late = new Map<string, Promise<T>>();
  /** A member's own error explains more than its lateness. */
  let lateFailure: Error | undefined;
  let timer: Timer | undefined;
  const result = new Promise<T>((resolve, reject) => {
    const keep = (address: string, answer: Promise<T>): void => {
      late.set(address, answer);
      answer.then(resolve, (error: unknown) => {
        late.delete(address);
        lateFailure = error as Error;
        // A member that is behind may not know a new log, so the other tries decide that.
        if (!(error instanceof ProglogError) || (isFinal(error) && error.code !== "unknown-log"))
          reject(lateFailure);
      });
    };
    const waitForLate = (error: unknown): void => {
      if (read.signal.aborted || !(error instanceof ProglogError) || isFinal(error)) throw error;
      const isOnItsWay = (): boolean => [...late.keys()].some(isAnswering);
      const failure = (): Error => (error.code === "unavailable" ? (lateFailure ?? error) : error);
      timer = withDeadlineExtension({ clock, isOnItsWay }, limits, () => reject(failure()));
    };
    withRetries(retries, { ...limits, signal: read.signal }, (to, one) =>
      tryUntilLate({ clock, ask, keep }, to, one),
    )
      .then(resolve, waitForLate)
      .catch(reject);
  });
  return result.finally(() => {
    timer?.cancel();
    read.end();
  });
}

interface TryParts<T> {
  readonly clock: Clock;
  readonly ask: Ask<T>;
  readonly keep: (address: string, answer: Promise<T>) => void;
}

/** Makes one try. If it's late, this throws, and passes the open call to `keep`. */
function tryUntilLate<T>({ clock, ask, keep }: TryParts<T>, address: string, one: Try): Promise<T> {
  let watchLate: WatchLate = () => () => false;
  const timeoutMs = Math.max(1, one.deadlineMs - clock.now());
  const answer = ask(address, { ...one, timeoutMs, onSent: (watch) => (watchLate = watch) });
  return new Promise<T>((resolve, reject) => {
    let timer = clock.setTimer(one.timeoutMs, () => {
      // On a thin link, a second answer would only slow the first one down.
      timer = withDeadlineExtension({ clock, isOnItsWay: watchLate() }, one, () => {
        keep(address, answer);
        reject(lateError(address, { kind: "read", timeoutMs: one.timeoutMs }));
      });
    });
    void answer.then(resolve, reject).then(() => timer.cancel());
  });
}
