/**
 * Decides when a test's cluster is in idle mode, or "at rest". Nearly all events of an idle cluster
 * are heartbeats and regular checks, which find nothing. At rest they run slower, so a long time
 * passes quickly.
 *
 * Invariants: no clock is moved or held back, and only routine timers (common/clock.ts) are late. A
 * cluster doesn't rest while a fault lasts, so a test never misses the reaction to a fault.
 */
import type { Simulation } from "./simulation.ts";

/** At rest, the routine runs this many times slower. */
const restingSlowdown = 1000;

export interface IdleModeParts {
  readonly simulation: Simulation;
  /** How long the cluster runs at full speed after something has happened. */
  readonly awakeMs: number;
  /**
   * The index of the members' configuration, if the cluster is settled and no fault lasts.
   * Otherwise undefined.
   */
  readonly settledMembers: () => number | undefined;
}

export class IdleMode {
  readonly #parts: IdleModeParts;
  #wokenMs = 0;
  #members: number | undefined;

  constructor(parts: IdleModeParts) {
    this.#parts = parts;
  }

  /** Something has happened that the nodes may react to. */
  wake(): void {
    this.#wokenMs = this.#parts.simulation.nowMs;
  }

  /** How many times slower than virtual time the routine runs now. */
  slowdown(): number {
    const { simulation, awakeMs, settledMembers } = this.#parts;
    if (simulation.nowMs - this.#wokenMs < awakeMs) return 1;
    const members = settledMembers();
    if (members === undefined) return 1;
    if (members === (this.#members ??= members)) return restingSlowdown;
    this.#members = members;
    this.wake();
    return 1;
  }
}
