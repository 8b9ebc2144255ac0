/**
 * Reads the values of one Kafka request from its bytes.
 *
 * Invariants: no length is believed before it's checked against the bytes that are left, and a
 * request never becomes more than `itemCountMax` items. Byte strings are views, not copies.
 */

/** The bytes aren't a request. The connection can't go on, because its framing is in doubt. */
export class MalformedError extends Error {
  override readonly name = "MalformedError";
}

/**
 * The most items in all lists of one request together. An item may take one byte on the wire and a
 * hundred in memory. A request for every partition of a full cluster has 20 000.
 */
export const itemCountMax = 40_000;

/** Which of an API's layouts a message has. */
export interface Layout {
  readonly version: number;
  /** True if lengths are varints, and each struct ends with tagged fields. */
  readonly isFlexible: boolean;
}

/** Every method throws MalformedError if the bytes don't hold the value. */
export class Reader {
  readonly layout: Layout;
  readonly #bytes: Buffer;
  #at: number;
  #itemsLeft = itemCountMax;

  constructor(bytes: Buffer, layout: Layout, at = 0) {
    this.#bytes = bytes;
    this.layout = layout;
    this.#at = at;
  }

  /** The position of the next byte. */
  get at(): number {
    return this.#at;
  }

  /** The number of items in all lists so far. */
  get itemCount(): number {
    return itemCountMax - this.#itemsLeft;
  }

  int8(): number {
    return this.#bytes.readInt8(this.#skip(1));
  }

  int16(): number {
    return this.#bytes.readInt16BE(this.#skip(2));
  }

  int32(): number {
    return this.#bytes.readInt32BE(this.#skip(4));
  }

  /** Beyond 2^53, the result is the nearest number, and isn't a safe integer. */
  int64(): number {
    const at = this.#skip(8);
    return this.#bytes.readInt32BE(at) * 2 ** 32 + this.#bytes.readUInt32BE(at + 4);
  }

  varint(): number {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      const byte = this.#bytes.readUInt8(this.#skip(1));
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
    throw new MalformedError("A varint has more than five bytes.");
  }

  /** The length of a text, a byte string or a list; -1 for null. */
  length(plainBytes: 2 | 4): number {
    if (this.layout.isFlexible) return this.varint() - 1;
    const length = plainBytes === 2 ? this.int16() : this.int32();
    if (length < -1) throw new MalformedError("A length is negative.");
    return length;
  }

  take(length: number): Buffer {
    const at = this.#skip(length);
    return this.#bytes.subarray(at, at + length);
  }

  /** Counts the items of a list before they are read. */
  countItems(count: number): void {
    this.#itemsLeft -= count;
    if (this.#itemsLeft >= 0) return;
    throw new MalformedError(`The request's lists have more than ${itemCountMax} items.`);
  }

  /** Skips the tagged fields at the end of a struct. All of them are optional. */
  skipTags(): void {
    if (!this.layout.isFlexible) return;
    const count = this.varint();
    this.countItems(count);
    for (let left = count; left > 0; left -= 1) {
      this.varint();
      this.#skip(this.varint());
    }
  }

  #skip(length: number): number {
    const at = this.#at;
    if (length > this.#bytes.length - at) throw new MalformedError("The request ends too soon.");
    this.#at += length;
    return at;
  }
}
