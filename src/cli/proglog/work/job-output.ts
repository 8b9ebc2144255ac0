/**
 * What happens to the output of a job's program: it's kept as the result or the error, or passed on
 * to the worker's own output.
 *
 * Invariant: the memory is bounded, however much the program prints.
 */
import { StringDecoder } from "node:string_decoder";

import { harmlessLines } from "../../terminal-text.js";
import type { Session } from "../command.js";
import type { ProcessGroup } from "./process-group.js";

export const resultBytesMax = 16 * 2 ** 20;
/** With the exit code, this fits into what a queue keeps of an error. */
const tailBytesMax = 900;
/** For output that can't wait for a slow reader. */
const unpacedBytesMax = 2 ** 20;

/** @returns A function that gives the output, or undefined if it was too long. */
export function keepOutput(group: ProcessGroup): () => Buffer | undefined {
  const chunks: Buffer[] = [];
  let bytes = 0;
  group.stdout.on("data", (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes <= resultBytesMax) chunks.push(chunk);
    else void group.stop();
  });
  return () => (bytes <= resultBytesMax ? Buffer.concat(chunks) : undefined);
}

/** A slow reader slows the program down. Once that has ended, its pipe is emptied at once. */
export function passOutput({ child, stdout }: ProcessGroup, { output }: Session): void {
  let lateBytes = 0;
  child.once("exit", () => stdout.resume());
  stdout.on("data", (chunk: Buffer) => {
    if ((child.exitCode ?? child.signalCode) === null) stdout.pause();
    else lateBytes += chunk.length;
    if (lateBytes <= unpacedBytesMax) void output.put(chunk).then(() => stdout.resume());
  });
}

/** Passes on the start of standard error. @returns A function that gives its end. */
export function passErrors({ stderr }: ProcessGroup, { surroundings }: Session): () => string {
  const decoder = new StringDecoder();
  let tail = Buffer.alloc(0);
  let bytes = 0;
  stderr.on("data", (chunk: Buffer) => {
    // Decoding comes first, because it makes invalid bytes longer.
    const text = decoder.write(chunk);
    tail = Buffer.concat([tail, Buffer.from(text.slice(-tailBytesMax))]).subarray(-tailBytesMax);
    if (bytes > unpacedBytesMax) return;
    bytes += chunk.length;
    surroundings.writeError(surroundings.terminals.stderr ? harmlessLines(text) : text);
    if (bytes > unpacedBytesMax) surroundings.writeError("\n(The rest is left out.)\n");
  });
  return () =>
    tail
      .toString()
      .replace(/^\ufffd+/, "")
      .trim();
}
