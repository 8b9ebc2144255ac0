/**
 * Collects calls for a shared append: one atomic append that combines consecutive calls of a
 * consumer (cursors/shared-moves.ts), or of one turn (transactions/atomic/adjacent-calls.ts).
 *
 * Invariant: a call is sent separately only if no shared append that contains it can be applied.
 */
import { atomicPartsMax } from "../../../common/api/transactions/atomic.ts";
import type { AtomicReceipt } from "../../../common/api/transactions/atomic.ts";
import type { CursorMove } from "../../../common/api/log-description.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Outcome } from "../../../common/errors.ts";
import { Delivery, unsent } from "./delivery.ts";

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
interface SharedPart {
  readonly lookup: OfferedLog;
  readonly records: unknown[];
  count: number;
}

export interface SharedAppend {
  readonly parts: readonly SharedPart[];
  readonly cursor?: CursorMove;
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

  /** Sends the append, and settles its calls unless the outcome is `not_applied`. Never rejects. */
  async send(
    send: (joined: Omit<SharedAppend, "cursor" | "ended">) => Promise<AtomicReceipt>,
  ): Promise<{ outcome: Outcome; error?: ProglogError }> {
    const { offers } = this;
    const delivery = new Delivery({ parts: [] });
    const calls = offers.map(({ call }) => call);
    for (const call of calls) call.delivery = delivery;
    try {
      const parts = partsOf(offers);
      settleAll(offers, parts, await send({ parts, delivery, calls }));
      return { outcome: "applied" };
    } catch (thrown) {
      const error = ProglogError.from(thrown);
      if (delivery.mayBeApplied) {
        for (const offer of offers) offer.settle(error);
        return { outcome: "unknown", error };
      }
      for (const call of calls) call.delivery = unsent;
      return { outcome: "not_applied", error };
    }
  }
}

function partsOf(offers: readonly Offer[]): SharedPart[] {
  const parts = new Map<object, SharedPart>();
  for (const offer of offers) {
    for (const [nth, { lookup, count }] of offer.parts.entries()) {
      const part = parts.get(lookup) ?? { lookup, records: [], count: 0 };
      parts.set(lookup, part);
      part.records.push(offer.recordsOf(nth));
      part.count += count;
    }
  }
  return [...parts.values()];
}

/** Resolves each call with the offsets of its own records. */
function settleAll(
  offers: readonly Offer[],
  parts: readonly SharedPart[],
  receipt: AtomicReceipt,
): void {
  const next = new Map(parts.map(({ lookup }, nth) => [lookup, receipt.results[nth]?.offset]));
  for (const offer of offers) {
    const results = offer.parts.map(({ lookup, count }) => {
      const offset = next.get(lookup);
      if (typeof offset !== "number")
        throw new ProglogError("outcome-unknown", "The node didn't return the records' offsets.");
      next.set(lookup, offset + count);
      return { offset, count };
    });
    offer.settle({ results, timestampMs: receipt.timestampMs, duplicate: false });
  }
}
