/**
 * Converts batches for gRPC readers that don't ask for the newest encoding of records.
 *
 * A reader that can't decode holes gets a stub for each of their offsets. One that can't decode
 * details gets no key instead of a binary one, the last text of each header, an empty value instead
 * of null, and no producer's time. Every other record keeps its bytes.
 */
import { stubAt, withStubs } from "./holes.ts";
import {
  decodeRecord,
  detailAttributes,
  encodeRecords,
  isHole,
  nextRecordPosition,
  slicesOf,
} from "./record.ts";
import type { RecordBatch } from "./record.ts";

/** The lowest value of `format` in a `ConsumeBatches` request that allows each feature. */
export const recordEncodingFor = { details: 3, holes: 4 } as const;

const sliceCount = 1024;

/** Yields a well-formed batch in the reader's encoding, a part at a time. */
export function* batchesFor(encoding: number, stored: RecordBatch): Generator<RecordBatch, void> {
  if (encoding < recordEncodingFor.holes && isRemoved(stored)) {
    // The value is empty, not null. A reader that doesn't know stubs would pass a null on as data.
    for (const stubs of withStubs(stored)) yield* olderBatches(stubs);
  } else if (encoding < recordEncodingFor.details) yield* olderBatches(stored);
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
