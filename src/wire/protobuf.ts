/**
 * Reads and writes the fields of a protobuf message by hand, for the codecs of the messages that
 * carry most of the data: log-codec.ts and rpc/peer/raft-codec.ts.
 *
 * Bytes are read as views of the message, and copied once when they are written. Malformed input is
 * refused with a reason. Invariant: a reader never reads past the end of its message.
 *
 *     A field is a tag and a value. The tag is a varint: the field's number × 8 + the wire type.
 *
 *     wire type   value
 *     0 varint    7 bits per byte, the lowest first; the high bit is set if another byte follows
 *     1 fixed64   8 bytes
 *     2 bytes     a varint with the length, then this many bytes
 *     5 fixed32   4 bytes
 */
import { isUtf8 } from "node:buffer";

import { assert } from "../common/assert.ts";
import { ProglogError } from "../common/errors.ts";
import { writeUtf8 } from "../common/record.ts";

/** An unsigned 64-bit number. If it's above 2^53-1, it's a bigint. */
export type Uint64 = number | bigint;

const wireVarint = 0;
const wireFixed64 = 1;
const wireBytes = 2;
const wireFixed32 = 5;
const fieldNumberMax = 2 ** 29 - 1;
const u32Max = 2 ** 32 - 1;
/** A varint of at most this many bytes always fits into a number exactly: 7 × 7 bits. */
const exactVarintBytes = 7;

/** The error for a message that can't be read. */
function malformed(why: string): ProglogError {
  return new ProglogError("invalid-request", `The message is malformed: ${why}.`);
}

/** Reads the fields of a message, one after the other. Every method can throw `invalid-request`. */
export class FieldReader {
  readonly #wire: Buffer;
  readonly #end: number;
  #position: number;
  #wireType = 0;

  constructor(wire: Buffer, start = 0, end = wire.length) {
    this.#wire = wire;
    this.#position = start;
    this.#end = end;
  }

  get position(): number {
    return this.#position;
  }

  /** Returns the number of the next field, or 0 at the end of the message. */
  nextField(): number {
    if (this.#position === this.#end) return 0;
    const tag = this.#varint();
    if (typeof tag !== "number") throw malformed("a field's tag is out of range");
    this.#wireType = tag % 8;
    const field = Math.floor(tag / 8);
    if (field < 1 || field > fieldNumberMax) throw malformed("a field number is out of range");
    return field;
  }

  /** Reads a uint64 of any size. */
  uint64(): Uint64 {
    if (this.#wireType !== wireVarint) throw malformed("a field has the wrong wire type");
    return this.#varint();
  }

  /** Reads a uint64 that must be at most 2^53-1. */
  safeInteger(name: string): number {
    const value = this.uint64();
    if (typeof value === "number") return value;
    throw new ProglogError("invalid-request", `${name} is above 2^53-1.`);
  }

  uint32(name: string): number {
    const value = this.uint64();
    if (typeof value === "number" && value <= u32Max) return value;
    throw new ProglogError("invalid-request", `${name} is above 2^32-1.`);
  }

  /** Reads bytes as a view of the message, not a copy. */
  bytes(): Buffer {
    const end = this.#endOfBytes();
    const bytes = this.#wire.subarray(this.#position, end);
    this.#position = end;
    return bytes;
  }

  /** Returns a reader for a nested message. */
  message(): FieldReader {
    const end = this.#endOfBytes();
    const reader = new FieldReader(this.#wire, this.#position, end);
    this.#position = end;
    return reader;
  }

  /** Reads text, and refuses invalid UTF-8 instead of replacing it. */
  text(name: string): string {
    const bytes = this.bytes();
    if (!isUtf8(bytes)) throw malformed(`${name} is not UTF-8`);
    return bytes.toString("utf8");
  }

  /** Reads text, with replacement characters for invalid UTF-8. */
  lenientText(): string {
    const end = this.#endOfBytes();
    const text = this.#wire.toString("utf8", this.#position, end);
    this.#position = end;
    return text;
  }

  /** Skips an unknown field. */
  skip(): void {
    switch (this.#wireType) {
      case wireVarint:
        this.#varint();
        return;
      case wireFixed64:
        this.#position = this.#endAfter(8);
        return;
      case wireBytes:
        this.#position = this.#endOfBytes();
        return;
      case wireFixed32:
        this.#position = this.#endAfter(4);
        return;
      default:
        throw malformed(`a field has the unknown wire type ${this.#wireType}`);
    }
  }

  /** Reads the length of a field, and returns the position where the field ends. */
  #endOfBytes(): number {
    if (this.#wireType !== wireBytes) throw malformed("a field has the wrong wire type");
    const bytes = this.#varint();
    if (typeof bytes !== "number") throw malformed("the length of a field is out of range");
    return this.#endAfter(bytes);
  }

  #endAfter(bytes: number): number {
    const end = this.#position + bytes;
    if (end > this.#end) throw malformed("it ends in the middle of a field");
    return end;
  }

  #varint(): Uint64 {
    let value = 0;
    let factor = 1;
    for (let count = 0; count < exactVarintBytes; count += 1) {
      if (this.#position >= this.#end) throw malformed("it ends in the middle of a number");
      const byte = this.#wire[this.#position++] ?? 0;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
      factor *= 128;
    }
    return this.#wideVarint(value);
  }

  /** Reads the rest of a varint that may be too large for a number. */
  #wideVarint(low: number): Uint64 {
    let wide = BigInt(low);
    for (let count = exactVarintBytes; count < 10; count += 1) {
      if (this.#position >= this.#end) throw malformed("it ends in the middle of a number");
      const byte = this.#wire[this.#position++] ?? 0;
      wide += BigInt(byte & 0x7f) << BigInt(7 * count);
      if (byte >= 0x80) continue;
      if (wide >= 2n ** 64n) throw malformed("a number is over 64 bits");
      return wide <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(wide) : wide;
    }
    throw malformed("a number takes more than ten bytes");
  }
}

/** The number of bytes of `value` as a varint. */
function varintBytes(value: Uint64): number {
  if (typeof value === "bigint") return Math.max(1, Math.ceil(value.toString(2).length / 7));
  let bytes = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes += 1;
  return bytes;
}

/** The size of a varint field with a tag of one byte. proto3 omits a field that is 0. */
export function fieldBytes(value: Uint64): number {
  return value === 0 ? 0 : 1 + varintBytes(value);
}

/** The size of a bytes field with a tag of one byte. proto3 omits an empty field. */
export function lengthFieldBytes(bytes: number): number {
  return bytes === 0 ? 0 : presentLengthFieldBytes(bytes);
}

/** The size of a bytes field that is written even if it's empty. */
export function presentLengthFieldBytes(bytes: number): number {
  return 1 + varintBytes(bytes) + bytes;
}

/** The size of an optional varint field, which is written even if it's 0. */
export function presentFieldBytes(value: number | undefined): number {
  return value === undefined ? 0 : 1 + varintBytes(value);
}

/** The size of a field from number 16 on, whose tag has two bytes. */
export function withLongTag(bytes: number): number {
  return bytes === 0 ? 0 : bytes + 1;
}

/** Writes fields into a buffer of exactly the right size. */
export class FieldWriter {
  readonly #target: Buffer;
  #position = 0;

  constructor(bytes: number) {
    this.#target = Buffer.allocUnsafe(bytes);
  }

  varintField(field: number, value: Uint64): void {
    if (value === 0) return;
    this.presentVarintField(field, value);
  }

  /** Writes the field even if it's 0, because its presence has a meaning. */
  presentVarintField(field: number, value: Uint64): void {
    this.#varint((field << 3) | wireVarint);
    this.#varint(value);
  }

  bytesField(field: number, bytes: Uint8Array): void {
    if (bytes.length > 0) this.presentBytesField(field, bytes);
  }

  /** Writes the field even if it's empty, because its presence has a meaning. */
  presentBytesField(field: number, bytes: Uint8Array): void {
    this.startBytesField(field, bytes.length);
    this.append(bytes);
  }

  /** Writes text of this many bytes, unless it's empty. */
  textField(field: number, text: string, bytes: number): void {
    if (bytes === 0) return;
    this.startBytesField(field, bytes);
    this.#position += writeUtf8(text, this.#target, this.#position);
  }

  /** Writes the tag and length of a field. The caller must then write this many bytes. */
  startBytesField(field: number, bytes: number): void {
    this.#varint((field << 3) | wireBytes);
    this.#varint(bytes);
  }

  /** Writes bytes of the field that was started. */
  append(bytes: Uint8Array): void {
    this.#target.set(bytes, this.#position);
    this.#position += bytes.length;
  }

  finish(): Buffer {
    assert(this.#position === this.#target.length, "an encoded message has the computed size");
    return this.#target;
  }

  #varint(value: Uint64): void {
    if (typeof value === "bigint") {
      let rest = value;
      for (; rest >= 0x80n; rest >>= 7n)
        this.#target[this.#position++] = Number(rest & 0x7fn) | 0x80;
      this.#target[this.#position++] = Number(rest);
      return;
    }
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) {
      this.#target[this.#position++] = (rest % 0x80) | 0x80;
    }
    this.#target[this.#position++] = rest;
  }
}
