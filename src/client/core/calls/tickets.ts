/**
 * Sends a change with a ticket from the leader, so that a delayed try can't undo a later change
 * (ADR-0038).
 *
 * Invariant: a new ticket is taken only while the call is open, and only after a refusal of the
 * last one. All other tries have the same ticket, so the leader recognizes them as duplicates.
 */
import { ProglogError } from "../../../common/errors.ts";
import { beforeChange, hasCode, withOutcome } from "../support/errors.ts";

/** The steps of a change. Each one has its own retries. */
export interface TicketSteps<T> {
  readonly take: () => Promise<string>;
  readonly send: (ticket: string | undefined) => Promise<T>;
  /** False once the call's deadline has passed. */
  readonly hasTime: () => boolean;
}

/** @throws ProglogError; the signal's reason. */
export async function withTicket<T>({ take, send, hasTime }: TicketSteps<T>): Promise<T> {
  /** True if a try with an earlier ticket may have made the change. */
  let isUnsure = false;
  for (;;) {
    try {
      return await send(await beforeChange(take().catch(noneIfBlocked)));
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      isUnsure ||= error.outcome === "unknown";
      const shouldRetry = error.code === "ticket-outdated" && hasTime();
      if (!shouldRetry) throw isUnsure ? withOutcome(error, "unknown") : error;
    }
  }
}

/** Falls back to no ticket if a proxy blocks the call. */
function noneIfBlocked(error: unknown): undefined {
  if (hasCode(error, "not-found")) return undefined;
  throw error;
}
