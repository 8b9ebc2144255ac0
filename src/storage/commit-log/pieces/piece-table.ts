/**
 * Divides a segment into pieces, which can be read and checked by themselves (ADR-0050).
 *
 * A piece is either whole frames, which have their own checksums, or some records of a large frame.
 * For the second kind, the table stores the running CRC-32 of the frame's body at each boundary. It
 * keeps these values only if the final one matches the frame's own checksum.
 *
 *     Row, big-endian. A piece ends where the next row starts
 *      0  u32  first offset, relative to the segment's base
 *      4  u32  position
 *      8  u32  CRC-32 of the frame's body up to this position
 *     12  f64  timestamp of the records; -1 for whole frames
 *
 * Invariant: the rows cover the segment's first `bytes` without a gap.
 */
import { crc32 } from "node:zlib";

import { crc32Combine } from "../../crc32-combine.ts";
import { frameBody, frameHeaderBytes, frameKinds } from "../../frame.ts";
import type { FrameHeader } from "../../frame.ts";
import { cutsOf, pieceBytes } from "../../record-cuts.ts";

export const rowBytes = 20;
const wholeFrames = -1;
const noRows = Buffer.alloc(0);

/** Where a piece starts or ends. */
type Bound = Readonly<Record<"offset" | "position" | "crc", number>>;

export interface Piece {
  readonly start: Bound;
  readonly end: Bound;
  /** Undefined if the piece is whole frames. */
  readonly timestampMs: number | undefined;
}

/** A frame at the end of a segment. */
export interface AddedFrame {
  readonly count: number;
  readonly bytes: number;
  /** The segment's checksum, up to and including this frame. */
  readonly checksum: number;
  /** Set only if the frame's body consists of nothing but records. */
  readonly body?: Body | undefined;
}

interface Body {
  readonly records: Buffer;
  readonly recordsCrc: number;
  readonly timestampMs: number;
}

export class PieceTable {
  /** The size, the CRC-32 and the number of offsets of the frames so far. */
  bytes = 0;
  checksum = 0;
  count = 0;
  readonly #pieceBytes: number;
  #rows = noRows;
  #usedBytes = 0;
  /** A new frame is merged into the last piece if it ends at or before this position. */
  #joinsUpTo = 0;

  constructor(bytesMax = pieceBytes) {
    this.#pieceBytes = bytesMax;
  }

  add({ count, bytes, checksum, body }: AddedFrame): void {
    const isLarge = body !== undefined && count > 1 && body.records.length > this.#pieceBytes;
    if (!(isLarge && this.#cut(body, count)) && this.bytes + bytes > this.#joinsUpTo) {
      this.#push(this.count, this.bytes, 0, wholeFrames);
      this.#joinsUpTo = this.bytes + this.#pieceBytes;
    }
    this.bytes += bytes;
    this.count += count;
    this.checksum = checksum;
  }

  /** Adds the next frame, which must have passed its checks. */
  addValid(header: FrameHeader, frame: Buffer): void {
    const { kind, preambleBytes, count, timestampMs, bodyCrc: recordsCrc } = header;
    const bytes = frame.length;
    // The offsets come from the frame itself, in case one before it is missing.
    this.count = header.key - header.fileId;
    if (kind !== frameKinds.records || preambleBytes > 0 || bytes <= this.#pieceBytes) {
      this.add({ count, bytes, checksum: crc32(frame, this.checksum) });
      return;
    }
    const records = frameBody(frame, 0, header);
    const before = crc32(frame.subarray(0, frameHeaderBytes), this.checksum);
    const padding = frame.subarray(frameHeaderBytes + records.length);
    let checksum = crc32Combine(before, records, recordsCrc);
    if (padding.length > 0) checksum = crc32(padding, checksum);
    this.add({ count, bytes, checksum, body: { records, recordsCrc, timestampMs } });
  }

  /** Splits a frame into pieces. @returns False, and adds none, if its records fail the checks. */
  #cut({ records, recordsCrc, timestampMs }: Body, count: number): boolean {
    const cuts = cutsOf(records, { count, crc: recordsCrc }, this.#pieceBytes);
    if (cuts === undefined) return false;
    const base = this.bytes + frameHeaderBytes;
    this.#push(this.count, base, 0, timestampMs);
    for (const cut of cuts) {
      const stamp = cut.count < count ? timestampMs : wholeFrames;
      this.#push(this.count + cut.count, base + cut.bytes, cut.crc, stamp);
    }
    this.#joinsUpTo = 0;
    return true;
  }

  #push(offset: number, position: number, crc: number, timestampMs: number): void {
    const at = this.#usedBytes;
    if (at + rowBytes > this.#rows.length) {
      const rows = Buffer.alloc(Math.ceil(1.25 * at) + 3 * rowBytes);
      rows.set(this.#rows);
      this.#rows = rows;
    }
    this.#rows.writeUInt32BE(offset, at);
    this.#rows.writeUInt32BE(position, at + 4);
    this.#rows.writeUInt32BE(crc, at + 8);
    this.#usedBytes = this.#rows.writeDoubleBE(timestampMs, at + 12);
  }

  /**
   * Returns the rows, plus an end marker for the last piece. Adding a frame invalidates the view.
   */
  rows(): Buffer {
    this.#push(this.count, this.bytes, 0, wholeFrames);
    this.#usedBytes -= rowBytes;
    return this.#rows.subarray(0, this.#usedBytes + rowBytes);
  }
}

/**
 * Returns the position of the last entry whose first u32 is at most `value`, or a negative number.
 */
export function entryUpTo(entries: Buffer, entryBytes: number, value: number): number {
  let low = 0;
  let high = entries.length / entryBytes;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (entries.readUInt32BE(middle * entryBytes) <= value) low = middle + 1;
    else high = middle;
  }
  return (low - 1) * entryBytes;
}

/** The piece with an offset, if these rows have its start and its end. */
export function pieceIn(rows: Buffer, relativeOffset: number): Piece | undefined {
  const at = entryUpTo(rows, rowBytes, relativeOffset);
  if (at < 0 || at + rowBytes === rows.length) return undefined;
  const stamp = rows.readDoubleBE(at + 12);
  const timestampMs = stamp === wholeFrames ? undefined : stamp;
  return { start: boundAt(rows, at), end: boundAt(rows, at + rowBytes), timestampMs };
}

function boundAt(rows: Buffer, at: number): Bound {
  return {
    offset: rows.readUInt32BE(at),
    position: rows.readUInt32BE(at + 4),
    crc: rows.readUInt32BE(at + 8),
  };
}
