/**
 * Leader churn (short reigns): leaders that follow each other quickly. Each is elected by a bare
 * majority, whose members change, and is soon cut off or killed.
 *
 * Most bugs in elections and commitment need an entry that one leader sent to few nodes and a later
 * leader finds. Raft's figure 8 is a series of four such reigns. With only the other faults,
 * leaders last too long for that, so some seeds have short reigns as well.
 *
 * Reigns have a random stream of their own, so seeds without them run as if this file didn't exist.
 * The number in the stream's name was chosen so that seeds known to find a mutant have no reigns.
 */
import type { Message } from "../../../src/raft/index.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { Network } from "./network.ts";

/** Share of the seeds that have short reigns. */
const seedRate = 0.2;

/** Ticks for a majority to elect a leader: enough for two campaigns and some lost messages. */
const electionTicksMax = 45;

export class LeaderChurn {
  /** Small, so that entries travel one by one, and one can arrive without the next. */
  readonly appendBytesMax: number;
  readonly #random: SeededRandom;
  /** Share of the moves that are a reign. */
  readonly #rate: number;
  readonly #propose: (id: string) => void;

  private constructor(random: SeededRandom, propose: (id: string) => void) {
    this.#random = random;
    this.#propose = propose;
    this.appendBytesMax = random.pick([1, 24]);
    this.#rate = random.pick([0.01, 0.04]);
  }

  /** The reigns of a seed, or undefined if it has none. */
  static of(seed: number, propose: (id: string) => void): LeaderChurn | undefined {
    const random = new SeededRandom(seed, "reigns 78");
    return random.chance(seedRate) ? new LeaderChurn(random, propose) : undefined;
  }

  isDue(): boolean {
    return this.#random.chance(this.#rate);
  }

  /**
   * Connects a majority until it has a leader, and then exchanges a few messages. The leader
   * crashes then, or stays until the next reign.
   */
  run(network: Network): void {
    const majority = this.#gather(network);
    network.partition([majority, network.ids.filter((id) => !majority.includes(id))]);
    const leader = elect(network, majority);
    if (leader === undefined) return;
    for (let left = this.#random.pick([2, 8, 30]); left > 0; left -= 1) {
      if (this.#random.chance(0.15)) this.#propose(leader);
      else this.#move(network, majority);
    }
    if (this.#random.chance(0.5)) return;
    const { queue } = network.node(leader);
    network.crash(leader, this.#random.integer(0, queue.length), this.#random.integer(0, 5));
  }

  /**
   * Picks just over half of the voters in some node's configuration, usually without the current
   * leader.
   */
  #gather(network: Network): string[] {
    const known = network.node(this.#random.pick(network.ids)).memory.configurationAt();
    const voters = (known?.configuration.voters ?? []).map(({ id }) => id);
    const last = this.#random.chance(0.7) ? network.leader() : undefined;
    const order = this.#random.shuffled(voters);
    order.sort((one, other) => Number(one === last) - Number(other === last));
    const majority = order.slice(0, Math.floor(voters.length / 2) + 1);
    for (const id of majority) if (network.node(id).core === null) network.start(id);
    return majority;
  }

  /**
   * Lets one disk or one message of the majority make progress. The others are late or never
   * arrive.
   */
  #move(network: Network, majority: readonly string[]): void {
    const id = this.#random.pick(majority);
    const dice = this.#random.next();
    if (dice < 0.3) network.persist(id, 1);
    else if (dice < 0.4) network.load(id);
    else {
      const at = network.wire.findIndex((message) => isAmong(message, majority));
      for (const message of at < 0 ? [] : network.wire.splice(at, 1)) network.deliver(message);
    }
  }
}

/**
 * Lets time pass and delivers all messages until one of the nodes leads, but no message after that.
 */
function elect(network: Network, ids: readonly string[]): string | undefined {
  const leading = (): string | undefined =>
    ids.find((id) => network.node(id).core?.role === "leader");
  for (let tick = 0; tick < electionTicksMax && leading() === undefined; tick += 1) {
    for (const id of ids) {
      network.tick(id);
      network.persist(id);
    }
    const sent = network.wire.filter((message) => isAmong(message, ids));
    network.wire = network.wire.filter((message) => !isAmong(message, ids));
    for (const message of sent) {
      if (leading() === undefined) network.deliver(message);
      else network.wire.push(message);
    }
  }
  return leading();
}

function isAmong({ from, to }: Message, ids: readonly string[]): boolean {
  return ids.includes(from) && ids.includes(to);
}
