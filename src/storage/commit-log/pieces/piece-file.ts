/**
 * The file with the table of a sealed segment's pieces (piece-table.ts). A look-up reads its head
 * and one page.
 *
 *     Big-endian
 *      0  4 bytes  "PLPC"          4  u32  format version: 1
 *      8  u64      base offset    16  u32  size of the segment
 *     20  u32      CRC-32 of the segment's bytes
 *     24  u32      page count     28  u32  CRC-32 of bytes 0..28 and of the directory
 *     32  directory, for each page: u32 its first relative offset, u32 its CRC-32
 *         rows. Page n is the 129 rows from row 128 n on, so it has the end of its last piece
 *
 * The file is only a cache, so it isn't synced, and its errors are ignored.
 */
import { crc32 } from "node:zlib";

import { DiskError, removeIfThere, writeAll } from "../../disk/disk.ts";
import type { Disk, DiskFile } from "../../disk/disk.ts";
import type { CachedPages, PageCache } from "../../page-cache.ts";
import type { IndexedSegment } from "../sparse-index.ts";
import { entryUpTo, pieceIn, rowBytes } from "./piece-table.ts";
import type { Piece, PieceTable } from "./piece-table.ts";

const version = 1;
const identityBytes = 24;
const headerBytes = 32;
const entryBytes = 8;
const strideBytes = 128 * rowBytes;
/** Bounds the read if the page count is corrupt. The largest segment has far fewer pages. */
const pageCountMax = 65_536;

export class PieceFile {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #segment: IndexedSegment;
  readonly #cache: PageCache | undefined;
  readonly #cached: CachedPages = new Map();
  #file: Promise<DiskFile> | undefined;
  /** True if the file was found to be missing, stale or damaged. */
  #isUseless = false;

  constructor(disk: Disk, path: string, segment: IndexedSegment, cache: PageCache | undefined) {
    this.#disk = disk;
    this.#path = path;
    this.#segment = segment;
    this.#cache = cache;
  }

  /** @returns undefined if the file can't tell. */
  async find(relativeOffset: number): Promise<Piece | undefined> {
    if (this.#isUseless) return undefined;
    const directory = this.#cache?.get(this.#cached, headerBytes) ?? (await this.#readDirectory());
    if (directory === undefined) return undefined;
    const at = entryUpTo(directory, entryBytes, relativeOffset);
    const position = headerBytes + directory.length + (at / entryBytes) * strideBytes;
    let page = this.#cache?.get(this.#cached, position);
    if (page === undefined) {
      const bytes = await this.#read(position, strideBytes + rowBytes);
      page = this.#accept(position, bytes, crc32(bytes) === directory.readUInt32BE(at + 4));
    }
    return page && pieceIn(page, relativeOffset);
  }

  async #readDirectory(): Promise<Buffer | undefined> {
    const header = await this.#read(0, headerBytes);
    const isOurs =
      header.length === headerBytes &&
      header.subarray(0, identityBytes).equals(identityOf(this.#segment)) &&
      header.readUInt32BE(24) <= pageCountMax;
    if (!isOurs) return this.#accept(0, header, false);
    const directory = await this.#read(headerBytes, header.readUInt32BE(24) * entryBytes);
    const checksum = crc32(directory, crc32(header.subarray(0, 28)));
    return this.#accept(headerBytes, directory, checksum === header.readUInt32BE(28));
  }

  #accept(position: number, bytes: Buffer, isIntact: boolean): Buffer | undefined {
    if (!isIntact || bytes.length === 0) {
      this.#isUseless = true;
      return undefined;
    }
    this.#cache?.set(this.#cached, position, bytes);
    return bytes;
  }

  /** @returns No bytes if the disk can't read them. */
  async #read(position: number, bytes: number): Promise<Buffer> {
    try {
      this.#file ??= this.#disk.open(this.#path, "read");
      return await (await this.#file).read(position, bytes);
    } catch (error) {
      ignoreDiskError(error);
      return Buffer.alloc(0);
    }
  }

  /** @returns False if the table isn't that of exactly this segment, or can't be written. */
  async save(table: PieceTable): Promise<boolean> {
    const segment = this.#segment;
    if (table.bytes !== segment.bytes || table.checksum !== segment.checksum) return false;
    const rows = table.rows();
    try {
      await removeIfThere(this.#disk, this.#path);
      const file = await this.#disk.create(this.#path);
      await writeAll(file, 0, headOf(segment, rows), rows).finally(async () => file.close());
    } catch (error) {
      ignoreDiskError(error);
      await this.remove();
      return false;
    }
    await this.close();
    this.#cache?.forget(this.#cached);
    this.#isUseless = false;
    return true;
  }

  async remove(): Promise<void> {
    await this.#disk.remove(this.#path).catch(ignoreDiskError);
  }

  /** Closes the file until the next look-up that needs it. Its cached pages stay. */
  async close(): Promise<void> {
    const opened = this.#file;
    this.#file = undefined;
    await opened?.then(async (file) => file.close()).catch(ignoreDiskError);
  }
}

function ignoreDiskError(error: unknown): void {
  if (!(error instanceof DiskError)) throw error;
}

function identityOf({ baseOffset, bytes, checksum }: IndexedSegment): Buffer {
  const identity = Buffer.alloc(identityBytes);
  identity.write("PLPC");
  identity.writeUInt32BE(version, 4);
  identity.writeBigUInt64BE(BigInt(baseOffset), 8);
  identity.writeUInt32BE(bytes, 16);
  identity.writeUInt32BE(checksum, 20);
  return identity;
}

function headOf(segment: IndexedSegment, rows: Buffer): Buffer {
  const pageCount = Math.ceil((rows.length - rowBytes) / strideBytes);
  const head = Buffer.concat([identityOf(segment)], headerBytes + pageCount * entryBytes);
  head.writeUInt32BE(pageCount, 24);
  for (let nth = 0; nth < pageCount; nth += 1) {
    const page = rows.subarray(nth * strideBytes, (nth + 1) * strideBytes + rowBytes);
    head.writeUInt32BE(page.readUInt32BE(0), headerBytes + nth * entryBytes);
    head.writeUInt32BE(crc32(page), headerBytes + nth * entryBytes + 4);
  }
  head.writeUInt32BE(crc32(head.subarray(headerBytes), crc32(head.subarray(0, 28))), 28);
  return head;
}
