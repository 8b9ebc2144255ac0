/**
 * A checksum of all rows of a checkpoint, which follows each change without reading the others.
 *
 * It's the sum, modulo 2³², of one CRC-32 for each row: that of its key, followed by the eight
 * digits of its own checksum. So it changes if a row is missing, is extra, or has an older value.
 */
import { crc32 } from "node:zlib";

/** A stored value starts with the checksum of its JSON text, in this many hexadecimal digits. */
export const checksumDigits = 8;

export class RowSum {
  /** These are signed, because V8 stores such numbers without an object. */
  readonly #checksums = new Map<string, number>();
  #sum = 0;

  get value(): number {
    return this.#sum >>> 0;
  }

  /** Notes that a key now has this stored text, or none. */
  note(key: string, text: string | undefined): void {
    const checksum = text === undefined ? 0 : crc32(key + text.slice(0, checksumDigits)) | 0;
    this.#sum = (this.#sum - (this.#checksums.get(key) ?? 0) + checksum) | 0;
    if (text === undefined) this.#checksums.delete(key);
    else this.#checksums.set(key, checksum);
  }
}
