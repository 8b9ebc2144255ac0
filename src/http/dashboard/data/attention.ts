/**
 * Words what needs attention in a log or a queue, and makes the rows of the overview.
 * It doesn't touch the page.
 */
import { cursorConcernOf, queuesByConcern } from "../../../common/api/attention.js";
import type { CursorDescription, LogDescription } from "../../../common/api/log-description.js";
import type { QueueStatus } from "../../../common/api/queues.js";
import { counted, duration } from "./format.js";
import { sumOf } from "./samples.js";
import type { Tone } from "./verdict.js";

/** Something that needs attention. */
export interface Concern {
  readonly tone: Tone;
  readonly text: string;
}

/** A log with its records per second, which is null until there are two samples. */
export interface RatedLog extends LogDescription {
  readonly rate: number | null;
}

/** A row of the overview. */
export interface LogRow extends RatedLog {
  /** The cursor that is furthest behind. */
  readonly slowest: CursorDescription | undefined;
  readonly concerns: readonly Concern[];
  /** False while the cursors or the queues aren't known, so that there may be more concerns. */
  readonly isChecked: boolean;
}

/** What needs attention in these queues together, most serious first. */
export function queueConcerns(...queues: readonly QueueStatus[]): Concern[] {
  const { paused, unserved, slow, limited, ...failed } = queuesByConcern(queues);
  const dead = sumOf(failed.dead, (queue) => queue.dead);
  const skipped = sumOf(failed.skipped, (queue) => queue.skipped);
  const concerns: Concern[] = [];
  if (dead > 0) concerns.push({ tone: "bad", text: counted(dead, "dead job") });
  if (skipped > 0) concerns.push({ tone: "bad", text: counted(skipped, "skipped job") });
  if (paused.length > 0) concerns.push({ tone: "warn", text: "Paused" });
  if (unserved.length > 0) concerns.push({ tone: "warn", text: "No workers" });
  if (slow.length > 0) {
    const oldestMs = Math.max(...slow.map((queue) => queue.oldestMs));
    concerns.push({ tone: "warn", text: `Jobs wait ${duration(oldestMs)}` });
  }
  if (limited.length > 0) {
    const oldestMs = Math.max(...limited.map((queue) => queue.oldestMs));
    concerns.push({ tone: "plain", text: `Limited: jobs wait ${duration(oldestMs)}` });
  }
  return concerns;
}

/** What needs attention in a cursor of this log. */
export function cursorConcerns(cursor: CursorDescription, log: RatedLog): Concern[] {
  const concern = cursorConcernOf(cursor, log.rate ?? 0);
  if (concern === "deleted") return [{ tone: "bad", text: "Unread records deleted" }];
  return concern === "behind" ? [{ tone: "warn", text: "Reader behind" }] : [];
}

/** Higher for what is more serious; 0 if nothing needs attention. */
export function severityOf(concerns: readonly Concern[]): number {
  return concerns.some(({ tone }) => tone === "bad") ? 2 : Math.min(1, concerns.length);
}

/** Joins the logs with their cursors and queues. */
export function logRows(
  logs: readonly RatedLog[],
  cursors: readonly CursorDescription[] | undefined,
  queues: readonly QueueStatus[] | undefined,
): LogRow[] {
  const slowestOf = new Map<string, CursorDescription>();
  for (const cursor of cursors ?? []) {
    if (cursor.offset < (slowestOf.get(cursor.log)?.offset ?? Infinity))
      slowestOf.set(cursor.log, cursor);
  }
  const queuesOf = new Map<string, QueueStatus[]>();
  for (const queue of queues ?? []) {
    const ofLog = queuesOf.get(queue.log) ?? [];
    ofLog.push(queue);
    queuesOf.set(queue.log, ofLog);
  }
  const isChecked = cursors !== undefined && queues !== undefined;
  return logs.map((log) => {
    const slowest = slowestOf.get(log.name);
    const ofReaders = slowest === undefined ? [] : cursorConcerns(slowest, log);
    return {
      ...log,
      slowest,
      isChecked,
      concerns: [...queueConcerns(...(queuesOf.get(log.name) ?? [])), ...ofReaders],
    };
  });
}
