/**
 * The newest record of each key of a log, in memory, kept current by a loop that follows the log.
 *
 * Invariant: a table never serves old records without a word. Once its loop has failed, reading the
 * table throws the loop's error.
 */
import { callSafely, Listeners, nextTurn, printError } from "../../../common/callbacks.js";
import type { Clock } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import type { CallOptions } from "../calls.js";
import { invalid, isClosing } from "../errors.js";
import { refuseUnknownOptions } from "../options/known-options.js";
import { onAbort } from "../on-abort.js";
import { checkOffset } from "../options/read-options.js";
import type { ConsumeOptions } from "../options/read-options.js";
import type { Deadline } from "../retries.js";

/** Options of `table`. `signal` and `timeoutMs` limit only the first read of the log. */
export interface TableOptions extends CallOptions {
  /** Only keys that start with this. The log must then keep an index by key. */
  readonly keyPrefix?: string | undefined;
  /**
   * Gets the error that has stopped the table, that of each new value that is invalid, and those of
   * listeners. Without this option, the errors of listeners are printed.
   */
  readonly onError?: ((error: unknown) => unknown) | undefined;
}

/** The fields of a record that a table needs. */
export interface Keyed {
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: string | undefined;
}

export interface TableParts<Row> {
  /** Creates the log if that is allowed, and says where it ends. */
  readonly endOffset: (options: CallOptions) => Promise<number>;
  /** @param onProgress Hears that no further record before an offset has the table's prefix. */
  readonly consume: (
    options: ConsumeOptions,
    onProgress?: (offset: number) => void,
  ) => AsyncGenerator<Keyed, void, undefined>;
  /** Runs a call that the program awaits. */
  readonly run: (options: CallOptions, steps: (limits: Deadline) => Promise<void>) => Promise<void>;
  /**
   * Returns a function that gives the record to the program, or undefined if the record removes its
   * key. The function throws if the value is invalid.
   */
  readonly rowOf: (record: never) => (() => Row) | undefined;
  readonly clock: Clock;
}

/**
 * How long listeners may run before timers and I/O get a turn. Waits for records don't count, so
 * that the records of a batch usually appear in the table together.
 */
const busyMsMax = 20;

/** The newest record of each key, kept current. `await log.table()` returns one. */
export class Table<Row> {
  readonly #parts: TableParts<Row>;
  readonly #rows = new Map<string, () => Row>();
  readonly #listeners = new Listeners<[key: string, record: Row | undefined]>((error) => {
    if (this.#onError === undefined) printError("a table's listener", error);
    else this.#report(error);
  });
  readonly #closing = new AbortController();
  #onError: TableOptions["onError"];
  #following: Promise<void> | undefined;
  /** The table has applied every record below this offset. */
  #next = 0;
  #hasEnded = false;
  /** The calls of `waitFor`. Each is called when the table gets further, or ends. */
  readonly #waiting = new Set<() => void>();
  #failure: { readonly error: unknown } | undefined;

  private constructor(parts: TableParts<Row>) {
    this.#parts = parts;
  }

  /** Resolves when the table has every record that was acknowledged before the call. */
  static async open<Row>(parts: TableParts<Row>, options: TableOptions): Promise<Table<Row>> {
    refuseUnknownOptions(options, ["keyPrefix", "onError", "signal", "timeoutMs"]);
    const { keyPrefix, onError, ...limits } = options;
    if (onError !== undefined) checkFunction(onError, "Option onError");
    const table = new Table(parts);
    let from = await parts.endOffset(limits);
    for await (const record of parts.consume({ keyPrefix, ...limits })) {
      table.#take(record);
      from = Math.max(from, record.offset + 1);
    }
    table.#next = from;
    table.#onError = onError;
    table.#following = table.#follow({ keyPrefix, from, follow: true });
    return table;
  }

  /** Number of keys. @throws the error that has stopped the table. */
  get size(): number {
    return this.#current.size;
  }

  /**
   * Returns the newest record of a key, or undefined.
   *
   * @throws ProglogError `invalid-value` if that record doesn't fit the log's schema; the error
   *   that has stopped the table.
   */
  get(key: string): Row | undefined {
    return this.#current.get(key)?.();
  }

  /** Yields each key with its newest record. @throws the errors of `get`. */
  *entries(): IterableIterator<[string, Row]> {
    for (const [key, row] of this.#current) yield [key, row()];
  }

  /**
   * Calls a function after each change, with the key and its new record, or with undefined if the
   * key was removed. If the function throws or rejects, the table goes on.
   *
   * @returns A function that removes the listener.
   */
  onChange(listener: (key: string, record: Row | undefined) => unknown): () => void {
    checkFunction(listener, "A listener");
    return this.#listeners.add(listener);
  }

  /**
   * Resolves once the table has applied the record at this offset, such as that of a receipt.
   *
   * @throws ProglogError `unavailable` after `timeoutMs`, or if the table is closed first; the
   *   error that has stopped the table; the signal's reason.
   */
  async waitFor(offset: number, options: CallOptions = {}): Promise<void> {
    checkOffset(offset);
    const { clock, run } = this.#parts;
    await run(options, async ({ signal, deadlineMs }) => {
      await new Promise<void>((resolve) => {
        const end = (): void => {
          this.#waiting.delete(look);
          timer.cancel();
          forget();
          resolve();
        };
        const look = (): void => {
          if (offset < this.#next || this.#hasEnded) end();
        };
        const timer = clock.setTimer(deadlineMs - clock.now(), end);
        const forget = onAbort(signal, end);
        this.#waiting.add(look);
        look();
      });
      signal.throwIfAborted();
    });
    if (this.#failure !== undefined) throw this.#failure.error;
    if (offset < this.#next) return;
    const why = this.#hasEnded ? "The table is closed" : "The time is over";
    const detail = `${why}, and the table hasn't reached offset ${offset}.`;
    throw new ProglogError("unavailable", detail, { outcome: null });
  }

  #reach(next: number): void {
    this.#next = Math.max(this.#next, next);
    if (this.#waiting.size > 0) for (const look of this.#waiting) look();
  }

  /** Stops following the log. The table keeps its records. Closing the client does the same. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#following;
  }

  get #current(): ReadonlyMap<string, () => Row> {
    if (this.#failure !== undefined) throw this.#failure.error;
    return this.#rows;
  }

  async #follow(range: ConsumeOptions): Promise<void> {
    const { signal } = this.#closing;
    const { clock } = this.#parts;
    let busyMs = 0;
    try {
      for await (const record of this.#parts.consume({ ...range, signal }, (next) =>
        this.#reach(next),
      )) {
        const startMs = clock.now();
        this.#take(record);
        this.#reach(record.offset + 1);
        busyMs += clock.now() - startMs;
        if (busyMs < busyMsMax) continue;
        busyMs = 0;
        await nextTurn(clock);
      }
    } catch (error) {
      if (signal.aborted || isClosing(error)) return;
      this.#failure = { error };
      this.#report(error);
    } finally {
      this.#hasEnded = true;
      this.#reach(0);
    }
  }

  #take(record: Keyed): void {
    const { key } = record;
    if (key === undefined) return;
    // The records and `rowOf` come from one transport, and only it knows their type.
    const row = this.#parts.rowOf(record as never);
    if (row !== undefined) this.#rows.set(key, row);
    else if (!this.#rows.delete(key)) return;
    // An invalid value doesn't matter if a later record replaces it before the table is open.
    if (this.#following === undefined) return;
    try {
      this.#listeners.tell(key, row?.());
    } catch (error) {
      this.#report(error);
    }
  }

  #report(error: unknown): void {
    callSafely(
      () => this.#onError?.(error),
      (thrown) => printError("a table's onError", thrown),
    );
  }
}

function checkFunction(given: unknown, what: string): void {
  if (typeof given !== "function") throw invalid(`${what} must be a function.`);
}
