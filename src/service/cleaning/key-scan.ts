/**
 * Finds the keys that an erasure must cover in one log, by reading their records.
 *
 * The index only says where to read. It lacks the ends of long keys, and doesn't know which records
 * are tombstones or results.
 *
 * Invariant: a key that is found at all is known with every record that the scan has passed.
 * Tested in `test/unit/service/cleaning/prefix-erasure.test.ts`: "a repeat erases only what is
 * left, and a late copy of a request erases nothing".
 */
import type { KeyMatch } from "../../common/api/keys/keys.ts";
import { matcherOf } from "../../common/api/keys/record-match.ts";
import { eachKey, isHole, slicesOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Replica } from "../../replica/replica.ts";
import { MatchReader, scanCount } from "../keys/match-reader.ts";

/** The newest offset of each kind of record that a key has; -1 if it has none. */
export interface FoundKey {
  /** Of the records that the erasure is meant for. */
  own: number;
  /** Of the records that it must leave alone. */
  other: number;
  /** Of the tombstones of erasures. */
  tombstone: number;
}

export interface KeyScanParts {
  readonly replica: Replica;
  readonly log: number;
  readonly match: KeyMatch;
  /**
   * Says whether the erasure is meant for a record. By default, it's meant for all. A record for
   * which that is unknown counts as both kinds.
   */
  readonly isOwn?: (rawKey: string, records: Buffer, position: number) => boolean | "unknown";
  /** Aborts when the term ends. */
  readonly signal: AbortSignal;
}

/** A scan ignores further keys. One call could never start that many erasures anyway. */
const foundMax = { count: 250_000, bytes: 64 * 1024 * 1024 };
const readBytes = 256 * 1024;
/** The cost of noting a record, in the units of `WorkBudget`. */
const recordWork = 1 / 4;

export class KeyScan {
  /** By raw key (`rawKeyOf`). */
  readonly found = new Map<string, FoundKey>();
  /** True if keys were ignored for lack of memory. */
  isCut = false;
  /** The scan has passed the records below this offset. */
  to = 0;
  readonly #parts: KeyScanParts;
  readonly #isWanted: (rawKey: string) => boolean;
  #bytes = 0;

  constructor(parts: KeyScanParts) {
    this.#parts = parts;
    this.#isWanted = matcherOf(parts.match);
  }

  /** Continues up to the end that the log has now. @throws DamageError, DiskError, ProglogError */
  async readOn(): Promise<void> {
    const { replica, log, match, signal } = this.#parts;
    const { logs } = replica;
    const { endOffset } = logs.boundsOf(log);
    const isGone = (offset: number): boolean =>
      !logs.has(log) || offset < logs.boundsOf(log).startOffset;
    const reader = new MatchReader({
      match,
      lane: replica.budget.lane("searches"),
      index: async () => replica.keys.open(log),
      read: async (offset, bytesMax) => {
        try {
          return isGone(offset) ? undefined : await logs.at(log).read(offset, bytesMax);
        } catch (error) {
          if (isGone(offset)) return undefined;
          throw error;
        }
      },
    });
    while (logs.has(log) && this.to < endOffset) {
      signal.throwIfAborted();
      this.to = Math.max(this.to, logs.boundsOf(log).startOffset);
      const batches = this.to < endOffset ? await reader.next(this.to, readBytes) : undefined;
      for (const batch of batches ?? []) await this.#note(batch);
      this.to = batches?.at(-1)?.offset ?? this.to;
    }
  }

  /** Adds the trimmed records that the log's first segment still has. @throws as `readOn` does */
  async readTrimmed(): Promise<void> {
    const { replica, log, signal } = this.#parts;
    const { logs } = replica;
    while (logs.has(log)) {
      const { segments, startOffset } = logs.stateOf(log);
      const [first] = segments;
      if (first === undefined || first.baseOffset >= startOffset) return;
      try {
        await logs.write(log);
        await logs.at(log).readSegment(first, async (batch) => {
          signal.throwIfAborted();
          if (batch.offset < startOffset) await this.#note(batch);
        });
        return;
      } catch (error) {
        if (signal.aborted || logs.holds(first)) throw error;
      }
    }
  }

  async #note(whole: RecordBatch): Promise<void> {
    const { replica, log, isOwn = () => true } = this.#parts;
    for (const { offset, count, records } of isHole(whole) ? [] : slicesOf(whole, scanCount)) {
      await replica.budget.lane("searches").take(count * recordWork + records.length / 8192);
      const erasures = replica.state.cleaning.erasuresOf(log);
      eachKey(records, (rawKey, ordinal, position) => {
        const key = this.#isWanted(rawKey) ? this.#entryOf(rawKey) : undefined;
        if (key === undefined) return;
        const at = offset + ordinal;
        if (erasures.has(at)) {
          key.tombstone = Math.max(key.tombstone, at);
          return;
        }
        const isMeant = isOwn(rawKey, records, position);
        if (isMeant !== false) key.own = Math.max(key.own, at);
        if (isMeant !== true) key.other = Math.max(key.other, at);
      });
    }
  }

  #entryOf(rawKey: string): FoundKey | undefined {
    const known = this.found.get(rawKey);
    if (known !== undefined) return known;
    this.isCut ||= this.found.size >= foundMax.count || this.#bytes >= foundMax.bytes;
    if (this.isCut) return undefined;
    const key = { own: -1, other: -1, tombstone: -1 };
    this.found.set(rawKey, key);
    this.#bytes += rawKey.length;
    return key;
  }
}

/** True if the key has records of a kind that no erasure covers yet. */
export function has(key: FoundKey | undefined, kind: "own" | "other"): boolean {
  return key !== undefined && key[kind] > key.tombstone;
}
