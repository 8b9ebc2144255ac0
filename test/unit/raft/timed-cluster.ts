/** Cores with the default timeouts, whose disks take time and whose links can be cut one way. */
import { raftDefaults } from "../../../src/raft/index.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { configurationOf, Network } from "./network.ts";

/** As in a node with default options. A message takes one tick. */
const tickMs = 15;
/** A program appends this often, at every node that believes it leads. */
const appendTicks = 10;

export class TimedCluster {
  readonly network: Network;
  /** Links that lose all messages, such as "1>2". */
  readonly cuts = new Set<string>();
  /** How long each node's syncs take. */
  readonly syncMs = new Map<string, number>();
  #tick = 0;
  readonly #syncs = new Map<string, { count: number; startTick: number }>();

  /** Node 1 leads. */
  constructor(count: number, seed: number) {
    const ids = Array.from({ length: count }, (_, at) => `${at + 1}`);
    this.network = new Network({
      ids,
      configuration: configurationOf(ids),
      raft: raftDefaults,
      random: (id) => new SeededRandom(seed, id),
    });
    this.network.campaign("1");
    this.network.stabilize();
    this.run(tickMs * (appendTicks + (seed % appendTicks)));
  }

  /** How many elections have been won. */
  get leaderCount(): number {
    return this.network.checker.leaders.size;
  }

  /** @returns The longest time in which no leader committed an append of its own. */
  run(ms: number): number {
    const { network } = this;
    let appends: { id: string; term: number; index: number }[] = [];
    let servedTick = this.#tick;
    let gapTicks = 0;
    for (const end = this.#tick + ms / tickMs; this.#tick < end; this.#tick += 1) {
      for (const message of network.take({})) {
        if (this.cuts.has(`${message.from}>${message.to}`)) continue;
        network.step(message.to, { type: "receive", message });
      }
      for (const id of network.ids) {
        network.tick(id);
        const { core, memory } = network.node(id);
        if (core?.role === "leader" && this.#tick % appendTicks === 0) {
          network.propose(id, this.#tick, "x");
          appends.push({ id, term: core.term, index: memory.lastIndex });
        }
        this.#sync(id);
      }
      gapTicks = Math.max(gapTicks, this.#tick - servedTick);
      appends = appends.filter(({ id, term, index }) => {
        const core = network.core(id);
        if (core.term === term && core.commitIndex >= index) servedTick = this.#tick;
        return core.term === term && core.commitIndex < index;
      });
    }
    return gapTicks * tickMs;
  }

  /** A sync covers the writes that were waiting when it started. */
  #sync(id: string): void {
    const count = this.network.node(id).queue.length;
    if (count === 0) return;
    const sync = this.#syncs.get(id) ?? { count, startTick: this.#tick };
    this.#syncs.set(id, sync);
    if ((this.#tick - sync.startTick) * tickMs < (this.syncMs.get(id) ?? 0)) return;
    this.#syncs.delete(id);
    this.network.persist(id, sync.count);
  }
}
