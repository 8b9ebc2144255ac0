/**
 * Makes a failing leader (fitness.ts) step down by itself if its followers can't vote it out (rule
 * R-E13). That happens if a voter stays "sticky": it refuses to vote for another node as long as it
 * hears the leader (election.ts). An unfit voter does that. It may still be able to store entries,
 * so it can be better off than a leader with a full or stalled disk, which can't serve at all.
 *
 * The leader has to judge whether the others would do better, and guess that silent voters are up.
 * So it steps down only for problems that it can also observe on the other voters: a full disk, and
 * one that stores no entries.
 */
import { blockingVoters, isFull } from "./disk-space.ts";
import { isDiskStalled, isFailing, isLate, noteReplaced } from "./fitness.ts";
import type { NodeId } from "./message.ts";
import { hasQuorum } from "./quorum.ts";
import { becomeFollower } from "./roles.ts";
import type { RaftState } from "./state.ts";
import { furthestVoter, sendTimeoutNow } from "./transfer.ts";

/**
 * The leader steps down once the other voters have looked able to serve for this many election
 * timeouts.
 */
const patience = 2;

function staysLoyal(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  // Consider every voter that has answered in this term, even if it is silent now. It may still
  // receive this leader's messages, and so stay sticky.
  if (progress?.fitness === undefined) return false;
  const servesNothing = state.fitness === "disk-full" || state.fitness === "writes-stuck";
  return servesNothing && progress.fitness !== "fit";
}

/**
 * True if the voter is responding, and either keeps storing entries or has stored the no-op that
 * tests its disk.
 */
function stores(state: RaftState, id: NodeId): boolean {
  const matchIndex = state.progress.get(id)?.matchIndex ?? 0;
  const hasPassed = matchIndex >= (state.failing?.testIndex ?? Infinity);
  return state.isHeard(id) && (hasPassed || !isLate(state, id));
}

/**
 * True if the voter might store another leader's entries. False if it is responding and was sent
 * entries, but still hasn't stored them.
 */
function couldStore(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined) return false;
  // Assume that other nodes can reach a silent voter, unless full disks are blocking commits. Then
  // a wrong guess costs too much: if the voter is really down, the others couldn't elect a new
  // leader, and the cluster would stop serving reads as well as writes.
  if (!state.isHeard(id)) return blockingVoters(state).length === 0;
  return stores(state, id) || progress.hasLostEntries || progress.loading;
}

function couldOthersServe(state: RaftState): boolean {
  const { voters } = state.configuration;
  if (isFull(state, state.id))
    return hasQuorum(voters, (id) => stores(state, id) && !isFull(state, id));
  return isDiskStalled(state) && hasQuorum(voters, (id) => couldStore(state, id));
}

/**
 * Leader: steps down if it is failing, a voter stays sticky, and the other voters could serve
 * without it. Called at each tick, after `checkFitness`.
 */
export function checkStickyVoters(state: RaftState): void {
  const { failing, tickCount: tick, options, configuration, term } = state;
  if (failing === undefined || !isFailing(state)) return;
  if (!configuration.voters.some(({ id }) => staysLoyal(state, id)) || !couldOthersServe(state)) {
    failing.othersAbleTick = undefined;
    return;
  }
  failing.othersAbleTick ??= tick;
  if (tick - failing.othersAbleTick <= patience * options.electionTicks) return;
  const successor = furthestVoter(state);
  if (successor !== undefined && stores(state, successor) && !isFull(state, successor))
    sendTimeoutNow(state, successor);
  becomeFollower(state, term, null, noteReplaced(state));
}
