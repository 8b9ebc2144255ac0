/** A simulated cluster whose nodes have any options, also different ones. */
import { onTestFinished } from "vitest";

import type { NodeOptions } from "../../src/agent/options/options.ts";
import { present } from "../../src/common/assert.ts";
import { TestCluster } from "../../src/testing/index.ts";
import { insidesOf } from "../../src/testing/insides.ts";
import type { SimulatedDisk } from "../../src/testing/simulated/disk.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";

const started = new Map<string, SimulatedNode>();

/** The inside of a node of the newest cluster. */
export function simulatedOf({ name }: { readonly name: string }): SimulatedNode {
  return present(started.get(name), "the node has started");
}

/** The disk of a node of the newest cluster. */
export function diskOf(node: { readonly name: string }): SimulatedDisk {
  return simulatedOf(node).disk;
}

export async function tunedCluster(
  nodes: number,
  optionsOf: (name: string) => Partial<NodeOptions> = () => ({}),
): Promise<TestCluster> {
  const given = { nodes };
  insidesOf.set(given, () => (parts, node) => {
    started.set(node.name, node);
    const options = { ...parts.options, ...optionsOf(parts.self.name) };
    // The network has the same object.
    Object.assign(parts.self, { tags: options.tag, leaderZone: options.leaderZone ?? "" });
    return { ...parts, options };
  });
  const cluster = await TestCluster.start(given);
  onTestFinished(async () => cluster.close());
  return cluster;
}
