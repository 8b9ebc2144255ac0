/**
 * Reads the records of jobs, and what they say about their job: its key and its delay. Long reads
 * share the turns of the event loop with all other readers.
 */
import { delayHeaders, queueRanges } from "../../common/api/queues.js";
import { ProglogError } from "../../common/errors.js";
import type { LogRecord, RecordBatch } from "../../common/record.js";
import { decodeFrom, nextRecordPosition, slicesOf } from "../../common/record.js";
import { parseTimestamp } from "../../common/api/time-text.js";
import { unknownLog } from "../../replica/refusals.js";
import type { Replica } from "../../replica/replica.js";
import type { ParkedJob } from "../../storage/checkpoint/rows.js";
import { isTrimmedError } from "../../storage/commit-log/trimmed.js";
import { DamageError } from "../../storage/damage.js";
import { hashOf, keyIdOf } from "./job-keys.js";

const readBytes = 256 * 1024;
/** An answer ends with the record that makes it larger than this. */
export const answerBytesMax = 1024 * 1024;

/**
 * Reads batches from an offset on, or from the start of the log if that is later. A trim during the
 * read leaves none.
 *
 * @throws ProglogError `data-damaged`, `unknown-log`
 */
export async function readBatches(
  { logs }: Replica,
  log: number,
  offset: number,
  bytesMax: number,
): Promise<RecordBatch[]> {
  if (!logs.has(log)) throw unknownLog("The log was deleted.");
  const commitLog = logs.at(log);
  const from = Math.max(offset, commitLog.startOffset);
  return commitLog.read(from, bytesMax).catch((cause: unknown) => {
    if (isTrimmedError(cause) || !logs.has(log)) return [];
    if (!(cause instanceof DamageError)) throw cause;
    const detail = "A job's record is damaged on the leader. Retry.";
    throw new ProglogError("data-damaged", detail, { cause });
  });
}

/**
 * Reads some records of a log, a few at a time. Trimmed records are left out.
 *
 * @param wanted Returns the first offset to read from its argument on, or Infinity.
 * @throws ProglogError `data-damaged`, `unknown-log`
 */
async function* readRecords(
  replica: Replica,
  log: number,
  wanted: (from: number) => number,
): AsyncGenerator<LogRecord[], void> {
  const { logs, keys } = replica;
  for (let next = 0; ;) {
    if (!logs.has(log)) throw unknownLog("The log was deleted.");
    const commitLog = logs.at(log);
    next = wanted(Math.max(next, commitLog.startOffset));
    if (next >= commitLog.endOffset) return;
    const isAlone = wanted(next + 1) > next + 64;
    const batches = await readBatches(replica, log, next, isAlone ? 1 : readBytes);
    let records: LogRecord[] = [];
    for (const slice of batches.flatMap((batch) => [...slicesOf(batch, 1000)])) {
      if (next >= slice.offset + slice.count) continue;
      const turn = keys.readTurns.take(1 + slice.count / 8 + slice.records.length / 1024);
      if (turn !== undefined || records.length >= 500) {
        yield records;
        records = [];
        await turn;
      }
      for (let at = 0, position = 0; at < slice.count && next < Infinity; at += 1) {
        if (slice.offset + at === next) {
          records.push(decodeFrom(slice, at, position));
          next = wanted(next + 1);
        }
        position = nextRecordPosition(slice.records, position);
      }
    }
    yield records;
  }
}

/** Reads the records at these offsets, which rise. Trimmed records are left out. */
export function recordsAt(
  replica: Replica,
  log: number,
  offsets: readonly number[],
): AsyncGenerator<LogRecord[], void> {
  let at = 0;
  const wanted = (from: number): number => {
    while (at > 0 && (offsets[at - 1] ?? 0) >= from) at -= 1;
    while ((offsets[at] ?? Infinity) < from) at += 1;
    return offsets[at] ?? Infinity;
  };
  return readRecords(replica, log, wanted);
}

/** The job of a record that nobody has tried yet. */
export function jobOf(record: LogRecord, nowMs: number): ParkedJob {
  const { offset, headers } = record;
  const hash = hashOf(keyIdOf(record));
  // Timestamps never fall, so a wrong clock can leave them ahead of the time for hours.
  const timestampMs = Math.min(record.timestampMs, nowMs);
  const delay = headers?.[delayHeaders.delayMs];
  const runAt = headers?.[delayHeaders.runAt];
  const delayMs = delay === undefined ? 0 : /^\d{1,16}$/.test(delay) ? Number(delay) : Number.NaN;
  const runAtMs = runAt === undefined ? 0 : (parseTimestamp(runAt) ?? Number.NaN);
  const atMs = Math.max(timestampMs + delayMs, runAtMs);
  if (atMs - timestampMs <= queueRanges.delayMs.maximum) {
    const state = atMs > nowMs ? "delayed" : "waiting";
    return { offset, state, atMs, attempts: 0, hash };
  }
  const error = Number.isNaN(delayMs)
    ? `The header ${delayHeaders.delayMs} must be a whole number of milliseconds.`
    : Number.isNaN(runAtMs)
      ? `The header ${delayHeaders.runAt} must be a time such as 2030-01-31T12:00:00Z.`
      : "The job's delay is longer than a year.";
  return { offset, state: "dead", atMs: nowMs, attempts: 0, hash, error };
}
