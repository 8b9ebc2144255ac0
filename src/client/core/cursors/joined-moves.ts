/**
 * Lets calls with `after` share one batch, which moves the cursor past all their input records
 * (ADR-0070). Calls can be joined only if they are consecutive, both in their consumer and in their
 * producer. The first call's turn (cursor-moves.ts) must have started.
 *
 * Invariant: an append carries all of its joined calls, or isn't sent. Without one of them, it
 * would move the cursor past a record whose result is missing.
 */
import type { AfterStep } from "../options/append-options.js";
import type { Turn } from "./cursor-moves.js";

/**
 * A "step" is the cursor move or job completion that a call requests with `after`. This promise
 * resolves with the step when the call may be sent. Only a cursor move has a `turn`.
 */
export interface PendingStep extends Promise<AfterStep> {
  readonly turn?: Turn | undefined;
  /** The earlier appends that the call waits for (appends/append-order.ts). */
  readonly gates?: readonly { readonly isOpen: boolean }[];
}

/** Joins a call to the append of the call before it. @returns False if it must wait instead. */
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
