/**
 * Decides whether a server marks its answers as busy, which makes clients hold calls back
 * (ADR-0122). A process has one signal for all its protocols.
 *
 * A server is busy if its event loop has no idle time, or if a node has just told it so. Callers of
 * a gateway or a follower therefore hear of a busy leader too.
 */
import { BusyLoop, saturated } from "./busy-loop.ts";
import type { Clock } from "./clock.ts";

/** A client believes a mark for this long, because one of hundreds may hear nothing for seconds. */
export const busyMemoryMs = 5000;
/** The time between two warnings to all streams. The next arrives before the last is forgotten. */
const warningMs = 4000;
/**
 * A smaller batch costs a node more than its records do. So a busy node lets no smaller one be
 * chained, and a producer may always have this much in flight.
 */
export const chainedBytesMin = 16 * 1024;

export class BusySignal {
  readonly #clock: Pick<Clock, "now">;
  readonly #loop: BusyLoop;
  readonly #listeners = new Set<() => void>();
  #heardMs = -Infinity;
  #warnedMs = -Infinity;

  constructor(clock: Pick<Clock, "now" | "activeMs">) {
    this.#clock = clock;
    this.#loop = new BusyLoop(clock, saturated);
  }

  /** Notes a mark in the answer of a node. */
  readonly hear = (): void => {
    this.#heardMs = this.#clock.now();
  };

  /** Call this for each answer. @returns True if it gets the mark. */
  marks(): boolean {
    const nowMs = this.#clock.now();
    if (!this.#loop.isBusy && nowMs - this.#heardMs >= saturated.periodMs) return false;
    if (nowMs - this.#warnedMs >= warningMs) {
      this.#warnedMs = nowMs;
      for (const warn of this.#listeners) warn();
    }
    return true;
  }

  /**
   * Calls `warn` every few seconds while answers get the mark. A caller that only learnt of it from
   * a late answer would already have probed the node.
   *
   * @returns A function that stops this.
   */
  onWarning(warn: () => void): () => void {
    this.#listeners.add(warn);
    return () => this.#listeners.delete(warn);
  }
}
