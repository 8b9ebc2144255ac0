/**
 * The background tasks that use the bucket. `BucketClient` logs failed requests, so a task logs
 * only its other failures.
 */
import type { Logger } from "../../observability/logger.js";
import type { Task } from "../../replica/background.js";
import type { Replica } from "../../replica/replica.js";
import { BucketError } from "../../storage/bucket/bucket.js";

interface BucketTaskParts {
  readonly replica: Pick<Replica, "background">;
  readonly logger: Pick<Logger, "warn">;
  readonly signal: AbortSignal;
}

/** Adds a task, which lasts until the signal aborts. */
export function bucketTask({ replica, logger, signal }: BucketTaskParts, name: string): Task {
  const onFailure = (error: Error): void => {
    if (!(error instanceof BucketError))
      logger.warn({ error: error.message }, "bucket-work-failed");
  };
  return replica.background.task({ name, signal, onFailure });
}
