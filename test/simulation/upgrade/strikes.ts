/** The faults that are aimed at the raise of the disk format. Each ends by itself. */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { CrashMode } from "../../../src/testing/simulated/disk.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { Faults } from "../faults.ts";
import type { World } from "../world.ts";
import { strikesAt } from "./plan.ts";
import type { Stage, Strike } from "./plan.ts";

const crashModes: readonly CrashMode[] = [
  "lose-unsynced",
  "lose-unsynced",
  "keep-some",
  "tear",
  "kill",
];

export class Strikes {
  readonly #world: World;
  readonly #faults: Faults;
  readonly #random: SeededRandom;
  readonly #waiting: Set<Strike>;
  #isOver = false;

  constructor(world: World, faults: Faults, strikes: readonly Strike[]) {
    this.#world = world;
    this.#faults = faults;
    this.#random = new SeededRandom(world.plan.seed, "strikes");
    this.#waiting = new Set(strikes);
  }

  /** Call this after each step of a node that is at a stage of the raise. */
  look(node: SimulatedNode, stage: Stage): void {
    const role = node.life?.core.replica.isLeader === true ? "leader" : "follower";
    const strike = [...this.#waiting].find((one) => one.stage === stage && one.role === role);
    // A stage can last for several steps, and each of them should get its share of the faults.
    const rate = stage === "during the checkpoint" ? 0.2 : 0.6;
    if (strike === undefined || this.#isOver || !this.#random.chance(rate)) return;
    this.#waiting.delete(strike);
    const name = strike.kind === "crash" ? `crash of a ${role} ${stage}` : strike.kind;
    this.#world.inject(`raise: ${name}`, node.name, `at a ${role} ${stage}`);
    this.#world.count(strikesAt(stage));
    this.#strike(node, strike);
  }

  /** Call this when the run heals. */
  end(): void {
    this.#isOver = true;
  }

  #strike(node: SimulatedNode, { kind }: Strike): void {
    const { nodes } = this.#world;
    const others = this.#random.shuffled(nodes.filter((other) => other !== node));
    const strikes: Record<Strike["kind"], () => void> = {
      crash: () => this.crash([node]),
      blackout: () => this.crash(nodes),
      "full disk": () => this.#fill([node]),
      "full minority": () => this.#fill(others.slice(0, (nodes.length - 1) >> 1)),
      "all disks full": () => this.#fill(nodes),
      transfer: () => void node.life?.core.replica.transfer().catch(() => undefined),
      cut: () => this.#mute([node]),
      // The same process may then lead again, and must repeat its attempt.
      "all links cut": () => this.#mute(nodes),
    };
    strikes[kind]();
  }

  /** Ends the running ones among these nodes, and starts them again later. */
  crash(nodes: readonly SimulatedNode[]): void {
    for (const node of nodes.filter(({ isRunning }) => isRunning)) {
      node.crash(this.#random.pick(crashModes));
      this.restart(node);
    }
  }

  restart(node: SimulatedNode): void {
    this.#later(this.#random.pick([0.1, 1]), () => this.#faults.startNode(node));
  }

  #mute(senders: readonly SimulatedNode[]): void {
    const { nodes, network } = this.#world;
    for (const from of senders)
      for (const to of nodes) if (from !== to) network.cut(from.host, to.host);
    this.#later(4, () => network.heal());
  }

  #fill(nodes: readonly SimulatedNode[]): void {
    const leftBytes = this.#random.pick([0, 0, 4096, 40_000]);
    for (const { disk } of nodes) disk.capacityBytes = disk.fileSystem.usedBytes() + leftBytes;
    this.#later(3, () => {
      for (const { disk } of nodes) disk.capacityBytes = this.#world.diskBytes;
    });
  }

  /** @param timeouts The mean delay, in election timeouts. */
  #later(timeouts: number, run: () => void): void {
    const { simulation, plan } = this.#world;
    simulation.schedule(this.#random.exponential(timeouts * plan.options.electionTimeoutMs), () => {
      if (!this.#isOver) run();
    });
  }
}
