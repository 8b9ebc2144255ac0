/**
 * A failing leader with a voter that runs a release before 0.9.0 (rule R-E13).
 *
 * Such a voter stays loyal to a failing leader, so the leader has to leave by itself, and guess
 * that silent voters are up. The voter doesn't say whether it's fit either. So the leader only
 * leaves for troubles that it can compare: a full disk, and entries that aren't stored.
 */
import { isDiskStalled, isFailing, isLate, noteReplaced } from "./fitness.js";
import type { NodeId } from "./message.js";
import { hasQuorum } from "./quorum.js";
import { becomeFollower } from "./roles.js";
import { blockingVoters, isFull } from "./room.js";
import type { RaftState } from "./state.js";
import { furthestVoter, sendTimeoutNow } from "./transfer.js";

/** For how many election timeouts the others must look like a better majority. */
const patience = 2;

/** False if the voter was sent entries, answers, and still hasn't stored them. */
function couldStore(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined) return false;
  // Others may reach it. But if it's down, full disks can't elect a leader, and reads need one.
  if (!state.isHeard(id)) return blockingVoters(state).length === 0;
  return !isLate(state, id) || progress.hasLostEntries || progress.loading;
}

function couldOthersServe(state: RaftState): boolean {
  const { voters } = state.configuration;
  if (isFull(state, state.id)) {
    const hasRoom = (id: NodeId): boolean => state.isHeard(id) && !isFull(state, id);
    return hasQuorum(voters, (id) => hasRoom(id) && !isLate(state, id));
  }
  const isWaiting =
    state.commitIndex < state.log.lastIndex &&
    state.fitness !== "applying-stuck" &&
    voters.some(({ id }) => state.isHeard(id) && isLate(state, id));
  return (isDiskStalled(state) || isWaiting) && hasQuorum(voters, (id) => couldStore(state, id));
}

/** Leader: called at each tick, after `checkFitness`. */
export function leaveForOlderVoters(state: RaftState): void {
  const { failing, tickCount: tick, options, configuration, progress, term } = state;
  if (failing === undefined || !isFailing(state)) return;
  // A voter that has become silent may still hear this leader.
  const isOlder = (id: NodeId): boolean =>
    progress.get(id)?.hasAnswered === true && progress.get(id)?.fitness === undefined;
  if (!configuration.voters.some(({ id }) => isOlder(id)) || !couldOthersServe(state)) {
    failing.guessTick = undefined;
    return;
  }
  failing.guessTick ??= tick;
  if (tick - failing.guessTick <= patience * options.electionTicks) return;
  const successor = furthestVoter(state);
  const isReady = (id: NodeId): boolean =>
    state.isHeard(id) && !isLate(state, id) && !isFull(state, id);
  if (successor !== undefined && isReady(successor)) sendTimeoutNow(state, successor);
  becomeFollower(state, term, null, noteReplaced(state));
}
