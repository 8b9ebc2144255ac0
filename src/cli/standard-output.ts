/**
 * Standard output that never loses bytes silently, and never lets a record control a terminal.
 *
 * If standard output is a file, Node.js ignores a write that stores only some of its bytes, as on a
 * disk that becomes full. A command would then end with 0 and leave a file that is cut short.
 */
import { fstatSync, fsyncSync, writeFileSync } from "node:fs";
import { Writable } from "node:stream";
import { StringDecoder } from "node:string_decoder";

import { escapeLines } from "./terminal-text.ts";

export interface StandardOutput {
  readonly stdout: Writable;
  /** Makes what was written durable. Missing unless standard output is a file. */
  readonly syncStdout?: () => void;
}

function isFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    // On Windows, a handle that may only append can't be examined.
    return false;
  }
}

/** Escapes control characters, and replaces bytes that aren't UTF-8. */
export function guardedTerminal(terminal: Writable): Writable {
  const decoder = new StringDecoder();
  const guarded = new Writable({
    write(chunk: Buffer, _encoding, done) {
      terminal.write(escapeLines(decoder.write(chunk)), done);
    },
  });
  return Object.assign(guarded, { isTTY: true });
}

/** The standard output of this process. */
export function standardOutput(): StandardOutput {
  if (process.stdout.isTTY) return { stdout: guardedTerminal(process.stdout) };
  if (!isFile(1)) return { stdout: process.stdout };
  const stdout = new Writable({
    write(chunk: Buffer, _encoding, done) {
      try {
        // This function repeats a short write, which then fails with the reason.
        writeFileSync(1, chunk);
      } catch (error) {
        done(error as Error);
        return;
      }
      done();
    },
  });
  return { stdout, syncStdout: () => fsyncSync(1) };
}
