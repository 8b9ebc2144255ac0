/**
 * The width of an index by key: how long a key may be until the index shortens it to its start and
 * a hash. Shortened keys can be looked up, but they don't sort like the keys of records.
 *
 * Invariant: all rows of an index have one width, or a look-up would miss some. Runs and segment
 * keys say which width they have, and an index doesn't use those of the other (ADR-0028).
 */
import { createHash } from "node:crypto";

const hashBytes = 16;

export class KeyWidth {
  /** A longer key is shortened. */
  readonly wholeBytesMax: number;
  /** The bytes that stay of a longer key. With its hash, it's longer than any whole key. */
  readonly startBytes: number;

  constructor(wholeBytesMax: number) {
    this.wholeBytesMax = wholeBytesMax;
    this.startBytes = wholeBytesMax + 1 - hashBytes;
  }

  /**
   * The form of a key in the index.
   *
   * @param rawKey The key's UTF-8 bytes as a latin1 string, which sorts in byte order.
   */
  indexedKey(rawKey: string): string {
    if (rawKey.length <= this.wholeBytesMax) return rawKey;
    const hash = createHash("sha256").update(rawKey, "latin1").digest().toString("latin1");
    return rawKey.slice(0, this.startBytes) + hash.slice(0, hashBytes);
  }

  /** True if `indexedKey` has shortened this key. */
  isHashed(key: string): boolean {
    return key.length > this.wholeBytesMax;
  }
}

export const narrowKeys = new KeyWidth(64);
/** A row has one byte for its key's length, and a shortened key needs 255. */
export const wideKeys = new KeyWidth(254);

/** The width of the index of a log with these stored settings. */
export function keyWidthOf(settings: { readonly hasWideKeys?: true } | undefined): KeyWidth {
  return settings?.hasWideKeys === true ? wideKeys : narrowKeys;
}
