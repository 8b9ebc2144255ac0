/** A program that keeps a cluster uploading, after the programs of the model have ended. */
import { InternalClient } from "../../../src/client/client.ts";
import type { Client } from "../../../src/client/client.ts";
import type { AcceptDamageOptions } from "../../../src/client/core/client/damage.ts";
import { ProcessKeepAlive } from "../../../src/client/core/support/process-keep-alive.ts";
import type { DamageReport } from "../../../src/common/api/damage.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedChannels } from "../../../src/testing/simulated/channel.ts";
import type { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { World } from "../world.ts";

export const backgroundLog = "chronicle";

export class BackgroundWriter {
  readonly #name: string;
  readonly #clock: SimulatedProcess;
  readonly #random: SeededRandom;
  readonly #client: Client;
  readonly #recordBytes: number;
  #count = 0;

  constructor(world: World, network: SimulatedNetwork, name: string) {
    const clock = new SimulatedProcess(world.simulation);
    const random = new SeededRandom(world.plan.seed, name);
    const servers = world.nodes.map(({ host }) => `${host}:8400`);
    const channels = new SimulatedChannels({ network, host: name, process: clock });
    const hold = new ProcessKeepAlive();
    hold.release();
    this.#name = name;
    this.#clock = clock;
    this.#random = random;
    this.#recordBytes = world.plan.options.segmentBytes / 3;
    this.#client = new InternalClient(
      { servers, clock, random, requestTimeoutMs: 1000, deliveryTimeoutMs: 3000 },
      { channels, hold, attend: async (work) => work },
    );
  }

  /** Creates the log, which may evict and trim its segments, and writes the first ones. */
  async begin(): Promise<void> {
    const localBytes = this.#random.pick([0, 1]);
    const retentionBytes = this.#random.pick([0, 0, Math.ceil(8 * this.#recordBytes)]);
    await this.#client.createLog(backgroundLog, { localBytes, retentionBytes }).catch(passOver);
    await this.write(6);
  }

  async write(count: number): Promise<void> {
    for (let left = count; left > 0; left -= 1) {
      this.#count += 1;
      const value = `${this.#name} ${this.#count}`.padEnd(this.#recordBytes, ".");
      await this.#client.log(backgroundLog, { create: true }).produceBatch([value]).catch(passOver);
      await this.pause(this.#random.exponential(50));
    }
  }

  /** @returns undefined if the call has failed. */
  async acceptDamage(log: string, options: AcceptDamageOptions): Promise<DamageReport | undefined> {
    return this.#client.cluster.acceptDamage(log, options).catch(passOver);
  }

  async pause(ms: number): Promise<void> {
    await sleep(this.#clock, ms);
  }
}

/** The ledger knows what became of a call that has failed. */
function passOver(error: unknown): undefined {
  if (!(error instanceof ProglogError) || error.code === "internal") throw error;
  return undefined;
}
