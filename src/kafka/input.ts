/**
 * The incoming bytes of a connection. The socket is only read as far as somebody waits for bytes,
 * plus a little, so a client that sends faster than the node works is slowed down by TCP.
 */
import type { Duplex } from "node:stream";

/** The socket is paused when this many bytes wait. It must be read to see that it has closed. */
const aheadBytesMax = 16 * 1024;

interface Filling {
  readonly target: Buffer;
  filled: number;
  readonly done: (bytes: Buffer | undefined) => void;
}

export class Input {
  readonly #socket: Duplex;
  /** Bytes that have arrived, and that nobody has asked for yet. */
  #ahead: Buffer = Buffer.alloc(0);
  #filling: Filling | undefined;
  #hasEnded = false;

  constructor(socket: Duplex) {
    this.#socket = socket;
    socket.on("data", (chunk: Buffer) => {
      this.#ahead = this.#ahead.length === 0 ? chunk : Buffer.concat([this.#ahead, chunk]);
      this.#fill();
    });
    socket.resume();
  }

  /**
   * The next bytes in a buffer of their own, after a copy of `start`. One call at a time.
   *
   * @returns Undefined if the input ends first.
   */
  async read(length: number, start?: Buffer): Promise<Buffer | undefined> {
    return new Promise((done) => {
      const target = Buffer.allocUnsafe(length);
      this.#filling = { target, filled: start?.copy(target) ?? 0, done };
      this.#fill();
    });
  }

  /** How much of the current read has arrived. */
  get filledBytes(): number {
    return this.#filling?.filled ?? 0;
  }

  /** No more bytes will come. Those that have arrived can still be read. */
  end(): void {
    this.#hasEnded = true;
    this.#fill();
  }

  #fill(): void {
    const filling = this.#filling;
    if (filling !== undefined) {
      const count = this.#ahead.copy(filling.target, filling.filled);
      this.#ahead = this.#ahead.subarray(count);
      filling.filled += count;
      const isFull = filling.filled === filling.target.length;
      if (isFull || this.#hasEnded) {
        this.#filling = undefined;
        filling.done(isFull ? filling.target : undefined);
      }
    }
    if (this.#ahead.length >= aheadBytesMax) this.#socket.pause();
    else if (this.#socket.isPaused()) this.#socket.resume();
  }
}
