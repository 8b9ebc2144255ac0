/**
 * A batch that leaves out records. A read by key sends the matches of a stored batch in this form,
 * because a batch for each run of matches would cost far more than the records themselves.
 *
 * Only a reader that asks for it (`RecordMatch.gaps`) gets such a batch.
 *
 * | Bytes of `offsetDeltas` | Content                                                     |
 * | ----------------------- | ----------------------------------------------------------- |
 * | 2 for each record       | its offset minus that of the first record; big-endian, rising |
 */
import { offsetDeltaBytes, offsetOf, timeDeltaBytes } from "../record.ts";
import type { RecordBatch } from "../record.ts";

/** The offset after the last record. */
export function endOffsetOf(batch: RecordBatch): number {
  return batch.count === 0 ? batch.offset : offsetOf(batch, batch.count - 1) + 1;
}

/** False if the deltas don't fit the records, or those of the offsets don't rise from 0. */
export function hasSoundDeltas(batch: RecordBatch): boolean {
  const { offsetDeltas, timeDeltas, count } = batch;
  if (timeDeltas !== undefined && timeDeltas.length !== count * timeDeltaBytes) return false;
  if (offsetDeltas === undefined) return true;
  if (count === 0 || offsetDeltas.length !== count * offsetDeltaBytes) return false;
  for (let ordinal = 1; ordinal < count; ordinal += 1) {
    if (offsetOf(batch, ordinal) <= offsetOf(batch, ordinal - 1)) return false;
  }
  return offsetOf(batch, 0) === batch.offset;
}
