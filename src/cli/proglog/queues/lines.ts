/**
 * Formats work queues and their jobs for people.
 * Keys and errors come from users, so they are written as plain text.
 */
import { isUtf8 } from "node:buffer";

import { formatDuration } from "../../../common/text/duration.ts";
import { timesOf } from "../../../common/api/queues/attempt-times.ts";
import type { JobError } from "../../../common/api/queues/job-error.ts";
import { errorSummary } from "../../../common/api/queues/job-error.ts";
import type { JobEvent } from "../../../common/api/queues/job-events.ts";
import type { JobStatus, ListedJob, QueueStatus } from "../../../common/api/queues/queues.ts";
import { jobStates } from "../../../common/api/queues/queues.ts";
import { recordJson, timestampText } from "../../../http/response/representation.ts";
import { counted } from "../../../service/explain/types.ts";
import { settingLines } from "./flags.ts";
import { logRecordOf } from "../records/consume.ts";
import { tableLines } from "../table.ts";

export { escapeLine } from "../../terminal-text.ts";

function ageOf({ waiting, oldestMs }: QueueStatus): string {
  const unitMs = [3_600_000, 60_000].find((ms) => oldestMs >= 2 * ms) ?? 1000;
  return waiting === 0 ? "-" : formatDuration(oldestMs - (oldestMs % unitMs));
}

export function queueLines(queues: readonly QueueStatus[]): string[] {
  const titles = ["log", "name", ...jobStates, "oldest", "workers"];
  const rows = queues.map((queue) => [
    ...[queue.log, queue.name, ...jobStates.map((state) => String(queue[state]))],
    ...[
      ageOf(queue),
      String(queue.workers.length),
      [
        (queue.blocked ?? 0) > 0 && `${queue.blocked} blocked`,
        queue.paused && "paused",
        queue.counting && "still counting",
      ]
        .filter(Boolean)
        .join(", "),
    ],
  ]);
  return tableLines([titles.map((one) => one.toUpperCase()), ...rows]);
}

function blockedText({ blocked = 0, log, name }: QueueStatus): string {
  if (blocked === 0) return "0 jobs";
  const advice = `retry or drop the dead jobs in proglog queues dead ${name} --log ${log}`;
  return `${counted(blocked, "job")}; ${advice}`;
}

/** What `queues show` prints. */
export function statusLines(queue: QueueStatus): string[] {
  return tableLines([
    ["queue", `${queue.name} of the log ${queue.log}${queue.paused ? ", paused" : ""}`],
    ["paused", queue.paused ? "yes" : "no"],
    ["jobs", jobStates.map((state) => `${queue[state]} ${state}`).join(", ")],
    ...(queue.blocked === undefined ? [] : [["blocked", blockedText(queue)]]),
    ...(queue.rewoundAtMs === undefined
      ? []
      : [["rewound", `${timestampText(queue.rewoundAtMs)}, to offset ${queue.rewoundTo}`]]),
    ...(queue.erased === undefined ? [] : [["erased", `${queue.erased} of the skipped jobs`]]),
    ...(queue.counting ? [["counts", "not final; some delayed jobs still count as waiting"]] : []),
    ["oldest", ageOf(queue)],
    ...settingLines(queue),
    ...(queue.workers.length === 0 ? [["workers", "none"]] : []),
    ...queue.workers.map(({ name, active }) => ["worker", `${name}, ${active} active`]),
  ]);
}

/** What `queues job` prints. */
export function jobStatusLines(job: JobStatus & JobError, result?: string): string[] {
  const { offset, state, attempt, atMs, worker, error } = job;
  return tableLines([
    ["job", String(offset)],
    ["state", state],
    ...(job.outcome === undefined ? [] : [["outcome", job.outcome]]),
    ...(attempt === 0 ? [] : [["attempt", String(attempt)]]),
    ...(atMs === undefined ? [] : [[state === "dead" ? "died" : "due", timestampText(atMs)]]),
    ...(worker === undefined ? [] : [["worker", worker]]),
    ...detailsOf(job),
    ...(error === null ? [] : [["error", errorSummary(job)]]),
    ...(result === undefined ? [] : [["result", result]]),
  ]);
}

/** What `queues history` prints. */
export function historyLines(events: readonly JobEvent[]): string[] {
  const rows = events.map((event, at) => {
    const { attempt, outcome, endedAtMs, worker = "-", error = null, result } = event;
    const { waitMs, runMs } = timesOf(event, events[at - 1]);
    const end = result
      ? `offset ${result.offset} of the log ${result.log}`
      : errorSummary({ ...event, error });
    return [
      `${attempt}`,
      outcome,
      timestampText(endedAtMs),
      spanText(waitMs),
      spanText(runMs),
      worker,
      end,
    ];
  });
  return tableLines([
    ["ATTEMPT", "OUTCOME", "ENDED", "WAITED", "RAN", "WORKER", "ERROR OR RESULT"],
    ...rows,
  ]);
}

function spanText(spanMs: number | null): string {
  if (spanMs === null) return "-";
  const units = [
    ["h", 3_600_000],
    ["m", 60_000],
    ["s", 1000],
  ] as const;
  const [unit, unitMs] = units.find(([, ms]) => spanMs >= ms) ?? ["ms", 1];
  return `${Number((spanMs / unitMs).toFixed(1))}${unit}`;
}

export function valueText(value: Buffer): string {
  return isUtf8(value) ? value.toString() : `(base64) ${value.toString("base64")}`;
}

function detailsOf(
  job: Pick<JobStatus, "priority" | "progress" | "blockedBy" | "blocks">,
): string[][] {
  const { priority, progress, blockedBy, blocks } = job;
  return [
    ...(blockedBy === undefined ? [] : [["behind", `dead job ${blockedBy}`]]),
    ...(blocks === undefined ? [] : [["blocks", counted(blocks, "job")]]),
    ...(priority === undefined ? [] : [["priority", priority]]),
    ...(progress === undefined ? [] : [["progress", JSON.stringify(progress)]]),
  ];
}

type Listed = Parameters<typeof logRecordOf>[0] & Pick<JobStatus, "outcome">;
type Job = Listed & Omit<ListedJob, "record"> & JobError;

/** A line for each job, because there can be too many jobs for a table. */
export function jobLine(job: Job, { showsState }: { readonly showsState: boolean }): string {
  const { offset, state, key, attempt, atMs, error, worker } = job;
  const tries = state === "active" ? `attempt ${attempt}` : `after ${counted(attempt, "attempt")}`;
  return [
    offset,
    ...(showsState ? [state] : []),
    `${state === "dead" ? "died" : "due"} ${timestampText(atMs)}`,
    ...(key === undefined ? [] : [`key ${JSON.stringify(key)}`]),
    ...(attempt === 0 ? [] : [tries]),
    ...(worker === undefined ? [] : [`worker ${JSON.stringify(worker)}`]),
    ...detailsOf(job).map((pair) => pair.join(" ")),
    ...(error === null ? [] : [errorSummary(job)]),
  ].join("  ");
}

export function finishedLine({ offset, outcome, timestampMs, key }: Listed): string {
  const named = key === undefined ? [] : [`key ${JSON.stringify(key)}`];
  return [offset, outcome, `added ${timestampText(timestampMs)}`, ...named].join("  ");
}

/** The record as `consume --json` prints it, with the fields of the job. */
export function jobJson(job: Listed & Partial<Job>): string {
  const { attempt, atMs, error, errorDetails, worker, priority, progress, outcome } = job;
  const fields = JSON.stringify({
    state: job.state,
    attempt,
    atMs,
    error,
    errorDetails,
    worker,
    priority,
    progress,
    outcome,
    blockedBy: job.blockedBy,
    blocks: job.blocks,
  });
  return `${recordLine(job).slice(0, -1)},${fields.slice(1)}`;
}

/** A line break in a JSON value is only white space, and mustn't become an escape. */
export function recordLine(record: Listed): string {
  return recordJson(logRecordOf(record)).replace(/[\t\n\r]/g, " ");
}
