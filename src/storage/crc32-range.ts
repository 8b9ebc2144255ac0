/**
 * CRC-32 of a part of a buffer. Calling Node's `crc32` with a view costs as much as computing
 * 250 bytes with tables, and a log of single appends has two short checksums for each record.
 */
import { crc32 } from "node:zlib";

const polynomial = 0xedb88320;
const shortBytesMax = 256;

/** Eight tables of 256 entries. Table k has the effect of a byte that k more bytes follow. */
const table = new Int32Array(8 * 256);
for (let at = 0; at < table.length; at += 1) {
  let crc = at < 256 ? at : (table[at - 256] ?? 0);
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ ((crc & 1) === 0 ? 0 : polynomial);
  table[at] = crc;
}

/** The same as `crc32(bytes.subarray(start, end))`. */
export function crc32Between(bytes: Buffer, start: number, end: number): number {
  if (end - start > shortBytesMax || end > bytes.length) return crc32(bytes.subarray(start, end));
  let crc = ~0;
  let at = start;
  for (; at + 8 <= end; at += 8) {
    crc =
      (table[0x700 + ((crc ^ (bytes[at] ?? 0)) & 0xff)] ?? 0) ^
      (table[0x600 + (((crc >>> 8) ^ (bytes[at + 1] ?? 0)) & 0xff)] ?? 0) ^
      (table[0x500 + (((crc >>> 16) ^ (bytes[at + 2] ?? 0)) & 0xff)] ?? 0) ^
      (table[0x400 + ((crc >>> 24) ^ (bytes[at + 3] ?? 0))] ?? 0) ^
      (table[0x300 + (bytes[at + 4] ?? 0)] ?? 0) ^
      (table[0x200 + (bytes[at + 5] ?? 0)] ?? 0) ^
      (table[0x100 + (bytes[at + 6] ?? 0)] ?? 0) ^
      (table[bytes[at + 7] ?? 0] ?? 0);
  }
  for (; at < end; at += 1) crc = (crc >>> 8) ^ (table[(crc ^ (bytes[at] ?? 0)) & 0xff] ?? 0);
  return ~crc >>> 0;
}
