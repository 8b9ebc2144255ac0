/**
 * The two entropy codes of Zstandard: finite state entropy (FSE, RFC 8878 §4.1) and Huffman (§4.2).
 *
 * Invariant: a table that is returned has an entry for every state that decoding can reach.
 */
import { malformed } from "../bytes.js";
import type { Source } from "../bytes.js";

const huffmanBitsMax = 11;
const weightsAccuracyMax = 6;

/** A decoding table. An entry is `symbol | bits to read << 8 | base of the next state << 16`. */
export interface Table {
  /** The table has `2 ** bits` entries. */
  readonly bits: number;
  readonly entries: Int32Array;
}

function highestBit(value: number): number {
  return 31 - Math.clz32(value);
}

/** Up to 24 bits from a position that counts bits. Bits after the last byte are 0. */
function bitsAt({ bytes, view }: Source, position: number, count: number): number {
  const at = position >> 3;
  let word = 0;
  if (at + 4 <= bytes.length) word = view.getInt32(at, true);
  else
    for (let last = bytes.length - 1; last >= at; last -= 1)
      word = (word << 8) | view.getUint8(last);
  return (word >>> (position & 7)) & ((1 << count) - 1);
}

/** A stream of bits that is read from its end. Bits before its start are 0. */
export class BackwardBits {
  /** Negative if more bits were read than there are. */
  left: number;
  readonly #source: Source;

  /** Takes the rest of the source. */
  constructor(source: Source) {
    this.#source = source.part(source.left);
    const { bytes } = this.#source;
    const last = bytes.at(-1) ?? 0;
    if (last === 0) throw malformed("a Zstandard stream has no end mark");
    this.left = 8 * (bytes.length - 1) + highestBit(last);
  }

  peek(count: number): number {
    const { left } = this;
    if (left >= count) return bitsAt(this.#source, left - count, count);
    return left <= 0 ? 0 : bitsAt(this.#source, 0, left) << (count - left);
  }

  read(count: number): number {
    if (count > 24) return this.read(count - 24) * 2 ** 24 + this.read(24);
    const value = this.peek(count);
    this.left -= count;
    return value;
  }

  /** The FSE entry that follows this one. */
  next({ entries }: Table, entry: number): number {
    return entries[(entry >> 16) + this.read((entry >> 8) & 0xff)] ?? 0;
  }

  /** The FSE entry with which decoding starts. */
  first({ entries, bits }: Table): number {
    return entries[this.read(bits)] ?? 0;
  }

  finish(): void {
    if (this.left !== 0) throw malformed("a Zstandard stream has the wrong size");
  }
}

/** @param shares For each symbol, its number of states, or -1 for "less than one". */
export function fseTable(bits: number, shares: readonly number[]): Table {
  const size = 1 << bits;
  const entries = new Int32Array(size);
  let free = size;
  for (const [symbol, share] of shares.entries()) if (share < 0) entries[--free] = symbol;
  const stride = (size >> 1) + (size >> 3) + 3;
  let at = 0;
  for (const [symbol, share] of shares.entries()) {
    for (let placed = 0; placed < share; placed += 1) {
      entries[at] = symbol;
      do at = (at + stride) & (size - 1);
      while (at >= free);
    }
  }
  const counts = shares.map(Math.abs);
  for (let state = 0; state < size; state += 1) {
    const symbol = entries[state] ?? 0;
    const count = counts[symbol] ?? 0;
    counts[symbol] = count + 1;
    const more = bits - highestBit(count);
    entries[state] = symbol | (more << 8) | (((count << more) - size) << 16);
  }
  return { bits, entries };
}

/** Reads the description of an FSE table (§4.1.1). */
export function readFseTable(
  source: Source,
  limits: { readonly bitsMax: number; readonly symbolCount: number },
): Table {
  let position = 8 * source.at;
  const read = (count: number): number => bitsAt(source, (position += count) - count, count);
  const bits = 5 + read(4);
  const shares: number[] = [];
  let left = 1 << bits;
  while (left > 0 && shares.length < limits.symbolCount) {
    // Small values take one bit less than large ones.
    const width = highestBit(left + 1);
    const shortCount = (2 << width) - 2 - left;
    let value = read(width);
    if (value >= shortCount && read(1) === 1) value += (1 << width) - shortCount;
    shares.push(value - 1);
    left -= Math.abs(value - 1);
    for (let zeros = value === 1 ? 3 : 0; zeros === 3 && shares.length <= limits.symbolCount;) {
      zeros = read(2);
      for (let zero = 0; zero < zeros; zero += 1) shares.push(0);
    }
  }
  if (bits > limits.bitsMax || left !== 0) throw malformed("a Zstandard table is invalid");
  source.skip(Math.ceil(position / 8) - source.at);
  return fseTable(bits, shares);
}

/** Reads the description of a Huffman tree (§4.2.1). */
export function readHuffmanTable(source: Source): Table {
  const weights = readWeights(source);
  const sum = weights.reduce((total, weight) => total + ((1 << weight) >> 1), 0);
  const bits = highestBit(sum) + 1;
  // The last symbol's weight is what fills the table.
  const rest = (1 << bits) - sum;
  if (sum === 0 || bits > huffmanBitsMax || (rest & (rest - 1)) !== 0 || weights.length > 255) {
    throw malformed("a Zstandard tree is invalid");
  }
  weights.push(highestBit(rest) + 1);
  const entries = new Int32Array(1 << bits);
  let at = 0;
  for (let weight = 1; weight <= bits; weight += 1) {
    for (let symbol = 0; symbol < weights.length; symbol += 1) {
      if (weights[symbol] !== weight) continue;
      entries.fill(symbol | ((bits + 1 - weight) << 8), at, (at += 1 << (weight - 1)));
    }
  }
  return { bits, entries };
}

function readWeights(source: Source): number[] {
  const first = source.byte();
  const weights: number[] = [];
  if (first >= 128) {
    const count = first - 127;
    for (const byte of source.part(Math.ceil(count / 2)).bytes) weights.push(byte >> 4, byte & 15);
    return weights.slice(0, count);
  }
  const part = source.part(first);
  const limits = { bitsMax: weightsAccuracyMax, symbolCount: huffmanBitsMax + 1 };
  const table = readFseTable(part, limits);
  const stream = new BackwardBits(part);
  // Two states take turns, until one of them reads past the start.
  let [entry, other] = [stream.first(table), stream.first(table)];
  while (stream.left >= 0 && weights.length < 255) {
    weights.push(entry & 0xff);
    [entry, other] = [other, stream.next(table, entry)];
  }
  return [...weights, entry & 0xff];
}

/** Fills `target` from one Huffman stream, which is the rest of the source. */
export function decodeHuffman({ bits, entries }: Table, source: Source, target: Buffer): void {
  const stream = new BackwardBits(source);
  for (let at = 0; at < target.length; at += 1) {
    const entry = entries[stream.peek(bits)] ?? 0;
    target[at] = entry & 0xff;
    stream.left -= entry >> 8;
  }
  stream.finish();
}
