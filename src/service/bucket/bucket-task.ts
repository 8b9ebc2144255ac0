/**
 * The background tasks that use the bucket. `BucketClient` logs failed requests, so a task logs
 * only its other failures.
 */
import type { Logger } from "../../observability/logger.ts";
import type { Task } from "../../replica/background.ts";
import type { Replica } from "../../replica/replica.ts";
import { BucketError } from "../../storage/bucket/bucket.ts";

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
