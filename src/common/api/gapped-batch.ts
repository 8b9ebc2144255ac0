/**
 * A batch that leaves out records. A read by key sends the matches of a stored batch in this form,
 * because a batch for each run of matches would cost far more than the records themselves.
 *
 * Only a reader that asks for it (`KeyMatch.gaps`) gets such a batch.
 *
 * | Bytes of `offsetDeltas` | Content                                                     |
 * | ----------------------- | ----------------------------------------------------------- |
 * | 2 for each record       | its offset minus that of the first record; big-endian, rising |
 */
import type { RecordBatch } from "../record.js";

/** The size of one delta. */
export const deltaBytes = 2;

export interface GappedBatch extends RecordBatch {
  /** Without it, the offsets are consecutive. */
  readonly offsetDeltas?: Buffer;
}

/** How far the offset of a batch's record is from that of the first one. */
export function deltaOf({ offsetDeltas }: GappedBatch, ordinal: number): number {
  return offsetDeltas === undefined ? ordinal : offsetDeltas.readUInt16BE(ordinal * deltaBytes);
}

/** The offset after the last record. */
export function endOffsetOf(batch: GappedBatch): number {
  return batch.count === 0 ? batch.offset : batch.offset + deltaOf(batch, batch.count - 1) + 1;
}

/** False if the deltas don't fit the records, or don't rise from 0. */
export function hasSoundDeltas(batch: GappedBatch): boolean {
  const { offsetDeltas, count } = batch;
  if (offsetDeltas === undefined) return true;
  if (count === 0 || offsetDeltas.length !== count * deltaBytes) return false;
  for (let ordinal = 1; ordinal < count; ordinal += 1) {
    if (deltaOf(batch, ordinal) <= deltaOf(batch, ordinal - 1)) return false;
  }
  return deltaOf(batch, 0) === 0;
}
