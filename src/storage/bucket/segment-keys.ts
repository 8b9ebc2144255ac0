/**
 * The keys of a segment's records, which its object has beside the segment. A new node builds its
 * index by key from them, without reading the values.
 *
 *     Blocks, which cover the segment's offsets in order. Big-endian
 *      0  u32  CRC-32 of the rest of the block
 *      4  u32  bytes of the rows, plus 2^31 if the keys are wide
 *      8  u48  first offset
 *     14  u32  number of offsets
 *     18  rows: varint, twice the number of keyless records before this row, plus 1 for a hole
 *               for a key:  u8 bytes, and the key as an index has it (keys/key-width.ts)
 *               for a hole: varint, its number of offsets
 */
import { crc32 } from "node:zlib";

import { eachKeySpan, isHole } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { StoredRef } from "../commit-log/bucket/remote-segments.ts";
import { DamageError } from "../damage.ts";
import type { KeyRow } from "../keys/key-rows.ts";
import { narrowKeys, wideKeys } from "../keys/key-width.ts";
import type { KeyWidth } from "../keys/key-width.ts";
import type { ByteRange } from "./bucket.ts";

const headerBytes = 18;
/** A block is indexed in one step. */
const rowsMax = 4096;
const wideBit = 2 ** 31;
/** Two varints, or one and a key. */
const rowBytesMax = (width: KeyWidth): number => 5 + 1 + width.wholeBytesMax + 1;
/** A block with long wide keys has fewer rows. */
const blockBytesMax = headerBytes + rowsMax * rowBytesMax(narrowKeys);

export class SegmentKeysBuilder {
  readonly #width: KeyWidth;
  readonly #blocks: Buffer[] = [];
  readonly #block = Buffer.allocUnsafe(blockBytesMax);
  #at = headerBytes;
  #rowCount = 0;
  /** The block's first offset; undefined before the first batch. */
  #from: number | undefined;
  /** The offset after the last row. */
  #next = 0;
  #endOffset = 0;

  constructor(width: KeyWidth) {
    this.#width = width;
  }

  /** Takes each batch of the segment in order, holes too. */
  add(batch: RecordBatch): void {
    const { offset, count, records } = batch;
    if (this.#from === undefined) [this.#from, this.#next] = [offset, offset];
    this.#endOffset = offset + count;
    if (isHole(batch)) {
      this.#startRow(offset, 1);
      this.#writeVarint(count);
      this.#next = offset + count;
    }
    eachKeySpan(records, (start, end, ordinal) => {
      this.#startRow(offset + ordinal, 0);
      const bytes =
        end - start <= this.#width.wholeBytesMax
          ? records.copy(this.#block, this.#at + 1, start, end)
          : this.#block.write(
              this.#width.indexedKey(records.toString("latin1", start, end)),
              this.#at + 1,
              "latin1",
            );
      this.#block[this.#at] = bytes;
      this.#at += 1 + bytes;
      this.#next = offset + ordinal + 1;
    });
  }

  #startRow(offset: number, holeBit: 0 | 1): void {
    const isFull = this.#at + rowBytesMax(this.#width) > blockBytesMax;
    if (isFull || this.#rowCount === rowsMax) this.#endBlock(this.#next);
    this.#rowCount += 1;
    this.#writeVarint(2 * (offset - this.#next) + holeBit);
  }

  #writeVarint(value: number): void {
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) {
      this.#at = this.#block.writeUInt8(0x80 + (rest % 0x80), this.#at);
    }
    this.#at = this.#block.writeUInt8(rest, this.#at);
  }

  #endBlock(to: number): void {
    const from = this.#from ?? to;
    const block = Buffer.from(this.#block.subarray(0, this.#at));
    block.writeUInt32BE(block.length - headerBytes + (this.#width === wideKeys ? wideBit : 0), 4);
    block.writeUIntBE(from, 8, 6);
    block.writeUInt32BE(to - from, 14);
    block.writeUInt32BE(crc32(block.subarray(4)), 0);
    this.#blocks.push(block);
    [this.#from, this.#at, this.#rowCount] = [to, headerBytes, 0];
  }

  finish(): Buffer[] {
    if (this.#from !== undefined) this.#endBlock(this.#endOffset);
    return this.#blocks;
  }
}

/** What a block says about the offsets up to `to`. */
export interface SegmentKeys {
  readonly to: number;
  readonly width: KeyWidth;
  /** By rising offset. */
  readonly rows: readonly KeyRow[];
  /** Rising: where a hole starts, where it ends, and so on. */
  readonly holes: readonly number[];
}

/** Reads a range of a segment's stored keys. @returns undefined if they aren't to be used. */
export type ReadKeyBytes = (ref: StoredRef, range: ByteRange) => Promise<Buffer | undefined>;

/**
 * Reads the stored keys from an offset on, a block at a time. It ends before the end of the
 * segment if there are no stored keys.
 *
 * @throws DamageError; what `read` throws.
 */
export async function* readSegmentKeys(
  read: ReadKeyBytes,
  ref: StoredRef,
  offset: number,
): AsyncGenerator<SegmentKeys, void, undefined> {
  const { name, storeBytes, indexBytes, keysBytes } = ref.stored;
  let [position, from] = [0, ref.baseOffset];
  const damaged = (): DamageError =>
    new DamageError(name, storeBytes + indexBytes + position, "the object's keys are damaged");
  while (keysBytes > 0 && from < ref.endOffset) {
    const header = await read(ref, { position, bytes: headerBytes });
    if (header === undefined) return;
    const bytes =
      header.length < headerBytes ? Infinity : headerBytes + (header.readUInt32BE(4) % wideBit);
    if (bytes > blockBytesMax) throw damaged();
    const block = await read(ref, { position, bytes });
    if (block === undefined) return;
    const isWhole = block.length === bytes && block.readUInt32BE(0) === crc32(block.subarray(4));
    if (!isWhole || block.readUIntBE(8, 6) !== from) throw damaged();
    const to = from + block.readUInt32BE(14);
    if (to > ref.endOffset) throw damaged();
    const width = block.readUInt32BE(4) >= wideBit ? wideKeys : narrowKeys;
    if (to > offset) yield { to, width, ...decodeRows(block, offset) };
    [position, from] = [position + bytes, to];
  }
}

function decodeRows(block: Buffer, offsetMin: number): Omit<SegmentKeys, "to" | "width"> {
  const rows: KeyRow[] = [];
  const holes: number[] = [];
  let [at, offset] = [headerBytes, block.readUIntBE(8, 6)];
  const varint = (): number => {
    for (let value = 0, scale = 1; ; scale *= 0x80) {
      const byte = block[at] ?? 0;
      at += 1;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  };
  while (at < block.length) {
    const step = varint();
    offset += Math.floor(step / 2);
    if (step % 2 === 1) {
      const end = offset + varint();
      if (end > offsetMin) holes.push(Math.max(offset, offsetMin), end);
      offset = end;
      continue;
    }
    const keyEnd = at + 1 + (block[at] ?? 0);
    if (offset >= offsetMin) rows.push({ key: block.toString("latin1", at + 1, keyEnd), offset });
    [at, offset] = [keyEnd, offset + 1];
  }
  return { rows, holes };
}
