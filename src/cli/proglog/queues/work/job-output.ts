/**
 * Handles the output of a job's program: it's kept as the result or the error, or passed on
 * to the worker's own output.
 *
 * Invariant: the memory is bounded, however much the program prints.
 */
import { StringDecoder } from "node:string_decoder";

import type { SharedOutput } from "./shared-output.ts";

type Chunks = AsyncIterable<Buffer>;

export const resultBytesMax = 16 * 2 ** 20;
/** How much of an attempt's standard error is passed on. */
const errorBytesMax = 2 ** 20;
/** Standard error never reaches this, so two programs can't wait for each other's lines. */
const lineBytesMax = 2 * errorBytesMax;
const tailLengthMax = 8192;
/** With the exit status, this fits into what a queue keeps of an error. */
const messageBytesMax = 900;
const newline = Buffer.from("\n");

/** @returns The output, or undefined as soon as it's too long. */
export async function keep(chunks: Chunks): Promise<Buffer | undefined> {
  const kept: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > resultBytesMax) return undefined;
    kept.push(chunk);
  }
  return Buffer.concat(kept);
}

/** Resolves when everything is written. @throws the signal's reason. */
export async function passBytes(
  chunks: Chunks,
  to: SharedOutput,
  signal: AbortSignal,
): Promise<void> {
  for await (const chunk of chunks) await to.write(chunk, signal);
}

/** Like `passBytes`, in whole lines. Other programs wait for a line that is too long to keep. */
export async function passLines(
  chunks: Chunks,
  to: SharedOutput,
  signal: AbortSignal,
): Promise<void> {
  let rest = Buffer.alloc(0);
  const line: { release?: (() => void) | undefined } = {};
  const write = async (bytes: Buffer): Promise<void> => {
    line.release ??= await to.line.acquire(signal);
    await to.write(bytes, signal);
    if (bytes.at(-1) !== newline[0]) return;
    line.release();
    line.release = undefined;
  };
  try {
    for await (const chunk of chunks) {
      const all = Buffer.concat([rest, chunk]);
      const end = all.lastIndexOf(newline) + 1 || (all.length > lineBytesMax ? all.length : 0);
      rest = all.subarray(end);
      if (end > 0) await write(all.subarray(0, end));
    }
    if (rest.length > 0 || line.release) await write(Buffer.concat([rest, newline]));
  } finally {
    if (line.release) void to.write(newline);
    line.release?.();
  }
}

/** The standard error of one attempt. */
export class ErrorText {
  #tail = "";

  /** Yields the start of the text, and keeps its end. */
  async *read(chunks: Chunks): AsyncGenerator<Buffer, void> {
    const decoder = new StringDecoder();
    let bytes = 0;
    for await (const chunk of chunks) {
      const text = decoder.write(chunk);
      this.#tail = (this.#tail + text).slice(-tailLengthMax);
      if (bytes > errorBytesMax) continue;
      bytes += Buffer.byteLength(text);
      yield Buffer.from(bytes > errorBytesMax ? `${text}\n(The rest is left out.)\n` : text);
    }
  }

  /** Lists show only an error's first line, but programs usually give the reason in their last. */
  messageAfter(status: string): string {
    const text = this.#tail.trim();
    if (text === "") return status;
    const lastLine = (text.split(/[\r\n]/).at(-1) ?? "").trim();
    const last = Buffer.from(lastLine).subarray(0, messageBytesMax);
    const all = Buffer.from(lastLine === text ? "" : text);
    const context = all.subarray(Math.max(0, all.length - messageBytesMax + last.length));
    const whole = (cut: Buffer): string => cut.toString().replace(/^\ufffd+|\ufffd$/g, "");
    return `${status}: ${whole(last)}\n${whole(context)}`.trim();
  }
}
