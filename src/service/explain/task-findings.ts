/**
 * The findings about background tasks that keep failing (ADR-0065). Each node makes them for its
 * own tasks, and gather.ts collects them.
 */
import type { FailingTask } from "../../replica/background.ts";
import { BucketError } from "../../storage/bucket/bucket.ts";
import { timeText } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

/**
 * @param found The node's other findings. A bucket outage is reported once, not for each task.
 */
export function explainTasks(
  tasks: readonly FailingTask[],
  { id, name }: NamedMember,
  found: readonly Finding[],
): Finding[] {
  const isBucketFailing = found.some(({ code }) => code === "bucket-failing");
  return tasks
    .filter(({ error }) => !(isBucketFailing && error instanceof BucketError))
    .map(({ name: task, error, forMs, isBug }) => ({
      code: "task-failing",
      severity: "warning",
      member: { id, name },
      detail: `On ${name}, ${task} has been failing for ${timeText(forMs)}: ${error.message}`,
      action: isBug
        ? "This is a bug in proglog. Report it with the log event task-bug. Restart the node."
        : "The node keeps trying. Check its disk, and look for the cause in the other findings.",
    }));
}
