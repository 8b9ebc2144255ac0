/**
 * Disks that pause together, and links with limited bandwidth. In half of the seeds nothing else
 * goes wrong. The cluster must then keep its leader, and send each entry once (rule R-R10).
 */
import type { Message } from "../../src/raft/index.ts";
import type { SeededRandom } from "../../src/testing/seeded-random.ts";
import { goodLink } from "../../src/testing/simulated/network.ts";
import type { Plan } from "./plan.ts";
import type { World } from "./world.ts";

export function withSlowness(given: Plan, random: SeededRandom): Plan {
  // Trims should often meet appends that wait.
  const plan = { ...given, ...(given.model && { model: { ...given.model, retentionRate: 1 } }) };
  const bytesPerSecond = 1024 * random.pick([8, 32, 256]);
  if (random.chance(0.5)) {
    return { ...plan, slowness: "with faults", link: { ...plan.link, bytesPerSecond } };
  }
  const delayMsMin = random.pick([1, 20]);
  return {
    ...plan,
    slowness: "only",
    faults: new Set(),
    flipsBits: false,
    link: { ...goodLink, delayMsMin, delayMsMax: 1.2 * delayMsMin, bytesPerSecond },
  };
}

export class Slowness {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #isOver: () => boolean;
  /** The term in which the pauses began. */
  #term: number | undefined;
  /** The last entry that each member was sent since it kept up. */
  readonly #sentIndex = new Map<string, number>();
  /** True once the leader has said that it is failing. */
  #hasFailed = false;

  constructor(world: World, isOver: () => boolean) {
    this.#world = world;
    this.#random = world.randomOfCluster("slowness");
    this.#isOver = isOver;
  }

  start(): void {
    const { slowness } = this.#world.plan;
    if (slowness === undefined) return;
    const replica = this.#world.leader()?.life?.core.replica;
    if (slowness === "only" && replica !== undefined) {
      this.#term = replica.term;
      for (const id of replica.successors()) this.#sentIndex.set(id, 0);
    }
    this.#pauseAfter(0);
  }

  #pauseAfter(delayMs: number): void {
    const { simulation, plan, nodes } = this.#world;
    const random = this.#random;
    simulation.schedule(delayMs + random.exponential(500), () => {
      if (this.#isOver()) return;
      const { electionTimeoutMs, requestTimeoutMs } = plan.options;
      const pauseMs = random.between(electionTimeoutMs, requestTimeoutMs);
      const spared = random.chance(0.3) ? this.#world.leader() : undefined;
      this.#world.inject("disks-pause", "", `for ${Math.round(pauseMs)} ms`);
      for (const { disk } of nodes.filter((node) => node !== spared)) {
        const endMs = simulation.nowMs + pauseMs + random.between(0, electionTimeoutMs);
        disk.pausedMs = () => Math.max(0, endMs - simulation.nowMs);
      }
      this.#pauseAfter(pauseMs + 2 * electionTimeoutMs);
    });
  }

  sent(message: Message): void {
    if (this.#term === undefined || this.#isOver()) return;
    // A fit follower may ask to replace a failing leader (ADR-0107). Its pre-vote names the next
    // term, but changes nothing unless a majority agrees.
    if (message.type === "appendRequest" && message.isFailing === true) this.#hasFailed = true;
    const isPreVote = "preVote" in message && message.preVote;
    if (message.term > this.#term && !(isPreVote && this.#hasFailed)) {
      this.#world.violate("R-R10", "A cluster that is only slow has lost its leader.");
    }
    // After a snapshot, the leader probes again.
    if (message.type === "snapshotOffer") this.#sentIndex.delete(message.to);
    const sentIndex = this.#sentIndex.get(message.to);
    if (message.type !== "appendRequest" || sentIndex === undefined) return;
    for (const { index } of message.entries) {
      if (index <= sentIndex) this.#world.violate("R-R10", `Entry ${index} was sent twice.`);
      this.#sentIndex.set(message.to, index);
    }
  }
}
