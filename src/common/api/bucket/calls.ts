/**
 * The requests and answers of the operations about a running cluster's bucket.
 * Only nodes and the command `proglog bucket` use them.
 */

/** What a member tells the leader. */
export interface BucketReport {
  readonly id: string;
  /** Its `--backup-keep-ms`, if it has `--bucket`. */
  readonly keepMs?: number | undefined;
  /** The objects that its readers couldn't read since its last report. */
  readonly suspects: string[];
}

/** Starts `proglog bucket base` or `expire`, or asks how far it has come. */
export interface BucketTask {
  /** `base` or `expire`. */
  readonly action: string;
  /** 0 starts the task. With the index of that answer, the task goes on under any leader. */
  readonly index: number;
}

export interface BucketProgress {
  /** The entry with which the task began. */
  readonly index: number;
  readonly isDone: boolean;
  /** How far back the cluster keeps its backup. */
  readonly keepMs: number;
  /** Why the leader's work fails, if it does. */
  readonly obstacle?: string | undefined;
}
