/**
 * The states of jobs as users see them (docs/internals/queues.md), and the jobs that a call
 * selects. A selection by key compares the whole key, never only its hash.
 */
import { jobErrorOf } from "../../common/api/job-error.js";
import type * as api from "../../common/api/queues.js";
import { pageJobs, pageOf } from "../../machine/queues/job-pages.js";
import type { ParkedJob } from "../../storage/checkpoint/rows.js";
import type { Dispatcher } from "./dispatcher.js";
import { hashOf, keyIdOf } from "./job-keys.js";
import { priorityOf } from "./job-levels.js";
import { changeJobsMax } from "./parking.js";

/** The offsets from `from` up to, but not including, `to`. */
interface Range {
  readonly from: number;
  readonly to: number;
}

/** The state of a job. An open job counts as waiting, even if its delay hasn't been read yet. */
export function stateOf(
  { queue, holders }: Dispatcher,
  offset: number,
  nowMs: number,
): api.JobStateName {
  const job = queue.jobs.parked(offset);
  if (job === undefined && !queue.jobs.isOpen(offset)) return "finished";
  if (job?.state === "dead") return "dead";
  if (holders.leases.has(offset)) return "active";
  return job !== undefined && job.state !== "waiting" && job.atMs > nowMs ? "delayed" : "waiting";
}

/** True for a job that no worker will run, unless somebody retries it. */
export function hasEnded(dispatcher: Dispatcher, offset: number): boolean {
  const state = stateOf(dispatcher, offset, 0);
  return state === "finished" || state === "dead";
}

/** Describes a job. @param untried What its record says about it (`jobOf`). */
export function describeJob(dispatcher: Dispatcher, untried: ParkedJob): api.JobStatus {
  const { queue, holders, parts } = dispatcher;
  const { offset } = untried;
  const nowMs = parts.replica.nowMs();
  const known = stateOf(dispatcher, offset, nowMs);
  if (known === "finished") {
    const outcome = parts.replica.state.queues.outcomeOf(queue, offset);
    return { offset, state: known, outcome, attempt: 0, error: null };
  }
  const job = queue.jobs.parked(offset) ?? untried;
  const { attempts, atMs, error = null } = job;
  const rest = {
    error,
    atMs,
    ...(queue.settings.priorities === true && { priority: priorityOf(job.level) }),
  };
  const lease = known === "active" ? holders.leases.get(offset) : undefined;
  if (lease !== undefined) {
    const worker = queue.workers.get(lease.worker.id)?.name ?? lease.worker.id;
    const progress = parts.progress.get(lease);
    const held = { worker, ...(progress !== undefined && { progress }) };
    return { offset, state: known, attempt: lease.attempt, ...rest, ...held };
  }
  const unparked =
    job.state === "dead" ? "dead" : job.state === "delayed" && atMs > nowMs ? "delayed" : "waiting";
  return { offset, state: job === untried ? unparked : known, attempt: attempts, ...rest };
}

/** Those of the jobs that are in the selected state now. */
export function inState(
  dispatcher: Dispatcher,
  { state, hasFailed, error }: Pick<api.JobSelection, "state" | "hasFailed" | "error">,
  offsets: readonly number[],
): number[] {
  const nowMs = dispatcher.parts.replica.nowMs();
  const messageOf = (offset: number): string | null =>
    jobErrorOf(dispatcher.queue.jobs.parked(offset)?.error ?? null).error;
  return offsets.filter((offset) => {
    if (hasFailed !== undefined && hasFailed !== (messageOf(offset) !== null)) return false;
    if (error !== undefined && messageOf(offset)?.includes(error) !== true) return false;
    const now = stateOf(dispatcher, offset, nowMs);
    return state === "any" ? now !== "finished" : now === state;
  });
}

/**
 * The offsets of the selected jobs, rising, in groups that fit into a change. Jobs go on meanwhile,
 * so check a group with `inState` before you use it.
 */
export async function* selectJobs(
  dispatcher: Dispatcher,
  selection: api.JobSelection,
  range: Range,
): AsyncGenerator<number[], void> {
  const { key } = selection;
  const group: number[] = [];
  for await (const some of candidates(dispatcher, selection, range)) {
    const inRange = some.filter((offset) => offset >= range.from && offset < range.to);
    const offsets = inState(dispatcher, selection, inRange);
    group.push(...(key === undefined ? offsets : await withHash(dispatcher, key, offsets)));
    while (group.length >= changeJobsMax)
      yield await withKey(dispatcher, key, group.splice(0, changeJobsMax));
  }
  yield await withKey(dispatcher, key, group);
}

/** Rising offsets that include those of the selected jobs. */
async function* candidates(
  { queue, holders, backlog, parts }: Dispatcher,
  { state, offsets }: api.JobSelection,
  { from, to }: Range,
): AsyncGenerator<readonly number[], void> {
  const named = offsets ?? (state === "active" ? holders.leases.keys() : undefined);
  if (named !== undefined) {
    const all = Float64Array.from(new Set(named)).sort();
    for (let at = 0; at < all.length; at += changeJobsMax)
      yield [...all.subarray(at, at + changeJobsMax)];
    return;
  }
  // An open job may be parked at any moment. So from the floor on, every offset is looked at.
  const floor = state === "dead" || state === "delayed" ? Infinity : queue.jobs.floor;
  for await (const jobs of backlog.parkedFrom(from)) {
    if ((jobs[0]?.offset ?? 0) >= floor) break;
    yield jobs.map(({ offset }) => offset).filter((offset) => offset < floor);
  }
  for (let next = Math.max(floor, from); next < to;) {
    const [first, end] = [next, (pageOf(next) + 1) * pageJobs];
    await parts.replica.budget.lane("queues").take(4);
    yield Array.from({ length: end - first }, (_, at) => first + at);
    next = end;
  }
}

/** Those of the jobs whose keys have the same hash as this key. */
async function withHash(
  { queue, parts }: Dispatcher,
  key: string,
  offsets: readonly number[],
): Promise<number[]> {
  const { index } = parts;
  const hash = hashOf(keyIdOf({ key }));
  const found: number[] = [];
  for (const offset of offsets) {
    let block = index.at(queue.log, offset);
    while (queue.jobs.isOpen(offset) && block === undefined) {
      await index.load(queue.log, offset);
      block = index.at(queue.log, offset);
    }
    const own = queue.jobs.parked(offset)?.hash ?? hashOf(block?.keys[offset - block.from] ?? 0);
    if (own === hash) found.push(offset);
  }
  return found;
}

async function withKey(
  { queue, parts }: Dispatcher,
  key: string | undefined,
  offsets: number[],
): Promise<number[]> {
  if (key === undefined) return offsets;
  const found: number[] = [];
  for await (const records of parts.reader.records(queue.log, offsets)) {
    for (const record of records) if (record.key === key) found.push(record.offset);
  }
  return found;
}
