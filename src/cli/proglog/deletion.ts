/**
 * Checks the deletion of a queue, or of a log with queues.
 * It needs `--force` if it drops unfinished jobs, as `apply --prune` does.
 */
import { unfinishedJobsText } from "../../common/api/unfinished-jobs.ts";
import type { UnfinishedJobs } from "../../common/api/unfinished-jobs.ts";
import { ProglogError } from "../../common/errors.ts";

/**
 * @returns What to tell the user after the deletion; undefined if it drops no job.
 * @throws ProglogError `unsafe-change`
 */
export function jobsToDrop(
  queues: readonly UnfinishedJobs[],
  { force }: { readonly force: boolean },
): string | undefined {
  const busy = queues.filter((queue) => unfinishedJobsText([queue]) !== undefined);
  const [first] = busy;
  if (first === undefined) return undefined;
  const owner = busy.length === 1 ? `the queue ${first.name}` : `${busy.length} queues`;
  const jobs = `the unfinished jobs of ${owner}: ${unfinishedJobsText(busy)}`;
  if (force) return `This has dropped ${jobs}.`;
  const detail = `This would drop ${jobs}. If that is intended, add --force.`;
  throw new ProglogError("unsafe-change", detail, { retryable: false });
}
