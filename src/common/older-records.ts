/**
 * Converts batches for readers that don't know the newest disk format, and would refuse them.
 *
 * Below format 4, a reader gets a stub for each offset of a hole. Below format 3, it gets no key
 * instead of a binary one, the last text of each header, an empty value instead of null, and no
 * producer's time. Every other record keeps its bytes.
 */
import { formatFor } from "./formats.js";
import { stubAt, withStubs } from "./holes.js";
import {
  decodeRecord,
  detailAttributes,
  encodeRecords,
  isHole,
  nextRecordPosition,
  slicesOf,
} from "./record.js";
import type { RecordBatch } from "./record.js";

const sliceCount = 1024;

/** Yields a well-formed batch as a reader that knows this format takes it, a part at a time. */
export function* batchesFor(format: number, stored: RecordBatch): Generator<RecordBatch, void> {
  if (format < formatFor.holes && isRemoved(stored)) {
    // The value is empty, not null. A typed loop of release 0.3.0 would hand a null to its program.
    for (const stubs of withStubs(stored)) yield* olderBatches(stubs);
  } else if (format < formatFor.details) yield* olderBatches(stored);
  else yield stored;
}

/** True if a batch of a stream is a hole, or the stub that any reader gets at the log's end. */
export function isRemoved(batch: RecordBatch): boolean {
  return isHole(batch) || batch.records.equals(stubAt(batch.offset, batch).records);
}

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
