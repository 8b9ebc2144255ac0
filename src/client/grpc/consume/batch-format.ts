/**
 * Lets the consumer loop look into encoded batches, without decoding all their records.
 *
 * A fingerprint never keeps a record's bytes, because the program may change or transfer them.
 */
import { crc32 } from "node:zlib";

import { endOffsetOf } from "../../../common/api/gapped-batch.ts";
import { isStub } from "../../../common/api/cleaning/removal.ts";
import { ProglogError } from "../../../common/errors.ts";
import {
  cutOut,
  decodeFrom,
  isHole,
  nextRecordPosition,
  offsetOf,
  timestampOf,
  valuePosition,
} from "../../../common/record.ts";
import type { LogRecord, RecordBatch } from "../../../common/record.ts";
import type { Fingerprint } from "../../core/consumers/bookmark.ts";
import type { BatchFormat } from "../../core/consumers/read-source.ts";

export const batchFormat: BatchFormat<RecordBatch> = {
  endOf: endOffsetOf,
  from(batch, offset) {
    const part = batch.offsetDeltas === undefined ? cutOut(batch, offset, Infinity) : undefined;
    if (part !== undefined) return part;
    const detail = `The node sent records before ${offset} again.`;
    throw new ProglogError("internal", detail, { outcome: null });
  },
  lastFingerprintOf: (batch) =>
    batch.count === 0 || isHole(batch) ? undefined : lastFingerprintOf(batch),
};

/** The fingerprint of a record. */
export function fingerprintOf(
  record: Pick<LogRecord, "offset" | "timestampMs" | "value" | "headers">,
): Fingerprint {
  const { offset, timestampMs, value } = record;
  if (isStub(record)) return { offset, timestampMs, isRemoved: true };
  const digest = crc32(value);
  return { offset, timestampMs, digest: () => digest };
}

/** The fingerprint of a batch's last record. Its headers are decoded only if it may be a stub. */
function lastFingerprintOf(batch: RecordBatch): Fingerprint {
  const { records } = batch;
  const last = batch.count - 1;
  let at = 0;
  for (let ordinal = 0; ordinal < last; ordinal += 1) at = nextRecordPosition(records, at);
  const end = nextRecordPosition(records, at);
  const value = records.subarray(valuePosition(records, at, end), end);
  if (value.length === 0) return fingerprintOf(decodeFrom(batch, last, at));
  const timestampMs = timestampOf(batch, last);
  return fingerprintOf({ offset: offsetOf(batch, last), timestampMs, value });
}
