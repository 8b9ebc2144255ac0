/**
 * Says which appends may be joined into one: those for the same log that have the same timeout.
 * Their records get consecutive offsets.
 *
 * Three kinds of appends are never joined. An append with a condition may be refused while the
 * others aren't. An append with a producer may already be in the log. An append with a write
 * concern may wait a long time for its answer.
 */
import type { KeyCondition } from "./keys/keys.ts";
import type { CursorMove } from "./log-description.ts";
import type { JobFinish } from "./queues/queues.ts";

/**
 * What must be true for an append to be applied. Only parsers, codecs and the code that decides
 * look at a single condition. Everything else passes them on with `conditionsIn`.
 */
export interface Conditions {
  /** The offset that the first record must get. */
  readonly expectedOffset?: number | undefined;
  /** There must be no newer records with these keys. Needs a log that keeps an index by key. */
  readonly ifUnchanged?: readonly KeyCondition[] | undefined;
  /** A cursor to move together with the append: both happen, or neither. */
  readonly cursor?: CursorMove | undefined;
  /** A job to finish together with the append: both happen, or neither. */
  readonly job?: JobFinish | undefined;
}

/** The conditions of an append, without its other fields; undefined if it has none. */
export function conditionsIn(append: Conditions): Conditions | undefined {
  if (!isConditional(append)) return undefined;
  const { expectedOffset, ifUnchanged, cursor, job } = append;
  return {
    ...(expectedOffset !== undefined && { expectedOffset }),
    ...(ifUnchanged && { ifUnchanged }),
    ...(cursor && { cursor }),
    ...(job && { job }),
  };
}

/** A client may ask before it knows the values of the conditions. */
type AnyConditions = { readonly [Name in keyof Conditions]: unknown };

function isConditional({ expectedOffset, ifUnchanged, cursor, job }: AnyConditions): boolean {
  return (expectedOffset ?? ifUnchanged ?? cursor ?? job) !== undefined;
}

export interface BatchableAppend extends AnyConditions {
  readonly producer?: object | undefined;
  readonly writeConcern?: number | string | undefined;
  readonly timeoutMs?: number | undefined;
  /** Number of the log; undefined for the default log. */
  readonly log?: number | undefined;
  readonly logName?: string | undefined;
}

/** Maximum number of appends in one message, and of bytes in their records. */
export const perMessageMax = { count: 4096, bytes: 1024 * 1024 };

export function mustSendAlone(append: BatchableAppend): boolean {
  return (
    isConditional(append) || append.producer !== undefined || append.writeConcern !== undefined
  );
}

/** True if an append may be joined to one that comes before it. */
export function canJoin(first: BatchableAppend, append: BatchableAppend): boolean {
  if (mustSendAlone(first) || mustSendAlone(append)) return false;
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
    if (last !== undefined && last.length < perMessageMax.count && bytes <= perMessageMax.bytes) {
      last.push(item);
    } else {
      messages.push([item]);
      bytes = own;
    }
  }
  return messages;
}

/** The parts of an append, besides its records, that a caller can make large. */
export interface AppendTexts extends Conditions {
  readonly logName?: string | undefined;
}

/** Maximum bytes of a condition in a message, without its key. */
const conditionBytesMax = 20;

/** Returns at most how many bytes these parts add to a message. */
export function textBytesOf({ logName, cursor, job, ifUnchanged }: AppendTexts): number {
  let bytes = logName === undefined ? 0 : Buffer.byteLength(logName);
  if (cursor !== undefined) bytes += Buffer.byteLength(cursor.log + cursor.name);
  if (job !== undefined) bytes += Buffer.byteLength(job.log + job.queue + job.lease);
  if (ifUnchanged === undefined) return bytes;
  for (const { key, unique } of ifUnchanged) {
    bytes += conditionBytesMax + Buffer.byteLength(key);
    if (unique !== undefined) bytes += conditionBytesMax + unique.queue.length;
  }
  return bytes;
}
