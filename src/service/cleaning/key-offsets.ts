/**
 * The newest offset of each key, within a limit of memory. It compares whole keys, so no record is
 * ever removed because of a hash.
 *
 * It is a hash table on bytes, of a fixed size. A `Map` would need a string for each record, and
 * would stall the node when it grows.
 */
import { recordAttributes, recordHeaderBytes, textBytesAt } from "../../common/record.ts";

/** An entry is the offset as a float, and then the key with its length, as a record has it. */
const offsetBytes = 8;
const entryBytesMax = offsetBytes + 2 + 0xffff;
/** Slots hold positions in 32 bits. */
const bytesLimit = 2 ** 31;

/** True if the record at this position has a key, which may be binary. */
export function hasKeyAt(records: Buffer, position: number): boolean {
  return ((records[position + 4] ?? 0) & recordAttributes.hasKey) !== 0;
}

export class KeyOffsets {
  /** For each slot: 0, or 1 more than the position of its entry. At most half of them are used. */
  readonly #slots: Uint32Array;
  readonly #entries: Buffer;
  readonly #view: DataView;
  readonly #seed: number;
  #bytes = 0;
  #count = 0;

  /**
   * @param limits `count` and `keyBytes` bound the records that may be added, so that a small log
   *   needs little memory. One key always fits.
   * @param seed Keeps keys that collide in one table from colliding in the next.
   */
  constructor(limits: Record<"bytesMax" | "count" | "keyBytes", number>, seed: number) {
    const bytesMax = Math.min(limits.bytesMax, bytesLimit);
    const slotCount = Math.min(4 * limits.count, bytesMax / 12);
    this.#slots = new Uint32Array(2 ** Math.floor(Math.log2(Math.max(2, slotCount))));
    const wanted = limits.keyBytes + offsetBytes * limits.count;
    const bytes = Math.min(wanted, bytesMax - this.#slots.byteLength);
    this.#entries = Buffer.allocUnsafeSlow(Math.max(entryBytesMax, Math.floor(bytes)));
    this.#view = new DataView(this.#entries.buffer, this.#entries.byteOffset);
    this.#seed = seed | 0;
  }

  /**
   * Stores an offset for the key of the record at a position.
   *
   * @returns False if the table is full.
   */
  set(records: Buffer, position: number, offset: number): boolean {
    const slot = this.#slotOf(records, position + recordHeaderBytes);
    if (this.#slots[slot] === 0) {
      const start = position + recordHeaderBytes;
      const end = start + 2 + textBytesAt(records, start);
      const bytes = this.#bytes + offsetBytes + end - start;
      if (bytes > this.#entries.length || 2 * this.#count >= this.#slots.length) return false;
      records.copy(this.#entries, this.#bytes + offsetBytes, start, end);
      this.#slots[slot] = this.#bytes + 1;
      this.#bytes = bytes;
      this.#count += 1;
    }
    this.#view.setFloat64((this.#slots[slot] ?? 0) - 1, offset);
    return true;
  }

  /** The offset for the key of the record at a position; -1 if there is none. */
  get(records: Buffer, position: number): number {
    const entry = this.#slots[this.#slotOf(records, position + recordHeaderBytes)] ?? 0;
    return entry === 0 ? -1 : this.#view.getFloat64(entry - 1);
  }

  /** The slot of the key whose length is at `start`, or else the free one where it belongs. */
  #slotOf(records: Buffer, start: number): number {
    const [slots, entries] = [this.#slots, this.#entries];
    const bytes = 2 + textBytesAt(records, start);
    let hash = this.#seed;
    for (let at = start; at < start + bytes; at += 1) {
      hash = Math.imul(hash ^ (records[at] ?? 0), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const mask = slots.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const entry = slots[slot] ?? 0;
      if (entry === 0) return slot;
      const keyAt = entry - 1 + offsetBytes;
      let same = 0;
      while (same < bytes && entries[keyAt + same] === records[start + same]) same += 1;
      if (same === bytes) return slot;
    }
  }
}
