/**
 * Holds back something that a host tells its Raft core, until the node has another role. A fetch
 * that a follower started may then end on a candidate, and a leader's read on a follower.
 *
 * The run counts each pair of event and role. A long run must have seen all of them.
 */
import { Raft } from "../../src/raft/index.ts";
import type { Event } from "../../src/raft/index.ts";
import { ReplicaLoop } from "../../src/replica/loop.ts";
import { SnapshotReceiver } from "../../src/replica/snapshot/snapshot-receiver.ts";
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";
import { heldEvents, pairName, roles } from "./event-pairs.ts";
import type { Plan } from "./plan.ts";
import type { World } from "./world.ts";

/** For how many election timeouts events are collected, and how often a role is then provoked. */
const collectingTimeouts = 2.5;
const provocationsMax = 12;

/** Nodes keep no entries in memory, so leaders often read their logs. Other faults are rare. */
export function withLateAnswers(plan: Plan, random: SeededRandom, nodeCount?: number): Plan {
  const others = [...plan.faults].filter((kind) => ["power-cuts", "membership"].includes(kind));
  return {
    ...plan,
    holdsAnswers: true,
    nodeCount: nodeCount ?? random.pick([3, 3, 5]),
    faults: new Set(["kills", "partitions", ...others]),
    faultMeanMs: 3000,
    flipsBits: false,
    link: {
      ...plan.link,
      lossRate: 0,
      longDelayRate: 0,
      delayMsMin: 0.5,
      delayMsMax: 3,
      gridMs: 0,
    },
    options: { ...plan.options, electionTimeoutMs: 200, heartbeatMs: 20, checkpointBytes: 1024 },
    diskLatencyMsMax: 2,
    limits: { ...plan.limits, raft: { ...plan.limits.raft, cacheCountMax: 0 } },
    clients: { ...plan.clients, writers: 2, readers: 1, thinkMs: 60, quietRate: 0 },
  };
}

/** Some events of one node are held, at most one of each type, until the node has this role. */
interface Episode {
  readonly node: SimulatedNode;
  readonly role: (typeof roles)[number];
  /** What delivers each held event, by its type. */
  readonly held: Map<string, () => void>;
  isCollecting: boolean;
}

export class LateAnswers {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #isOver: () => boolean;
  #episode: Episode | undefined;

  constructor(world: World, isOver: () => boolean) {
    this.#world = world;
    this.#isOver = isOver;
    this.#random = new SeededRandom(world.plan.seed, "late answers");
  }

  /** Gets between all hosts and their cores. @returns A function that undoes this. */
  watch(): (() => void) | undefined {
    if (this.#world.plan.holdsAnswers !== true) return undefined;
    const { step } = Raft.prototype;
    const { dispatch } = ReplicaLoop.prototype;
    const { fetch } = SnapshotReceiver.prototype;
    const world = this.#world;
    const random = this.#random;
    const look = this.#endIfDue.bind(this);
    const hold = this.#hold.bind(this);
    const episode = (): Episode | undefined => this.#episode;
    Raft.prototype.step = function (event) {
      if (event.type !== "receive") world.count(pairName(event.type, this.role));
      const effects = step.call(this, event);
      look();
      return effects;
    };
    ReplicaLoop.prototype.dispatch = function (original) {
      // A leader that fails to read its log offers a snapshot, which starts a fetch.
      const { isCollecting, node } = episode() ?? {};
      const isOwn = node === world.nodeOf(world.simulation.lastOwner);
      const fails = original.type === "loaded" && isCollecting && (!isOwn || random.chance(0.5));
      const event: Event = fails ? { type: "loadFailed", peer: original.peer } : original;
      const deliver = (): void => dispatch.call(this, event);
      if (event.type.startsWith("snapshot") || !hold(event.type, deliver)) deliver();
    };
    SnapshotReceiver.prototype.fetch = async function (from, indexMin) {
      const found = await fetch.call(this, from, indexMin);
      const fetched = episode() !== undefined && random.chance(0.5) ? undefined : found;
      await new Promise<void>((resolve) => {
        if (!hold(fetched === undefined ? "snapshotFailed" : "snapshotFetched", resolve)) resolve();
      });
      return fetched;
    };
    this.#later(5, () => this.#begin());
    return () => {
      Object.assign(Raft.prototype, { step });
      Object.assign(ReplicaLoop.prototype, { dispatch });
      Object.assign(SnapshotReceiver.prototype, { fetch });
    };
  }

  #later(timeouts: number, run: () => void): void {
    this.#world.simulation.schedule(timeouts * this.#world.plan.options.electionTimeoutMs, run);
  }

  #begin(): void {
    const { nodes, network } = this.#world;
    const leader = this.#world.leader();
    if (this.#isOver()) return;
    if (leader === undefined) {
      this.#later(1, () => this.#begin());
      return;
    }
    const follower = this.#random.pick(nodes.filter((other) => other !== leader));
    const node = this.#random.pick([leader, follower]);
    const usual = node === leader ? "leader" : "follower";
    const role = this.#random.pick(roles.filter((one) => one !== usual));
    const episode: Episode = { node, role, held: new Map(), isCollecting: true };
    this.#episode = episode;
    // The follower falls behind for a moment, and both nodes see a connection break.
    network.cut(leader.host, follower.host);
    this.#later(0.7, () => {
      if (this.#isOver()) return;
      network.mend(leader.host, follower.host);
      const other = node === leader ? follower : leader;
      for (const isRefused of [false, true]) network.reset(node.host, other.host, { isRefused });
    });
    this.#later(collectingTimeouts, () => {
      episode.isCollecting = false;
      const hasRareEvent = [...episode.held.keys()].some((type) => /^(load|snapshot)/.test(type));
      this.#provoke(episode, hasRareEvent ? provocationsMax : 0);
    });
  }

  /** @returns True if the event is held, and `deliver` is called later. */
  #hold(type: string, deliver: () => void): boolean {
    const { simulation } = this.#world;
    const { node, held, isCollecting = false } = this.#episode ?? {};
    const isWanted = isCollecting && held?.has(type) === false && heldEvents.includes(type);
    if (!isWanted || node?.life === undefined || node !== this.#world.nodeOf(simulation.lastOwner))
      return false;
    const { process } = node;
    held.set(type, () => void simulation.schedule(0, deliver, process));
    this.#world.inject("late-answer", node.name, type);
    return true;
  }

  #endIfDue(): void {
    const { node, role, isCollecting } = this.#episode ?? {};
    if (isCollecting === false && node?.life?.core.replica.status().role === role) this.#end();
  }

  #end(): void {
    for (const deliver of this.#episode?.held.values() ?? []) deliver();
    this.#episode = undefined;
    this.#later(1, () => this.#begin());
  }

  /** Pushes a node towards the role that its events wait for. */
  #provoke(episode: Episode, triesLeft: number): void {
    if (this.#episode !== episode) return;
    if (triesLeft === 0 || this.#isOver()) {
      this.#end();
      return;
    }
    const { nodes, network } = this.#world;
    const { node, role } = episode;
    const others = nodes.filter((other) => other !== node);
    if (role === "preCandidate") {
      for (const { host } of others) network.cut(host, node.host);
      this.#later(0.6, () => {
        if (this.#episode === episode || this.#isOver()) return;
        for (const { host } of others) network.mend(host, node.host);
      });
    } else {
      // A node that waits for a snapshot can catch up only under another leader.
      const leader = this.#world.leader();
      const target = leader === node || triesLeft % 3 === 0 ? this.#random.pick(others) : node;
      leader?.life?.core.replica.transfer(target.id).catch(() => undefined);
    }
    this.#later(0.5, () => this.#provoke(episode, triesLeft - 1));
  }
}
