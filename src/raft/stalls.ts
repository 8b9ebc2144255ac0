/**
 * A leader that hears a quorum, but whose entries aren't stored (rules R-E9, R-E13).
 *
 * An election makes no disk or link faster, and fails the appends that wait. So a leader leaves
 * early only if there is a sign that another would do better: the others commit while its own disk
 * hangs, or its entries get lost. Without such a sign, slow-commits.ts decides, and
 * `slowTimeoutsMax` is the last resort.
 */
import type { NodeId } from "./message.js";
import type { Progress } from "./progress.js";
import { hasQuorum } from "./quorum.js";
import { appendNoop } from "./replication.js";
import { becomeFollower } from "./roles.js";
import { blockingVoters, isFull } from "./room.js";
import { checkCommits } from "./slow-commits.js";
import type { RaftState } from "./state.js";
import { furthestVoter, sendTimeoutNow } from "./transfer.js";

/** Times in election timeouts. */
const stall = {
  /** How long a disk may hang after the others have shown that theirs work. */
  outrun: 2,
  /** How long a quorum may store nothing while entries get lost. */
  patience: 5,
  /**
   * The patience doubles with each recent stall, at most this often, because a large entry must
   * get through in the end.
   */
  doublingsMax: 4,
  /** A stall is recent for this long. */
  recent: 600,
  /** Then the node doesn't campaign for this long. With the longest log, it would win again. */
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
  if (isDiskStalled(state)) checkDisk(state);
  else state.diskTrial = undefined;
  if (state.role === "leader") checkEntries(state);
  if (state.role === "leader") checkCommits(state);
}

/**
 * Hands over if only this disk hangs. It takes a new entry to show that, because the others may
 * have stored the older ones just before all disks paused.
 */
function checkDisk(state: RaftState): void {
  const { tickCount, options } = state;
  state.diskTrial ??= { index: appendNoop(state), openTick: tickCount };
  if (state.commitIndex < state.diskTrial.index) state.diskTrial.openTick = tickCount;
  const isOutrun = tickCount - state.diskTrial.openTick > stall.outrun * options.electionTicks;
  if (!isOutrun && stalledTicks(state) <= options.slowTimeoutsMax * options.electionTicks) return;
  // If the disks are full, no other leader would do better, and this one still serves reads.
  if (!isOutrun && blockingVoters(state).length > 0) return;
  const successor = isOutrun ? furthestVoter(state) : undefined;
  if (successor !== undefined && !isFull(state, successor)) sendTimeoutNow(state, successor);
  becomeFollower(state, state.term, null, "disk-stalled");
}

/**
 * Steps down if no quorum stores the entries that it lacks. Heartbeats travel apart from entries,
 * so they can arrive while nothing commits.
 */
function checkEntries(state: RaftState): void {
  const { tickCount, stalls, options } = state;
  for (const progress of state.progress.values()) {
    const isExcused = progress.matchIndex >= state.log.lastIndex || progress.state === "snapshot";
    if (isExcused) progress.noteAdvance(tickCount);
  }
  const isRecent = tickCount - stalls.tick < stall.recent * options.electionTicks;
  const count = isRecent ? Math.min(stalls.count, stall.doublingsMax) : 0;
  const isHeard = ({ heardTick }: Progress): boolean =>
    tickCount - heardTick <= options.electionTicks;
  const isOverdue = (progress: Progress): boolean => {
    const isOnlySlow = isHeard(progress) && !progress.hasLostEntries;
    const timeouts = isOnlySlow ? options.slowTimeoutsMax : stall.patience;
    return tickCount - progress.advancedTick > timeouts * 2 ** count * options.electionTicks;
  };
  const isStalled = (id: NodeId): boolean => {
    const progress = state.progress.get(id);
    // A full voter would store no more for another leader.
    if (progress === undefined || (isFull(state, id) && !progress.hasLostEntries)) return false;
    return isHeard(progress) && isOverdue(progress);
  };
  const advances = (id: NodeId): boolean => {
    const progress = state.progress.get(id);
    if (progress === undefined) return id === state.id;
    return progress.state !== "snapshot" && !isOverdue(progress);
  };
  // A snapshot may take long. Waiting for one is no reason to step down, and no reason to stay.
  const { voters } = state.configuration;
  if (hasQuorum(voters, advances) || !voters.some(({ id }) => isStalled(id))) return;
  state.stalls = { tick: tickCount, count: count + 1 };
  state.yielded = { tick: tickCount, term: state.term };
  becomeFollower(state, state.term, null, "entries-stalled");
}
