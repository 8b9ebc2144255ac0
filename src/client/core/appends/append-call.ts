/**
 * A call of `produce`, and the batch that carries it. docs/internals/client.md has their states.
 *
 * Invariant: once a batch may have been applied, every further try has the same calls.
 */
import { assert, present } from "../../../common/assert.js";
import { ProglogError } from "../../../common/errors.js";
import { joinedStep } from "../cursors/joined-moves.js";
import type { PendingStep } from "../cursors/joined-moves.js";
import type { AfterStep, WriteConcern } from "../options/append-options.js";
import { Delivery, unsent } from "./delivery.js";
import type { AppendName, Conditions, DeliveryTerms } from "./delivery.js";
import type { Place } from "./lane.js";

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

/** The checked options of a call. */
export interface CallTerms extends Conditions, Pick<DeliveryTerms, "named"> {
  /** Undefined for the default, `majority`. */
  readonly w?: WriteConcern | undefined;
  readonly idempotencyKey?: string | undefined;
  /** Only if the program has named the append. With an `idempotencyKey`, it is 0. */
  readonly sequence?: number | undefined;
  /** Only if the program has given one. */
  readonly timeoutMs?: number | undefined;
}

type CallState = "waiting" | "queued" | "batched" | "settled";

const noTerms: CallTerms = {};
const callEnded = new ProglogError("unavailable", "The call has ended.");

/**
 * Each transport adds the records. Thousands of calls wait at a time, and garbage-collecting them
 * can take longer than all other work. So a call refers to as few other objects as possible.
 */
export abstract class AppendCall {
  /** Number of records. */
  abstract readonly count: number;
  /** Roughly how many bytes they add to a request. */
  abstract readonly size: number;
  terms = noTerms;
  startMs = 0;
  deadlineMs = 0;
  traceparent: string | undefined;
  /** Resolves with `step`: a cursor to move, or a job to finish, together with the append. */
  move: PendingStep | undefined;
  step: AfterStep | undefined;
  /** True while the call waits for its `step` or a check. It may still join an earlier move. */
  isHeld = false;
  /** True if the call needs a batch of its own. */
  isAlone = false;
  /** False if a series can't carry the call. Only calls that are alone gain from a series. */
  fitsSeries = true;
  /** True if no later call may share its request (split.ts). */
  endsBatch = false;
  /** That of its batch, or of a shared append of its loop (`Offer`). */
  delivery = unsent;
  place: Place | undefined;
  onSettled: (() => void)[] | undefined;
  #state: CallState = "waiting";
  #toResult: ((receipt: BatchReceipt) => unknown) | undefined;
  #resolve: ((result: never) => void) | undefined;
  #reject: ((error: ProglogError) => void) | undefined;

  /** The records, in the form that `AtomicWire.join` takes. */
  abstract get records(): unknown;

  get state(): CallState {
    return this.#state;
  }

  get isSettled(): boolean {
    return this.#state === "settled";
  }

  go(from: CallState, to: CallState): void {
    assert(this.#state === from && from !== "settled", "a call is in one place");
    this.#state = to;
  }

  /** Makes the promise of this call. @param toResult Makes its result from the receipt. */
  promise<Result>(toResult: (receipt: BatchReceipt) => Result): Promise<Result> {
    this.#toResult = toResult;
    return new Promise<Result>((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** A signal for a request that is made only for this call. */
  untilSettled(): AbortSignal {
    const ending = new AbortController();
    (this.onSettled ??= []).push(() => ending.abort(callEnded));
    return ending.signal;
  }

  /** Gives the program its result. */
  tell(result: BatchReceipt | ProglogError): void {
    this.delivery.told(result instanceof ProglogError ? result.outcome : "applied");
    // `#resolve` and `#toResult` were stored together, and agree on a type that the class omits.
    if (result instanceof ProglogError) this.#reject?.(result);
    else this.#resolve?.(this.#toResult?.(result) as never);
    if (this.onSettled !== undefined) for (const tell of this.onSettled) tell();
  }
}

/** One append, with all its tries. */
export class Batch<Call extends AppendCall> {
  state: "series" | "single" | "fencing" | "done" = "single";
  calls: readonly Call[];
  /** Those of its calls, which agree in all that a request carries. */
  readonly terms: CallTerms;
  readonly delivery: Delivery;
  name: AppendName;
  /** Counts the batches of the producer. Unlike the sequence, it never leaves gaps. */
  ordinal: number;
  /** As in `ProducerSequence`, for the newest try. Undefined if it takes no part in a chain. */
  isChained: boolean | undefined;
  /** How often it was sent alone. */
  tries = 0;

  constructor(calls: readonly Call[], name: AppendName, ordinal: number) {
    this.calls = calls;
    this.terms = present(calls[0], "a batch has a call").terms;
    this.delivery = new Delivery({ named: this.terms.named, parts: [this.terms] });
    this.name = name;
    this.ordinal = ordinal;
    for (const call of calls) {
      assert(calls.length === 1 || !call.isAlone, "a call with conditions has its own batch");
      call.delivery = this.delivery;
    }
  }

  get count(): number {
    return this.calls.reduce((sum, { count }) => sum + count, 0);
  }

  get size(): number {
    return this.calls.reduce((sum, { size }) => sum + size, 0);
  }

  get step(): AfterStep | undefined {
    return joinedStep(this.calls[0]?.step, this.calls.at(-1)?.move);
  }

  get isWanted(): boolean {
    return this.calls.some(({ isSettled }) => !isSettled);
  }

  /** How long a node may take. With `w`, each call must learn its offset before its deadline. */
  get deadlineMs(): number {
    const open = this.calls.filter(({ isSettled }) => !isSettled);
    const pick = this.terms.w === undefined ? Math.max : Math.min;
    return open.reduce((ms, call) => pick(ms, call.deadlineMs), open[0]?.deadlineMs ?? 0);
  }

  /** The fields by which the cluster recognizes a repeat. */
  get identity(): {
    since: number;
    idempotencyKey?: string;
    producerId?: string;
    sequence?: number;
  } {
    const { idempotencyKey } = this.terms;
    const { since } = this.delivery;
    if (idempotencyKey !== undefined) return { idempotencyKey, since };
    return { producerId: this.name.id, sequence: this.name.sequence, since };
  }
}
