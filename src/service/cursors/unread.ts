/**
 * Computes a cursor's lag, and how many records were deleted before it reached them. Descriptions,
 * metrics and findings all use this. As in Kafka, the lag includes the offsets of records that
 * compaction has removed, because an exact count would mean reading the log.
 *
 * A stored offset of 0 means the oldest record, so that retention can't overtake a cursor before
 * its first commit. Callers see the start of the log instead, and may name that as a move's `from`.
 */
import type { CursorDescription } from "../../common/api/log-description.js";
import { formatFor } from "../../common/formats.js";
import type { Replica } from "../../replica/replica.js";
import { shareWith } from "../../state-machine/cursors/shares.js";
import type { CursorRow } from "../../storage/checkpoint/rows.js";

/** The counts for a cursor at this offset, in a log with these ends. */
export function unreadAt(
  offset: number,
  { startOffset, endOffset }: { readonly startOffset: number; readonly endOffset: number },
): Pick<CursorDescription, "lag" | "deleted"> {
  const lag = Math.max(0, endOffset - Math.max(offset, startOffset));
  return offset < startOffset ? { lag, deleted: startOffset - offset } : { lag };
}

/** The offset that callers see for a stored offset of this cursor. */
export function shownOffset(
  { logs, formats }: Replica,
  row: CursorRow,
  stored = row.offset,
): number {
  // An older leader would refuse a move from the shown offset. Kafka's groups have their own rule
  // for an offset that is gone.
  const isAtStart =
    stored === 0 && formats.applied >= formatFor.cursorsAtStart && row.usedMs === undefined;
  return isAtStart && logs.has(row.log) ? logs.boundsOf(row.log).startOffset : stored;
}

/** Where a cursor stands for callers, and what it has yet to read. */
export function positionOf(
  replica: Replica,
  row: CursorRow,
  stored = row.offset,
): Pick<CursorDescription, "offset" | "lag" | "deleted"> {
  const { logs } = replica;
  const offset = shownOffset(replica, row, stored);
  return { offset, ...(logs.has(row.log) ? unreadAt(offset, logs.boundsOf(row.log)) : { lag: 0 }) };
}

/** The `from` to store for a caller's move. */
export function storedFrom(replica: Replica, row: CursorRow, from: number, epoch: number): number {
  const { offset } = shareWith(row, epoch) ?? row;
  return offset === 0 && from <= shownOffset(replica, row, 0) ? 0 : from;
}
