/** A process outside the cluster that calls nodes over the simulated network. */
import type { NodeCore } from "../../../src/agent/node-core.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { CallEndpoint } from "../../../src/testing/simulated/call-endpoint.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { World } from "../world.ts";

export class SimulatedCaller {
  readonly #world: World;
  readonly #name: string;
  readonly #process: SimulatedProcess;

  constructor(world: World, name: string) {
    this.#world = world;
    this.#name = name;
    this.#process = new SimulatedProcess(world.simulation);
  }

  async sleep(ms: number): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#process.setTimer(ms, resolve);
    });
  }

  /** @throws ProglogError `outcome-unknown` if there is no answer in time. */
  async call<T>(host: string, timeoutMs: number, work: (core: NodeCore) => Promise<T>): Promise<T> {
    const lost = (): ProglogError => new ProglogError("outcome-unknown", "There was no answer.");
    const caller = { host: this.#name, process: this.#process, timeoutMs, lost };
    return this.#world.network.call(caller, host, async (at) => work((at as CallEndpoint).core()));
  }
}
