/**
 * Watches a cluster while it's broken: which node leads, and in how many terms there was a leader.
 */
import { performance } from "node:perf_hooks";

import type { NodeProcess, TestCluster } from "../../../support/cluster/harness.ts";
import { briefly } from "../../../support/cluster/poll.ts";

/** The leader of a term, and when it was first seen. */
export interface Election {
  readonly term: number;
  readonly name: string;
  readonly atMs: number;
}

export class Watch {
  readonly #cluster: TestCluster;
  readonly #leaders = new Map<number, Election>();
  readonly #loops: Promise<void>[];
  #isOver = false;

  constructor(cluster: TestCluster) {
    this.#cluster = cluster;
    this.#loops = cluster.nodes.map(async (node) => this.#look(node));
  }

  /** Also watches a node that has joined later. */
  add(node: NodeProcess): void {
    this.#loops.push(this.#look(node));
  }

  get elections(): Election[] {
    return [...this.#leaders.values()].sort((a, b) => a.term - b.term);
  }

  /** Terms in which a leader was seen. */
  get leaderCount(): number {
    return this.#leaders.size;
  }

  get highestTerm(): number {
    return Math.max(0, ...this.#leaders.keys());
  }

  /** The last leader that was seen. */
  get leader(): NodeProcess | undefined {
    const name = this.#leaders.get(this.highestTerm)?.name;
    return this.#cluster.nodes.find((node) => node.name === name);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
  }

  async #look(node: NodeProcess): Promise<void> {
    while (!this.#isOver) {
      if (node.isAwake) {
        const status = await node.status(1_000).catch(() => undefined);
        // A node knows for sure that there is a leader in this term only if it's the leader itself.
        if (status?.leader?.name === node.name && !this.#leaders.has(status.term)) {
          const { term } = status;
          this.#leaders.set(term, { term, name: node.name, atMs: performance.now() });
        }
      }
      await briefly(200);
    }
  }
}
