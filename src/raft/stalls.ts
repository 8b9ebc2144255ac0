/**
 * A leader that hears a quorum, but whose entries aren't stored (rules R-E9, R-E13).
 *
 * A leader is stalled if its own disk, or the followers that it needs for a quorum, have stored
 * nothing for an election timeout. An election makes no disk faster, and fails the appends that
 * wait. So it only leaves if, for two more timeouts, the other voters could form a quorum without
 * it. If all disks pause together, they can't, and slow-commits.ts decides.
 */
import type { NodeId } from "./message.js";
import { hasQuorum } from "./quorum.js";
import { appendNoop } from "./replication.js";
import { becomeFollower } from "./roles.js";
import { blockingVoters, isFull } from "./room.js";
import { checkCommits } from "./slow-commits.js";
import type { RaftState } from "./state.js";
import { furthestVoter, sendTimeoutNow } from "./transfer.js";

/** Times in election timeouts. */
const stall = {
  /** How long a stalled leader stays while the others could form a quorum. */
  patience: 2,
  /**
   * The patience doubles each time that the node leaves, at most this often. The silent voters may
   * be down, and then the slow ones must get the time that they need.
   */
  doublingsMax: 4,
  /** The doublings are forgotten after this long without a stall. */
  recent: 100,
  /** A node that has left doesn't campaign for this long. With the longest log, it would win. */
  yields: 5,
} as const;

/** For how long writes have been waiting without any becoming durable. */
function stalledTicks(state: RaftState): number {
  const oldest = state.pendingPersists[0];
  return oldest === undefined ? 0 : state.tickCount - Math.max(oldest.tick, state.persistedTick);
}

/** A disk that is slow, but finishes a write in each election timeout, isn't stalled. */
export function isDiskStalled(state: RaftState): boolean {
  return stalledTicks(state) > state.options.electionTicks;
}

/** True if this node has just stepped down, to let another one try. */
export function isYielding({ tickCount, yielded, options }: RaftState): boolean {
  return tickCount - yielded.tick < stall.yields * options.electionTicks;
}

/**
 * Called when a member answers a node that no longer leads. Entries that still trickle over a thin
 * link keep that member from campaigning, so it's asked to.
 */
export function remindFollower(state: RaftState, id: NodeId): void {
  const { term, tick } = state.yielded;
  const isOverdue = state.tickCount - tick > state.options.electionTicks;
  if (term === state.term && isOverdue && !isFull(state, id)) sendTimeoutNow(state, id);
}

/** Leader: called at each tick. */
export function checkStalls(state: RaftState): void {
  for (const progress of state.progress.values()) {
    const isExcused = progress.matchIndex >= state.log.lastIndex || progress.state === "snapshot";
    if (isExcused) progress.noteAdvance(state.tickCount);
  }
  if (isDiskStalled(state) || areFollowersStalled(state)) maybeLeave(state);
  else state.stall = undefined;
  if (state.role === "leader") checkCommits(state);
}

/** Heartbeats travel apart from entries, and need no disk, so they arrive while nothing commits. */
function areFollowersStalled(state: RaftState): boolean {
  const { tickCount, progress, options, configuration } = state;
  const isLate = (id: NodeId): boolean =>
    tickCount - (progress.get(id)?.advancedTick ?? tickCount) > options.electionTicks;
  const stores = (id: NodeId): boolean => !isLate(id) && progress.get(id)?.state !== "snapshot";
  // A snapshot may take long. Waiting for one is no reason to step down, and no reason to stay.
  if (hasQuorum(configuration.voters, stores)) return false;
  return configuration.voters.some(({ id }) => state.isHeard(id) && isLate(id));
}

/** False if a voter was sent the entry at `index`, answers, and still hasn't stored it. */
function couldStore(state: RaftState, id: NodeId, index: number): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined) return false;
  // Others may reach it. But if it's down, full disks can't elect a leader, and reads need one.
  if (!state.isHeard(id)) return blockingVoters(state).length === 0;
  const isUnserved = progress.hasLostEntries || progress.loading || progress.state === "snapshot";
  return isUnserved || progress.matchIndex >= index;
}

function maybeLeave(state: RaftState): void {
  const { tickCount: tick, options, stalls, term } = state;
  const isOwnDisk = isDiskStalled(state);
  // The others may have stored the older entries just before all disks paused.
  state.stall ??= { index: isOwnDisk ? appendNoop(state) : state.log.lastIndex, sinceTick: tick };
  const { index, sinceTick } = state.stall;
  if (!hasQuorum(state.configuration.voters, (id) => couldStore(state, id, index))) {
    state.stall.sinceTick = tick;
    return;
  }
  if (tick - stalls.tick > stall.recent * options.electionTicks) stalls.count = 0;
  stalls.tick = tick;
  if (tick - sinceTick <= stall.patience * 2 ** stalls.count * options.electionTicks) return;
  stalls.count = Math.min(stalls.count + 1, stall.doublingsMax);
  const successor = furthestVoter(state);
  const hasStored = (id: NodeId): boolean => (state.progress.get(id)?.matchIndex ?? 0) >= index;
  if (successor !== undefined && hasStored(successor) && !isFull(state, successor))
    sendTimeoutNow(state, successor);
  state.yielded = { tick, term };
  becomeFollower(state, term, null, isOwnDisk ? "disk-stalled" : "entries-stalled");
}
