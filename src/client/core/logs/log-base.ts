/**
 * The base class of a log in both clients: reads, consumers, keys, queues, schedules and cursors.
 * Each client adds its own appends, and a `RecordTransport` that gets the records.
 *
 * Invariant: each request names the log, or the cursor, by its id. So even a request that arrives
 * late never reaches a later log with the same name, and never deletes a later cursor.
 */
import { shardFilterOf } from "../../../common/api/cursors/shares.ts";
import { withShards } from "../../../common/api/keys/keys.ts";
import type { RecordMatch } from "../../../common/api/keys/keys.ts";
import type { CursorDescription } from "../../../common/api/log-description.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import type {
  Compaction,
  Erasure,
  PrefixErasure,
  StartedErasure,
} from "../../../common/api/cleaning/removal.ts";
import type { Trim } from "../../../common/api/cleaning/trim.ts";
import type { Schedule, ScheduleRule } from "../../../common/api/queues/schedules.ts";
import { refuseUnixTime, unixTimeOf } from "../../../common/api/unix-time.ts";
import { present } from "../../../common/assert.ts";
import type { ProglogError } from "../../../common/errors.ts";
import { msOf } from "../../../common/time-values.ts";
import type { Time, WithDurations } from "../../../common/time-values.ts";
import { errorIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";
import type { CallOptions, Calls } from "../calls/calls.ts";
import { Bookmark } from "../consumers/bookmark.ts";
import { cancellableLoop } from "../consumers/cancellable-loop.ts";
import type { Ready } from "../consumers/cancellable-loop.ts";
import { RangeEnd } from "../consumers/range-end.ts";
import { RecordBatcher } from "../consumers/record-batcher.ts";
import { pastTrims } from "../consumers/trims.ts";
import { filterIdOf } from "../cursors/cursor-filter.ts";
import { CursorLoop } from "../cursors/cursor-loop.ts";
import type { CursorParts } from "../cursors/open-cursor.ts";
import { setCursor } from "../cursors/set-cursor.ts";
import { SharedCursor } from "../cursors/shared-cursor.ts";
import { beforeChange, hasCode, invalid } from "../support/errors.ts";
import { KeyLock } from "../keys/key-lock.ts";
import { listKeys } from "../keys/key-pages.ts";
import type { KeysPage, ListKeysOptions } from "../keys/key-pages.ts";
import { KeyStream } from "../keys/key-stream.ts";
import type { KeyAppends, KeyReads, KeyTerms } from "../keys/key-stream.ts";
import { compactLog, eraseKeys, listErasures } from "../cleaning/removal.ts";
import type { CompactOptions, ErasePrefixOptions } from "../cleaning/removal.ts";
import { trimLog } from "../cleaning/trim.ts";
import type { TrimOptions } from "../cleaning/trim.ts";
import type { Markable } from "../support/markers.ts";
import { Table } from "../keys/table.ts";
import type { TableOptions } from "../keys/table.ts";
import type { Keyed } from "../consumers/range.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { matchOf } from "../options/key-options.ts";
import {
  checkBatches,
  checkConsume,
  checkCursorName,
  checkOffset,
  checkRead,
  startOf,
  timeoutOf,
} from "../options/read-options.ts";
import type {
  BatchesOptions,
  Consistency,
  ConsumeOptions,
  From,
  ReadOptions,
  Start,
} from "../options/read-options.ts";
import type { RecordValue } from "../options/record-input.ts";
import type { JobLog } from "../queues/job-log.ts";
import { Queue, queuesOf } from "../queues/queue.ts";
import type { QueueOptions } from "../queues/queue.ts";
import type { ResultLog } from "../queues/results.ts";
import type { JobRecords } from "../typed/invalid-values.ts";
import type { Deadline } from "../servers/retries.ts";
import {
  deleteSchedule,
  listSchedules,
  putSchedule,
  runSchedule,
  untypedValueOf,
} from "../queues/schedules.ts";
import type { ScheduleOptions, ScheduleValue } from "../queues/schedules.ts";
import { validatedSourceOf, validatorOf } from "../typed/invalid-values.ts";
import type { InvalidOptions, TypedConsumeOptions } from "../typed/invalid-values.ts";
import { ConsumerTimeout } from "../consumers/wait-timeout.ts";
import type { Range } from "../consumers/range.ts";

/** Options of `setCursor`. */
export interface SetCursorOptions extends CallOptions {
  /** True: allow the cursor to move backwards. By default, a lower offset changes nothing. */
  readonly reset?: boolean | undefined;
}

/** Options of `cursors` and `allCursors`. */
export interface ListCursorsOptions extends CallOptions {
  /** True: also find `lagMs`, the age of each cursor's oldest unread record. Default false. */
  readonly withLagMs?: boolean | undefined;
}

/** Gets the records of one log, which has been looked up. */
export interface RecordTransport<Item, Value, Terms extends KeyTerms>
  extends KeyAppends<Value, Terms>, KeyReads, JobRecords {
  read(offset: number, consistency: Consistency, limits: Deadline): Promise<Item>;
  /** Resolves `from` to the offset at which a consumer would start. */
  offsetOf(from: Start, consistency: Consistency, limits: Deadline): Promise<number>;
  /**
   * Yields the records in groups, each of which ends early if the signal aborts. A number says that
   * the consumer has no further record before this offset. Stubs are left out.
   *
   * @param loop The consumer that the records belong to, if it has a cursor.
   */
  records(range: Range, loop?: CursorLoop): AsyncIterable<Generator<Item, void> | number>;
  /** Returns what a table keeps of an untyped record, or undefined if it removes its key. */
  rowOf(record: Item): (() => Item) | undefined;
  /** Only for a typed view: the transport of the log itself. */
  readonly untyped?: RecordTransport<Keyed & Markable, never, Terms>;
  readonly attendLoop?: ConsumerWrapper | undefined;
}

/** Like `CallWrapper`, for each consumer. */
export type ConsumerWrapper = <T>(loop: Loop<T>, options: ConsumeOptions) => Loop<T>;

/** The dependencies of a log, which its typed views share. */
export interface LogParts<Item, Terms extends KeyTerms> {
  readonly log: LogLookup;
  readonly calls: Calls;
  readonly transport: RecordTransport<Item, never, Terms>;
  readonly keyLock: KeyLock;
}

const allParts = new WeakMap<object, unknown>();

export function partsOf<Item, Terms extends KeyTerms>(log: object): LogParts<Item, Terms> {
  return present(allParts.get(log), "every log has its parts") as LogParts<Item, Terms>;
}

type Loop<Item> = AsyncGenerator<Item, void, undefined>;

/** Where a loop's records go, and what ends the loop. */
interface Delivery<Item> extends InternalOptions {
  /** Aborts when the program leaves the loop. */
  readonly left: AbortSignal;
  readonly ready: Ready<Item>;
  readonly loop?: CursorLoop | undefined;
  /** For a consumer that reads ahead: replaces the usual progress callback and timeout. */
  readonly ahead?: { readonly pass: (offset: number) => void; readonly limit: ConsumerTimeout };
}

/** Consumer options that only the client itself can set. */
interface InternalOptions extends Pick<Range, "bookmark" | "purgeCount" | "isCollected"> {
  /** Only with `key`: as in `KeyMatch`. */
  readonly last?: number | undefined;
  /** Called with an offset before which no further record matches. */
  readonly onProgress?: ((offset: number) => void) | undefined;
}

/**
 * A log, without its appends. `CursorItem` is a record from a consumer with a cursor, and `Planned`
 * the value of a schedule or a job.
 */
export class LogBase<
  Item extends Keyed & Markable,
  CursorItem extends Item,
  Value,
  Terms extends KeyTerms,
  Planned = ScheduleValue,
> {
  readonly #log: LogLookup;
  readonly #calls: Calls;
  readonly #transport: RecordTransport<Item, Value, Terms>;
  readonly #keyLock: KeyLock;

  constructor(
    log: LogLookup,
    transport: RecordTransport<Item, Value, Terms>,
    keyLock = new KeyLock(log.calls.parts.clock),
  ) {
    this.#log = log;
    this.#calls = log.calls;
    this.#transport = transport;
    this.#keyLock = keyLock;
    allParts.set(this, { log, calls: log.calls, transport, keyLock });
  }

  /**
   * Reads the record at an offset, from any node. If compaction or an erasure has removed the
   * record, it returns a stub with `isRemoved`.
   *
   * @throws ProglogError `offset-out-of-range` if there is no such record yet (the field
   *   `endOffset` says where the log ends); `offset-trimmed` if it was deleted (`startOffset` says
   *   where the log starts); the last error if no node answers within `timeoutMs`; the signal's
   *   reason if aborted.
   * @example
   * ```js
   * const { offset } = await log.produce("hello");
   * const record = await log.read(offset);
   * console.log(record.text()); // hello
   * ```
   */
  async read(offset: number, options: ReadOptions = {}): Promise<Item> {
    checkOffset(offset);
    const read = async (...args: [Consistency, Deadline]): Promise<Item> =>
      this.#transport.read(offset, ...args);
    return this.#ask(options, read, { log: this.#log.name, recordOffset: offset });
  }

  /**
   * Returns the offset that the next record will get: one above the offset of the newest record.
   */
  async endOffset(options: ReadOptions = {}): Promise<number> {
    return this.#ask(options, async (...args) => this.#transport.offsetOf("latest", ...args));
  }

  async #ask<T>(
    options: ReadOptions,
    read: (consistency: Consistency, limits: Deadline) => Promise<T>,
    context?: Context,
  ): Promise<T> {
    checkRead(options);
    const { consistency = "linearizable" } = options;
    const steps = async (limits: Deadline): Promise<T> => {
      await this.#log.findForRead(limits, consistency);
      return read(consistency, limits);
    };
    const calls = this.#calls;
    const reading = calls.throttled(options, (left) => calls.attend(calls.within(left, steps)));
    return this.#log.watch(reading, options, context);
  }

  /**
   * Returns a consumer, which yields the log's records in order, each of them once.
   *
   * If a node fails, hangs or falls behind, the consumer switches to another node. A slow consumer
   * doesn't delay other calls. Without `follow`, it stops after the last record. It skips records
   * that compaction or an erasure has removed.
   *
   * With `cursor`, it waits until no other consumer has the cursor, and starts at its offset. When
   * you are done with a record, call its `commit()`, or pass it as the `after` option of an append.
   * All consumers of a cursor must have the same filter.
   *
   * @throws ProglogError that a retry can't fix, such as `offset-trimmed`, or `offset-out-of-range`
   *   if a restore has undone records that the consumer has already read; without `follow`,
   *   `cannot-confirm`, `unavailable` or `cursor-taken` after waiting for `timeoutMs`; with `to`,
   *   `key-changed` if compaction may have moved a key beyond it; with `cursor`,
   *   `cursor-taken` once another consumer has taken over, or `cursor-moved` after `setCursor()`;
   *   the signal's reason if aborted.
   * @example
   * ```js
   * for await (const record of log.consume({ cursor: "billing" })) {
   *   console.log(record.offset, record.text());
   *   await record.commit();
   * }
   * ```
   */
  consume(
    options: ConsumeOptions & TypedConsumeOptions<CursorItem> & { readonly cursor: string },
  ): Loop<CursorItem>;
  // Without the forms that lack `onInvalid`, a union of both clients' logs couldn't be called.
  consume(
    options: ConsumeOptions & { readonly cursor: string },
  ): AsyncGenerator<CursorItem, void, undefined>;
  consume(options: ConsumeOptions & TypedConsumeOptions<Item>): Loop<Item>;
  consume(options?: ConsumeOptions): AsyncGenerator<Item, void, undefined>;
  consume(options: ConsumeOptions = {}): Loop<Item> {
    return this.#loop(options);
  }

  /**
   * Like `consume`, but yields the available records in batches. A batch is a non-empty array. With
   * `cursor`, commit the last record of each batch, or pass it as `after`.
   *
   * @throws the errors of `consume`.
   * @example
   * ```js
   * for await (const batch of log.batches({ cursor: "export", max: 500 })) {
   *   console.log(batch.map((record) => record.text()));
   *   await batch.at(-1)?.commit();
   * }
   * ```
   */
  batches(
    options: BatchesOptions & TypedConsumeOptions<CursorItem> & { readonly cursor: string },
  ): Loop<CursorItem[]>;
  batches(
    options: BatchesOptions & { readonly cursor: string },
  ): AsyncGenerator<CursorItem[], void, undefined>;
  batches(options: BatchesOptions & TypedConsumeOptions<Item>): Loop<Item[]>;
  batches(options?: BatchesOptions): AsyncGenerator<Item[], void, undefined>;
  batches(options: BatchesOptions = {}): Loop<Item[]> {
    const loop = cancellableLoop((left) => this.#batches(options, left));
    return this.#transport.attendLoop?.(loop, options) ?? loop;
  }

  async *#batches(given: BatchesOptions, left: AbortSignal): Loop<Item[]> {
    checkBatches(given);
    const { max = 1000, waitMs = given.follow === true ? 0 : 100, ...options } = given;
    const read = (range: ConsumeOptions, loop?: CursorLoop): Loop<Item[]> =>
      this.#readBatches(range, { max, waitMs: msOf(waitMs, "Option waitMs"), left }, loop);
    const { cursor } = options;
    yield* cursor === undefined ? read(options) : this.#recordsFrom(cursor, options, left, read);
  }

  async *#readBatches(
    options: ConsumeOptions & TypedConsumeOptions<object>,
    { left, ...size }: { max: number; waitMs: number; left: AbortSignal },
    loop: CursorLoop | undefined,
  ): Loop<Item[]> {
    const open = this.#calls.begin(options.signal, left, loop?.lost);
    const { signal } = open;
    const { clock } = this.#calls.parts;
    const onProgress = progressOf(loop, options.onProgress);
    const batcher = new RecordBatcher<Item>({ clock, signal, onProgress, ...size }, loop?.share);
    /** A share's keys move on when it ends, so its callback must end and be committed first. */
    const callbacks = { isOfShare: loop?.share !== undefined, isOpen: false };
    const inOrder = <Found extends unknown[]>(callback?: (...found: Found) => unknown) =>
      callback &&
      (async (...found: Found): Promise<unknown> => {
        await batcher.until("handled");
        callbacks.isOpen = callbacks.isOfShare;
        return callback(...found);
      });
    const range = {
      ...options,
      onInvalid: inOrder(options.onInvalid),
      onErased: inOrder(options.onErased),
      onTrimmed: inOrder(options.onTrimmed),
    };
    const limit = this.#limitOf(options);
    const pass = (offset: number): void => {
      if (callbacks.isOpen) loop?.leaveOut(offset);
      callbacks.isOpen = false;
      batcher.pass(offset);
    };
    const records = this.#records(range, { left: signal, ready: {}, loop, ahead: { pass, limit } });
    const filling = batcher.fill(
      options.limit === undefined ? records : firstOf(records, options.limit),
    );
    try {
      for (let batch = await batcher.take(); batch !== undefined; batch = await batcher.take()) {
        limit.pause();
        yield batch;
        limit.resume();
      }
    } finally {
      open.abort(new Error("The consumer has stopped."));
      if (callbacks.isOpen) await filling;
      open.end();
    }
  }

  #loop(options: ConsumeOptions, own: InternalOptions = {}): Loop<Item> {
    const { cursor, limit } = Object(options) as ConsumeOptions;
    const loop = cancellableLoop<Item>((left, ready) => {
      const records =
        cursor === undefined
          ? this.#records(options, { ...own, left, ready: limit === undefined ? ready : {} })
          : this.#recordsFrom(cursor, options, left, (range, loop) =>
              this.#records(range, { left, ready: {}, loop }),
            );
      return limit === undefined ? records : firstOf(records, limit);
    });
    return this.#transport.attendLoop?.(loop, options) ?? loop;
  }

  /** Reads from a cursor's offset. */
  async *#recordsFrom<Given extends Item | Item[]>(
    name: string,
    options: ConsumeOptions,
    left: AbortSignal,
    read: (range: ConsumeOptions, loop: CursorLoop) => Loop<Given>,
  ): Loop<Given> {
    checkConsume(options);
    const match = matchOf(options);
    const { cursor: _, exclusive = true, shared, start, ...others } = options;
    const { holder, leaseMs, onHandover, ...rest } = others;
    const { clock, readTimeoutMs } = this.#calls.parts;
    const open = this.#calls.begin(options.signal, left);
    try {
      const { signal } = open;
      const patienceMs = options.follow === true ? Infinity : (timeoutOf(options) ?? readTimeoutMs);
      const limits = { signal, deadlineMs: clock.now() + patienceMs };
      await this.#log.watch(this.#log.find(limits), limits, this.#ofCursor(name));
      const first = await this.#startOfNew(name, { ...options, signal });
      if (first === undefined) return;
      const findStart = async (one: Deadline): Promise<number> =>
        this.#transport.offsetOf(first, "linearizable", one);
      const parts: CursorParts = {
        ...{ name, reader: this.#transport.reader, holder, onHandover },
        filter: filterIdOf(options),
        claimTimeoutMs: patienceMs,
        leaseMs: msOf(leaseMs, "Option leaseMs"),
        findStart: first === "earliest" ? undefined : findStart,
        read: async (offset, one) =>
          (this.#transport.untyped ?? this.#transport).read(offset, "linearizable", one),
      };
      if (shared === true) {
        yield* new SharedCursor(this.#log, parts, signal).records((from, loop, ending) =>
          read({ ...rest, from, signal: ending }, loop),
        );
        return;
      }
      const loop = new CursorLoop(this.#log, parts, { kind: exclusive ? "claim" : "plain" });
      const lookAhead = async (cursor: CursorDescription): Promise<number | undefined> =>
        options.follow === true ? undefined : this.#lookAhead(cursor, { ...rest, signal }, match);
      const reading = { signal, patienceMs, lookAhead };
      yield* loop.records(reading, (from) => read({ ...rest, from }, loop));
    } finally {
      open.end();
    }
  }

  /** If a consumer without `follow` would find no record, returns the offset it would reach. */
  async #lookAhead(
    { offset: from, lag, deleted }: CursorDescription,
    options: ConsumeOptions,
    match: RecordMatch | undefined,
  ): Promise<number | undefined> {
    if (deleted !== undefined) return undefined;
    if (match === undefined && options.to === undefined) return lag === 0 ? from : undefined;
    let reached = from;
    const onProgress = (offset: number): void => void (reached = offset);
    const { onInvalid: _, onErased: _erased, ...range } = options as TypedConsumeOptions<Item>;
    const records = this.#untyped().#loop({ ...range, from, onTrimmed: undefined, onProgress });
    try {
      for await (const _record of records) return undefined;
    } catch (error) {
      // The consumer itself decides what removed records mean, and moves its cursor past them.
      if (hasCode(error, "offset-trimmed") || hasCode(error, "key-changed")) return undefined;
      throw error;
    }
    options.onProgress?.(reached);
    return reached;
  }

  /**
   * Returns where a cursor starts if it's new. A time in the future has no offset yet, so the
   * cursor waits for the first record from then on. Without `follow`, the result is undefined.
   */
  async #startOfNew(name: string, options: ConsumeOptions): Promise<Start | undefined> {
    const { start, follow, signal, timeoutMs } = options;
    const from = startOf(start ?? "earliest");
    const isFuture = typeof from === "object" && from.getTime() > this.#calls.parts.clock.wallNow();
    if (!isFuture) return from;
    try {
      await this.cursor(name, { signal, timeoutMs: follow === true ? 2 ** 31 - 1 : timeoutMs });
      return from;
    } catch (error) {
      if (!hasCode(error, "unknown-cursor")) throw error;
    }
    for await (const { offset } of this.#untyped().#loop({ from, follow, signal })) return offset;
    return undefined;
  }

  #limitOf({ follow = false, ...options }: ConsumeOptions): ConsumerTimeout {
    const { clock, readTimeoutMs } = this.#calls.parts;
    const timeoutMs = follow ? undefined : (timeoutOf(options) ?? readTimeoutMs);
    return new ConsumerTimeout(clock, timeoutMs, ({ message }) => {
      this.#log.warn(
        `A consumer of the log ${this.#log.name} is blocked, and keeps retrying. ${message}`,
      );
    });
  }

  async *#records(
    options: ConsumeOptions,
    { left, ready, loop, last, onProgress, ahead, ...own }: Delivery<Item>,
  ): Loop<Item> {
    checkConsume(options);
    const { follow = false, consistency = "linearizable" } = options;
    const context = loop?.context ?? this.#log.context;
    const pass = ahead?.pass ?? progressOf(loop, onProgress ?? options.onProgress);
    const sifting = { log: this.#log, loop, pass };
    const { source, sift } = validatedSourceOf(this.#transport, options, sifting);
    const [first, match] = [startOf(options.from ?? "earliest"), matchOf(options, last)];
    const limit = ahead?.limit ?? this.#limitOf(options);
    const open = this.#calls.begin(options.signal, limit.signal, left, loop?.lost);
    const { signal } = open;
    const limits = (): Deadline => ({
      signal,
      deadlineMs: this.#calls.parts.clock.now() + (limit.timeoutMs ?? Infinity),
    });
    // A time in the future is resolved to the end of the log, where earlier records may follow.
    const wants = typeof first === "object" ? isSince(first.getTime()) : loop?.share?.wants;
    const range = { from: first, follow, match, wants, consistency, limit, ...limits(), ...own };
    /** False while the program's callbacks may run, whose errors say nothing about this log. */
    let isReading = true;
    const onTrimmed =
      options.onTrimmed &&
      (async (error: ProglogError): Promise<void> => {
        isReading = false;
        await options.onTrimmed?.(errorIn(error, context));
        isReading = true;
      });
    try {
      await this.#log.find(range, consistency);
      // A cursor's offset is never beyond the end.
      const bounds = { from: loop === undefined ? first : undefined, to: options.to };
      if (Object.values(bounds).some(unixTimeOf)) await this.#refuseUnixTimes(bounds, range);
      const end =
        options.to === undefined
          ? undefined
          : new RangeEnd(options.to, this.#transport.untyped ?? this.#transport);
      const distance = first === "latest" ? 0 : typeof first === "number" && first < 0 && -first;
      if (end !== undefined && distance !== false) await end.findStart(distance, range);
      if (typeof options.to === "number") {
        const isKnown = typeof first === "number" && first >= 0;
        end?.pass(isKnown ? first : await this.#transport.offsetOf(first, consistency, range));
      }
      const sharded = withShards(match, shardFilterOf(loop?.share?.share.shards));
      const read = (from: Start = first): ReturnType<typeof source.records> =>
        source.records({ ...range, from, match: sharded, ...limits() }, loop);
      const followStart = (offset: number) => loop?.followStart(offset, limits());
      const groups =
        (loop ?? onTrimmed) === undefined
          ? source.records(range)
          : pastTrims(read, { followStart, onTrimmed });
      for await (const items of end?.isReached === true ? [] : groups) {
        isReading = false;
        if (typeof items === "number") pass(end?.pass(items) ?? items);
        else if (sift !== undefined) yield* sift(end?.cut(items) ?? items);
        else yield* (ready.items = end?.cut(items) ?? items);
        isReading = true;
        if (end?.isReached === true) break;
        signal.throwIfAborted();
      }
      if (end?.isReached === true) await end.checkComplete(this.#log, range, limits());
    } catch (error) {
      if (isReading && !signal.aborted) this.#log.note(error);
      throw isReading ? errorIn(error, context, options) : error;
    } finally {
      open.end();
    }
  }

  async #refuseUnixTimes(bounds: object, range: Range): Promise<void> {
    const findEnd = async (): Promise<number> =>
      this.#transport.offsetOf("latest", range.consistency, range);
    const spell = (time: string): string => `new Date("${time}")`;
    for (const [name, offset] of Object.entries(bounds))
      await refuseUnixTime(offset, { name: `Option ${name}`, findEnd, spell });
  }

  /**
   * Returns an object for reading and appending the records of one key, such as the events of one
   * order. The log needs `keys: true`.
   *
   * @throws ProglogError `invalid-request`
   * @example
   * ```js
   * const order = log.stream("order-7");
   * await order.append("shipped");
   * console.log((await order.last()).text()); // shipped
   * ```
   */
  stream(key: string): KeyStream<Item, Value, Terms> {
    return new KeyStream(key, {
      calls: this.#calls,
      keyLock: this.#keyLock,
      log: this.#log,
      transport: this.#transport,
      consume: (options, last) =>
        this.#untyped().#loop(options, { last, isCollected: true }) as Loop<Item>,
    });
  }

  /**
   * Returns a page of keys: the newest record of each, in the order of the keys' UTF-8 bytes. For
   * the next page, pass `next` as `after`. Deleted keys, whose newest value is empty or a JSON
   * `null`, are skipped. The log needs `keys: true`.
   *
   * @throws ProglogError `keys-not-kept`; the errors of `read`.
   * @example
   * ```js
   * let after = null;
   * do {
   *   const page = await log.listKeys({ keyPrefix: "order-", after });
   *   for (const record of page.records) console.log(record.key);
   *   after = page.next;
   * } while (after !== null);
   * ```
   */
  async listKeys(options: ListKeysOptions & InvalidOptions<Item> = {}): Promise<KeysPage<Item>> {
    return listKeys({ log: this.#log, transport: this.#transport }, options);
  }

  #untyped(): LogBase<Keyed & Markable, never, never, Terms> {
    return new LogBase(this.#log, this.#transport.untyped ?? this.#transport, this.#keyLock);
  }

  /**
   * Loads the newest record of each key into an in-memory table. The table then follows the log
   * until you close it or the client. A JSON `null` or an empty value removes its key, and records
   * without a key are left out.
   *
   * @throws the errors of `consume`.
   * @example
   * ```js
   * const table = await log.table();
   * const { offset } = await log.produce("dark", { key: "theme" });
   * await table.waitFor(offset);
   * console.log(table.get("theme").text()); // dark
   * await table.close();
   * ```
   */
  async table(options: TableOptions & InvalidOptions<Item> = {}): Promise<Table<Item>> {
    const transport = this.#transport;
    const untyped = this.#untyped();
    const end = async (...args: [Consistency, Deadline]): Promise<number> =>
      transport.offsetOf("latest", ...args);
    // The consumer that follows must be reading the same log as the first one.
    const bookmark = new Bookmark();
    return Table.open<Item>(
      {
        context: this.#log.context,
        endOffset: async (limits) => this.#ask(limits, end),
        describe: async (limits) => this.#ask(limits, async (_, one) => this.#log.removals(one)),
        consume: (range, own) => untyped.#loop(range, { ...own, bookmark }),
        run: async (limits, steps) => this.#calls.run(limits, [], steps),
        withLastError: (message) => this.#calls.withLastError(message),
        clock: this.#calls.parts.clock,
        random: this.#calls.parts.random,
        rowOf: (record: Item) => transport.rowOf(record),
        fits: validatorOf(transport, options),
      },
      options,
    );
  }

  /**
   * Deletes the records before an offset or a past time. `"latest"` deletes all records that the
   * log has at the call. Offsets continue. It needs the permission `admin`.
   *
   * @throws ProglogError `unsafe-change` without `force`, if a queue has an unfinished or dead job
   *   among the records, or a cursor or Kafka group hasn't passed them; `offset-out-of-range` for
   *   an offset beyond the end; `invalid-request` for a future time; the errors of `cursors()`.
   * @example
   * ```js
   * await log.trim(new Date(Date.now() - 3_600_000));
   * const { trimmed, skipped } = await log.trim("latest", { force: true });
   * console.log(`deleted ${trimmed} records, and skipped ${skipped} jobs`);
   * ```
   */
  async trim(before: number | "latest" | Time, options: TrimOptions = {}): Promise<Trim> {
    const findEnd = async (limits: Deadline): Promise<number> =>
      this.#transport.offsetOf("latest", "linearizable", limits);
    return trimLog(this.#log, { before, findEnd }, options);
  }

  /**
   * Compacts the log now, and resolves when all earlier records have been processed. With a topic's
   * name, it covers all partitions.
   *
   * @throws ProglogError `unsafe-change` without the setting `compact`; `unavailable` after
   *   `timeoutMs`; the errors of `cursors()`.
   */
  async compact(options: CompactOptions = {}): Promise<Compaction> {
    return compactLog(this.#log, options);
  }

  /**
   * Starts erasing a key's existing records from every member. Resolves when the erasure's
   * tombstone is appended. Use `erasures()` to check whether the last copy is gone.
   *
   * @param key Pass bytes for a binary key, which only Kafka producers can write.
   * @throws ProglogError `keys-not-kept`; the errors of `cursors()`.
   * @example
   * ```js
   * await log.erase("user-42");
   * for (const { offset, state } of await log.erasures()) console.log(offset, state);
   * ```
   */
  erase(key: string | Uint8Array, options?: CallOptions): Promise<StartedErasure>;
  /**
   * Starts erasing every key that begins with `keyPrefix`, and says how many there are. After a
   * failure, repeat the call to finish the work.
   *
   * @throws ProglogError `invalid-request` if the prefix is empty or undefined; `overloaded` if
   *   the log can't have that many unfinished erasures; the errors of erasing one key.
   * @example
   * ```js
   * const { keys } = await log.erase({ keyPrefix: "acme/" });
   * ```
   */
  erase(keys: ErasePrefixOptions, options?: CallOptions): Promise<PrefixErasure>;
  async erase(
    keys: string | Uint8Array | ErasePrefixOptions,
    options: CallOptions = {},
  ): Promise<StartedErasure | PrefixErasure> {
    return eraseKeys(this.#log, keys, options);
  }

  /** Lists the erasures of the log, oldest first. @throws the errors of `erase`. */
  async erasures(options: CallOptions = {}): Promise<Erasure[]> {
    return listErasures(this.#log, options);
  }

  /**
   * Returns a work queue, whose workers share the records of this log as jobs. The queue is created
   * on first use, with these options. If it exists, it keeps its settings, and a worker is refused
   * if those are less safe. Without options, a call such as `status()` creates no queue. To store
   * the handlers' return values, set `results` to another log that has `keys: true`.
   *
   * @throws ProglogError `invalid-request` for an invalid or unknown option.
   * @example
   * ```js
   * const emails = client.log("emails", { json: true, create: true });
   * const senders = emails.queue("senders", { attempts: 3 });
   * await senders.add({ to: "ada@example.com" });
   * ```
   */
  queue<Result = unknown, Stored = unknown>(
    name: string,
    options: QueueOptions & { readonly results?: ResultLog<Result, Stored> | undefined } = {},
  ): Queue<Item, Planned, Result, Stored> {
    if (Object(options) !== options) throw invalid("The options must be an object.");
    const { results, ...rest } = options;
    if (results === undefined) return new Queue(name, rest, this.#forJobs());
    if (results instanceof LogBase && results.#calls === this.#calls)
      return new Queue(name, rest, this.#forJobs(), results.#forJobs());
    throw invalid("Option results must be a log from log(name) of the same client.");
  }

  #forJobs(): JobLog {
    const untyped = this.#untyped();
    return {
      lookup: this.#log,
      // The transport itself checks that `after` is a record of its own client.
      records: this.#transport,
      lookupOf: (log) =>
        log instanceof LogBase && log.#calls === this.#calls ? log.#log : undefined,
      encode: (data) => this.#encode(data),
      read: async (offset, options) => untyped.read(offset, options),
      readKey: async (key, options) => (await untyped.stream(key).read(options)).records,
      consume: (options) => untyped.#loop(options),
    };
  }

  #encode(data: unknown): RecordValue {
    const transport = this.#transport;
    // In a typed view, `Planned` is `Value`.
    return transport.untyped === undefined
      ? untypedValueOf(data)
      : transport.inputOf(data as never).value;
  }

  /** Lists the queues of the log, by name. @throws the errors of `cursors()`. */
  async queues(options: CallOptions = {}): Promise<QueueStatus[]> {
    return this.#log.run(options, [], async (one) => queuesOf(this.#calls, one, this.#log));
  }

  /**
   * Creates or replaces a schedule, which appends a value at planned times. An unchanged rule keeps
   * its next run time, so every process can safely call this at startup.
   *
   * @throws ProglogError `invalid-request` that names the field; `record-too-large` above 4 KiB;
   *   the errors of `cursors()`.
   * @example
   * ```js
   * await log.schedule("nightly", { cron: "0 3 * * *", timeZone: "Europe/Berlin" }, "report");
   * ```
   */
  async schedule(
    name: string,
    rule: WithDurations<ScheduleRule>,
    data: Planned,
    options: ScheduleOptions = {},
  ): Promise<Schedule> {
    return putSchedule(this.#log, { name, rule, value: this.#encode(data) }, options);
  }

  /** Lists the schedules of the log, by name. @throws the errors of `cursors()`. */
  async schedules(options: CallOptions = {}): Promise<Schedule[]> {
    return listSchedules(this.#log, options);
  }

  /**
   * Triggers a schedule now, and appends its record exactly once. Planned runs aren't affected.
   *
   * @throws ProglogError `unknown-schedule`; the errors of `cursors()`.
   */
  async runSchedule(name: string, options: CallOptions = {}): Promise<{ readonly offset: number }> {
    return runSchedule(this.#log, name, options);
  }

  /**
   * Deletes a schedule. Its records stay in the log.
   *
   * @returns False if the schedule didn't exist.
   * @throws the errors of `cursors()`.
   */
  async unschedule(name: string, options: CallOptions = {}): Promise<boolean> {
    return deleteSchedule(this.#log, name, options);
  }

  /**
   * Lists the cursors of the log.
   *
   * @throws ProglogError `unknown-log`; the last error if no node answers in time; the signal's
   *   reason if aborted.
   */
  async cursors(options: ListCursorsOptions = {}): Promise<readonly CursorDescription[]> {
    const log = this.#log;
    return log.run(options, ["withLagMs"], async (limits) => {
      const request = { ...(await log.place(limits)), withLagMs: options.withLagMs };
      return this.#calls.ask("listCursors", request, limits);
    });
  }

  /**
   * Returns a cursor's offset, lag and holder.
   *
   * @throws ProglogError `unknown-cursor`; the errors of `cursors()`.
   */
  async cursor(name: string, options: CallOptions = {}): Promise<CursorDescription> {
    checkCursorName(name);
    return this.#log.run(options, [], async (one) => this.#cursor(name, one), this.#ofCursor(name));
  }

  #ofCursor(cursor: string): Context {
    return { log: this.#log.name, cursor };
  }

  async #cursor(name: string, limits: Deadline): Promise<CursorDescription> {
    return this.#calls.ask("findCursor", { ...(await this.#log.place(limits)), name }, limits);
  }

  /**
   * Creates a cursor, or moves it to the next record to read. `offset` takes the same values as the
   * option `from`. A running consumer then throws `cursor-moved`. A consumer group continues from
   * the new offset.
   *
   * @throws ProglogError `invalid-request` for an offset beyond the end, or a time in the future;
   *   `outcome-unknown`; the errors of `cursors()`.
   * @example
   * ```js
   * await log.setCursor("billing", "earliest", { reset: true });
   * await log.setCursor("billing", new Date(Date.now() - 3_600_000), { reset: true });
   * ```
   */
  async setCursor(
    name: string,
    offset: From,
    options: SetCursorOptions = {},
  ): Promise<CursorDescription> {
    checkCursorName(name);
    // `-0` has always been offset 0 here.
    const to = Object.is(offset, -0) ? 0 : startOf(offset, "The position of a cursor");
    const set = async (limits: Deadline): Promise<CursorDescription> => {
      const offsetOf = async (from: Start): Promise<number> =>
        this.#transport.offsetOf(from, "linearizable", limits);
      return setCursor(this.#log, { name, to, reset: options.reset, offsetOf }, limits);
    };
    return this.#log.change(options, ["reset"], set, this.#ofCursor(name));
  }

  /**
   * Deletes a cursor, even if a consumer has claimed it.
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
    await this.#log.change(options, [], remove, this.#ofCursor(name));
  }
}

function progressOf(
  loop: CursorLoop | undefined,
  tell: InternalOptions["onProgress"],
): (offset: number) => void {
  return (offset) => {
    loop?.leaveOut(offset);
    tell?.(offset);
  };
}

function isSince(timeMs: number): Range["wants"] {
  return ({ timestampMs }) => timestampMs >= timeMs;
}

async function* firstOf<Item>(loop: Loop<Item>, count: number): Loop<Item> {
  let left = count;
  for await (const item of loop) {
    yield item;
    if ((left -= 1) === 0) return;
  }
}
