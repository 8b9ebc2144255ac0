/**
 * Decides when gathered writes are proposed: at the end of their turn of the event loop, or a
 * little later if the leader is short of processor time (ADR-0104). Each entry costs every node a
 * sync and messages, so fuller entries leave more time for calls.
 *
 * Invariants: steps run in the order in which they were added. A step waits only while an earlier
 * entry is under way, and for `gapMs` at most.
 */
import type { Clock, Timer } from "../common/clock.js";

const gapMs = 12;
/** The event loop is loaded if it was active for this share of a period of at least `ms`. */
const load = { share: 0.6, ms: 50 };

export class Pace {
  readonly #clock: Clock;
  readonly #hasBacklog: () => boolean;
  readonly #held: (() => void)[] = [];
  #timer: Timer | undefined;
  #ranMs = -Infinity;
  #judged = { nowMs: -Infinity, activeMs: 0, isLoaded: false };

  /** @param hasBacklog True if an entry is under way, and many writes wait for their answers. */
  constructor(clock: Clock, hasBacklog: () => boolean) {
    this.#clock = clock;
    this.#hasBacklog = hasBacklog;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  /** @param step Must not throw. */
  add(step: () => void): void {
    this.#clock.defer(() => {
      this.#held.push(step);
      const nowMs = this.#clock.now();
      const leftMs = Math.floor(this.#ranMs + gapMs - nowMs);
      if (leftMs <= 0 || !this.#hasBacklog() || !this.#isLoaded(nowMs)) this.release();
      else this.#timer ??= this.#clock.setTimer(leftMs, () => this.release());
    });
  }

  #isLoaded(nowMs: number): boolean {
    // A simulation has no load to measure, and should test the waits.
    if (this.#clock.activeMs === undefined) return true;
    const passedMs = nowMs - this.#judged.nowMs;
    if (passedMs >= load.ms) {
      const activeMs = this.#clock.activeMs();
      const isLoaded = activeMs - this.#judged.activeMs >= load.share * passedMs;
      this.#judged = { nowMs, activeMs, isLoaded };
    }
    return this.#judged.isLoaded;
  }

  /** Call this when entries have been applied. */
  follow(): void {
    if (this.isHolding && !this.#hasBacklog()) this.#clock.defer(() => this.release());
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
