/**
 * Keeps recently used pages of index files in memory, under one limit for all files.
 *
 * Only pages that have passed their checksum belong here, from files that never change.
 */

/** The objects around a page take about this much memory. */
const overheadBytes = 256;

interface Cached {
  readonly file: CachedPages;
  readonly position: number;
  readonly page: Buffer;
  /** True if it was read since it last moved to the end of the order. */
  isUsed: boolean;
}

/** One file's pages, by position. Only the cache changes it. */
export type CachedPages = Map<number, Cached>;

export class PageCache {
  #freeBytes: number;
  /** A used page moves to the end only when it would be dropped, which is far cheaper. */
  readonly #order = new Set<Cached>();

  constructor(bytesMax = 4 * 1024 * 1024) {
    this.#freeBytes = bytesMax;
  }

  get(file: CachedPages, position: number): Buffer | undefined {
    const cached = file.get(position);
    if (cached === undefined) return undefined;
    cached.isUsed = true;
    return cached.page;
  }

  set(file: CachedPages, position: number, bytes: Buffer): void {
    if (file.has(position)) return;
    // A view would keep all of a larger buffer in memory.
    const cached = { file, position, page: Buffer.allocUnsafeSlow(bytes.length), isUsed: false };
    cached.page.set(bytes);
    file.set(position, cached);
    this.#order.add(cached);
    this.#freeBytes -= bytes.length + overheadBytes;
    for (const oldest of this.#order) {
      if (this.#freeBytes >= 0) return;
      if (oldest.isUsed) this.#renew(oldest);
      else this.#drop(oldest);
    }
  }

  #renew(cached: Cached): void {
    cached.isUsed = false;
    this.#order.delete(cached);
    this.#order.add(cached);
  }

  forget(file: CachedPages): void {
    for (const cached of file.values()) this.#drop(cached);
  }

  #drop(cached: Cached): void {
    this.#order.delete(cached);
    cached.file.delete(cached.position);
    this.#freeBytes += cached.page.length + overheadBytes;
  }
}
