/**
 * Appends records, each exactly once, in the order of the calls.
 *
 * While appends are under way, new records are collected for the next one. So by default
 * nothing waits for a timer, and appends grow with the load. Each append has the producer's id and
 * a sequence, so that it can be sent again, to any node, until it is answered.
 *
 * A random id starts with `~`, so that it never makes a node forget an id that a program chose.
 */
import { textBytesOf } from "../../../common/api/append-terms.js";
import { ProglogError } from "../../../common/errors.js";
import type { NewContent } from "../../../common/record.js";
import type { TraceSource } from "../../core/active-trace.js";
import type { BatchReceipt } from "../../core/appends/append-call.js";
import { AppendQueue } from "../../core/appends/append-queue.js";
import type { Calls } from "../../core/calls.js";
import { CursorRecord } from "../../core/cursors/cursor-record.js";
import type { PendingStep } from "../../core/cursors/joined-moves.js";
import { errorIn } from "../../core/error-context.js";
import type { Context } from "../../core/error-context.js";
import { invalid } from "../../core/errors.js";
import { checkInteger, termNames } from "../../core/options/append-options.js";
import type { AfterStep, AppendTerms } from "../../core/options/append-options.js";
import { noOptions, refuseUnknownOptions } from "../../core/options/known-options.js";
import { inputOf, warnOfLoss } from "../../core/options/record-input.js";
import { warnOfStrayWrite } from "../../core/transactions/stray-writes.js";
import { warnOfUndefined } from "../../core/options/undefined-options.js";
import { withDelay } from "../../core/queues/delay.js";
import { SharedBuffer } from "../../core/shared-buffer.js";
import type { KeysCheck } from "../keys-check.js";
import type { OwnLimits, ResolvedOptions } from "../options.js";
import { ConsumedRecord, contentOf, WholeRecord } from "../record.js";
import type { RecordInput, RecordValue } from "../record.js";
import { EncodedRecords } from "./encoded-records.js";
import { ProduceCall } from "./produce-call.js";
import { ProducerLink } from "./producer-link.js";
import type { LinkParts } from "./producer-link.js";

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

export interface ProducerParts extends Omit<LinkParts, "limits"> {
  /** Only for the default log. */
  readonly keys?: KeysCheck | undefined;
  readonly buffer: SharedBuffer;
  readonly onClose: () => void;
  /** Finds the trace of a call. */
  readonly traceparent: TraceSource;
}

/**
 * Maximum bytes of an append's records and conditions together. A node ends a stream at a message
 * above 18 MiB, and other appends use the same stream. The rest is for the message's other fields.
 */
const messageBytesMax = 18 * 1024 * 1024 - 8192;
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
export function promised<Result>(call: () => Promise<Result>, context?: Context): Promise<Result> {
  try {
    return call();
  } catch (error) {
    return Promise.reject(context === undefined ? error : errorIn(error, context));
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
  readonly #parts: ProducerParts;
  readonly #isNamed: boolean;
  readonly #calls: Calls;
  readonly #queue: AppendQueue<ProduceCall>;
  readonly #link: ProducerLink;
  /** The calls with `after`, whose results still pass through their loop. */
  readonly #moving = new Set<Promise<unknown>>();
  #nextSequence: number | undefined;
  #isClosed = false;

  /**
   * @throws ProglogError `invalid-request`.
   * @internal
   */
  constructor(options: ProducerOptions, limits: ResolvedOptions, parts: ProducerParts) {
    checkProducer(options);
    warnOfUndefined(parts.log.calls, "producer", options, parts.log.context);
    this.id = options.id ?? `~${parts.random.uuid()}`;
    this.#isNamed = options.id !== undefined;
    this.#nextSequence = options.sequence;
    this.#parts = parts;
    this.#calls = parts.log.calls;
    const { log, lane, keys, traceparent, servers } = parts;
    const hasOwnBuffer = options.bufferedBytesMax !== undefined;
    this.#link = new ProducerLink({ limits, ...parts }, () => this.#queue);
    this.#queue = new AppendQueue<ProduceCall>({
      id: () => this.id,
      log,
      lane,
      traceparent,
      position: servers.position,
      transport: this.#link,
      // The log would refuse a sequence if a later one was applied before it.
      limits: this.#isNamed ? { ...limits, appendsInFlightMax: 1 } : limits,
      buffer: hasOwnBuffer ? new SharedBuffer(limits.bufferedBytesMax) : parts.buffer,
      bufferUnit: "bytes",
      encoder: new EncodedRecords(),
      seriesTakesConditions: false,
      sequenceOf: this.#isNamed ? (given) => this.#takeSequence(given) : undefined,
      checkConditions: (size, ifUnchanged) => {
        checkMessage(size + textBytesOf({ ifUnchanged }));
        return keys?.isPassed === false ? async (deadline) => keys.pass(deadline) : undefined;
      },
    });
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
      warnOfLoss(this.#parts.log, value);
      return [contentOf({ value, key: options.key, headers: options.headers })];
    };
    return promised(() => this.#append(contents, options, receiptOf), this.#parts.log.context);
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
      return records.map((record) => {
        const input = inputOf(record);
        warnOfLoss(this.#parts.log, input.value);
        return contentOfInput(input);
      });
    };
    return promised(
      () => this.#append(contents, options, (receipt) => receipt),
      this.#parts.log.context,
    );
  }

  /**
   * Resolves when the producer is ready for a further append. If you don't await your appends,
   * await `ready` before each of them.
   */
  ready(options: { readonly signal?: AbortSignal | undefined } = noOptions): Promise<void> {
    const { readiness } = this.#parts.lane;
    const { backlog } = this.#queue;
    if (options === noOptions && !backlog.isFull && !readiness.isFull) return isReady;
    return readiness.wait(this.#calls, options, this.#isClosed ? undefined : backlog);
  }

  /** Resolves when every append so far has succeeded or failed. It doesn't throw their errors. */
  async flush(): Promise<void> {
    const { open } = this.#queue;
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

  /**
   * Leaves its stream if it has no calls, so that nothing keeps it alive.
   *
   * @internal
   */
  rest(): void {
    this.#link.rest();
  }

  /** Rejects appends that have no answer, and takes no more. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#link.close();
    this.#queue.close("producer");
    this.#parts.onClose();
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
    warnOfUndefined(this.#calls, "append", options, this.#parts.log.context);
    warnOfStrayWrite(this.#calls, "append", this.#parts.log.context);
    const { after } = Object(options) as AppendOptions;
    if (after === undefined) return this.#send(contents(), options, toResult);
    const send = async (move: Promise<AfterStep>): Promise<BatchReceipt> =>
      promised(
        () => this.#send(contents(), options, (receipt) => receipt, move),
        this.#parts.log.context,
      );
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
    const call = new ProduceCall(withDelay(given, options, this.#parts.clock));
    checkMessage(call.size);
    if (options !== noOptions) checkAppend(options, this.#isNamed);
    return this.#calls.attend(this.#queue.add(call, options, toResult, move));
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
