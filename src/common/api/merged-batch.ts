/**
 * A batch that joins several small ones, and has a timestamp for each record. A quiet log stores
 * each append as a batch, and handling each by itself would cost far more than its record.
 *
 * Only a reader that asks for it (`StreamRequest.merges`) gets such a batch.
 *
 * | Bytes of `timeDeltas` | Content                                           |
 * | --------------------- | ------------------------------------------------- |
 * | 4 for each record     | its timestamp minus that of the batch; big-endian |
 */
import { isRemoved } from "../older-records.ts";
import {
  isHole,
  nextRecordPosition,
  offsetDeltaBytes,
  offsetOf,
  timeDeltaBytes,
  timestampOf,
} from "../record.ts";
import type { RecordBatch } from "../record.ts";
import { endOffsetOf } from "./gapped-batch.ts";

/** A larger batch is sent as it is, because a copy would save nothing. */
const smallBytes = 32 * 1024;
export const mergedMax = { bytes: 128 * 1024, count: 1024 } as const;
const deltaMax = { offset: 2 ** 16 - 1, ms: 2 ** 32 - 1 };

interface MergeOptions {
  /** True if the result may leave out offsets (gapped-batch.ts). */
  readonly gaps?: boolean | undefined;
  /** No batch before this offset is joined with a later one. */
  readonly border?: number;
}

/** Joins the small ones among rising batches. Holes, stubs and progress reports stay apart. */
export function merged(
  batches: readonly RecordBatch[],
  { gaps = false, border = Infinity }: MergeOptions = {},
): readonly RecordBatch[] {
  const last = batches.at(-1);
  if (last === undefined || batches.length === 1) return batches;
  // A stream makes a stub only at the end of the log.
  const stub = isRemoved(last) ? last : undefined;
  const result: RecordBatch[] = [];
  let run: RecordBatch[] = [];
  let [bytes, count, next] = [0, 0, 0];
  const fits = (first: RecordBatch, batch: RecordBatch): boolean => {
    const laterMs = timestampOf(batch, batch.count - 1) - first.timestampMs;
    return (
      (gaps ? endOffsetOf(batch) - first.offset <= deltaMax.offset : batch.offset === next) &&
      (batch.offset < border || first.offset >= border) &&
      batch.timestampMs >= first.timestampMs &&
      laterMs <= deltaMax.ms &&
      bytes + batch.records.length <= mergedMax.bytes &&
      count + batch.count <= mergedMax.count
    );
  };
  const endRun = (): void => {
    if (run[0] !== undefined) result.push(run.length === 1 ? run[0] : joined(run[0], run, count));
    [run, bytes, count] = [[], 0, 0];
  };
  for (const batch of batches) {
    const { length } = batch.records;
    const isSmall = length > 0 && length < smallBytes && batch !== stub;
    if (run[0] !== undefined && !(isSmall && fits(run[0], batch))) endRun();
    (isSmall ? run : result).push(batch);
    if (!isSmall) continue;
    bytes += length;
    count += batch.count;
    next = endOffsetOf(batch);
  }
  endRun();
  return result;
}

function joined(first: RecordBatch, run: readonly RecordBatch[], count: number): RecordBatch {
  const offsets: number[] = [];
  const times: number[] = [];
  for (const batch of run) {
    for (let ordinal = 0; ordinal < batch.count; ordinal += 1) {
      offsets.push(offsetOf(batch, ordinal));
      times.push(timestampOf(batch, ordinal));
    }
  }
  const records = Buffer.concat(run.map((batch) => batch.records));
  return withDeltas({ ...placeOf(first, 0), count, records }, offsets, times);
}

/** Gives a batch the deltas that it needs for records with these offsets and timestamps. */
export function withDeltas(
  batch: RecordBatch,
  offsets: readonly number[],
  times: readonly number[],
): RecordBatch {
  const { offset, timestampMs, count } = batch;
  let result = batch;
  if (offsets.at(-1) !== offset + count - 1) {
    const offsetDeltas = Buffer.allocUnsafe(count * offsetDeltaBytes);
    offsets.forEach((one, at) => offsetDeltas.writeUInt16BE(one - offset, at * offsetDeltaBytes));
    result = { ...result, offsetDeltas };
  }
  if (times.every((one) => one === timestampMs)) return result;
  const timeDeltas = Buffer.allocUnsafe(count * timeDeltaBytes);
  times.forEach((one, at) => timeDeltas.writeUInt32BE(one - timestampMs, at * timeDeltaBytes));
  return { ...result, timeDeltas };
}

function placeOf(batch: RecordBatch, ordinal: number): Pick<RecordBatch, "offset" | "timestampMs"> {
  return { offset: offsetOf(batch, ordinal), timestampMs: timestampOf(batch, ordinal) };
}

/**
 * Splits a batch into batches without deltas, and doesn't copy its records.
 *
 * @param wants Leaves out the records for which it returns false.
 */
export function plainBatches(
  batch: RecordBatch,
  wants?: (offset: number, records: Buffer, position: number) => boolean,
): RecordBatch[] {
  const { records, offsetDeltas, timeDeltas } = batch;
  if ((offsetDeltas ?? timeDeltas ?? wants) === undefined || batch.count === 0) return [batch];
  if (isHole(batch)) return [];
  const runs: Record<"offset" | "timestampMs" | "count" | "start" | "end", number>[] = [];
  for (let ordinal = 0, start = 0, end = 0; ordinal < batch.count; ordinal += 1, start = end) {
    end = nextRecordPosition(records, start);
    const { offset, timestampMs } = placeOf(batch, ordinal);
    if (wants?.(offset, records, start) === false) continue;
    const run = runs.at(-1);
    if (run?.timestampMs === timestampMs && run.offset + run.count === offset) {
      run.count += 1;
      run.end = end;
    } else runs.push({ offset, timestampMs, count: 1, start, end });
  }
  return runs.map(({ offset, count, timestampMs, start, end }) => {
    return { offset, count, timestampMs, records: records.subarray(start, end) };
  });
}
