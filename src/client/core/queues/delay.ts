/**
 * Turns the options `delayMs` and `runAt` of an append into the headers that a queue reads.
 * A queue would make a job with a wrong header dead, so wrong values are refused here.
 */
import { delayHeaders, queueRanges } from "../../../common/api/queues.js";
import { parseTimestamp } from "../../../common/api/time-text.js";
import type { Clock } from "../../../common/clock.js";
import { invalid } from "../errors.js";

/** The options of an append that delay its records as jobs. Plain readers get them at once. */
export interface Delay {
  /** Queues start the jobs this many milliseconds after the append; at most a year. */
  readonly delayMs?: number | undefined;
  /** Queues start the jobs at this time: a `Date`, milliseconds since 1970, or RFC 3339. */
  readonly runAt?: Date | number | string | undefined;
}

const { maximum } = queueRanges.delayMs;

/** @throws ProglogError `invalid-request` */
export function withDelay<Item extends { readonly headers?: object | undefined }>(
  records: readonly Item[],
  { delayMs, runAt }: Delay,
  clock: Clock,
): readonly Item[] {
  if (delayMs === undefined && runAt === undefined) return records;
  const header = runAt === undefined ? delayHeader(delayMs) : timeHeader(runAt, clock);
  if (delayMs !== undefined && runAt !== undefined) throw invalid("Give either delayMs or runAt.");
  // Headers that were copied from a job may have its delay.
  const old: readonly string[] = Object.values(delayHeaders);
  return records.map((record) => {
    const kept = Object.entries(record.headers ?? {}).filter(([name]) => !old.includes(name));
    return { ...record, headers: Object.fromEntries([...kept, header]) };
  });
}

function delayHeader(delayMs: unknown): [string, string] {
  if (typeof delayMs === "number" && delayMs >= 0 && delayMs <= maximum) {
    return [delayHeaders.delayMs, String(Math.ceil(delayMs))];
  }
  throw invalid(`Option delayMs must be a number from 0 to ${maximum} (a year).`);
}

function timeHeader(runAt: Date | number | string, clock: Clock): [string, string] {
  // A text without a zone would mean another time on each machine.
  const time = typeof runAt === "string" ? parseTimestamp(runAt) : runAt;
  const isTime = typeof time === "number" || "getTime" in Object(time);
  const atMs = isTime ? new Date(time ?? 0).getTime() : Number.NaN;
  if (atMs >= 0 && atMs <= clock.wallNow() + maximum) {
    return [delayHeaders.runAt, new Date(atMs).toISOString()];
  }
  const forms = "a Date, milliseconds since 1970, or a text such as 2030-01-31T12:00:00Z";
  throw invalid(`Option runAt must be at most a year from now: ${forms}.`);
}
