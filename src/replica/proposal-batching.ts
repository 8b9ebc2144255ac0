/**
 * Decides when pending writes are proposed: at the end of the event loop's current turn, or a
 * little later if the leader is short of CPU time (ADR-0083). Each entry costs every node a sync
 * and some messages, so fewer, larger entries leave more time for requests.
 *
 * A "step" is a callback that proposes writes. Invariants: steps run in the order in which they
 * were added. A step is delayed only while an earlier entry is in flight, and for at most `gapMs`.
 */
import { BusyLoop } from "../common/busy-loop.ts";
import type { Clock, Timer } from "../common/clock.ts";

const gapMs = 12;
const loaded = { share: 0.6, periodMs: 50 };

export class ProposalBatcher {
  readonly #clock: Clock;
  readonly #hasBacklog: () => boolean;
  readonly #held: (() => void)[] = [];
  #timer: Timer | undefined;
  #ranMs = -Infinity;
  readonly #loop: BusyLoop;

  /** @param hasBacklog True if an entry is in flight, and many writes wait for their answers. */
  constructor(clock: Clock, hasBacklog: () => boolean) {
    this.#clock = clock;
    this.#loop = new BusyLoop(clock, loaded);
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
      if (leftMs <= 0 || !this.#hasBacklog() || !this.#isLoaded) this.release();
      else this.#timer ??= this.#clock.setTimer(leftMs, () => this.release());
    });
  }

  /** A simulated clock can't measure load. Assume load, so that simulations exercise the delays. */
  get #isLoaded(): boolean {
    return this.#clock.activeMs === undefined || this.#loop.isBusy;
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
