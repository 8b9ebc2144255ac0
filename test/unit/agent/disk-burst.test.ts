/**
 * Appends on a disk of the size that docs/operate/machines.md recommends, scaled down. Writes in a
 * burst may be refused, but enough space must stay free to delete old segments. Steady writes must
 * never be refused.
 */
import { expect, test } from "vitest";

import { nodeOptions } from "../../../src/agent/options/options.ts";
import { present } from "../../../src/common/assert.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../src/testing/simulation.ts";
import { quickDisk } from "../storage/simulated.ts";

const mebibyte = 1024 * 1024;
const sizes = {
  retentionBytes: 32 * mebibyte,
  segmentBytes: 2 * mebibyte,
  raftLogFileBytes: mebibyte / 2,
  raftLogKeepBytes: 2 * mebibyte,
  checkpointBytes: mebibyte,
  pendingBytesMax: 2 * mebibyte,
  diskFreeBytesMin: 2 * mebibyte,
};
const capacityBytes =
  sizes.retentionBytes +
  2 * sizes.segmentBytes +
  sizes.raftLogKeepBytes +
  sizes.checkpointBytes +
  6 * sizes.raftLogFileBytes +
  sizes.diskFreeBytesMin;
const records = encodeRecords([{ value: Buffer.alloc(50 * 1024, 120) }]);

class Scene {
  readonly answers = new Map<string, number>();
  readonly failures: Error[] = [];
  readonly #simulation = new Simulation(setImmediate);
  readonly #node: SimulatedNode;

  constructor() {
    const given = { nodeName: "n1", httpAddr: "n1:80", rpcAddr: "n1:81", join: [] };
    const network = new SimulatedNetwork(this.#simulation, new SeededRandom(3));
    this.#node = new SimulatedNode({
      simulation: this.#simulation,
      network,
      random: new SeededRandom(5),
      options: { ...nodeOptions(given, "host"), ...sizes, bootstrap: true },
      disk: quickDisk(1, { capacityBytes }),
      onFailed: (_, error) => {
        this.failures.push(error);
      },
    });
  }

  async start(): Promise<void> {
    this.#node.start();
    await this.#simulation.run(() => this.#node.life?.core.replica.isLeader === true);
  }

  async pass(ms: number): Promise<void> {
    const endMs = this.#simulation.nowMs + ms;
    await this.#simulation.run(() => this.#simulation.nowMs >= endMs);
  }

  append(): void {
    const { replica } = present(this.#node.life, "it runs").core;
    replica.propose({ log: 0, records, count: 1 }, 3000, (done) => {
      const answer = done instanceof Error ? done.code : "applied";
      this.answers.set(answer, (this.answers.get(answer) ?? 0) + 1);
    });
  }

  /** Appends at a constant rate, like a client that doesn't wait for answers. */
  async load(bytesPerSecond: number, forMs: number): Promise<void> {
    const startMs = this.#simulation.nowMs;
    let sentBytes = 0;
    while (this.#simulation.nowMs < startMs + forMs) {
      const wantedBytes = ((this.#simulation.nowMs - startMs) * bytesPerSecond) / 1000;
      for (; sentBytes < wantedBytes; sentBytes += records.length) this.append();
      await this.pass(5);
    }
  }
}

test("the cluster accepts writes again after a burst that outruns the checks of free disk space", async () => {
  const scene = new Scene();
  await scene.start();
  // This corresponds to 512 MiB/s at full size.
  await scene.load(16 * mebibyte, 6000);
  await scene.pass(120_000);
  scene.answers.clear();
  scene.append();
  await scene.pass(5000);
  expect([...scene.answers]).toEqual([["applied", 1]]);
  expect(scene.failures).toEqual([]);
});

test("steady writes are never refused if retention deletes as much as they add", async () => {
  const scene = new Scene();
  await scene.start();
  // This corresponds to 64 MiB/s at full size.
  await scene.load(2 * mebibyte, 40_000);
  await scene.pass(5000);
  expect([...scene.answers.keys()]).toEqual(["applied"]);
});
