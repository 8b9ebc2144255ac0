/**
 * Decides when a queue's next round runs (dispatcher.ts). Any number of requests for a round are
 * served by one.
 */
import type { Clock, Timer } from "../../common/clock.ts";

export class Alarm {
  readonly #clock: Clock;
  readonly #round: (hasTimerFired: boolean) => void;
  #isDueSoon = false;
  #isDueAfterTurn = false;
  #timer: Timer | undefined;
  /** When the timer fires, by the monotonic clock. */
  #atMs = Infinity;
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
    this.#timer = this.#clock.setTimer(Math.max(1, Math.ceil(atMs - this.#clock.now())), () => {
      this.#atMs = Infinity;
      this.#round(true);
    });
  }

  in(delayMs: number): void {
    this.at(this.#clock.now() + delayMs);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }
}
