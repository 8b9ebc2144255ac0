/**
 * Turns a time into an offset, for a change that would drop all records or jobs if the time were in
 * the future by mistake.
 */
import { invalid } from "../../common/errors.ts";
import type { LogService } from "../api.ts";
import { notApplied } from "../leader.ts";

/** A program that passes the present time may have a clock that is this far ahead. */
const skewMs = 500;

/**
 * The offset at which a consumer from this time starts.
 *
 * @param terms `future` words the refusal of a time that hasn't come yet.
 * @throws ProglogError `invalid-request`; the errors of a read.
 */
export async function offsetAtPastTime(
  log: Pick<LogService, "list">,
  timestampMs: number,
  { nowMs, future }: { readonly nowMs: number; readonly future: (time: string) => string },
): Promise<number> {
  if (timestampMs > nowMs + skewMs) {
    // A number can lie beyond the last date.
    const time = new Date(timestampMs);
    throw invalid(future(Number.isNaN(time.getTime()) ? `${timestampMs} ms` : time.toISOString()));
  }
  const from = { kind: "timestamp", timestampMs } as const;
  const page = await log
    .list({ from, limit: 1, bytesMax: 1, consistency: "local" })
    .catch(notApplied);
  return page.records[0]?.offset ?? page.next;
}
