/**
 * Writes to standard output, with buffering and back-pressure.
 *
 * A slow reader makes `put` wait. If the reader goes away, as `head` does, that isn't an error:
 * `gone` aborts, and later output is dropped. Once the command has been asked to stop, a reader
 * that reads nothing for a second counts as gone too. Invariant: at most one write is in flight,
 * and at most about `gatheredBytesMax` bytes plus one chunk are queued behind it.
 */
import type { Writable } from "node:stream";

import type { Clock, Timer } from "../../common/clock.ts";

const gatheredBytesMax = 64 * 1024;
/** How long one write may take once the command has been asked to stop. */
const lastMsMax = 1000;

export class Output {
  readonly #stream: Writable;
  readonly #clock: Clock;
  readonly #gone = new AbortController();
  #gathered: Buffer[] = [];
  #bytes = 0;
  #isDue = false;
  #writing: Promise<void> | undefined;
  /** Stops waiting for the write that is in flight. */
  #leave: (() => void) | undefined;
  #isStopping = false;
  #late: Timer | undefined;
  #failure: Error | undefined;

  constructor(stream: Writable, clock: Clock) {
    this.#stream = stream;
    this.#clock = clock;
    stream.on("error", (error: NodeJS.ErrnoException) => this.#lose(error));
  }

  /** Aborts when the reader has gone away. */
  get gone(): AbortSignal {
    return this.#gone.signal;
  }

  /** The error that ended the output; undefined if only the reader has gone away. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Writes bytes, and resolves when there is room for more. */
  async put(chunk: Buffer): Promise<void> {
    if (this.gone.aborted) return;
    this.#gathered.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes >= gatheredBytesMax) {
      await this.flush();
    } else if (!this.#isDue) {
      this.#isDue = true;
      this.#clock.defer(() => {
        this.#isDue = false;
        void this.flush();
      });
    }
  }

  /** Writes a line, and resolves when there is room for more. */
  async line(text: string): Promise<void> {
    await this.put(Buffer.from(`${text}\n`));
  }

  /** Resolves when everything so far is written, or the reader has gone away. */
  async flush(): Promise<void> {
    // Return early if there is nothing to write. Otherwise `#drain` would end before its promise is
    // assigned to `#writing`, and nothing would ever clear `#writing`.
    if (this.#writing === undefined && this.#gathered.length === 0) return;
    this.#writing ??= this.#drain();
    await this.#writing;
  }

  /** Limits each write to one second, because the command has been asked to stop. */
  stop(): void {
    this.#isStopping = true;
    if (this.#leave !== undefined) this.#limit();
  }

  #limit(): void {
    const stalled = Object.assign(new Error("The reader has stopped reading."), { code: "EPIPE" });
    this.#late = this.#clock.setTimer(lastMsMax, () => this.#lose(stalled));
  }

  async #drain(): Promise<void> {
    while (this.#gathered.length > 0) {
      const chunk = Buffer.concat(this.#gathered);
      this.#gathered = [];
      this.#bytes = 0;
      await new Promise<void>((resolve) => {
        this.#leave = resolve;
        if (this.#isStopping) this.#limit();
        this.#stream.write(chunk, (error) => {
          if (error != null) this.#lose(error);
          resolve();
        });
      });
      this.#leave = undefined;
      this.#late?.cancel();
    }
    this.#writing = undefined;
  }

  #lose(error: NodeJS.ErrnoException): void {
    this.#gathered = [];
    this.#bytes = 0;
    this.#leave?.();
    if (this.gone.aborted) return;
    if (error.code !== "EPIPE") this.#failure = error;
    this.#gone.abort(error);
  }
}
