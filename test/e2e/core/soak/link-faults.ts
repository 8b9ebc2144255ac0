/**
 * The ways in which links between nodes break. Each fault chooses links and what happens to their
 * traffic. Nothing here ends a fault: the links' `heal` does.
 */
import type { Chance } from "../../../simulation/history/random.ts";
import type { NodeProcess } from "../../../support/cluster/harness.ts";
import type { LinkedCluster } from "./peer-links.ts";

export interface LinkScene {
  readonly linked: LinkedCluster;
  readonly chance: Chance;
  /** The leader, as far as is known. */
  readonly leader: NodeProcess;
  /** The target of a fault that affects one node. */
  readonly victim: NodeProcess;
}

/** Each function starts a fault and returns a description of it. */
export const linkFaults = {
  /** The leader is alone, and all others are together. */
  "isolate-leader": (scene: LinkScene): string => {
    divide(scene, (a, b) => a !== scene.leader && b !== scene.leader);
    return scene.leader.name;
  },
  /** Two sides, usually the largest minority and the rest. The leader can be in the minority. */
  partition: (scene: LinkScene): string => {
    const { linked, chance, victim } = scene;
    const count = linked.nodes.length;
    const others = chance.shuffled(linked.nodes).filter((node) => node !== victim);
    const size = chance.is(0.75) ? Math.floor((count - 1) / 2) : 1 + chance.below(count - 1);
    const side = [victim, ...others].slice(0, size);
    divide(scene, (a, b) => side.includes(a) === side.includes(b));
    return `${namesOf(side)} apart from the others`;
  },
  /** One node that hears but isn't heard, or is heard but doesn't hear. */
  "one-way": (scene: LinkScene): string => {
    const { linked, chance, victim } = scene;
    const isMute = chance.is(0.5);
    each(scene, (from, to) => {
      if ((isMute ? from : to) === victim) linked.cut(from, to);
    });
    return `${victim.name} is ${isMute ? "mute" : "deaf"}`;
  },
  /** Two halves, and one node that reaches both. */
  bridge: (scene: LinkScene): string => {
    const { linked, chance } = scene;
    const nodes = chance.shuffled(linked.nodes);
    const middle = nodes[0];
    const left = nodes.slice(1, 1 + Math.floor(nodes.length / 2));
    divide(scene, (a, b) => {
      return a === middle || b === middle || left.includes(a) === left.includes(b);
    });
    return `${middle?.name ?? ""} between ${namesOf(left)} and the others`;
  },
  /** Each node reaches only two neighbours. */
  ring: (scene: LinkScene): string => {
    const nodes = scene.chance.shuffled(scene.linked.nodes);
    divide(scene, (a, b) => {
      const apart = Math.abs(nodes.indexOf(a) - nodes.indexOf(b));
      return apart === 1 || apart === nodes.length - 1;
    });
    return namesOf(nodes);
  },
  /** All links, or those of one node, each with a delay of its own. */
  delay: (scene: LinkScene): string => {
    const { linked, chance, victim } = scene;
    const isAll = chance.is(0.5);
    each(scene, (from, to) => {
      const delayMs = chance.between(10, 150);
      if (isAll || from === victim || to === victim) linked.delay(from, to, delayMs);
    });
    return isAll ? "all links" : victim.name;
  },
  throttle: (scene: LinkScene): string => {
    const { linked, chance, victim } = scene;
    const bytesPerSecond = Math.round(chance.between(8, 128)) * 1024;
    each(scene, (from, to) => {
      if (from === victim || to === victim) linked.throttle(from, to, bytesPerSecond);
    });
    return `${victim.name}, ${bytesPerSecond} bytes/s`;
  },
  reset: ({ linked }: LinkScene): string => {
    linked.reset();
    return "all connections";
  },
  /**
   * Data sent to one node is accepted and lost. In half of the cases, so is the data that it sends.
   */
  "half-open": (scene: LinkScene): string => {
    const { linked, chance, victim } = scene;
    const isOneWay = chance.is(0.5);
    each(scene, (from, to) => {
      if (to === victim || (!isOneWay && from === victim)) linked.swallow(from, to);
    });
    return `${victim.name}, ${isOneWay ? "inwards" : "both ways"}`;
  },
};

export type LinkKind = keyof typeof linkFaults;
export const linkKinds = Object.keys(linkFaults) as readonly LinkKind[];

/** Cuts both directions between nodes that aren't together. */
function divide(scene: LinkScene, areTogether: (a: NodeProcess, b: NodeProcess) => boolean): void {
  each(scene, (from, to) => {
    if (!areTogether(from, to)) scene.linked.cut(from, to);
  });
}

function each({ linked }: LinkScene, act: (from: NodeProcess, to: NodeProcess) => void): void {
  for (const from of linked.nodes) {
    for (const to of linked.nodes) if (from !== to) act(from, to);
  }
}

function namesOf(nodes: readonly NodeProcess[]): string {
  return nodes.map((node) => node.name).join(" ");
}
