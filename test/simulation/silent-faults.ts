/**
 * Faults in which a node or a connection seems to work: a single connection that falls silent, and
 * a deposed leader that programs still talk to.
 */
import type { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";
import type { World } from "./world.ts";

export class SilentFaults {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #later: (delayMs: number, run: () => void) => void;

  /** @param later Runs a function after a delay, unless the run has healed by then. */
  constructor(
    world: World,
    random: SeededRandom,
    later: (delayMs: number, run: () => void) => void,
  ) {
    this.#world = world;
    this.#random = random;
    this.#later = later;
  }

  /** For a while, drops the leader's entries, or one direction between the leader and a program. */
  silenceConnection(chosen: SimulatedNode): void {
    const { network, plan } = this.#world;
    const random = this.#random;
    const node = this.#world.leader() ?? chosen;
    const program = random.pick(plan.model?.programs ?? []);
    const kind = random.pick(["entries", "answers", "answers", "answers", "requests"]);
    let links: (readonly [string, string])[];
    if (kind === "entries") {
      const others = this.#othersOf(node);
      const hosts = random.chance(0.5) ? others : [random.pick(others)];
      links = hosts.map((host) => [node.host, host]);
      for (const link of links) network.silenceEntries(...link);
    } else {
      links = [kind === "answers" ? [node.host, program] : [program, node.host]];
      for (const link of links) network.cut(...link);
    }
    this.#world.inject("silence", node.name, `${kind} on ${links.join(" and ")}`);
    this.#mendLater(links, plan.options.electionTimeoutMs * random.between(1, 5));
  }

  /**
   * Pauses the leader and cuts it off. It resumes after the others have gone on, while it is still
   * cut off from them. Some programs can reach only this leader.
   */
  strandLeader(): void {
    const { network, plan } = this.#world;
    const random = this.#random;
    const leader = this.#world.leader();
    if (leader === undefined || leader.isPaused) return;
    const { process } = leader;
    const stranded = (plan.model?.programs ?? []).filter(() => random.chance(0.4));
    const links = [leader.host, ...stranded].flatMap((near) =>
      this.#othersOf(leader).flatMap((far) => [[near, far] as const, [far, near] as const]),
    );
    for (const link of links) network.cut(...link);
    leader.pause();
    this.#world.inject("stale-leader", leader.name, `with ${stranded.join(" ") || "no program"}`);
    const { electionTimeoutMs } = plan.options;
    const pauseMs = electionTimeoutMs * random.between(2, 5);
    this.#later(pauseMs, () => {
      if (leader.process !== process) return;
      this.#world.note(leader.name, "resume", "");
      leader.resume();
    });
    this.#mendLater(links, pauseMs + electionTimeoutMs * random.between(0.5, 2));
  }

  #othersOf(node: SimulatedNode): string[] {
    return this.#world.nodes.filter((other) => other !== node).map(({ host }) => host);
  }

  #mendLater(links: readonly (readonly [string, string])[], delayMs: number): void {
    this.#later(delayMs, () => {
      this.#world.note("", "heal", links.join(" and "));
      for (const link of links) this.#world.network.mend(...link);
    });
  }
}
