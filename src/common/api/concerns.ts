/**
 * What needs attention in a queue or a cursor. The dashboard and `explain` both follow these rules.
 *
 * This file must not use Node's modules, because it runs in browsers too.
 */
import type { CursorDescription } from "./log-description.ts";
import type { QueueStatus } from "./queues/queues.ts";

/** A reader needs attention if it is behind by this many records, and by this much time. */
const lagWarned = { records: 100, seconds: 5 };
/** So does a job that has waited this long. */
const oldestWarnedMs = 60_000;

/** What the rules need to know about a queue. */
export interface WatchedQueue
  extends
    Pick<QueueStatus, "log" | "name" | "paused" | "activeMax" | "startsMax" | "workers">,
    Pick<QueueStatus, "waiting" | "active" | "dead" | "skipped" | "erased" | "oldestMs">,
    Pick<QueueStatus, "tenantLimited" | "rewoundSkipped"> {
  /** True if `startsMax` would allow more starts now. Only the leader knows that. */
  readonly hasStartsLeft?: boolean;
}

/** The number of jobs that retention has deleted. Erasures and rewinds skip jobs on purpose. */
export function lostCountOf(queue: {
  readonly skipped: number;
  readonly erased?: number | undefined;
  readonly rewoundSkipped?: number | undefined;
}): number {
  return queue.skipped - (queue.erased ?? 0) - (queue.rewoundSkipped ?? 0);
}

/** True if one of the queue's limits keeps its jobs from starting, as far as the caller knows. */
function isLimited(queue: WatchedQueue): boolean {
  const { active, activeMax = 0, startsMax = 0, hasStartsLeft = false } = queue;
  if (queue.tenantLimited === true) return true;
  return (activeMax > 0 && active >= activeMax) || (startsMax > 0 && !hasStartsLeft);
}

/** The queues in each state that needs attention. A queue that waits has only one reason for it. */
export function queuesByConcern<Queue extends WatchedQueue>(
  queues: readonly Queue[],
): Record<"dead" | "skipped" | "paused" | "unserved" | "limited" | "slow", Queue[]> {
  const running = queues.filter(({ paused }) => !paused);
  const isUnserved = ({ waiting, workers }: Queue): boolean => waiting > 0 && workers.length === 0;
  const late = running.filter((queue) => !isUnserved(queue) && queue.oldestMs >= oldestWarnedMs);
  return {
    dead: queues.filter(({ dead }) => dead > 0),
    skipped: queues.filter((queue) => lostCountOf(queue) > 0),
    paused: queues.filter(({ paused }) => paused),
    unserved: running.filter(isUnserved),
    limited: late.filter(isLimited),
    slow: late.filter((queue) => !isLimited(queue)),
  };
}

/** What the rules need to know about a cursor or a group. The node decides whether it's stuck. */
export interface WatchedReader extends Pick<CursorDescription, "lag" | "deleted"> {
  readonly stuckMs?: number | undefined;
}

/**
 * True if a cursor has had consumers, and has none now. Only shares and claims raise the epoch.
 * Once they have ended, nothing tells them apart.
 */
export function isStopped({ epoch, holder, consumers, group }: CursorDescription): boolean {
  return epoch > 0 && holder === null && consumers === undefined && group === undefined;
}

/** @param rate The records per second that the cursor's log gets. */
export function cursorConcernOf(
  { lag, deleted = 0, stuckMs }: WatchedReader,
  rate: number,
): "deleted" | "behind" | undefined {
  if (deleted > 0) return "deleted";
  if (stuckMs !== undefined) return "behind";
  return lag >= Math.max(lagWarned.records, lagWarned.seconds * rate) ? "behind" : undefined;
}
