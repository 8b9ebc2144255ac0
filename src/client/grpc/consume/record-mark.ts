/**
 * Makes the marks of a reader over gRPC (core/bookmark.ts).
 *
 * A mark never keeps a record's bytes, because the program may change or transfer them.
 */
import { crc32 } from "node:zlib";

import { deltaOf } from "../../../common/api/gapped-batch.js";
import { decodeFrom, nextRecordPosition } from "../../../common/record.js";
import type { LogRecord, RecordBatch } from "../../../common/record.js";
import type { Mark } from "../../core/loops/bookmark.js";

/** The mark of a record. */
export function markOf({ offset, timestampMs, value }: LogRecord): Mark {
  const digest = crc32(value);
  return { offset, timestampMs, digest: () => digest };
}

/** The mark of the last record of a batch that isn't empty. */
export function lastMarkOf(batch: RecordBatch): Mark {
  const last = batch.count - 1;
  let at = 0;
  for (let ordinal = 0; ordinal < last; ordinal += 1) at = nextRecordPosition(batch.records, at);
  return markOf(decodeFrom(batch, deltaOf(batch, last), at));
}
