/**
 * Computes a digest of records, to distinguish a retry from a different append that reuses its
 * sequence.
 *
 * It covers keys, values and headers. It leaves out the producer's times, because clients may give
 * a retry new ones. Digests are stored, so the result must never change.
 */
import { createCipheriv } from "node:crypto";

import type { Steps } from "../../common/work-budget.ts";
import { recordAttributes, recordTimeBytes, slicesOf, valuePosition } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";

const sliceCount = 4096;
const digestBytes = 6;
/** The digest isn't a secret, so any fixed key will do. */
const [key, nonce] = [Buffer.from("proglog's digest"), Buffer.alloc(12)];
/** A reusable buffer that is large enough for most slices. It's never held across a `yield`. */
let scratch: Buffer | undefined;
const scratchBytes = 512 * 1024;

/**
 * Returns 48 bits of the records' GMAC, which is four times as quick as SHA-256. A CRC
 * wouldn't do: values that end with their own CRC all have the same one.
 */
export function* digestOf(batches: readonly RecordBatch[]): Steps<number> {
  const mac = createCipheriv("aes-128-gcm", key, nonce);
  for (const batch of batches) {
    for (const { records, count } of slicesOf(batch, sliceCount)) {
      yield 1 + count / 128 + records.length / 16_384;
      mac.setAAD(withoutTimes(records));
    }
  }
  mac.final();
  return mac.getAuthTag().readUIntBE(0, digestBytes);
}

/**
 * Encodes the records without their producer's timestamps. The result is valid only until the next
 * call.
 */
function withoutTimes(records: Buffer): Buffer {
  scratch ??= Buffer.allocUnsafeSlow(scratchBytes);
  const copy = records.length <= scratchBytes ? scratch : Buffer.allocUnsafe(records.length);
  const view = new DataView(copy.buffer, copy.byteOffset, records.copy(copy));
  // The copy is compacted in place. The bytes before `from` are done, and now end at `to`.
  let [from, to] = [0, 0];
  for (let at = 0, end; at < records.length; at = end) {
    end = at + 4 + view.getUint32(at);
    const attributes = records[at + 4] ?? 0;
    if ((attributes & recordAttributes.hasTime) === 0) continue;
    view.setUint32(at, end - at - 4 - recordTimeBytes);
    copy[at + 4] = attributes & ~recordAttributes.hasTime;
    const timeAt = valuePosition(records, at, end) - recordTimeBytes;
    copy.copyWithin(to, from, timeAt);
    to += timeAt - from;
    from = timeAt + recordTimeBytes;
  }
  return copy.copyWithin(to, from, records.length).subarray(0, to + records.length - from);
}
