/**
 * Reads a stream of bytes in pieces of any size.
 *
 * Invariant: it holds at most one piece and one chunk of the stream in memory.
 */
export class ByteQueue {
  readonly #chunks: AsyncIterator<Buffer>;
  #held: Buffer = Buffer.alloc(0);

  constructor(source: AsyncIterable<Buffer>) {
    this.#chunks = source[Symbol.asyncIterator]();
  }

  /** The next bytes, which stay in the queue. They are fewer only at the end of the stream. */
  async peek(bytes: number): Promise<Buffer> {
    if (this.#held.length < bytes) await this.#fill(bytes);
    return this.#held.subarray(0, bytes);
  }

  /** Drops bytes that `peek` has returned. */
  skip(bytes: number): void {
    this.#held = this.#held.subarray(bytes);
  }

  async #fill(bytes: number): Promise<void> {
    const pieces = [this.#held];
    for (let length = this.#held.length; length < bytes;) {
      const next = await this.#chunks.next();
      if (next.done === true) break;
      pieces.push(next.value);
      length += next.value.length;
    }
    this.#held = Buffer.concat(pieces);
  }
}
