/**
 * Appends records, each exactly once, in the order of the calls.
 *
 * While appends are under way, new records are collected for the next one. So by default
 * nothing waits for a timer, and appends grow with the load. Each append has the producer's id and
 * a sequence, so that it can be sent again, to any node, until it is answered.
 *
 * A node remembers the newest five appends of a producer (ADR-0011). So while an append has no
 * answer, at most four more are sent after it. No matter how often the unanswered append is sent
 * again, the node still knows whether it was applied, unless it has forgotten the whole producer.
 * A random id starts with `~`, so that it never makes a node forget an id that a program chose.
 */
import { onAbort, signalOf } from "../../../common/abort.js";
import { textBytesOf, travelsAlone } from "../../../common/api/append-terms.js";
import { hasRules } from "../../../common/api/job-options.js";
import type { Clock } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import { recordBytes } from "../../../common/record.js";
import type { NewContent } from "../../../common/record.js";
import type { TraceSource } from "../../core/active-trace.js";
import { namedIn, unsent, unsure } from "../../core/appends/delivery.js";
import type { Lane, OwnOffer } from "../../core/appends/lane.js";
import type { SharedBuffer } from "../../core/shared-buffer.js";
import type { Calls } from "../../core/calls.js";
import { CursorRecord } from "../../core/cursors/cursor-record.js";
import type { PendingStep } from "../../core/cursors/joined-moves.js";
import { invalid } from "../../core/errors.js";
import { passBeforeAppend } from "../keys-check.js";
import type { Check, KeysCheck } from "../keys-check.js";
import type { LogLookup } from "../../core/log-lookup.js";
import type { Hold } from "../../core/open-calls.js";
import { checkInteger, checkTerms, termNames } from "../../core/options/append-options.js";
import type { AfterStep, AppendTerms } from "../../core/options/append-options.js";
import { conditionsOf } from "../../core/options/key-options.js";
import { noOptions, refuseUnknownOptions } from "../../core/options/known-options.js";
import { inputOf } from "../../core/options/record-input.js";
import { withDelay } from "../../core/queues/delay.js";
import type { OwnLimits, ResolvedOptions } from "../options.js";
import { ConsumedRecord, contentOf, WholeRecord } from "../record.js";
import type { RecordInput, RecordValue } from "../record.js";
import { Backlog } from "./backlog.js";
import { joinRecords } from "./encoded-records.js";
import { ProduceCall } from "./produce-call.js";
import type { BatchReceipt, CallTerms } from "./produce-call.js";
import { ProducerLink } from "./producer-link.js";
import type { LinkParts } from "./producer-link.js";
import { warnOfUndefined } from "../../core/options/undefined-options.js";

/** Where a record was appended: its `offset` and `timestampMs`, and whether it is a `duplicate`. */
export type Receipt = Omit<BatchReceipt, "count">;

/** Options of `produceBatch`, and of `produce`. */
export interface AppendOptions extends AppendTerms<CursorRecord> {
  /**
   * The number of this append, only for a producer with an id. It must rise from append to append,
   * and may leave gaps.
   */
  readonly sequence?: number | undefined;
}

/** Options of `produce`. */
export interface ProduceOptions extends AppendOptions {
  /** Stored with the record. Several records may have the same key. */
  readonly key?: string | undefined;
  /** Names and values that are stored with the record. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/**
 * Options of `client.producer()`. All limits default to those of the client. The producer shares
 * the client's buffer, unless it gets a `bufferedBytesMax` of its own.
 */
export interface ProducerOptions extends OwnLimits {
  /**
   * A name of 1 to 126 bytes, for a program that must be able to repeat an append after a restart.
   * The log remembers the newest sequences of each id. With an id, each call is an append of its
   * own, and only one append is under way at a time. Default: a random id.
   */
  readonly id?: string | undefined;
  /**
   * Only with an id: the sequence of the first append. The producer then numbers the appends
   * itself. If you leave it out, each append needs a `sequence`.
   */
  readonly sequence?: number | undefined;
}

export interface ProducerParts extends Omit<LinkParts, "limits" | "id"> {
  /** Only for the default log. */
  readonly keys?: KeysCheck | undefined;
  readonly buffer: SharedBuffer;
  readonly hold: Hold;
  readonly onClose: () => void;
  /** Finds the trace of a call. */
  readonly traceparent: TraceSource;
}

/**
 * Maximum bytes of an append's records and conditions together. A node ends a stream at a message
 * above 18 MiB, and other appends use the same stream. The rest is for the message's other fields.
 */
const messageBytesMax = 18 * 1024 * 1024 - 8192;
/** Shortest time between two checks of the deadlines. */
const sweepMsMin = 10;
const idBytesMax = 126;
const appendNames = ["sequence", ...termNames];
const produceNames = ["key", "headers", ...appendNames];
const recordNames = ["value", "key", "headers"];
const isReady = Promise.resolve();

/**
 * Turns an exception into a rejection, as an `async` function does. An `async` function isn't used,
 * because it makes extra promises for each call, and these take more time than the rest of the
 * call.
 */
export function promised<Result>(call: () => Promise<Result>): Promise<Result> {
  try {
    return call();
  } catch (error) {
    return Promise.reject(error);
  }
}

function receiptOf({ offset, timestampMs, duplicate }: BatchReceipt): Receipt {
  return { offset, timestampMs, duplicate };
}

/**
 * Appends records in the order of the calls, with its own limits. Made by `client.producer()`.
 */
export class Producer implements AsyncDisposable {
  /** The given id, or a random one. */
  readonly id: string;
  readonly #limits: ResolvedOptions;
  readonly #isNamed: boolean;
  readonly #clock: Clock;
  readonly #log: LogLookup;
  readonly #keys: KeysCheck | undefined;
  readonly #hold: Hold;
  readonly #calls: Calls;
  readonly #backlog: Backlog;
  readonly #lane: Lane;
  readonly #link: ProducerLink;
  readonly #onClose: () => void;
  readonly #traceparent: TraceSource;
  /** The calls with `after`, whose results still pass through their loop. */
  readonly #moving = new Set<Promise<unknown>>();
  #nextSequence: number | undefined;
  #sweep: { readonly atMs: number; cancel(): void } | undefined;
  #isClosed = false;
  /** Aborts when the producer is closed. */
  readonly #closing = new AbortController();

  /**
   * @throws ProglogError `invalid-request`.
   * @internal
   */
  constructor(options: ProducerOptions, limits: ResolvedOptions, parts: ProducerParts) {
    checkProducer(options);
    warnOfUndefined(parts.log.calls, "producer", options);
    this.id = options.id ?? `~${parts.random.uuid()}`;
    this.#isNamed = options.id !== undefined;
    this.#nextSequence = options.sequence;
    // The log would refuse a sequence if a later one was applied before it.
    this.#limits = this.#isNamed ? { ...limits, appendsInFlightMax: 1 } : limits;
    this.#clock = parts.clock;
    this.#log = parts.log;
    this.#keys = parts.keys;
    this.#hold = parts.hold;
    this.#lane = parts.lane;
    this.#calls = parts.log.calls;
    this.#onClose = parts.onClose;
    this.#traceparent = parts.traceparent;
    this.#backlog = new Backlog(limits, {
      buffer: options.bufferedBytesMax === undefined ? parts.buffer : undefined,
      defer: (run) => parts.clock.defer(run),
      onAdmit: () => this.#link.wake(),
    });
    const link = { ...parts, limits: this.#limits, id: this.id };
    this.#link = new ProducerLink(link, this.#backlog, (call, result) =>
      this.#settle(call, result),
    );
  }

  /**
   * Appends a record exactly once. Resolves when it is durable on a majority of the voters, or on
   * as many members as `w` asks for.
   *
   * @throws ProglogError whose `outcome` says what happened to the record.
   */
  produce(value: RecordValue, options: ProduceOptions = noOptions): Promise<Receipt> {
    const contents = (): NewContent[] => {
      refuseUnknownOptions(options, produceNames);
      return [contentOf({ value, key: options.key, headers: options.headers })];
    };
    return promised(() => this.#append(contents, options, receiptOf));
  }

  /**
   * Appends either all of the records, with consecutive offsets, or none.
   *
   * @throws ProglogError whose `outcome` says what happened to the records.
   */
  produceBatch(
    records: readonly (RecordInput | RecordValue)[],
    options: AppendOptions = noOptions,
  ): Promise<BatchReceipt> {
    const contents = (): NewContent[] => {
      refuseUnknownOptions(options, appendNames);
      const isList: boolean = Array.isArray(records);
      if (!isList) throw invalid("A batch must be a list of records.");
      return records.map((record) => contentOfInput(inputOf(record)));
    };
    return promised(() => this.#append(contents, options, (receipt) => receipt));
  }

  /**
   * Resolves when the producer is ready for a further append. If you don't await your appends,
   * await `ready` before each of them.
   */
  ready(options: { readonly signal?: AbortSignal | undefined } = noOptions): Promise<void> {
    const { readiness } = this.#lane;
    if (options === noOptions && !this.#backlog.isFull && !readiness.isFull) return isReady;
    return readiness.wait(this.#calls, options, this.#isClosed ? undefined : this.#backlog);
  }

  /** Resolves when every append so far has succeeded or failed. It doesn't throw their errors. */
  async flush(): Promise<void> {
    const open = this.#open;
    let left = open.length;
    if (left + this.#moving.size === 0) return;
    const ended = new Promise<void>((resolve) => {
      if (left === 0) resolve();
      const end = (): void => {
        left -= 1;
        if (left === 0) resolve();
      };
      for (const call of open) (call.onSettled ??= []).push(end);
    });
    await this.#calls.attend(Promise.allSettled([ended, ...this.#moving]));
  }

  /** The calls without an answer. */
  get #open(): readonly ProduceCall[] {
    const all = [...this.#link.calls, ...this.#backlog.all];
    return all.filter(({ isSettled }) => !isSettled);
  }

  /** Rejects appends that have no answer, and takes no more. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#closing.abort();
    this.#link.close();
    this.#sweep?.cancel();
    for (const call of this.#open) {
      this.#settle(call, call.delivery.givenUp({ type: "closed", what: "producer" }));
    }
    this.#backlog.close();
    this.#onClose();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** @param contents If it throws, the call counts as a failed append for the cursor of `after`. */
  #append<Result>(
    contents: () => readonly NewContent[],
    options: AppendOptions,
    toResult: (receipt: BatchReceipt) => Result,
  ): Promise<Result> {
    warnOfUndefined(this.#calls, "append", options);
    const { after } = Object(options) as AppendOptions;
    if (after === undefined) return this.#send(contents(), options, toResult);
    const send = async (move: Promise<AfterStep>): Promise<BatchReceipt> =>
      this.#send(contents(), options, (receipt) => receipt, this.#lane.behindEarlier(move));
    const call = CursorRecord.loopOf(after).append(after.offset + 1, this.#calls, send);
    const forget = (): boolean => this.#moving.delete(call);
    this.#moving.add(call);
    call.then(forget, forget);
    return call.then(toResult);
  }

  #send<Result>(
    given: readonly NewContent[],
    options: AppendOptions,
    toResult: (receipt: BatchReceipt) => Result,
    move?: PendingStep,
  ): Promise<Result> {
    if (this.#isClosed) throw unsent.givenUp({ type: "closed", what: "producer" });
    const contents = withDelay(given, options, this.#clock);
    if (contents.length === 0) throw invalid("A batch must have at least one record.");
    let bytes = 0;
    for (const content of contents) bytes += recordBytes(content);
    checkMessage(bytes);
    if (options !== noOptions) checkAppend(options, this.#isNamed);
    const signal = signalOf(options.signal);
    if (signal?.aborted === true) throw unsent.givenUp({ type: "aborted", reason: signal.reason });
    const call = new ProduceCall(contents, bytes, this.#terms(options, bytes));
    call.move = move;
    const name = this.#isNamed ? `${this.id}\n${call.sequence}` : call.idempotencyKey;
    call.named = namedIn([this.#log], name, this.#calls.unknownOutcomes);
    const check = this.#checkOf(call, options);
    call.isAlone ||= check !== undefined && move !== undefined;
    call.isHeld = move !== undefined || check !== undefined;
    call.traceparent = this.#traceparent();
    this.#backlog.add(call);
    const { batchBytesMax, batchRecordsMax } = this.#limits;
    const share = Math.max(bytes / batchBytesMax, call.count / batchRecordsMax);
    call.place = this.#lane.enter(call, { share, amount: bytes }, move && this.#offerOf(call));
    call.hasOwnTimeout = options.timeoutMs !== undefined;
    const settled = call.promise(toResult);
    this.#listen(call, signal);
    this.#hold.take();
    this.#armSweep(call.deadlineMs);
    this.#link.wake();
    if (call.isHeld) void this.#sendAfter(call, move, check);
    return this.#calls.attend(settled);
  }

  /** Undefined in a producer that the program has made, which orders more than its log does. */
  #offerOf(call: ProduceCall): OwnOffer | undefined {
    if (call.hasDetails || this.#lane.readiness !== this.#log.readiness) return undefined;
    const { count } = call;
    return {
      call,
      parts: [{ lookup: this.#log, count }],
      isReady: () => call.isQueued && this.#link.calls.length === 0 && this.#link.strays.isEmpty,
      recordsOf: () => joinRecords([call]),
      settle: (result) => {
        if (result instanceof ProglogError) {
          this.#settle(call, result);
          return;
        }
        const { results, timestampMs, duplicate } = result;
        this.#settle(call, { offset: Number(results[0]?.offset), count, timestampMs, duplicate });
      },
    };
  }

  /** What an append must wait for, because older nodes would ignore its conditions or options. */
  #checkOf({ ifUnchanged }: ProduceCall, options: AppendOptions): Check | undefined {
    if (!this.#calls.hasJobOptions && hasRules(options))
      return { pass: async (limits) => this.#calls.requireJobOptions(this.#log.name, limits) };
    return ifUnchanged === undefined || this.#keys?.isPassed === true ? undefined : this.#keys;
  }

  /** Lets a held call be sent once its `step` is known, and its check has passed. */
  async #sendAfter(
    call: ProduceCall,
    move: Promise<AfterStep> | undefined,
    check: Check | undefined,
  ): Promise<void> {
    const limits = { signal: this.#closing.signal, deadlineMs: call.deadlineMs };
    try {
      if (check !== undefined) {
        await this.#calls.lookups.run(undefined, async () => {
          if (!call.isSettled) await passBeforeAppend(check, limits);
        });
      }
      call.step = await move;
      call.isHeld = false;
      if (!call.isQueued) this.#backlog.review();
      this.#link.wake();
    } catch (error) {
      // The call may be under way already, joined to an earlier one.
      const refusal = ProglogError.from(error);
      this.#settle(call, call.delivery.mayBeApplied ? unsure(refusal) : refusal);
    }
  }

  #terms(options: AppendOptions, bytes: number): CallTerms {
    const {
      expectedOffset,
      w,
      idempotencyKey,
      timeoutMs = this.#limits.deliveryTimeoutMs,
    } = options;
    // Round the time, because JavaScript engines store a fraction as a separate object.
    const sinceMs = Math.floor(this.#clock.now());
    const ifUnchanged = conditionsOf(options.ifUnchanged);
    if (ifUnchanged !== undefined) checkMessage(bytes + textBytesOf({ ifUnchanged }));
    // `majority` is the default, so a call that asks for it can share an append with other calls.
    const copies = w === "majority" ? undefined : w;
    const keyed = idempotencyKey === undefined ? undefined : 0;
    const sequence = this.#isNamed ? this.#takeSequence(options.sequence) : keyed;
    return {
      expectedOffset,
      ifUnchanged,
      w: copies,
      sequence,
      idempotencyKey,
      sinceMs,
      deadlineMs: sinceMs + timeoutMs,
      isAlone:
        sequence !== undefined ||
        travelsAlone({ expectedOffset, ifUnchanged, writeConcern: options.after && copies }),
    };
  }

  #takeSequence(named: number | undefined): number {
    const sequence = named ?? this.#nextSequence;
    if (sequence === undefined) {
      throw invalid(
        "A producer with an id needs a sequence. Give one to producer(), or to each append.",
      );
    }
    if (this.#nextSequence !== undefined) {
      this.#nextSequence = Math.max(this.#nextSequence, sequence + 1);
    }
    return sequence;
  }

  #listen(call: ProduceCall, signal: AbortSignal | undefined): void {
    if (signal === undefined) return;
    const abort = (): void => {
      const error = call.delivery.givenUp({ type: "aborted", reason: signal.reason });
      this.#settle(call, error, true);
      if (call.w !== undefined) this.#link.wake();
    };
    (call.onSettled ??= []).push(onAbort(signal, abort));
  }

  /** @param isOwnChoice True if the program has aborted the call, or has limited its time. */
  #settle(call: ProduceCall, result: BatchReceipt | ProglogError, isOwnChoice = false): void {
    if (call.isSettled) return;
    if (call.place !== undefined) this.#lane.leave(call.place, isOwnChoice ? undefined : result);
    if (call.batch === undefined) this.#backlog.remove(call);
    if (result instanceof ProglogError) this.#link.strays.addShared(call.shared);
    this.#hold.give();
    // Later calls have waited for this one.
    if (call.isHeld) this.#link.wake();
    call.settle(result);
  }

  /** Makes sure that the deadlines of all calls are checked no later than `deadlineMs`. */
  #armSweep(deadlineMs: number): void {
    if (this.#isClosed || (this.#sweep !== undefined && this.#sweep.atMs <= deadlineMs)) return;
    this.#sweep?.cancel();
    const delayMs = Math.max(sweepMsMin, Math.ceil(deadlineMs - this.#clock.now()));
    const timer = this.#clock.setTimer(delayMs, () => {
      this.#sweep = undefined;
      this.#expire();
    });
    this.#sweep = { atMs: deadlineMs, cancel: () => timer.cancel() };
  }

  #expire(): void {
    const nowMs = this.#clock.now();
    let next = Infinity;
    for (const call of this.#open) {
      if (call.deadlineMs > nowMs) {
        next = Math.min(next, call.deadlineMs);
        continue;
      }
      const waitedMs = nowMs - call.sinceMs;
      this.#settle(
        call,
        call.delivery.givenUp({ type: "late", waitedMs, last: this.#link.lastError }),
        call.hasOwnTimeout,
      );
    }
    if (next < Infinity) this.#armSweep(next);
  }
}

/** @throws ProglogError `invalid-request` */
export function contentOfInput(record: RecordInput): NewContent {
  if (record instanceof WholeRecord) return record.content;
  // A record that was read can be appended again, although it has more fields than `RecordInput`.
  if (!(record instanceof ConsumedRecord)) refuseUnknownOptions(record, recordNames);
  return contentOf(record);
}

function checkProducer({ id, sequence }: ProducerOptions): void {
  if (id === undefined) {
    if (sequence === undefined) return;
    throw invalid("A sequence needs a producer with an id.");
  }
  const bytes = typeof id === "string" ? Buffer.byteLength(id) : 0;
  if (bytes < 1 || bytes > idBytesMax) {
    throw invalid(`A producer's id must be a string of 1 to ${String(idBytesMax)} bytes.`);
  }
  checkInteger("sequence", sequence);
}

function checkAppend(options: AppendOptions, isNamed: boolean): void {
  const { sequence } = options;
  checkTerms(options);
  checkInteger("sequence", sequence);
  if (sequence !== undefined && !isNamed) throw invalid("A sequence needs a producer with an id.");
  if (options.idempotencyKey === undefined || !isNamed) return;
  throw invalid("A producer with an id has sequences, so it takes no idempotencyKey.");
}

function checkMessage(bytes: number): void {
  if (bytes <= messageBytesMax) return;
  const detail = `The append has ${String(bytes)} bytes; the limit is ${String(messageBytesMax)}.`;
  throw new ProglogError("record-too-large", detail, { fields: { bytesMax: messageBytesMax } });
}
