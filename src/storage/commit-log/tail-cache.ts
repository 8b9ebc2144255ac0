/**
 * The newest batches of a commit log in memory, so that readers at the end don't need the disk. All
 * logs of a node share one limit.
 *
 * Batches that haven't reached the file always stay in the cache, regardless of the limit, because
 * they can't be read from anywhere else yet.
 */
import type { RecordBatch } from "../../common/record.ts";

/**
 * Maximum number of cached batches. A limit on bytes isn't enough, because a batch with a hundred
 * bytes of records takes several hundred bytes of memory.
 */
const batchesMax = 16_384;

interface Cached {
  readonly batch: RecordBatch;
  isWritten: boolean;
}

/**
 * The limit that the caches of all logs share. All batches count towards it, but only batches that
 * have been written can be dropped.
 */
export class TailLimit {
  readonly #bytesMax: number;
  readonly #countMax: number;
  #bytes = 0;
  #count = 0;
  /** Caches that aren't empty. */
  readonly #caches = new Set<TailCache>();

  /**
   * @param bytesMax Bytes of the records.
   * @param countMax Number of batches.
   */
  constructor(bytesMax: number, countMax = batchesMax) {
    this.#bytesMax = bytesMax;
    this.#countMax = countMax;
  }

  added(cache: TailCache, bytes: number): void {
    if (this.#caches.size === 0 || !this.#caches.has(cache)) this.#caches.add(cache);
    this.#bytes += bytes;
    this.#count += 1;
  }

  dropped(cache: TailCache, bytes: number, count: number): void {
    if (cache.isEmpty) this.#caches.delete(cache);
    this.#bytes -= bytes;
    this.#count -= count;
  }

  /** Drops the oldest batch of each cache in turn, until the caches are within the limit. */
  enforce(writer: TailCache): void {
    while (this.#bytes > this.#bytesMax || this.#count > this.#countMax) {
      const [next = writer] = this.#caches;
      if (this.#caches.size > 1) {
        this.#caches.delete(next);
        this.#caches.add(next);
      }
      if (!next.dropOldest() && !writer.dropOldest()) return;
    }
  }
}

export class TailCache {
  readonly #limit: TailLimit;
  #entries: (Cached | undefined)[] = [];
  #head = 0;
  #bytes = 0;

  constructor(limit: TailLimit) {
    this.#limit = limit;
  }

  get isEmpty(): boolean {
    return this.#head === this.#entries.length;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** First offset in the cache, or undefined if it is empty. */
  get startOffset(): number | undefined {
    return this.#entries[this.#head]?.batch.offset;
  }

  /** @returns A handle for `written`. */
  add(batch: RecordBatch): Cached {
    const cached = { batch, isWritten: false };
    this.#entries.push(cached);
    this.#bytes += batch.records.length;
    this.#limit.added(this, batch.records.length);
    return cached;
  }

  /** Marks a batch as written to the file, and frees memory. */
  written(cached: Cached): void {
    cached.isWritten = true;
    this.#limit.enforce(this);
    if (this.#head > 256 && this.#head * 2 > this.#entries.length) {
      this.#entries = this.#entries.slice(this.#head);
      this.#head = 0;
    }
  }

  /**
   * Batches, starting with the one that contains the offset: up to `bytesMax`, but at least one.
   * Undefined if the offset isn't in the cache.
   */
  read(offset: number, bytesMax: number): RecordBatch[] | undefined {
    const start = this.startOffset;
    if (start === undefined || offset < start) return undefined;
    let low = this.#head;
    let high = this.#entries.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.#entries[middle]?.batch.offset ?? Infinity) <= offset) low = middle;
      else high = middle - 1;
    }
    const batches: RecordBatch[] = [];
    let bytes = 0;
    for (let at = low; at < this.#entries.length; at += 1) {
      const batch = this.#entries[at]?.batch;
      if (batch === undefined) break;
      bytes += batch.records.length;
      if (batches.length > 0 && bytes > bytesMax) break;
      batches.push(batch);
    }
    return batches;
  }

  /** Drops written batches that are entirely below an offset. */
  trim(offset: number): void {
    for (;;) {
      const oldest = this.#entries[this.#head];
      if (oldest === undefined || oldest.batch.offset + oldest.batch.count > offset) return;
      if (!this.dropOldest()) return;
    }
  }

  /** Drops the oldest batch. @returns False if there is none, or it hasn't been written. */
  dropOldest(): boolean {
    const oldest = this.#entries[this.#head];
    if (oldest?.isWritten !== true) return false;
    const bytes = oldest.batch.records.length;
    this.#entries[this.#head] = undefined;
    this.#head += 1;
    this.#bytes -= bytes;
    this.#limit.dropped(this, bytes, 1);
    return true;
  }

  clear(): void {
    const [bytes, count] = [this.#bytes, this.#entries.length - this.#head];
    this.#entries = [];
    this.#head = 0;
    this.#bytes = 0;
    this.#limit.dropped(this, bytes, count);
  }
}
