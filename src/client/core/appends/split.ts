/**
 * Divides the error of a request among its calls. Finding the call at fault costs the others only a
 * few round trips.
 */
import { ProglogError } from "../../../common/errors.js";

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
  const ends = calls.some(isLarge) ? [] : [Math.floor(calls.length / 2), calls.length];
  for (const [nth, call] of calls.entries())
    call.endsBatch ||= ends.includes(nth + 1) || isLarge(call) || isLarge(calls[nth + 1]);
}

/** The error of a shared append for one call, whose `count` records come after `before` others. */
export function ownError(
  error: ProglogError,
  { before, count }: { before: number; count: number },
): ProglogError {
  const { code, message, outcome, retryable, fields } = error;
  const first = fields["offset"];
  if (code !== "write-concern-timeout" || typeof first !== "number") return error;
  const offset = first + before;
  const detail = message.replace(`offset ${first}`, `offset ${offset}`);
  const own = { ...fields, offset, ...("count" in fields && { count }) };
  return new ProglogError(code, detail, { outcome, retryable, fields: own });
}
