/**
 * Helpers that create and classify errors in both clients.
 *
 * Invariant: the `outcome` of an error is true for the whole call, not only for its last step.
 */
import { ProglogError } from "../../../common/errors.ts";
import type { ErrorCode, Outcome } from "../../../common/errors.ts";
import { withoutUrlSecrets } from "../../../common/text/secret-text.ts";

export { invalid } from "../../../common/errors.ts";

/** The error for a server that didn't answer in time. */
export function silent(server: string): ProglogError {
  const detail = `${withoutUrlSecrets(server)} didn't answer in time.`;
  return new ProglogError("unavailable", detail, { outcome: null });
}

/** The largest request that any node accepts, however large its records may be. */
export const requestBytesMax = (16 * 1024 + 64) * 1024;

export function tooLargeError(): ProglogError {
  const detail = "The append is over 16 MiB, so no node accepts it.";
  return new ProglogError("record-too-large", detail, { fields: { bytesMax: requestBytesMax } });
}

export const closedText = "The client is closed.";

/** The error for a call that ended because the client was closed. */
export function closedError(outcome: Outcome | null): ProglogError {
  const code = outcome === "unknown" ? "outcome-unknown" : "unavailable";
  return new ProglogError(code, closedText, { outcome, retryable: false });
}

export function isClosing(error: unknown): boolean {
  return hasCode(error, "unavailable") && error.message === closedText;
}

export function hasCode(error: unknown, code: ErrorCode): error is ProglogError {
  return error instanceof ProglogError && error.code === code;
}

/** A write that the connection leaves without an answer has an unknown outcome, with a cause. */
export function isUnanswered({ code, cause }: ProglogError): boolean {
  return code === "unavailable" || (code === "outcome-unknown" && cause !== undefined);
}

/** Where the log starts, if the error is `offset-trimmed`; otherwise 0. */
export function trimmedTo(error: unknown): number {
  const startOffset = hasCode(error, "offset-trimmed") ? error.fields["startOffset"] : 0;
  return typeof startOffset === "number" ? startOffset : 0;
}

/** Returns the error of a step as the error of the whole call, which has this outcome. */
export function withOutcome(error: ProglogError, outcome: Outcome): ProglogError {
  if (error.outcome === outcome) return error;
  const { code, message, retryable, fields } = error;
  return new ProglogError(code, message, { outcome, retryable, fields, cause: error });
}

/** The error for a change that failed in an earlier step, such as a lookup, and was never sent. */
export function notApplied(cause: unknown): ProglogError {
  const error = ProglogError.from(cause);
  if (error.code !== "outcome-unknown") return withOutcome(error, "not_applied");
  return new ProglogError("unavailable", error.message, { fields: error.fields, cause });
}

/**
 * Awaits a step that precedes a write.
 *
 * @throws what the step throws, marked `not_applied` because the write hasn't been sent.
 */
export async function beforeChange<T>(step: Promise<T>): Promise<T> {
  try {
    return await step;
  } catch (error) {
    // Anything else is the reason of the caller's signal.
    throw error instanceof ProglogError ? notApplied(error) : error;
  }
}

/** Starts the message of a timeout with the error that has caused it, if one is known. */
export function withCause(cause: ProglogError | undefined, message: string): string {
  if (cause === undefined) return message;
  return `${cause.message}${/[.?!]$/.test(cause.message) ? "" : "."} ${message}`;
}
