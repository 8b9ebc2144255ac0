/**
 * Limits how long a consumer without `follow` waits for its next record, or for a node to confirm
 * that the log has no more.
 */
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { silent, withCause } from "../support/errors.ts";

/** Warn after this many refusals. Before that, another server may still have capacity. */
const refusalsMax = 5;
/** A consumer retries after the last two codes only if they come from a proxy. */
const refusals: ReadonlySet<string> = new Set([
  "overloaded",
  "unauthenticated",
  "permission-denied",
]);

export class ConsumerTimeout {
  readonly #clock: Clock;
  readonly timeoutMs: number | undefined;
  /** The server that the consumer reads from. The error names it if no try has failed. */
  server: string | undefined;
  readonly #late = new AbortController();
  #timer: Timer | undefined;
  /** The offset that the consumer waits for, if it waits. */
  #next: number | undefined;
  #isPaused = false;
  /** Why the log couldn't be read since the last record. */
  #reason: ProglogError | undefined;
  readonly #onFull: ((error: ProglogError) => void) | undefined;
  /** How often servers have refused the consumer since the last record. */
  #refusals = 0;

  /**
   * @param timeoutMs Undefined: no limit.
   * @param onFull Called if a consumer without a timeout keeps being refused.
   */
  constructor(clock: Clock, timeoutMs: number | undefined, onFull?: (error: ProglogError) => void) {
    this.#onFull = timeoutMs === undefined ? onFull : undefined;
    this.#clock = clock;
    this.timeoutMs = timeoutMs;
  }

  /** Aborts at the limit, with the error for the caller. */
  get signal(): AbortSignal {
    return this.#late.signal;
  }

  /**
   * Starts measuring the wait, unless it is already being measured.
   *
   * @param next The offset after the last record.
   */
  start(next: number): void {
    const { timeoutMs } = this;
    this.#next = next;
    if (timeoutMs === undefined || this.#isPaused) return;
    this.#timer ??= this.#clock.setTimer(timeoutMs, () => {
      this.#late.abort(this.#error(next, timeoutMs));
    });
  }

  /** Suspends the timeout of a consumer that reads ahead, while the program handles a batch. */
  pause(): void {
    this.#isPaused = true;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#next !== undefined) this.start(this.#next);
  }

  /**
   * Remembers why a try failed. `cannot-confirm` isn't replaced by a later error, because it
   * explains more than the error of a node that is down.
   */
  failed(error: unknown): void {
    if (!(error instanceof ProglogError)) return;
    if (refusals.has(error.code) && (this.#refusals += 1) === refusalsMax) this.#onFull?.(error);
    if (this.#reason?.code !== "cannot-confirm") this.#reason = error;
  }

  /** Stops measuring, because a record has arrived or the consumer has ended. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#next = undefined;
    this.#reason = undefined;
    this.#refusals = 0;
  }

  #error(next: number, timeoutMs: number): ProglogError {
    const cause = this.#reason;
    const where = `from offset ${String(next)} on`;
    const isRead = cause?.code === "cannot-confirm";
    const what = isRead ? "confirmed that there are no more records" : "returned the records";
    const { server } = this;
    const late = `No node ${what} ${where} within ${Math.round(timeoutMs)} ms.`;
    const detail = withCause(cause ?? (server === undefined ? undefined : silent(server)), late);
    const code = isRead ? "cannot-confirm" : "unavailable";
    return new ProglogError(code, detail, { outcome: null, cause });
  }
}
