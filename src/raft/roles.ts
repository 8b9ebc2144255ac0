/**
 * Becoming a follower, which every part of the core may need to do.
 *
 * A leader that steps down also ends its pending reads and its transfer of leadership. Entries that
 * it appended may still commit, and the host has to find out whether they did.
 */
import type { RoleCause } from "./effects.ts";
import { noteReplaced } from "./fitness.ts";
import type { NodeId } from "./message.ts";
import type { RaftState } from "./state.ts";

/**
 * Becomes (or stays) a follower in a term.
 *
 * Within the same term, the node keeps its vote. Otherwise it could vote twice (rule R-E2).
 *
 * A newer term alone doesn't restart the election timer (Raft, figure 2). Otherwise, candidates
 * that can't win would keep delaying the node that can.
 *
 * @param cause Why the node steps down, if it leads. The default is that another node has taken
 *   over.
 */
export function becomeFollower(
  state: RaftState,
  term: number,
  leaderId: NodeId | null,
  cause?: RoleCause,
): void {
  const isReplaced = term > state.term;
  if (state.role === "leader") state.roleCause = cause ?? noteReplaced(state);
  if (isReplaced) state.setHardState(term, null);
  if (state.role === "leader" || leaderId !== null) state.resetElectionTimer();
  if (state.role === "leader") endLeadership(state, isReplaced);
  state.role = "follower";
  state.leaderId = leaderId;
  state.isLeaderFailing = false;
  state.votes.clear();
  state.preVotes.clear();
  state.transferCampaign = false;
  rejectForwardedReads(state);
}

function endLeadership(state: RaftState, isReplaced: boolean): void {
  for (const read of [...state.pendingReads, ...state.waitingReads]) {
    if (read.from === null) state.emit({ type: "readRejected", readId: read.readId });
  }
  state.pendingReads.length = 0;
  state.waitingReads.length = 0;
  state.progress.clear();
  state.commitWaits = [];
  state.failing = undefined;
  const { transfer } = state;
  if (transfer === null) return;
  state.transfer = null;
  const hasWorked = transfer.asked && isReplaced;
  if (hasWorked) state.emit({ type: "transferred", id: transfer.id });
  else endTransfer(state, transfer, "leadership-lost");
}

/** Answers a transfer that hasn't succeeded. A target that was asked to campaign may still win. */
export function endTransfer(
  state: RaftState,
  { id, asked }: { readonly id: number; readonly asked: boolean },
  reason: "superseded" | "transfer-aborted" | "leadership-lost",
): void {
  state.emit({ type: "rejected", id, reason: asked ? "transfer-unconfirmed" : reason });
}

/**
 * Rejects the reads that this node has sent to its leader. An answer from the leader of an earlier
 * term means nothing (rule R-Q3).
 */
export function rejectForwardedReads(state: RaftState): void {
  for (const readId of state.forwardedReads.keys()) state.emit({ type: "readRejected", readId });
  state.forwardedReads.clear();
}
