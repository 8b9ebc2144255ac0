/**
 * Lets the leader hold a request until a cursor has changed. Exclusive consumers wait for their
 * claim in this way, and shared ones for the news that their share is outdated.
 */
import type { Clock } from "../../common/clock.ts";
import type { Replica } from "../../replica/replica.ts";
import { noLeaderError } from "../leader.ts";
import { waitForCall } from "../waiting.ts";

const waitMsMax = 300_000;

/**
 * Waits until a condition holds, for at most `waitMs`.
 *
 * @param isDone Called after every applied entry, so it must be cheap.
 * @returns False after the timeout.
 * @throws ProglogError `no-leader` if this node stops leading; the signal's reason.
 */
export async function waitAsLeader(
  { replica, clock }: { readonly replica: Replica; readonly clock: Clock },
  isDone: () => boolean,
  { waitMs = 0, signal }: { waitMs?: number | undefined; signal: AbortSignal | undefined },
): Promise<boolean> {
  const subscribe = (listener: () => void): (() => void) => {
    const ends = [
      replica.onApplied(() => {
        if (isDone()) listener();
      }),
      replica.onChange(() => {
        if (!replica.isLeader) listener();
      }),
    ];
    return () => {
      for (const end of ends) end();
    };
  };
  const timeoutMs = Math.min(waitMs, waitMsMax);
  if (timeoutMs > 0 && !isDone()) await waitForCall(clock, subscribe, { timeoutMs, signal });
  signal?.throwIfAborted();
  if (!replica.isLeader) throw noLeaderError(replica);
  return isDone();
}
