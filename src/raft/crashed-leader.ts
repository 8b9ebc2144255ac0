/**
 * Shortens a follower's timers if its leader's address refuses connections, as after a crash of
 * that process (rule R-E17). The follower then waits for one missed heartbeat instead of
 * an election timeout.
 *
 * The report may be a false alarm, so only timers change. Any message from the leader undoes it,
 * the early campaign starts with the usual pre-vote, and it doesn't postpone the regular campaign.
 */
import type { NodeId } from "./message.ts";
import type { RaftState } from "./state.ts";

/** The heartbeat interval. It grows with the election timeout, even if only that was raised. */
function intervalTicks({ options }: RaftState): number {
  return Math.max(options.heartbeatTicks, Math.ceil(options.electionTicks / 10));
}

/** Notes that an attempt to connect to a peer has failed. */
export function handlePeerDown(state: RaftState, peer: NodeId): void {
  if (state.role !== "follower" || state.leaderId !== peer) return;
  const interval = intervalTicks(state);
  // The other voters get half an interval to notice the crash and the silence too.
  const firstTick = Math.max(state.tickCount, state.leaderTick + 1.25 * interval) + interval / 2;
  // The voters take turns, so that they don't split the vote.
  const turn = state.configuration.voters.filter(({ id }) => id !== peer && id < state.id).length;
  state.earlyCampaignTick ??= Math.ceil(firstTick + turn * interval);
}

/**
 * Gives up the early campaign after granting a pre-vote to a voter with an earlier turn. Over a
 * long link, both turns would otherwise overlap, and always split the vote.
 */
export function yieldTurn(state: RaftState, preCandidate: NodeId): void {
  if (state.earlyCampaignTick === undefined || preCandidate > state.id) return;
  state.earlyCampaignTick = -Infinity;
  state.preVotes.clear();
}

/** For how long the leader may be silent before this node gives up leader stickiness. */
export function leaderSilenceTicks(state: RaftState): number {
  if (state.earlyCampaignTick === undefined) return state.options.electionTicks;
  return Math.ceil(1.25 * intervalTicks(state));
}
