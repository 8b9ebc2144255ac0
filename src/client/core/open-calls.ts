/**
 * Tracks the calls that a client has under way. Each call ends at the latest when its caller's
 * signal aborts or the client closes. While a call is under way, it keeps the process alive.
 *
 * The clock's timers don't keep the process alive, and while no node can be reached there is no
 * socket either. Without `Hold`, a program that awaits a retry would simply exit.
 */
import { closedError } from "../grpc/call-errors.js";
import { onAbort, signalOf } from "./on-abort.js";

/** Keeps the process alive while something is pending. */
export class Hold {
  #count = 0;
  #port: InstanceType<typeof MessageChannel>["port1"] | undefined;
  #isReleased = false;

  take(): void {
    this.#count += 1;
    if (this.#isReleased) return;
    if (this.#port === undefined) {
      this.#port = new MessageChannel().port1;
      this.#port.start();
    }
    if (this.#count === 1) this.#port.ref();
  }

  give(): void {
    this.#count -= 1;
    if (this.#count === 0) this.#port?.unref();
  }

  /** Stops keeping the process alive, permanently. */
  release(): void {
    this.#isReleased = true;
    this.#port?.close();
    this.#port = undefined;
  }
}

/**
 * Wraps the promise of each call. A simulation uses it to advance its time while a caller waits.
 */
export type Attend = <T>(work: Promise<T>) => Promise<T>;

/** A call that is under way. */
export interface Operation {
  /** Aborts with the reason of the caller's signal, or with an error when the client is closed. */
  readonly signal: AbortSignal;
  end(): void;
}

export class Operations {
  readonly #hold: Hold;
  readonly #controllers = new Set<AbortController>();
  #isClosed = false;

  constructor(hold: Hold) {
    this.#hold = hold;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /**
   * Starts an operation.
   *
   * @param given Signals, each of which ends the operation.
   * @throws a signal's reason if it has already aborted; ProglogError `unavailable` if the client
   *   is closed, and `invalid-request` for anything that isn't a signal.
   */
  begin(...given: readonly (AbortSignal | undefined)[]): Operation {
    if (this.#isClosed) throw closedError(null);
    const signals = given.map(signalOf).filter((signal) => signal !== undefined);
    for (const signal of signals) signal.throwIfAborted();
    const controller = new AbortController();
    const abort = (): void => controller.abort(signals.find(({ aborted }) => aborted)?.reason);
    const forgets = signals.map((signal) => onAbort(signal, abort));
    this.#controllers.add(controller);
    this.#hold.take();
    return {
      signal: controller.signal,
      end: () => {
        for (const forget of forgets) forget();
        if (this.#controllers.delete(controller)) this.#hold.give();
      },
    };
  }

  /** Ends all operations. */
  close(): void {
    this.#isClosed = true;
    for (const controller of this.#controllers) controller.abort(closedError(null));
  }
}

/** Waits for a promise, or rejects with the signal's reason if the signal aborts first. */
export async function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  signal.throwIfAborted();
  return new Promise<T>((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    signal.addEventListener("abort", abort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}
