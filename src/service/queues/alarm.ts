/**
 * Decides when a queue's next round runs (dispatcher.ts). Any number of requests for a round are
 * served by one.
 */
import { dueNow, setDueTimer } from "../../common/clock.ts";
import type { Clock, Timer } from "../../common/clock.ts";

/** The cluster's time may be corrected, so a due time is rechecked at least this often. */
const wakeMsMax = 60_000;

export class Alarm {
  readonly #clock: Clock;
  readonly #round: (hasTimerFired: boolean) => void;
  #isDueSoon = false;
  #isDueAfterTurn = false;
  #timer: Timer | undefined;
  /** When the timer fires, by the monotonic clock. */
  #atMs = Infinity;
  /** When a job is due or a rate limit ends, by `dueNow`. */
  #dueMs = Infinity;
  #isClosed = false;

  constructor(clock: Clock, round: (hasTimerFired: boolean) => void) {
    this.#clock = clock;
    this.#round = round;
  }

  /** Asks for a round once the current code has run, because jobs may have become ready. */
  readonly soon = (): void => {
    if (this.#isDueSoon) return;
    this.#isDueSoon = true;
    queueMicrotask(() => {
      this.#isDueSoon = false;
      if (!this.#isClosed) this.#round(false);
    });
  };

  /** Asks for a round once this turn of the event loop has read all its calls. */
  afterTurn(): void {
    if (this.#isDueAfterTurn) return;
    this.#isDueAfterTurn = true;
    this.#clock.defer(() => {
      this.#isDueAfterTurn = false;
      if (!this.#isClosed) this.#round(false);
    });
  }

  /** Asks for a round at this time of the monotonic clock, or earlier. */
  at(atMs: number): void {
    if (atMs >= this.#atMs || this.#isClosed) return;
    this.#timer?.cancel();
    this.#atMs = atMs;
    const delayMs = Math.max(1, Math.ceil(atMs - this.#clock.now()));
    this.#timer = setDueTimer(this.#clock, delayMs, this.#fire, () => this.#dueMs);
  }

  readonly #fire = (): void => {
    this.#atMs = Infinity;
    this.#round(true);
  };

  /**
   * Asks for a round when the rate limit ends, and when the next job is due.
   *
   * @param due.limitMs A time of `dueNow`.
   * @param due.jobInMs A delay.
   */
  plan({ limitMs, jobInMs }: { readonly limitMs: number; readonly jobInMs: number }): void {
    this.#dueMs = limitMs;
    this.at(limitMs - (this.#clock.sleptMs ?? 0));
    if (jobInMs === Infinity) return;
    this.#dueMs = Math.min(limitMs, dueNow(this.#clock) + jobInMs);
    this.in(Math.min(jobInMs, wakeMsMax));
  }

  in(delayMs: number): void {
    this.at(this.#clock.now() + delayMs);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }
}
