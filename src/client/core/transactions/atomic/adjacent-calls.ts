/**
 * Lets consecutive atomic appends of one turn share an append, as plain appends share a batch
 * (ADR-0070). If that append is certainly not applied, each call is sent alone, and so gets its own
 * retries and its own error.
 *
 * Invariant: calls are first sent in the order in which they were made.
 */
import { onAbort } from "../../../../common/abort.ts";
import type { AtomicReceipt } from "../../../../common/api/transactions/atomic.ts";
import type { Clock } from "../../../../common/clock.ts";
import { ProglogError } from "../../../../common/errors.ts";
import { Run } from "../../writes/offers.ts";
import type { Offer, SharedAppend } from "../../writes/offers.ts";

export interface AdjacentCall {
  /** Aborts when the call ends early. */
  readonly signal: AbortSignal;
  readonly sendAlone: () => Promise<AtomicReceipt>;
  /** Gets the error of a shared append that may have been applied, just before the call fails. */
  readonly onUnknown: (error: ProglogError) => void;
}

type Send = (append: SharedAppend) => Promise<AtomicReceipt>;

/** The calls that wait for the end of the turn. */
interface Gathered {
  readonly run: Run;
  readonly results: Promise<AtomicReceipt>[];
  readonly fallbacks: (() => void)[];
}

export class AdjacentCalls {
  readonly #scheduler: Pick<Clock, "defer">;
  readonly #send: Send;
  #open: Gathered | undefined;

  constructor(scheduler: Pick<Clock, "defer">, send: Send) {
    this.#scheduler = scheduler;
    this.#send = send;
  }

  /** Sends a call at the end of the turn, or sooner. @throws ProglogError; the signal's reason. */
  share(terms: Omit<Offer, "settle">, call: AdjacentCall): Promise<AtomicReceipt> {
    const { signal, sendAlone, onUnknown } = call;
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<AtomicReceipt>();
    const settle = (result: AtomicReceipt | ProglogError): void => {
      forget();
      if (result instanceof ProglogError) {
        onUnknown(result);
        reject(result);
      } else resolve(result);
    };
    const gathered = this.#gather({ settle, ...terms });
    if (gathered === undefined) return sendAlone();
    const forget = onAbort(signal, () => reject(signal.reason));
    gathered.results.push(promise);
    gathered.fallbacks.push(() => {
      forget();
      if (!signal.aborted) resolve(sendAlone());
    });
    return promise;
  }

  /** Sends the calls that are waiting, so that the next one doesn't overtake them. */
  flush(): void {
    if (this.#open === undefined) return;
    const { run, results, fallbacks } = this.#open;
    this.#open = undefined;
    const separate = (): void => fallbacks.forEach((fallBack) => fallBack());
    if (fallbacks.length === 1) {
      separate();
      return;
    }
    const ended = Promise.allSettled(results);
    void run
      .send((joined) => this.#send({ ended, ...joined }))
      .then(({ outcome }) => outcome === "not_applied" && separate());
  }

  /** @returns Undefined if the call can't share an append even with later calls. */
  #gather(offer: Offer): Gathered | undefined {
    if (this.#open?.run.add(offer) === true) return this.#open;
    this.flush();
    const run = new Run(Infinity);
    if (!run.add(offer)) return undefined;
    this.#scheduler.defer(() => this.flush());
    return (this.#open = { run, results: [], fallbacks: [] });
  }
}
