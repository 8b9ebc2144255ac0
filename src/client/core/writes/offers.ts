/**
 * Collects calls for a shared append: one atomic append that combines consecutive calls of a
 * consumer. shared-moves.ts sends it.
 */
import { atomicPartsMax } from "../../../common/api/transactions/atomic.ts";
import type { AtomicReceipt } from "../../../common/api/transactions/atomic.ts";
import type { CursorMove } from "../../../common/api/log-description.ts";
import type { ProglogError } from "../../../common/errors.ts";
import type { Delivery, unsent } from "./delivery.ts";

/** The fields of `LogLookup` that are used here. Importing that class would create a cycle. */
interface OfferedLog {
  readonly name: string;
  readonly isSure: boolean;
  readonly hold: Promise<void> | undefined;
}

/**
 * Lets a consumer send a call in a shared append, on behalf of the call's producer. The call stays
 * in the producer's queue, and the producer sends it if the consumer doesn't. Calls with conditions
 * are never offered.
 */
export interface Offer {
  readonly call: {
    readonly isSettled: boolean;
    readonly deadlineMs: number;
    readonly traceparent: string | undefined;
    /**
     * Tracks whether the call may have been applied. While the call is part of a shared append,
     * this is the shared append's `Delivery`, so the call has the same outcome.
     */
    delivery: typeof unsent;
  };
  /** Identifies the producer. Calls of one producer can share a batch instead (joined-moves.ts). */
  readonly producer: object;
  readonly parts: readonly { readonly lookup: OfferedLog; readonly count: number }[];
  /** The fraction of a full request that the call fills. */
  readonly share: number;
  /**
   * These gates open when the earlier appends that this call must not overtake have settled. They
   * don't cover appends of the same consumer, which `CursorMoves` keeps in order.
   */
  readonly gates: readonly { readonly isOpen: boolean }[];
  /** False while the producer must send something else first. Missing if it never must. */
  isReady?(): boolean;
  /** The records of a part, in the form that the client's `AtomicWire.join` takes. */
  recordsOf(part: number): unknown;
  settle(result: AtomicReceipt | ProglogError): void;
}

/** The records of all calls for one log. */
export interface SharedPart {
  readonly lookup: OfferedLog;
  readonly records: unknown[];
  count: number;
}

export interface SharedAppend {
  readonly parts: readonly SharedPart[];
  readonly cursor: CursorMove;
  readonly delivery: Delivery;
  readonly calls: readonly Offer["call"][];
  /** Resolves when all calls have ended. */
  readonly ended: Promise<unknown>;
}

/** A run of consecutive offers that fit into one request. */
export class Run {
  readonly offers: Offer[] = [];
  readonly #logs = new Map<string, OfferedLog>();
  readonly #countMax: number;
  #share = 0;

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  /** Adds an offer. @returns False if it can't be included, which ends the run. */
  add(offer: Offer): boolean {
    this.#share += offer.share;
    if (this.#share > 1 || this.offers.length >= this.#countMax) return false;
    if (offer.call.isSettled || offer.isReady?.() === false) return false;
    if (offer.gates.some(({ isOpen }) => !isOpen)) return false;
    for (const { lookup } of offer.parts) {
      const isSame = (this.#logs.get(lookup.name) ?? lookup) === lookup;
      if (!isSame || !lookup.isSure || lookup.hold !== undefined) return false;
      this.#logs.set(lookup.name, lookup);
    }
    if (this.#logs.size > atomicPartsMax) return false;
    this.offers.push(offer);
    return true;
  }
}
