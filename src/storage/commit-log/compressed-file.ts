/**
 * The file of a compressed segment. It has the same name as the plain file that it replaces, so one
 * rename swaps them, and a crash leaves one whole copy (ADR-0050).
 *
 *     Big-endian
 *      0  8 bytes  "PLBROTLI". No frame starts like this, because its fifth byte is its version
 *      8  u32      format version: 1
 *     12  u32      plain bytes in each block but the last
 *     16  u32      plain bytes in all
 *     20  u32      CRC-32 of bytes 0..20
 *     24  for each block: u32 position after its end, u32 CRC-32 of its stored bytes
 *         u32      CRC-32 of this table
 *         blocks   each compressed by itself, with Brotli
 *
 * Every byte of the file is under a checksum, so damage is found before anything is decompressed.
 */
import { isDeepStrictEqual, promisify } from "node:util";
import {
  brotliCompress,
  brotliCompressSync,
  brotliDecompress,
  brotliDecompressSync,
  constants,
  crc32,
} from "node:zlib";
import type { BrotliOptions } from "node:zlib";

import { assert, present } from "../../common/assert.ts";
import { DamageError, NewerFormatError } from "../damage.ts";
import { syncFile, writeAll } from "../disk/disk.ts";
import type { DiskFile } from "../disk/disk.ts";
import type { SegmentBytes, StoredBytes } from "./segment-bytes.ts";

const magic = Buffer.from("PLBROTLI");
const version = 1;
const headerBytes = 24;
const rowBytes = 8;
/** The default and minimum block size. Reading one record decompresses a block, in about 0.1 ms. */
export const blockBytes = 32 * 1024;
/** The block size for data whose repetitions are too far apart for a small block. */
const largeBlockBytes = 4 * blockBytes;
/** Small blocks are used unless their output is larger than that of large blocks by this factor. */
const growthMax = 1.15;
/** Maximum plain bytes that are compressed in one step, or decompressed in one turn. */
const bytesAtOnce = 1024 * 1024;
/** Readers ask for overlapping ranges, so each open file keeps its last few blocks. */
const cachedBytesMax = 768 * 1024;
/** Sync after this many bytes, because one large sync would delay the syncs of the Raft log. */
const syncBytes = 4 * 1024 * 1024;

/** Compresses each block by itself, and makes sure that the result gives the same bytes back. */
export type CompressBlocks = (blocks: readonly Buffer[]) => Promise<Buffer[]>;

/** Sizes the output buffer for the whole result, so a block needs one trip to the thread pool. */
export function brotliOptionsFor(plainBytes: number): BrotliOptions {
  return {
    chunkSize: plainBytes + 1024,
    params: {
      // Small blocks compress less well, so they get a higher quality setting.
      [constants.BROTLI_PARAM_QUALITY]: plainBytes > blockBytes ? 1 : 2,
      [constants.BROTLI_PARAM_LGWIN]: 18,
      [constants.BROTLI_PARAM_SIZE_HINT]: plainBytes,
    },
  };
}

/** Works in Node's thread pool, on one block at a time, because syncs need the pool too. */
export const compressInPool: CompressBlocks = async (blocks) => {
  const results: Buffer[] = [];
  for (const plain of blocks) {
    const stored = await promisify(brotliCompress)(plain, brotliOptionsFor(plain.length));
    const again = await promisify(brotliDecompress)(stored, { chunkSize: plain.length + 1024 });
    assert(again.equals(plain), "a compressed block gives its bytes back");
    results.push(stored);
  }
  return results;
};

/** For simulations, in which nothing may depend on other threads. */
export const compressAtOnce: CompressBlocks = async (blocks) =>
  Promise.resolve(blocks.map((plain) => brotliCompressSync(plain, brotliOptionsFor(plain.length))));

function tableEnd(blockCount: number): number {
  return headerBytes + blockCount * rowBytes;
}

export interface CompressedSource {
  readonly bytes: number;
  /** Called for consecutive ranges of the plain bytes. */
  readonly read: (position: number, bytes: number) => Promise<Buffer>;
  readonly compress: CompressBlocks;
}

function blocksOf(plain: Buffer, size: number): Buffer[] {
  const blocks: Buffer[] = [];
  for (let at = 0; at < plain.length; at += size) blocks.push(plain.subarray(at, at + size));
  return blocks;
}

/** Chooses a segment's block size by compressing its start with both sizes. */
async function chooseBlocks(
  start: Buffer,
  compress: CompressBlocks,
): Promise<{ readonly size: number; readonly blocks: Buffer[] }> {
  const small = { size: blockBytes, blocks: await compress(blocksOf(start, blockBytes)) };
  if (small.blocks.length <= 1) return small;
  const large = present((await compress([start]))[0], "each block has a result");
  const smallBytes = small.blocks.reduce((sum, { length }) => sum + length + rowBytes, 0);
  return smallBytes <= growthMax * large.length
    ? small
    : { size: largeBlockBytes, blocks: [large] };
}

/**
 * Writes compressed data to an empty temporary file. The caller must sync it.
 * @returns Its size.
 */
export async function writeCompressed(
  tempFile: Pick<DiskFile, "write" | "sync">,
  source: CompressedSource,
): Promise<number> {
  const { bytes, read, compress } = source;
  const stepAt = (from: number): number => (from === 0 ? largeBlockBytes : bytesAtOnce);
  const readAt = async (from: number): Promise<Buffer> =>
    read(from, Math.min(stepAt(from), bytes - from));
  const first = await chooseBlocks(bytes === 0 ? Buffer.alloc(0) : await readAt(0), compress);
  const head = Buffer.alloc(tableEnd(Math.ceil(bytes / first.size)) + 4);
  let [position, syncedTo, rowAt] = [head.length, 0, headerBytes];
  for (let from = 0; from < bytes; from += stepAt(from)) {
    const blocks =
      from === 0 ? first.blocks : await compress(blocksOf(await readAt(from), first.size));
    await writeAll(tempFile, position, ...blocks);
    for (const stored of blocks) {
      position += stored.length;
      rowAt = head.writeUInt32BE(crc32(stored), head.writeUInt32BE(position, rowAt));
    }
    if (position - syncedTo < syncBytes) continue;
    await syncFile(tempFile);
    syncedTo = position;
  }
  magic.copy(head);
  head.writeUInt32BE(version, 8);
  head.writeUInt32BE(first.size, 12);
  head.writeUInt32BE(bytes, 16);
  head.writeUInt32BE(crc32(head.subarray(0, 20)), 20);
  head.writeUInt32BE(crc32(head.subarray(headerBytes, -4)), head.length - 4);
  await writeAll(tempFile, 0, head);
  return position;
}

/** True if the file starts as a compressed one does. @throws DiskError */
export async function isCompressed(file: StoredBytes): Promise<boolean> {
  return magic.equals(await file.read(0, magic.length));
}

/** The header and the table of a file. */
interface Head {
  readonly blockBytes: number;
  readonly plainBytes: number;
  /** The block table, including its checksum. The first block starts right after it. */
  readonly table: Buffer;
}

export class CompressedFile implements SegmentBytes {
  readonly #file: StoredBytes;
  #head: Head | undefined;
  /** Plain blocks by their number. The most recently used one is last. */
  readonly #cached = new Map<number, Buffer>();

  /** @param file The caller closes it. */
  constructor(file: StoredBytes) {
    this.#file = file;
  }

  async size(): Promise<number> {
    const { plainBytes, table } = this.#head ?? (await this.#readHead());
    const storedBytes = await this.#file.size();
    const end = plainBytes === 0 ? 0 : table.readUInt32BE(table.length - 4 - rowBytes);
    if (storedBytes >= end) return plainBytes;
    throw new DamageError(this.#file.path, storedBytes, "the compressed file is truncated");
  }

  async read(position: number, bytes: number, isFresh = false): Promise<Buffer> {
    // A damage check starts at position 0. It must reread the header and block table too.
    const known = isFresh && position === 0 ? undefined : this.#head;
    const head = known ?? (await this.#readHead());
    const end = Math.min(position + bytes, head.plainBytes);
    const blocksAtOnce = Math.ceil(bytesAtOnce / head.blockBytes);
    const parts: Buffer[] = [];
    let at = position;
    while (at < end) {
      const first = Math.floor(at / head.blockBytes);
      const count = Math.min(Math.ceil(end / head.blockBytes) - first, blocksAtOnce);
      const cached = isFresh ? undefined : this.#cached.get(first);
      const blocks = cached === undefined ? await this.#readBlocks(head, first, count) : [cached];
      for (const [nth, block] of blocks.entries()) {
        const start = (first + nth) * head.blockBytes;
        parts.push(block.subarray(at - start, end - start));
        at = start + block.length;
        if (!isFresh) this.#cache(head, first + nth, block);
      }
    }
    return parts.length === 1 ? present(parts[0], "there is one") : Buffer.concat(parts);
  }

  #cache(head: Head, number: number, block: Buffer): void {
    this.#cached.delete(number);
    this.#cached.set(number, block);
    const [oldest] = this.#cached.keys();
    if (this.#cached.size * head.blockBytes > cachedBytesMax && oldest !== undefined)
      this.#cached.delete(oldest);
  }

  /** Reads at least one block. The result ends before a damaged one, which a later read finds. */
  async #readBlocks(head: Head, first: number, count: number): Promise<Buffer[]> {
    const { table } = head;
    const startOf = (block: number): number =>
      block === 0 ? headerBytes + table.length : table.readUInt32BE((block - 1) * rowBytes);
    const from = startOf(first);
    const all = await this.#file.read(from, startOf(first + count) - from);
    const blocks: Buffer[] = [];
    for (let block = first; block < first + count; block += 1) {
      const stored = all.subarray(startOf(block) - from, startOf(block + 1) - from);
      const bytes = Math.min(head.blockBytes, head.plainBytes - block * head.blockBytes);
      const isWhole = crc32(stored) === table.readUInt32BE(block * rowBytes + 4);
      const plain = isWhole ? decompress(stored, bytes) : undefined;
      if (plain === undefined) break;
      blocks.push(plain);
    }
    if (blocks.length > 0) return blocks;
    throw new DamageError(this.#file.path, from, "a compressed block is damaged");
  }

  async #readHead(): Promise<Head> {
    const { path } = this.#file;
    const damaged = (position: number): DamageError =>
      new DamageError(path, position, "the table of compressed blocks is damaged");
    const header = await this.#file.read(0, headerBytes);
    if (header.length < headerBytes || !endsWithItsChecksum(header)) throw damaged(0);
    if (header.readUInt32BE(8) !== version) {
      throw new NewerFormatError(path, 0, "the file");
    }
    const sizes = { blockBytes: header.readUInt32BE(12), plainBytes: header.readUInt32BE(16) };
    const tableBytes = Math.ceil(sizes.plainBytes / sizes.blockBytes) * rowBytes + 4;
    const table = await this.#file.read(headerBytes, tableBytes);
    if (table.length < tableBytes || !endsWithItsChecksum(table)) throw damaged(headerBytes);
    this.#head ??= { ...sizes, table };
    // The cached blocks, and the reads in flight, rely on the first head.
    if (isDeepStrictEqual(this.#head, { ...sizes, table })) return this.#head;
    throw new DamageError(path, 0, "the compressed file was overwritten while it was open");
  }
}

function endsWithItsChecksum(bytes: Buffer): boolean {
  return crc32(bytes.subarray(0, -4)) === bytes.readUInt32BE(bytes.length - 4);
}

/** @returns undefined unless the block gives exactly this many bytes. */
function decompress(stored: Buffer, bytes: number): Buffer | undefined {
  try {
    const options = { chunkSize: bytes + 64, maxOutputLength: bytes };
    const plain = brotliDecompressSync(stored, options);
    return plain.length === bytes ? plain : undefined;
  } catch {
    return undefined;
  }
}
