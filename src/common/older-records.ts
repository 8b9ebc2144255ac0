/**
 * Converts records for readers that don't know disk format 3, and would refuse its attributes.
 *
 * Such a reader gets no key instead of a binary one, the last text of each header, an empty value
 * instead of null, and no producer's time. Every other record keeps its bytes.
 */
import {
  decodeRecord,
  detailAttributes,
  encodeRecords,
  nextRecordPosition,
  slicesOf,
} from "./record.js";
import type { RecordBatch } from "./record.js";

/** The first disk format whose records can have details. */
export const formatWithDetails = 3;

const sliceCount = 1024;

/**
 * Yields a well-formed batch in the old encoding: the batch itself if it has no details, and
 * otherwise parts that are each quick to convert.
 */
export function* olderBatches(batch: RecordBatch): Generator<RecordBatch, void> {
  if (!hasDetails(batch.records)) {
    yield batch;
    return;
  }
  for (const slice of slicesOf(batch, sliceCount)) {
    const { records } = slice;
    const parts: Buffer[] = [];
    for (let at = 0; at < records.length; at = nextRecordPosition(records, at)) {
      const record = records.subarray(at, nextRecordPosition(records, at));
      parts.push(hasDetails(record) ? encodeRecords([decodeRecord(record, 0)]) : record);
    }
    yield { ...slice, records: Buffer.concat(parts) };
  }
}

function hasDetails(records: Buffer): boolean {
  for (let at = 0; at < records.length; at = nextRecordPosition(records, at)) {
    if (((records[at + 4] ?? 0) & detailAttributes) !== 0) return true;
  }
  return false;
}
