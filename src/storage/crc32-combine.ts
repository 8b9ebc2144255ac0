/**
 * Continues a CRC-32 over bytes whose own CRC-32 is known, without reading them again.
 *
 * A CRC is the remainder of a polynomial. Appending n bytes multiplies it by x^(8n), and adds the
 * remainder of these bytes. The highest bit of a number stands for x^0.
 */
import { crc32 } from "node:zlib";

const polynomial = 0xedb88320;
/** Fewer bytes are quicker to read. */
const bytesMin = 4096;

function multiply(one: number, other: number): number {
  let [product, shifted] = [0, other | 0];
  for (let bits = one | 0; bits !== 0; bits <<= 1) {
    if (bits < 0) product ^= shifted;
    shifted = (shifted >>> 1) ^ ((shifted & 1) === 0 ? 0 : polynomial);
  }
  return product;
}

/** x^8, x^16, x^32 and so on: the factors for 1, 2, 4 and more bytes. */
const factors: number[] = [];
for (let factor = 1 << 23; factors.length < 32; factor = multiply(factor, factor)) {
  factors.push(factor);
}

/** Returns `crc32(bytes, before)`. @param ownCrc The result of `crc32(bytes)`. */
export function crc32Combine(before: number, bytes: Buffer, ownCrc: number): number {
  if (bytes.length < bytesMin) return crc32(bytes, before);
  const moved = factors.reduce(
    (crc, factor, bit) => (((bytes.length >>> bit) & 1) === 0 ? crc : multiply(crc, factor)),
    before,
  );
  return (moved ^ ownCrc) >>> 0;
}
