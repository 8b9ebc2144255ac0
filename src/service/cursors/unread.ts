/**
 * How many records a cursor hasn't reached: those that still exist, and those that don't.
 * Descriptions, metrics and findings all count them here. As in Kafka, the lag includes the offsets
 * of records that compaction has removed, because counting the others would mean reading them.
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
