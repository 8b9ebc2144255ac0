/**
 * Simulated new nodes form a cluster. All nodes that know each other directly or indirectly find
 * the node that bootstraps it.
 */
import { expect, test } from "vitest";

import { completeOptions } from "../../../src/agent/options/options.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedDisk, scheduleOn } from "../../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { Simulation } from "../../../src/testing/simulation.ts";

const kibibyte = 1024;

interface World {
  readonly simulation: Simulation;
  readonly nodes: SimulatedNode[];
}

/** @param joins The nodes that each node is told to join, by its name. */
function world(seed: number, joins: Readonly<Record<string, readonly string[]>>): World {
  const simulation = new Simulation((run) => setImmediate(run));
  const network = new SimulatedNetwork(simulation, new SeededRandom(seed, "network"));
  const nodes = Object.entries(joins).map(([name, join]) => {
    const options = completeOptions(
      {
        nodeName: name,
        dataDir: "simulated",
        rpcAddr: `${name}:8400`,
        httpAddr: `${name}:5000`,
        join: join.map((other) => `${other}:8400`),
        segmentBytes: 1024 * kibibyte,
        raftLogFileBytes: 2048 * kibibyte,
        raftLogKeepBytes: 1024 * kibibyte,
        checkpointBytes: 1024 * kibibyte,
        tailCacheBytes: 1024 * kibibyte,
        diskFreeBytesMin: 64 * kibibyte,
      },
      name,
    );
    const clock = new SimulatedProcess(simulation);
    return new SimulatedNode({
      simulation,
      network,
      options,
      random: new SeededRandom(seed, `node ${name}`),
      disk: new SimulatedDisk({
        random: new SeededRandom(seed, `disk ${name}`),
        schedule: scheduleOn(clock),
      }),
      onFailed: (node, error) => {
        throw new Error(`${node.name} failed`, { cause: error });
      },
    });
  });
  return { simulation, nodes };
}

async function runUntil(simulation: Simulation, atMs: number, isOver = () => false): Promise<void> {
  let isLate = false;
  simulation.schedule(atMs - simulation.nowMs, () => {
    isLate = true;
  });
  await simulation.run(() => isLate || isOver());
}

test.each([
  ["all are told to join the same node", { n1: ["n1"], n2: ["n1"], n3: ["n1"] }],
  ["each is told to join the one before it", { n1: ["n1"], n2: ["n1"], n3: ["n2"], n4: ["n3"] }],
])("new nodes form one cluster if %s", async (_what, joins) => {
  for (let seed = 1; seed <= 6; seed += 1) {
    const { simulation, nodes } = world(seed, joins);
    for (const node of nodes) node.start();
    const clusters = (): (string | null | undefined)[] =>
      nodes.map(({ life }) => life?.core.clusterId);
    const isOne = (): boolean =>
      typeof clusters()[0] === "string" && new Set(clusters()).size === 1;
    if (seed > 3) {
      // Nodes that restart while they wait for the founder find it, too.
      await runUntil(simulation, 60_000, () => clusters().some((id) => typeof id === "string"));
      for (const node of nodes.filter(({ life }) => life?.core.clusterId === null)) {
        node.crash("kill");
        simulation.schedule(4000, () => node.start());
      }
    }
    await runUntil(simulation, 60_000, isOne);
    expect(new Set(clusters()).size, `seed ${seed}: ${clusters().join(", ")}`).toBe(1);
    expect(clusters()[0]).toBeTypeOf("string");
  }
});
