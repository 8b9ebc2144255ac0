/**
 * The results of jobs: ordinary records of another log, each with a header that names its job.
 * A result has the key of its job, or else the value of that header.
 */

/** Its value is `QUEUE-ID/OFFSET`. */
export const resultHeader = "proglog-job";

/** Asks where a job's result is. `log` is the log of the results. */
export interface ResultRequest {
  readonly log: string;
  readonly logId?: number | undefined;
  readonly queueId: number;
  /** The job's offset. */
  readonly job: number;
  /** The result's key. Without it, all records are searched. */
  readonly key?: string | undefined;
  /** The job's timestamp. No result is older than its job. */
  readonly fromMs?: number | undefined;
  /** Instead of `fromMs`: the `next` of the answer before. */
  readonly from?: number | undefined;
}

/** If both are null, the log has no such result. */
export interface FoundResult {
  readonly offset: number | null;
  /** Where the search must go on. */
  readonly next: number | null;
}
