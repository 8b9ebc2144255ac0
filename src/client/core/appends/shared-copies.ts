/**
 * Lets calls with the same `w` share an append. The node waits for the copies until the earliest
 * deadline, so that every call still learns its offset if they don't come.
 */
import { ProglogError } from "../../../common/errors.js";

interface Timed {
  readonly deadlineMs: number;
}

/** True if sharing an append would cost either call at most a twentieth of its time. */
export function endsWith(
  call: Timed,
  { first, timeoutMs }: { first: Timed; timeoutMs: number },
): boolean {
  return Math.abs(call.deadlineMs - first.deadlineMs) <= timeoutMs / 20;
}

/** When the first call that still waits runs out of time. */
export function firstDeadlineOf(
  calls: readonly (Timed & { readonly isSettled: boolean })[],
): number {
  return calls.reduce(
    (ms, call) => (call.isSettled ? ms : Math.min(ms, call.deadlineMs)),
    Infinity,
  );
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
