/**
 * Decides whether a reader may go on after retention has deleted the records at which it starts.
 *
 * This file must not use Node's modules, because the client for browsers uses it too.
 */
import { ProglogError } from "../../common/errors.js";
import type { From } from "./read-options.js";

/** Where the log starts, if the error is `offset-trimmed`; otherwise 0. */
export function trimmedTo(error: unknown): number {
  if (!(error instanceof ProglogError) || error.code !== "offset-trimmed") return 0;
  const { startOffset } = error.fields;
  return typeof startOffset === "number" ? startOffset : 0;
}

/**
 * The highest offset to which a reader may skip before its first record. A reader that follows the
 * log must not miss records that were appended after it began.
 *
 * @param endOffset Where the log ended when the reader began; Infinity if that isn't known.
 */
export function startMaxOf(
  { from, follow }: { readonly from: From; readonly follow: boolean },
  endOffset: number,
): number {
  if (typeof from === "number" && from >= 0) return 0;
  return follow ? endOffset : Infinity;
}
