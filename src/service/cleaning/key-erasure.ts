/**
 * Starts the erasure of one key: in each partition, and in the logs with the results of its jobs.
 *
 * Invariant: the last tombstone is in the first log, so that its erasure can stand for all of them
 * (erasure-states.ts).
 * Tested in `test/unit/service/cleaning/erased-results.test.ts`: "is done only when the results are
 * gone, and the results of those".
 */
import { isUtf8 } from "node:buffer";

import { present } from "../../common/assert.ts";
import { isHole } from "../../common/record.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import type { ResultLog } from "./erased-results.ts";
import type { ErasureCall } from "./erasure-call.ts";
import { has } from "./key-scan.ts";
import type { KeyScan } from "./key-scan.ts";

/** @param logs The log that the caller has named, and then the other partitions of its topic. */
export async function eraseKey(
  call: ErasureCall,
  [first, ...others]: readonly [number, ...number[]],
  key: Buffer,
): Promise<ErasureRow> {
  await Promise.all(others.map(async (other) => eraseIn(call, { log: other, key, path: [] })));
  const row = await eraseIn(call, { log: first, key, path: [] });
  return present(row, "only a log of results is left alone");
}

interface Target {
  readonly log: number;
  readonly key: Buffer;
  /** The logs of jobs that have led to this one. */
  readonly path: readonly number[];
  /** Only in a log of results: what the key has there. */
  readonly scan?: KeyScan;
}

/** @returns Undefined if the key has got other records in a log of results, and so stays there. */
async function eraseIn(call: ErasureCall, target: Target): Promise<ErasureRow | undefined> {
  const { log, key, scan } = target;
  await eraseResults(call, target);
  for (;;) {
    const row = await (scan ? call.startIfOwn(log, key, scan) : call.start(log, key));
    if (row === undefined) return undefined;
    // A job of the key may have finished meanwhile, and added a successor or a result.
    const hasSuccessors = await call.parts.queues.endErasedJobs(log, key, row.offset);
    const hasResults = await eraseResults(call, target, row.offset);
    if (!hasSuccessors && !hasResults) return row;
  }
}

/**
 * @param before If set, only the result of a job below this offset calls for a tombstone.
 * @returns True if it has appended one.
 */
async function eraseResults(call: ErasureCall, target: Target, before?: number): Promise<boolean> {
  const { log, key } = target;
  const path = [...target.path, log];
  // The result of a job with a binary key has the job's name instead.
  if (!isUtf8(key)) return false;
  let hasErased = false;
  for (const results of call.resultLogsOf(log, path)) {
    const { scan, firstJob, hasOwn, isMixed } = await resultsOf(call, results, key);
    if (isMixed && hasOwn) call.leaveResultsIn(results);
    // Results that retention has deleted may still be in files, or in the copies of consumers.
    const isDue = before === undefined ? !results.isShared || hasOwn : hasOwn && firstJob < before;
    if (isMixed || !isDue) continue;
    if (await eraseIn(call, { log: results.log, key, path, scan })) hasErased = true;
    else call.leaveResultsIn(results);
  }
  return hasErased;
}

/** Finds the first job whose result isn't erased yet, and whether the key has other records. */
async function resultsOf(
  call: ErasureCall,
  results: ResultLog,
  key: Buffer,
): Promise<{ scan: KeyScan; firstJob: number; hasOwn: boolean; isMixed: boolean }> {
  let firstJob = Infinity;
  let tombstone: number | undefined;
  const isOwn = (rawKey: string, records: Buffer, position: number): boolean | "unknown" => {
    const job = results.jobOf(rawKey, records, position);
    if (job === "unknown") return job;
    // Results below a tombstone are erased already, even if they are still on disk.
    const newest = scan.found.get(rawKey)?.tombstone;
    if (newest !== tombstone) firstJob = Infinity;
    tombstone = newest;
    firstJob = Math.min(firstJob, job ?? Infinity);
    return job !== undefined;
  };
  const scan: KeyScan = call.scan(results.log, { key: key.toString() }, { isOwn });
  await scan.readOn();
  const [found] = scan.found.values();
  return { scan, firstJob, hasOwn: has(found, "own"), isMixed: has(found, "other") };
}

/**
 * True if a key has records that no erasure covers yet. Undefined if that can't be said at once,
 * because an erasure must start even if the index lags or the log is damaged.
 */
export async function hasRecords(
  replica: Replica,
  logs: readonly number[],
  key: Buffer,
): Promise<boolean | undefined> {
  const ask = async (log: number): Promise<boolean | undefined> => {
    const { startOffset, endOffset: to } = replica.logs.boundsOf(log);
    const index = await replica.keys.open(log);
    const low = index.width.indexedKey(key.toString("latin1"));
    const rows = await index.firstKeys({ low, high: `${low}\0`, reverse: false, to }, 1);
    const offset = rows?.[0]?.offset ?? -1;
    if (offset < startOffset) return rows && false;
    if (replica.state.cleaning.erasuresOf(log).has(offset)) return false;
    // The bucket may take long to answer.
    if (offset < replica.logs.localOffsetOf(log)) return true;
    const [batch] = await replica.logs.at(log).read(offset, 1);
    return batch !== undefined && !isHole(batch);
  };
  const answers = await Promise.all(logs.map(async (log) => ask(log).catch(() => undefined)));
  return answers.includes(true) || (answers.includes(undefined) ? undefined : false);
}
