/**
 * The errors for records and segments that a trim has removed. They don't mean damage: a reader can
 * continue at the new start of the log.
 */
import { ProglogError } from "../../common/errors.ts";

/** The error for an offset below the start of the log. */
export function offsetTrimmed(offset: number, startOffset: number): ProglogError {
  const start = `The log starts at offset ${String(startOffset)}`;
  const detail = `${start}; offset ${offset} has been trimmed.`;
  return new ProglogError("offset-trimmed", detail, { fields: { startOffset } });
}

/** True for errors from `offsetTrimmed`. */
export function isTrimmedError(error: unknown): boolean {
  return error instanceof ProglogError && error.code === "offset-trimmed";
}

/** Turns the error of a read below the start of the log into an empty result. */
export function noneIfTrimmed(error: unknown): never[] {
  if (isTrimmedError(error)) return [];
  throw error;
}

/** The error for reading or replacing a trimmed segment. */
export function segmentTrimmed(): ProglogError {
  return new ProglogError("unavailable", "The segment has been trimmed.");
}
