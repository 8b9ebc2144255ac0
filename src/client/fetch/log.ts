/**
 * One log, as an HTTP client uses it. `HttpClient` itself is the default log, and makes the named
 * logs.
 *
 * All logs of a client share its servers. Each log has its own queues of appends, so a slow append
 * to one log doesn't delay the others.
 */
import type { CursorDescription, CursorMove } from "../../common/api/log-description.js";
import { IdleProducers, waitsForCopies } from "../grpc/produce/producer-pool.js";
import type { CallDeadline } from "../grpc/cursor-calls.js";
import { CursorLoop } from "../core/cursors/cursor-loop.js";
import { HttpAppends } from "./appends.js";
import type { HttpAppendsParts, HttpProduceOptions, HttpReceipt, HttpValue } from "./appends.js";
import { HttpCalls } from "./calls.js";
import type { HttpCallOptions, HttpCallsParts } from "./calls.js";
import { HttpConsumer } from "./consumer.js";
import { HttpCursorCalls, HttpCursorRecord } from "./cursors.js";
import { invalid } from "./errors.js";
import { defaultPlace, isUnknownLog } from "./log-lookup.js";
import type { LogPlace } from "./log-lookup.js";
import { pageStartOf, recordOf } from "./record.js";
import type { HttpRecord } from "./record.js";
import { toJson } from "./servers.js";
import { matchOf } from "../core/key-options.js";
import type { KeyOptions } from "../core/key-options.js";
import { KeyStream } from "../core/key-stream.js";
import { KeyTurns } from "../core/key-lock.js";
import { leavable } from "../core/cancellable-loop.js";
import { linkedAbort } from "../core/linked-abort.js";
import { CursorAdmin } from "../core/cursors/cursor-admin.js";
import type { Attend } from "../core/open-calls.js";
import {
  checkConsume,
  checkCursor,
  checkOffset,
  checkRead,
  startOf,
} from "../core/read-options.js";
import type { Consistency, From } from "../core/read-options.js";
import { startMaxOf } from "../core/trimmed-start.js";
import { WaitLimit } from "../core/wait-limit.js";

/** Options of `consume`. `read` takes `consistency`, `signal` and `timeoutMs`. */
export interface HttpConsumeOptions extends KeyOptions {
  /**
   * Where to start: an offset, `earliest` (the default), `latest`, `-n` for the last n records, or
   * a `Date` for the first record from then on.
   */
  readonly from?: From | undefined;
  /** True: wait for new records at the end of the log. Default false: stop there. */
  readonly follow?: boolean | undefined;
  /**
   * Who says where the log ends: the leader (`linearizable`, the default) or any node (`local`).
   */
  readonly consistency?: Consistency | undefined;
  /** Ends the call or the loop, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long a read is tried, in milliseconds; default `readTimeoutMs` of the client. A loop
   * without `follow` waits this long for the next record, or for a node to confirm that there are
   * no more. A loop with `follow` has no limit.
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
export interface HttpSetCursorOptions extends HttpCallOptions {
  /** True: also move the cursor backwards. By default, a lower offset changes nothing. */
  readonly reset?: boolean | undefined;
}

/** Reads and appends the records of one key. `log.stream(key)` returns one. */
export type HttpRecordStream = KeyStream<
  HttpRecord,
  HttpValue,
  Omit<HttpProduceOptions, "key" | "expectedOffset">
>;

type ReadTerms = Pick<HttpConsumeOptions, "consistency" | "signal" | "timeoutMs">;

export interface HttpLogParts extends HttpCallsParts, Omit<HttpAppendsParts, "place"> {
  /** The log's name. Undefined for the default log. */
  readonly name?: string | undefined;
  /** Undefined for the default log. */
  readonly place?: LogPlace | undefined;
  /** Called when a server says that the log doesn't exist. */
  readonly onMissing?: (() => void) | undefined;
}

/**
 * Maximum number of appends with a `w` or `ifUnchanged` under way at once. A browser has only six
 * connections to a server.
 */
const apartMax = 3;
const attend: Attend = async (work) => work;
const cursorNames = ["cursor", "exclusive"];

/** Appends to one log and reads it. `client.log(name)` returns one. */
export class HttpLog {
  readonly #parts: HttpLogParts;
  readonly #place: LogPlace;
  readonly #calls: HttpCalls;
  readonly #cursorCalls: HttpCursorCalls;
  readonly #cursors: CursorAdmin;
  readonly #operations = {
    begin: (...signals: readonly (AbortSignal | undefined)[]) =>
      linkedAbort(this.#parts.closing, ...signals),
  };
  readonly #name: string;
  readonly #appends: HttpAppends;
  readonly #turns: KeyTurns;
  /** The queues for appends with a `w` or `ifUnchanged`. */
  readonly #apart: IdleProducers<HttpAppends>;
  /**
   * The queues for updates with `after`. In the other queues, they could wait behind later calls
   * that wait for them.
   */
  readonly #updates: IdleProducers<HttpAppends>;

  constructor(parts: HttpLogParts) {
    const { place = defaultPlace, name = "default" } = parts;
    this.#parts = parts;
    this.#turns = new KeyTurns(parts.clock);
    this.#place = place;
    this.#calls = new HttpCalls(parts);
    this.#cursorCalls = new HttpCursorCalls(this.#calls);
    this.#cursors = new CursorAdmin({
      log: name,
      findId: async (limits) => this.#findId(limits),
      onError: (error) => this.#note(error),
      calls: this.#cursorCalls,
      operations: this.#operations,
      attend,
      clock: parts.clock,
      timeoutMs: parts.readTimeoutMs,
    });
    this.#name = name;
    const makeQueue = (): HttpAppends => new HttpAppends({ ...parts, place });
    this.#appends = makeQueue();
    this.#apart = new IdleProducers(makeQueue, apartMax);
    this.#updates = new IdleProducers(makeQueue, apartMax);
  }

  /** Finds the log's id, which is undefined for the default log. */
  async #findId(limits: CallDeadline): Promise<number | undefined> {
    await this.#calls.until(limits, async (one) => this.#place.find(one, "linearizable"));
    return this.#place.id;
  }

  /**
   * Appends a record exactly once. Resolves when it is durable on a majority of the voters.
   *
   * Records are appended in the order of the calls. Calls with `ifUnchanged`, or with a `w` other
   * than `majority`, are an exception, so that they don't delay other calls.
   *
   * @throws ProglogError whose `outcome` says what happened to the record.
   */
  async produce(value: HttpValue, options: HttpProduceOptions = {}): Promise<HttpReceipt> {
    return this.#append([value], options);
  }

  async #append(values: readonly HttpValue[], options: HttpProduceOptions): Promise<HttpReceipt> {
    const { after, ifUnchanged } = Object(options) as HttpProduceOptions;
    const isApart = waitsForCopies(options) || ifUnchanged !== undefined;
    const add = async (move?: Promise<CursorMove>): Promise<HttpReceipt> =>
      isApart
        ? this.#apart.run(async (appends) => appends.add(values, options, move))
        : this.#appends.add(values, options, move);
    return after === undefined ? this.#watch(add()) : this.#inTurn(after, add);
  }

  /** Makes a call that moves a cursor past a record. */
  async #inTurn<T>(
    after: HttpCursorRecord,
    call: (move: Promise<CursorMove>) => Promise<T>,
  ): Promise<T> {
    const { servers } = this.#parts;
    return this.#watch(HttpCursorRecord.loopOf(after).append(after.offset + 1, servers, call));
  }

  /**
   * Reads the record at an offset.
   *
   * @throws ProglogError `offset-out-of-range` if there is no such record yet (the field
   *   `endOffset` says where the log ends); `offset-trimmed` if it was deleted (`startOffset` says
   *   where the log starts); the last error if no server answers within `timeoutMs`; the signal's
   *   reason.
   */
  async read(
    offset: number,
    options: Pick<HttpConsumeOptions, "consistency" | "signal" | "timeoutMs"> = {},
  ): Promise<HttpRecord> {
    checkOffset(offset);
    checkRead(options);
    return this.#watch(this.#get(`offset=${String(offset)}`, options, recordOf));
  }

  /**
   * Reads the log in order: `for await (const record of client.consume({ follow: true }))`.
   *
   * If a server fails, hangs or falls behind, the loop continues at another server. The loop yields
   * each record once. Without `follow`, it ends after the last record.
   *
   * With `cursor`, the loop starts where the cursor stands. When you are done with a record, call
   * its `commit()`, or append with the option `after`.
   *
   * @throws ProglogError that a retry can't fix, such as `offset-trimmed`; without `follow`,
   *   `cannot-confirm` or `unavailable` after waiting for `timeoutMs`; with `cursor`,
   *   `cursor-taken` or `cursor-moved` once another reader has taken over; the signal's reason.
   */
  consume(
    options: HttpConsumeOptions & { readonly cursor: string },
  ): AsyncGenerator<HttpCursorRecord, void, undefined>;
  consume(options?: HttpConsumeOptions): AsyncGenerator<HttpRecord, void, undefined>;
  consume(options: HttpConsumeOptions = {}): AsyncGenerator<HttpRecord, void, undefined> {
    const { cursor } = Object(options) as HttpConsumeOptions;
    return leavable((left) =>
      cursor === undefined
        ? this.#records(options, undefined, left)
        : this.#recordsFrom(cursor, options, left),
    );
  }

  /** Reads from where a cursor stands. */
  async *#recordsFrom(
    name: string,
    options: HttpConsumeOptions,
    left: AbortSignal,
  ): AsyncGenerator<HttpCursorRecord, void, undefined> {
    checkConsume(options, cursorNames);
    checkCursor(options);
    const { cursor: _, exclusive = false, ...rest } = options;
    const { clock, closing, readTimeoutMs: timeoutMs } = this.#parts;
    const call = linkedAbort(closing, options.signal, left);
    const { signal } = call;
    try {
      const patienceMs = options.follow === true ? Infinity : (options.timeoutMs ?? timeoutMs);
      const logId = await this.#findId({ signal, deadlineMs: clock.now() + patienceMs });
      const loop = new CursorLoop({
        ...this.#parts,
        ...{ log: this.#name, logId, name, reader: "http", timeoutMs },
        ...{ calls: this.#cursorCalls, operations: this.#operations, attend },
      });
      const records = loop.records({ exclusive, signal, patienceMs }, (from, onProgress) =>
        this.#records({ ...rest, from }, onProgress, left, loop.lost),
      );
      for await (const record of records) yield new HttpCursorRecord(record, loop);
    } catch (error) {
      this.#note(error);
      throw error;
    } finally {
      call.end();
    }
  }

  async *#records(
    options: HttpConsumeOptions,
    onProgress: ((offset: number) => void) | undefined,
    ...ends: readonly AbortSignal[]
  ): AsyncGenerator<HttpRecord, void, undefined> {
    checkConsume(options, cursorNames);
    if (options.exclusive !== undefined) throw invalid("Option exclusive needs the option cursor.");
    const { follow = false, consistency = "linearizable" } = options;
    const match = matchOf(options);
    const { clock, closing } = this.#parts;
    const timeoutMs = options.timeoutMs ?? this.#parts.readTimeoutMs;
    const limit = new WaitLimit(clock, follow ? undefined : timeoutMs);
    const call = linkedAbort(closing, options.signal, limit.signal, ...ends);
    const { signal } = call;
    try {
      const limits = { consistency, signal, timeoutMs };
      const from = startOf(options);
      const { start, end } = await this.#startOf(from, limits);
      const startMax = startMaxOf({ from, follow }, end);
      const place = this.#place;
      const parts = { ...this.#parts, place, readTimeoutMs: timeoutMs, limit, signal };
      const range = { from: start, startMax, follow, match, consistency, onProgress };
      yield* new HttpConsumer(parts, range).records();
    } catch (error) {
      this.#note(error);
      throw error;
    } finally {
      call.end();
    }
  }

  /** Finds the log, and the first offset to read. */
  async #startOf(from: From, options: ReadTerms): Promise<ReturnType<typeof pageStartOf>> {
    if (typeof from === "number" && from >= 0) {
      const { consistency = "linearizable" } = options;
      await this.#calls.run(options, async (one) => this.#place.find(one, consistency));
      return { start: from, end: Infinity };
    }
    const start = from instanceof Date ? `timestamp:${from.toISOString()}` : String(from);
    return this.#get(`from=${encodeURIComponent(start)}&limit=1`, options, pageStartOf);
  }

  /** @param take Reads the JSON of the answer. If it throws, another server is asked. */
  async #get<T>(query: string, options: ReadTerms, take: (answer: unknown) => T): Promise<T> {
    const { servers } = this.#parts;
    const { consistency = "linearizable" } = options;
    return this.#calls.run(options, async (one) => {
      const { server, ...limits } = one;
      await this.#place.find(one, consistency);
      const path = this.#place.path(`${query}&consistency=${consistency}`);
      return take(await servers.ask(server, { path, ...limits }, toJson));
    });
  }

  /**
   * Returns an object with which you read and append the records of one key, such as the events of
   * one order. The log must keep an index by key (the setting `keys`).
   *
   * @throws ProglogError `invalid-request`
   */
  stream(key: string): HttpRecordStream {
    return new KeyStream(key, {
      turns: this.#turns,
      ...this.#parts,
      operations: this.#operations,
      attend,
      consume: (options) => this.consume(options),
      append: async (values, options, move) =>
        move === undefined
          ? this.#append(values, { ...options, key })
          : this.#updates.run(async (appends) => appends.add(values, { ...options, key }, move)),
      inTurn: async (after, update) => this.#inTurn(after, update),
    });
  }

  /**
   * Lists the cursors of the log.
   *
   * @throws ProglogError `unknown-log`; the last error if no server answers in time; the signal's
   *   reason.
   */
  async cursors(options: HttpCallOptions = {}): Promise<readonly CursorDescription[]> {
    return this.#cursors.list(options);
  }

  /** Shows where a cursor stands. @throws ProglogError `unknown-cursor` and those of `cursors`. */
  async cursor(name: string, options: HttpCallOptions = {}): Promise<CursorDescription> {
    return this.#cursors.find(name, options);
  }

  /**
   * Creates a cursor, or moves it to the offset of the next record to read.
   *
   * @throws ProglogError `invalid-request` if the log ends before that offset; `cursor-taken` if a
   *   reader has claimed the cursor; `outcome-unknown` and those of `cursors`.
   */
  async setCursor(
    name: string,
    offset: number,
    options: HttpSetCursorOptions = {},
  ): Promise<CursorDescription> {
    return this.#cursors.set(name, offset, options);
  }

  /**
   * Deletes a cursor, even if a reader has claimed it.
   *
   * @throws ProglogError `unknown-cursor`, `outcome-unknown` and those of `cursors`.
   */
  async deleteCursor(name: string, options: HttpCallOptions = {}): Promise<void> {
    await this.#cursors.delete(name, options);
  }

  async #watch<T>(call: Promise<T>): Promise<T> {
    try {
      return await call;
    } catch (error) {
      this.#note(error);
      throw error;
    }
  }

  /** Calls `onMissing` if a call has failed because the log doesn't exist. */
  #note(error: unknown): void {
    if (isUnknownLog(error)) this.#parts.onMissing?.();
  }
}
