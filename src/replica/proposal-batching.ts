/**
 * Decides when pending writes are proposed: at the end of the event loop's current turn, or a
 * little later if the leader is short of CPU time (ADR-0104). Each entry costs every node a sync
 * and some messages, so fewer, larger entries leave more time for requests.
 *
 * A "step" is a callback that proposes writes. Invariants: steps run in the order in which they
 * were added. A step is delayed only while an earlier entry is in flight, and for at most `gapMs`.
 */
import type { Clock, Timer } from "../common/clock.js";

const gapMs = 12;
/**
 * The event loop counts as loaded if its utilization reaches `share`, measured over at least `ms`.
 */
const load = { share: 0.6, ms: 50 };

export class ProposalBatcher {
  readonly #clock: Clock;
  readonly #hasBacklog: () => boolean;
  readonly #held: (() => void)[] = [];
  #timer: Timer | undefined;
  #ranMs = -Infinity;
  #loadSample = { nowMs: -Infinity, activeMs: 0, isLoaded: false };

  /** @param hasBacklog True if an entry is in flight, and many writes wait for their answers. */
  constructor(clock: Clock, hasBacklog: () => boolean) {
    this.#clock = clock;
    this.#hasBacklog = hasBacklog;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  /** Runs `step` at the end of this turn, or a little later under load. It must not throw. */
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
    // A simulated clock can't measure load. Assume load, so that simulations exercise the delays.
    if (this.#clock.activeMs === undefined) return true;
    const passedMs = nowMs - this.#loadSample.nowMs;
    if (passedMs >= load.ms) {
      const activeMs = this.#clock.activeMs();
      const isLoaded = activeMs - this.#loadSample.activeMs >= load.share * passedMs;
      this.#loadSample = { nowMs, activeMs, isLoaded };
    }
    return this.#loadSample.isLoaded;
  }

  /** Releases the delayed steps if the backlog has cleared. Call it after entries were applied. */
  maybeRelease(): void {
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
