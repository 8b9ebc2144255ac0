/**
 * The core: one node of one Raft group, as a pure state machine.
 *
 * `step(event)` returns effects. The same state, event and random numbers always give the same
 * effects. The core does no I/O and has no clock or promises: time is the `tick` event.
 *
 * This file passes each event to the file that has the rules for it. It checks a message's term
 * before anything else (Raft §5.1), and it checks the invariants after every step.
 */
import { assertNever } from "../common/assert.ts";
import type { Random } from "../common/random.ts";
import { hasCommittedInTerm, maybeCommit } from "./commit.ts";
import { handleChange, isLagging, maybeStepDown } from "./configuration.ts";
import { handlePeerDown } from "./crashed-leader.ts";
import { blockingVoters } from "./disk-space.ts";
import type { NeededBytes } from "./disk-space.ts";
import type { Effect, Event, Proposal } from "./effects.ts";
import {
  checkLeadership,
  handleTimeoutNow,
  handleVoteRequest,
  handleVoteResponse,
  isSticky,
  noteOwnVoteDurable,
  tickElection,
} from "./election.ts";
import { isFitPeer, tickFitness } from "./fitness.ts";
import { checkState, checkTransition, watermarkOf } from "./invariants.ts";
import type { Configuration, Entry, Fitness, Message, NodeId } from "./message.ts";
import type { ProgressState } from "./progress.ts";
import {
  handleRead,
  handleReadIndexRequest,
  handleReadIndexResponse,
  maybeConfirmRound,
  maybeStartRound,
  tickForwardedReads,
} from "./read-index.ts";
import {
  answerStaleLeader,
  appendNoop,
  broadcastAppend,
  handleAppendRequest,
  handleAppendResponse,
  handleLoadFailed,
  handleLoaded,
  handleUnreachable,
  notifyCommit,
  tickHeartbeat,
} from "./replication.ts";
import { becomeFollower } from "./roles.ts";
import { commitWaitTicks, maybeAskToCampaign, slowLeaderCount } from "./slow-commits.ts";
import { handleSnapshotFetched, handleSnapshotOffer, handleSnapshotResponse } from "./snapshot.ts";
import { RaftState } from "./state.ts";
import type { InitialState, RaftOptions, Role } from "./state.ts";
import { handleTransfer, maybeFinishTransfer, tickTransfer } from "./transfer.ts";

/** A follower's state, as its leader sees it. */
export interface FollowerStatus {
  readonly id: NodeId;
  readonly matchIndex: number;
  readonly state: ProgressState;
  /** Ticks since the leader last heard from it. */
  readonly silentTicks: number;
  /**
   * True if the follower has lost entries that it had reported as durable. The leader assumes this
   * once the follower has been refusing them for an election timeout.
   */
  readonly hasForgotten: boolean;
  /** True if a learner in this state can't be promoted yet. */
  readonly isLagging: boolean;
  /** True if the follower is responding, and the entries sent to it aren't being lost. */
  readonly isConnected: boolean;
  /** True if it stores new entries within an election timeout. */
  readonly keepsUp: boolean;
  /** The fitness that the follower last reported. Undefined if it's silent. */
  readonly fitness: Fitness | undefined;
}

/** A summary of the core's state, for people and for the host's decisions. */
export interface RaftStatus {
  readonly id: NodeId;
  readonly role: Role;
  readonly term: number;
  readonly vote: NodeId | null;
  readonly leaderId: NodeId | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly durableIndex: number;
  readonly lastIndex: number;
  readonly snapshotIndex: number;
  readonly configuration: Configuration;
  readonly configurationIndex: number;
  /** True if this node leads and has committed an entry of its term. */
  readonly isReady: boolean;
  /** Whether this node could serve as the leader, or why not. */
  readonly fitness: Fitness;
  readonly followers: readonly FollowerStatus[];
}

export class Raft {
  readonly #state: RaftState;

  constructor(initial: InitialState, options: RaftOptions, random: Random) {
    this.#state = new RaftState(initial, options, random);
    // A node always starts as a follower, even if it led this term before the restart. The restart
    // has lost the entries that the node had sent but not synced. If it led the same term again, it
    // could put other entries at their indexes (rule R-E11).
    this.#state.resetElectionTimer();
    if (options.campaignsSoon) this.#state.shortenElectionTimer();
    checkState(this.#state);
  }

  /** The entry, if it is still in memory. */
  entry(index: number): Entry | undefined {
    return this.#state.log.entry(index);
  }

  /** Term of an entry in the log, or of the last entry that the snapshot covers. */
  termAt(index: number): number | undefined {
    return this.#state.log.termAt(index);
  }

  get role(): Role {
    return this.#state.role;
  }

  get term(): number {
    return this.#state.term;
  }

  get leaderId(): NodeId | null {
    return this.#state.leaderId;
  }

  get commitIndex(): number {
    return this.#state.commitIndex;
  }

  get durableIndex(): number {
    return this.#state.durableIndex;
  }

  /** How long the oldest write has been waiting for this node's disk. */
  get unsyncedTicks(): number {
    const { tickCount, pendingPersists } = this.#state;
    return tickCount - (pendingPersists[0]?.tick ?? tickCount);
  }

  /**
   * True while this follower's leader reports that it is failing (fitness.ts). The host then tests
   * this node's own disk, to find out whether this node is fit to take over.
   */
  get isLeaderFailing(): boolean {
    return this.#state.isLeaderFailing;
  }

  /** How long this leader's oldest uncommitted entry has been waiting. */
  get commitWaitTicks(): number {
    return commitWaitTicks(this.#state);
  }

  /** How many leaders in a row have recently stepped down because of slow commits. */
  get slowLeaderCount(): number {
    return slowLeaderCount(this.#state);
  }

  /** Leader: true if that member answers and is fit. */
  isFitPeer(id: NodeId): boolean {
    return isFitPeer(this.#state, id);
  }

  /** Leader: the voters that are short of disk space, if nothing can commit without them. */
  blockingVoters(neededBytes: NeededBytes): NodeId[] {
    return this.role === "leader" ? blockingVoters(this.#state, neededBytes) : [];
  }

  status(): RaftStatus {
    const state = this.#state;
    const { id, role, term, vote, leaderId, commitIndex, appliedIndex, durableIndex } = state;
    const { configuration, configurationIndex, log, tickCount } = state;
    // No object spread here. It's slow, and an observer may call this after every step.
    return {
      id,
      role,
      term,
      vote,
      leaderId,
      commitIndex,
      appliedIndex,
      durableIndex,
      configuration,
      configurationIndex,
      lastIndex: log.lastIndex,
      snapshotIndex: log.snapshotIndex,
      isReady: hasCommittedInTerm(state),
      fitness: state.fitness,
      followers: Array.from(state.progress, ([follower, progress]) => ({
        id: follower,
        matchIndex: progress.matchIndex,
        state: progress.state,
        silentTicks: tickCount - progress.heardTick,
        hasForgotten: progress.hasForgotten(state.options.electionTicks, tickCount),
        isLagging: isLagging(state, follower),
        isConnected: state.isHeard(follower) && !progress.hasLostEntries,
        keepsUp:
          progress.state === "replicate" &&
          progress.keepsUp(state.options.electionTicks, tickCount),
        fitness: state.isHeard(follower) ? progress.fitness : undefined,
      })),
    };
  }

  /**
   * Handles one event.
   *
   * @returns What the host must do, in order. effects.ts defines the contract.
   * @throws InvariantError if the state is impossible. The host must stop at once.
   */
  step(event: Event): Effect[] {
    const state = this.#state;
    if (state.hasFailed) return [];
    const before = watermarkOf(state);
    const { leaderId } = state;
    state.roleCause = undefined;
    this.#handle(event);
    if (state.hasFailed) return [];
    checkTransition(before, state);
    checkState(state);
    const hasChanged =
      state.role !== before.role || state.term !== before.term || state.leaderId !== leaderId;
    if (hasChanged) state.emit({ type: "stateChanged", cause: state.roleCause });
    return state.takeEffects();
  }

  #handle(event: Event): void {
    const state = this.#state;
    switch (event.type) {
      case "tick":
        state.spareBytes.set(state.id, event.isFull === true ? 0 : Infinity);
        this.#tick(event.readTicks ?? 0);
        return;
      case "receive":
        this.#receive(event.message);
        return;
      case "propose":
        this.#propose(event.proposals);
        return;
      case "appendNoop":
        if (state.role === "leader" && state.transfer === null) appendNoop(state);
        return;
      case "changeConfiguration":
        handleChange(state, event.id, event.change);
        return;
      case "read":
        handleRead(state, event.readId);
        return;
      case "transfer":
        handleTransfer(state, event.id, event.target);
        return;
      case "persisted":
        this.#persisted(event.token);
        return;
      case "applied":
        this.#applied(event.index);
        return;
      case "loaded":
        handleLoaded(state, event.peer, event.entries);
        return;
      case "loadFailed":
        handleLoadFailed(state, event.peer);
        return;
      case "unreachable":
        handleUnreachable(state, event.peer);
        return;
      case "peerDown":
        handlePeerDown(state, event.peer);
        return;
      case "snapshotFetched":
        handleSnapshotFetched(state, event);
        return;
      case "snapshotFailed":
        state.fetchingSnapshot = 0;
        return;
      case "compact":
        state.log.truncatePrefix(Math.min(event.index, state.appliedIndex, state.durableIndex));
        return;
      case "ioFailed":
        state.hasFailed = true;
        return;
      default:
        assertNever(event, "the event");
    }
  }

  #tick(readTicks: number): void {
    const state = this.#state;
    state.tickCount += 1;
    tickFitness(state, readTicks);
    if (state.role !== "leader") {
      tickForwardedReads(state);
      tickElection(state);
      return;
    }
    checkLeadership(state);
    if (state.role !== "leader") return;
    tickTransfer(state);
    maybeStartRound(state);
    tickHeartbeat(state);
  }

  #propose(proposals: readonly Proposal[]): void {
    const state = this.#state;
    const entries: Entry[] = [];
    // Once one proposal is refused, so are all later ones, even if they would fit. Appends must
    // keep their order.
    let isOverloaded = false;
    for (const { id, data } of proposals) {
      if (state.role !== "leader") {
        state.emit({ type: "rejected", id, reason: "not-leader" });
      } else if (state.transfer !== null) {
        state.emit({ type: "rejected", id, reason: "transferring" });
      } else if (
        isOverloaded ||
        (state.uncommittedBytes > 0 &&
          state.uncommittedBytes + data.length > state.options.uncommittedBytesMax)
      ) {
        isOverloaded = true;
        state.emit({ type: "rejected", id, reason: "overloaded" });
      } else {
        const index = state.log.lastIndex + entries.length + 1;
        entries.push({ index, term: state.term, kind: "command", data });
        state.uncommittedBytes += data.length;
        state.emit({ type: "accepted", id, index, term: state.term });
      }
    }
    if (entries.length === 0) return;
    state.appendEntries(entries);
    broadcastAppend(state);
  }

  /**
   * Called when persists have become durable. A leader's entries may now commit, and a candidate's
   * own vote may now count.
   */
  #persisted(token: number): void {
    const state = this.#state;
    while ((state.pendingPersists[0]?.token ?? Infinity) <= token) {
      const persist = state.pendingPersists.shift();
      if (persist === undefined) break;
      state.durableIndex = Math.max(state.durableIndex, persist.lastIndex);
    }
    state.durableToken = Math.max(state.durableToken, token);
    state.persistedTick = state.tickCount;
    noteOwnVoteDurable(state);
    this.#afterProgress();
    this.#evict();
  }

  #applied(index: number): void {
    const state = this.#state;
    // Never lower `appliedIndex`. A snapshot may have been installed at a higher index while the
    // host was still applying older entries.
    state.appliedIndex = Math.max(state.appliedIndex, index);
    state.appliedTick = state.tickCount;
    this.#evict();
  }

  /**
   * If the cache is over its limits, drops entries that are both committed and durable. The host
   * can read them back to apply them.
   */
  #evict(): void {
    const state = this.#state;
    const { cacheBytesMax: bytesMax, cacheCountMax: countMax } = state.options;
    state.log.evict(Math.min(state.commitIndex, state.durableIndex), { bytesMax, countMax });
  }

  /**
   * Called when more entries may be durable on a quorum. Commits them, and does what was waiting
   * for the commit.
   */
  #afterProgress(): void {
    const state = this.#state;
    if (state.role !== "leader") return;
    if (maybeCommit(state)) {
      notifyCommit(state);
      maybeStepDown(state);
      maybeStartRound(state);
    }
    maybeFinishTransfer(state);
  }

  #receive(message: Message): void {
    const state = this.#state;
    if (message.to !== state.id) return;
    if (message.term > state.term && !this.#followTerm(message)) return;
    if (message.term < state.term) {
      this.#answerOldTerm(message);
      return;
    }
    if (message.type === "voteResponse" || message.type === "appendResponse")
      state.spareBytes.set(message.from, message.spareBytes ?? Infinity);
    switch (message.type) {
      case "voteRequest":
        handleVoteRequest(state, message);
        return;
      case "voteResponse":
        handleVoteResponse(state, message);
        return;
      case "appendRequest":
        handleAppendRequest(state, message);
        return;
      case "appendResponse":
        if (state.role !== "leader") maybeAskToCampaign(state, message.from);
        handleAppendResponse(state, message);
        maybeConfirmRound(state);
        this.#afterProgress();
        return;
      case "snapshotOffer":
        handleSnapshotOffer(state, message);
        return;
      case "snapshotResponse":
        handleSnapshotResponse(state, message);
        broadcastAppend(state);
        maybeConfirmRound(state);
        this.#afterProgress();
        return;
      case "readIndexRequest":
        handleReadIndexRequest(state, message);
        return;
      case "readIndexResponse":
        handleReadIndexResponse(state, message);
        return;
      case "timeoutNow":
        handleTimeoutNow(state, message);
        return;
      default:
        assertNever(message, "the message");
    }
  }

  /**
   * A higher term makes this node a follower before it handles the message (Raft §5.1).
   *
   * There are two exceptions. A pre-vote request, or a response that grants it, names a term that
   * nobody has entered yet. And a vote request is ignored while this node leads or sticks to a
   * leader, unless the request belongs to a transfer (thesis §4.2.3). Otherwise, a node that was
   * removed or cut off could depose the leader.
   *
   * @returns False if nothing is left to do with the message.
   */
  #followTerm(message: Message): boolean {
    const state = this.#state;
    switch (message.type) {
      case "voteRequest":
        if (message.preVote) {
          handleVoteRequest(state, message);
          return false;
        }
        if (isSticky(state) && !message.transfer) return false;
        becomeFollower(state, message.term, null);
        return true;
      case "voteResponse":
        if (message.preVote && message.granted) {
          handleVoteResponse(state, message);
          return false;
        }
        becomeFollower(state, message.term, null);
        return true;
      case "appendRequest":
      case "snapshotOffer":
        becomeFollower(state, message.term, message.from);
        return true;
      default:
        becomeFollower(state, message.term, null);
        return true;
    }
  }

  /** Refuses a message from an older term if its sender needs to learn about the newer one. */
  #answerOldTerm(message: Message): void {
    const state = this.#state;
    switch (message.type) {
      case "voteRequest":
        state.send(
          {
            type: "voteResponse",
            from: state.id,
            to: message.from,
            term: state.term,
            granted: false,
            preVote: message.preVote,
          },
          state.hardStateToken,
        );
        return;
      case "appendRequest":
      case "snapshotOffer":
        answerStaleLeader(state, message.from);
        return;
      default:
    }
  }
}
