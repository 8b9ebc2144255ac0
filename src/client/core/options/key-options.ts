/**
 * The options about keys, for both clients: which records to read, and the conditions of an append.
 *
 * Keys with unpaired surrogates are refused, because different keys would become equal in UTF-8.
 */
import { keyConditionsMax } from "../../../common/api/keys.js";
import type { KeyCondition, KeyMatch } from "../../../common/api/keys.js";
import { invalid } from "../errors.js";

/**
 * Keys with the offsets of their newest records, or `null` for a key that must have no records. The
 * append is refused if any of these offsets has changed.
 */
export type IfUnchanged = Readonly<Record<string, number | null>>;

/** Which records to read, by their keys. The log must keep an index by key. */
export interface KeyOptions {
  /** Only records with this key. */
  readonly key?: string | undefined;
  /** Only records whose keys start with this. */
  readonly keyPrefix?: string | undefined;
}

export const matchNames = ["key", "keyPrefix"];

/** @throws ProglogError `invalid-request` */
export function matchOf({ key, keyPrefix }: KeyOptions, last?: number): KeyMatch | undefined {
  if (key !== undefined && keyPrefix !== undefined) {
    throw invalid("Give either the option key or keyPrefix, not both.");
  }
  if (key !== undefined) return { key: checkKey(key), ...(last !== undefined && { last }) };
  return keyPrefix === undefined ? undefined : { keyPrefix: checkKey(keyPrefix) };
}

/** @throws ProglogError `invalid-request` */
export function checkKey(key: unknown): string {
  if (typeof key === "string" && !/\p{Surrogate}/u.test(key)) return key;
  throw invalid("A key must be a string without unpaired surrogates.");
}

/** Copies the conditions of an append. @throws ProglogError `invalid-request` */
export function conditionsOf(given: unknown): readonly KeyCondition[] | undefined {
  if (given === undefined) return undefined;
  if (typeof given !== "object" || given === null || Symbol.iterator in given) {
    throw invalid("Option ifUnchanged must be an object of offsets by key.");
  }
  const conditions = Object.entries(given) as [string, unknown][];
  if (conditions.length > keyConditionsMax) {
    throw invalid(`Option ifUnchanged can have at most ${String(keyConditionsMax)} keys.`);
  }
  return conditions.map(([key, lastOffset]) => {
    const isOffset = Number.isSafeInteger(lastOffset) && Number(lastOffset) >= 0;
    if (lastOffset !== null && !isOffset) {
      throw invalid("Option ifUnchanged must give an offset or null for each key.");
    }
    return { key: checkKey(key), lastOffset: lastOffset === null ? null : Number(lastOffset) };
  });
}
