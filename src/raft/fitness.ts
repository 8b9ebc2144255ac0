/**
 * Decides which nodes are fit to lead, and replaces a leader that can't serve clients (rules R-E9,
 * R-E13, ADR-0107).
 *
 * A node is "fit" if it has free disk space, and isn't stuck writing, reading or applying entries.
 * A leader is "failing" unless it belongs to a majority of fit voters that it can reach. A failing
 * leader keeps leading, but sets `isFailing` in its appends. Fit followers then give up leader
 * stickiness and start a pre-vote. If they are a majority and can reach each other, they elect one
 * of themselves. Otherwise nothing changes.
 *
 * An election doesn't help if all disks are equally slow, so a follower must be clearly healthier
 * than the leader. It must have had no problem for a while, and an idle follower must first show
 * that its disk works.
 */
import { leaderSilenceTicks } from "./crashed-leader.ts";
import { isFull } from "./disk-space.ts";
import type { RoleCause } from "./effects.ts";
import type { Fitness, NodeId } from "./message.ts";
import { hasQuorum } from "./quorum.ts";
import type { RaftState } from "./state.ts";

/** Durations, as multiples of the election timeout. */
const timeouts = {
  /**
   * How long a follower stays unfit after its problem ends. Disks that stall together don't all
   * recover at the same moment.
   */
  recovery: 2,
  /**
   * How long a committed entry may wait to be applied on a leader that is still making progress.
   * The leader gets extra time, because client requests queue up there.
   */
  leaderLag: 4,
  /**
   * How long one disk read may take on the leader. It gets extra time, because it reads the most
   * and so sees the worst outliers.
   */
  leaderRead: 2,
  /**
   * How long a fit follower waits before it helps to replace a failing leader. The follower uses
   * this time to test its own disk.
   */
  loyalty: 1.5,
  /**
   * Backoff for a node that was replaced as a failing leader, is elected again, and fails again. It
   * waits this long before it sets `isFailing`. The delay roughly doubles with each replacement.
   */
  relapse: 2,
  /** The `relapse` backoff is reset once the node hasn't been a failing leader for this long. */
  recent: 100,
} as const;
const relapsesMax = 4;

/**
 * True if a write is pending, and the disk hasn't completed one for an election timeout. A slow
 * disk that keeps making progress isn't stalled.
 */
export function isDiskStalled(state: RaftState): boolean {
  const { tickCount, pendingPersists, persistedTick, options } = state;
  const sinceTick = Math.max(pendingPersists[0]?.tick ?? tickCount, persistedTick);
  return tickCount - sinceTick > options.electionTicks;
}

/**
 * Returns this node's current problem, or "fit". The leader gets higher limits, because it does
 * more work than its followers and would look slower on the same disk.
 */
function symptomOf(state: RaftState, readTicks: number): Fitness {
  const { tickCount, options, applyWaits } = state;
  const limit = options.electionTicks;
  const isLeader = state.role === "leader";
  if (isFull(state, state.id)) return "disk-full";
  if (isDiskStalled(state)) return "writes-stuck";
  if (readTicks > (isLeader ? timeouts.leaderRead : 1) * limit) return "reads-stuck";
  const lagTicks = tickCount - (applyWaits[0]?.tick ?? tickCount);
  const isStuck = Math.min(lagTicks, tickCount - state.appliedTick) > limit;
  const isBehind = lagTicks > (isLeader ? timeouts.leaderLag : 1) * limit;
  return isStuck || isBehind ? "applying-stuck" : "fit";
}

/**
 * Updates this node's fitness. Called at each tick.
 *
 * @param readTicks How long the disk has been busy with a single read.
 */
export function tickFitness(state: RaftState, readTicks: number): void {
  const { tickCount: tick, options, applyWaits, appliedIndex, commitIndex } = state;
  while ((applyWaits[0]?.index ?? Infinity) <= appliedIndex) applyWaits.shift();
  // Cap `applyWaits`, which can grow at every tick while applying is stuck, possibly for days. When
  // the list is full, it already shows more than the allowed lag, so more samples aren't needed.
  const hasRoom = applyWaits.length <= 2 * timeouts.leaderLag * options.electionTicks;
  if (hasRoom && commitIndex > (applyWaits.at(-1)?.index ?? appliedIndex))
    applyWaits.push({ index: commitIndex, tick });
  const symptom = symptomOf(state, readTicks);
  if (symptom !== "fit") state.symptomTick = tick;
  const isRecovering = tick - state.symptomTick <= timeouts.recovery * options.electionTicks;
  if (symptom !== "fit" || !isRecovering || state.role === "leader") state.fitness = symptom;
  if (state.fitness !== "fit" || !state.isLeaderFailing) state.loyalTick = tick;
}

/** True if this node has recently heard from a leader, usually within the election timeout. */
export function hearsLeader(state: RaftState): boolean {
  return state.leaderId !== null && state.tickCount - state.leaderTick < leaderSilenceTicks(state);
}

/**
 * Follower: notes a message from the leader, and restarts the election timer. If the leader has
 * been failing for a while and this node is fit, the timer isn't restarted, so that it expires and
 * this node starts a pre-vote.
 */
export function hearLeader(state: RaftState): void {
  const { tickCount, loyalTick, options } = state;
  state.leaderTick = tickCount;
  state.earlyCampaignTick = undefined;
  const testTicks = options.electionTicks + options.heartbeatTicks;
  if (state.isLeaderFailing && tickCount - loyalTick > testTicks) return;
  state.preVotes.clear();
  state.resetElectionTimer();
}

/** Follower: true if this node has been fit for a while, and its leader has been failing. */
export function wantsOtherLeader(state: RaftState): boolean {
  const stickyTicks = timeouts.loyalty * state.options.electionTicks;
  return state.isLeaderFailing && state.tickCount - state.loyalTick > stickyTicks;
}

/** Leader: true if the member lacks entries, and has stored none for an election timeout. */
export function isLate(state: RaftState, id: NodeId): boolean {
  const advancedTick = state.progress.get(id)?.advancedTick ?? state.tickCount;
  return state.tickCount - advancedTick > state.options.electionTicks;
}

/** Leader: true if the member is responding, and hasn't reported that it is unfit. */
export function isFitPeer(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined || isFull(state, id)) return false;
  if (state.tickCount - progress.heardTick > state.options.electionTicks) return false;
  return (progress.fitness ?? "fit") === "fit";
}

/**
 * Leader: true if this node belongs to a majority of voters that are fit, are responding, and
 * receive the entries that it sends.
 */
function hasFitMajority(state: RaftState): boolean {
  const { progress, configuration } = state;
  // A voter is unserved if it makes no progress, and entries that were sent to it got lost.
  const isUnserved = (id: NodeId): boolean =>
    isLate(state, id) && progress.get(id)?.hasLostEntries === true;
  // A slow snapshot is no reason to replace the leader, so responding voters that wait for one
  // count towards the majority. But none of them counts while any responding voter is unserved.
  const isAnyUnserved = configuration.voters.some(({ id }) => state.isHeard(id) && isUnserved(id));
  const counts = (id: NodeId): boolean =>
    progress.get(id)?.state === "snapshot"
      ? state.isHeard(id) && !isAnyUnserved
      : id === state.id || (isFitPeer(state, id) && !isUnserved(id));
  return state.fitness === "fit" && hasQuorum(configuration.voters, counts);
}

/**
 * Leader: decides whether this node is failing. Called at each tick.
 *
 * @returns True if the leader must append a no-op to test its followers' disks. A follower with
 *   nothing to write would look fit even if its disk were stalled too.
 */
export function checkFitness(state: RaftState): boolean {
  const { tickCount: tick, options, replaced, log } = state;
  for (const progress of state.progress.values()) {
    const isExcused = progress.matchIndex >= log.lastIndex || progress.state === "snapshot";
    if (isExcused) progress.noteAdvance(tick);
  }
  if (hasFitMajority(state)) {
    state.failing = undefined;
    return false;
  }
  if (tick - replaced.tick > timeouts.recent * options.electionTicks) replaced.count = 0;
  replaced.tick = tick;
  const delayTicks = (2 ** replaced.count - 1) * timeouts.relapse * options.electionTicks;
  const failing = (state.failing ??= { fromTick: tick + delayTicks });
  if (state.fitness === "fit") failing.testIndex = undefined;
  const isTestDue = isFailing(state) && state.fitness !== "fit" && failing.testIndex === undefined;
  if (!isTestDue || state.transfer !== null || state.configuration.voters.length === 1)
    return false;
  failing.testIndex = log.lastIndex + 1;
  return true;
}

/** Leader: true if it tells its followers that they may replace it. */
export function isFailing(state: RaftState): boolean {
  return state.tickCount >= (state.failing?.fromTick ?? Infinity);
}

/**
 * Leader: called when another node takes over. Returns the reason why this node no longer leads.
 *
 * If the node is replaced because it was failing, it lets the other nodes campaign first. The
 * replacement may not help, so if the node leads again, it waits longer before it sets `isFailing`.
 */
export function noteReplaced(state: RaftState): RoleCause {
  const { tickCount: tick, term, replaced, fitness } = state;
  const failedTicks = tick - (state.failing?.fromTick ?? tick);
  if (failedTicks <= state.options.electionTicks || state.transfer !== null) return "newer-term";
  replaced.count = Math.min(replaced.count + 1, relapsesMax);
  state.yielded = { tick, term };
  if (fitness === "fit") return "entries-stalled";
  return fitness === "disk-full" ? fitness : "disk-stalled";
}
