/**
 * A run: a sorted file with the keys of a range of offsets (run-file.ts). Runs never change after
 * they are written. Everything that is read is checked, because an answer must never miss a record.
 */
import { crc32 } from "node:zlib";

import { present } from "../../common/assert.ts";
import { recordPosition } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { syncFile } from "../disk/disk.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { PageCache } from "../page-cache.ts";
import type { CachedPages } from "../page-cache.ts";
import { decodeRows, isBefore, newestRows, offsetsOfKey } from "./key-rows.ts";
import type { KeyRow, KeyRows, KeyWalk } from "./key-rows.ts";
import type { KeyWidth } from "./key-width.ts";
import { damagedRun, decodeSection, pagesWithKey, readTop, writeRun } from "./run-file.ts";
import type { MarkedRange, Page, RunTop } from "./run-file.ts";

/**
 * A checksum that distinguishes the last record of a batch from other records that a log could have
 * at the same offset.
 */
export function markOf({ count, timestampMs, records }: RecordBatch): number {
  if (records.length === 0) return 0;
  return crc32(records.subarray(recordPosition(records, count - 1)), crc32(String(timestampMs)));
}

/** A reader that goes on gets more pages with each read, up to this many bytes. */
const readBytesMax = 64 * 1024;
/** A walk reads this many bytes page by page, through the cache, before it reads more at once. */
const cachedWalkBytes = 16 * 1024;
/**
 * Smaller runs aren't synced. A node with many logs writes them often, and one that a power cut
 * damages is only built again.
 */
const syncedBytesMin = 256 * 1024;

/** Limits the number of runs whose files are open, in all indexes of a node together. */
export class OpenRuns {
  /** Sections and pages of the open runs. An update looks its key up several times. */
  readonly pages = new PageCache();
  readonly #countMax: number;
  /** The most recently used run is last. */
  readonly #order = new Set<KeyRun>();

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  use(run: KeyRun): void {
    this.#order.delete(run);
    this.#order.add(run);
    for (const open of this.#order) {
      if (this.#order.size <= this.#countMax || open === run) return;
      void open.release();
    }
  }

  forget(run: KeyRun): void {
    this.#order.delete(run);
  }
}

/** Where the runs of an index are stored, and their width. */
export interface RunFiles {
  readonly disk: Disk;
  readonly open: OpenRuns;
  readonly width: KeyWidth;
}

export class KeyRun implements MarkedRange {
  readonly from: number;
  readonly to: number;
  readonly mark: number;
  readonly path: string;
  /** The run has no rows of records that were removed up to this generation of its log. */
  readonly generation: number;
  /** Size of the pages. */
  readonly bytes: number;
  readonly fileBytes: number;
  readonly #files: RunFiles;
  readonly #sections: RunTop["sections"];
  readonly #cached: CachedPages = new Map();
  #file: Promise<DiskFile> | undefined;
  #readerCount = 0;
  #isClosed = false;

  private constructor(files: RunFiles, file: DiskFile, top: RunTop) {
    this.#files = files;
    this.#file = Promise.resolve(file);
    this.path = file.path;
    this.generation = Number(/\.g(\d+)\.keys$/.exec(file.path)?.[1] ?? 0);
    this.from = top.from;
    this.to = top.to;
    this.mark = top.mark;
    this.#sections = top.sections;
    this.bytes = top.bytes;
    this.fileBytes = top.fileBytes;
    files.open.use(this);
  }

  /** @throws DamageError, DiskError */
  static async open(files: RunFiles, path: string): Promise<KeyRun> {
    const file = await files.disk.open(path);
    try {
      return new KeyRun(files, file, await readTop(file, files.width));
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Writes a run, and makes it durable unless it is small. */
  static async write(
    files: RunFiles,
    path: string,
    range: MarkedRange,
    rows: KeyRows,
  ): Promise<KeyRun> {
    const file = await files.disk.create(path);
    try {
      const top = await writeRun(file, range, rows, files.width);
      if (top.bytes >= syncedBytesMin) {
        await syncFile(file);
        await files.disk.syncDirectory(path.slice(0, Math.max(0, path.lastIndexOf("/"))));
      }
      return new KeyRun(files, file, top);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /**
   * Reads rows, beginning with the page where `start` is or would be.
   *
   * @throws DamageError, DiskError
   */
  async *rowsFrom(start: KeyRow): AsyncGenerator<readonly KeyRow[], void, undefined> {
    this.#readerCount += 1;
    try {
      let wantedBytes = 0;
      for (let nth = ordinalWith(this.#sections, start); nth < this.#sections.length; nth += 1) {
        const section = present(this.#sections[nth], "the section exists");
        const pages = decodeSection(await this.#readKept(section), section.pagesAt);
        for (const some of groupsOf(pages.slice(ordinalWith(pages, start)), () => wantedBytes)) {
          const rows = await this.#read(some);
          wantedBytes = Math.min(readBytesMax, wantedBytes + rows.length);
          yield decodeRows(rows);
        }
      }
    } finally {
      await this.#leave();
    }
  }

  /**
   * Reads the newest row of each key, in the order of the walk. It skips the pages that only have
   * older rows, so a key's history costs nothing. A key whose rows span two parts is in both.
   *
   * @throws DamageError, DiskError
   */
  async *walk(walk: KeyWalk): AsyncGenerator<KeyRow[], void, undefined> {
    this.#readerCount += 1;
    try {
      let readBytes = 0;
      for (const section of pagesFor(this.#sections, walk)) {
        const all = decodeSection(await this.#readKept(section), section.pagesAt);
        const wantedBytes = (): number => (readBytes < cachedWalkBytes ? 0 : readBytesMax);
        for (const some of adjacentIn([...pagesFor(all, walk)], wantedBytes)) {
          if (walk.reverse) some.reverse();
          const only = some.length === 1 ? some[0] : undefined;
          const bytes = await (only === undefined ? this.#read(some) : this.#readKept(only));
          readBytes += bytes.length;
          const rows = newestRows(bytes, walk);
          yield walk.reverse ? rows.reverse() : rows;
        }
      }
    } finally {
      await this.#leave();
    }
  }

  /** Reads all rows, encoded, in parts of about this size. @throws DamageError, DiskError */
  async *allBytes(partBytes: number): AsyncGenerator<Buffer, void, undefined> {
    this.#readerCount += 1;
    try {
      for (const sections of groupsOf(this.#sections, () => partBytes / 16)) {
        const pages = decodeSection(await this.#read(sections), sections[0]?.pagesAt ?? 0);
        for (const some of groupsOf(pages, () => partBytes)) yield await this.#read(some);
      }
    } finally {
      await this.#leave();
    }
  }

  /**
   * The last `count` offsets of a key, up to and including that of `last`, in ascending order.
   *
   * @throws DamageError, DiskError
   */
  async newest(last: KeyRow, count: number): Promise<number[]> {
    this.#readerCount += 1;
    try {
      let found: number[] = [];
      const lastSection = Math.min(ordinalWith(this.#sections, last), this.#sections.length - 1);
      for (let nth = lastSection; nth >= 0; nth -= 1) {
        const section = present(this.#sections[nth], "the section exists");
        if (section.key > last.key) break;
        const pages = pagesWithKey(await this.#readKept(section), section.pagesAt, last.key);
        for (const page of pages.slice(0, ordinalWith(pages, last) + 1).reverse()) {
          const own = offsetsOfKey(await this.#readKept(page), last.key);
          found = [...own.filter((offset) => offset <= last.offset), ...found];
          if (found.length >= count || page.key !== last.key) return found.slice(-count);
        }
      }
      return found;
    } finally {
      await this.#leave();
    }
  }

  /**
   * The offsets of a key from that of `first` on. It stops once it has more than `count`.
   *
   * @throws DamageError, DiskError
   */
  async oldest(first: KeyRow, count: number): Promise<number[]> {
    this.#readerCount += 1;
    try {
      const found: number[] = [];
      for (let nth = ordinalWith(this.#sections, first); ; nth += 1) {
        const section = this.#sections[nth];
        if (section === undefined || section.key > first.key) return found;
        const pages = pagesWithKey(await this.#readKept(section), section.pagesAt, first.key);
        for (const some of groupsOf(pages.slice(ordinalWith(pages, first)), () => readBytesMax)) {
          const only = some.length === 1 ? some[0] : undefined;
          const rows = await (only === undefined ? this.#read(some) : this.#readKept(only));
          found.push(...offsetsOfKey(rows, first.key).filter((offset) => offset >= first.offset));
          if (found.length > count) return found;
        }
      }
    } finally {
      await this.#leave();
    }
  }

  /** Reads a page or a section through the cache. */
  async #readKept(page: Page): Promise<Buffer> {
    const { pages } = this.#files.open;
    const bytes = pages.get(this.#cached, page.position) ?? (await this.#read([page]));
    pages.set(this.#cached, page.position, bytes);
    return bytes;
  }

  /** Reads adjacent pages, and checks them. */
  async #read(pages: readonly Page[]): Promise<Buffer> {
    const from = pages[0]?.position ?? 0;
    const wanted = pages.reduce((sum, { bytes }) => sum + bytes, 0);
    const all = await (await this.#open()).read(from, wanted);
    for (const { position, bytes, checksum } of pages) {
      const page = all.subarray(position - from, position - from + bytes);
      if (page.length !== bytes || crc32(page) !== checksum) throw damagedRun(this, position);
    }
    return all;
  }

  async #open(): Promise<DiskFile> {
    this.#files.open.use(this);
    this.#file ??= this.#files.disk.open(this.path, "read").catch((error: unknown) => {
      this.#file = undefined;
      throw error;
    });
    return this.#file;
  }

  async #leave(): Promise<void> {
    this.#readerCount -= 1;
    if (this.#isClosed) await this.release();
  }

  /** Closes the file until the next read, unless somebody is reading it. Never rejects. */
  async release(): Promise<void> {
    if (this.#readerCount > 0) return;
    const opened = this.#file;
    this.#file = undefined;
    this.#files.open.pages.forget(this.#cached);
    this.#files.open.forget(this);
    await opened?.then(async (file) => file.close()).catch(() => undefined);
  }

  /** Closes the file after its last reader. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.release();
  }
}

/** Divides pages into groups. A group ends once it has more than `bytes()`. */
function* groupsOf<Part extends Page>(
  pages: readonly Part[],
  bytes: () => number,
): Generator<Part[], void> {
  for (let from = 0, to = 0; from < pages.length; from = to) {
    for (let sum = 0; to < pages.length && sum <= bytes(); to += 1) sum += pages[to]?.bytes ?? 0;
    yield pages.slice(from, to);
  }
}

/** Like `groupsOf`, but a group also ends where the next page isn't its neighbour in the file. */
function* adjacentIn(pages: readonly Page[], bytes: () => number): Generator<Page[], void> {
  const touch = (one: Page, other: Page): boolean =>
    one.position + one.bytes === other.position || other.position + other.bytes === one.position;
  let from = 0;
  for (const [at, page] of pages.entries()) {
    const next = pages[at + 1];
    if (next !== undefined && touch(page, next)) continue;
    yield* groupsOf(pages.slice(from, at + 1), bytes);
    from = at + 1;
  }
}

/** The pages or sections that a walk has to read, in its order. */
function* pagesFor<Part extends Page>(
  pages: readonly Part[],
  { low, high, reverse, to }: KeyWalk,
): Generator<Part, void> {
  const first = ordinalWith(pages, { key: low, offset: -1 });
  const last = ordinalWith(pages, { key: high, offset: -1 });
  for (let nth = first; nth <= last; nth += 1) {
    const at = reverse ? first + last - nth : nth;
    const [page, next] = [pages[at], pages[at + 1]];
    if (page === undefined || page.key >= high) return;
    const hasOnlyOlderRows = next?.key === page.key && next.offset < to;
    if (!hasOnlyOlderRows) yield page;
  }
}

/** Ordinal of the last page that starts at or before the row, or 0. */
function ordinalWith(pages: readonly Page[], row: KeyRow): number {
  let [low, high] = [0, pages.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const page = pages[middle];
    if (page === undefined || isBefore(row, page)) high = middle;
    else low = middle + 1;
  }
  return Math.max(0, low - 1);
}
