/**
 * Says which failed reads a client tries again, and makes the error for a closed client.
 * wire/call-errors.ts converts the errors of gRPC.
 */
import { ProglogError } from "../../common/errors.js";
import type { ErrorCode, Outcome } from "../../common/errors.js";

/** Errors that a retry can't fix, whether at another node or later. */
const finalCodes: ReadonlySet<ErrorCode> = new Set([
  "invalid-request",
  "offset-trimmed",
  "offset-out-of-range",
  "unknown-log",
  "keys-not-kept",
  "unauthenticated",
  "permission-denied",
]);

/** True if a read that failed with this error may succeed at another node or later. */
export function isReadRetryable(error: ProglogError): boolean {
  return !finalCodes.has(error.code);
}

/** The error for a call that ended because the client was closed. */
export function closedError(outcome: Outcome | null): ProglogError {
  const code = outcome === "unknown" ? "outcome-unknown" : "unavailable";
  return new ProglogError(code, "The client is closed.", { outcome, retryable: false });
}

/**
 * The error for a change that was refused after an earlier try had ended with an unknown outcome.
 * The refusal doesn't undo that try.
 */
export function stillUnknown({ code, message, retryable, fields }: ProglogError): ProglogError {
  return new ProglogError(code, message, { outcome: "unknown", retryable, fields });
}

/** Returns the error of a step as the error of the whole call, which has this outcome. */
export function withOutcome(error: ProglogError, outcome: Outcome): ProglogError {
  if (error.outcome === outcome) return error;
  const { code, message, retryable, fields } = error;
  return new ProglogError(code, message, { outcome, retryable, fields, cause: error });
}
