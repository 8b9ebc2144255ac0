/**
 * Notices when a command has waited too long for the cluster. The time that the command waits for
 * the reader of its output doesn't count.
 */
import type { Clock, Timer } from "../../../common/clock.ts";

/** Aborts a signal when nothing has arrived for too long. Time during a pause doesn't count. */
export class StallTimeout {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #over = new AbortController();
  #sinceMs = Infinity;
  #timer: Timer | undefined;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  get over(): AbortSignal {
    return this.#over.signal;
  }

  start(): void {
    this.#sinceMs = this.#clock.now();
    this.#arm(this.#timeoutMs);
  }

  pause(): void {
    this.#sinceMs = Infinity;
  }

  resume(): void {
    this.#sinceMs = this.#clock.now();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /**
   * Sets the timer for the next check. The timer isn't reset for each record, because there are far
   * more records than checks.
   */
  #arm(delayMs: number): void {
    this.#timer = this.#clock.setTimer(delayMs, () => {
      const leftMs = this.#sinceMs + this.#timeoutMs - this.#clock.now();
      if (leftMs <= 0) this.#over.abort(new Error("nothing arrived in time"));
      else this.#arm(Math.min(this.#timeoutMs, Math.ceil(leftMs)));
    });
  }
}
