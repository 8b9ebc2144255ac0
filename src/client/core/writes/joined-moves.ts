/**
 * Lets calls with `after` share one batch, which moves the cursor past all their `after` records
 * (ADR-0070). Calls can be joined only if they are consecutive, both in their consumer's queue of
 * cursor moves (cursor-moves.ts) and in their producer's queue. The first call must have reached
 * the front of the consumer's queue.
 *
 * Invariant: an append carries all of its joined calls, or isn't sent. If a call were left out, the
 * append would move the cursor past a record whose result is missing.
 */
import type { AfterStep } from "../options/append-options.ts";
import type { QueuedMove } from "./cursor-moves.ts";

/**
 * A "step" is the cursor move or job completion that a call requests with `after`. This promise
 * resolves with the step when the call may be sent. Only a cursor move has a `turn`.
 */
export interface PendingStep extends Promise<AfterStep> {
  readonly turn?: QueuedMove | undefined;
  /** The earlier appends that the call waits for (writes/append-order.ts). */
  readonly gates?: readonly { readonly isOpen: boolean }[];
}

/**
 * Merges the cursor move of the call `next` with that of the call `before`, so that both can be
 * sent in one batch.
 *
 * @returns False if `next` must wait for a later batch instead.
 */
export function joinMove(calls: {
  readonly before: PendingStep | undefined;
  readonly next: PendingStep | undefined;
}): boolean {
  if (calls.next?.gates?.some(({ isOpen }) => !isOpen) === true) return false;
  const before = calls.before?.turn;
  const next = calls.next?.turn;
  return before !== undefined && next !== undefined && next.moves.join(next, { before });
}

/** Returns the step of a batch, which combines the cursor moves of all its calls. */
export function joinedStep(
  first: AfterStep | undefined,
  last: PendingStep | undefined,
): AfterStep | undefined {
  const to = last?.turn?.move?.to;
  return first === undefined || to === undefined ? first : { ...first, to };
}
