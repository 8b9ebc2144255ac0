/**
 * The options of a call to a node, and the handling of its timeout. They are the same for a unary
 * call and for one on a shared stream.
 */
import type { Limits } from "../common/api/operations.ts";
import type { Clock, Timer } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";

/** How often a call that is past its `timeoutMs` checks that waiting may still help. */
const extensionCheckMs = 100;

/** What a call tells the node in addition to its request. */
export interface CallMetadata {
  /** The node must answer from its own state, without asking the leader. */
  readonly isLocal?: boolean | undefined;
  /**
   * The call is made on behalf of a client that has the necessary permission. If the node refuses
   * this process's token, the error becomes `unavailable`.
   */
  readonly isForwarded?: boolean | undefined;
  /** A node of any cluster may answer. */
  readonly isForAnybody?: boolean | undefined;
}

/** For a late call: returns a function that is true while its answer may be on the way. */
export type WatchLate = () => () => boolean;

export interface RpcCallOptions extends CallMetadata, Limits {
  /** A write may have been applied even if there is no answer. */
  readonly kind: "read" | "write";
  /** True for a copy that should reach another node, so it must not share a stream. */
  readonly isCopy?: boolean | undefined;
  /**
   * Until this time of the monotonic clock, the call outlasts `timeoutMs` while its answer may be
   * on the way. The node keeps to `timeoutMs` itself.
   */
  readonly deadlineMs?: number | undefined;
  /** For a caller that takes the call for late before `timeoutMs` has passed. */
  readonly onSent?: ((watchLate: WatchLate) => void) | undefined;
}

/** Ends a call that has reached `timeoutMs`: now, or when its answer is no longer on the way. */
export function withDeadlineExtension(
  { clock, isOnItsWay }: { readonly clock: Clock; readonly isOnItsWay: () => boolean },
  { deadlineMs = -Infinity }: Pick<RpcCallOptions, "deadlineMs">,
  expire: () => void,
): Timer {
  let timer: Timer | undefined;
  const decide = (): void => {
    const waitMs = Math.min(extensionCheckMs, deadlineMs - clock.now());
    if (waitMs > 0 && isOnItsWay()) timer = clock.setTimer(waitMs, decide);
    else expire();
  };
  decide();
  return { cancel: () => timer?.cancel() };
}

/** The error of a call that was sent, but has no answer in time. */
export function lateError(address: string, { kind, timeoutMs }: RpcCallOptions): ProglogError {
  const detail = `The node at ${address} didn't answer within ${Math.round(timeoutMs)} ms.`;
  if (kind === "write") return new ProglogError("outcome-unknown", detail);
  return new ProglogError("unavailable", detail, { outcome: null });
}
