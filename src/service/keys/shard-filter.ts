/**
 * Finds the shards of stored records, so that a consumer of a group gets only its own (ADR-0123).
 *
 * Invariant: a record's shard is the one that a client computes from the decoded record. Otherwise
 * no consumer would handle it.
 */
import { shardOf, shardOfAscii } from "../../common/api/cursors/shares.ts";
import { endOffsetOf } from "../../common/api/gapped-batch.ts";
import type { Shards } from "../../common/api/keys/keys.ts";
import { plainBatches } from "../../common/api/merged-batch.ts";
import { recordAttributes, recordHeaderBytes, textBytesAt } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { progressTo } from "./match-reader.ts";

/** The shard of the record at a position. */
export function shardAt(offset: number, records: Buffer, position: number): number {
  const attributes = records[position + 4] ?? 0;
  if ((attributes & recordAttributes.hasKey) === 0) return shardOf({ offset });
  const start = position + recordHeaderBytes + 2;
  const end = start + textBytesAt(records, start - 2);
  // A gRPC writer can store a key that isn't UTF-8 as text. Readers see it with replacements.
  return (
    shardOfAscii(records, start, end) ??
    ((attributes & recordAttributes.hasKeyBytes) === 0
      ? shardOf({ offset, key: records.toString("utf8", start, end) })
      : shardOf({ offset, keyBytes: records.subarray(start, end) }))
  );
}

/** The batch itself if all its records are wanted; otherwise those, and a progress report. */
export function ofShards(batch: RecordBatch, shards: Shards): RecordBatch[] {
  const parts = plainBatches(
    batch,
    (offset, records, at) => offset >= (shards.get(shardAt(offset, records, at)) ?? Infinity),
  );
  const count = parts.reduce((sum, part) => sum + part.count, 0);
  return count === batch.count ? [batch] : [...parts, progressTo(endOffsetOf(batch))];
}
