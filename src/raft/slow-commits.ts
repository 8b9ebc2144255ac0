/**
 * A leader whose commits take longer than clients wait (rule R-E14, ADR-0080).
 *
 * It can't tell whether the cause is its own. So if the others are a quorum, it lets one of them
 * try. If that doesn't help, the pauses between such handovers double. Voters tell each candidate
 * the count, so that it outlasts the change of leaders. A failing leader (fitness.ts) is replaced
 * without such a pause.
 */
import type { NodeId, VoteResponse } from "./message.js";
import { hasQuorum } from "./quorum.js";
import { becomeFollower } from "./roles.js";
import { blockingVoters, isFull } from "./room.js";
import type { RaftState } from "./state.js";
import { furthestVoter, sendTimeoutNow } from "./transfer.js";

/** A node that has left doesn't campaign for this many election timeouts. Its log would win. */
const yieldTimeouts = 5;

/** True if this node has just lost the lead, and lets another one try. */
export function isYielding({ tickCount, yielded, options }: RaftState): boolean {
  return tickCount - yielded.tick < yieldTimeouts * options.electionTicks;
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

/** Leader: for how long the oldest uncommitted entry has been waiting. */
export function commitWaitTicks({ commitWaits, commitIndex, tickCount }: RaftState): number {
  return tickCount - (commitWaits.find(({ index }) => index > commitIndex)?.tick ?? tickCount);
}

function pauseTicks({ slowLeaders, options }: RaftState): number {
  return Math.min(options.commitTicksMax * 2 ** slowLeaders.count, options.handoverPauseTicksMax);
}

/** A handover has helped if twice its pause, and a slow commit, go by without another. */
export function slowLeaderCount(state: RaftState): number {
  const { tick, count } = state.slowLeaders;
  const recentTicks = 2 * pauseTicks(state) + state.options.commitTicksMax;
  return state.tickCount - tick < recentTicks ? count : 0;
}

/** Even an answer that comes after the election counts. */
export function hearSlowLeaders(state: RaftState, { slowLeaders: count = 0 }: VoteResponse): void {
  if (count > slowLeaderCount(state)) state.slowLeaders = { tick: state.tickCount, count };
}

/** Leader: called at each tick. */
export function checkCommits(state: RaftState): void {
  const { commitWaits, commitIndex, tickCount: tick, log, options, term } = state;
  while ((commitWaits[0]?.index ?? Infinity) <= commitIndex) commitWaits.shift();
  if (log.lastIndex > (commitWaits.at(-1)?.index ?? commitIndex))
    commitWaits.push({ index: log.lastIndex, tick });
  const waitTicks = commitWaitTicks(state);
  const timelyTicks = Math.floor(options.commitTicksMax / 2);
  if (waitTicks <= timelyTicks) state.timelyTick = tick;
  if (waitTicks <= options.commitTicksMax) return;
  // Clients send little to a slow leader, so its commits may stay slow without getting slower.
  const slowTicks = timelyTicks + tick - state.timelyTick;
  if (tick - state.slowLeaders.tick < pauseTicks(state)) return;
  // Full disks may not store the votes or the first entry of another leader, and reads need those.
  if (blockingVoters(state).length > 0) return;
  const lastResortTicks = options.slowTimeoutsMax * options.electionTicks;
  // A voter that this leader doesn't hear is probably down, but the others may still reach it.
  const isLastResort = slowTicks > lastResortTicks;
  if (!isLastResort && !hasQuorum(state.configuration.voters, (id) => state.isHeard(id))) return;
  const successor = nextVoter(state) ?? furthestVoter(state);
  // The only voter leaves if its disk hangs, so that it no longer reports that it's ready.
  if (successor === undefined ? waitTicks <= lastResortTicks : isFull(state, successor)) return;
  if (successor !== undefined) sendTimeoutNow(state, successor);
  state.slowLeaders = { tick, count: slowLeaderCount(state) + 1 };
  state.yielded = { tick, term };
  becomeFollower(state, term, null, "commits-slow");
}

/** The voters take turns, so that two slow ones can't keep the lead between them. */
function nextVoter(state: RaftState): NodeId | undefined {
  const ids = state.configuration.voters.map(({ id }) => id);
  return [...ids.slice(ids.indexOf(state.id) + 1), ...ids].find(
    (id) =>
      state.isHeard(id) &&
      !isFull(state, id) &&
      (state.progress.get(id)?.fitness ?? "fit") === "fit" &&
      (state.progress.get(id)?.matchIndex ?? 0) >= state.commitIndex,
  );
}
