/**
 * Reads the records of leased jobs, and copies each job's own options to its lease. It never waits
 * long for the bucket, because leases expire meanwhile.
 */
import { rulesOf } from "../../common/api/queues/job-options.ts";
import { present } from "../../common/assert.ts";
import type { LogRecord } from "../../common/record.ts";
import { recordBytes } from "../../common/record.ts";
import { waitFor } from "../waiting.ts";
import type { BacklogParts } from "./backlog.ts";
import { answerBytesMax } from "./job-records.ts";
import type { Lease, ReadJob, Worker } from "./leases.ts";

type Sources = Pick<BacklogParts, "reader" | "clock" | "queue">;

/** The fraction of the lease time after which a response stops waiting for more records. */
const waitShare = 1 / 4;
const coldWaitMsMax = 500;

/**
 * Reads as many of the leased jobs as fit into their workers' answers, in the order in which they
 * should start. It leaves out those that the bucket doesn't deliver soon, because a lease that
 * expired meanwhile would cost its job an attempt. The read in flight continues, so a later call
 * finds its records in the cache.
 *
 * A slow disk cuts the answers short too, between two reads. Otherwise, all leases of every answer
 * could expire.
 */
export async function recordsOf(
  sources: Sources,
  leases: readonly Lease[],
): Promise<Map<Lease, LogRecord>> {
  const { priorities, leaseMs } = sources.queue.settings;
  const records = new Map<Lease, LogRecord>();
  /** The answers that can take more jobs, each with its size and its number of unread jobs. */
  const open = new Map<Worker, { bytes: number; unreadCount: number }>();
  for (const { worker } of leases)
    open.getOrInsert(worker, { bytes: 0, unreadCount: 0 }).unreadCount += 1;
  // Urgent jobs must start first, and stay in an answer that is cut short.
  let unread =
    priorities === true
      ? leases.toSorted((one, other) => one.serial - other.serial)
      : byOffset(leases);
  const untilMs = sources.clock.now() + waitShare * leaseMs;
  while (unread.length > 0) {
    let rest: Lease[] = [];
    await read(sources, unread, leaseMs, (record, lease, isLastOfRead) => {
      const answer = open.get(lease.worker);
      if (answer === undefined) return false;
      records.set(lease, record);
      answer.bytes += recordBytes(record);
      answer.unreadCount -= 1;
      if (answer.bytes <= answerBytesMax || answer.unreadCount === 0)
        return !isLastOfRead || sources.clock.now() < untilMs;
      // Start again without the other jobs of this answer, which is full.
      open.delete(lease.worker);
      if (sources.clock.now() < untilMs)
        rest = unread.filter((one) => open.has(one.worker) && !records.has(one));
      return false;
    });
    unread = rest;
  }
  open.clear();
  return records;
}

/**
 * Fills in `rules` and `origin` from the records, as leases of earlier terms need. Never rejects.
 */
export async function readRules(sources: Sources, leases: readonly ReadJob[]): Promise<void> {
  const reading = read(sources, byOffset(leases), sources.queue.settings.leaseMs, () => true);
  // An unreadable record must not block its worker. The queue's settings apply instead.
  await reading.catch(() => undefined);
}

function byOffset<Job extends ReadJob>(leases: readonly Job[]): Job[] {
  return [...leases].sort((one, other) => one.offset - other.offset);
}

/** @param use Gets the records in the order of the leases, until it returns false. */
async function read<Job extends ReadJob>(
  { reader, clock, queue }: Sources,
  leases: readonly Job[],
  leaseMs: number,
  use: (record: LogRecord, lease: Job, isLastOfRead: boolean) => boolean,
): Promise<void> {
  const known = new Map(leases.map((lease) => [lease.offset, lease]));
  const runs = ascendingRuns(known.keys());
  const readAll = async (): Promise<void> => {
    for (const offsets of runs) {
      for await (const records of reader.records(queue.log, offsets)) {
        for (const record of records) {
          const lease = present(known.get(record.offset), "a job has a lease");
          lease.rules = rulesOf(record.headers);
          const key = record.key ?? (record.keyBytes && null);
          lease.origin = { key, addedAtMs: record.timestampMs };
          if (!use(record, lease, record === records.at(-1))) return;
        }
      }
    }
  };
  if (runs.some(([first = 0]) => reader.isCold(queue.log, first))) {
    await waitFor(clock, readAll(), { timeoutMs: Math.min(coldWaitMsMax, waitShare * leaseMs) });
  } else await readAll();
}

function ascendingRuns(offsets: Iterable<number>): number[][] {
  const runs: number[][] = [];
  for (const offset of offsets) {
    const run = runs.at(-1);
    if (run !== undefined && offset > (run.at(-1) ?? 0)) run.push(offset);
    else runs.push([offset]);
  }
  return runs;
}
