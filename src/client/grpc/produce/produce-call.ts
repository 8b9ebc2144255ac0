/**
 * The calls and batches of a producer. A batch is one append that is sent to a node, and carries
 * one or more calls of `produce`.
 *
 * Once a batch may have been applied, every further try has the same records and the same sequence.
 * So the log applies it at most once.
 */
import type { KeyCondition } from "../../../common/api/keys.js";
import { hasDetails } from "../../../common/api/whole-record.js";
import { ProglogError } from "../../../common/errors.js";
import type { NewContent } from "../../../common/record.js";
import type { BatchRequest } from "../../../wire/log-codec.js";
import { tracesOfCalls } from "../../core/active-trace.js";
import { Delivery, unsent } from "../../core/appends/delivery.js";
import type { DeliveryTerms } from "../../core/appends/delivery.js";
import type { Place } from "../../core/appends/lane.js";
import { joinedStep } from "../../core/cursors/joined-moves.js";
import type { PendingStep } from "../../core/cursors/joined-moves.js";
import { fieldOf } from "../../core/options/append-options.js";
import type { AfterStep, WriteConcern } from "../../core/options/append-options.js";
import type { WhichLog } from "../node-calls.js";
import { joinRecords } from "./encoded-records.js";
import type { Encoded } from "./encoded-records.js";

/** Where the records of an append are. */
export interface BatchReceipt {
  /** Offset of the first record. The others follow without a gap. */
  readonly offset: number;
  /** Number of records. */
  readonly count: number;
  /** When the leader accepted the records, in milliseconds since 1970. */
  readonly timestampMs: number;
  /**
   * Only with an `idempotencyKey`, or for a producer with an id: true if the log already had an
   * append with this key or sequence. That append may be an earlier try of the same call. The other
   * fields describe the records in the log.
   */
  readonly duplicate: boolean;
}

/** The options of one call of `produce`, resolved. */
export interface CallTerms {
  readonly expectedOffset: number | undefined;
  readonly ifUnchanged?: readonly KeyCondition[] | undefined;
  readonly w: WriteConcern | undefined;
  /** Only for a producer with an id. With an `idempotencyKey`, it is 0. */
  readonly sequence: number | undefined;
  readonly idempotencyKey?: string | undefined;
  readonly sinceMs: number;
  readonly deadlineMs: number;
  /** True if this call must not share an append with other calls. */
  readonly isAlone: boolean;
}

const noContents: readonly NewContent[] = [];

/**
 * One call of `produce`. Thousands of calls wait at a time, and garbage-collecting them
 * can take longer than all other work. So a call refers to as few other objects as possible.
 */
export class ProduceCall implements Encoded {
  /** The records, until they are encoded. */
  contents: readonly NewContent[];
  readonly count: number;
  readonly bytes: number;
  readonly hasDetails: boolean;
  buffer: Buffer | undefined = undefined;
  start = 0;
  readonly expectedOffset: number | undefined;
  readonly ifUnchanged: readonly KeyCondition[] | undefined;
  readonly w: WriteConcern | undefined;
  /** A cursor to move, or a job to finish, together with the append. */
  step: AfterStep | undefined = undefined;
  /** Resolves with `step`. */
  move: PendingStep | undefined = undefined;
  /** The trace that the call belongs to. */
  traceparent: string | undefined = undefined;
  /**
   * True while the call waits to learn its `step`, or to learn whether the log keeps an index by
   * key, which `ifUnchanged` needs. Meanwhile, neither this call nor later ones are sent, unless
   * they join the move of an earlier call.
   */
  isHeld = false;
  /** True while the call is in the buffer, but not yet in a batch. */
  isQueued = false;
  readonly idempotencyKey: string | undefined;
  readonly sequence: number | undefined;
  readonly sinceMs: number;
  readonly deadlineMs: number;
  isAlone: boolean;
  batch: ProduceBatch | undefined = undefined;
  /** As in `Offer`. */
  shared: Delivery | undefined = undefined;
  place: Place | undefined = undefined;
  /** True if the program has given the call a `timeoutMs`. */
  hasOwnTimeout = false;
  named: DeliveryTerms["named"] = undefined;
  endsBatch = false;
  isSettled = false;
  #toResult: ((receipt: BatchReceipt) => unknown) | undefined = undefined;
  /** The functions of the promise that the caller has. */
  #resolve: ((result: never) => void) | undefined = undefined;
  #reject: ((error: ProglogError) => void) | undefined = undefined;
  /** Called when the call has succeeded or failed. */
  onSettled: (() => void)[] | undefined = undefined;

  constructor(contents: readonly NewContent[], bytes: number, terms: CallTerms) {
    this.contents = contents;
    this.count = contents.length;
    this.bytes = bytes;
    this.hasDetails = contents.some(hasDetails);
    this.expectedOffset = terms.expectedOffset;
    this.ifUnchanged = terms.ifUnchanged;
    this.w = terms.w;
    this.sequence = terms.sequence;
    this.idempotencyKey = terms.idempotencyKey;
    this.sinceMs = terms.sinceMs;
    this.deadlineMs = terms.deadlineMs;
    this.isAlone = terms.isAlone;
  }

  get size(): number {
    return this.bytes;
  }

  get delivery(): typeof unsent {
    return this.batch?.delivery ?? this.shared ?? unsent;
  }

  /** True if the call can travel in a series (core/series-line.ts). */
  get fitsSeries(): boolean {
    if (this.idempotencyKey === undefined || this.hasDetails) return false;
    return (this.expectedOffset ?? this.ifUnchanged ?? this.w ?? this.move) === undefined;
  }

  /** True if the call has no option that a series would have to carry. */
  get isPlain(): boolean {
    return !this.isAlone && !this.hasDetails && (this.w ?? this.move) === undefined;
  }

  /** Makes the promise of this call. @param toResult Makes its result from the receipt. */
  promise<Result>(toResult: (receipt: BatchReceipt) => Result): Promise<Result> {
    this.#toResult = toResult;
    return new Promise<Result>((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** Drops `contents`, which isn't needed once the records are encoded. */
  forgetContents(): void {
    this.contents = noContents;
  }

  /** Ends the call. Must be called only once. */
  settle(result: BatchReceipt | ProglogError): void {
    this.isSettled = true;
    this.batch?.delivery.told(result instanceof ProglogError ? result.outcome : "applied");
    // `#resolve` and `#toResult` were stored together, and agree on a type that the class omits.
    if (result instanceof ProglogError) this.#reject?.(result);
    else this.#resolve?.(this.#toResult?.(result) as never);
    if (this.onSettled !== undefined) for (const tell of this.onSettled) tell();
  }
}

/** Resolves or rejects a call, unless that has already happened. */
export type Settle = (call: ProduceCall, result: BatchReceipt | ProglogError) => void;

/** One append. */
export interface ProduceBatch {
  readonly calls: readonly ProduceCall[];
  readonly records: Buffer;
  readonly count: number;
  /**
   * The number of this append among those of the producer. Unlike `sequence`, it never leaves gaps.
   */
  ordinal: number;
  readonly producerId: string;
  sequence: number;
  /** True once the node was told to stop waiting for copies. */
  isWithdrawn: boolean;
  /** As in `ProducerSequence`, for the newest try. Undefined if it takes no part in a chain. */
  isChained: boolean | undefined;
  tries: number;
  readonly delivery: Delivery;
}

/** Makes one batch from calls. */
export function batchOf(
  calls: readonly ProduceCall[],
  place: Pick<ProduceBatch, "ordinal" | "producerId" | "sequence">,
): ProduceBatch {
  const records = joinRecords(calls);
  let count = 0;
  for (const call of calls) count += call.count;
  const batch: ProduceBatch = {
    calls,
    records,
    count,
    ordinal: place.ordinal,
    producerId: place.producerId,
    sequence: place.sequence,
    isWithdrawn: false,
    isChained: undefined,
    tries: 0,
    delivery: new Delivery({
      named: calls[0]?.named,
      parts: calls.slice(0, 1),
    }),
  };
  for (const call of calls) call.batch = batch;
  return batch;
}

/** Makes the message for a batch. */
export function requestOf(
  batch: ProduceBatch,
  { id, timeoutMs }: { id: number; timeoutMs: number },
  log: WhichLog,
): BatchRequest {
  const { records, count, producerId, sequence, delivery, calls } = batch;
  const { expectedOffset, w, step, ifUnchanged, idempotencyKey } = calls[0] ?? {};
  return {
    id,
    records,
    count,
    timeoutMs,
    ...(calls.some((call) => call.hasDetails) ? { hasDetails: true } : {}),
    // Release 0.2.0 would ignore the key, but it refuses a sequence without a producer.
    ...(idempotencyKey === undefined ? { producerId } : { idempotencyKey }),
    sequence,
    since: delivery.since,
    isChained: batch.isChained,
    log: log.log,
    logName: log.logName,
    ...(expectedOffset === undefined ? {} : { expectedOffset }),
    ...(typeof w === "number" ? { copies: w } : {}),
    ...(w === "all" ? { allCopies: true } : {}),
    ...fieldOf(joinedStep(step, calls.at(-1)?.move)),
    ...(ifUnchanged === undefined ? {} : { ifUnchanged }),
    traceparents: tracesOfCalls(calls),
  };
}

/** Makes the message that tells a node to stop waiting for copies of a batch. */
export function withdrawalOf(id: number): BatchRequest {
  const nothing = { records: Buffer.alloc(0), count: 0, timeoutMs: 0 };
  return { id, ...nothing, isWithdrawn: true };
}

/** Resolves each call of a batch with the place of its records. */
export function settleApplied(batch: ProduceBatch, receipt: BatchReceipt, settle: Settle): void {
  const { timestampMs, duplicate } = receipt;
  let { offset } = receipt;
  for (const call of batch.calls) {
    // The answer to a duplicate describes the original append, which may have another count.
    const count = batch.calls.length === 1 ? receipt.count : call.count;
    settle(call, { offset, count, timestampMs, duplicate });
    offset += count;
  }
}
