/**
 * Turns the time to which an operator moves a cursor into an offset. The leader does this for all
 * callers, so none of them can skip the unread records with a future time.
 */
import { invalid } from "../../common/errors.ts";
import { parseTimestamp } from "../../common/api/time-text.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";
import type { LogService } from "../api.ts";
import { committerOf } from "../kafka/group-names.ts";
import { cursorSkewMs, offsetAtPastTime } from "../records/past-time.ts";

/**
 * The offset to store for the first record at or after a time.
 *
 * @param known The cursor, if it exists.
 * @throws ProglogError `invalid-request`; the errors of a read.
 */
export async function cursorOffsetAt(
  records: Pick<LogService, "bounds" | "list">,
  time: string,
  { nowMs, known }: { readonly nowMs: number; readonly known: CursorRow | undefined },
): Promise<number> {
  const timeMs = parseTimestamp(time);
  if (timeMs === undefined)
    throw invalid("offset must be a whole number, or a time such as 2026-01-31T12:00:00Z.");
  const future = (text: string): string =>
    `A cursor can't be moved to ${text}, which is in the future. ` +
    'To skip all records, use "latest" or the end offset.';
  const offset = await offsetAtPastTime(records, timeMs, { nowMs, future, skewMs: cursorSkewMs });
  // Offset 0 stands for the oldest record as retention moves on, except in Kafka's groups.
  const isKafka = known !== undefined && committerOf(known) !== undefined;
  return isKafka || offset > records.bounds().startOffset ? offset : 0;
}
