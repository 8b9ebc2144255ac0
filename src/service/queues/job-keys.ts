/**
 * Hashes the keys of jobs to numbers.
 *
 * The table and the text of a lease have a key's **hash**, which is its CRC-32. Among 100 000 keys,
 * two probably share one. So the leader tells keys apart by their **id**, which has 21 further bits
 * from another function. Ids are never stored: a new leader reads the records again.
 */
import type { LogRecord } from "../../common/record.ts";

export type KeyId = number;

/** The id and the hash of a job without a key. */
export const noKey = 0;

const crcTable = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (0xedb88320 & -(crc & 1));
  return crc;
});

/** The id of the key in these bytes. For short keys, a call of `zlib.crc32` takes much longer. */
export function keyIdAt(bytes: Uint8Array, start: number, end: number): KeyId {
  let crc = -1;
  // FNV-1a
  let other = 0x811c9dc5 | 0;
  for (let at = start; at < end; at += 1) {
    const byte = bytes[at] ?? 0;
    crc = (crcTable[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
    other = Math.imul(other ^ byte, 0x01000193);
  }
  return (other >>> 11) * 2 ** 32 + (~crc >>> 0 || 1);
}

/** The id of a record's key. */
export function keyIdOf({ key, keyBytes }: Pick<LogRecord, "key" | "keyBytes">): KeyId {
  const bytes = key === undefined ? keyBytes : Buffer.from(key);
  return bytes === undefined ? noKey : keyIdAt(bytes, 0, bytes.length);
}

/** The hash of the key with this id, as a signed number of 32 bits. */
export function hashOf(key: KeyId): number {
  return key | 0;
}
