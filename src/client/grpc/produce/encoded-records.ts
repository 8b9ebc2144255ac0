/**
 * Encodes the records of calls one after the other in large buffers. So an append that combines
 * thousands of calls doesn't have to copy their records again.
 */
import { present } from "../../../common/assert.ts";
import { checkEncodable, writeRecord } from "../../../common/record.ts";
import type { NewContent } from "../../../common/record.ts";
import type { Encoder } from "../../core/appends/backlog.ts";

/** Largest buffer, unless the records of a single call are larger. */
const bufferBytesMax = 256 * 1024;
const none = Buffer.alloc(0);
const noContents: readonly NewContent[] = [];

/** Where the records of a call are once they are encoded. */
export interface Encoded {
  /** Size of the encoded records. */
  readonly size: number;
  /** The records, until they are encoded. */
  contents: readonly NewContent[];
  buffer: Buffer | undefined;
  start: number;
}

export class EncodedRecords implements Encoder<Encoded> {
  #buffer: Buffer = none;
  #used = 0;
  /**
   * The bytes encoded recently, which decide the size of the next buffer. Each call of `rest`
   * halves this count.
   */
  #recent = 0;

  check({ contents }: Encoded): void {
    for (const content of contents) checkEncodable(content);
  }

  areApart(one: Encoded, other: Encoded): boolean {
    return one.buffer !== other.buffer;
  }

  /** @throws ProglogError `invalid-request` if a key or header is longer than 65 535 bytes. */
  encode(place: Encoded): void {
    if (this.#buffer.length - this.#used < place.size) {
      const bytes = Math.min(bufferBytesMax, this.#recent);
      this.#buffer = Buffer.allocUnsafe(Math.max(place.size, bytes));
      this.#used = 0;
    }
    let at = this.#used;
    for (const content of place.contents) at = writeRecord(content, this.#buffer, at);
    place.contents = noContents;
    place.buffer = this.#buffer;
    place.start = this.#used;
    this.#used = at;
    this.#recent += place.size;
  }

  /** Called when no records are waiting to be sent. Drops the buffer, to free its memory. */
  rest(): void {
    // The next buffer is about as large as what was just needed.
    this.#recent = Math.min(bufferBytesMax, this.#recent / 2);
    this.#buffer = none;
    this.#used = 0;
  }
}

/** Returns the records of several calls in one buffer. Copies them only if they aren't adjacent. */
export function joinRecords(places: readonly Encoded[]): Buffer {
  const runs: Buffer[] = [];
  let buffer: Buffer = none;
  let [start, end] = [0, 0];
  for (const place of places) {
    if (place.buffer !== buffer || place.start !== end) {
      if (end > start) runs.push(buffer.subarray(start, end));
      buffer = present(place.buffer, "the records of a call in an append are encoded");
      start = place.start;
      end = start;
    }
    end += place.size;
  }
  const last = buffer.subarray(start, end);
  return runs.length === 0 ? last : Buffer.concat([...runs, last]);
}
