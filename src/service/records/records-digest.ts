/**
 * The digest of some records, which tells a retry from other records under the same sequence.
 *
 * It covers keys, values and headers. It leaves out the producer's times, because clients may give
 * a retry new ones. Digests are stored (format 4), so the result must never change.
 */
import { createHash } from "node:crypto";

import type { Steps } from "../../common/work-budget.js";
import {
  nextRecordPosition,
  recordAttributes,
  recordTimeBytes,
  slicesOf,
  valuePosition,
} from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";

const sliceCount = 4096;
const digestBytes = 6;

/** Returns 48 bits. A CRC wouldn't do: values that end with their own CRC all have the same one. */
export function* digestOf(batches: readonly RecordBatch[]): Steps<number> {
  const hash = createHash("sha256");
  for (const batch of batches) {
    for (const { records, count } of slicesOf(batch, sliceCount)) {
      yield 1 + count / 128 + records.length / 4096;
      hash.update(withoutTimes(records));
    }
  }
  return hash.digest().readUIntBE(0, digestBytes);
}

/** The records as they would be encoded without their producer's times. */
function withoutTimes(records: Buffer): Buffer {
  const copy = Buffer.from(records);
  // The bytes before `from` have moved to their place, which ends at `to`.
  let [from, to] = [0, 0];
  for (let at = 0, end; at < records.length; at = end) {
    end = nextRecordPosition(records, at);
    const attributes = records[at + 4] ?? 0;
    if ((attributes & recordAttributes.hasTime) === 0) continue;
    copy.writeUInt32BE(end - at - 4 - recordTimeBytes, at);
    copy[at + 4] = attributes & ~recordAttributes.hasTime;
    const timeAt = valuePosition(records, at, end) - recordTimeBytes;
    copy.copyWithin(to, from, timeAt);
    to += timeAt - from;
    from = timeAt + recordTimeBytes;
  }
  return copy.copyWithin(to, from).subarray(0, to + records.length - from);
}
