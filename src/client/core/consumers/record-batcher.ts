/**
 * Groups a consumer's records into the arrays that `batches()` yields. It reads one batch ahead.
 *
 * Invariant: the program learns of a position in the log, through progress, a callback or an error,
 * only after it has handled all earlier records. Otherwise, it could move a cursor past them.
 */
import { setDueTimer } from "../../../common/clock.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { isBytes } from "../../../common/realms.ts";

/** A batch ends with the record that brings it to this size. */
const batchBytesMax = 4 * 1024 * 1024;
/** How long a batch waits for the rest of a share's backlog, which is already on its way. */
const backlogMs = 100;

/** What a batcher needs to know if its consumer is one of a group. */
export interface BatchedShare {
  /** Where the log ended when the share was taken. */
  readonly backlogEnd: number;
  /** The batcher sets this. It makes the collected records due, and is false if there are none. */
  flush?: () => boolean;
}

interface BatcherOptions {
  readonly clock: Clock;
  readonly max: number;
  readonly waitMs: number;
  /** Ends the consumer, even if records have arrived. */
  readonly signal: AbortSignal;
  readonly onProgress: (offset: number) => void;
}

export class RecordBatcher<Item extends { readonly offset: number }> {
  readonly #options: BatcherOptions;
  readonly #backlogEnd: number;
  #batch: Item[] = [];
  #bytes = 0;
  /** True once the batch is ready to be yielded. */
  #isDue = false;
  #timer: Timer | undefined;
  /** How far the reader has got beyond the batch. */
  #progress: number | undefined;
  #end: { readonly error?: unknown } | undefined;
  #wakeProgram: (() => void) | undefined;
  /** The reader waits until the program has taken the batch, or has handled it. */
  #reader: { readonly until: "taken" | "handled"; readonly wake: () => void } | undefined;

  constructor(options: BatcherOptions, share?: BatchedShare) {
    this.#options = options;
    this.#backlogEnd = share?.backlogEnd ?? 0;
    if (share !== undefined) share.flush = () => this.#endBatch();
    options.signal.addEventListener("abort", () => this.#reader?.wake(), { once: true });
  }

  /** Reads until the records end, which they must when the signal aborts. Never rejects. */
  async fill(records: AsyncIterable<Item>): Promise<void> {
    try {
      for await (const record of records) {
        this.#progress = undefined;
        this.#bytes += sizeOf(record);
        const count = this.#batch.push(record);
        if (count === this.#options.max || this.#bytes >= batchBytesMax) await this.until("taken");
        else if (record.offset + 1 === this.#backlogEnd) this.#endLater(0);
        else if (count === 1)
          this.#endLater(record.offset < this.#backlogEnd ? backlogMs : this.#options.waitMs);
      }
      this.#end = {};
    } catch (error) {
      this.#end = { error };
    }
    this.#endBatch();
  }

  /** Notes that there is no further record before an offset. */
  pass(offset: number): void {
    this.#progress = offset;
    const firstOffset = this.#batch[0]?.offset ?? Infinity;
    if (firstOffset < this.#backlogEnd && offset >= this.#backlogEnd) this.#endLater(0);
    this.#wakeProgram?.();
  }

  /** Ends the batch, and waits for the program. @throws the signal's reason. */
  async until(until: "taken" | "handled"): Promise<void> {
    const { signal } = this.#options;
    this.#endBatch();
    if (!signal.aborted) await new Promise<void>((wake) => (this.#reader = { until, wake }));
    this.#reader = undefined;
    signal.throwIfAborted();
  }

  #endLater(waitMs: number): void {
    const { clock } = this.#options;
    const list = this.#batch;
    const end = (): void => {
      if (this.#batch === list) this.#endBatch();
    };
    if (waitMs === 0) clock.defer(end);
    else this.#timer = setDueTimer(clock, waitMs, end);
  }

  #endBatch(): boolean {
    this.#timer?.cancel();
    this.#isDue = this.#batch.length > 0;
    this.#wakeProgram?.();
    return this.#isDue;
  }

  /** Returns the next batch, or undefined at the end. @throws the consumer's error. */
  async take(): Promise<Item[] | undefined> {
    for (;;) {
      this.#options.signal.throwIfAborted();
      const list = this.#batch;
      if (this.#isDue) {
        this.#batch = [];
        this.#bytes = 0;
        this.#isDue = false;
        if (this.#reader?.until === "taken") this.#reader.wake();
        return list;
      }
      if (list.length === 0) {
        if (this.#progress !== undefined) this.#options.onProgress(this.#progress);
        this.#progress = undefined;
        if (this.#end !== undefined && "error" in this.#end) throw this.#end.error;
        if (this.#end !== undefined) return undefined;
        this.#reader?.wake();
      }
      await new Promise<void>((wake) => (this.#wakeProgram = wake));
    }
  }
}

/** Estimates the size in bytes of a record from either client. */
function sizeOf(record: object): number {
  const { value, message, key, headers } = record as Readonly<Record<string, unknown>>;
  // JSON can be nested too deeply for recursion.
  const left = [value ?? message, key, headers];
  let bytes = 0;
  while (left.length > 0) {
    const part = left.pop();
    if (typeof part === "string" || isBytes(part)) bytes += part.length;
    else {
      bytes += 4;
      for (const [name, inner] of Object.entries(part ?? {})) left.push(name, inner);
    }
  }
  return bytes;
}
