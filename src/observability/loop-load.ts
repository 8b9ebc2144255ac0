/**
 * Measures which share of the recent time the event loop was busy.
 *
 * Each sample counts the same, however late its timer fired. So a single long turn, or a process
 * that was suspended, never looks like lasting load.
 */
import type { Clock, Timer } from "../common/clock.ts";

const sampleMs = 5000;
const sampleCount = 6;

/** The time that `LoopLoad.busyShare` covers. */
export const loadWindowMs = sampleCount * sampleMs;

export class LoopLoad {
  readonly #clock: Pick<Clock, "now" | "setTimer">;
  readonly #activeMs: () => number;
  /** The busy shares of the newest samples, oldest first. */
  #shares: readonly number[] = [];
  #timer: Timer;

  /** @param activeMs Returns the total time in which the loop didn't wait for events. */
  constructor(clock: Pick<Clock, "now" | "setTimer">, activeMs: () => number) {
    this.#clock = clock;
    this.#activeMs = activeMs;
    this.#timer = this.#sample();
  }

  /** From 0 to 1. The time before the start counts as idle. */
  get busyShare(): number {
    return this.#shares.reduce((sum, share) => sum + share, 0) / sampleCount;
  }

  close(): void {
    this.#timer.cancel();
  }

  #sample(): Timer {
    const startMs = this.#clock.now();
    const activeBeforeMs = this.#activeMs();
    return this.#clock.setTimer(sampleMs, () => {
      const passedMs = Math.max(sampleMs, this.#clock.now() - startMs);
      const share = Math.min(1, (this.#activeMs() - activeBeforeMs) / passedMs);
      this.#shares = [...this.#shares.slice(1 - sampleCount), share];
      this.#timer = this.#sample();
    });
  }
}
