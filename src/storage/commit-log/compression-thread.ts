/**
 * Compresses blocks in a worker thread (ADR-0050). In Node's pool, each block needs two zlib
 * streams, and these cost the main thread more than appending the block did.
 *
 * The thread starts on demand, and ends when idle. If it fails in any way, the pool does its work.
 *
 * Invariant: the thread has one request at a time, which bounds its memory.
 */
import type { Worker } from "node:worker_threads";

import type { Clock, Timer } from "../../common/clock.ts";
import { startHelperThread } from "../helper-thread.ts";
import { brotliOptionsFor, compressInPool } from "./compressed-file.ts";
import type { CompressBlocks } from "./compressed-file.ts";

const idleMs = 10_000;
/** A request takes milliseconds, but an overloaded machine must not look like a failure. */
const answerMsMax = 30_000;
/** How long the pool does the work after a failure. Its cause, such as EMFILE, may pass. */
const fallbackMs = 60_000;

/** Both messages have the blocks in one buffer, which moves between the threads without a copy. */
const program = `
  const { brotliCompressSync, brotliDecompressSync } = process.getBuiltinModule("zlib");
  const { parentPort } = process.getBuiltinModule("worker_threads");
  parentPort.on("message", ({ bytes, blocks }) => {
    let from = 0;
    const all = blocks.map(({ size, options }) => {
      const plain = bytes.subarray(from, (from += size));
      const stored = brotliCompressSync(plain, options);
      const again = brotliDecompressSync(stored, { chunkSize: options.chunkSize });
      if (again.equals(plain)) return stored;
      throw new Error("a compressed block gives other bytes back");
    });
    const joined = new Uint8Array(Buffer.concat(all));
    const sizes = all.map(({ length }) => length);
    parentPort.postMessage({ bytes: joined, sizes }, [joined.buffer]);
  });`;

interface Answer {
  readonly bytes: Uint8Array;
  readonly sizes: readonly number[];
}

export class CompressionThread {
  readonly #clock: Clock;
  readonly #start: typeof startHelperThread;
  #thread: Worker | undefined;
  /** Resolves when all requests so far have ended. */
  #queue: Promise<unknown> = Promise.resolve();
  /** Ends the thread if it stays idle, or if its answer is overdue. */
  #timer: Timer | undefined;
  #onAnswer: ((answer: Answer | undefined) => void) | undefined;
  #fallbackUntilMs = -Infinity;

  constructor(clock: Clock, start = startHelperThread) {
    this.#clock = clock;
    this.#start = start;
  }

  readonly compress: CompressBlocks = async (blocks) => {
    const asking = this.#queue.then(async () => this.#ask(blocks));
    this.#queue = asking.then(() => undefined);
    const answer = await asking;
    return answer === undefined ? compressInPool(blocks) : blocksIn(answer);
  };

  /** @returns Undefined if the thread has failed. Never rejects. */
  async #ask(blocks: readonly Buffer[]): Promise<Answer | undefined> {
    if (this.#clock.now() < this.#fallbackUntilMs) return undefined;
    const answer = await new Promise<Answer | undefined>((resolve) => {
      this.#onAnswer = resolve;
      this.#endAfter(answerMsMax);
      this.#send(blocks);
    }).catch(() => undefined);
    this.#onAnswer = undefined;
    this.#thread?.unref();
    this.#endAfter(idleMs);
    if (answer === undefined) this.#fallbackUntilMs = this.#clock.now() + fallbackMs;
    return answer;
  }

  #send(plain: readonly Buffer[]): void {
    const thread = (this.#thread ??= this.#launch());
    const bytes = Buffer.allocUnsafeSlow(plain.reduce((sum, { length }) => sum + length, 0));
    let at = 0;
    for (const block of plain) at += block.copy(bytes, at);
    const blocks = plain.map(({ length }) => ({ size: length, options: brotliOptionsFor(length) }));
    thread.ref();
    thread.postMessage({ bytes, blocks }, [bytes.buffer]);
  }

  #launch(): Worker {
    // A small young generation is collected often, so that few dead buffers pile up.
    const thread = this.#start(program, { resourceLimits: { maxYoungGenerationSizeMb: 1 } });
    const onEnd = (): void => {
      if (this.#thread === thread) this.#end();
    };
    thread.on("error", onEnd);
    thread.on("exit", onEnd);
    thread.on("message", (answer: Answer) => {
      // The late answer of an ended thread has the blocks of another request.
      if (this.#thread === thread) this.#onAnswer?.(answer);
    });
    return thread;
  }

  #endAfter(delayMs: number): void {
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(delayMs, () => this.#end());
    this.#timer.unref?.();
  }

  #end(): void {
    void this.#thread?.terminate();
    this.#thread = undefined;
    this.#onAnswer?.(undefined);
  }
}

function blocksIn({ bytes, sizes }: Answer): Buffer[] {
  const joined = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  let at = 0;
  return sizes.map((size) => joined.subarray(at, (at += size)));
}
