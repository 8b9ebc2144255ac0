/**
 * One unfair run of Raft cores: it follows a plan, heals everything, and waits for progress.
 *
 * A plan is a list of turns. At each turn, the run continues with another seed, and often freezes
 * one node. So a plan repeats a shorter one up to its last turn, and then tries something new.
 */
import { present } from "../../../../src/common/assert.ts";
import { raftDefaults } from "../../../../src/raft/index.ts";
import type {
  ConfigurationChange,
  Event,
  Member,
  Message,
  RaftOptions,
} from "../../../../src/raft/index.ts";
import { check, History } from "./history.ts";
import { Host, lanes } from "./host.ts";
import type { Surroundings } from "./host.ts";
import { Scheduler } from "./scheduler.ts";
import { situationOf } from "./situations.ts";

/** A time step, and the position of a node. */
export interface Moment {
  readonly time: number;
  readonly node: number;
}

export type Plan = readonly (Moment & { readonly seed: number })[];

export function formatPlan(plan: Plan): string {
  return plan.map(({ time, seed, node }) => `${time}:${seed}:${node}`).join();
}

export function parsePlan(text: string): Plan {
  return text.split(",").map((turn) => {
    const [time = 0, seed = 0, node = 0] = turn.split(":").map(Number);
    return { time, seed, node };
  });
}

const healingStepsMax = 6000;
const memberOf = (id: string): Member => ({ id, name: id, rpcAddr: id, httpAddr: id });
const has = (members: readonly Member[], id: string): boolean => members.some((m) => m.id === id);

export class UnfairRun implements Surroundings {
  readonly scheduler: Scheduler;
  readonly history: History;
  readonly options: RaftOptions;
  readonly hosts: readonly Host[];
  readonly observe: Surroundings["observe"];
  /** When each situation first came up after the last turn. */
  readonly situations = new Map<string, Moment>();
  readonly #plan: Plan;
  #lastId = 0;

  constructor(plan: Plan, observe: Surroundings["observe"]) {
    const scheduler = new Scheduler(present(plan[0], "a plan has a turn").seed);
    this.#plan = plan;
    this.observe = observe;
    this.scheduler = scheduler;
    this.options = {
      ...raftDefaults,
      electionTicks: 10,
      heartbeatTicks: 2,
      slowTimeoutsMax: 8,
      commitTicksMax: scheduler.pick(30, 667),
      campaignsSoon: scheduler.pick(true, false),
      appendBytesMax: scheduler.pick(1, 3, 100),
      cacheCountMax: scheduler.pick(0, 3, 1000),
      inflight: { countMax: scheduler.pick(2, 256), bytesMax: 1000 },
      uncommittedBytesMax: scheduler.pick(8, 1000),
    };
    const ids = [..."abcdefg"].slice(0, scheduler.pick(3, 4, 5, 5, 5, 6, 7));
    const voterCount = scheduler.pick(ids.length, ids.length, 1 + scheduler.below(ids.length));
    this.history = new History(ids.slice(0, voterCount).map(memberOf));
    this.hosts = ids.map((id) => new Host(id, this));
  }

  /** @throws if a rule is broken. */
  run(): void {
    const { scheduler, hosts } = this;
    const lastTurn = this.#plan.at(-1)?.time ?? 0;
    const healTime = lastTurn + (this.#plan.length === 1 ? 600 : 150);
    for (const host of hosts) host.start();
    for (; scheduler.now < healTime; scheduler.now += 1) {
      for (const turn of this.#plan) if (turn.time === scheduler.now) this.#turn(turn);
      scheduler.runDue();
      for (const host of hosts) {
        const isRunning = host.frozen.clock <= scheduler.now;
        if (isRunning && scheduler.chance(scheduler.rates.tick)) this.#tick(host);
      }
      this.#disturb();
      if (scheduler.now >= lastTurn - 1) this.#noteSituations();
    }
    this.#heal();
  }

  #turn({ time, seed, node }: Plan[number]): void {
    const { scheduler } = this;
    scheduler.reseed(seed);
    this.#thaw(scheduler.pick(0, 0.3, 1));
    if (time === 0 || !scheduler.chance(0.7)) return;
    const { frozen } = present(this.hosts[node], "a turn names a node");
    for (const lane of lanes)
      if (scheduler.chance(0.8)) frozen[lane] = time + scheduler.below(lane === "in" ? 200 : 120);
  }

  /** Lets a share of everything that is held continue soon. */
  #thaw(share: number): void {
    const { scheduler } = this;
    const isChosen = (): boolean => scheduler.random.chance(share);
    scheduler.hurry(share);
    for (const host of this.hosts) {
      host.wake(isChosen, 0);
      for (const times of [host.cut, host.frozen] as Record<string, number>[]) {
        for (const [name, until] of Object.entries(times))
          if (isChosen()) times[name] = Math.min(until, scheduler.now + scheduler.below(40));
      }
    }
  }

  #noteSituations(): void {
    for (const [node, host] of this.hosts.entries()) {
      const name = situationOf(host, this);
      if (!this.situations.has(name))
        this.situations.set(name, { time: this.scheduler.now + 1, node });
    }
  }

  #hostOf(id: string): Host {
    return present(this.hosts[id.charCodeAt(0) - "a".charCodeAt(0)], "a member has a host");
  }

  transmit(message: Message): void {
    const { scheduler } = this;
    const { lose, duplicate, holdMessage } = scheduler.rates;
    const from = this.#hostOf(message.from);
    const to = this.#hostOf(message.to);
    const frozenUntil = (): number => Math.max(from.frozen.out, to.frozen.in, from.cut[to.id] ?? 0);
    // Heartbeats that pile up in a frozen link would only cost time.
    const isHeartbeat = message.type === "appendRequest" && message.entries.length === 0;
    if (scheduler.chance(isHeartbeat && frozenUntil() > scheduler.now ? 0.9 : lose)) return;
    const deliver = (): void => to.step({ type: "receive", message });
    scheduler.later(holdMessage, deliver, frozenUntil);
    if (scheduler.chance(duplicate)) scheduler.later(0.7, deliver, frozenUntil);
  }

  freeze(host: Host): void {
    const { scheduler, hosts } = this;
    const until = scheduler.now + scheduler.below(2 * scheduler.rates.long);
    const way = scheduler.pick("lane", "deaf", "partition", "links", "links");
    if (way === "lane") host.frozen[scheduler.pick(...lanes)] = until;
    if (way === "deaf") host.frozen.in = host.frozen[scheduler.pick("out", "clock")] = until;
    if (way === "lane" || way === "deaf") return;
    const isPartition = way === "partition";
    const side = hosts.filter((other) => other === host || (isPartition && scheduler.chance(0.3)));
    for (const one of side) {
      for (const other of hosts.filter((candidate) => !side.includes(candidate)))
        if (isPartition || scheduler.chance(0.8)) one.cut[other.id] = other.cut[one.id] = until;
    }
  }

  #tick(host: Host): void {
    const { isHealed, now } = this.scheduler;
    host.step({ type: "tick", isFull: !isHealed && host.fullUntil > now });
  }

  #propose(host: Host): void {
    host.step({ type: "propose", proposals: [{ id: ++this.#lastId, data: Buffer.alloc(1) }] });
  }

  #read(host: Host): void {
    const readId = ++this.#lastId;
    host.process?.reads.set(readId, this.history.committed.length - 1);
    host.step({ type: "read", readId });
  }

  #anyId(): string {
    return this.scheduler.pick(...this.hosts).id;
  }

  #changeMembers(leader: Host): void {
    const { scheduler } = this;
    const { voters, learners } = present(leader.process, "it runs").core.status().configuration;
    const id = this.#anyId();
    let change: ConfigurationChange = { type: "addLearner", member: memberOf(id) };
    if (has(learners, id)) change = { type: "promote", id };
    if (has(voters, id)) {
      if (!scheduler.chance(scheduler.rates.shrink)) return;
      change = { type: scheduler.pick("demote", "remove"), id, isStandby: false };
    }
    leader.step({ type: "changeConfiguration", id: ++this.#lastId, change });
  }

  /** What clients, operators and faults do in one time step. */
  #disturb(): void {
    const { scheduler, hosts } = this;
    const { rates } = scheduler;
    for (const leader of hosts.filter(({ process }) => process?.core.role === "leader")) {
      if (scheduler.chance(rates.propose)) this.#propose(leader);
      if (scheduler.chance(rates.change)) this.#changeMembers(leader);
      if (scheduler.chance(rates.unreachable))
        leader.step({ type: "unreachable", peer: this.#anyId() });
      const transfer = (): Event => ({
        type: "transfer",
        id: ++this.#lastId,
        target: this.#anyId(),
      });
      const transferCount = scheduler.chance(rates.transfer) ? 1 + scheduler.below(3) : 0;
      for (let count = 0; count < transferCount; count += 1) leader.step(transfer());
    }
    const host = scheduler.pick(...hosts);
    if (scheduler.chance(rates.read)) this.#read(host);
    if (scheduler.chance(rates.freeze)) this.freeze(host);
    if (scheduler.chance(rates.crash)) host.crash();
    if (scheduler.chance(rates.full)) host.fullUntil = scheduler.now + scheduler.below(rates.long);
    if (scheduler.chance(rates.unreachable / 4))
      host.step({ type: "peerDown", peer: this.#anyId() });
    if (!scheduler.chance(rates.rush)) return;
    for (const one of hosts)
      for (let count = scheduler.pick(0, 10, 20, 20); count > 0; count -= 1) this.#tick(one);
  }

  #heal(): void {
    const { scheduler } = this;
    const goalIndex = this.history.committed.length;
    scheduler.isHealed = true;
    this.#thaw(1);
    for (let step = 0; step < healingStepsMax; step += 1, scheduler.now += 1) {
      scheduler.runDue();
      if (step % 3 === 0) for (const host of this.hosts) this.#tick(host);
      if (step % 10 === 0 && this.#hasRecovered(goalIndex)) return;
    }
    check(false, "the cluster makes progress after it has healed");
  }

  /** True once all of a leader's members have applied and read this index. Asks for what's missing. */
  #hasRecovered(goalIndex: number): boolean {
    const leader = this.hosts.find(({ process }) => process?.core.status().isReady);
    if (leader?.process === undefined) return false;
    const { voters, learners } = leader.process.core.status().configuration;
    const behind = [...voters, ...learners]
      .map(({ id }) => this.#hostOf(id))
      .filter(
        ({ process: one }) => !one || Math.min(one.appliedIndex, one.lastReadIndex) < goalIndex,
      );
    if (this.history.committed.length <= goalIndex) this.#propose(leader);
    for (const host of behind) this.#read(host);
    return behind.length === 0 && this.hosts.every(({ process }) => process?.reads.size === 0);
  }
}
