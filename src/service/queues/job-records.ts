/**
 * Derives a job's initial state from its record: key hash, priority and due time. A job with an
 * invalid delay starts as dead, so that it doesn't block its queue.
 */
import { ruleHeaders } from "../../common/api/queues/job-options.ts";
import { delayHeaders, queueRanges } from "../../common/api/queues/queues.ts";
import { slipInRunAt } from "../../common/api/queues/time-slips.ts";
import { isErasure, isStub } from "../../common/api/cleaning/removal.ts";
import { parseTimestamp } from "../../common/api/time-text.ts";
import type { LogRecord } from "../../common/record.ts";
import type { ParkedJob } from "../../storage/checkpoint/rows.ts";
import { hashOf, keyIdOf } from "./job-keys.ts";
import { priorityRankOf } from "./job-priorities.ts";

/** An answer ends with the record that makes it larger than this. */
export const answerBytesMax = 1024 * 1024;

const noJobError = "The record is no job.";

/** A placeholder for an offset that queues skip: a hole, a stub, or an erasure's tombstone. */
export function noJobAt(offset: number): ParkedJob {
  return { offset, state: "dead", atMs: 0, attempts: 0, hash: 0, error: noJobError };
}

/** False for a stub, and for an erasure's tombstone. */
export function isJob(record: LogRecord): boolean {
  return !isErasure(record) && !isStub(record);
}

export function isNoJob({ error }: ParkedJob): boolean {
  return error === noJobError;
}

/** The state of a record's job before its first attempt. */
export function jobOf(record: LogRecord, nowMs: number): ParkedJob {
  const { offset, headers } = record;
  const hash = hashOf(keyIdOf(record));
  const level = priorityRankOf(headers?.[ruleHeaders.priority]);
  // Timestamps never decrease, so a wrong clock can leave them in the future for hours.
  const timestampMs = Math.min(record.timestampMs, nowMs);
  const delay = headers?.[delayHeaders.delayMs];
  const runAt = headers?.[delayHeaders.runAt];
  const delayMs = delay === undefined ? 0 : /^\d{1,16}$/.test(delay) ? Number(delay) : Number.NaN;
  const runAtMs = runAt === undefined ? 0 : (parseTimestamp(runAt) ?? Number.NaN);
  const atMs = Math.max(timestampMs + delayMs, runAtMs);
  const slip = slipInRunAt(runAtMs, timestampMs);
  if (slip === undefined && atMs - timestampMs <= queueRanges.delayMs.maximum) {
    const state = atMs > nowMs ? "delayed" : "waiting";
    return { offset, state, atMs, attempts: 0, hash, ...(level !== 0 && { level }) };
  }
  const error = Number.isNaN(delayMs)
    ? `The header ${delayHeaders.delayMs} must be a whole number of milliseconds.`
    : Number.isNaN(runAtMs)
      ? `The header ${delayHeaders.runAt} must be a time such as 2030-01-31T12:00:00Z.`
      : (slip ?? "The job's delay is longer than a year.");
  return {
    offset,
    state: "dead",
    atMs: nowMs,
    attempts: 0,
    hash,
    error,
    ...(level !== 0 && { level }),
  };
}
