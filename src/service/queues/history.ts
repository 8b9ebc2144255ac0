/**
 * Finds the events of one job, a page at a time.
 * They have the key and the header of a result, so the search for results finds them too.
 */
import { eventIn } from "../../common/api/queues/job-events.ts";
import type { HistoryPage, JobEvent } from "../../common/api/queues/job-events.ts";
import type { FoundResult, ResultRequest } from "../../common/api/queues/job-results.ts";
import type { Clock } from "../../common/clock.ts";
import { isTrimmedError } from "../../storage/commit-log/trimmed.ts";
import type { LogService } from "../api.ts";
import { isJob } from "./job-records.ts";

export interface HistorySources {
  readonly clock: Pick<Clock, "now">;
  readonly jobs: Pick<LogService, "read">;
  readonly events: Pick<LogService, "read">;
  /** Searches the event log for the job's next event. */
  readonly find: (where: Where) => Promise<FoundResult>;
}

type Where = Pick<ResultRequest, "key" | "from" | "fromMs">;

interface Found {
  /** Each with the offset of its record. */
  readonly events: (readonly [number, JobEvent])[];
  /** Infinity if there are no more. */
  readonly next: number;
}

/** Limits for one search of a page. */
const page = { eventsMax: 200, ms: 500 };

/** @throws ProglogError, as a read of either log does. */
export async function historyOf(
  sources: HistorySources,
  { queueId, job: offset, from }: Pick<ResultRequest, "queueId" | "job" | "from">,
): Promise<HistoryPage> {
  const job = await sources.jobs.read(offset).catch(unlessTrimmed);
  const start = { from, fromMs: job?.timestampMs };
  // An event has this key if its job has none, or if the leader couldn't use the job's.
  const named = await collect(sources, offset, { ...start, key: `${queueId}/${offset}` });
  let all = [named];
  if (job?.key !== undefined && isJob(job))
    all = [named, await collect(sources, offset, { ...start, key: job.key })];
  // Without the job's record, its key is unknown.
  else if (job === undefined && !isWhole(named)) all = [await collect(sources, offset, start)];
  const next = Math.min(...all.map((found) => found.next));
  const events = [...new Map(all.flatMap((found) => found.events))]
    .filter(([at]) => at < next)
    .sort(([one], [other]) => one - other);
  return { events: events.map(([, event]) => event), next: next === Infinity ? null : next };
}

function isWhole({ events }: Found): boolean {
  const last = events.at(-1)?.[1];
  return (last?.outcome === "done" || last?.outcome === "dead") && events.length >= last.attempt;
}

async function collect(sources: HistorySources, job: number, where: Where): Promise<Found> {
  const untilMs = sources.clock.now() + page.ms;
  const events: Found["events"] = [];
  for (let { from } = where; ;) {
    const { offset, next } = await sources.find({ ...where, from });
    if (offset === null) return { events, next: next ?? Infinity };
    const record = await sources.events.read(offset).catch(unlessTrimmed);
    const event = eventIn(record?.value.toString() ?? "", { offset: job });
    if (event !== undefined) events.push([offset, event]);
    if (event?.outcome === "done") return { events, next: Infinity };
    from = offset + 1;
    if (events.length === page.eventsMax || sources.clock.now() >= untilMs)
      return { events, next: from };
  }
}

function unlessTrimmed(error: unknown): undefined {
  if (!isTrimmedError(error)) throw error;
}
