/**
 * The reading end of a program's standard output or standard error. The program's children may
 * keep it open after the program has ended.
 *
 * Invariant: the time that a slow reader takes never counts against the program.
 */
import type { Readable } from "node:stream";

import { nextTurn } from "../../../../common/callbacks.ts";
import { sleep } from "../../../../common/clock.ts";
import type { Clock } from "../../../../common/clock.ts";

const stepMs = 50;
/** Ends the wait for a child that prints without a pause. */
const lateBytesMax = 64 * 2 ** 20;

export class Pipe {
  readonly #stream: Readable;
  readonly #clock: Clock;
  #bytes = 0;
  #isEmpty = false;
  #isOver = false;
  #isCut = false;
  #onEnd: (() => void) | undefined;

  constructor(stream: Readable, clock: Clock) {
    this.#stream = stream;
    this.#clock = clock;
  }

  /** Call this once. The program waits while the caller does. */
  async *chunks(): AsyncGenerator<Buffer, void> {
    try {
      this.#isEmpty = true;
      for await (const chunk of this.#stream as AsyncIterable<Buffer>) {
        this.#bytes += chunk.length;
        this.#isEmpty = false;
        yield chunk;
        this.#isEmpty = true;
      }
    } catch (error) {
      if (!this.#isCut) throw error;
    } finally {
      this.#isOver = true;
      this.#onEnd?.();
    }
  }

  /** Waits until the pipe has ended, or has been empty for this long. @returns True at its end. */
  async drain(emptyMsMax: number, signal?: AbortSignal): Promise<boolean> {
    const bytesMax = this.#bytes + lateBytesMax;
    for (let emptyMs = 0; emptyMs < emptyMsMax && this.#bytes < bytesMax;) {
      if (this.#isOver || signal?.aborted === true) break;
      const before = this.#isEmpty;
      await new Promise<void>((done) => {
        this.#onEnd = done;
        void sleep(this.#clock, stepMs).then(done);
      });
      // In a busy worker, the timer can fire before the pipe is read.
      await nextTurn(this.#clock);
      if (before && this.#isEmpty) emptyMs += stepMs;
    }
    return this.#isOver;
  }

  close(): void {
    this.#isCut = true;
    this.#stream.destroy();
  }
}
