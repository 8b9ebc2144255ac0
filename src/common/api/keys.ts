/**
 * Records by key: which records a reader wants, and conditions about the keys of an append.
 *
 * Both work only in a log that keeps an index by key (the setting `keys`).
 */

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

/** The largest value of `last`. */
export const lastMax = 1000;

/** The match for a read that continues an earlier one, and so must not skip records again. */
export function resumed(match: KeyMatch | undefined): KeyMatch | undefined {
  if (match === undefined || !("key" in match)) return match;
  const { last: _last, ...rest } = match;
  return rest;
}

/** A condition of an append: the newest record with this key is still at this offset. */
export interface KeyCondition {
  readonly key: string;
  /** null: there is no record with this key. */
  readonly lastOffset: number | null;
}

/** Maximum number of conditions of an append. */
export const keyConditionsMax = 1000;
