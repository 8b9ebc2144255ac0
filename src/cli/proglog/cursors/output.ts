/**
 * Prints the records of `consume --cursor`, and moves the cursor past them. Several records share
 * one write and one commit.
 *
 * Invariant: a record is committed only after its write has succeeded.
 */
import type { CursorRecord } from "../../../client/grpc/cursors/cursor-record.ts";
import { isTransient } from "../../../client/core/calls/worker-calls.ts";
import { sleep } from "../../../common/clock.ts";
import type { Clock } from "../../../common/clock.ts";
import type { Output } from "../output.ts";

/** A consumer checks its claim only between batches. */
export const cursorBatchMax = 256;
/**
 * A pipe takes a write of this size whole or not at all (Linux's PIPE_BUF). So even if the command
 * gives up on a slow reader, that reader has got exactly the committed records. Only a larger
 * record, which is written alone, can arrive in part.
 */
const writeBytesMax = 4096;
const retryMs = 200;

export class CursorOutput {
  readonly #output: Output;
  readonly #bytesOf: (record: CursorRecord) => Buffer;
  readonly #retryClock: Clock | undefined;
  #committed: Promise<void> = Promise.resolve();
  #last: CursorRecord | undefined;

  /** @param retryClock If given, the last commit is retried until the signal aborts. */
  constructor(output: Output, bytesOf: (record: CursorRecord) => Buffer, retryClock?: Clock) {
    this.#retryClock = retryClock;
    this.#output = output;
    this.#bytesOf = bytesOf;
  }

  /** The last commit. It includes all earlier ones, so only its error counts. */
  get committed(): Promise<void> {
    return this.#committed;
  }

  /** @throws the signal's reason, or that of `Output.gone`. */
  async print(batch: readonly CursorRecord[], signal: AbortSignal): Promise<void> {
    for (const { bytes, last } of this.#writesOf(batch)) {
      signal.throwIfAborted();
      await this.#output.put(bytes);
      await this.#output.flush();
      this.#output.gone.throwIfAborted();
      this.#committed = this.#commit(last, signal);
      this.#committed.catch(() => undefined);
    }
  }

  /** On a quiet log, no later commit would make up for one that has failed in an outage. */
  async #commit(record: CursorRecord, signal: AbortSignal): Promise<void> {
    this.#last = record;
    for (const clock = this.#retryClock; ;) {
      try {
        await record.commit();
        return;
      } catch (error) {
        if (clock === undefined || !isTransient(error) || signal.aborted || this.#last !== record)
          throw error;
        await sleep(clock, retryMs);
      }
    }
  }

  *#writesOf(batch: readonly CursorRecord[]): Generator<{ bytes: Buffer; last: CursorRecord }> {
    let parts: Buffer[] = [];
    let size = 0;
    let last: CursorRecord | undefined;
    for (const record of batch) {
      const part = this.#bytesOf(record);
      if (last !== undefined && size + part.length > writeBytesMax) {
        yield { bytes: Buffer.concat(parts), last };
        parts = [];
        size = 0;
      }
      parts.push(part);
      size += part.length;
      last = record;
    }
    if (last !== undefined) yield { bytes: Buffer.concat(parts), last };
  }
}
