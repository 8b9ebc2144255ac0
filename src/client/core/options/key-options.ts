/**
 * The options about keys, for both clients: which records to read, and the conditions of an append.
 *
 * Keys with unpaired surrogates are refused, because different keys would become equal in UTF-8.
 */
import { withUnique } from "../../../common/api/queues/job-options.ts";
import { keyConditionsMax, searchOf } from "../../../common/api/keys/keys.ts";
import type { KeyCondition, KeyMatch, RecordMatch, Unique } from "../../../common/api/keys/keys.ts";
import { invalid } from "../support/errors.ts";

/**
 * Keys with the offsets of their newest records, or `null` for a key that must have no records. The
 * append is refused if any of these offsets has changed.
 */
export type IfUnchanged = Readonly<Record<string, number | null>>;

/** Which records to read, by their keys. The log needs `keys: true`. */
export interface KeyOptions {
  /** Only records with this key. */
  readonly key?: string | undefined;
  /** Only records whose keys start with this. */
  readonly keyPrefix?: string | undefined;
}

/** Which records to search for. The nodes look at every record that no index rules out. */
export interface SearchOptions {
  /** Only records whose value contains this string (case-sensitive, at most 250 bytes). */
  readonly contains?: string | undefined;
  /** True: let `key` and `keyPrefix` scan a log that has no key index. `contains` implies this. */
  readonly scan?: boolean | undefined;
  /** Called while no records match, with the offset from which the consumer could resume. */
  readonly onProgress?: ((offset: number) => void) | undefined;
}

export const matchNames = ["key", "keyPrefix", "contains", "scan", "onProgress"];

/** @throws ProglogError `invalid-request` */
export function matchOf(
  options: KeyOptions & SearchOptions,
  last?: number,
): RecordMatch | undefined {
  const { contains, scan = false, onProgress } = options as Readonly<Record<string, unknown>>;
  if (typeof scan !== "boolean") throw invalid("Option scan must be true or false.");
  if (onProgress !== undefined && typeof onProgress !== "function") {
    throw invalid("Option onProgress must be a function.");
  }
  const keys = keysOf(options, last);
  if (contains === undefined) return scan ? searchOf(keys, "") : keys;
  if (isText(contains)) return searchOf(keys, contains);
  throw invalid("Option contains must be a string without unpaired surrogates.");
}

function isText(given: unknown): given is string {
  return typeof given === "string" && given.isWellFormed();
}

function keysOf({ key, keyPrefix }: KeyOptions, last?: number): KeyMatch | undefined {
  if (key !== undefined && keyPrefix !== undefined) {
    throw invalid("Options key and keyPrefix can't be combined.");
  }
  if (key !== undefined) return { key: checkKey(key), ...(last !== undefined && { last }) };
  return keyPrefix === undefined ? undefined : { keyPrefix: checkKey(keyPrefix) };
}

/** @throws ProglogError `invalid-request` */
export function checkKey(key: unknown): string {
  if (isText(key)) return key;
  if (typeof key === "string") throw invalid("A key can't contain unpaired surrogates.");
  throw invalid(`A key must be a string, not ${key === null ? "null" : typeof key}.`);
}

const uniques = new WeakMap<object, Unique>();

/** Makes the option `ifUnchanged` for an append whose keys are the ids of jobs. */
export function ifFree(keys: readonly string[], unique: Unique): IfUnchanged {
  const option = Object.fromEntries(keys.map((key) => [key, null]));
  uniques.set(option, unique);
  return option;
}

/** Copies the conditions of an append. @throws ProglogError `invalid-request` */
export function conditionsOf(given: unknown): readonly KeyCondition[] | undefined {
  if (given === undefined) return undefined;
  // A promise or a Map has no entries, so the append would have no condition.
  if (typeof given !== "object" || given === null || Symbol.iterator in given || isPromise(given)) {
    throw invalid("Option ifUnchanged must be an object that maps keys to offsets.");
  }
  const conditions = Object.entries(given) as [string, unknown][];
  if (conditions.length > keyConditionsMax) {
    throw invalid(`Option ifUnchanged can have at most ${String(keyConditionsMax)} keys.`);
  }
  const checked = conditions.map(([key, lastOffset]) => {
    const isOffset = Number.isSafeInteger(lastOffset) && Number(lastOffset) >= 0;
    if (lastOffset !== null && !isOffset) {
      throw invalid("Option ifUnchanged must give an offset or null for each key.");
    }
    return { key: checkKey(key), lastOffset: lastOffset === null ? null : Number(lastOffset) };
  });
  return withUnique(checked, uniques.get(given));
}

function isPromise(given: object): boolean {
  return "then" in given && typeof given.then === "function";
}
