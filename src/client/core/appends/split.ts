/** Finds the call at fault in a refused request, at the cost of a few round trips. */
import type { ProglogError } from "../../../common/errors.js";

interface Suspect {
  readonly size: number;
  endsBatch: boolean;
}

/**
 * Marks where the next batches of at least two calls end. Calls above the limit that the error
 * names go alone. Otherwise the calls are halved.
 */
export function split(calls: readonly Suspect[], { fields }: ProglogError): void {
  const isLarge = (call?: Suspect): boolean => (call?.size ?? 0) > Number(fields["bytesMax"]);
  const middle = calls.some(isLarge) ? -1 : Math.floor(calls.length / 2) - 1;
  for (const [nth, call] of calls.entries())
    call.endsBatch ||= nth === middle || isLarge(call) || isLarge(calls[nth + 1]);
}
