/**
 * Turns a time into an offset, for a change that would drop all records or jobs if the time were in
 * the future by mistake.
 */
import { invalid } from "../../common/errors.ts";
import type { LogService } from "../api.ts";
import { notApplied } from "../leader.ts";

/** Healthy clocks differ by less than this. Moves of cursors and groups allow for it. */
export const cursorSkewMs = 10_000;

interface Terms {
  readonly nowMs: number;
  /** Words the refusal of a time that hasn't come yet. */
  readonly future: (time: string) => string;
  /** A program that passes the present time may have a clock that is this far ahead. */
  readonly skewMs?: number;
}

/**
 * The offset at which a consumer from this time starts.
 *
 * @throws ProglogError `invalid-request`; the errors of a read.
 */
export async function offsetAtPastTime(
  log: Pick<LogService, "list">,
  timestampMs: number,
  { nowMs, future, skewMs = 500 }: Terms,
): Promise<number> {
  const from = { kind: "timestamp", timestampMs } as const;
  const page = await log
    .list({ from, limit: 1, bytesMax: 1, consistency: "local" })
    .catch(notApplied);
  // A clock that was ahead may have dated records in the future, and their times are valid.
  if (page.records.length === 0 && timestampMs > nowMs + skewMs) {
    // A number can lie beyond the last date.
    const time = new Date(timestampMs);
    throw invalid(future(Number.isNaN(time.getTime()) ? `${timestampMs} ms` : time.toISOString()));
  }
  return page.records[0]?.offset ?? page.next;
}
