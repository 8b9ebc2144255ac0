/**
 * Reads a few records of a key with one look-up, for `last()` and `update()`.
 *
 * This is only a fast path. It gives up if the index lags, if a record is removed, evicted or
 * damaged, or if the log is trimmed or rewritten meanwhile. The caller then falls back to a stream,
 * which handles those cases.
 */
import { needsIndex } from "../../common/api/keys/keys.ts";
import type { KeyReadRequest } from "../../common/api/keys/keys.ts";
import { rawKeyAt } from "../../common/api/keys/record-match.ts";
import { isHole, nextRecordPosition, rawKeyOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { KeyIndex } from "../../storage/keys/key-index.ts";
import type { FoundKey, ListRequest } from "../api.ts";
import type { LogHandle } from "../records/log-handle.ts";

/** The size limit of a response. It's small enough to skip the readers' memory budget. */
export const keyReadBytesMax = 16 * 1024;
/** The limit of the fast path, which reads records one by one. A stream batches adjacent reads. */
const countMax = 8;

/** The key, if a request asks for nothing but its newest record. */
export function newestKeyOf(request: ListRequest): string | undefined {
  const { match, from, purgeCount, limit, consistency = "linearizable" } = request;
  if (match === undefined || !("key" in match) || match.last !== 1) return undefined;
  const isPlain = needsIndex(match) && purgeCount === undefined;
  const isWhole = from.kind === "earliest" && limit > 1 && consistency === "linearizable";
  return isPlain && isWhole ? match.key : undefined;
}

/**
 * @param keep Gets the key's newest record.
 * @throws ProglogError as `LogHandle.records` does; DiskError
 */
export async function tryFastKeyRead(
  handle: Pick<LogHandle, "records">,
  index: Pick<KeyIndex, "newest">,
  { key, last = Infinity }: Pick<KeyReadRequest, "key" | "last">,
  keep?: (newest: RecordBatch) => void,
): Promise<FoundKey | undefined> {
  const log = handle.records;
  const { startOffset: from, endOffset: to, generation } = log;
  const offsets = await index.newest(key, Math.min(last, countMax + 1), { from, to });
  if (offsets === undefined || offsets.length > countMax) return undefined;
  const rawKey = rawKeyOf(key);
  const isSame = (): boolean =>
    handle.records === log && log.generation === generation && log.startOffset === from;
  return async () => {
    const batches: RecordBatch[] = [];
    let bytes = 0;
    for (const offset of offsets) {
      if (!isSame() || log.evicted.at(offset) !== undefined) return undefined;
      const [batch] = await log.read(offset, 1).catch(() => []);
      if (batch === undefined || isHole(batch) || rawKeyAt(batch.records, 0) !== rawKey)
        return undefined;
      const record = batch.records.subarray(0, nextRecordPosition(batch.records, 0));
      bytes += record.length;
      if (bytes > keyReadBytesMax) break;
      // Copy the record, because a view would keep the whole read buffer in memory.
      const records = Buffer.from(record);
      batches.push({ offset, count: 1, timestampMs: batch.timestampMs, records });
    }
    if (!isSame()) return undefined;
    const newest = batches[offsets.length - 1];
    if (newest !== undefined) keep?.(newest);
    return { batches, isWhole: bytes <= keyReadBytesMax };
  };
}
