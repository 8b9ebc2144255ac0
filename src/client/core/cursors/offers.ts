/**
 * The calls that producers offer to their loop, and which of them fit into one shared append.
 * shared-moves.ts sends it.
 */
import { atomicPartsMax } from "../../../common/api/atomic.js";
import type { AtomicReceipt } from "../../../common/api/atomic.js";
import type { CursorMove } from "../../../common/api/log-description.js";
import type { ProglogError } from "../../../common/errors.js";
import type { Delivery, unsent } from "../appends/delivery.js";

/** Always a `LogLookup`, whose file depends on this one. */
interface OfferedLog {
  readonly name: string;
  readonly isSure: boolean;
  readonly hold: Promise<void> | undefined;
}

/** A call that its producer offers for a shared append. It has no conditions. */
export interface Offer {
  readonly call: {
    readonly isSettled: boolean;
    readonly deadlineMs: number;
    readonly traceparent: string | undefined;
    /** That of the shared append, while the call is in one. It decides the call's outcome. */
    delivery: typeof unsent;
  };
  /** Calls of the same producer need no atomic append (joined-moves.ts). */
  readonly producer: object;
  readonly parts: readonly { readonly lookup: OfferedLog; readonly count: number }[];
  /** How much of a full request the call takes. */
  readonly share: number;
  /** The earlier appends that it must not overtake, apart from those of its loop. */
  readonly gates: readonly { readonly isOpen: boolean }[];
  isReady(): boolean;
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

/** Collects the calls that fit into one request. */
export class Run {
  readonly offers: Offer[] = [];
  readonly #logs = new Map<string, OfferedLog>();
  readonly #countMax: number;
  #share = 0;

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  /** @returns False if the run must end before this call. */
  add(offer: Offer): boolean {
    this.#share += offer.share;
    if (this.#share > 1 || this.offers.length >= this.#countMax) return false;
    if (offer.call.isSettled || !offer.isReady()) return false;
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
