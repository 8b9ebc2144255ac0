/**
 * CRC-32C (Castagnoli) with tables, eight bytes at a time. Kafka's batches and LevelDB's files have
 * this checksum, and Node.js only has the other CRC-32.
 */

const polynomial = 0x82f63b78;

/** Eight tables of 256 entries. Table k has the effect of a byte that k more bytes follow. */
const table = new Int32Array(8 * 256);
for (let at = 0; at < table.length; at += 1) {
  let crc = at < 256 ? at : (table[at - 256] ?? 0);
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ ((crc & 1) === 0 ? 0 : polynomial);
  table[at] = crc;
}

/** A checksum starts with the remainder `~0`, and is the inverse of the last remainder. */
export function crc32cRemainder(bytes: Buffer, before: number): number {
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
