/**
 * The filters by which a reader selects records, and conditions on the keys of an append.
 *
 * Keys work only in a log that keeps an index by key (the setting `keys`), except in a search.
 */
import { ProglogError } from "../../errors.ts";

/** The records to return: those with one key, or those whose keys start with a prefix. */
export type KeyMatch = (
  | {
      readonly key: string;
      /** Start at the newest this many records of the key, and leave out earlier ones. */
      readonly last?: number;
    }
  | { readonly keyPrefix: string }
) & {
  /** The reader accepts batches that leave out records (gapped-batch.ts). */
  readonly gaps?: true;
};

/**
 * The records to return. With `contains`, the read is a search: only values with this text match,
 * and a log without an index is scanned for the keys. Every value has the empty text.
 */
export type RecordMatch = (
  | (KeyMatch & { readonly contains?: string })
  | (Pick<KeyMatch, "gaps"> & { readonly contains: string })
  | (Pick<KeyMatch, "gaps"> & { readonly contains?: undefined; readonly shards: Shards })
) & { readonly shards?: Shards };

/** The shards of a consumer in a group, each with the first offset that it wants (ADR-0123). */
export type Shards = ReadonlyMap<number, number>;

/** Narrows a filter, or the whole log, to some shards. */
export function withShards(
  match: RecordMatch | undefined,
  shards: Shards | undefined,
): RecordMatch | undefined {
  return shards === undefined ? match : { ...match, shards };
}

/** The filter without its shards; undefined if it has nothing else. */
export function withoutShards(match: RecordMatch | undefined): RecordMatch | undefined {
  if (match?.shards === undefined) return match;
  const { shards: _shards, ...rest } = match;
  return "key" in rest || "keyPrefix" in rest || rest.contains !== undefined ? rest : undefined;
}

/** The longest text to search for. With longer ones, `indexOf` can take quadratic time. */
export const containsBytesMax = 250;

/** Makes a search of a read by key, or of all records. @throws ProglogError `invalid-request` */
export function searchOf(keys: KeyMatch | undefined, contains: string): RecordMatch {
  if (new TextEncoder().encode(contains).length > containsBytesMax) {
    const detail = `The text to search for may have at most ${containsBytesMax} bytes.`;
    throw new ProglogError("invalid-request", detail, { fields: { field: "contains" } });
  }
  if (keys !== undefined && "last" in keys) {
    const detail = "A search can't be combined with last.";
    throw new ProglogError("invalid-request", detail, { fields: { field: "last" } });
  }
  return { ...keys, contains };
}

/** True if a read fails in a log without an index by key. */
export function needsIndex(match: RecordMatch | undefined): boolean {
  return withoutShards(match) !== undefined && match?.contains === undefined;
}

/** The largest value of `last`. */
export const lastMax = 1000;

/** The match for a read that continues an earlier one, and so must not skip records again. */
export function resumed(match: RecordMatch | undefined): RecordMatch | undefined {
  if (match === undefined || !("key" in match)) return match;
  const { last: _last, ...rest } = match;
  return rest;
}

/** A condition of an append: the newest record with this key is still at this offset. */
export interface KeyCondition {
  readonly key: string;
  /** null: there is no record with this key. */
  readonly lastOffset: number | null;
  /** Only with null: the condition is also met if the key's newest job has ended. */
  readonly unique?: Unique | undefined;
}

/** Deduplicates jobs in one of the log's queues, using the key as the job id. */
export interface Unique {
  readonly queue: string;
  /** How long the id stays reserved. With `waiting`, it's free while the job is active. */
  readonly while?: "unfinished" | "waiting" | undefined;
}

/** Maximum number of conditions of an append. */
export const keyConditionsMax = 1000;

/** Asks for the records of a key. Without a number and a name, the log is the default one. */
export interface KeyReadRequest {
  readonly log?: number | undefined;
  readonly logName?: string | undefined;
  readonly key: string;
  /** Only its newest this many records. */
  readonly last?: number | undefined;
}

/** The first records of a key, as far as they fit into a small answer. */
export interface KeyRead {
  readonly batches: readonly {
    readonly offset: number;
    readonly count: number;
    readonly timestampMs: number;
    readonly records: Uint8Array;
  }[];
  /** True if these are all. */
  readonly isWhole: boolean;
}
