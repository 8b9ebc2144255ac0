/**
 * What a log offers in both clients: reads, loops, the streams of keys, and cursors. Each client
 * adds its own appends, and a `RecordTransport` that gets the records.
 *
 * Invariant: each request names the log, or the cursor, by its id. So even a request that arrives
 * late never reaches a later log with the same name, and never deletes a later cursor.
 */
import type { KeyMatch } from "../../common/api/keys.js";
import type { CursorDescription } from "../../common/api/log-description.js";
import type { CallOptions, Calls } from "./calls.js";
import { leavable } from "./cancellable-loop.js";
import type { Ready } from "./cancellable-loop.js";
import { CursorLoop } from "./cursors/cursor-loop.js";
import { beforeChange } from "./errors.js";
import { KeyTurns } from "./key-lock.js";
import { matchOf } from "./key-options.js";
import { KeyStream } from "./key-stream.js";
import type { KeyAppends, KeyTerms } from "./key-stream.js";
import type { LogLookup } from "./log-lookup.js";
import { checkConsume, checkCursorName, checkOffset, checkRead, startOf } from "./read-options.js";
import type { Consistency, ConsumeOptions, From, ReadOptions } from "./read-options.js";
import type { Deadline } from "./retries.js";
import { WaitLimit } from "./wait-limit.js";

/** Options of `setCursor`. */
export interface SetCursorOptions extends CallOptions {
  /** True: also move the cursor backwards. By default, a lower offset changes nothing. */
  readonly reset?: boolean | undefined;
}

/** The records to read. `signal` aborts when the caller's signal does, or at the time limit. */
export interface Range extends Deadline {
  readonly from: From;
  /** True: wait for new records at the end of the log. */
  readonly follow: boolean;
  /** Only these records. */
  readonly match?: KeyMatch | undefined;
  readonly consistency: Consistency;
  readonly limit: WaitLimit;
}

/** Gets the records of one log, which has been looked up. */
export interface RecordTransport<Item, Value, Terms extends KeyTerms> extends KeyAppends<
  Value,
  Terms
> {
  /** The first part of a reader's name in a claim. */
  readonly reader: string;
  read(offset: number, consistency: Consistency, limits: Deadline): Promise<Item>;
  /**
   * Yields the records in groups, each of which ends early if the signal aborts. A number says that
   * no further record before this offset matches.
   *
   * @param loop The loop that the records belong to, if it has a cursor.
   */
  records(range: Range, loop?: CursorLoop): AsyncIterable<Generator<Item, void> | number>;
  /** Like `attend`, for each loop over records. */
  readonly attendLoop?: ((loop: Loop<Item>, options: ConsumeOptions) => Loop<Item>) | undefined;
}

type Loop<Item> = AsyncGenerator<Item, void, undefined>;

/** A log, without its appends. `CursorItem` is a record from a loop with a cursor. */
export class LogBase<
  Item extends { readonly offset: number },
  CursorItem extends Item,
  Value,
  Terms extends KeyTerms,
> {
  readonly #log: LogLookup;
  readonly #calls: Calls;
  readonly #transport: RecordTransport<Item, Value, Terms>;
  readonly #turns: KeyTurns;

  constructor(log: LogLookup, transport: RecordTransport<Item, Value, Terms>) {
    this.#log = log;
    this.#calls = log.calls;
    this.#transport = transport;
    this.#turns = new KeyTurns(log.calls.parts.clock);
  }

  /**
   * Reads the record at an offset, from any node.
   *
   * @throws ProglogError `offset-out-of-range` if there is no such record yet (the field
   *   `endOffset` says where the log ends); `offset-trimmed` if it was deleted (`startOffset` says
   *   where the log starts); the last error if no node answers within `timeoutMs`; the signal's
   *   reason.
   */
  async read(offset: number, options: ReadOptions = {}): Promise<Item> {
    checkOffset(offset);
    return readLog(this.#log, options, async (...terms) => this.#transport.read(offset, ...terms));
  }

  /**
   * Reads the log in order: `for await (const record of client.consume({ follow: true }))`.
   *
   * If a node fails, hangs or falls behind, the loop continues at another node. The loop yields
   * each record once. A slow loop doesn't delay other calls. Without `follow`, the loop ends after
   * the last record.
   *
   * With `cursor`, the loop starts where the cursor stands. When you are done with a record, call
   * its `commit()`, or append with the option `after`.
   *
   * @throws ProglogError that a retry can't fix, such as `offset-trimmed`; without `follow`,
   *   `cannot-confirm` or `unavailable` after waiting for `timeoutMs`; with `cursor`,
   *   `cursor-taken` or `cursor-moved` once another reader has taken over; the signal's reason.
   */
  consume(
    options: ConsumeOptions & { readonly cursor: string },
  ): AsyncGenerator<CursorItem, void, undefined>;
  consume(options?: ConsumeOptions): AsyncGenerator<Item, void, undefined>;
  consume(options: ConsumeOptions = {}): Loop<Item> {
    const loop = leavable<Item>((left, ready) => {
      const { cursor } = Object(options) as ConsumeOptions;
      return cursor === undefined
        ? this.#records(options, left, ready)
        : this.#recordsFrom(cursor, options, left);
    });
    return this.#transport.attendLoop?.(loop, options) ?? loop;
  }

  /** Reads from where a cursor stands. */
  async *#recordsFrom(name: string, options: ConsumeOptions, left: AbortSignal): Loop<Item> {
    checkConsume(options);
    const { cursor: _, exclusive = false, ...rest } = options;
    const { clock, readTimeoutMs } = this.#calls.parts;
    const open = this.#calls.begin(options.signal, left);
    try {
      const { signal } = open;
      const patienceMs = options.follow === true ? Infinity : (options.timeoutMs ?? readTimeoutMs);
      await this.#log.find({ signal, deadlineMs: clock.now() + patienceMs });
      const loop = new CursorLoop(this.#log, { name, reader: this.#transport.reader });
      yield* loop.records({ exclusive, signal, patienceMs }, (from) =>
        this.#records({ ...rest, from }, left, {}, loop),
      );
    } catch (error) {
      this.#log.note(error);
      throw error;
    } finally {
      open.end();
    }
  }

  async *#records(
    options: ConsumeOptions,
    left: AbortSignal,
    ready: Ready<Item>,
    loop?: CursorLoop,
  ): Loop<Item> {
    checkConsume(options);
    const { follow = false, consistency = "linearizable" } = options;
    const [from, match] = [startOf(options), matchOf(options)];
    const { clock, readTimeoutMs } = this.#calls.parts;
    const timeoutMs = follow ? undefined : (options.timeoutMs ?? readTimeoutMs);
    const limit = new WaitLimit(clock, timeoutMs);
    const open = this.#calls.begin(options.signal, limit.signal, left, loop?.lost);
    const { signal } = open;
    const deadlineMs = clock.now() + (timeoutMs ?? Infinity);
    const range = { from, follow, match, consistency, signal, deadlineMs, limit };
    try {
      await this.#log.find(range, consistency);
      for await (const items of this.#transport.records(range, loop)) {
        if (typeof items === "number") loop?.leaveOut(items);
        else yield* (ready.items = items);
        signal.throwIfAborted();
      }
    } catch (error) {
      this.#log.note(error);
      throw error;
    } finally {
      open.end();
    }
  }

  /**
   * Returns an object with which you read and append the records of one key, such as the events of
   * one order. The log must keep an index by key (the setting `keys`).
   *
   * @throws ProglogError `invalid-request`
   */
  stream(key: string): KeyStream<Item, Value, Terms> {
    return new KeyStream(key, {
      calls: this.#calls,
      turns: this.#turns,
      appends: this.#transport,
      consume: (options) => this.consume(options),
    });
  }

  /**
   * Lists the cursors of the log.
   *
   * @throws ProglogError `unknown-log`; the last error if no node answers in time; the signal's
   *   reason.
   */
  async cursors(options: CallOptions = {}): Promise<readonly CursorDescription[]> {
    const log = this.#log;
    return log.watch(
      this.#calls.run(options, [], async (limits) =>
        this.#calls.ask("listCursors", await log.place(limits), limits),
      ),
    );
  }

  /**
   * Shows where a cursor stands.
   *
   * @throws ProglogError `unknown-cursor`; the errors of `cursors()`.
   */
  async cursor(name: string, options: CallOptions = {}): Promise<CursorDescription> {
    checkCursorName(name);
    return this.#log.watch(this.#calls.run(options, [], async (one) => this.#cursor(name, one)));
  }

  async #cursor(name: string, limits: Deadline): Promise<CursorDescription> {
    return this.#calls.ask("findCursor", { ...(await this.#log.place(limits)), name }, limits);
  }

  /**
   * Creates a cursor, or moves it to the offset of the next record to read.
   *
   * @throws ProglogError `invalid-request` if the log ends before that offset; `cursor-taken` if a
   *   reader has claimed the cursor; `outcome-unknown`; the errors of `cursors()`.
   */
  async setCursor(
    name: string,
    offset: number,
    options: SetCursorOptions = {},
  ): Promise<CursorDescription> {
    checkCursorName(name);
    checkOffset(offset);
    const set = async (limits: Deadline): Promise<CursorDescription> => {
      const place = await beforeChange(this.#log.place(limits));
      // This finds a node that answers, because a change without an answer can't be repeated. It
      // also checks the id for nodes of release 0.2.0, which don't.
      await beforeChange(this.#log.startOffset(limits));
      const put = { type: "put", ...place, name, offset, reset: options.reset ?? false } as const;
      return this.#calls.ask("changeCursor", put, limits);
    };
    return this.#log.watch(this.#calls.change(options, ["reset"], set));
  }

  /**
   * Deletes a cursor, even if a reader has claimed it.
   *
   * @throws ProglogError `unknown-cursor`, `outcome-unknown`; the errors of `cursors()`.
   */
  async deleteCursor(name: string, options: CallOptions = {}): Promise<void> {
    checkCursorName(name);
    const remove = async (limits: Deadline): Promise<unknown> => {
      const { id } = await beforeChange(this.#cursor(name, limits));
      const request = { type: "delete", log: this.#log.name, name, id } as const;
      return this.#calls.ask("changeCursor", request, limits);
    };
    await this.#log.watch(this.#calls.change(options, [], remove));
  }
}

/** Makes a read of a program, once the log is found. */
export async function readLog<T>(
  log: LogLookup,
  options: ReadOptions,
  read: (consistency: Consistency, limits: Deadline) => Promise<T>,
): Promise<T> {
  checkRead(options);
  const { consistency = "linearizable" } = options;
  const steps = async (limits: Deadline): Promise<T> => {
    await log.find(limits, consistency);
    return read(consistency, limits);
  };
  return log.watch(log.calls.attend(log.calls.within(options, steps)));
}
