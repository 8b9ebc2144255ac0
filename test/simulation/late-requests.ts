/**
 * Requests that are held up for seconds, as by a gateway that stands still. By then, their programs
 * have usually given up, or have repeated them, and have gone on.
 */
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { World } from "./world.ts";

const settingCalls = new Set([
  "putLog",
  "putQueue",
  "changeCursor",
  "putSchedule",
  "deleteSchedule",
  "trimLog",
  // An HTTP request is named after its method.
  "PUT",
  "DELETE",
]);

export class LateRequests {
  /** When the last request that is held up will arrive. */
  lastMs = 0;
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  start(isOver: () => boolean): void {
    const { network, plan, simulation } = this.#world;
    const rates = plan.badDay?.lateRates;
    if (rates === undefined) return;
    const random = new SeededRandom(plan.seed, "late requests");
    network.lateMsOf = (name, host) => {
      if (isOver() || !random.chance(settingCalls.has(name) ? rates.settings : rates.others))
        return 0;
      const lateMs = Math.round(random.between(1000, 5000));
      this.lastMs = Math.max(this.lastMs, simulation.nowMs + lateMs);
      this.#world.inject("late-request", host, `${name}, by ${lateMs} ms`);
      return lateMs;
    };
  }
}
