/**
 * Handles the failure of a request that carries several calls. Splitting the request isolates the
 * call that caused the error, and costs the other calls only a few round trips.
 */
import { ProglogError } from "../../../common/errors.ts";

interface Suspect {
  readonly size: number;
  endsBatch: boolean;
}

/**
 * Splits a rejected request of two or more calls, by setting `endsBatch` on some of them. Each call
 * that exceeds the error's `bytesMax` gets its own batch. If no call does, the request is split in
 * half.
 */
export function split(calls: readonly Suspect[], { fields }: ProglogError): void {
  const isLarge = (call?: Suspect): boolean => (call?.size ?? 0) > Number(fields["bytesMax"]);
  const ends = calls.some(isLarge) ? [] : [Math.floor(calls.length / 2), calls.length];
  for (const [nth, call] of calls.entries())
    call.endsBatch ||= ends.includes(nth + 1) || isLarge(call) || isLarge(calls[nth + 1]);
}

/**
 * Adapts a batch's `write-concern-timeout` error to report the offset and record count of one call.
 * `before` is the number of records in the batch that precede the call's own.
 */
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
