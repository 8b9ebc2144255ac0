/**
 * Decides which job events an erasure in a log of jobs covers, if the key alone isn't enough.
 *
 * The state machine copies each tombstone to the logs of events that it knows (ADR-0094). But a log
 * that was restored on its own is unknown until a queue names it. And the events of a job without a
 * key are stored under the job's name, which can also be the key of other jobs.
 */
import { eventIn } from "../../common/api/queues/job-events.ts";
import { resultHeader } from "../../common/api/queues/job-results.ts";
import { decodeFrom, decodeRecord, isHole } from "../../common/record.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import { isDamage } from "../../storage/damage.ts";
import { isJob } from "../queues/job-records.ts";

/** Returns a function that tells whether an erasure started together with one in this log. */
export function sharedWith({ state }: Replica, log: number): (row: ErasureRow) => boolean {
  // A restore gives all erasures the same index.
  const startOf = ({ index, atMs }: ErasureRow): string => `${index} ${atMs}`;
  const starts = new Set([...state.cleaning.erasuresOf(log).values()].map(startOf));
  return (row) => starts.has(startOf(row));
}

/** The name of the job that a record belongs to. */
export function jobNameAt(records: Buffer, position: number): string {
  return decodeRecord(records, position).headers?.[resultHeader] ?? "";
}

/** True for the event of a job from before an erasure, even one that a restore has lost. */
export function isEventBefore(erasure: ErasureRow, records: Buffer, position: number): boolean {
  const { headers, value } = decodeRecord(records, position);
  const offset = Number(headers?.[resultHeader]?.split("/")[1]);
  const event = eventIn(value.toString(), { offset });
  return event !== undefined && (event.offset < erasure.offset || event.addedAtMs < erasure.atMs);
}

/**
 * The erased keys that are also the names of jobs which don't have that key. If a job's record is
 * gone, it may have had the key, so its events are erased.
 *
 * @param keyAt The keys of tombstones in this log, by offset.
 */
export async function collidingKeysIn(
  replica: Replica,
  log: number,
  keyAt: ReadonlyMap<number, string>,
): Promise<ReadonlySet<string>> {
  const { logTable, cleaning } = replica.state;
  const source = logTable.sourceOf(log);
  if (source === undefined) return new Set();
  const names = new Set([...keyAt.values()].filter((key) => /^\d+\/\d+$/.test(key)));
  const isCopy = sharedWith(replica, source);
  for (const row of cleaning.erasuresOf(log).values())
    if (!isCopy(row)) names.delete(keyAt.get(row.offset) ?? "");
  for (const name of names) if (!(await lacksOwnName(replica, source, name))) names.delete(name);
  return names;
}

async function lacksOwnName({ logs }: Replica, log: number, name: string): Promise<boolean> {
  const offset = Number(name.split("/")[1]);
  if (!logs.has(log)) return false;
  const { startOffset, endOffset } = logs.boundsOf(log);
  if (offset < startOffset || offset >= endOffset) return false;
  try {
    const [batch] = await logs.at(log).read(offset, 1);
    const job = batch === undefined || isHole(batch) ? undefined : decodeFrom(batch, 0, 0);
    return job !== undefined && isJob(job) && job.key !== name;
  } catch (error) {
    if (isDamage(error)) return false;
    throw error;
  }
}
