/**
 * Says which appends may be joined into one: those for the same log that have the same timeout.
 * Their records get consecutive offsets.
 *
 * Three kinds of appends are never joined. An append with a condition may be refused while the
 * others aren't. An append with a producer may already be in the log. An append with a write
 * concern may wait a long time for its answer.
 */
import type { JobFinish } from "./queues.js";

export interface AppendTerms {
  readonly expectedOffset?: number | undefined;
  readonly producer?: object | undefined;
  readonly writeConcern?: number | string | undefined;
  readonly cursor?: object | undefined;
  readonly job?: object | undefined;
  readonly ifUnchanged?: readonly object[] | undefined;
  readonly timeoutMs?: number | undefined;
  /** Number of the log; undefined for the default log. */
  readonly log?: number | undefined;
  readonly logName?: string | undefined;
}

/** Maximum number of appends in one message, and of bytes in their records. */
export const togetherMax = { count: 4096, bytes: 1024 * 1024 };

export function travelsAlone(append: AppendTerms): boolean {
  const { expectedOffset, producer, writeConcern, cursor, job, ifUnchanged } = append;
  const conditions = [expectedOffset, cursor, job, ifUnchanged];
  const isConditional = conditions.some((condition) => condition !== undefined);
  return isConditional || producer !== undefined || writeConcern !== undefined;
}

/** True if an append may be joined to one that comes before it. */
export function canJoin(first: AppendTerms, append: AppendTerms): boolean {
  if (travelsAlone(first) || travelsAlone(append)) return false;
  const isSameLog = first.log === append.log && first.logName === append.logName;
  return isSameLog && first.timeoutMs === append.timeoutMs;
}

/** Splits items into the lists that travel in one message each, in order. */
export function inMessages<Item>(
  items: readonly Item[],
  bytesOf: (item: Item) => number,
): Item[][] {
  const messages: Item[][] = [];
  let bytes = 0;
  for (const item of items) {
    const last = messages.at(-1);
    const own = bytesOf(item);
    bytes += own;
    if (last !== undefined && last.length < togetherMax.count && bytes <= togetherMax.bytes) {
      last.push(item);
    } else {
      messages.push([item]);
      bytes = own;
    }
  }
  return messages;
}

/** The parts of an append, besides its records, that a caller can make large. */
export interface AppendTexts {
  readonly logName?: string | undefined;
  readonly cursor?: { readonly log: string; readonly name: string } | undefined;
  readonly job?: JobFinish | undefined;
  readonly ifUnchanged?: readonly { readonly key: string }[] | undefined;
}

/** Maximum bytes of a condition in a message, without its key. */
const conditionBytesMax = 20;

/** Returns at most how many bytes these parts add to a message. */
export function textBytesOf({ logName, cursor, job, ifUnchanged }: AppendTexts): number {
  let bytes = logName === undefined ? 0 : Buffer.byteLength(logName);
  if (cursor !== undefined) bytes += Buffer.byteLength(cursor.log + cursor.name);
  if (job !== undefined) bytes += Buffer.byteLength(job.log + job.queue + job.lease);
  if (ifUnchanged === undefined) return bytes;
  for (const { key } of ifUnchanged) bytes += conditionBytesMax + Buffer.byteLength(key);
  return bytes;
}
