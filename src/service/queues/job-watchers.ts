/**
 * The calls that wait for a change in one queue, such as `job()` with `waitMs`. A change of a job
 * wakes only the calls that wait for that job.
 */
import type { Clock } from "../../common/clock.ts";
import type { WaitLimits } from "../waiting.ts";
import { waitForCall } from "../waiting.ts";

/** The offset of a job, or the leases that a new leader learns of. */
export type Watched = number | "leases";

export class JobWatchers {
  readonly #clock: Clock;
  readonly #checks = new Map<Watched, Set<() => void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Waits until a condition holds after a change of what it's about, or the limits are reached. */
  async until(watched: Watched, holds: () => boolean, limits: WaitLimits): Promise<void> {
    const subscribe = (end: () => void): (() => void) => {
      const check = (): void => {
        if (holds()) end();
      };
      const checks = this.#checks.getOrInsert(watched, new Set()).add(check);
      return () => {
        if (checks.delete(check) && checks.size === 0) this.#checks.delete(watched);
      };
    };
    if (!holds() && limits.timeoutMs !== 0) await waitForCall(this.#clock, subscribe, limits);
  }

  changed(watched: Watched): void {
    if (this.#checks.size > 0) for (const check of this.#checks.get(watched) ?? []) check();
  }

  allChanged(): void {
    for (const watched of this.#checks.keys()) this.changed(watched);
  }
}
