/**
 * Writes the values of one Kafka response. The result is a list of buffers, so that large byte
 * strings, such as record batches, aren't copied.
 */
import type { Layout } from "./reader.ts";

/** Byte strings from this size on become pieces of their own. */
const sharedBytesMin = 4096;
const firstPieceBytes = 256;
const pieceBytesMax = 64 * 1024;
/** A request that asks for the same large thing again and again must not exhaust the memory. */
const responseBytesMax = 64 * 1024 * 1024;
/** The largest number that a double can hold below 2^63. */
const int64Max = 2 ** 63 - 1024;

export class Writer {
  readonly layout: Layout;
  readonly #pieces: Buffer[] = [];
  #piece = Buffer.allocUnsafe(firstPieceBytes);
  /** The bytes of `#piece` from `#start` to `#at` are written, and aren't in `#pieces` yet. */
  #start = 0;
  #at = 0;
  #bytesInPieces = 0;

  constructor(layout: Layout) {
    this.layout = layout;
  }

  int8(value: number): void {
    this.#at = this.#reserve(1).writeInt8(value, this.#at);
  }

  int16(value: number): void {
    this.#at = this.#reserve(2).writeInt16BE(value, this.#at);
  }

  int32(value: number): void {
    this.#at = this.#reserve(4).writeInt32BE(value, this.#at);
  }

  int64(value: number): void {
    const fitting = Math.min(value, int64Max);
    const high = Math.floor(fitting / 2 ** 32);
    this.int32(high);
    this.#at = this.#reserve(4).writeUInt32BE(fitting - high * 2 ** 32, this.#at);
  }

  varint(value: number): void {
    const piece = this.#reserve(5);
    let rest = value;
    for (; rest >= 0x80; rest >>>= 7) piece[this.#at++] = (rest & 0x7f) | 0x80;
    piece[this.#at++] = rest;
  }

  /** The length of a text, a byte string or a list; -1 for null. */
  length(length: number, plainBytes: 2 | 4): void {
    if (this.layout.isFlexible) this.varint(length + 1);
    else if (plainBytes === 2) this.int16(length);
    else this.int32(length);
  }

  /** Adds bytes, which mustn't change afterwards. */
  put(bytes: Buffer): void {
    if (bytes.length < sharedBytesMin) {
      const piece = this.#reserve(bytes.length);
      this.#at += bytes.copy(piece, this.#at);
      return;
    }
    this.#cut();
    this.#add(bytes);
  }

  /** Ends a struct. No tagged field is ever sent. */
  endTags(): void {
    if (this.layout.isFlexible) this.varint(0);
  }

  /** Everything that was written, in order. */
  finish(): Buffer[] {
    this.#cut();
    return this.#pieces;
  }

  #reserve(length: number): Buffer {
    if (this.#piece.length - this.#at >= length) return this.#piece;
    this.#cut();
    const grown = Math.min(4 * this.#piece.length, pieceBytesMax);
    this.#piece = Buffer.allocUnsafe(Math.max(length, grown));
    this.#start = 0;
    this.#at = 0;
    return this.#piece;
  }

  #cut(): void {
    if (this.#at > this.#start) this.#add(this.#piece.subarray(this.#start, this.#at));
    this.#start = this.#at;
  }

  #add(piece: Buffer): void {
    this.#pieces.push(piece);
    this.#bytesInPieces += piece.length;
    if (this.#bytesInPieces > responseBytesMax) throw new RangeError("The answer is too large.");
  }
}
