/**
 * Holes: runs of offsets whose records were removed, by compaction or by an erasure.
 *
 * A hole is a batch that has a count but no bytes. It can span billions of offsets, so nothing may
 * do work for each of them. Its timestamp is at most that of the removed records, and timestamps
 * still never fall along a log.
 */
import { isUtf8 } from "node:buffer";

import { erasedHeader, erasesKey, removedHeader } from "./api/cleaning/removal.ts";
import {
  decodeRecord,
  encodeRecords,
  isHole,
  nextRecordPosition,
  recordAttributes,
} from "./record.ts";
import type { RecordBatch } from "./record.ts";

const nothing = Buffer.alloc(0);

export function holeOf(offset: number, count: number, timestampMs: number): RecordBatch {
  return { offset, count, timestampMs, records: nothing };
}

/** An encoded record with one header, and with null as its value. */
function marker(header: string, key?: Uint8Array): Buffer {
  const { hasKey, hasHeaders, isNull } = recordAttributes;
  const headers = encodeRecords([{ value: nothing, headers: { [header]: "true" } }]).subarray(5);
  if (key === undefined)
    return encodeRecords([{ attributes: hasHeaders | isNull, value: headers }]);
  const value = Buffer.concat([Buffer.of(key.length >> 8, key.length), key, headers]);
  const kind = isUtf8(key) ? hasKey : hasKey | recordAttributes.hasKeyBytes;
  return encodeRecords([{ attributes: kind | hasHeaders | isNull, value }]);
}

const stub = marker(removedHeader);

/** The tombstone with which an erasure starts. The key has at most 65 535 bytes. */
export function erasureTombstone(key: Uint8Array): Buffer {
  return marker(erasedHeader, key);
}

/** Finds the tombstones of erasures in a well-formed batch. `end` is the position after each. */
export function erasuresAmong(records: Buffer): Record<"ordinal" | "end", number>[] {
  const { hasKey, hasKeyBytes, hasHeaders, isNull } = recordAttributes;
  const found = [];
  for (let at = 0, ordinal = 0; at < records.length; ordinal += 1) {
    const end = nextRecordPosition(records, at);
    const mayErase = ((records[at + 4] ?? 0) & ~hasKeyBytes) === (hasKey | hasHeaders | isNull);
    if (mayErase && erasesKey(decodeRecord(records, at))) found.push({ ordinal, end });
    at = end;
  }
  return found;
}

/** Returns a writer's batch. In exact copies of an erasure's tombstone, `true` becomes `copy`. */
export function withoutErasures(records: Buffer): Buffer {
  const found = erasuresAmong(records);
  if (found.length === 0) return records;
  const changed = Buffer.from(records);
  for (const { end } of found) changed.write("copy", end - "true".length);
  return changed;
}

/** Yields a batch itself, or else a stub for each offset of a hole, some at a time. */
export function* withStubs(batch: RecordBatch, countMax = 1024): Generator<RecordBatch, void> {
  if (!isHole(batch)) {
    yield batch;
    return;
  }
  const all = Buffer.alloc(Math.min(batch.count, countMax) * stub.length, stub);
  for (let at = 0; at < batch.count; at += countMax) {
    const count = Math.min(countMax, batch.count - at);
    const records = all.subarray(0, count * stub.length);
    yield { offset: batch.offset + at, count, timestampMs: batch.timestampMs, records };
  }
}

/** A batch with the stub for one offset of a hole. */
export function stubAt(offset: number, { timestampMs }: RecordBatch): RecordBatch {
  return { offset, count: 1, timestampMs, records: stub };
}
