/**
 * Computes record fingerprints for a gRPC reader (core/consumers/bookmark.ts).
 *
 * A fingerprint never keeps a record's bytes, because the program may change or transfer them.
 */
import { crc32 } from "node:zlib";

import { deltaOf } from "../../../common/api/gapped-batch.js";
import { isStub } from "../../../common/api/cleaning/removal.js";
import { decodeFrom, nextRecordPosition, valuePosition } from "../../../common/record.js";
import type { LogRecord, RecordBatch } from "../../../common/record.js";
import type { Fingerprint } from "../../core/consumers/bookmark.js";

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
export function lastFingerprintOf(batch: RecordBatch): Fingerprint {
  const { records, timestampMs } = batch;
  const last = batch.count - 1;
  let at = 0;
  for (let ordinal = 0; ordinal < last; ordinal += 1) at = nextRecordPosition(records, at);
  const end = nextRecordPosition(records, at);
  const value = records.subarray(valuePosition(records, at, end), end);
  if (value.length === 0) return fingerprintOf(decodeFrom(batch, deltaOf(batch, last), at));
  return fingerprintOf({ offset: batch.offset + deltaOf(batch, last), timestampMs, value });
}
