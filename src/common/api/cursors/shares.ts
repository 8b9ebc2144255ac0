/**
 * The API of shared cursors (ADR-0123). Each key falls into one of 256 shards. A consumer's share
 * is the set of shards that it reads, and its claim on them.
 *
 * Invariant: the hash never changes, because clusters store an offset for each shard.
 */

export const shardCount = 256;
/** The most consumers of one shared cursor. Those beyond `shardCount` wait as standbys. */
export const sharedConsumersMax = 1024;

/** A consumer of a shared cursor. */
export interface CursorConsumer {
  /** The consumer's name. */
  readonly holder: string;
  /** Number of offsets from its slowest key to the end of the log, including those of other keys. */
  readonly lag: number;
  /** How many of the 256 shards it reads. */
  readonly shardCount: number;
}

/** A request of one consumer of a shared cursor. */
export interface ShareRequest {
  readonly log: string;
  readonly name: string;
  /** The cursor's id. If another cursor has the name now, the request is refused. */
  readonly id?: number | undefined;
  /**
   * `take` joins the group, or trades the share with `epoch` for a new one. `renew` extends the
   * lease of that share. `leave` gives up whichever share the consumer has.
   */
  readonly action: (typeof shareActions)[number];
  /** A random id. Unlike `holder`, it must be unique. */
  readonly consumer: string;
  /** The consumer's name; default `consumer`. */
  readonly holder?: string | undefined;
  /** The epoch of the consumer's latest share, if it has had one. */
  readonly epoch?: number | undefined;
  /** How long the share lasts without a renewal (`claimLeaseMs`). */
  readonly leaseMs?: number | undefined;
  /** How long `renew` waits for the share to be outdated, and `take` for an exclusive claim to end. */
  readonly waitMs?: number | undefined;
}

export const shareActions = ["take", "renew", "leave"] as const;

/** What a consumer of a shared cursor reads. After `leave`, it has no shards, and the epoch 0. */
export interface Share {
  /** The cursor's id. */
  readonly id: number;
  /** Pass it with each move of the cursor, which then moves only these shards. */
  readonly epoch: number;
  /** The next offset to read, and the `from` of the next move. */
  readonly offset: number;
  readonly lag: number;
  readonly shards: readonly number[];
  /** For each of `shards`: its records before this offset are done. */
  readonly offsets: readonly number[];
  /** True if the consumer should commit what it has got, and take a new share. */
  readonly isOutdated: boolean;
  /** True if somebody has moved the whole cursor, so that this share can't move any more. */
  readonly isMoved: boolean;
}

/** The fields of a record that decide its shard. */
export interface Sharded {
  readonly offset: number;
  readonly key?: string | undefined;
  readonly keyBytes?: Uint8Array | undefined;
}

const encoder = new TextEncoder();
const fnv = { basis: 0x811c9dc5, prime: 0x01000193 };

/** Hashes the key's bytes with FNV-1a, or takes the offset if there is no key, and mixes that. */
export function shardOf({ offset, key, keyBytes }: Sharded): number {
  const hash = keyBytes ? hashBytes(keyBytes) : key === undefined ? offset : hashText(key);
  return Math.imul(hash ^ (hash >>> 16), 0x9e3779b1) >>> 24;
}

function hashBytes(bytes: Uint8Array): number {
  return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, fnv.prime), fnv.basis);
}

/** Every consumer hashes every key, so ASCII keys aren't encoded first. */
function hashText(text: string): number {
  let hash = fnv.basis;
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    if (unit > 0x7f) return hashBytes(encoder.encode(text));
    hash = Math.imul(hash ^ unit, fnv.prime);
  }
  return hash;
}
