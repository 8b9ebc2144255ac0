/**
 * Elections (Raft §5.2, §5.4.1), with pre-vote (thesis §9.6), leader stickiness (thesis §4.2.3) and
 * check-quorum (thesis §6.2).
 *
 * A pre-vote changes no state on either side. A vote is durable before it is sent, and a
 * candidate's own vote counts once it is durable. An answer counts only in the term of its request,
 * once per node, and only from a voter of the candidate's own configuration.
 *
 * Votes may take longer than an election timeout on slow disks. So a candidate keeps counting votes
 * while it runs the pre-vote for the next term, and a voter that is still syncing its vote rejects
 * that pre-vote.
 */
import { assert } from "../common/assert.ts";
import { yieldTurn } from "./crashed-leader.ts";
import { checkFitness, hearsLeader, isDiskStalled, wantsOtherLeader } from "./fitness.ts";
import type { NodeId, TimeoutNow, VoteRequest, VoteResponse } from "./message.ts";
import { hasQuorum } from "./quorum.ts";
import { appendNoop, followConfiguration } from "./replication.ts";
import { becomeFollower, rejectForwardedReads } from "./roles.ts";
import { checkCommits, adoptSlowLeaderCount, isYielding, slowLeaderCount } from "./slow-commits.ts";
import { isIn } from "./state.ts";
import type { RaftState } from "./state.ts";
import { checkStickyVoters } from "./sticky-voters.ts";

/**
 * Leader stickiness. A node is "sticky" if it is the leader, or has recently heard from a leader
 * that it doesn't want to replace. A sticky node doesn't vote for other nodes.
 */
export function isSticky(state: RaftState): boolean {
  return state.role === "leader" || (hearsLeader(state) && !wantsOtherLeader(state));
}

/**
 * True if this node is a voter in the last committed configuration, or in any later one.
 *
 * So a voter may still campaign while its own removal is uncommitted. The other voters may not have
 * that entry yet, in which case this node may be the only one that can win an election (thesis
 * §4.2.2).
 */
function mayCampaign(state: RaftState): boolean {
  return state.configurations.some(({ configuration }) => isIn(configuration.voters, state.id));
}

/**
 * False if this node couldn't persist a vote promptly, because it is still syncing an earlier vote
 * or term, or because its disk is stalled.
 */
function canStoreVote(state: RaftState): boolean {
  return state.hardStateToken <= state.durableToken && !isDiskStalled(state);
}

/**
 * Handles a tick on a node that doesn't lead. After an election timeout, the node campaigns or
 * forgets the silent leader. If the leader seems to have crashed, it also campaigns once earlier.
 */
export function tickElection(state: RaftState): void {
  const lateTicks = state.tickCount - state.electionTick - state.electionTimeoutTicks;
  // If this node is the only voter, it campaigns at once, because there is no leader to wait for.
  // Once it is a candidate, it only waits until its own vote is durable.
  const { voters } = state.configuration;
  const isAlone = state.role === "follower" && state.isVoter && voters.length === 1;
  const isDue = lateTicks >= 0 || isAlone;
  if (!isDue && state.tickCount !== state.earlyCampaignTick) return;
  // A node that has a problem right now (fitness.ts) waits for one more election timeout, so that
  // healthy voters campaign first.
  const hasTrouble = state.symptomTick === state.tickCount && !isAlone;
  const waits = hasTrouble && lateTicks < state.options.electionTicks;
  if (!waits && mayCampaign(state) && canStoreVote(state) && !isYielding(state)) {
    campaign(state, isDue ? "timeout" : "early");
    return;
  }
  // Forget a silent leader even without campaigning, so that clients aren't redirected to it.
  if (state.leaderId !== null && !hearsLeader(state)) becomeFollower(state, state.term, null);
  if (isDue && !waits) state.resetElectionTimer();
}

/**
 * Leader: steps down if it hasn't heard from a quorum (check-quorum, rule R-E8). Otherwise checks
 * whether it is still fit to lead, and whether its commits are too slow.
 */
export function checkLeadership(state: RaftState): void {
  const { electionTicks } = state.options;
  const isHeard = (id: NodeId): boolean =>
    id === state.id ||
    state.tickCount - (state.progress.get(id)?.heardTick ?? -Infinity) <= electionTicks;
  if (!hasQuorum(state.configuration.voters, isHeard)) {
    becomeFollower(state, state.term, null, "no-quorum");
    return;
  }
  if (checkFitness(state)) appendNoop(state);
  checkStickyVoters(state);
  if (state.role === "leader") checkCommits(state);
}

/** Starts a campaign, with a pre-vote first unless the leader is handing over (thesis §3.10). */
function campaign(state: RaftState, kind: "timeout" | "early" | "transfer"): void {
  const isTransfer = kind === "transfer";
  assert(mayCampaign(state), "only a voter campaigns");
  assert(state.role !== "leader", "a leader does not campaign");
  state.transferCampaign = isTransfer;
  // If this node still hears the leader, it is trying to replace a failing one (fitness.ts). It
  // keeps following that leader during the pre-vote, because the pre-vote may never succeed.
  if (!hearsLeader(state)) forgetLeader(state);
  state.preVotes.clear();
  state.preVotes.set(state.id, true);
  // Voters may refuse an early pre-vote, so the regular one must keep its time.
  if (kind !== "early") state.resetElectionTimer();
  if (isTransfer || isGranted(state, state.preVotes)) becomeCandidate(state);
  else requestVotes(state, true);
}

function forgetLeader(state: RaftState): void {
  rejectForwardedReads(state);
  state.leaderId = null;
  state.isLeaderFailing = false;
  if (state.role === "candidate") return;
  for (const id of state.spareBytes.keys()) if (id !== state.id) state.spareBytes.delete(id);
  state.role = "preCandidate";
}

/**
 * The target of a transfer campaigns without a pre-vote, if it is a voter that follows the sender.
 */
export function handleTimeoutNow(state: RaftState, message: TimeoutNow): void {
  if (!state.isVoter || state.role !== "follower" || state.leaderId !== message.from) return;
  campaign(state, "transfer");
}

function becomeCandidate(state: RaftState): void {
  if (state.role === "follower") forgetLeader(state);
  state.role = "candidate";
  state.roleCause = state.transferCampaign ? "handover" : "leader-silent";
  state.setHardState(state.term + 1, state.id);
  state.votes.clear();
  state.preVotes.clear();
  state.ownVoteToken = state.stepToken;
  state.resetElectionTimer();
  requestVotes(state, false);
}

function requestVotes(state: RaftState, preVote: boolean): void {
  for (const voter of state.configuration.voters) {
    if (voter.id === state.id) continue;
    state.send(
      {
        type: "voteRequest",
        from: state.id,
        to: voter.id,
        term: preVote ? state.term + 1 : state.term,
        lastIndex: state.log.lastIndex,
        lastTerm: state.log.lastTerm,
        preVote,
        transfer: state.transferCampaign,
        ...(state.fitness !== "fit" && { isUnfit: true }),
      },
      preVote ? 0 : state.ownVoteToken,
    );
  }
}

function isGranted(state: RaftState, answers: ReadonlyMap<NodeId, boolean>): boolean {
  return hasQuorum(state.configuration.voters, (id) => answers.get(id) === true);
}

function becomeLeader(state: RaftState): void {
  assert(state.role === "candidate", "a leader was a candidate");
  assert(state.vote === state.id, "a leader voted for itself");
  state.role = "leader";
  state.leaderId = state.id;
  state.readRound = 0;
  state.confirmedRound = 0;
  state.uncommittedBytes = 0;
  state.preVotes.clear();
  followConfiguration(state);
  // A new leader doesn't know what is committed. It learns this once an entry of its own term is
  // committed (Raft §5.4.2, §8).
  state.termStartIndex = state.log.lastIndex + 1;
  appendNoop(state);
}

/**
 * Counts the candidate's own vote once it is durable. The candidate's vote requests aren't sent
 * until then, so the election timeout restarts here to give the voters time to answer.
 */
export function noteOwnVoteDurable(state: RaftState): void {
  if (state.role !== "candidate" || state.ownVoteToken > state.durableToken) return;
  if (state.votes.has(state.id)) return;
  state.votes.set(state.id, true);
  state.electionTick = state.tickCount;
  if (isGranted(state, state.votes)) becomeLeader(state);
}

/**
 * Answers a vote request or a pre-vote request (Raft §5.2, §5.4.1). The request's term is already
 * checked.
 */
export function handleVoteRequest(state: RaftState, request: VoteRequest): void {
  const isCurrent = state.log.isUpToDate(request.lastIndex, request.lastTerm);
  if (request.preVote) {
    // If this node still hears the leader, the pre-vote is about replacing a failing leader
    // (fitness.ts). That leader keeps appending, so the request's `lastIndex` is already outdated
    // when it arrives. Compare only the terms of the last entries in that case. This is safe:
    // winning the pre-vote only ends the leader's term, and the real vote still compares the logs.
    const isGoodEnough = hearsLeader(state)
      ? request.isUnfit !== true && request.lastTerm >= state.log.lastTerm
      : isCurrent;
    const granted =
      request.term > state.term && isGoodEnough && !isSticky(state) && canStoreVote(state);
    if (granted) yieldTurn(state, request.from);
    respond(state, request, granted, granted ? request.term : state.term, 0);
    return;
  }
  assert(request.term === state.term, "a vote is asked for in the current term");
  const isFree = state.vote === request.from || (state.vote === null && state.leaderId === null);
  const granted = isFree && isCurrent;
  if (granted) {
    state.setHardState(state.term, request.from);
    state.resetElectionTimer();
  }
  respond(state, request, granted, state.term, state.hardStateToken);
}

function respond(
  state: RaftState,
  request: VoteRequest,
  granted: boolean,
  term: number,
  after: number,
): void {
  const { preVote } = request;
  const slowLeaders = slowLeaderCount(state);
  const news = slowLeaders > 0 && { slowLeaders };
  state.send(
    { type: "voteResponse", from: state.id, to: request.from, term, granted, preVote, ...news },
    after,
  );
}

/**
 * Counts an answer to this node's vote request or pre-vote request.
 *
 * A refusal within the term usually means a split vote. The candidate doesn't wait for a quorum of
 * refusals, which may never come if some voters are down. One refusal is enough to shorten the
 * candidate's election timeout. When the timeout ends, the candidate starts another pre-vote, which
 * doesn't disturb a leader that has won in the meantime.
 */
export function handleVoteResponse(state: RaftState, response: VoteResponse): void {
  adoptSlowLeaderCount(state, response);
  const askedTerm = response.preVote ? state.term + 1 : state.term;
  const isAwaited = response.preVote ? state.preVotes.has(state.id) : state.role === "candidate";
  if (!isAwaited || (response.granted && response.term !== askedTerm)) return;
  const answers = response.preVote ? state.preVotes : state.votes;
  if (answers.has(response.from)) return;
  answers.set(response.from, response.granted);
  if (isGranted(state, answers)) {
    if (response.preVote) becomeCandidate(state);
    else becomeLeader(state);
    return;
  }
  // Only a pre-candidate acts on a rejected pre-vote. A candidate may also run a pre-vote, for the
  // next term, but a voter may reject it just because it is still syncing its vote for this very
  // candidate. A follower that tried to replace a failing leader just keeps that leader.
  if (response.granted || (response.preVote && state.role !== "preCandidate")) return;
  const isLost = hasQuorum(state.configuration.voters, (id) => answers.get(id) === false);
  if (isLost) becomeFollower(state, state.term, null);
  else if (!response.preVote) state.shortenElectionTimer();
}
