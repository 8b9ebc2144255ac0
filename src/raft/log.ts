/**
 * The core's view of the Raft log: the terms of all entries, and the newest entries.
 *
 * Terms are stored as runs: for each term, the index of its first entry. So the terms of millions
 * of entries take a few dozen bytes. The entries from `cachedFrom` on are in memory, and the host
 * reads older ones from disk. Entries up to `snapshotIndex` have been dropped.
 *
 * Invariants: snapshotIndex <= cachedFrom - 1 <= lastIndex. Terms never fall along the log. A
 * committed entry is never truncated; the caller asserts this, because it knows commitIndex.
 */
import { assert, present } from "../common/assert.ts";
import type { Entry } from "./message.ts";

/** A run of entries with the same term, from `index` up to the next run. */
export interface TermRun {
  readonly index: number;
  readonly term: number;
}

/** What the host found on disk. */
export interface LogImage {
  readonly snapshotIndex: number;
  readonly snapshotTerm: number;
  readonly lastIndex: number;
  readonly termRuns: readonly TermRun[];
}

/** Limits of the entries in memory. */
export interface CacheLimits {
  /** Bytes of the entries' data. */
  readonly bytesMax: number;
  /**
   * Number of entries. `bytesMax` isn't enough, because an entry with a hundred bytes of data takes
   * several hundred bytes of memory.
   */
  readonly countMax: number;
}

export const emptyLogImage: LogImage = {
  snapshotIndex: 0,
  snapshotTerm: 0,
  lastIndex: 0,
  termRuns: [],
};

export class RaftLog {
  #snapshotIndex: number;
  #snapshotTerm: number;
  #lastIndex: number;
  readonly #runs: TermRun[];
  /** Entries cachedFrom..lastIndex, by index. */
  readonly #cache = new Map<number, Entry>();
  /** First index in memory. It is lastIndex + 1 if memory is empty. */
  #cachedFrom: number;
  #cacheBytes = 0;

  constructor(image: LogImage) {
    assert(image.lastIndex >= image.snapshotIndex, "a log does not end before its snapshot");
    this.#snapshotIndex = image.snapshotIndex;
    this.#snapshotTerm = image.snapshotTerm;
    this.#lastIndex = image.lastIndex;
    this.#runs = [...image.termRuns];
    this.#cachedFrom = image.lastIndex + 1;
    const first = this.#runs[0];
    assert(
      (first?.index ?? image.lastIndex + 1) === image.snapshotIndex + 1,
      "the terms of a log start right after its snapshot",
    );
  }

  get snapshotIndex(): number {
    return this.#snapshotIndex;
  }

  get snapshotTerm(): number {
    return this.#snapshotTerm;
  }

  get lastIndex(): number {
    return this.#lastIndex;
  }

  get lastTerm(): number {
    return this.#runs.at(-1)?.term ?? this.#snapshotTerm;
  }

  /** Bytes of the entries in memory. */
  get cacheBytes(): number {
    return this.#cacheBytes;
  }

  /** Term of the entry, or undefined below snapshotIndex and above lastIndex. */
  termAt(index: number): number | undefined {
    if (index === this.#snapshotIndex) return this.#snapshotTerm;
    if (index < this.#snapshotIndex || index > this.#lastIndex) return undefined;
    return this.#runs[this.#runOf(index)]?.term;
  }

  /** Position in `#runs` of the run that contains the index, which must be in the log. */
  #runOf(index: number): number {
    let low = 0;
    let high = this.#runs.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (present(this.#runs[middle], "middle is a run").index <= index) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /**
   * First index of the run that contains `index`. A follower reports it after a conflict, so that
   * the leader can step back by a whole term.
   */
  firstIndexOfTermAt(index: number): number {
    assert(index > this.#snapshotIndex && index <= this.#lastIndex, "the entry is held");
    return present(this.#runs[this.#runOf(index)], "a held entry has a run").index;
  }

  /** Last index whose term is at most `term`, but at least snapshotIndex. */
  lastIndexUpToTerm(term: number): number {
    for (let run = this.#runs.length - 1; run >= 0; run -= 1) {
      if (present(this.#runs[run], "run is in range").term <= term) {
        return (this.#runs[run + 1]?.index ?? this.#lastIndex + 1) - 1;
      }
    }
    return this.#snapshotIndex;
  }

  /** True if a log with this end is at least as up to date as this one (Raft §5.4.1). */
  isUpToDate(lastIndex: number, lastTerm: number): boolean {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.#lastIndex);
  }

  /** The entry, if it is in memory. */
  entry(index: number): Entry | undefined {
    return this.#cache.get(index);
  }

  /**
   * Entries from an index on, up to `bytesMax`, but at least one if the log reaches that far.
   *
   * @returns undefined if they aren't all in memory.
   */
  entriesFrom(from: number, bytesMax: number): Entry[] | undefined {
    assert(from > this.#snapshotIndex, "entries that the snapshot covers are not read");
    if (from > this.#lastIndex) return [];
    if (from < this.#cachedFrom) return undefined;
    const entries: Entry[] = [];
    let bytes = 0;
    for (let index = from; index <= this.#lastIndex; index += 1) {
      const entry = present(this.entry(index), "a cached entry is in memory");
      bytes += entry.data.length;
      if (entries.length > 0 && bytes > bytesMax) break;
      entries.push(entry);
    }
    return entries;
  }

  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      assert(entry.index === this.#lastIndex + 1, "an entry follows the last one");
      assert(entry.term >= this.lastTerm, "terms never fall along the log");
      if (this.#runs.length === 0 || entry.term !== this.lastTerm) {
        this.#runs.push({ index: entry.index, term: entry.term });
      }
      this.#lastIndex = entry.index;
      this.#cache.set(entry.index, entry);
      this.#cacheBytes += entry.data.length;
    }
  }

  /** Removes the entries from this index on, because they conflict with the leader's. */
  truncateSuffix(from: number): void {
    assert(from > this.#snapshotIndex, "entries that the snapshot covers are never cut");
    if (from > this.#lastIndex) return;
    for (let index = Math.max(from, this.#cachedFrom); index <= this.#lastIndex; index += 1) {
      this.#drop(index);
    }
    this.#lastIndex = from - 1;
    this.#cachedFrom = Math.min(this.#cachedFrom, from);
    while ((this.#runs.at(-1)?.index ?? 0) >= from) this.#runs.pop();
  }

  /** Drops the entries up to an index that a checkpoint covers. */
  truncatePrefix(upTo: number): void {
    if (upTo <= this.#snapshotIndex) return;
    assert(upTo <= this.#lastIndex, "only held entries are dropped as a prefix");
    this.#snapshotTerm = present(this.termAt(upTo), "a held entry has a term");
    this.#dropCached(upTo);
    this.#snapshotIndex = upTo;
    while (this.#runs.length > 1 && present(this.#runs[1], "two runs").index <= upTo + 1) {
      this.#runs.shift();
    }
    const first = this.#runs[0];
    if (upTo === this.#lastIndex) this.#runs.length = 0;
    else if (first !== undefined && first.index <= upTo) {
      this.#runs[0] = { index: upTo + 1, term: first.term };
    }
  }

  /** Empties the log, after a snapshot that doesn't match it. */
  reset(snapshotIndex: number, snapshotTerm: number): void {
    this.#snapshotIndex = snapshotIndex;
    this.#snapshotTerm = snapshotTerm;
    this.#lastIndex = snapshotIndex;
    this.#runs.length = 0;
    this.#cache.clear();
    this.#cachedFrom = snapshotIndex + 1;
    this.#cacheBytes = 0;
  }

  /** Frees memory: drops the oldest entries, but none above `upTo`, until the limits are met. */
  evict(upTo: number, { bytesMax, countMax }: CacheLimits): void {
    const isOver = (): boolean =>
      this.#cacheBytes > bytesMax || this.#lastIndex - this.#cachedFrom + 1 > countMax;
    while (this.#cachedFrom <= upTo && isOver()) {
      this.#dropCached(this.#cachedFrom);
    }
  }

  #dropCached(upTo: number): void {
    while (this.#cachedFrom <= upTo && this.#cachedFrom <= this.#lastIndex) {
      this.#drop(this.#cachedFrom);
      this.#cachedFrom += 1;
    }
  }

  #drop(index: number): void {
    this.#cacheBytes -= present(this.#cache.get(index), "a cached entry is in memory").data.length;
    this.#cache.delete(index);
  }
}
