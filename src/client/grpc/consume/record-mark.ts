/**
 * Makes the marks of a reader over gRPC (core/bookmark.ts).
 *
 * A mark never keeps a record's bytes, because the program may change or transfer them.
 */
import { crc32 } from "node:zlib";

import { deltaOf } from "../../../common/api/gapped-batch.js";
import { nextRecordPosition, valuePosition } from "../../../common/record.js";
import type { LogRecord, RecordBatch } from "../../../common/record.js";
import type { Mark } from "../../core/loops/bookmark.js";

/** The mark of a record. */
export function markOf(record: Pick<LogRecord, "offset" | "timestampMs" | "value">): Mark {
  const { offset, timestampMs, value } = record;
  const digest = crc32(value);
  return { offset, timestampMs, digest: () => digest };
}

/** The mark of the last record of a batch that isn't empty. Its headers aren't decoded. */
export function lastMarkOf(batch: RecordBatch): Mark {
  const { records, timestampMs } = batch;
  const last = batch.count - 1;
  let at = 0;
  for (let ordinal = 0; ordinal < last; ordinal += 1) at = nextRecordPosition(records, at);
  const end = nextRecordPosition(records, at);
  const value = records.subarray(valuePosition(records, at, end), end);
  return markOf({ offset: batch.offset + deltaOf(batch, last), timestampMs, value });
}
