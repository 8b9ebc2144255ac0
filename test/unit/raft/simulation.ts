/**
 * Random schedules for a cluster of cores. One seed decides the cluster's size, every fault and the
 * order of all events, so the same seed always gives the same run.
 *
 * A run has two phases. In the first, anything can happen, and only safety is checked. Then
 * everything heals, and within a limited time the cluster must have one leader and equal logs, and
 * every read and transfer must have exactly one answer.
 */
import { randomInteger } from "../../../src/common/random.ts";
import type { Random } from "../../../src/common/random.ts";
import { raftDefaults } from "../../../src/raft/index.ts";
import type { ConfigurationChange, Message } from "../../../src/raft/index.ts";
import { LeaderChurn } from "./leader-churn.ts";
import { configurationOf, member, Network } from "./network.ts";

/** A small random generator (mulberry32), so that a seed means the same run everywhere. */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;
  return {
    next: () => {
      state = (state + 0x6d2b79f5) >>> 0;
      let mixed = Math.imul(state ^ (state >>> 15), state | 1);
      mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
      return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
    },
    uuid: () => "00000000-0000-4000-8000-000000000000",
  };
}

/** Counts what happened in a run. A run in which nothing happened proves nothing. */
export interface Tally {
  elections: number;
  committed: number;
  reads: number;
  snapshots: number;
  changes: number;
  transfers: number;
  crashes: number;
}

/**
 * The faults of a seed. Each run has only some kinds of faults, because that finds more bugs than a
 * few faults of every kind.
 */
interface Faults {
  readonly dropRate: number;
  readonly duplicateRate: number;
  readonly isReordering: boolean;
  readonly isSlowDisk: boolean;
  readonly hasCrashes: boolean;
  readonly hasPartitions: boolean;
  /** Maximum number of ticks at once. With many, elections start before messages have arrived. */
  readonly ticksMax: number;
  /** Share of the moves that are faults. More faults mean that each one ends sooner. */
  readonly faultRate: number;
  /** True if messages on a cut link arrive when it heals. Otherwise, they are lost. */
  readonly isHeld: boolean;
  readonly hasChanges: boolean;
  readonly hasCompaction: boolean;
  readonly hasTransfers: boolean;
}

/** The weight of each kind of request. What is rare in one run is common in another. */
type Requests = Readonly<Record<"propose" | "read" | "change" | "transfer" | "compact", number>>;

export class Simulation {
  readonly network: Network;
  readonly tally: Tally;
  readonly #random: Random;
  readonly #faults: Faults;
  readonly #requests: Requests;
  readonly #ids: readonly string[];
  readonly #reigns: LeaderChurn | undefined;
  #nextId = 1;

  constructor(seed: number, log?: (line: string) => void) {
    const random = seededRandom(seed);
    this.#random = random;
    const voters = ["1", "2", "3", "4", "5"].slice(0, [1, 2, 3, 3, 3, 4, 4, 5][this.#pick(8)]);
    const spare = ["6", "7"].slice(0, this.#pick(3));
    this.#ids = [...voters, ...spare];
    const maybe = (share: number): boolean => random.next() < share;
    this.#faults = {
      dropRate: maybe(0.7) ? random.next() * 0.3 : 0,
      duplicateRate: maybe(0.5) ? random.next() * 0.3 : 0,
      isReordering: maybe(0.6),
      isSlowDisk: maybe(0.6),
      hasCrashes: maybe(0.7),
      hasPartitions: maybe(0.6),
      ticksMax: maybe(0.5) ? 3 : 12,
      faultRate: maybe(0.5) ? 0.05 : 0.01,
      isHeld: maybe(0.5),
      hasChanges: maybe(0.6),
      hasCompaction: maybe(0.5),
      hasTransfers: maybe(0.5),
    };
    const weight = (isOn: boolean): number => (isOn ? (maybe(0.3) ? 0.8 : 0.1) : 0);
    this.#requests = {
      propose: 0.55,
      read: maybe(0.3) ? 0.8 : 0.25,
      change: weight(this.#faults.hasChanges),
      transfer: weight(this.#faults.hasTransfers) / 2,
      compact: weight(this.#faults.hasCompaction) / 2,
    };
    const none = { elections: 0, committed: 0, reads: 0, snapshots: 0 };
    this.tally = { ...none, changes: 0, transfers: 0, crashes: 0 };
    this.#reigns = LeaderChurn.of(seed, (id) => {
      const number = this.#takeNumber();
      this.network.propose(id, number, `x${number}`);
    });
    const appendBytesMax = this.#reigns?.appendBytesMax ?? 24;
    this.network = new Network({
      ids: this.#ids,
      configuration: configurationOf(voters),
      random: () => random,
      raft: {
        cacheBytesMax: maybe(0.5) ? 8 : 1_000_000,
        cacheCountMax: seed % 3 === 0 ? 4 : raftDefaults.cacheCountMax,
        appendBytesMax,
      },
      manual: { load: true, apply: maybe(0.5) },
      ...(log === undefined ? {} : { log }),
    });
  }

  #pick(countMax: number): number {
    return randomInteger(this.#random, countMax);
  }

  #any(): string {
    return this.#ids[this.#pick(this.#ids.length)] ?? "1";
  }

  /** Usually a leader, if there is one, because most requests only succeed there. */
  #likelyLeader(): string {
    const leaders = this.#ids.filter((id) => this.network.node(id).core?.role === "leader");
    if (leaders.length === 0 || this.#random.next() < 0.2) return this.#any();
    return leaders[this.#pick(leaders.length)] ?? this.#any();
  }

  /** Runs the first phase. */
  run(stepCount: number): void {
    for (let step = 0; step < stepCount; step += 1) this.#move();
  }

  #move(): void {
    const { network } = this;
    if (this.#reigns?.isDue() === true) {
      this.#reigns.run(network);
      return;
    }
    const dice = this.#random.next();
    if (dice < 0.004) this.#calm();
    else if (dice < 0.5) this.#deliverOne();
    else if (dice < 0.58) network.tick(this.#any(), 1 + this.#pick(this.#faults.ticksMax));
    else if (dice < (this.#faults.isSlowDisk ? 0.74 : 0.86)) {
      network.persist(this.#any(), 1 + this.#pick(4));
    } else if (dice < 0.89) this.#host();
    else if (dice < 1 - this.#faults.faultRate) this.#request();
    else this.#fault();
  }

  /** Lets some nodes work without faults for a while, to reach states that need progress. */
  #calm(): void {
    const { network } = this;
    const some = this.#ids.filter(() => this.#random.next() < 0.8);
    for (let round = this.#pick(30); round > 0; round -= 1) {
      for (const id of some) network.tick(id);
      for (const id of some) network.persist(id);
      for (const message of network.take({ count: 50 })) network.deliver(message);
      if (this.#random.next() < 0.5) this.#request();
      if (this.#random.next() < 0.5) this.#host();
    }
  }

  #deliverOne(): void {
    const { wire } = this.network;
    if (wire.length === 0) {
      this.network.tick(this.#any());
      return;
    }
    const start = this.#faults.isReordering ? this.#pick(wire.length) : 0;
    const isOpen = ({ from, to }: Message): boolean => this.network.isConnected(from, to);
    const at = this.#faults.isHeld
      ? wire.findIndex((held, index) => index >= start && isOpen(held))
      : start;
    const message = wire[at];
    if (message === undefined) return;
    const isKept = this.#random.next() < this.#faults.duplicateRate && wire.length < 200;
    if (!isKept) wire.splice(at, 1);
    if (this.#random.next() < this.#faults.dropRate) return;
    this.network.deliver(message);
  }

  /** Things that hosts do at their own pace: apply, read entries back, fetch snapshots. */
  #host(): void {
    const id = this.#any();
    const { network } = this;
    const node = network.node(id);
    if (node.core === null) return;
    const way = this.#pick(4);
    if (way === 0) network.apply(id, node.applied + 1 + this.#pick(5));
    else if (way === 1) network.load(id, this.#random.next() < 0.1);
    else if (way === 2 && node.fetching !== null) {
      const from = this.#random.next() < 0.5 ? node.fetching.from : this.#any();
      if (from !== id) network.fetch(id, from);
    } else network.apply(id);
  }

  /** A number for a request, or for the data of a proposal. */
  #takeNumber(): number {
    this.#nextId += 1;
    return this.#nextId - 1;
  }

  #request(): void {
    const { network } = this;
    const id = this.#likelyLeader();
    const number = this.#takeNumber();
    const { propose, read, change, transfer, compact } = this.#requests;
    let dice = this.#random.next() * (propose + read + change + transfer + compact);
    const isNext = (share: number): boolean => (dice -= share) < 0;
    if (isNext(propose)) network.propose(id, number, `x${number}`);
    else if (isNext(read)) network.read(this.#any(), number);
    else if (isNext(change)) {
      network.step(id, { type: "changeConfiguration", id: number, change: this.#change() });
    } else if (isNext(transfer)) {
      const target = this.#random.next() < 0.3 ? {} : { target: this.#any() };
      network.step(id, { type: "transfer", id: number, ...target });
    } else if (network.node(id).core !== null) {
      network.compact(id, network.node(id).applied - this.#pick(4));
    }
  }

  #change(): ConfigurationChange {
    const id = this.#any();
    const ways = ["addLearner", "promote", "promote", "demote", "remove", "update"] as const;
    const type = ways[this.#pick(ways.length)] ?? "promote";
    switch (type) {
      case "addLearner":
      case "update":
        return { type, member: member(id) };
      case "demote":
        return { type, id, isStandby: false };
      default:
        return { type, id };
    }
  }

  #fault(): void {
    const { network } = this;
    const id = this.#any();
    const dice = this.#random.next();
    if (dice < 0.25 && this.#faults.hasCrashes) {
      const node = network.node(id);
      if (node.core === null) network.start(id);
      else if (this.#random.next() < 0.4) {
        network.crash(id, this.#pick(node.queue.length + 1), this.#pick(6));
        this.tally.crashes += 1;
      }
    } else if (dice < 0.7) {
      for (const other of this.#ids) {
        const { core } = network.node(other);
        if (core === null && this.#random.next() < 0.5) network.start(other);
      }
    } else if (dice < 0.8 && this.#faults.hasPartitions) {
      const left = this.#ids.filter(() => this.#random.next() < 0.5);
      network.partition([left, this.#ids.filter((other) => !left.includes(other))]);
    } else if (dice < 0.95) network.partition([]);
    else network.step(id, { type: dice < 0.975 ? "unreachable" : "peerDown", peer: this.#any() });
  }

  /** Heals everything, then gives the cluster a limited time to agree. */
  settle(roundsMax = 400): void {
    const { network } = this;
    network.partition([]);
    for (const id of this.#ids) if (network.node(id).core === null) network.start(id);
    for (let round = 0; round < roundsMax; round += 1) {
      for (const id of this.#ids) network.tick(id);
      network.stabilize();
      if (round % 20 === 19 && this.#proposesAndAgrees()) break;
      if (round === roundsMax - 1) throw new Error(`no agreement: ${this.describe()}`);
    }
    this.#checkAnswers();
    this.#count();
  }

  /** A request without an answer would keep its caller waiting. */
  #checkAnswers(): void {
    const { unanswered, answers } = this.network;
    if (unanswered.size > 0) {
      const open = Array.from(unanswered, ([request, id]) => `#${request} on ${id}`);
      throw new Error(`no answer to ${open.join(", ")}`);
    }
    const answered = new Set<number>();
    for (const answer of answers) {
      const request = "readId" in answer ? answer.readId : "id" in answer ? answer.id : undefined;
      if (request === undefined) continue;
      if (answered.has(request)) throw new Error(`two answers to #${request}`);
      answered.add(request);
    }
  }

  #proposesAndAgrees(): boolean {
    const { network } = this;
    const leader = network.leader();
    if (leader === undefined) return false;
    const before = network.answers.length;
    const number = this.#nextId;
    this.#nextId += 2;
    network.propose(leader, number, "last");
    network.read(leader, number + 1);
    network.stabilize();
    const answers = network.answers.slice(before);
    const isRead = answers.some(
      (answer) => answer.type === "readReady" && answer.readId === number + 1,
    );
    const isTaken = answers.some((answer) => answer.type === "accepted" && answer.id === number);
    const { configuration, commitIndex, lastIndex } = network.core(leader).status();
    const chain = network.node(leader).memory.chainAt(lastIndex);
    const members = [...configuration.voters, ...configuration.learners];
    return (
      isRead &&
      isTaken &&
      commitIndex === lastIndex &&
      members.every(({ id }) => {
        const { memory, core, applied } = network.node(id);
        const isSame = memory.lastIndex === lastIndex && memory.chainAt(lastIndex) === chain;
        return isSame && core?.leaderId === leader && applied === lastIndex;
      })
    );
  }

  #count(): void {
    const { tally, network } = this;
    tally.elections = network.checker.leaders.size;
    tally.committed = network.checker.commitIndex;
    for (const answer of network.answers) {
      if (answer.type === "readReady") tally.reads += 1;
      if (answer.type === "transferred") tally.transfers += 1;
      if (answer.type === "configured") tally.changes += 1;
    }
    for (const { memory } of network.nodes.values()) {
      if (memory.base.index > 0) tally.snapshots += 1;
    }
  }

  describe(): string {
    return this.#ids
      .map((id) => {
        const { core, memory } = this.network.node(id);
        if (core === null) return `${id} is down`;
        const { commitIndex, lastIndex, followers } = core.status();
        const views = followers.map((f) => `${f.id}:${f.state}@${f.matchIndex}`).join(" ");
        const state = this.network.describeState(id);
        const log = memory.toString().slice(-200);
        return `${id} is ${state} commit=${commitIndex} last=${lastIndex} ${views} ..${log}`;
      })
      .join("\n");
  }
}
