/**
 * A failing leader whose voters can't replace it, because one of them stays loyal (rule R-E13).
 *
 * A voter before 0.9.0 always does. An unfit voter does too, although it may still store entries,
 * while a leader that is full or hung serves nothing. Then the leader has to leave by itself, and
 * guess that silent voters are up. It only does so for troubles that it can compare with those of
 * the others: a full disk, and entries that aren't stored.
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

function staysLoyal(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  // A voter that has become silent may still hear this leader.
  if (progress?.hasAnswered !== true) return false;
  if (progress.fitness === undefined) return true;
  const servesNothing = state.fitness === "disk-full" || state.fitness === "writes-stuck";
  return servesNothing && progress.fitness !== "fit";
}

/** True if the voter answers, and keeps storing entries or has stored the one that tests it. */
function stores(state: RaftState, id: NodeId): boolean {
  const matchIndex = state.progress.get(id)?.matchIndex ?? 0;
  const hasPassed = matchIndex >= (state.failing?.testIndex ?? Infinity);
  return state.isHeard(id) && (hasPassed || !isLate(state, id));
}

/** False if the voter was sent entries, answers, and still hasn't stored them. */
function couldStore(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined) return false;
  // Others may reach it. But if it's down, full disks can't elect a leader, and reads need one.
  if (!state.isHeard(id)) return blockingVoters(state).length === 0;
  return stores(state, id) || progress.hasLostEntries || progress.loading;
}

function couldOthersServe(state: RaftState): boolean {
  const { voters } = state.configuration;
  if (isFull(state, state.id))
    return hasQuorum(voters, (id) => stores(state, id) && !isFull(state, id));
  const isWaiting =
    state.commitIndex < state.log.lastIndex &&
    state.fitness !== "applying-stuck" &&
    voters.some(({ id }) => state.isHeard(id) && isLate(state, id));
  return (isDiskStalled(state) || isWaiting) && hasQuorum(voters, (id) => couldStore(state, id));
}

/** Leader: called at each tick, after `checkFitness`. */
export function leaveLoyalVoters(state: RaftState): void {
  const { failing, tickCount: tick, options, configuration, term } = state;
  if (failing === undefined || !isFailing(state)) return;
  if (!configuration.voters.some(({ id }) => staysLoyal(state, id)) || !couldOthersServe(state)) {
    failing.guessTick = undefined;
    return;
  }
  failing.guessTick ??= tick;
  if (tick - failing.guessTick <= patience * options.electionTicks) return;
  const successor = furthestVoter(state);
  if (successor !== undefined && stores(state, successor) && !isFull(state, successor))
    sendTimeoutNow(state, successor);
  becomeFollower(state, term, null, noteReplaced(state));
}
