/**
 * Hands leadership over if commits take longer than clients will wait (rule R-E14, ADR-0107).
 *
 * A leader can't tell whether it is the cause. So if the other voters form a quorum, it lets one of
 * them try. If that doesn't help, the pause between handovers doubles each time. Vote responses
 * carry the number of recent handovers, so that the next leader continues the backoff. The pause
 * doesn't apply to a failing leader (fitness.ts).
 */
import { blockingVoters, isFull } from "./disk-space.ts";
import type { NodeId, VoteResponse } from "./message.ts";
import { hasQuorum } from "./quorum.ts";
import { becomeFollower } from "./roles.ts";
import type { RaftState } from "./state.ts";
import { furthestVoter, sendTimeoutNow } from "./transfer.ts";

/**
 * After it steps down, a node doesn't campaign for this many election timeouts. Its log is up to
 * date, so it would win again.
 */
const yieldTimeouts = 5;

/** True if this node has just stepped down, and is letting other nodes campaign first. */
export function isYielding({ tickCount, yielded, options }: RaftState): boolean {
  return tickCount - yielded.tick < yieldTimeouts * options.electionTicks;
}

/**
 * Called when a former leader receives an append response. If this node stepped down more than an
 * election timeout ago and no new term has started, it asks the responding member to campaign. The
 * member may not time out by itself: on a slow link, this node's old appends keep arriving and
 * resetting the member's election timer.
 */
export function maybeAskToCampaign(state: RaftState, id: NodeId): void {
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

/**
 * How many leaders in a row have recently stepped down because of slow commits. The result returns
 * to 0 once there has been no such handover for `2 * pauseTicks + commitTicksMax`.
 */
export function slowLeaderCount(state: RaftState): number {
  const { tick, count } = state.slowLeaders;
  const recentTicks = 2 * pauseTicks(state) + state.options.commitTicksMax;
  return state.tickCount - tick < recentTicks ? count : 0;
}

/**
 * Takes over `slowLeaders` from a vote response if it is higher than this node's own count, so that
 * a new leader continues the backoff between handovers. A response that arrives after the election
 * is used too.
 */
export function adoptSlowLeaderCount(
  state: RaftState,
  { slowLeaders: count = 0 }: VoteResponse,
): void {
  if (count > slowLeaderCount(state)) state.slowLeaders = { tick: state.tickCount, count };
}

/** Leader: hands over if commits are too slow. Called at each tick. */
export function checkCommits(state: RaftState): void {
  const { commitWaits, commitIndex, tickCount: tick, log, options, term } = state;
  while ((commitWaits[0]?.index ?? Infinity) <= commitIndex) commitWaits.shift();
  if (log.lastIndex > (commitWaits.at(-1)?.index ?? commitIndex))
    commitWaits.push({ index: log.lastIndex, tick });
  const waitTicks = commitWaitTicks(state);
  const timelyTicks = Math.floor(options.commitTicksMax / 2);
  if (waitTicks <= timelyTicks) state.timelyTick = tick;
  if (waitTicks <= options.commitTicksMax) return;
  // `slowTicks` is how long commits have been slow without a break. The wait of a single entry
  // wouldn't show a lasting problem: clients send less to a slow leader, so that wait can level
  // off.
  const slowTicks = timelyTicks + tick - state.timelyTick;
  if (tick - state.slowLeaders.tick < pauseTicks(state)) return;
  // Keep leading if voters with full disks are blocking commits. They might be unable to store a
  // vote or a new leader's first entry, and the cluster would then stop serving reads too.
  if (blockingVoters(state).length > 0) return;
  const lastResortTicks = options.slowTimeoutsMax * options.electionTicks;
  // Normally, hand over only if the other voters that respond form a quorum, because a silent voter
  // is probably down. As a last resort, hand over anyway: the other nodes may still reach it.
  const isLastResort = slowTicks > lastResortTicks;
  if (!isLastResort && !hasQuorum(state.configuration.voters, (id) => state.isHeard(id))) return;
  const successor = nextVoter(state) ?? furthestVoter(state);
  // A sole voter has no successor. It still steps down if its disk hangs, so that it stops
  // reporting that it's ready.
  if (successor === undefined ? waitTicks <= lastResortTicks : isFull(state, successor)) return;
  if (successor !== undefined) sendTimeoutNow(state, successor);
  state.slowLeaders = { tick, count: slowLeaderCount(state) + 1 };
  state.yielded = { tick, term };
  becomeFollower(state, term, null, "commits-slow");
}

/** Picks a successor round-robin, so that two slow voters can't keep handing over to each other. */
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
