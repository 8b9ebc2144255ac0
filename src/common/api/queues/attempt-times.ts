/**
 * Computes the wait and run times of a job's attempts from its events, for the CLI and the
 * dashboard. Browsers load this file, so it must never import a module of Node.
 */
import type { JobEvent } from "./job-events.ts";
import { resultHeader } from "./job-results.ts";
import type { JobRecord } from "./queues.ts";

/** A time is null if the events don't tell it. */
export interface AttemptTimes {
  /** Since the job was added, or since its last attempt. That includes a delay or a backoff. */
  readonly waitMs: number | null;
  readonly runMs: number | null;
}

/** @param before The job's previous event, if it's known. */
export function timesOf(
  {
    attempt,
    addedAtMs,
    startedAtMs,
    endedAtMs,
  }: Pick<JobEvent, "attempt" | "addedAtMs" | "startedAtMs" | "endedAtMs">,
  before: Pick<JobEvent, "endedAtMs"> | undefined,
): AttemptTimes {
  if (startedAtMs === undefined) return { waitMs: null, runMs: null };
  const sinceMs = before?.endedAtMs ?? (attempt === 1 ? addedAtMs : undefined);
  return {
    waitMs: sinceMs === undefined ? null : Math.max(0, startedAtMs - sinceMs),
    runMs: Math.max(0, endedAtMs - startedAtMs),
  };
}

/**
 * An event names its result's log, and a new log may have that name now. A real result has the
 * time of its event, unless a clock was once ahead. So a record that names the job always passes.
 */
export function isTooNew(
  { timestampMs, headers }: Pick<JobRecord, "timestampMs" | "headers">,
  { offset, endedAtMs }: JobEvent,
  queueId: number,
): boolean {
  return timestampMs > endedAtMs && headers?.[resultHeader] !== `${queueId}/${offset}`;
}
