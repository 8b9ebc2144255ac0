/**
 * Sends shared appends. A shared append is one atomic append that combines consecutive calls of a
 * consumer which don't have the same producer: appends to several logs, atomic appends and cursor
 * commits (ADR-0096). Meanwhile, each call stays queued in its own producer, with its timeout and
 * its signal.
 *
 * This is only an optimization. If the shared append is certainly not applied, the first call is
 * sent separately, with the usual retries and errors. The other calls are then combined again, half
 * as many at a time.
 *
 * Invariant: a call is sent separately only if no shared append that contains it can be applied.
 */
import type { AtomicReceipt } from "../../../common/api/transactions/atomic.ts";
import type { CursorMove } from "../../../common/api/log-description.ts";
import { present } from "../../../common/assert.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Outcome } from "../../../common/errors.ts";
import { Delivery, unsent } from "../writes/delivery.ts";
import type { Calls } from "../calls/calls.ts";
import type { OffsetRange, Sharing } from "../writes/cursor-moves.ts";
import { Run } from "../writes/offers.ts";
import type { Offer, SharedPart } from "../writes/offers.ts";

/** After this many failures in a row, assume that shared appends are blocked, as by a proxy. */
const failuresMax = 3;
/** Refusals that an append with fewer calls may avoid. */
const avoidable: ReadonlySet<string> = new Set([
  "record-too-large",
  "invalid-request",
  "unknown-log",
  "overloaded",
]);

export class SharedMoves implements Sharing {
  readonly #calls: Calls;
  readonly #moveOf: (range: OffsetRange) => Promise<CursorMove>;
  #countMax = Infinity;
  #failures = 0;
  #hasWorked = false;

  constructor(calls: Calls, moveOf: (range: OffsetRange) => Promise<CursorMove>) {
    this.#calls = calls;
    this.#moveOf = moveOf;
  }

  /**
   * True if the last shared append was applied. Only then does the back-pressure estimate for
   * `ready()` assume that later calls will be combined too.
   */
  get hasWorked(): boolean {
    return this.#hasWorked;
  }

  /** Starts collecting offers. Returns undefined while shared appends are assumed to be blocked. */
  newRun(): Run | undefined {
    return this.#calls.features.has("sharedMoves") ? new Run(this.#countMax) : undefined;
  }

  /**
   * Sends a shared append, and settles its calls. If the outcome is `not_applied`, the calls stay
   * queued in their producers instead. Never rejects.
   */
  async send({ offers }: Run, range: OffsetRange, ended: Promise<unknown>): Promise<Outcome> {
    const delivery = new Delivery({ parts: [] });
    const calls = offers.map(({ call }) => call);
    for (const call of calls) call.delivery = delivery;
    try {
      const parts = partsOf(offers);
      const cursor = await this.#moveOf(range);
      const send = present(this.#calls.sendShared, "a client has atomic appends");
      settleAll(offers, parts, await send({ parts, cursor, delivery, calls, ended }));
      this.#hasWorked = true;
      this.#failures = 0;
      this.#countMax *= 2;
      return "applied";
    } catch (thrown) {
      const error = ProglogError.from(thrown);
      this.#failed(error, offers.length);
      if (delivery.mayBeApplied) {
        for (const offer of offers) offer.settle(error);
        return "unknown";
      }
      for (const call of calls) call.delivery = unsent;
      return "not_applied";
    }
  }

  #failed({ code, retryable }: ProglogError, count: number): void {
    this.#hasWorked = false;
    this.#countMax = Math.max(2, Math.ceil(count / 2));
    const isDenied = code === "permission-denied" && !retryable;
    if (count <= 2 || !(avoidable.has(code) || isDenied)) this.#failures += 1;
    // With `not-found`, a proxy has said that it blocks the method.
    if (code === "not-found" || this.#failures >= failuresMax)
      this.#calls.features.refused("sharedMoves");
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
