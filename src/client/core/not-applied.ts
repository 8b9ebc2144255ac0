/**
 * The error for a change that failed in an earlier step, such as a lookup, and so was never sent.
 *
 * This file must not use Node's modules, because the client for browsers uses it too.
 */
import { ProglogError } from "../../common/errors.js";

/** Returns the step's error with the outcome `not_applied`. */
export function notApplied(cause: unknown): ProglogError {
  const error = ProglogError.from(cause);
  const { code, message, outcome, fields, retryable } = error;
  if (outcome === "not_applied") return error;
  const options = { outcome: "not_applied", fields, cause } as const;
  if (code === "outcome-unknown") return new ProglogError("unavailable", message, options);
  return new ProglogError(code, message, { ...options, retryable });
}

/** Waits for a step before a change. @throws what the step throws, with a true outcome. */
export async function beforeChange<T>(step: Promise<T>): Promise<T> {
  try {
    return await step;
  } catch (error) {
    // Anything else is the reason of the caller's signal.
    throw error instanceof ProglogError ? notApplied(error) : error;
  }
}
