/**
 * The request and the answer of a trim, which deletes the oldest records of a log on request.
 * Browsers load this file, so it must never import a module of Node.
 */
import { parseTimestamp } from "../time-text.ts";

/** The first record to keep: an offset, `latest`, or a past time in RFC 3339. */
export type TrimPoint = number | string;

/** What a `TrimPoint` can be, for errors. */
export const trimForms = 'an offset, "latest", or a past time such as 2026-01-31T12:00:00Z';

export function isTrimPoint(before: TrimPoint): boolean {
  if (typeof before === "number") return Number.isSafeInteger(before) && before >= 0;
  return before === "latest" || parseTimestamp(before) !== undefined;
}

export interface TrimRequest {
  readonly log: string;
  readonly logId?: number | undefined;
  readonly before: TrimPoint;
  /** True: trim even if a queue, a cursor or a group still needs the records. */
  readonly force?: boolean | undefined;
}

/** The result of a trim. The counts leave out an earlier try whose answer was lost. */
export interface Trim {
  /** The log's first offset after the trim. */
  readonly startOffset: number;
  /** The number of deleted offsets, including those that compaction or an erasure had emptied. */
  readonly trimmed: number;
  /** The number of unfinished and dead jobs that were skipped, in all queues of the log. */
  readonly skipped: number;
}
