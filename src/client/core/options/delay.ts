/**
 * Turns the options `delayMs` and `runAt` of an append into the headers that a queue reads.
 * A queue would make a job with a wrong header dead, so wrong values are refused here.
 *
 * A delay belongs to one append. If a program reuses the headers that it has read, the delay among
 * them must not delay the next record too. All this also holds for `JobRules`.
 */
import { hasRules, headersOfRules, ruleHeaders } from "../../../common/api/queues/job-options.ts";
import type { JobRules } from "../../../common/api/queues/job-options.ts";
import { delayHeaders, queueRanges } from "../../../common/api/queues/queues.ts";
import { slipInRunAt } from "../../../common/api/queues/time-slips.ts";
import type { Clock } from "../../../common/clock.ts";
import { millisecondsHint } from "../../../common/text/duration.ts";
import { msOf, timeForms, timeMsOf } from "../../../common/time-values.ts";
import type { Milliseconds, Time, WithDurations } from "../../../common/time-values.ts";
import { invalid } from "../support/errors.ts";

/** The options of an append for its records as jobs. Plain readers get them at once. */
export interface Delay extends WithDurations<JobRules> {
  /** Queues start the jobs this long after the append; at most a year. */
  readonly delayMs?: Milliseconds | undefined;
  /** Queues start the jobs at this time. A number is in milliseconds since 1970. */
  readonly runAt?: Time | number | undefined;
}

type Headers = Readonly<Record<string, unknown>>;

const { maximum } = queueRanges.delayMs;
const delayNames: readonly string[] = Object.values(delayHeaders);
const jobNames: readonly string[] = [...delayNames, ...Object.values(ruleHeaders)];
/** A clock that shows an earlier time was never set, so it says nothing about the cluster's. */
const believableFromMs = Date.UTC(2026, 0, 1);
/** With such a clock, only a time after this is refused. It's most likely in microseconds. */
const believableUntilMs = Date.UTC(3000, 0, 1);

/** The headers of delayed records that were read, each with a copy from before any change. */
const readHeaders = new WeakMap<object, Headers>();

function hasDelay(headers: Headers): boolean {
  return jobNames.some((name) => name in headers);
}

/** Notes the headers of a record that was read, so that `dropReadDelay` recognizes them. */
export function noteRead(headers: Headers): void {
  if (hasDelay(headers)) readHeaders.set(headers, { ...headers });
}

/** If the program reuses the headers of a record that it read, removes the delay from the copy. */
export function dropReadDelay(given: object, copy: Headers): Headers {
  const read = readHeaders.get(given);
  return read === undefined ? copy : without(copy, (name) => copy[name] === read[name]);
}

/** Makes a job's delay and rule headers non-enumerable, so that copies don't inherit them. */
export function hideDelay(job: { headers?: Headers }): void {
  const { headers } = job;
  if (headers === undefined || !hasDelay(headers)) return;
  job.headers = without(headers);
  for (const name of jobNames.filter((one) => one in headers)) {
    Object.defineProperty(job.headers, name, {
      configurable: true,
      get: () => headers[name],
      // A delay that the program sets is meant for the next record.
      set(this: object, value: unknown) {
        Object.defineProperty(this, name, { value, enumerable: true, writable: true });
      },
    });
  }
}

/** Copies headers without the options of a job, or without some of those. */
function without(headers: object, isOld: (name: string) => boolean = () => true): Headers {
  const entries = Object.entries(headers);
  return Object.fromEntries(entries.filter(([name]) => !jobNames.includes(name) || !isOld(name)));
}

/** @throws ProglogError `invalid-request` */
export function withDelay<Item extends { readonly headers?: object | undefined }>(
  records: readonly Item[],
  options: Delay,
  clock: Clock,
): readonly Item[] {
  const { delayMs, runAt } = options;
  const isDelayed = delayMs !== undefined || runAt !== undefined;
  if (!isDelayed && !hasRules(options)) return records;
  const added = headersOfRules(options);
  if (isDelayed) {
    const [name, value] = runAt === undefined ? delayHeader(delayMs) : timeHeader(runAt, clock);
    added[name] = value;
  }
  if (delayMs !== undefined && runAt !== undefined)
    throw invalid("Options delayMs and runAt can't be combined.");
  // The option replaces a delay in the headers.
  const isOld = (name: string): boolean => isDelayed && delayNames.includes(name);
  return records.map((record) => ({
    ...record,
    headers: { ...without(record.headers ?? {}, isOld), ...added },
  }));
}

function delayHeader(given: unknown): [string, string] {
  const delayMs = msOf(given, "Option delayMs");
  if (typeof delayMs === "number" && delayMs >= 0 && delayMs <= maximum) {
    return [delayHeaders.delayMs, String(Math.ceil(delayMs))];
  }
  const isTime = typeof delayMs === "number" ? delayMs > 1e12 : timeMsOf(delayMs) !== undefined;
  const hint = isTime ? "For a point in time, use runAt." : millisecondsHint(delayMs);
  throw invalid(`Option delayMs must be a number from 0 to ${maximum} (a year). ${hint}`);
}

function timeHeader(runAt: Time | number, clock: Clock): [string, string] {
  const atMs = timeMsOf(typeof runAt === "number" ? new Date(runAt) : runAt);
  if (atMs === undefined || atMs < 0)
    throw invalid(`Option runAt must be milliseconds since 1970, ${timeForms}.`);
  // The cluster's clock decides, and a queue makes a job dead that is too far ahead. This check
  // only catches mistakes early. The limit is a day above a year, in case the clocks differ.
  const nowMs = clock.wallNow();
  const slip = slipInRunAt(atMs, nowMs);
  if (slip !== undefined) throw invalid(`Option ${slip}`);
  if (atMs > (nowMs < believableFromMs ? believableUntilMs : nowMs + maximum)) {
    const now = new Date(nowMs).toISOString();
    const unit = atMs > believableUntilMs ? " A number must be in milliseconds since 1970." : "";
    throw invalid(
      `Option runAt must be at most a year from now. This machine's time is ${now}.${unit}`,
    );
  }
  return [delayHeaders.runAt, new Date(atMs).toISOString()];
}
