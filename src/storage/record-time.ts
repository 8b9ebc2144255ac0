/**
 * The time of a record as Kafka's clients see it: its producer's, or else that of its append.
 *
 * It depends only on the stored bytes. A topic's settings decide what is stored, and a later change
 * of them changes no record's time. So a segment's summary of these times never goes out of date.
 */
import {
  nextRecordPosition,
  recordAttributes,
  recordTimeBytes,
  timeAt,
  valuePosition,
} from "../common/record.ts";
import type { RecordBatch } from "../common/record.ts";

const { hasTime } = recordAttributes;

/** The time of the record at a position of a well-formed batch. */
export function recordTime({ records, timestampMs }: RecordBatch, position: number): number {
  if (((records[position + 4] ?? 0) & hasTime) === 0) return timestampMs;
  const valueAt = valuePosition(records, position, records.length);
  return timeAt(records, valueAt - recordTimeBytes);
}

/** The highest time among the records of a well-formed batch; `-Infinity` if it has none. */
export function latestTimeOf(batch: RecordBatch): number {
  const { records } = batch;
  let latestMs = -Infinity;
  for (let at = 0; at < records.length; at = nextRecordPosition(records, at)) {
    latestMs = Math.max(latestMs, recordTime(batch, at));
  }
  return latestMs;
}
