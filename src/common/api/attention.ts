/**
 * What needs attention in a queue or a cursor. The dashboard and `explain` both follow these rules.
 *
 * This file must not use Node's modules, because it runs in browsers too.
 */
import type { CursorDescription } from "./log-description.js";
import type { QueueStatus } from "./queues.js";

/** A reader needs attention if it is behind by this many records, and by this much time. */
const lagWarned = { records: 100, seconds: 5 };
/** So does a job that has waited this long. */
const oldestWarnedMs = 60_000;

/** What the rules need to know about a queue. */
export type WatchedQueue = Pick<
  QueueStatus,
  "log" | "name" | "paused" | "waiting" | "dead" | "skipped" | "oldestMs" | "workers"
>;

/** The queues in each state that needs attention. A queue that waits has only one reason for it. */
export function queuesByConcern<Queue extends WatchedQueue>(
  queues: readonly Queue[],
): Record<"dead" | "skipped" | "paused" | "unserved" | "slow", Queue[]> {
  const running = queues.filter(({ paused }) => !paused);
  const isUnserved = ({ waiting, workers }: Queue): boolean => waiting > 0 && workers.length === 0;
  return {
    dead: queues.filter(({ dead }) => dead > 0),
    skipped: queues.filter(({ skipped }) => skipped > 0),
    paused: queues.filter(({ paused }) => paused),
    unserved: running.filter(isUnserved),
    slow: running.filter((queue) => !isUnserved(queue) && queue.oldestMs >= oldestWarnedMs),
  };
}

/** @param rate The records per second that the cursor's log gets. */
export function cursorConcernOf(
  { lag, deleted = 0 }: Pick<CursorDescription, "lag" | "deleted">,
  rate: number,
): "deleted" | "behind" | undefined {
  if (deleted > 0) return "deleted";
  return lag >= Math.max(lagWarned.records, lagWarned.seconds * rate) ? "behind" : undefined;
}
