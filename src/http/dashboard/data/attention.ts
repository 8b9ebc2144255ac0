/**
 * Decides what needs attention in a log or a queue, and makes the rows of the overview.
 * It doesn't touch the page.
 */
import type { CursorDescription, LogDescription } from "../../../common/api/log-description.js";
import type { QueueStatus } from "../../../common/api/queues.js";
import { counted, duration } from "./format.js";
import { sumOf } from "./samples.js";
import type { Tone } from "./verdict.js";

/** A reader needs attention if it is behind by this many records, and by this much time. */
const lagWarned = { records: 100, seconds: 5 };
/** So does a job that has waited this long. */
const oldestWarnedMs = 60_000;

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
  const dead = sumOf(queues, (queue) => queue.dead);
  const skipped = sumOf(queues, (queue) => queue.skipped);
  const running = queues.filter(({ paused }) => !paused);
  const isUnserved = ({ waiting, workers }: QueueStatus): boolean =>
    waiting > 0 && workers.length === 0;
  const served = running.filter((queue) => !isUnserved(queue));
  const oldestMs = Math.max(0, ...served.map((queue) => queue.oldestMs));
  const concerns: Concern[] = [];
  if (dead > 0) concerns.push({ tone: "bad", text: counted(dead, "dead job") });
  if (skipped > 0) concerns.push({ tone: "bad", text: counted(skipped, "skipped job") });
  if (running.length < queues.length) concerns.push({ tone: "warn", text: "Paused" });
  if (served.length < running.length) concerns.push({ tone: "warn", text: "No workers" });
  if (oldestMs >= oldestWarnedMs) {
    concerns.push({ tone: "warn", text: `Jobs wait ${duration(oldestMs)}` });
  }
  return concerns;
}

/** What needs attention in a cursor of this log. */
export function cursorConcerns(cursor: CursorDescription, log: RatedLog): Concern[] {
  // The cursor may have been read earlier than the log. Its lag tells where the log ended then.
  const isTrimmed = cursor.offset < log.startOffset && cursor.lag > log.endOffset - log.startOffset;
  if (isTrimmed) return [{ tone: "bad", text: "Unread records deleted" }];
  const isBehind = cursor.lag >= Math.max(lagWarned.records, lagWarned.seconds * (log.rate ?? 0));
  return isBehind ? [{ tone: "warn", text: "Reader behind" }] : [];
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
    if (cursor.lag > (slowestOf.get(cursor.log)?.lag ?? -1)) slowestOf.set(cursor.log, cursor);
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
