/**
 * Leadership transfer (thesis §3.10). The leader stops accepting proposals, sends the target all
 * entries that it lacks, and asks it to campaign at once. If the target hasn't taken over within an
 * election timeout, the leader accepts proposals again.
 */
import { isFull } from "./disk-space.ts";
import { isFitPeer } from "./fitness.ts";
import type { NodeId } from "./message.ts";
import { maybeAppend } from "./replication.ts";
import { endTransfer } from "./roles.ts";
import { isIn } from "./state.ts";
import type { RaftState } from "./state.ts";

/** Leader: starts a transfer. A newer request replaces an older one. */
export function handleTransfer(state: RaftState, id: number, wanted: NodeId | undefined): void {
  if (state.role !== "leader") {
    state.emit({ type: "rejected", id, reason: "not-leader" });
    return;
  }
  const target = wanted ?? furthestVoter(state);
  if (target === undefined) {
    state.emit({ type: "rejected", id, reason: "no-other-voter" });
    return;
  }
  if (target === state.id) {
    state.emit({ type: "rejected", id, reason: "is-leader" });
    return;
  }
  if (!isIn(state.configuration.voters, target)) {
    const isLearner = isIn(state.configuration.learners, target);
    state.emit({ type: "rejected", id, reason: isLearner ? "not-voter" : "unknown-member" });
    return;
  }
  if (state.transfer !== null) {
    endTransfer(state, state.transfer, "superseded");
  }
  // A repeated request for the same target only changes who gets the answer. The time limit still
  // counts from the first request (rule R-T2).
  const same = state.transfer?.target === target ? state.transfer : undefined;
  const startTick = same?.startTick ?? state.tickCount;
  state.transfer = { id, target, startTick, asked: same?.asked ?? false };
  maybeAppend(state, target);
  maybeFinishTransfer(state);
}

/**
 * Picks the best successor: the other voter with the longest log. Health comes before length, so
 * fit voters are preferred, then unfit ones, then those with a full disk, then silent ones. A voter
 * that has lost entries comes last, because it can't win.
 */
export function furthestVoter(state: RaftState): NodeId | undefined {
  const { electionTicks } = state.options;
  let best: NodeId | undefined;
  let bestRank = -1;
  for (const { id } of state.configuration.voters) {
    const progress = state.progress.get(id);
    if (id === state.id || progress === undefined) continue;
    const isHeard = state.tickCount - progress.heardTick <= electionTicks;
    const merits = [isHeard, isHeard && !isFull(state, id), isFitPeer(state, id)].filter(Boolean);
    const reach = progress.matchIndex + merits.length * (state.log.lastIndex + 1);
    const rank = progress.hasForgotten(electionTicks, state.tickCount) ? 0 : reach + 1;
    if (rank <= bestRank) continue;
    best = id;
    bestRank = rank;
  }
  return best;
}

/** Asks the target to campaign once it holds the whole log. */
export function maybeFinishTransfer(state: RaftState): void {
  const { transfer } = state;
  if (transfer === null || transfer.asked || state.role !== "leader") return;
  const progress = state.progress.get(transfer.target);
  if (progress?.matchIndex !== state.log.lastIndex) return;
  transfer.asked = true;
  sendTimeoutNow(state, transfer.target);
}

export function sendTimeoutNow(state: RaftState, to: NodeId): void {
  state.send({ type: "timeoutNow", from: state.id, to, term: state.term });
}

/** Gives up a transfer after an election timeout, or if the target isn't a voter any more. */
export function tickTransfer(state: RaftState): void {
  const { transfer } = state;
  if (transfer === null) return;
  const isLate = state.tickCount - transfer.startTick >= state.options.electionTicks;
  if (!isLate && isIn(state.configuration.voters, transfer.target)) return;
  state.transfer = null;
  endTransfer(state, transfer, "transfer-aborted");
}
