/**
 * Lists the jobs of a queue, a page at a time, for the methods of `Queue` (queue.ts).
 *
 * Invariant: a page starts at an offset, so no list has a job twice.
 */
import { jobErrorOf } from "../../../common/api/queues/job-error.ts";
import type {
  InQueue,
  JobOutcome,
  JobRecord,
  JobSelection,
  JobStateName,
  JobStatus,
} from "../../../common/api/queues/queues.ts";
import { stateOfListed } from "../../../common/api/queues/queues.ts";
import type { CallOptions } from "../calls/calls.ts";
import type { Context } from "../support/error-context.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { checkInteger } from "../options/append-options.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";
import type { Deadline } from "../servers/retries.ts";
import { filterNames, selectionOf } from "./queue-checks.ts";
import type { JobFilter } from "./queue-checks.ts";
import type { JobRecords } from "../typed/invalid-values.ts";

/** Options of `queue.finished()`. */
export interface FinishedOptions extends CallOptions {
  /** Only jobs below this offset. */
  readonly before?: number | undefined;
  /** Maximum number of jobs. Default: all. */
  readonly limit?: number | undefined;
}

/** In a typed log, a listed job has no `data` if its value doesn't fit. */
type Listed<Item> = Omit<Item, "data"> & Partial<Pick<Item, keyof Item & "data">>;

/** A finished job, with its outcome. It never runs again. */
export type FinishedJob<Item> = Listed<Item> & { readonly outcome: JobOutcome };

/** An unfinished or dead job, as `jobs()` and the lists of single states yield it. */
export type ParkedJob<Item> = Listed<Item> &
  Pick<JobStatus, "priority" | "progress" | "blockedBy" | "blocks"> & {
    /** Its state when it was listed. */
    readonly state: Exclude<JobStateName, "finished">;
    /** The number of failed attempts, plus the running one, if any. */
    readonly attempt: number;
    /** When it died, or when it is or was due, in milliseconds since 1970. */
    readonly atMs: number;
    /** The message of the last error; null if it hasn't failed. */
    readonly error: string | null;
    /** That error's name and code, its causes and the top of its stack, each on a line. */
    readonly errorDetails?: string;
    /** Only for an active job: the name of its worker. */
    readonly worker?: string;
  };

/** What the lists need from their queue. */
export interface JobListParts {
  readonly log: LogLookup;
  readonly records: JobRecords;
  readonly context: Context;
  /** Returns the fields that name the queue in a request. */
  readonly place: (limits: Deadline) => Promise<InQueue>;
}

/** Lists the jobs in a state, by offset. @throws ProglogError */
export async function* listJobs<Item>(
  { log, records, context, place }: JobListParts,
  state: JobSelection["state"],
  filter: JobFilter,
): AsyncGenerator<ParkedJob<Item>, void, undefined> {
  const more = state === "dead" ? ["error"] : [];
  const selection = { state, ...selectionOf(filter, more) };
  let next = selection.offsets?.length === 0 ? null : 0;
  while (next !== null) {
    const from: number = next;
    const ask = async (limits: Deadline) => {
      const request = { ...(await place(limits)), ...selection, from };
      const page = await log.calls.ask("listJobs", request, limits);
      const jobs = page.jobs.map((job) => ({ ...job, state: stateOfListed(job, state) }));
      return { ...page, jobs };
    };
    const page = await log.run(filter, [...filterNames, ...more], ask, context);
    for (const { record, error, ...all } of page.jobs) {
      const given = Object.entries(all).filter(([, value]) => value !== undefined);
      const fields = { ...Object.fromEntries(given), ...jobErrorOf(error) };
      yield itemOf(records, record, fields) as ParkedJob<Item>;
    }
    ({ next } = page);
  }
}

/** Lists the finished jobs, the highest offset first. @throws ProglogError */
export async function* listFinished<Item>(
  { log, records, context, place }: JobListParts,
  options: FinishedOptions,
): AsyncGenerator<FinishedJob<Item>, void, undefined> {
  refuseUnknownOptions(options, ["before", "limit", "signal", "timeoutMs"]);
  checkInteger("before", options.before);
  checkInteger("limit", options.limit);
  let { before, limit: left = Infinity } = options;
  while (left > 0) {
    const range = { before, limit: Math.min(left, 100) };
    const ask = async (limits: Deadline) =>
      log.calls.ask("listFinished", { ...(await place(limits)), ...range }, limits);
    const { jobs, next } = await log.run(options, ["before", "limit"], ask, context);
    for (const { record, outcome } of jobs)
      yield itemOf(records, record, { outcome }) as FinishedJob<Item>;
    if (next === null) return;
    [before, left] = [next, left - jobs.length];
  }
}

/** The record as the log's reads return it, with the fields of its job. */
function itemOf(records: JobRecords, record: JobRecord, fields: object): unknown {
  const job = Object.assign(records.itemOf(record), fields);
  try {
    // `records` made this item, and only its transport knows the type.
    records.addData?.(job as never);
  } catch {
    // A job with an invalid value is dead for that reason, and must still be listed.
  }
  return job;
}
