/**
 * Turns the `from` of a new or rewound queue into the offset of its first job. That is the record
 * at which a consumer with the same `from` starts.
 */
import type { QueueStart } from "../../common/api/queues/queues.ts";
import { startTimeOf } from "../../common/api/queues/queues.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogService } from "../api.ts";
import { offsetAtPastTime } from "../records/past-time.ts";

/**
 * @param from It has passed `checkStart`.
 * @throws ProglogError `invalid-request`, `offset-trimmed`; the errors of a read.
 */
export async function firstJobOf(
  log: Pick<LogService, "bounds" | "list">,
  from: QueueStart,
  nowMs: number,
): Promise<number> {
  const { startOffset, endOffset } = log.bounds();
  if (from === "earliest") return 0;
  if (from === "latest") return endOffset;
  if (typeof from === "number") {
    // 0, `-n` and a time only set a limit, so they stop at the oldest record.
    if (from > 0 && from < startOffset) throw trimmed(from, startOffset);
    if (from <= endOffset) return from < 0 ? Math.max(0, endOffset + from) : from;
    throw new ProglogError("invalid-request", 'The "from" offset is beyond the end of the log.');
  }
  const future = (time: string): string =>
    `A queue can't start at ${time}, a future time. To skip all records, use "latest".`;
  return offsetAtPastTime(log, startTimeOf(from) ?? 0, { nowMs, future });
}

function trimmed(from: number, startOffset: number): ProglogError {
  const what = `A queue can't start at offset ${from}, because the log starts at ${startOffset}.`;
  const detail = `${what} To start at the oldest record, use "earliest".`;
  const fields = { startOffset };
  return new ProglogError("offset-trimmed", detail, { fields, outcome: "not_applied" });
}
