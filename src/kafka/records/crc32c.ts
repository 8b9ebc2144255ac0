/**
 * CRC-32C (Castagnoli), the checksum of Kafka's batches. Node.js only has the other CRC-32.
 *
 * Tables take eight bytes at a time. Long input is first shortened (crc-folding.ts), if the process
 * can do that.
 */
import { blockBytes, foldedBytes, startFolding } from "./crc-folding.js";
import type { Folding } from "./crc-folding.js";

const polynomial = 0x82f63b78;

/** Eight tables of 256 entries. Table k has the effect of a byte that k more bytes follow. */
const table = new Int32Array(8 * 256);
for (let at = 0; at < table.length; at += 1) {
  let crc = at < 256 ? at : (table[at - 256] ?? 0);
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ ((crc & 1) === 0 ? 0 : polynomial);
  table[at] = crc;
}

/** Folding saves little on fewer bytes. */
const foldingBytesMin = foldedBytes + 1024;
/** It starts with the first long input, because it reserves gigabytes of virtual memory. */
let started: { readonly folding: Folding | undefined } | undefined;

/** @param before The checksum of the bytes that come before these. */
export function crc32c(bytes: Buffer, before = 0): number {
  let [rest, crc] = [bytes, ~before];
  while (rest.length >= foldingBytesMin) {
    const { folding } = (started ??= { folding: startFolding() });
    if (folding === undefined) break;
    const { memory, fold } = folding;
    const count = rest.copy(memory, 0, 0, rest.length - (rest.length % blockBytes));
    // Starting with some remainder is the same as adding it to the first four bytes.
    memory.writeInt32LE(memory.readInt32LE(0) ^ crc, 0);
    fold(count - foldedBytes);
    crc = remainderOf(memory.subarray(count - foldedBytes, count), 0);
    rest = rest.subarray(count);
  }
  return ~remainderOf(rest, crc) >>> 0;
}

function remainderOf(bytes: Buffer, before: number): number {
  const { length } = bytes;
  const view = new DataView(bytes.buffer, bytes.byteOffset, length);
  const entries = table;
  let crc = before;
  let at = 0;
  for (; at + 8 <= length; at += 8) {
    const low = view.getInt32(at, true) ^ crc;
    const high = view.getInt32(at + 4, true);
    crc =
      (entries[0x700 + (low & 0xff)] ?? 0) ^
      (entries[0x600 + ((low >>> 8) & 0xff)] ?? 0) ^
      (entries[0x500 + ((low >>> 16) & 0xff)] ?? 0) ^
      (entries[0x400 + (low >>> 24)] ?? 0) ^
      (entries[0x300 + (high & 0xff)] ?? 0) ^
      (entries[0x200 + ((high >>> 8) & 0xff)] ?? 0) ^
      (entries[0x100 + ((high >>> 16) & 0xff)] ?? 0) ^
      (entries[high >>> 24] ?? 0);
  }
  for (; at < length; at += 1) crc = (crc >>> 8) ^ (entries[(crc ^ view.getUint8(at)) & 0xff] ?? 0);
  return crc;
}
