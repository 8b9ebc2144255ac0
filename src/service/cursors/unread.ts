/**
 * Computes a cursor's lag, and how many records were deleted before it reached them. Descriptions,
 * metrics and findings all use this. As in Kafka, the lag includes the offsets of records that
 * compaction has removed, because an exact count would mean reading the log.
 */
import type { CursorDescription } from "../../common/api/log-description.js";

/** The counts for a cursor at this offset, in a log with these ends. */
export function unreadAt(
  offset: number,
  { startOffset, endOffset }: { readonly startOffset: number; readonly endOffset: number },
): Pick<CursorDescription, "lag" | "deleted"> {
  const lag = Math.max(0, endOffset - Math.max(offset, startOffset));
  return offset < startOffset ? { lag, deleted: startOffset - offset } : { lag };
}
