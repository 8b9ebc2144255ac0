/**
 * The loop of a replica: it feeds events to the Raft core and carries out the effects.
 *
 * The pure core takes one event at a time, and all its effects are carried out before the next
 * event. The state changes only inside `dispatch`; an event that arrives while `dispatch` runs
 * waits its turn. A message is only sent once everything that it promises is durable (outbox.ts).
 *
 * A failed disk or a broken invariant ends the loop permanently (`failed`). After that, the loop
 * doesn't send or acknowledge anything, and the outcome of pending appends is unknown.
 */
import { setRoutineTimer } from "../common/clock.ts";
import type { Clock, Timer } from "../common/clock.ts";
import type { Random } from "../common/random.ts";
import type { WorkBudget } from "../common/work-budget.ts";
import type { Logger } from "../observability/logger.ts";
import type {
  Effect,
  Entry,
  Event,
  Member,
  Message,
  NodeId,
  Persist,
  Raft,
  RoleCause,
} from "../raft/index.ts";
import type { Applied, StateMachine } from "../state-machine/state-machine.ts";
import type { CheckpointStore } from "../storage/checkpoint/checkpoint.ts";
import type { CommitLogs } from "../storage/commit-log/commit-logs.ts";
import type { Disk } from "../storage/disk/disk.ts";
import type { RaftLogStore } from "../storage/raft-log/raft-log.ts";
import { AddressBook } from "./address-book.ts";
import { Applier } from "./applier.ts";
import { Background } from "./background.ts";
import { Changes } from "./changes.ts";
import { Checkpointer } from "./checkpointer.ts";
import { DurableWaits } from "./durable-waits.ts";
import { decodeEntry, frameOf, numberCommand } from "./entry-frame.ts";
import type { ReplicaOptions } from "./options.ts";
import { Outbox } from "./outbox.ts";
import { Proposals } from "./proposals.ts";
import { Reads } from "./reads.ts";
import { refusalError } from "./refusals.ts";
import { memberDisksOf, ReplicationWaits } from "./replication-waits.ts";
import { RetainedStates } from "./retained-states.ts";
import { droppableFor } from "./retention/follower-hold.ts";
import { JournalHold } from "./bucket/journal-hold.ts";
import { RewriteSpace } from "./cleaning/rewrite-space.ts";
import { SnapshotInstaller } from "./snapshot/snapshot-installer.ts";
import type { SnapshotPort } from "./snapshot/snapshot-installer.ts";
import { isBulk } from "./transport.ts";
import type { Transport } from "./transport.ts";
import { ClockWatch } from "./watch/clock-watch.ts";
import { DiskProbe } from "./watch/disk-probe.ts";
import { copies, DiskWatch } from "./watch/disk-watch.ts";
import { Lag } from "./watch/lag.ts";
import { LeaderHealth } from "./watch/leader-health.ts";
import type { ReplicaObserver } from "./watch/observer.ts";
import { SlowDiskDetector } from "./watch/slow-disk-detector.ts";

/**
 * A node with this much spare disk space doesn't report the amount to the leader, because the disk
 * can't fill up before the node's next response.
 */
const plentyBytes = 4 * 1024 ** 3;

/** What a replica consists of; open-replica.ts puts it together. */
export interface ReplicaParts {
  readonly raft: Raft;
  readonly raftLog: RaftLogStore;
  readonly logs: CommitLogs;
  readonly machine: StateMachine;
  readonly checkpoints: CheckpointStore;
  readonly transport: Transport;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly budget: WorkBudget;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: ReplicaOptions;
  readonly observer?: ReplicaObserver;
  /** Timestamp of the last entry that was on disk at startup. That entry may not be applied yet. */
  readonly storedMs?: number;
}

export class ReplicaLoop {
  readonly #failure = Promise.withResolvers<Error>();
  /** Resolves if the node must stop: the disk has failed, or an invariant is broken. */
  readonly failed = this.#failure.promise;
  readonly raft: Raft;
  readonly applier: Applier;
  readonly proposals: Proposals;
  readonly reads: Reads;
  readonly changes: Changes;
  readonly background: Background;
  readonly checkpointer: Checkpointer;
  readonly journal: JournalHold;
  readonly installing: SnapshotInstaller;
  readonly rewriteSpace: RewriteSpace;
  readonly keptStates: RetainedStates;
  /** The number of snapshots that this process has installed. */
  snapshotCount = 0;
  /** Called for each effect `committedLost`. */
  onCommittedLost: (index: number) => void = () => undefined;
  readonly diskWatch: DiskWatch;
  readonly slowDisk: SlowDiskDetector;
  readonly clockWatch: ClockWatch;
  readonly leaderHealth: LeaderHealth;
  /** Committed appends that wait for their write concern, which asks for more than a majority. */
  readonly replicationWaits: ReplicationWaits;
  /** How far this node is behind its leader. */
  readonly lag: Lag;
  /** The members' current addresses, as handshakes report them. */
  readonly addresses = new AddressBook((id) => this.isHeard(id));
  /** Called when role, term, leader or members change. */
  readonly changeListeners = new Set<() => void>();
  /** Called when entries have been applied, once for all that were applied together. */
  readonly applyListeners = new Set<() => void>();
  /** Called when a log has changed. The key is the log's number. */
  readonly logListeners = new Map<number, Set<() => void>>();
  /** Logs that were changed by entries since the listeners were last called. */
  readonly #changedLogs = new Set<number>();
  readonly #parts: ReplicaParts;
  readonly #outbox: Outbox;
  readonly #durable: DurableWaits;
  #events: Event[] = [];
  #isStepping = false;
  #durableToken = 0;
  #isPersistedDue = false;
  #timer: Timer | undefined;
  #isStopped = false;
  #hadLeadership = false;
  readonly #onFailed = (error: Error): void => {
    this.fail(error);
  };

  constructor(parts: ReplicaParts) {
    this.#parts = parts;
    this.background = new Background(parts);
    this.raft = parts.raft;
    this.applier = this.#makeApplier();
    this.#outbox = new Outbox(parts.clock, (message) => {
      this.#transmit(message);
    });
    const { pendingBytesMax, entryBytesMax, stampMsMin } = parts.options;
    this.clockWatch = new ClockWatch({
      ...parts,
      isLeader: () => this.raft.role === "leader",
      timestampMs: () => Math.max(this.applier.machine.timestampMs, parts.storedMs ?? 0),
      patienceMs: parts.options.clockPatienceMs,
    });
    const limits = { pendingBytesMax, entryBytesMax };
    this.proposals = new Proposals(
      parts.clock,
      limits,
      () => Math.max(this.clockWatch.time.nowMs(), stampMsMin?.() ?? 0),
      () => this.applier.machine.format,
    );
    this.replicationWaits = new ReplicationWaits(parts.clock, parts.options.copyWaitsMax, () =>
      memberDisksOf(this.raft.status()),
    );
    this.lag = new Lag(parts.clock, () => this.applier.machine.appliedIndex, {
      hasLeader: () => this.raft.leaderId !== null,
      electionMs: parts.options.electionTicks * parts.options.tickMs,
    });
    this.leaderHealth = new LeaderHealth(parts);
    this.reads = new Reads(parts.random);
    this.changes = new Changes(parts.clock);
    this.#durable = new DurableWaits(() => this.raft.durableIndex);
    this.diskWatch = new DiskWatch({
      ...parts,
      intervalMs: parts.options.diskCheckMs,
      freeBytesMin: parts.options.diskFreeBytesMin,
      // DiskWatch doubles this number, because a record goes to both the Raft log and a commit log.
      // `unwrittenBytes` are already in the Raft log, so halve them to count them only once.
      pendingBytes: () =>
        this.proposals.pendingBytes + Math.ceil(parts.logs.unwrittenBytes / copies),
      onFailed: this.#onFailed,
    });
    this.slowDisk = new SlowDiskDetector(parts.clock, parts.options.tickMs);
    this.rewriteSpace = new RewriteSpace({
      logs: parts.logs,
      segmentBytes: () => this.applier.machine.segmentBytes,
      freeBytes: () => this.diskWatch.freeBytes,
    });
    this.journal = new JournalHold(parts, this);
    this.checkpointer = new Checkpointer({
      ...parts,
      task: this.background.task({ name: "saving a checkpoint" }),
      capture: () => this.applier.machine.capture(),
      whenDurable: async (index) => this.#durable.until(index),
      droppableIndex: () => this.#droppableIndex(),
      compact: (index) => {
        this.dispatch({ type: "compact", index });
      },
    });
    this.installing = this.#makeInstaller();
    this.keptStates = new RetainedStates({
      clock: parts.clock,
      lane: parts.budget.lane("background"),
      machine: () => (this.#isStopped || this.installing.isBusy ? undefined : this.applier.machine),
    });
  }

  /** Free disk space beyond the reserve (raft/disk-space.ts). */
  get #spareBytes(): number {
    const { raftLog, logs } = this.#parts;
    return raftLog.isFull || logs.isFull ? 0 : this.diskWatch.spareBytes;
  }

  #droppableIndex(): number {
    const { raftLog } = this.#parts;
    const unheld = droppableFor(this.raft.status().followers, raftLog, this.#spareBytes);
    return Math.min(unheld, this.journal.droppableIndex);
  }

  #makeApplier(): Applier {
    return new Applier(this.#parts.machine, {
      ...this.#parts,
      read: async (from, bytesMax) => this.#readEntries(from, bytesMax),
      onEntry: (entry, applied) => {
        this.#entryApplied(entry, applied);
      },
      admits: (entry) => this.rewriteSpace.admits(entry),
      onTrimmed: () => {
        this.rewriteSpace.trimmed(this.applier.machine.appliedIndex);
        this.checkpointer.trimmed();
      },
      onApplied: () => {
        this.#afterApply();
      },
      onFailed: this.#onFailed,
    });
  }

  #makeInstaller(): SnapshotInstaller {
    return new SnapshotInstaller({
      ...this.#parts,
      applier: this.applier,
      checkpointer: this.checkpointer,
      durable: this.#durable,
      hardState: () => {
        const { term, vote } = this.raft.status();
        return { term, vote: vote ?? "" };
      },
      dispatch: (event) => {
        this.dispatch(event);
      },
      onPersisted: (token) => {
        this.#persisted(token);
      },
      onInstalled: (index) => {
        this.snapshotCount += 1;
        this.proposals.overtaken(index);
        this.changes.overtaken(index);
        for (const log of this.logListeners.keys()) this.#changedLogs.add(log);
        this.#afterApply();
      },
      onFailed: this.#onFailed,
    });
  }

  /** Starts ticking and listening. */
  start(snapshots?: SnapshotPort): void {
    const { transport, clock, options, logs, raftLog, disk } = this.#parts;
    this.installing.start(snapshots);
    transport.onMessage((message) => {
      // A peer may have moved: update its address now, or the answer goes to the old one.
      if (this.addresses.isOutdated) this.followConfiguration();
      this.clockWatch.hear(message, this.raft.term);
      this.dispatch({ type: "receive", message });
      this.lag.hear(message);
      this.leaderHealth.hear(message);
    });
    transport.onUnreachable((peer, isDown) => {
      this.dispatch({ type: isDown ? "peerDown" : "unreachable", peer });
    });
    this.followConfiguration();
    const pauseTicks = options.electionTicks / 2;
    const diskProbe = new DiskProbe({ raftLog, diskWatch: this.diskWatch, pauseTicks });
    const tick = (): void => {
      if (this.#isStopped) return;
      this.#timer = setRoutineTimer(clock, options.tickMs, tick);
      const readTicks = disk.readAges.tick();
      this.dispatch({ type: "tick", isFull: this.#spareBytes === 0, readTicks });
      diskProbe.tick(this.raft.isLeaderFailing);
      this.#outbox.tick();
      const isExcused = raftLog.isFull || this.installing.isBusy;
      this.slowDisk.tick(isExcused ? 0 : this.raft.unsyncedTicks, logs.isDiskBehind);
      this.proposals.expire();
      this.changes.expire();
      this.replicationWaits.expire();
      this.keptStates.expire();
      this.checkpointer.shortenLog();
      if (this.addresses.isOutdated) this.followConfiguration();
    };
    this.#timer = setRoutineTimer(clock, options.tickMs, tick);
    this.diskWatch.start();
    this.clockWatch.start();
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /**
   * True if this node has heard from the member in the last two election timeouts. A live voter
   * that has no leader starts a pre-vote at least that often.
   */
  isHeard(id: NodeId): boolean {
    const { clock, transport, options } = this.#parts;
    const since = clock.now() - 2 * options.electionTicks * options.tickMs;
    return (transport.lastContact(id) ?? -Infinity) >= since;
  }

  /** Feeds one event to the core and carries out its effects, after all earlier events. */
  dispatch(event: Event): void {
    this.#events.push(event);
    if (this.#isStepping) return;
    this.#isStepping = true;
    try {
      for (let at = 0; at < this.#events.length; at += 1) {
        const next = this.#events[at];
        if (next === undefined || this.#isStopped) continue;
        for (const effect of this.raft.step(next)) this.#carryOut(effect);
        if (next.type === "receive" || next.type === "persisted") this.replicationWaits.wake();
      }
    } catch (error) {
      this.fail(error as Error);
    } finally {
      this.#events = [];
      this.#isStepping = false;
    }
  }

  #carryOut(effect: Effect): void {
    switch (effect.type) {
      case "persist":
        this.#persist(effect);
        return;
      case "send":
        this.#outbox.put(effect.message, effect.after);
        return;
      case "load":
        void this.#load(effect.peer, effect.from, effect.bytesMax);
        return;
      case "apply":
        this.proposals.committed(effect.to);
        this.applier.committed(effect.to);
        return;
      case "readReady":
        this.reads.ready(effect.readId, effect.index, this.applier.machine.appliedIndex);
        return;
      case "readRejected":
        this.reads.rejected(effect.readId);
        return;
      case "accepted":
        if (!this.proposals.accepted(effect.id, effect.index, effect.term)) {
          this.changes.accepted(effect.id, effect.index, effect.term);
        }
        return;
      case "rejected":
        if (!this.proposals.rejected(effect.id, effect.reason)) {
          this.changes.finish(effect.id, refusalError(effect.reason));
        }
        return;
      case "transferred":
        this.changes.finish(effect.id, "done");
        return;
      case "fetchSnapshot":
        this.installing.fetch(effect.from, effect.index);
        return;
      case "committedLost":
        this.#committedLost(effect.index);
        return;
      case "configured":
        this.followConfiguration();
        return;
      case "stateChanged":
        this.#stateChanged(effect.cause);
        return;
    }
  }

  #committedLost(index: number): void {
    // Only a checkpoint tells the next start that the entry is committed, and mustn't be replaced.
    if ((this.checkpointer.saved?.appliedIndex ?? 0) < index) this.checkpointer.trimmed();
    this.onCommittedLost(index);
  }

  #persist(persist: Persist): void {
    const { hardState, truncateFrom, entries, token, snapshot } = persist;
    for (const entry of entries) numberCommand(entry);
    // Count the entries against the free disk space. A leader did so when it accepted the appends.
    if (this.raft.role !== "leader" && this.#spareBytes > 0)
      for (const { data } of entries) this.diskWatch.take(data.length);
    const append = {
      frames: entries.map((entry) => ({
        index: entry.index,
        term: entry.term,
        frame: frameOf(entry),
      })),
      ...(hardState === undefined
        ? {}
        : { hardState: { term: hardState.term, vote: hardState.vote ?? "" } }),
      ...(truncateFrom === undefined ? {} : { truncateFrom }),
    };
    if (snapshot === undefined && !this.installing.isBusy) {
      this.#parts.raftLog.append(append, () => {
        this.#persisted(token);
      });
      return;
    }
    this.installing.persist(append, persist);
  }

  /**
   * Called for each persist that has become durable. One sync often completes many persists, so
   * they are reported to the core in a single `persisted` event.
   */
  #persisted(token: number): void {
    this.#durableToken = Math.max(this.#durableToken, token);
    if (this.#isPersistedDue) return;
    this.#isPersistedDue = true;
    queueMicrotask(() => {
      this.#isPersistedDue = false;
      const event = { type: "persisted", token: this.#durableToken } as const;
      if (this.#isStopped) {
        // The loop has stopped, so the core's effects are ignored and nothing is sent. The core
        // must still update `durableIndex`, because the final checkpoint may be waiting for it.
        this.raft.step(event);
      } else {
        this.#outbox.release(this.#durableToken);
        this.dispatch(event);
        if (this.raft.role === "leader") this.proposals.durable(this.raft.durableIndex);
      }
      this.#durable.wake();
    });
  }

  /** Adds `spareBytes` to a response if disk space is getting low (raft/disk-space.ts). */
  #withSpareBytes(message: Message): Message {
    if (message.type !== "appendResponse" && message.type !== "voteResponse") return message;
    const spareBytes = this.#spareBytes;
    return spareBytes < plentyBytes ? { ...message, spareBytes } : message;
  }

  #transmit(message: Message): void {
    if (this.#isStopped) return;
    if (this.#parts.transport.send(this.clockWatch.timed(this.#withSpareBytes(message)))) return;
    // The transport dropped the message. A dropped append leaves a gap in the peer's entries, so
    // report the peer as unreachable, which makes the core probe for where the logs match.
    if (message.type !== "appendRequest" || !isBulk(message)) return;
    const peer = message.to;
    this.#parts.clock.defer(() => {
      this.dispatch({ type: "unreachable", peer });
    });
  }

  /** Reads entries back for a slow peer. */
  async #load(peer: NodeId, from: number, bytesMax: number): Promise<void> {
    let entries: Entry[];
    try {
      entries = await this.#readEntries(from, bytesMax);
    } catch (error) {
      // Report damage only if the Raft log still has the entry. Otherwise the read may have failed
      // just because an erasure deleted the file in the meantime.
      if (this.#parts.raftLog.locations.at(from) !== undefined)
        this.#parts.logger.error({ from, error: (error as Error).message }, "raft-log-damaged");
      this.dispatch({ type: "loadFailed", peer });
      return;
    }
    this.dispatch({ type: "loaded", peer, entries });
  }

  async #readEntries(from: number, bytesMax: number): Promise<Entry[]> {
    const frames = await this.#parts.raftLog.read(from, bytesMax);
    const entries: Entry[] = [];
    for (const frame of frames) {
      const decoded = decodeEntry(frame, 0);
      if (decoded === undefined) break;
      entries.push(decoded.entry);
    }
    return entries;
  }

  #entryApplied(entry: Entry, applied: Applied): void {
    this.keptStates.applied(entry.index);
    const times = this.proposals.applied(entry.index, entry.term, applied);
    if (times !== undefined) this.#parts.observer?.entryApplied(times, this.#parts.clock.now());
    this.changes.applied(entry.index, entry.term, applied);
    this.checkpointer.applied(entry.data.length);
    for (const { log } of applied.parts ?? []) this.#changedLogs.add(log);
    for (const log of applied.changed ?? []) this.#changedLogs.add(log);
    for (const log of applied.eventLogs ?? []) this.#changedLogs.add(log);
  }

  #afterApply(): void {
    const index = this.applier.machine.appliedIndex;
    this.dispatch({ type: "applied", index });
    this.reads.applied(index);
    for (const listener of this.applyListeners) listener();
    if (this.#changedLogs.size === 0) return;
    const changed = [...this.#changedLogs];
    this.#changedLogs.clear();
    for (const log of changed) for (const tell of this.logListeners.get(log) ?? []) tell();
  }

  /** Connects to the members of the configuration in force, at their current addresses. */
  followConfiguration(): void {
    const { id, configuration } = this.raft.status();
    const members = [...configuration.voters, ...configuration.learners];
    const peers = this.addresses.peers(members);
    this.#parts.transport.setPeers(peers.filter((member) => member.id !== id));
    const others = (some: readonly Member[]): NodeId[] =>
      some.map((member) => member.id).filter((other) => other !== id);
    this.clockWatch.setOthers(others(configuration.voters), others(configuration.learners));
    for (const listener of this.changeListeners) listener();
  }

  #stateChanged(cause: RoleCause | undefined): void {
    const { role, term, leaderId } = this.raft;
    this.#parts.logger.info({ role, term, leaderId, cause }, "raft-state");
    if (cause !== undefined) this.#parts.observer?.roleChanged(cause);
    this.leaderHealth.stateChanged(cause);
    if (cause === "disk-stalled") this.slowDisk.noteSlow();
    if (this.#hadLeadership && role !== "leader") {
      const { electionTicks, tickMs } = this.#parts.options;
      this.proposals.leadershipLost(electionTicks * tickMs);
      this.replicationWaits.close();
      this.changes.leadershipLost(electionTicks * tickMs);
    }
    this.#hadLeadership = role === "leader";
    for (const listener of this.changeListeners) listener();
  }

  /** Stops the loop permanently and reports why. */
  fail(error: Error): void {
    // Resolve `failed` even if the loop has already stopped. Otherwise a shutdown could wait
    // forever for a disk that has failed.
    this.#failure.resolve(error);
    if (this.#isStopped) return;
    this.#parts.logger.error({ error: error.message, stack: error.stack }, "replica-failed");
    this.raft.step({ type: "ioFailed" });
    this.#halt();
  }

  #halt(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.diskWatch.stop();
    this.clockWatch.stop();
    this.applier.stop();
    this.#outbox.clear();
    this.proposals.close();
    this.replicationWaits.close();
    this.reads.close();
    this.changes.close();
  }

  /** Stops, takes a last checkpoint and closes both logs. The transport belongs to the caller. */
  async close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  #closed: Promise<void> | undefined;

  async #close(): Promise<void> {
    const hasFailed = this.#isStopped;
    this.#halt();
    await this.installing.whenFetched();
    // Don't wait for a snapshot installation once the replica has failed. A failed Raft log never
    // completes its writes, so the installation would never end.
    const { raftLog } = this.#parts;
    if (!hasFailed && !raftLog.isFull) {
      await Promise.race([this.installing.whenInstalled(), this.failed]);
    }
    await raftLog.close();
    await new Promise<void>((resolve) => {
      this.#parts.clock.defer(resolve);
    });
    this.#durable.close();
    if (!hasFailed) await this.checkpointer.finish();
    await this.#parts.logs.close();
    await this.#parts.checkpoints.close();
  }
}
