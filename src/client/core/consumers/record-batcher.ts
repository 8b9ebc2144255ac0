/**
 * Gathers the records of a loop into the lists of `batches()`. It reads one list ahead.
 *
 * Invariant: the program hears of a place in the log, by progress, a callback or an error, only
 * after it has handled all earlier records. Otherwise, it could move a cursor past them.
 */
import type { Clock, Timer } from "../../../common/clock.js";

/** A list ends with the record that brings it to this size. */
const listBytesMax = 4 * 1024 * 1024;

interface BatcherOptions {
  readonly clock: Clock;
  readonly max: number;
  readonly waitMs: number;
  /** Ends the loop, even if records have arrived. */
  readonly signal: AbortSignal;
  readonly onProgress: (offset: number) => void;
}

export class RecordBatcher<Item extends object> {
  readonly #terms: BatcherOptions;
  #list: Item[] = [];
  #bytes = 0;
  /** True once the list waits for no further record. */
  #isDue = false;
  #timer: Timer | undefined;
  /** How far the reader has got beyond the list. */
  #progress: number | undefined;
  #end: { readonly error?: unknown } | undefined;
  #wakeProgram: (() => void) | undefined;
  /** The reader waits until the program has taken the list, or has handled it. */
  #reader: { readonly until: "taken" | "handled"; readonly wake: () => void } | undefined;

  constructor(terms: BatcherOptions) {
    this.#terms = terms;
    terms.signal.addEventListener("abort", () => this.#reader?.wake(), { once: true });
  }

  /** Reads until the records end, which they must when the signal aborts. Never rejects. */
  async fill(records: AsyncIterable<Item>): Promise<void> {
    try {
      for await (const record of records) {
        this.#progress = undefined;
        this.#bytes += sizeOf(record);
        const count = this.#list.push(record);
        if (count === this.#terms.max || this.#bytes >= listBytesMax) await this.until("taken");
        else if (count === 1) this.#endLater();
      }
      this.#end = {};
    } catch (error) {
      this.#end = { error };
    }
    this.#endList();
  }

  /** Notes that there is no further record before an offset. */
  pass(offset: number): void {
    this.#progress = offset;
    this.#wakeProgram?.();
  }

  /** Ends the list, and waits for the program. @throws the signal's reason. */
  async until(until: "taken" | "handled"): Promise<void> {
    const { signal } = this.#terms;
    this.#endList();
    if (!signal.aborted) await new Promise<void>((wake) => (this.#reader = { until, wake }));
    this.#reader = undefined;
    signal.throwIfAborted();
  }

  #endLater(): void {
    const { clock, waitMs } = this.#terms;
    const list = this.#list;
    const end = (): void => {
      if (this.#list === list) this.#endList();
    };
    if (waitMs === 0) clock.defer(end);
    else this.#timer = clock.setTimer(waitMs, end);
  }

  #endList(): void {
    this.#timer?.cancel();
    this.#isDue = this.#list.length > 0;
    this.#wakeProgram?.();
  }

  /** Returns the next list, or undefined at the end. @throws the loop's error. */
  async take(): Promise<Item[] | undefined> {
    for (;;) {
      this.#terms.signal.throwIfAborted();
      const list = this.#list;
      if (this.#isDue) {
        this.#list = [];
        this.#bytes = 0;
        this.#isDue = false;
        if (this.#reader?.until === "taken") this.#reader.wake();
        return list;
      }
      if (list.length === 0) {
        if (this.#progress !== undefined) this.#terms.onProgress(this.#progress);
        this.#progress = undefined;
        if (this.#end !== undefined && "error" in this.#end) throw this.#end.error;
        if (this.#end !== undefined) return undefined;
        this.#reader?.wake();
      }
      await new Promise<void>((wake) => (this.#wakeProgram = wake));
    }
  }
}

/** Roughly the bytes of a record of either client. */
function sizeOf(record: object): number {
  const { value, message, key, headers } = record as Readonly<Record<string, unknown>>;
  // JSON can be nested too deeply for recursion.
  const left = [value ?? message, key, headers];
  let bytes = 0;
  while (left.length > 0) {
    const part = left.pop();
    if (typeof part === "string" || part instanceof Uint8Array) bytes += part.length;
    else {
      bytes += 4;
      for (const [name, inner] of Object.entries(part ?? {})) left.push(name, inner);
    }
  }
  return bytes;
}
