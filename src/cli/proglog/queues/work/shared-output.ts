/**
 * The worker's standard output and standard error, which its programs share.
 *
 * Invariant: one write at a time is in flight in each file. A full pipe takes only a part of a
 * write, so after `2>&1`, the other stream could otherwise get into the middle of a line.
 */
import { fstatSync } from "node:fs";

import { unlessAborted } from "../../../../common/abort.ts";
import { Semaphore } from "../../../../common/semaphore.ts";
import { escapeLines } from "../../../terminal-text.ts";
import type { ProglogContext } from "../../process-context.ts";

type Write = (chunk: Buffer, done: (error?: Error | null) => void) => unknown;

export class SharedOutput {
  /** A program holds this while it's in the middle of a line. */
  readonly line = newLock();
  readonly #file: Semaphore;
  readonly #write: (chunk: Buffer) => Promise<void>;

  /** @param onFailure Must abort the writers' signals, because a failed write never resolves. */
  constructor(file: Semaphore, write: Write, onFailure: (error: Error) => void) {
    this.#file = file;
    this.#write = async (chunk) =>
      new Promise((done) => write(chunk, (error) => (error ? onFailure(error) : done())));
  }

  get isBusy(): boolean {
    return !this.#file.hasPlace;
  }

  /** Resolves when the operating system has the bytes. @throws the signal's reason. */
  async write(chunk: Buffer, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    const writing = this.#file.run(signal, async () => this.#write(chunk));
    await (signal ? unlessAborted(writing, signal) : writing);
  }

  /** Resolves when all earlier writes have. */
  async written(): Promise<void> {
    await this.#file.run(undefined, async () => undefined);
  }
}

export type SharedOutputs = Readonly<Record<"stdout" | "stderr", SharedOutput>>;

/** @param onBroken Gets the error of a failed write. It must stop all jobs. */
export function sharedOutputsOf(
  { stdout, writeError, terminals }: ProglogContext,
  onBroken: (error: Error) => void,
): SharedOutputs {
  const failureIn = (name: string) => (cause: Error) =>
    onBroken(new Error(`Can't write to ${name}: ${cause.message}`, { cause }));
  const file = newLock();
  const toOutput: Write = (chunk, done) => stdout.write(chunk, done);
  const toErrors: Write = (chunk, done) =>
    writeError(terminals.stderr ? escapeLines(chunk.toString()) : chunk.toString(), done);
  return {
    stdout: new SharedOutput(file, toOutput, failureIn("standard output")),
    stderr: new SharedOutput(
      areOneFile() ? file : newLock(),
      toErrors,
      failureIn("standard error"),
    ),
  };
}

/** The worker's concurrency limits how many wait. */
function newLock(): Semaphore {
  return new Semaphore({ placesMax: 1, waitingMax: Infinity });
}

function areOneFile(): boolean {
  if (process.platform === "win32") return false;
  const [output, errors] = [fstatSync(1), fstatSync(2)];
  return output.dev === errors.dev && output.ino === errors.ino;
}
