/**
 * The state that all parts of the core share, and the basic operations on it.
 *
 * Durability: everything that a step changes (hard state, snapshot, truncation, entries) is emitted
 * as one `persist` at the end of the step, with the token `stepToken`. A message that depends on
 * these changes names that token.
 *
 * Invariants, checked after every step (invariants.ts):
 *
 * - snapshotIndex <= appliedIndex <= commitIndex <= lastIndex, and durableIndex <= lastIndex
 * - the term never falls
 * - a node gives one vote per term
 */
import { assert } from "../common/assert.ts";
import type { Random } from "../common/random.ts";
import type { Effect, Persist, RoleCause } from "./effects.ts";
import { RaftLog } from "./log.ts";
import type { LogImage } from "./log.ts";
import type { Configuration, Entry, Fitness, HardState, Message, NodeId } from "./message.ts";
import type { InflightLimits, Progress } from "./progress.ts";

export type Role = "follower" | "preCandidate" | "candidate" | "leader";

export interface RaftOptions {
  /** Minimum election timeout. Each timeout is random, between this value and twice this value. */
  readonly electionTicks: number;
  /**
   * True to shorten the first election timeout after a start. If all voters were down, none of them
   * has a leader to wait for.
   */
  readonly campaignsSoon: boolean;
  /** Ticks between heartbeats; at most a fifth of `electionTicks`. */
  readonly heartbeatTicks: number;
  /**
   * How long a leader tolerates slow commits, in election timeouts, if too few other voters respond
   * to elect a successor. Disks and links may only be slow, so it waits. After this time, it steps
   * down anyway to let another node try (slow-commits.ts).
   */
  readonly slowTimeoutsMax: number;
  /** A leader lets another node try if a commit takes longer than this (slow-commits.ts). */
  readonly commitTicksMax: number;
  /** The longest pause between two handovers that slow commits cause. */
  readonly handoverPauseTicksMax: number;
  /** Largest append, in bytes of entries. A single entry may be larger. */
  readonly appendBytesMax: number;
  /** Limits on what is in flight to one follower. */
  readonly inflight: InflightLimits;
  /**
   * Maximum bytes that are proposed but not committed yet. Above this, proposals are refused as
   * `overloaded`.
   */
  readonly uncommittedBytesMax: number;
  /** Maximum bytes of entries kept in memory for followers. Older ones are read back from disk. */
  readonly cacheBytesMax: number;
  /** Maximum number of entries kept in memory. A small entry takes more memory than its bytes. */
  readonly cacheCountMax: number;
  /**
   * A learner that lacks at most this many entries can be promoted even if it isn't keeping up.
   */
  readonly promotionLagMax: number;
  /** Maximum number of reads that wait for a quorum. Further reads are rejected. */
  readonly readCountMax: number;
}

export const raftDefaults: RaftOptions = Object.freeze({
  electionTicks: 40,
  campaignsSoon: false,
  heartbeatTicks: 4,
  slowTimeoutsMax: 60,
  commitTicksMax: 667,
  handoverPauseTicksMax: 20_000,
  appendBytesMax: 256 * 1024,
  inflight: Object.freeze({ countMax: 256, bytesMax: 16 * 1024 * 1024 }),
  uncommittedBytesMax: 64 * 1024 * 1024,
  cacheBytesMax: 8 * 1024 * 1024,
  cacheCountMax: 16_384,
  promotionLagMax: 128,
  readCountMax: 16_384,
});

/** What a node starts from: its durable state, which is empty for a new node. */
export interface InitialState {
  readonly id: NodeId;
  readonly hardState: HardState;
  readonly log: LogImage;
  /** Configurations of the snapshot and of the log's entries, oldest first. */
  readonly configurations: readonly ConfigurationAt[];
  /** Index of the state machine's checkpoint. */
  readonly appliedIndex: number;
}

/** A configuration, and the index of the entry or snapshot that contains it. */
export interface ConfigurationAt {
  readonly index: number;
  readonly configuration: Configuration;
}

/** A read that waits until a quorum has answered its round (thesis §6.4). */
export interface PendingRead {
  readonly readId: number;
  /** The follower that asked, or null for this node's own read. */
  readonly from: NodeId | null;
  readonly index: number;
  readonly round: number;
}

/** A persist that the host hasn't reported as durable yet. */
export interface PendingPersist {
  readonly token: number;
  /**
   * Last index that this persist makes durable. A later truncation of the log lowers this index.
   */
  lastIndex: number;
  readonly tick: number;
}

export interface Transfer {
  readonly id: number;
  readonly target: NodeId;
  readonly startTick: number;
  /** True once TimeoutNow has been sent. */
  asked: boolean;
}

interface Failing {
  /** From this tick on, the leader says that it's failing. */
  readonly fromTick: number;
  /**
   * An unfit leader (fitness.ts) appends a no-op, so that idle followers have to show that their
   * disks work. This is the index of that entry. It is cleared when the leader is fit again.
   */
  testIndex?: number | undefined;
  /** Tick since which the other voters have looked able to serve (sticky-voters.ts). */
  othersAbleTick?: number | undefined;
}

export const noConfiguration: Configuration = { voters: [], learners: [] };

export class RaftState {
  readonly id: NodeId;
  readonly options: RaftOptions;
  readonly random: Random;
  readonly log: RaftLog;

  term: number;
  vote: NodeId | null;
  role: Role = "follower";
  leaderId: NodeId | null = null;

  commitIndex: number;
  appliedIndex: number;
  /** Highest index synced on this node. */
  durableIndex: number;

  /** The configurations that can still be in force: the last committed one and all after it. */
  readonly configurations: ConfigurationAt[];

  /** Ticks since the start. */
  tickCount = 0;
  /** Tick at which the current election timeout started. */
  electionTick = 0;
  /** The current election timeout, drawn again for every wait (Raft §5.2). */
  electionTimeoutTicks = 0;

  /** Answers to this campaign: whether each node granted its vote. */
  readonly votes = new Map<NodeId, boolean>();
  /** Responses to the current pre-vote, including this node's own. Empty if none is running. */
  readonly preVotes = new Map<NodeId, boolean>();
  /** Token of the persist that contains this candidate's vote for itself. */
  ownVoteToken = 0;
  /** True if a leadership transfer started this campaign. */
  transferCampaign = false;
  /** Why the current event made this node a candidate, or ended its leadership. */
  roleCause: RoleCause | undefined;

  /** Leader only: the progress of every other member. */
  readonly progress = new Map<NodeId, Progress>();
  /** Leader only: index of the first entry of its term, the no-op. */
  termStartIndex = 0;
  uncommittedBytes = 0;
  transfer: Transfer | null = null;
  /**
   * `tick` is when this node was last a failing leader (fitness.ts). `count` is how often it has
   * recently been replaced because it was failing.
   */
  readonly replaced = { tick: -Infinity, count: 0 };
  /** When, and in which term, this node last stepped down to let another one try. */
  yielded = { tick: -Infinity, term: -1 };
  /**
   * How many leaders in a row have stepped down because of slow commits, and when the last one did.
   */
  slowLeaders = { tick: -Infinity, count: 0 };
  /**
   * Spare disk space (disk-space.ts) of this node, and of each peer that has responded since this
   * node campaigned.
   */
  readonly spareBytes = new Map<NodeId, number>();
  /**
   * Leader only: samples of `lastIndex` that aren't committed yet, oldest first. They measure how
   * long commits take.
   */
  commitWaits: { readonly index: number; readonly tick: number }[] = [];
  /**
   * Leader only: the last tick at which commits were on time, meaning that no uncommitted entry had
   * been waiting for more than half of `commitTicksMax`.
   */
  timelyTick = 0;
  /** Leader only: set while this node doesn't belong to a majority of fit voters (fitness.ts). */
  failing: Failing | undefined;

  /** Whether this node could serve as the leader (fitness.ts), and when it last had trouble. */
  fitness: Fitness = "fit";
  symptomTick = -Infinity;
  /**
   * Samples of `commitIndex` that aren't applied yet, oldest first. They measure how far applying
   * lags behind.
   */
  readonly applyWaits: { readonly index: number; readonly tick: number }[] = [];
  /** Tick at which something was last applied. */
  appliedTick = 0;
  /** Follower only: when its leader was last heard, and whether it said that it's failing. */
  leaderTick = -Infinity;
  isLeaderFailing = false;
  /** Set while the leader seems to have crashed: when this node campaigns (crashed-leader.ts). */
  earlyCampaignTick: number | undefined;
  /**
   * Follower only: the last tick at which this node had no reason to replace its leader, because
   * the leader wasn't failing or this node was unfit.
   */
  loyalTick = 0;

  readRound = 0;
  /** Tick at which the latest round began. */
  roundTick = 0;
  confirmedRound = 0;
  /** Reads whose round has started, oldest round first. */
  readonly pendingReads: PendingRead[] = [];
  /** Reads that wait for the next round, or for the first commit in this term. */
  readonly waitingReads: { readonly readId: number; readonly from: NodeId | null }[] = [];
  /**
   * Follower only: reads that were sent to the leader, by id, with the tick at which each was sent.
   */
  readonly forwardedReads = new Map<number, number>();

  /** Index of the snapshot that is being fetched, or 0. */
  fetchingSnapshot = 0;

  nextToken = 1;
  durableToken = 0;
  /** Tick at which something last became durable. */
  persistedTick = 0;
  readonly pendingPersists: PendingPersist[] = [];
  /** Token of the latest persist that contains a hard state. */
  hardStateToken = 0;
  hasFailed = false;

  /** Last term in which `shortenElectionTimer` shortened the wait for the next campaign. */
  #shortenedTerm = -1;
  #effects: Effect[] = [];
  #hardStateChanged = false;
  #truncateFrom: number | undefined;
  #newEntries: Entry[] = [];
  #snapshot: Persist["snapshot"];

  constructor(initial: InitialState, options: RaftOptions, random: Random) {
    assert(initial.id !== "", "a node has an id");
    this.id = initial.id;
    this.options = options;
    this.random = random;
    this.log = new RaftLog(initial.log);
    this.term = initial.hardState.term;
    this.vote = initial.hardState.vote;
    this.commitIndex = initial.appliedIndex;
    this.appliedIndex = initial.appliedIndex;
    this.durableIndex = initial.log.lastIndex;
    this.configurations = [...initial.configurations];
    assert(
      initial.appliedIndex >= initial.log.snapshotIndex,
      "the checkpoint covers the dropped entries",
    );
    assert(initial.appliedIndex <= initial.log.lastIndex, "the log reaches the checkpoint");
    assert(this.term >= this.log.lastTerm, "the term is at least the log's last");
  }

  get configuration(): Configuration {
    return this.configurations.at(-1)?.configuration ?? noConfiguration;
  }

  /** Index of the entry that contains the configuration in force. */
  get configurationIndex(): number {
    return this.configurations.at(-1)?.index ?? 0;
  }

  get isVoter(): boolean {
    return isIn(this.configuration.voters, this.id);
  }

  /**
   * True if another member has recently answered this leader. A member that hasn't answered a new
   * leader yet counts as silent, because its death may have caused the election. Check-quorum
   * (election.ts) is more patient: it counts such a member as alive until it has had time to
   * answer.
   */
  isHeard(id: NodeId): boolean {
    const progress = this.progress.get(id);
    if (progress?.hasAnswered !== true) return false;
    return this.tickCount - progress.heardTick <= this.options.electionTicks;
  }

  /** Token of the persist that will contain this step's changes. */
  get stepToken(): number {
    return this.nextToken;
  }

  /** Sends a message once the persist with the token `after` is durable. */
  send(message: Message, after = 0): void {
    assert(message.to !== this.id, "no node sends to itself");
    this.#effects.push({ type: "send", message, after: after <= this.durableToken ? 0 : after });
  }

  emit(effect: Effect): void {
    this.#effects.push(effect);
  }

  /** Sets term and vote. They become durable with this step's persist. */
  setHardState(term: number, vote: NodeId | null): void {
    assert(term >= this.term, "the term never falls");
    assert(
      term > this.term || this.vote === null || this.vote === vote,
      "a vote is not changed within its term",
    );
    if (term === this.term && vote === this.vote) return;
    this.term = term;
    this.vote = vote;
    this.#hardStateChanged = true;
    this.hardStateToken = this.stepToken;
  }

  /** Appends entries after the last one. They become durable with this step's persist. */
  appendEntries(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    this.log.append(entries);
    this.#newEntries.push(...entries);
    for (const entry of entries) {
      if (entry.kind !== "configuration") continue;
      assert(entry.configuration !== undefined, "a configuration entry has a configuration");
      this.configurations.push({ index: entry.index, configuration: entry.configuration });
      this.emitConfigured();
    }
  }

  emitConfigured(): void {
    const { configuration, configurationIndex } = this;
    this.emit({ type: "configured", configuration, index: configurationIndex });
  }

  /** Removes a conflicting suffix. Configurations in it are no longer in force (thesis §4.1). */
  truncateSuffix(from: number): void {
    assert(from > this.commitIndex, "a committed entry is never cut");
    assert(this.#newEntries.length === 0, "a step cuts before it appends");
    this.log.truncateSuffix(from);
    this.#truncateFrom = from;
    this.#forgetDurable(from);
    const before = this.configurationIndex;
    while (this.configurationIndex >= from && this.configurations.length > 0) {
      this.configurations.pop();
    }
    if (this.configurationIndex !== before) this.emitConfigured();
  }

  /**
   * Stops counting the entries from this index on as durable, because they were truncated.
   *
   * A pending persist may still contain the truncated entries, so its `lastIndex` is lowered too.
   * Otherwise its completion would mark new entries at the same indexes as durable before they are.
   * This ABA problem is the reason why durability is tracked by token, not by index.
   */
  #forgetDurable(from: number): void {
    this.durableIndex = Math.min(this.durableIndex, from - 1);
    for (const pending of this.pendingPersists) {
      pending.lastIndex = Math.min(pending.lastIndex, from - 1);
    }
  }

  /** Replaces the log up to the index of a fetched snapshot (Raft §7). */
  installSnapshot(index: number, term: number, configuration: Configuration): void {
    const keepsSuffix = this.log.termAt(index) === term;
    if (keepsSuffix) {
      this.log.truncatePrefix(index);
      while ((this.configurations[1]?.index ?? index + 1) <= index) this.configurations.shift();
      if ((this.configurations[0]?.index ?? index + 1) <= index) this.configurations.shift();
      this.configurations.unshift({ index, configuration });
    } else {
      this.log.reset(index, term);
      this.#forgetDurable(1);
      this.configurations.length = 0;
      this.configurations.push({ index, configuration });
    }
    this.#snapshot = { index, term, keepsSuffix };
    this.commitIndex = index;
    this.appliedIndex = index;
    this.emitConfigured();
  }

  /**
   * Token of the persist that makes everything up to an index durable, or 0 if all of it is durable
   * already.
   */
  tokenFor(index: number): number {
    if (index <= this.durableIndex) return 0;
    const pending = this.pendingPersists.find((persist) => persist.lastIndex >= index);
    return pending?.token ?? this.stepToken;
  }

  /** Draws the next election timeout, uniformly from [electionTicks, 2 × electionTicks). */
  resetElectionTimer(): void {
    const { electionTicks } = this.options;
    this.electionTick = this.tickCount;
    this.earlyCampaignTick = undefined;
    this.electionTimeoutTicks = electionTicks + Math.floor(this.random.next() * electionTicks);
  }

  /**
   * Called after a split vote, and when the node starts. The node then campaigns after a random
   * wait of ¼ to ¾ of electionTicks, and at the latest when the current timeout ends.
   *
   * The wait is never shortened in two consecutive terms. One rejected vote is enough to shorten
   * it, and a voter with a longer log rejects every request. That voter could otherwise cut every
   * campaign short, before the other voters have synced their votes to slow disks.
   */
  shortenElectionTimer(): void {
    if (this.term <= this.#shortenedTerm + 1) return;
    this.#shortenedTerm = this.term;
    const { electionTicks } = this.options;
    const soon = Math.ceil(electionTicks / 4 + (this.random.next() * electionTicks) / 2);
    const elapsed = this.tickCount - this.electionTick;
    this.electionTimeoutTicks = Math.min(this.electionTimeoutTicks, elapsed + soon);
  }

  /** Ends a step. Its changes become one persist, which comes before all messages. */
  takeEffects(): Effect[] {
    const effects = this.#effects;
    this.#effects = [];
    const persist = this.#takePersist();
    if (persist !== undefined) effects.unshift(persist);
    return effects;
  }

  #takePersist(): Persist | undefined {
    const entries = this.#newEntries;
    const truncateFrom = this.#truncateFrom;
    const snapshot = this.#snapshot;
    const hasHardState = this.#hardStateChanged;
    if (entries.length === 0 && truncateFrom === undefined && !hasHardState && !snapshot) {
      return undefined;
    }
    this.#newEntries = [];
    this.#truncateFrom = undefined;
    this.#snapshot = undefined;
    this.#hardStateChanged = false;
    const token = this.nextToken;
    this.nextToken += 1;
    // A snapshot becomes durable with the persist that installs it (rule R-P1).
    const lastIndex = entries.at(-1)?.index ?? snapshot?.index ?? 0;
    this.pendingPersists.push({ token, lastIndex, tick: this.tickCount });
    return {
      type: "persist",
      token,
      entries,
      ...(hasHardState ? { hardState: { term: this.term, vote: this.vote } } : {}),
      ...(truncateFrom === undefined ? {} : { truncateFrom }),
      ...(snapshot === undefined ? {} : { snapshot }),
    };
  }
}

/** True if a member with this id is in the list. */
export function isIn(members: readonly { readonly id: NodeId }[], id: NodeId): boolean {
  return members.some((member) => member.id === id);
}
