/**
 * A clock that a test advances by hand. Timers fire in order. All work that a timer causes, except
 * for real I/O, is done before the next one fires.
 */
import type { Clock, Timer } from "../../../src/common/clock.ts";

interface Due {
  readonly atMs: number;
  readonly fire: () => void;
}

export class ManualClock implements Clock {
  #nowMs = 1000;
  readonly #timers = new Set<Due>();

  now(): number {
    return this.#nowMs;
  }

  wallNow(): number {
    return 1_700_000_000_000 + this.#nowMs;
  }

  setTimer(delayMs: number, fire: () => void): Timer {
    const due = { atMs: this.#nowMs + delayMs, fire };
    this.#timers.add(due);
    return {
      cancel: () => {
        this.#timers.delete(due);
      },
    };
  }

  defer(run: () => void): void {
    setImmediate(run);
  }

  /** Number of timers that have neither fired nor been cancelled. */
  get timerCount(): number {
    return this.#timers.size;
  }

  async advance(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    await turns();
    for (;;) {
      const [next] = [...this.#timers].sort((a, b) => a.atMs - b.atMs);
      if (next === undefined || next.atMs > endMs) break;
      this.#nowMs = Math.max(this.#nowMs, next.atMs);
      this.#timers.delete(next);
      next.fire();
      await turns();
    }
    this.#nowMs = endMs;
  }
}

/** Runs all work that is ready. */
export async function turns(): Promise<void> {
  for (let turn = 0; turn < 5; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}
