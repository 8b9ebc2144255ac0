/**
 * Reads and writes the bytes of batches and of their compressed forms, without making an object for
 * each record.
 *
 * Invariants: a `Source` never reads past its end, and a `Sink` never grows past its limit.
 */
import { KafkaError } from "../wire/codes.ts";

/** From this size on, a native copy is worth the cost of its call. */
const nativeBytesMin = 384;

/** Most numbers are below this, and fit two bytes of a varint. */
const shortLimit = 8192;

/** The error for bytes that aren't what their format says. Clients don't retry it. */
export function malformed(what: string): KafkaError {
  return new KafkaError("invalidRecord", `The batch is malformed: ${what}.`);
}

function viewOf({ buffer, byteOffset, length }: Buffer): DataView {
  return new DataView(buffer, byteOffset, length);
}

/** Bytes to read in order. Each method throws a KafkaError if they end too early. */
export class Source {
  readonly bytes: Buffer;
  readonly view: DataView;
  at = 0;
  /** Lower this to read only a part. */
  end: number;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
    this.view = viewOf(bytes);
    this.end = bytes.length;
  }

  get left(): number {
    return this.end - this.at;
  }

  /** Passes over some bytes. @returns Where they start. */
  skip(count: number): number {
    const { at } = this;
    if (!(count >= 0 && count <= this.end - at)) throw malformed("a length is wrong");
    this.at = at + count;
    return at;
  }

  /** The next bytes, as a source of their own. */
  part(count: number): Source {
    return new Source(this.bytes.subarray(this.skip(count), this.at));
  }

  byte(): number {
    return this.bytes[this.skip(1)] ?? 0;
  }

  /** An unsigned integer with its lowest byte first. */
  littleEndian(count: number): number {
    const start = this.skip(count);
    let value = 0;
    for (let at = this.at - 1; at >= start; at -= 1) value = value * 256 + (this.bytes[at] ?? 0);
    return value;
  }

  /** An unsigned varint. Above 2^53, it is rounded. */
  unsigned(): number {
    let value = 0;
    for (let scale = 1; scale <= 2 ** 63; scale *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    throw malformed("a number is too long");
  }

  /** A zigzag varint. Most have one or two bytes. */
  signed(): number {
    const { bytes, at } = this;
    const first = bytes[at] ?? 0;
    const isLong = first >= 0x80;
    const second = isLong ? (bytes[at + 1] ?? 0) : 0;
    const next = at + (isLong ? 2 : 1);
    if (second >= 0x80 || next > this.end) return this.#anySigned();
    this.at = next;
    const zigzag = (first & 0x7f) | (second << 7);
    return (zigzag & 1) === 0 ? zigzag >> 1 : ~(zigzag >> 1);
  }

  /** The sign is taken off first, so that every safe integer is exact. */
  #anySigned(): number {
    const first = this.byte();
    const size = ((first & 0x7f) >> 1) + (first < 0x80 ? 0 : 64 * this.unsigned());
    return (first & 1) === 0 ? size : -size - 1;
  }
}

/** The size of a zigzag varint. */
export function signedBytes(value: number): number {
  if (value >= -64 && value < shortLimit) return value < 64 ? 1 : 2;
  const size = value < 0 ? -value - 1 : value;
  let count = 1;
  for (let limit = 64; size >= limit; limit *= 128) count += 1;
  return count;
}

/** A buffer that grows. Call `reserve` before the methods that write numbers. */
export class Sink {
  bytes: Buffer;
  view: DataView;
  length = 0;
  readonly #bytesMax: number;

  constructor(size: { readonly expected: number; readonly max: number }) {
    this.#bytesMax = size.max;
    this.bytes = Buffer.allocUnsafe(Math.min(size.expected, size.max));
    this.view = viewOf(this.bytes);
  }

  /** What has been written. */
  get written(): Buffer {
    return this.bytes.subarray(0, this.length);
  }

  /** Makes room for more bytes. @throws KafkaError `messageTooLarge` at the limit. */
  reserve(count: number): void {
    if (this.length + count > this.bytes.length) this.#grow(this.length + count);
  }

  #grow(needed: number): void {
    if (needed > this.#bytesMax) throw tooLarge(this.#bytesMax);
    const bytes = Buffer.allocUnsafe(Math.min(Math.max(needed, 2 * this.length), this.#bytesMax));
    this.bytes.copy(bytes, 0, 0, this.length);
    this.bytes = bytes;
    this.view = viewOf(bytes);
  }

  byte(value: number): void {
    this.bytes[this.length++] = value;
  }

  uint16(value: number): void {
    this.view.setUint16(this.length, value);
    this.length += 2;
  }

  /** Writes a safe integer as an i64, at a position that has room for it. */
  int64At(at: number, value: number): void {
    this.view.setInt32(at, Math.floor(value / 2 ** 32));
    this.view.setUint32(at + 4, value >>> 0);
  }

  /** Writes a zigzag varint. */
  signed(value: number): void {
    if (value < 0 || value >= shortLimit) {
      this.#long(value);
      return;
    }
    if (value >= 64) this.byte((value << 1) | 0x80);
    this.byte(value >= 64 ? value >> 6 : value << 1);
  }

  #long(value: number): void {
    const size = value < 0 ? -value - 1 : value;
    // `&` keeps the low bits of any safe integer.
    let byte = ((size & 63) << 1) | (value < 0 ? 1 : 0);
    for (let rest = Math.floor(size / 64); rest > 0; rest = Math.floor(rest / 128)) {
      this.byte(byte | 0x80);
      byte = rest & 0x7f;
    }
    this.byte(byte);
  }

  /** Moves the next bytes of a source here. */
  take(source: Source, count: number): void {
    const from = source.skip(count);
    this.reserve(count);
    const { view, length: to } = this;
    this.length = to + count;
    if (count >= nativeBytesMin) {
      source.bytes.copy(this.bytes, to, from, from + count);
      return;
    }
    const { view: input } = source;
    let at = 0;
    for (; at + 8 <= count; at += 8) {
      // A double moves eight bytes at once. Only NaN may lose its bits on the way.
      const eight = input.getFloat64(from + at, true);
      if (Number.isNaN(eight)) break;
      view.setFloat64(to + at, eight, true);
    }
    for (; at + 4 <= count; at += 4) view.setInt32(to + at, input.getInt32(from + at, true), true);
    for (; at < count; at += 1) view.setUint8(to + at, input.getUint8(from + at));
  }

  /** Writes bytes again that start `distance` bytes back. They may overlap their own copy. */
  repeat(distance: number, count: number): void {
    if (distance < 1 || distance > this.length) throw malformed("a match starts before the data");
    this.reserve(count);
    const { bytes, view } = this;
    const end = this.length + count;
    let at = this.length;
    for (; distance >= 4 && at + 4 <= end; at += 4) {
      view.setInt32(at, view.getInt32(at - distance, true), true);
    }
    for (; at < end; at += 1) bytes[at] = bytes[at - distance] ?? 0;
    this.length = end;
  }
}

export function tooLarge(bytesMax: number): KafkaError {
  const detail = `The batch has more than ${bytesMax} bytes. Send smaller batches.`;
  return new KafkaError("messageTooLarge", detail);
}
