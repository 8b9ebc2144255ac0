/**
 * Which nodes are fit to lead, and how a leader that can't serve is replaced (rules R-E9, R-E13,
 * ADR-0107).
 *
 * A node is fit if its disk has room, and its writes, reads and applying aren't stuck. A leader is
 * failing if it isn't part of a majority of fit voters that it reaches. It then says so in its
 * appends, and leads on. Fit followers stop being loyal to it, and poll. If they are a majority and
 * reach each other, they elect one of their own. If not, their polls change nothing.
 *
 * An election makes no disk faster, so a follower has to be clearly better than the leader. It must
 * have had no trouble for a while, and an idle one has to show that its disk works.
 */
import type { RoleCause } from "./effects.js";
import type { Fitness, NodeId } from "./message.js";
import { hasQuorum } from "./quorum.js";
import { isFull } from "./room.js";
import type { RaftState } from "./state.js";

/** Times in election timeouts. */
const timeouts = {
  /** A follower stays unfit for this long, because disks that pause together resume apart. */
  recovery: 2,
  /** How far a leader's applying may fall behind while it moves on. Clients queue up there. */
  leaderLag: 4,
  /** How long a leader's read may take. It reads the most, so it meets the slowest reads. */
  leaderRead: 2,
  /** A follower of a failing leader votes for others after this long: its test has ended. */
  loyalty: 1.5,
  /** A leader that was replaced waits this long before it says so again, and twice as long next. */
  relapse: 2,
  /** Replacements are forgotten after this long without failing. */
  recent: 100,
} as const;
const relapsesMax = 4;

/** A disk that is slow, but finishes a write in each election timeout, isn't stalled. */
export function isDiskStalled(state: RaftState): boolean {
  const { tickCount, pendingPersists, persistedTick, options } = state;
  const sinceTick = Math.max(pendingPersists[0]?.tick ?? tickCount, persistedTick);
  return tickCount - sinceTick > options.electionTicks;
}

/**
 * What is wrong at this moment. The leader has more to do than the others, so it looks slower on an
 * equal disk, and gets more time.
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

/** Called at each tick. @param readTicks For how long the disk has been busy with one read. */
export function tickFitness(state: RaftState, readTicks: number): void {
  const { tickCount: tick, options, applyWaits, appliedIndex, commitIndex } = state;
  while ((applyWaits[0]?.index ?? Infinity) <= appliedIndex) applyWaits.shift();
  // Applying may be stuck for days. Waits beyond the longest allowed lag would change nothing.
  const hasRoom = applyWaits.length <= 2 * timeouts.leaderLag * options.electionTicks;
  if (hasRoom && commitIndex > (applyWaits.at(-1)?.index ?? appliedIndex))
    applyWaits.push({ index: commitIndex, tick });
  const symptom = symptomOf(state, readTicks);
  if (symptom !== "fit") state.symptomTick = tick;
  const isRecovering = tick - state.symptomTick <= timeouts.recovery * options.electionTicks;
  if (symptom !== "fit" || !isRecovering || state.role === "leader") state.fitness = symptom;
  if (state.fitness !== "fit" || !state.isLeaderFailing) state.contentTick = tick;
}

/** True if this node has heard from a leader within the minimum election timeout. */
export function hearsLeader({ leaderId, tickCount, leaderTick, options }: RaftState): boolean {
  return leaderId !== null && tickCount - leaderTick < options.electionTicks;
}

/** Follower: a message of the leader restarts the election timer, unless it should be replaced. */
export function hearLeader(state: RaftState): void {
  const { tickCount, contentTick, options } = state;
  state.leaderTick = tickCount;
  const testTicks = options.electionTicks + options.heartbeatTicks;
  if (state.isLeaderFailing && tickCount - contentTick > testTicks) return;
  state.preVotes.clear();
  state.resetElectionTimer();
}

/** Follower: true if this node has been fit for a while, and its leader has been failing. */
export function wantsOtherLeader(state: RaftState): boolean {
  const loyalTicks = timeouts.loyalty * state.options.electionTicks;
  return state.isLeaderFailing && state.tickCount - state.contentTick > loyalTicks;
}

/** Leader: true if the member lacks entries, and has stored none for an election timeout. */
export function isLate(state: RaftState, id: NodeId): boolean {
  const advancedTick = state.progress.get(id)?.advancedTick ?? state.tickCount;
  return state.tickCount - advancedTick > state.options.electionTicks;
}

/** Leader: true if the member answers and is fit. Before 0.9.0, members don't say that. */
export function isFitPeer(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined || isFull(state, id)) return false;
  if (state.tickCount - progress.heardTick > state.options.electionTicks) return false;
  return progress.fitness === undefined ? !isLate(state, id) : progress.fitness === "fit";
}

/** Leader: true if it's part of a majority of fit voters that answer, and get their entries. */
function hasFitMajority(state: RaftState): boolean {
  const { progress, configuration } = state;
  const isUnserved = (id: NodeId): boolean =>
    isLate(state, id) && progress.get(id)?.hasLostEntries === true;
  // A snapshot may take long. Waiting for one is no reason to be replaced, and no reason to stay.
  const isAnyUnserved = configuration.voters.some(({ id }) => state.isHeard(id) && isUnserved(id));
  const counts = (id: NodeId): boolean =>
    progress.get(id)?.state === "snapshot"
      ? state.isHeard(id) && !isAnyUnserved
      : id === state.id || (isFitPeer(state, id) && !isUnserved(id));
  return state.fitness === "fit" && hasQuorum(configuration.voters, counts);
}

/**
 * Leader: called at each tick.
 *
 * @returns True if the leader must append a no-op now. A follower with nothing to write would look
 *   fit, although its disk may hang too.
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
 * Leader: called when another node takes over. If this one was failing, it lets the others campaign
 * first, and waits longer the next time, in case the replacement didn't help.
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
