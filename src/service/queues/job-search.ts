/**
 * Finds the jobs that a call selects. A selection by key compares the whole key, never only its
 * hash.
 *
 * The log's index finds a rare key among millions of jobs. The queue's table finds a few unfinished
 * jobs among millions of records of one key. So a search by key takes steps in both, and each
 * continues where the other has stopped. The table also covers whatever the index lacks. A search
 * by the start of a key reads the record of every job in the selected state.
 */
import type * as api from "../../common/api/queues/queues.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogRecord } from "../../common/record.ts";
import { pageJobs, pageOf } from "../../state-machine/queues/job-pages.ts";
import { DamageError } from "../../storage/damage.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import type { KeyMatches } from "../../storage/keys/key-index.ts";
import { keepsKeys } from "../keys/guard.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { hashOf, keyIdOf } from "./job-keys.ts";
import { isJob } from "./job-records.ts";
import { inState } from "./job-states.ts";
import { changeJobsMax } from "./parking.ts";

export interface Selection extends Omit<api.JobSelection, keyof api.InQueue> {
  /** A key that isn't text, as Kafka's clients can write. */
  readonly keyBytes?: Uint8Array | undefined;
}

export function selectsKeys({ key, keyBytes, keyPrefix }: Selection): boolean {
  return (key ?? keyBytes ?? keyPrefix) !== undefined;
}

/** The offsets from `from` up to, but not including, `to`. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** Searching this many pages of the table costs about as much as a full answer of the index. */
const stepPages = 256;
/** The costs of searching a page and of checking a job, in the units of `WorkBudget`. */
const work = { page: 1 / 2, job: 1 / 16 };

/**
 * Yields the offsets of the selected jobs, ascending, in groups that fit into one change. Jobs can
 * change state meanwhile, so filter a group with `inState` before you use it.
 */
export async function* selectJobs(
  dispatcher: Dispatcher,
  selection: Selection,
  range: Range,
): AsyncGenerator<number[], void> {
  const group: number[] = [];
  for await (const some of candidates(dispatcher, selection, range)) {
    const inRange = some.filter((offset) => offset < range.to);
    group.push(...inState(dispatcher, selection, inRange));
    while (group.length >= changeJobsMax)
      yield await withKey(dispatcher, selection, group.splice(0, changeJobsMax));
  }
  yield await withKey(dispatcher, selection, group);
}

/** Yields a superset of the selected jobs' offsets, ascending. */
async function* candidates(
  dispatcher: Dispatcher,
  { state, offsets, key, keyBytes, hasFailed }: Selection,
  { from, to }: Range,
): AsyncGenerator<readonly number[], void> {
  const { queue, holders, parts } = dispatcher;
  const named = key === undefined ? keyBytes && { keyBytes } : { key };
  const hash = named && hashOf(keyIdOf(named));
  if (offsets !== undefined || state === "active") {
    const listed = Float64Array.from(new Set(offsets ?? holders.leases.keys()));
    const all = listed.filter((offset) => offset >= from && offset < to).sort();
    for (let at = 0; at < all.length; at += changeJobsMax)
      yield await withHash(dispatcher, hash, [...all.subarray(at, at + changeJobsMax)]);
    return;
  }
  const lane = parts.replica.budget.lane("queues");
  const wanted = { state, hash, hasFailed };
  for (let next = from, step = 0; ; step += 1) {
    next = queue.jobs.seek(next, wanted);
    if (next >= to) return;
    const asksIndex = key !== undefined && step % stepPages === 0;
    const indexed = asksIndex ? await lookUp(dispatcher, key, next) : undefined;
    const end = indexed?.offsets ? indexed.to : Math.min(to, (pageOf(next) + 1) * pageJobs);
    const found =
      indexed?.offsets ?? queue.jobs.select({ from: next, to: end }, wanted, parts.replica.nowMs());
    const turn = lane.take(work.page + found.length * work.job);
    if (turn !== undefined) await turn;
    if (found.length > 0) yield indexed?.offsets ?? (await withHash(dispatcher, hash, found));
    next = end;
  }
}

/** The key's next records, if the log's index has them now. It never waits for the index. */
async function lookUp(
  { queue: { log }, parts: { replica } }: Dispatcher,
  key: string,
  from: number,
): Promise<KeyMatches | undefined> {
  if (!keepsKeys(replica, log)) return undefined;
  try {
    const index = await replica.keys.open(log);
    return from < index.to ? await index.find({ key }, from) : undefined;
  } catch (error) {
    // The table gives the same answer without the index.
    if ([DiskError, DamageError, ProglogError].some((kind) => error instanceof kind))
      return undefined;
    throw error;
  }
}

/** Filters jobs by the hash of their key. */
async function withHash(
  { queue, parts }: Dispatcher,
  hash: number | undefined,
  offsets: readonly number[],
): Promise<readonly number[]> {
  if (hash === undefined) return offsets;
  const { index } = parts;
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

/** True if a record has the selected key, and the selected start of a key. */
export function hasKey(record: LogRecord, { key, keyBytes, keyPrefix }: Selection): boolean {
  if (keyBytes !== undefined)
    return record.keyBytes !== undefined && Buffer.compare(record.keyBytes, keyBytes) === 0;
  if (key !== undefined && record.key !== key) return false;
  if (keyPrefix === undefined || record.key?.startsWith(keyPrefix) === true) return true;
  // A key from Kafka's clients may have a tenant, and then bytes that aren't text.
  return record.keyBytes !== undefined && Buffer.from(record.keyBytes).indexOf(keyPrefix) === 0;
}

async function withKey(
  { queue, parts }: Dispatcher,
  selection: Selection,
  offsets: number[],
): Promise<number[]> {
  if (!selectsKeys(selection)) return offsets;
  const found: number[] = [];
  for await (const records of parts.reader.records(queue.log, offsets)) {
    for (const record of records)
      if (hasKey(record, selection) && isJob(record)) found.push(record.offset);
  }
  return found;
}
