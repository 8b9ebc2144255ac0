/**
 * Linearizable reads (thesis §6.4). The leader answers with its commitIndex, once a quorum has
 * answered a round of heartbeats that began after the read arrived.
 *
 * Rounds are numbered, and answers repeat the number. A number is never used twice within a term,
 * so no late or duplicate answer can confirm a newer read (rule R-Q2). Reads that arrive during a
 * round share the next round. A follower passes its reads on to its leader. If that follower and
 * the leader form a quorum, no round is needed (rule R-Q6).
 */
import { assert } from "../common/assert.ts";
import { commitTo, hasCommittedInTerm } from "./commit.ts";
import type { NodeId, ReadIndexRequest, ReadIndexResponse } from "./message.ts";
import { hasQuorum, quorumValue } from "./quorum.ts";
import { broadcastHeartbeat } from "./replication.ts";
import type { RaftState } from "./state.ts";

/**
 * Maximum number of read rounds in flight. With only one, a read could wait for two round trips,
 * which matters on a high-latency link.
 */
const openRoundsMax = 8;

/** Handles a read that this node's own host has requested. */
export function handleRead(state: RaftState, readId: number): void {
  if (state.role === "leader") {
    addRead(state, readId, null);
    return;
  }
  if (state.leaderId === null || state.forwardedReads.size >= state.options.readCountMax) {
    state.emit({ type: "readRejected", readId });
    return;
  }
  state.forwardedReads.set(readId, state.tickCount);
  const { id: from, term, leaderId: to } = state;
  state.send({ type: "readIndexRequest", from, to, term, readId });
}

/** Leader: handles a follower's read. Any other node rejects it. */
export function handleReadIndexRequest(state: RaftState, request: ReadIndexRequest): void {
  if (state.role !== "leader") answer(state, request, 0, true);
  else if (needsNoRound(state, request)) answer(state, request, state.commitIndex, false);
  else addRead(state, request.readId, request.from);
}

/**
 * True if the read can be confirmed without a round of heartbeats, because the leader and the
 * requesting follower form a quorum.
 *
 * The purpose of a round is to prove that a quorum was still in this term after the read began. The
 * follower sent its request after the read began, so the request's term proves this for the
 * follower, however late the request arrives. The leader knows its own term.
 */
function needsNoRound(state: RaftState, { from, term }: ReadIndexRequest): boolean {
  assert(term === state.term, "a read is asked for in the current term");
  const isWitness = (id: NodeId): boolean => id === state.id || id === from;
  return hasCommittedInTerm(state) && hasQuorum(state.configuration.voters, isWitness);
}

/** Follower: the leader has confirmed or rejected the read. */
export function handleReadIndexResponse(state: RaftState, response: ReadIndexResponse): void {
  if (!state.forwardedReads.delete(response.readId)) return;
  const { readId, index } = response;
  if (response.rejected) {
    state.emit({ type: "readRejected", readId });
    return;
  }
  // The read index is always a committed entry of the leader's term. If this node has that entry,
  // the two logs match up to there. So commit it now, instead of making the read wait for the next
  // heartbeat to raise commitIndex.
  if (state.log.termAt(index) === response.term) commitTo(state, index);
  state.emit({ type: "readReady", readId, index });
}

/** Follower: gives up on reads whose request or answer was lost. */
export function tickForwardedReads(state: RaftState): void {
  for (const [readId, tick] of state.forwardedReads) {
    if (state.tickCount - tick < state.options.electionTicks) break;
    state.forwardedReads.delete(readId);
    state.emit({ type: "readRejected", readId });
  }
}

function addRead(state: RaftState, readId: number, from: NodeId | null): void {
  if (state.waitingReads.length + state.pendingReads.length >= state.options.readCountMax) {
    if (from === null) state.emit({ type: "readRejected", readId });
    else answer(state, { from, readId }, 0, true);
    return;
  }
  state.waitingReads.push({ readId, from });
  maybeStartRound(state);
}

/**
 * Starts a round of heartbeats for the waiting reads, once the leader has committed an entry of its
 * term. While earlier rounds are unanswered, at most one new round starts per tick.
 */
export function maybeStartRound(state: RaftState): void {
  if (state.role !== "leader" || state.waitingReads.length === 0) return;
  const roundsMax = state.roundTick === state.tickCount ? 1 : openRoundsMax;
  if (!hasCommittedInTerm(state) || state.readRound - state.confirmedRound >= roundsMax) return;
  state.roundTick = state.tickCount;
  state.readRound += 1;
  const { commitIndex: index, readRound: round } = state;
  for (const { readId, from } of state.waitingReads) {
    state.pendingReads.push({ readId, from, index, round });
  }
  state.waitingReads.length = 0;
  broadcastHeartbeat(state);
  maybeConfirmRound(state);
}

/** Answers the reads of every round that a quorum has confirmed. */
export function maybeConfirmRound(state: RaftState): void {
  if (state.role !== "leader") return;
  const confirmed = quorumValue(state.configuration.voters, (id) =>
    id === state.id ? state.readRound : (state.progress.get(id)?.round ?? 0),
  );
  if (confirmed <= state.confirmedRound) return;
  state.confirmedRound = confirmed;
  while ((state.pendingReads[0]?.round ?? Infinity) <= confirmed) {
    const read = state.pendingReads.shift();
    if (read === undefined) break;
    if (read.from === null) {
      state.emit({ type: "readReady", readId: read.readId, index: read.index });
    } else answer(state, { from: read.from, readId: read.readId }, read.index, false);
  }
  maybeStartRound(state);
}

function answer(
  state: RaftState,
  read: { readonly from: NodeId; readonly readId: number },
  index: number,
  rejected: boolean,
): void {
  const { id: from, term } = state;
  const { from: to, readId } = read;
  state.send({ type: "readIndexResponse", from, to, term, readId, index, rejected });
}
