/**
 * CRC-32C (Castagnoli), the checksum of Kafka's batches. Node.js only has the other CRC-32.
 *
 * Long input is first shortened (crc-folding.ts), if the process can do that.
 */
import { crc32cRemainder } from "../../storage/crc32c.js";
import { blockBytes, foldedBytes, startFolding } from "./crc-folding.js";
import type { Folding } from "./crc-folding.js";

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
    crc = crc32cRemainder(memory.subarray(count - foldedBytes, count), 0);
    rest = rest.subarray(count);
  }
  return ~crc32cRemainder(rest, crc) >>> 0;
}
