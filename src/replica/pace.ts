/**
 * Decides when gathered writes are proposed: at the end of their turn of the event loop, or a little
 * later while the leader is busy (ADR-0104). Each entry costs every node a sync and two messages, so
 * with many clients, fuller entries leave more time for calls.
 *
 * Invariants: steps run in the order in which they were added. None waits unless an earlier entry is
 * still under way, or for longer than `gapMs`.
 */
import type { Clock, Timer } from "../common/clock.js";

const gapMs = 4;

export class Pace {
  readonly #clock: Clock;
  readonly #isBusy: () => boolean;
  #held: (() => void)[] = [];
  #timer: Timer | undefined;
  #ranMs = -Infinity;

  /** @param isBusy True if an entry is under way, and many writes wait for their answers. */
  constructor(clock: Clock, isBusy: () => boolean) {
    this.#clock = clock;
    this.#isBusy = isBusy;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  /** @param step Must not throw. */
  add(step: () => void): void {
    this.#clock.defer(() => {
      this.#held.push(step);
      const leftMs = Math.floor(this.#ranMs + gapMs - this.#clock.now());
      if (leftMs <= 0 || !this.#isBusy()) this.release();
      else this.#timer ??= this.#clock.setTimer(leftMs, () => this.release());
    });
  }

  /** Call this when entries have been applied. */
  follow(): void {
    if (this.isHolding && !this.#isBusy()) this.#clock.defer(() => this.release());
  }

  /** Runs the steps that are held back. */
  release(): void {
    if (!this.isHolding) return;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#ranMs = this.#clock.now();
    for (const step of this.#held.splice(0)) step();
  }
}
