/**
 * A run: a file with the keys of a range of offsets. Runs never change after they are written.
 *
 *     pages       Rows, by key and then by offset. A row is u8 key bytes, the key, u48 offset.
 *     directory   For each page: u32 bytes, u32 CRC-32, and the page's first row.
 *     footer      44 bytes, big-endian:
 *                  0  "PLKR"                   4  u32  format version: 1
 *                  8  u64  first offset       16  u64  offset after the last one
 *                 24  u64  where the directory starts
 *                 32  u32  CRC-32 of the directory
 *                 36  u32  mark: a checksum of the range's last record (`markOf`)
 *                 40  u32  CRC-32 of bytes 0..40 of the footer
 *
 * The directory stays in memory. It lists at most about a thousand pages, so pages are larger in a
 * large run. Everything that is read is checked, because an answer must never miss a record.
 */
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";

import { recordPosition } from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";
import { DamageError } from "../damage.js";
import { syncFile, writeAll } from "../disk/disk.js";
import type { Disk, DiskFile } from "../disk/disk.js";

/** A key as `indexedKey` returns it, and the offset of a record with that key. */
export interface KeyRow {
  readonly key: string;
  readonly offset: number;
}

/** Rows in order, in parts of any size. */
export type KeyRows = Iterable<readonly KeyRow[]> | AsyncIterable<readonly KeyRow[]>;

export interface OffsetRange {
  /** First offset. */
  readonly from: number;
  /** Offset after the last one. */
  readonly to: number;
}

/** A range of offsets in one log. The mark shows whether a log has the same records there. */
export interface MarkedRange extends OffsetRange {
  readonly mark: number;
}

/**
 * A checksum that distinguishes the last record of a batch from other records that a log could have
 * at the same offset.
 */
export function markOf({ count, timestampMs, records }: RecordBatch): number {
  return crc32(records.subarray(recordPosition(records, count - 1)), crc32(String(timestampMs)));
}

interface Page extends KeyRow {
  readonly position: number;
  readonly bytes: number;
  readonly checksum: number;
}

const magic = 0x504c4b52;
const version = 1;
const footerBytes = 44;
const offsetBytes = 6;
const pageBytesMin = 4096;
const pagesMax = 1024;
const wholeKeyBytesMax = 64;
/** Bytes of a long key that the index keeps. */
export const keyStartBytes = 49;
const hashBytes = 16;
const writeBytes = 256 * 1024;

/**
 * The form of a key in the index: the key itself, or the start of a long key and a hash. The result
 * for a long key is longer than any key that is kept whole.
 *
 * @param rawKey The key's UTF-8 bytes as a latin1 string, which sorts in byte order.
 */
export function indexedKey(rawKey: string): string {
  if (rawKey.length <= wholeKeyBytesMax) return rawKey;
  const hash = createHash("sha256").update(rawKey, "latin1").digest().toString("latin1");
  return rawKey.slice(0, keyStartBytes) + hash.slice(0, hashBytes);
}

/** True if `row` sorts before `other`. */
export function isBefore(row: KeyRow, other: KeyRow): boolean {
  return row.key < other.key || (row.key === other.key && row.offset < other.offset);
}

/** Reads the rows of a page, from `position` up to `end`. */
function decodeRows(bytes: Buffer, position: number, end: number): KeyRow[] {
  const rows: KeyRow[] = [];
  for (let at = position; at < end;) {
    const keyEnd = at + 1 + (bytes[at] ?? 0);
    const key = bytes.toString("latin1", at + 1, keyEnd);
    rows.push({ key, offset: bytes.readUIntBE(keyEnd, offsetBytes) });
    at = keyEnd + offsetBytes;
  }
  return rows;
}

function encodeRow({ key, offset }: KeyRow, target: Buffer, position: number): number {
  target[position] = key.length;
  const at = position + 1 + target.write(key, position + 1, "latin1");
  return target.writeUIntBE(offset, at, offsetBytes);
}

const rowBytes = ({ key }: KeyRow): number => 1 + key.length + offsetBytes;

export class KeyRun implements MarkedRange {
  readonly from: number;
  readonly to: number;
  readonly mark: number;
  readonly path: string;
  /** Size of the pages. */
  readonly bytes: number;
  readonly #file: DiskFile;
  readonly #pages: readonly Page[];
  #readerCount = 0;
  #isClosed = false;

  private constructor(
    file: DiskFile,
    { from, to, mark }: MarkedRange,
    pages: readonly Page[],
    bytes: number,
  ) {
    this.#file = file;
    this.path = file.path;
    this.from = from;
    this.to = to;
    this.mark = mark;
    this.#pages = pages;
    this.bytes = bytes;
  }

  /** @throws DamageError, DiskError */
  static async open(disk: Disk, path: string): Promise<KeyRun> {
    const file = await disk.open(path);
    try {
      const damaged = new DamageError(path, 0, "the index by key is damaged");
      const end = (await file.size()) - footerBytes;
      const footer = end < 0 ? Buffer.alloc(0) : await file.read(end, footerBytes);
      const isWhole =
        footer.length === footerBytes && footer.readUInt32BE(40) === crc32(footer.subarray(0, 40));
      if (!isWhole || footer.readUInt32BE(0) !== magic) throw damaged;
      if (footer.readUInt32BE(4) !== version) throw damaged;
      const start = Number(footer.readBigUInt64BE(24));
      const directory = await file.read(start, end - start);
      if (crc32(directory) !== footer.readUInt32BE(32)) throw damaged;
      const range = {
        from: Number(footer.readBigUInt64BE(8)),
        to: Number(footer.readBigUInt64BE(16)),
        mark: footer.readUInt32BE(36),
      };
      return new KeyRun(file, range, decodePages(directory), start);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /**
   * Writes a run and makes it durable.
   *
   * @param rows In order, in parts of any size.
   * @param bytes Approximate size of the rows.
   */
  static async write(
    disk: Disk,
    path: string,
    range: MarkedRange,
    rows: KeyRows,
    bytes: number,
  ): Promise<KeyRun> {
    const file = await disk.create(path);
    try {
      const writer = new PageWriter(file, Math.max(pageBytesMin, Math.ceil(bytes / pagesMax)));
      for await (const part of rows) {
        for (const row of part) writer.add(row);
        await writer.write();
      }
      await writer.finish(range);
      await syncFile(file);
      return new KeyRun(file, range, writer.pages, writer.bytes);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Ordinal of the last page that starts at or before the row, or 0. */
  #pageWith(row: KeyRow): number {
    let low = 0;
    let high = this.#pages.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const page = this.#pages[middle];
      if (page === undefined || isBefore(row, page)) high = middle;
      else low = middle + 1;
    }
    return Math.max(0, low - 1);
  }

  /**
   * Reads rows, a page at a time, beginning with the page where `start` is or would be.
   *
   * @throws DamageError, DiskError
   */
  async *rowsFrom(start: KeyRow): AsyncGenerator<readonly KeyRow[], void, undefined> {
    this.#readerCount += 1;
    try {
      for (const { position, bytes, checksum } of this.#pages.slice(this.#pageWith(start))) {
        const page = await this.#file.read(position, bytes);
        if (page.length !== bytes || crc32(page) !== checksum) {
          throw new DamageError(this.path, position, "the index by key is damaged");
        }
        yield decodeRows(page, 0, page.length);
      }
    } finally {
      this.#readerCount -= 1;
      await this.#closeIfUnused();
    }
  }

  /** Closes the file after its last reader. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#closeIfUnused();
  }

  async #closeIfUnused(): Promise<void> {
    if (this.#isClosed && this.#readerCount === 0) await this.#file.close();
  }
}

function decodePages(directory: Buffer): Page[] {
  const pages: Page[] = [];
  let position = 0;
  for (let at = 0; at < directory.length;) {
    const [bytes, checksum] = [directory.readUInt32BE(at), directory.readUInt32BE(at + 4)];
    const end = at + 8 + 1 + (directory[at + 8] ?? 0) + offsetBytes;
    for (const first of decodeRows(directory, at + 8, end)) {
      pages.push({ ...first, position, bytes, checksum });
    }
    position += bytes;
    at = end;
  }
  return pages;
}

/** Gathers rows in pages, and pages in larger writes. */
class PageWriter {
  readonly pages: Page[] = [];
  /** Size of all pages. */
  bytes = 0;
  readonly #file: DiskFile;
  readonly #pageBytes: number;
  #waiting: Buffer[] = [];
  #writtenBytes = 0;
  #rows: KeyRow[] = [];
  #rowsBytes = 0;

  constructor(file: DiskFile, pageBytes: number) {
    this.#file = file;
    this.#pageBytes = pageBytes;
  }

  add(row: KeyRow): void {
    this.#rows.push(row);
    this.#rowsBytes += rowBytes(row);
    if (this.#rowsBytes >= this.#pageBytes) this.#endPage();
  }

  #endPage(): void {
    const [first] = this.#rows;
    if (first === undefined) return;
    const page = Buffer.allocUnsafe(this.#rowsBytes);
    let at = 0;
    for (const row of this.#rows) at = encodeRow(row, page, at);
    const { length: bytes } = page;
    this.pages.push({ ...first, position: this.bytes, bytes, checksum: crc32(page) });
    this.#waiting.push(page);
    this.bytes += bytes;
    this.#rows = [];
    this.#rowsBytes = 0;
  }

  /** Writes the complete pages, once they add up to `writeBytes`. */
  async write(): Promise<void> {
    if (this.bytes - this.#writtenBytes >= writeBytes) await this.#write();
  }

  async #write(): Promise<void> {
    const buffers = this.#waiting;
    this.#waiting = [];
    const position = this.#writtenBytes;
    this.#writtenBytes = this.bytes;
    if (buffers.length > 0) await writeAll(this.#file, position, ...buffers);
  }

  async finish({ from, to, mark }: MarkedRange): Promise<void> {
    this.#endPage();
    await this.#write();
    const directory = Buffer.concat(
      this.pages.map((page) => {
        const entry = Buffer.alloc(8 + rowBytes(page));
        entry.writeUInt32BE(page.bytes, 0);
        entry.writeUInt32BE(page.checksum, 4);
        encodeRow(page, entry, 8);
        return entry;
      }),
    );
    const footer = Buffer.alloc(footerBytes);
    footer.writeUInt32BE(magic, 0);
    footer.writeUInt32BE(version, 4);
    footer.writeBigUInt64BE(BigInt(from), 8);
    footer.writeBigUInt64BE(BigInt(to), 16);
    footer.writeBigUInt64BE(BigInt(this.bytes), 24);
    footer.writeUInt32BE(crc32(directory), 32);
    footer.writeUInt32BE(mark, 36);
    footer.writeUInt32BE(crc32(footer.subarray(0, 40)), 40);
    await writeAll(this.#file, this.bytes, directory, footer);
  }
}
