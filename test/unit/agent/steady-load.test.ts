/** Membership changes under a constant load of writes, over slow links. */
import { expect, test } from "vitest";

import { nodeOptions } from "../../../src/agent/options/options.ts";
import type { NodeOptions } from "../../../src/agent/options/options.ts";
import { present } from "../../../src/common/assert.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedNetwork, goodLink } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../src/testing/simulation.ts";
import { quickDisk } from "../storage/simulated.ts";

const kibibyte = 1024;

class World {
  readonly simulation = new Simulation(setImmediate);
  readonly network = new SimulatedNetwork(this.simulation, new SeededRandom(3));
  readonly failures: string[] = [];
  readonly #options: Partial<NodeOptions>;
  #count = 0;

  constructor(delayMs: number, options: Partial<NodeOptions>) {
    this.network.faults = { ...goodLink, delayMsMin: delayMs, delayMsMax: delayMs + 1 };
    this.#options = options;
  }

  /** @param join Addresses; none for the founder. */
  add(join: readonly string[] = []): SimulatedNode {
    this.#count += 1;
    const name = `n${String(this.#count)}`;
    const given = { nodeName: name, httpAddr: `${name}:80`, rpcAddr: `${name}:81`, join };
    const options = nodeOptions({ ...given, diskFreeBytesMin: 0 }, "host");
    const { simulation, network } = this;
    const node = new SimulatedNode({
      simulation,
      network,
      options: { ...options, ...this.#options, bootstrap: join.length === 0 },
      disk: quickDisk(this.#count),
      random: new SeededRandom(9 + this.#count),
      onFailed: (failed, error) => {
        this.failures.push(`${failed.name}: ${error.message}`);
      },
    });
    node.start();
    return node;
  }

  async until(isSo: () => boolean, msMax: number): Promise<void> {
    const endMs = this.simulation.nowMs + msMax;
    await this.simulation.run(() => isSo() || this.simulation.nowMs > endMs);
    expect(isSo()).toBe(true);
  }

  /** Starts to append one record every `everyMs` milliseconds. */
  write(node: SimulatedNode, everyMs: number, bytes: number): void {
    append(node, bytes);
    this.simulation.schedule(everyMs, () => {
      this.write(node, everyMs, bytes);
    });
  }
}

function append(node: SimulatedNode, bytes: number): void {
  const records = encodeRecords([{ value: Buffer.alloc(bytes, 120) }]);
  replicaOf(node).propose({ log: 0, records, count: 1 }, 3000, () => undefined);
}

function replicaOf({ life }: SimulatedNode) {
  return present(life, "the node runs").core.replica;
}

test("learners become voters while hundreds of entries are in flight to them", async () => {
  const world = new World(50, { raftLogFileBytes: 256 * kibibyte });
  const first = world.add();
  await world.until(() => first.life?.core.replica.isLeader === true, 5000);
  world.write(first, 0.5, 64);
  for (let joined = 0; joined < 2; joined += 1) world.add(["n1:81"]);
  await world.until(() => replicaOf(first).status().configuration.voters.length === 3, 5000);
  expect(world.failures).toEqual([]);
});
