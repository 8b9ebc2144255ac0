/**
 * Appends to one log and reads it.
 *
 * All logs of a client share its connections, its limits and its list of members. `Client` makes
 * and closes these shared parts. Each log has its own producers, so a slow append to one log
 * doesn't delay the others.
 */
import { hostname } from "node:os";

import { ProglogError } from "../../common/errors.js";
import type { CursorDescription, CursorMove } from "../../common/api/log-description.js";
import type { LogRecord } from "../../common/record.js";
import { closedError } from "./call-errors.js";
import { ownRecords } from "./consume/consumed-batch.js";
import { IdleProducers, waitsForCopies } from "./produce/producer-pool.js";
import { CursorLoop } from "../core/cursors/cursor-loop.js";
import { CursorRecord } from "../core/cursors/cursor-record.js";
import { matchOf } from "../core/key-options.js";
import type { KeyOptions } from "../core/key-options.js";
import { KeyStream } from "../core/key-stream.js";
import type { KeysCheck } from "../core/keys-check.js";
import { KeyTurns } from "../core/key-lock.js";
import { noOptions } from "../core/known-options.js";
import type { AdminOptions, LeaderCalls } from "./leader-calls.js";
import { leavable } from "../core/cancellable-loop.js";
import type { Ready } from "../core/cancellable-loop.js";
import { CursorAdmin } from "../core/cursors/cursor-admin.js";
import type { LogNumber } from "./log-lookup.js";
import type { LogReads } from "./consume/log-reads.js";
import type { Attend, Hold, Operations } from "../core/open-calls.js";
import type { ResolvedOptions } from "./options.js";
import { resolveProducerLimits } from "./options.js";
import type { BatchReceipt } from "./produce/produce-call.js";
import { isInput, Producer, promised } from "./produce/producer.js";
import type {
  AppendOptions,
  ProduceOptions,
  ProducerOptions,
  Receipt,
} from "./produce/producer.js";
import { RangeReader } from "./consume/range-reader.js";
import {
  checkConsume,
  checkCursor,
  checkOffset,
  checkRead,
  startOf,
} from "../core/read-options.js";
import type { Consistency, From } from "../core/read-options.js";
import { ConsumedRecord } from "./record.js";
import type { RecordInput, RecordValue } from "./record.js";
import type { Deadline } from "./servers.js";
import { WaitLimit } from "../core/wait-limit.js";

/** Options of `read` and `endOffset`. */
export interface ReadOptions {
  /**
   * Who confirms that a record doesn't exist yet: the leader (`linearizable`, the default) or any
   * one node (`local`).
   */
  readonly consistency?: Consistency | undefined;
  /** Ends the call, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** How long the client tries, in milliseconds; default `readTimeoutMs` of the client. */
  readonly timeoutMs?: number | undefined;
}

/** Options of `consume`. */
export interface ConsumeOptions extends KeyOptions {
  /**
   * Where to start: an offset, `earliest` (the default), `latest`, `-n` for the last n records, or
   * a `Date` for the first record at or after that time.
   */
  readonly from?: From | undefined;
  /** True: wait for new records at the end of the log. Default false: stop there. */
  readonly follow?: boolean | undefined;
  /**
   * Who says where the log ends: the leader (`linearizable`, the default) or any node (`local`).
   */
  readonly consistency?: Consistency | undefined;
  /** Ends the loop. The loop then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Only without `follow`: how long the loop waits for the next record, or for a node to confirm
   * that there are no more, in milliseconds; default `readTimeoutMs` of the client.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * Instead of `from`: the name of a cursor. The loop starts where the cursor stands, and each
   * record has `commit()`, which moves the cursor. A missing cursor is created at the start of the
   * log.
   */
  readonly cursor?: string | undefined;
  /**
   * Only with `cursor`. True: the loop waits until no other reader holds the cursor, then claims
   * it, and holds it until the loop ends. Default false.
   */
  readonly exclusive?: boolean | undefined;
}

/** Options of `setCursor`. */
export interface SetCursorOptions extends AdminOptions {
  /** True: also move the cursor backwards. By default, a lower offset changes nothing. */
  readonly reset?: boolean | undefined;
}

/** A value to append to a key's stream, or a record with headers. */
export type StreamValue = RecordValue | RecordInput;

/** Reads and appends the records of one key. `log.stream(key)` returns one. */
export type RecordStream = KeyStream<
  ConsumedRecord,
  StreamValue,
  Omit<AppendOptions, "expectedOffset" | "sequence">
>;

/** A loop over records. */
export type RecordLoop = AsyncGenerator<ConsumedRecord, void, undefined>;

export interface ClientLogParts {
  readonly options: ResolvedOptions;
  readonly reads: LogReads;
  readonly name: string;
  /** Calls that the leader answers. */
  readonly calls: LeaderCalls;
  /** The log's number. Undefined for the default log. */
  readonly number?: LogNumber | undefined;
  /**
   * Checks that the default log keeps an index by key. Undefined for a named log, which needs no
   * check (keys-check.ts).
   */
  readonly keys?: KeysCheck | undefined;
  readonly hold: Hold;
  readonly attend: Attend;
  /** Like `attend`, for each loop over records. */
  readonly attendLoop?: ((loop: RecordLoop, options: ConsumeOptions) => RecordLoop) | undefined;
  readonly operations: Operations;
  /** All open producers of the client. */
  readonly producers: Set<Producer>;
}

/**
 * Maximum number of producers in each pool of `Apart`. The pools are small because the log
 * remembers only a limited number of producers.
 */
const apartMax = 16;
/** Maximum number of appends with `ifUnchanged` that are under way at once. */
const conditionalMax = 64;

interface Apart {
  /** For appends with a `w`. */
  readonly copies: IdleProducers<Producer>;
  /** For appends with `ifUnchanged`. */
  readonly conditional: IdleProducers<Producer>;
  /**
   * For updates with `after`. In the other pools, they could queue behind later calls that wait for
   * them.
   */
  readonly updates: IdleProducers<Producer>;
}

/** What a loop does with the records that it reads. */
interface Delivery {
  readonly make: (record: LogRecord) => ConsumedRecord;
  readonly ready: Ready<ConsumedRecord>;
  /** Gets the offset before which no further record matches. */
  readonly onProgress?: (offset: number) => void;
}

const cursorNames = ["cursor", "exclusive"];

/** Returns the value as a record with this key. @throws ProglogError `invalid-request` */
function withKey(value: StreamValue, key: string): RecordInput {
  const input: RecordInput = isInput(value) ? value : { value };
  if (input.key === undefined || input.key === key) return { ...input, key };
  throw new ProglogError("invalid-request", "The record's key differs from the stream's key.");
}

/**
 * A log of the cluster. `client.log(name)` returns one, and the client itself is the `ClientLog` of
 * the default log.
 */
export class ClientLog {
  readonly #parts: ClientLogParts;
  readonly #turns: KeyTurns;
  readonly #cursors: CursorAdmin;
  /** True once a call about cursors has found the log. */
  #isFound = false;
  #own: Producer | undefined;
  /** The producers for appends that aren't kept in order. */
  #apart: Apart;

  constructor(parts: ClientLogParts) {
    this.#parts = parts;
    this.#turns = new KeyTurns(parts.options.clock);
    this.#cursors = new CursorAdmin({
      ...parts,
      log: parts.name,
      findId: async (limits) => this.#findId(limits),
      onError: (error) => this.#note(error),
      clock: parts.options.clock,
      timeoutMs: parts.options.readTimeoutMs,
    });
    this.#apart = this.#makeApart();
    parts.number?.onMissing(() => void this.#release());
  }

  #makeApart(): Apart {
    const appendsInFlightMax = conditionalMax / apartMax;
    const conditional = (): Producer => this.producer({ appendsInFlightMax });
    return {
      copies: new IdleProducers(() => this.producer(), apartMax),
      conditional: new IdleProducers(conditional, apartMax),
      updates: new IdleProducers(conditional, apartMax),
    };
  }

  /** Finds the log's id, which is undefined for the default log. */
  async #findId(limits: Deadline): Promise<number | undefined> {
    const { number } = this.#parts;
    await number?.find(limits);
    this.#isFound = true;
    return number?.value;
  }

  /** Lets the client forget this object if a call about cursors says that the log is gone. */
  #note(error: unknown): void {
    const { number } = this.#parts;
    if (!this.#isFound || !(error instanceof ProglogError) || error.code !== "unknown-log") return;
    number?.doubt();
    number?.miss();
  }

  /** The producers for an append that may delay others; undefined for any other append. */
  #apartFor(options: AppendOptions): IdleProducers<Producer> | undefined {
    if (options === noOptions) return undefined;
    if (waitsForCopies(options)) return this.#apart.copies;
    const { ifUnchanged } = Object(options) as AppendOptions;
    return ifUnchanged === undefined ? undefined : this.#apart.conditional;
  }

  /**
   * Appends a record exactly once. Resolves when it is durable on a majority of the voters.
   *
   * Records are appended in the order of the calls. Calls with `ifUnchanged`, or with a `w` other
   * than `majority`, are an exception, so that they don't delay other calls. To keep all calls in
   * order, use `producer()`.
   *
   * @throws ProglogError whose `outcome` says what happened to the record.
   */
  produce(
    value: RecordValue,
    options: Omit<ProduceOptions, "sequence"> = noOptions,
  ): Promise<Receipt> {
    return promised(() => {
      const apart = this.#apartFor(options);
      if (apart === undefined) return this.#producer().produce(value, options);
      return apart.run(async (producer) => producer.produce(value, options));
    });
  }

  /**
   * Appends either all of the records, with consecutive offsets, or none. Batches are appended in
   * the order of the calls, with the same exceptions as for `produce`.
   *
   * @throws ProglogError whose `outcome` says what happened to the records.
   */
  produceBatch(
    records: readonly (RecordInput | RecordValue)[],
    options: Omit<AppendOptions, "sequence"> = noOptions,
  ): Promise<BatchReceipt> {
    return promised(() => {
      const apart = this.#apartFor(options);
      if (apart === undefined) return this.#producer().produceBatch(records, options);
      return apart.run(async (producer) => producer.produceBatch(records, options));
    });
  }

  /**
   * Resolves when the buffer has room for an append as large as the largest so far, and fewer than
   * 4096 calls wait for their answer. If you don't await your calls of `produce`, await `ready`
   * before each of them. Calls with `ifUnchanged`, or with a `w` other than `majority`, don't use
   * this buffer.
   */
  ready(options: { readonly signal?: AbortSignal | undefined } = noOptions): Promise<void> {
    return promised(() => this.#producer().ready(options));
  }

  /** Resolves when every append so far has succeeded or failed. Doesn't reject if one fails. */
  async flush(): Promise<void> {
    await Promise.all(this.#producers().map(async (producer) => producer.flush()));
  }

  /**
   * Makes a producer with its own id, order or limits.
   *
   * @throws ProglogError `invalid-request`; `unavailable` if the client is closed.
   */
  producer(options: ProducerOptions = {}): Producer {
    const { options: own, reads, number, keys, hold, attend, operations, producers } = this.#parts;
    if (operations.isClosed) throw closedError("not_applied");
    const { requestTimeoutMs, clock, random, traceparent } = own;
    const producer = new Producer(options, resolveProducerLimits(own, options), {
      requestTimeoutMs,
      clock,
      random,
      traceparent,
      servers: reads.parts.servers,
      channels: reads.parts.channels,
      log: number,
      keys,
      hold,
      attend,
      onClose: () => producers.delete(producer),
    });
    producers.add(producer);
    return producer;
  }

  #producer(): Producer {
    this.#own ??= this.producer();
    return this.#own;
  }

  /** The producers that this object has made for itself. */
  #producers(): readonly Producer[] {
    const { copies, conditional, updates } = this.#apart;
    const own = this.#own === undefined ? [] : [this.#own];
    return [...own, ...copies.all, ...conditional.all, ...updates.all];
  }

  /**
   * Called when the log turns out to be deleted. Closes the producers that this object has made for
   * itself, once their calls have ended. The next call makes new ones.
   */
  async #release(): Promise<void> {
    const producers = this.#producers();
    this.#own = undefined;
    this.#apart = this.#makeApart();
    for (const producer of producers) {
      await producer.flush();
      await producer.close();
    }
  }

  /**
   * Reads the record at an offset, from any node.
   *
   * @throws ProglogError `offset-out-of-range` if there is no such record yet (the field
   *   `endOffset` says where the log ends); `offset-trimmed` if it was deleted (`startOffset` says
   *   where the log starts); the last error if no node answers within `timeoutMs`; the signal's
   *   reason.
   */
  async read(offset: number, options: ReadOptions = {}): Promise<ConsumedRecord> {
    checkOffset(offset);
    const { reads } = this.#parts;
    return new ConsumedRecord(
      await this.#ask(options, async (...terms) => reads.read(offset, ...terms)),
    );
  }

  /**
   * Returns the offset that the next record will get: one above the offset of the newest record.
   */
  async endOffset(options: ReadOptions = {}): Promise<number> {
    return this.#ask(options, async (...terms) => this.#parts.reads.end(...terms));
  }

  async #ask<T>(
    options: ReadOptions,
    ask: (consistency: Consistency, limits: Deadline) => Promise<T>,
  ): Promise<T> {
    checkRead(options);
    const { options: own, number, attend, operations } = this.#parts;
    const { consistency = "linearizable", timeoutMs = own.readTimeoutMs } = options;
    const operation = operations.begin(options.signal);
    try {
      const limits = { signal: operation.signal, deadlineMs: own.clock.now() + timeoutMs };
      if (number !== undefined) await attend(number.find(limits, consistency));
      return await attend(ask(consistency, limits));
    } finally {
      operation.end();
    }
  }

  /**
   * Reads the log in order: `for await (const record of client.consume({ follow: true }))`.
   *
   * If a node fails, the loop continues at another node. The loop yields each record once. A slow
   * loop doesn't delay other calls. Without `follow`, the loop ends after the last record.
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
  ): AsyncGenerator<CursorRecord, void, undefined>;
  consume(options?: ConsumeOptions): AsyncGenerator<ConsumedRecord, void, undefined>;
  consume(options: ConsumeOptions = {}): AsyncGenerator<ConsumedRecord, void, undefined> {
    const { attendLoop = (loop: RecordLoop) => loop } = this.#parts;
    const begin = (left: AbortSignal, ready: Ready<ConsumedRecord>): RecordLoop => {
      const make = (record: LogRecord): ConsumedRecord => new ConsumedRecord(record);
      const { cursor } = Object(options) as ConsumeOptions;
      return cursor === undefined
        ? this.#records(options, { make, ready }, left)
        : this.#recordsFrom(cursor, options, left);
    };
    return attendLoop(leavable(begin), options);
  }

  /** Reads from where a cursor stands. */
  async *#recordsFrom(name: string, options: ConsumeOptions, left: AbortSignal): RecordLoop {
    checkConsume(options, cursorNames);
    checkCursor(options);
    const { cursor: _, exclusive = false, ...rest } = options;
    const { options: own, name: log, reads, operations } = this.#parts;
    const { clock, random, readTimeoutMs: timeoutMs } = own;
    const { servers } = reads.parts;
    const terms = { log, name, servers, reader: hostname(), clock, random, timeoutMs };
    const operation = operations.begin(options.signal, left);
    try {
      const { signal } = operation;
      const patienceMs = options.follow === true ? Infinity : (options.timeoutMs ?? timeoutMs);
      const logId = await this.#findId({ signal, deadlineMs: clock.now() + patienceMs });
      const loop = new CursorLoop({ ...this.#parts, ...terms, logId });
      const make = (record: LogRecord): CursorRecord => new CursorRecord(record, loop);
      yield* loop.records({ exclusive, signal, patienceMs }, (from, onProgress) =>
        this.#records({ ...rest, from }, { make, ready: {}, onProgress }, left, loop.lost),
      );
    } catch (error) {
      this.#note(error);
      throw error;
    } finally {
      operation.end();
    }
  }

  async *#records(
    options: ConsumeOptions,
    { make, ready, onProgress }: Delivery,
    ...ends: readonly AbortSignal[]
  ): RecordLoop {
    checkConsume(options, cursorNames);
    if (options.exclusive !== undefined) {
      throw new ProglogError("invalid-request", "Option exclusive needs the option cursor.");
    }
    const { options: own, number, keys, operations, reads } = this.#parts;
    const { follow = false, consistency = "linearizable" } = options;
    const match = matchOf(options);
    const from = startOf(options);
    const { clock, readTimeoutMs } = own;
    const timeoutMs = follow ? undefined : (options.timeoutMs ?? readTimeoutMs);
    const limit = new WaitLimit(clock, timeoutMs);
    const operation = operations.begin(options.signal, limit.signal, ...ends);
    const { signal } = operation;
    const deadlineMs = clock.now() + (timeoutMs ?? Infinity);
    const range = { from, follow, match, consistency, signal, deadlineMs, limit };
    try {
      if (number !== undefined) await number.find(range, consistency);
      if (match !== undefined) await keys?.pass(range);
      for await (const batch of new RangeReader(reads, range).batches()) {
        if (batch.count === 0) onProgress?.(batch.offset);
        const records = ownRecords(batch, make, signal);
        ready.items = records;
        yield* records;
        signal.throwIfAborted();
      }
    } finally {
      operation.end();
    }
  }

  /**
   * Returns an object with which you read and append the records of one key, such as the events of
   * one order. The log must keep an index by key (the setting `keys`).
   *
   * @throws ProglogError `invalid-request`
   */
  stream(key: string): RecordStream {
    const { options: own, operations, attend, reads } = this.#parts;
    return new KeyStream(key, {
      turns: this.#turns,
      ...own,
      operations,
      attend,
      consume: (options) => this.consume(options),
      append: async (values, options, move) => {
        const records = values.map((value) => withKey(value, key));
        return this.#appendToStream(records, options, move);
      },
      inTurn: async (after, update) =>
        CursorRecord.loopOf(after).append(after.offset + 1, reads.parts.servers, update),
    });
  }

  async #appendToStream(
    records: readonly RecordInput[],
    options: Omit<AppendOptions, "sequence">,
    move: Promise<CursorMove> | undefined,
  ): Promise<BatchReceipt> {
    if (move === undefined || options.after === undefined) {
      return this.produceBatch(records, options);
    }
    const terms = { ...options, after: CursorRecord.withMove(options.after, move) };
    return this.#apart.updates.run(async (producer) => producer.produceBatch(records, terms));
  }

  /**
   * Lists the cursors of the log.
   *
   * @throws ProglogError `unknown-log`; the last error if no node answers in time; the signal's
   *   reason.
   */
  async cursors(options: AdminOptions = {}): Promise<readonly CursorDescription[]> {
    return this.#cursors.list(options);
  }

  /**
   * Shows where a cursor stands.
   *
   * @throws ProglogError `unknown-cursor`; the errors of `cursors()`.
   */
  async cursor(name: string, options: AdminOptions = {}): Promise<CursorDescription> {
    return this.#cursors.find(name, options);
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
    return this.#cursors.set(name, offset, options);
  }

  /**
   * Deletes a cursor, even if a reader has claimed it.
   *
   * @throws ProglogError `unknown-cursor`, `outcome-unknown`; the errors of `cursors()`.
   */
  async deleteCursor(name: string, options: AdminOptions = {}): Promise<void> {
    await this.#cursors.delete(name, options);
  }
}
