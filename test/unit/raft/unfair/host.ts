/**
 * One node of an unfair run: a core, and a model of its host (src/replica/loop.ts).
 *
 * Each answer of the host can be late, or can wait until the node has another role.
 */
import { present } from "../../../../src/common/assert.ts";
import { Raft } from "../../../../src/raft/index.ts";
import type {
  Effect,
  Event,
  HardState,
  Member,
  Message,
  Persist,
  RaftOptions,
} from "../../../../src/raft/index.ts";
import { check, configurationsIn, entryAt } from "./history.ts";
import type { History, Log } from "./history.ts";
import type { Scheduler } from "./scheduler.ts";

export const roles = ["follower", "preCandidate", "candidate", "leader"] as const;
export const lanes = ["in", "out", "clock", "disk", "apply", "load", "fetch"] as const;
type Lane = (typeof lanes)[number];

/** The parts of a run that a host uses. */
export interface Surroundings {
  readonly scheduler: Scheduler;
  readonly history: History;
  readonly options: RaftOptions;
  readonly hosts: readonly Host[];
  transmit(message: Message): void;
  freeze(host: Host): void;
  /** Called before each step of a core. */
  observe(host: Host, event: Event, role: string): void;
}

interface Disk {
  hardState: HardState;
  log: Log;
  /** The entries up to here are compacted. */
  droppedIndex: number;
  checkpointIndex: number;
}

/** The state that a crash loses. */
class Process {
  readonly core: Raft;
  log: Log;
  voters: readonly Member[];
  commitIndex: number;
  appliedIndex: number;
  lastReadIndex = 0;
  isFetching = false;
  readonly persists: Persist[] = [];
  /** Messages that wait for a persist. */
  readonly held: Extract<Effect, { type: "send" }>[] = [];
  /** Tasks that wait for a role. */
  readonly waiting: { readonly role: string; readonly start: (holdRate: number) => void }[] = [];
  /** The lowest index that each open read may get. */
  readonly reads = new Map<number, number>();

  constructor(core: Raft, disk: Disk) {
    this.core = core;
    this.log = [...disk.log];
    this.voters = core.status().configuration.voters;
    this.commitIndex = disk.checkpointIndex;
    this.appliedIndex = disk.checkpointIndex;
  }

  get isInstalling(): boolean {
    return this.persists.some(({ snapshot }) => snapshot !== undefined);
  }
}

export class Host {
  readonly id: string;
  readonly disk: Disk;
  /** Undefined while the node is down. */
  process: Process | undefined;
  /** When each lane thaws, and when the link to each other node heals. */
  readonly frozen = { in: 0, out: 0, clock: 0, disk: 0, apply: 0, load: 0, fetch: 0 };
  readonly cut: Record<string, number> = {};
  fullUntil = 0;
  readonly #run: Surroundings;

  constructor(id: string, run: Surroundings) {
    const last = run.history.voters.some((voter) => voter.id === id) ? 1 : 0;
    const log = run.history.committed.slice(0, last + 1);
    this.id = id;
    this.disk = { hardState: { term: last, vote: null }, log, droppedIndex: 0, checkpointIndex: 0 };
    this.#run = run;
  }

  start(): void {
    const { hardState, log, droppedIndex, checkpointIndex: appliedIndex } = this.disk;
    const { history, options, scheduler } = this.#run;
    const termRuns = log
      .slice(droppedIndex + 1)
      .filter(({ term }, at, kept) => term !== kept[at - 1]?.term);
    const configurations = [
      ...configurationsIn(history.committed.slice(0, appliedIndex + 1)).slice(-1),
      ...configurationsIn(log.slice(appliedIndex + 1)),
    ];
    const snapshotTerm = entryAt(log, droppedIndex).term;
    const image = {
      snapshotIndex: droppedIndex,
      snapshotTerm,
      lastIndex: log.length - 1,
      termRuns,
    };
    const initial = { id: this.id, hardState, log: image, configurations, appliedIndex };
    const random = { next: () => scheduler.random.next(), uuid: () => "" };
    this.process = new Process(new Raft(initial, options, random), this.disk);
  }

  /** Keeps a prefix of the unsynced writes, and starts again later. */
  crash(): void {
    const { scheduler } = this.#run;
    if (this.process === undefined) return;
    let partsLeft = scheduler.pick(0, scheduler.below(6));
    for (const persist of this.process.persists) this.#write(persist, () => partsLeft-- > 0);
    this.process = undefined;
    scheduler.later(0.3, () => this.start());
  }

  step(event: Event): void {
    const { process } = this;
    if (process === undefined) return;
    this.#run.observe(this, event, process.core.role);
    for (const effect of process.core.step(event)) this.#carryOut(process, effect);
  }

  /** Starts the tasks that wait for a role, if `isDue` says so. */
  wake(isDue: (role: string) => boolean, holdRate: number): void {
    const { waiting = [] } = this.process ?? {};
    for (const task of waiting.splice(0)) {
      if (isDue(task.role)) task.start(holdRate);
      else waiting.push(task);
    }
  }

  #carryOut(process: Process, effect: Effect): void {
    switch (effect.type) {
      case "send":
        if (effect.after === 0) this.#run.transmit(effect.message);
        else process.held.push(effect);
        return;
      case "persist":
        this.#persist(process, effect);
        return;
      case "apply":
        this.#commit(process, effect.to);
        return;
      case "fetchSnapshot":
        this.#fetch(process, effect.index);
        return;
      case "load":
        this.#load(effect);
        return;
      case "stateChanged":
        this.#stateChanged(process);
        return;
      case "configured":
        process.voters = effect.configuration.voters;
        return;
      case "readReady":
        process.lastReadIndex = effect.index;
        check(effect.index >= (process.reads.get(effect.readId) ?? 0), "I13 a read is current");
        check(process.reads.delete(effect.readId), "a read has one answer");
        return;
      case "readRejected":
        check(process.reads.delete(effect.readId), "a read has one answer");
        return;
      case "committedLost":
        check(false, "no committed entry is reported as lost");
        return;
      default:
    }
  }

  /** Does something for the core later, unless the node crashes first. */
  #task(lane: Lane, act: () => void, holdRate = this.#run.scheduler.rates.holdHost): void {
    const { scheduler } = this.#run;
    const process = present(this.process, "the node runs");
    const unlessCrashed = (): void => {
      if (this.process === process) act();
    };
    const start = (rate: number): void =>
      scheduler.later(rate, unlessCrashed, () => this.frozen[lane]);
    if (!scheduler.chance(holdRate * scheduler.rates.awaitRole)) start(holdRate);
    else process.waiting.push({ role: scheduler.pick(...roles), start });
  }

  #persist(process: Process, persist: Persist): void {
    const { history } = this.#run;
    const { snapshot, truncateFrom, entries, token } = persist;
    if (snapshot !== undefined) {
      const { index, keepsSuffix } = snapshot;
      if (!keepsSuffix) process.log = history.committed.slice(0, index + 1);
      check(process.log[index] === history.committed[index], "I2 a suffix follows its snapshot");
      process.commitIndex = index;
    }
    if (truncateFrom !== undefined) process.log.length = truncateFrom;
    for (const entry of entries) history.append(process.log, entry);
    process.persists.push(persist);
    this.#task("disk", () => this.#sync(process, token));
  }

  /** Writes the parts of a persist in their order, as long as `mayWrite` allows it. */
  #write({ hardState, snapshot, truncateFrom, entries }: Persist, mayWrite = () => true): void {
    const { disk } = this;
    if (hardState !== undefined && mayWrite()) disk.hardState = hardState;
    if (snapshot !== undefined && mayWrite()) {
      disk.checkpointIndex = snapshot.index;
      if (!snapshot.keepsSuffix) {
        disk.log = this.#run.history.committed.slice(0, snapshot.index + 1);
        disk.droppedIndex = snapshot.index;
      }
    }
    if (truncateFrom !== undefined && mayWrite()) disk.log.length = truncateFrom;
    for (const entry of entries) if (mayWrite()) disk.log.push(entry);
  }

  #sync(process: Process, token: number): void {
    const count = process.persists.findIndex((persist) => persist.token === token) + 1;
    if (count === 0) return;
    for (const persist of process.persists.splice(0, count)) this.#write(persist);
    for (const send of process.held.splice(0)) {
      if (send.after <= token) this.#run.transmit(send.message);
      else process.held.push(send);
    }
    this.step({ type: "persisted", token });
    this.#applyLater(process);
  }

  #commit(process: Process, to: number): void {
    const { history, hosts } = this.#run;
    for (const entry of process.log.slice(process.commitIndex + 1, to + 1)) {
      if (!history.commit(entry, process.core.term)) continue;
      for (const { process: other } of hosts)
        if (other?.core.role === "leader") history.checkLeader(other.log, other.core.term, [entry]);
      history.checkDurable(entry, new Map(hosts.map(({ id, disk }) => [id, disk.log])));
    }
    process.commitIndex = to;
    this.#applyLater(process);
  }

  #applyLater(process: Process): void {
    if (process.appliedIndex < process.commitIndex) this.#task("apply", () => this.#apply(process));
  }

  #apply(process: Process): void {
    const { scheduler } = this.#run;
    if (process.isInstalling || process.appliedIndex >= process.commitIndex) return;
    const next = scheduler.chance(0.3) ? process.appliedIndex + 1 : process.commitIndex;
    process.appliedIndex = Math.max(this.disk.checkpointIndex, next);
    this.step({ type: "applied", index: process.appliedIndex });
    this.#applyLater(process);
    if (!scheduler.chance(scheduler.rates.compact)) return;
    const index = this.#checkpoint(process.appliedIndex);
    // The disk drops whole files, so it may keep more than the core.
    if (scheduler.chance(0.5)) this.disk.droppedIndex = index;
    this.#task("apply", () => this.step({ type: "compact", index }));
  }

  /** Tries to take a checkpoint at any applied entry from this one on. @returns The newest one. */
  #checkpoint(indexMin: number): number {
    const { appliedIndex, isInstalling, core } = present(this.process, "the node runs");
    const index = indexMin + this.#run.scheduler.below(1 + appliedIndex - indexMin);
    if (!isInstalling && index <= core.durableIndex)
      this.disk.checkpointIndex = Math.max(this.disk.checkpointIndex, index);
    return this.disk.checkpointIndex;
  }

  /** Any member can be the source. Both the request and the transfer take their time. */
  #fetch(process: Process, indexMin: number): void {
    if (process.isInstalling) {
      this.#task("fetch", () => this.step({ type: "snapshotFailed" }), 0);
      return;
    }
    if (process.isFetching) return;
    process.isFetching = true;
    const transfer = (): void => {
      const event = this.#askForSnapshot(indexMin);
      this.#task("fetch", () => {
        process.isFetching = false;
        this.step(event);
      });
    };
    this.#task("fetch", transfer, this.#run.scheduler.rates.holdFetch);
  }

  #askForSnapshot(indexMin: number): Event {
    const { hosts, scheduler, history } = this.#run;
    const appliedBy = (host: Host): number => host.process?.appliedIndex ?? 0;
    const sources = hosts.filter((other) => other !== this && appliedBy(other) >= indexMin);
    if (sources.length === 0) return { type: "snapshotFailed" };
    const source = scheduler.pick(...sources);
    const index = source.#checkpoint(scheduler.pick(indexMin, appliedBy(source)));
    if (index < indexMin) return { type: "snapshotFailed" };
    const covered = history.committed.slice(0, index + 1);
    const { configuration } = present(configurationsIn(covered).at(-1), "a configuration");
    return { type: "snapshotFetched", index, term: entryAt(covered, -1).term, configuration };
  }

  /** Each entry has one byte, so `bytesMax` is a count. */
  #load({ peer, from, bytesMax }: Extract<Effect, { type: "load" }>): void {
    const { scheduler } = this.#run;
    const entries = from > this.disk.droppedIndex ? this.disk.log.slice(from, from + bytesMax) : [];
    this.#task("load", () => {
      const fails = scheduler.chance(scheduler.rates.loadFails);
      this.step(fails ? { type: "loadFailed", peer } : { type: "loaded", peer, entries });
    });
  }

  #stateChanged({ core: { role, term }, log }: Process): void {
    const { history, scheduler } = this.#run;
    history.termMax = Math.max(history.termMax, term);
    if (role === "leader") history.elect(log, term);
    this.wake((awaited) => awaited === role, 0.7);
    const isTarget = role === "leader" || role === "candidate";
    if (!isTarget || !scheduler.chance(scheduler.rates.ambush)) return;
    // A candidate first gets to ask for some votes.
    if (role === "leader") this.#run.freeze(this);
    else scheduler.later(0, () => this.#run.freeze(this));
  }
}
