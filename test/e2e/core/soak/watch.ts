/**
 * Watches a cluster while it's broken: which node leads, and in how many terms there was a leader.
 */
import type { NodeProcess, TestCluster } from "../../../support/cluster/harness.js";
import { briefly } from "../../../support/cluster/poll.js";

export class Watch {
  readonly #cluster: TestCluster;
  readonly #leaders = new Map<number, string>();
  readonly #loops: Promise<void>[];
  #isOver = false;

  constructor(cluster: TestCluster) {
    this.#cluster = cluster;
    this.#loops = cluster.nodes.map(async (node) => this.#look(node));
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
    const name = this.#leaders.get(this.highestTerm);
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
        if (status?.leader?.name === node.name) this.#leaders.set(status.term, node.name);
      }
      await briefly(200);
    }
  }
}
