/**
 * Sends a change with a ticket from the leader, so that a delayed try can't undo a later change
 * (ADR-0038).
 *
 * Invariant: a new ticket is taken only while the call is open, and only after a refusal of the
 * last one. All other tries have the same ticket, so the leader recognizes them as duplicates.
 */
import { ProglogError } from "../../common/errors.js";
import { beforeChange, hasCode, withOutcome } from "./errors.js";

/** The steps of a change. Each one has its own retries. */
export interface TicketSteps<T> {
  readonly take: () => Promise<string>;
  readonly send: (ticket: string | undefined) => Promise<T>;
  /** False once the call's deadline has passed. */
  readonly hasTime: () => boolean;
}

/** @throws ProglogError; the signal's reason. */
export async function withTicket<T>({ take, send, hasTime }: TicketSteps<T>): Promise<T> {
  let canUseTickets = true;
  /** True if a try with an earlier ticket may have made the change. */
  let isUnsure = false;
  for (;;) {
    try {
      return await send(canUseTickets ? await beforeChange(take().catch(noneIfOld)) : undefined);
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      isUnsure ||= error.outcome === "unknown";
      const isTooOld: boolean = canUseTickets && error.fields["field"] === "ticket";
      const shouldRetry = (isTooOld || error.code === "ticket-outdated") && hasTime();
      if (!shouldRetry) throw isUnsure ? withOutcome(error, "unknown") : error;
      // Servers of two releases can share an address, and one of them has refused the ticket.
      if (isTooOld) canUseTickets = false;
    }
  }
}

/** Falls back to no ticket if the server, or its leader, is older than release 0.4.0. */
function noneIfOld(error: unknown): undefined {
  if (hasCode(error, "not-found") || hasCode(error, "unsafe-change")) return undefined;
  throw error;
}
