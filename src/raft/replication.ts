/**
 * Replication (Raft §5.3): the leader's appends and heartbeats, and the follower's answers.
 *
 * A follower truncates its log only at the first entry whose term conflicts. So a late, duplicate
 * or shorter append never removes entries that a newer append added. An answer is sent only once
 * everything that it acknowledges is durable.
 */
import { assert, present } from "../common/assert.ts";
import { commitTo, contradictsCommitted } from "./commit.ts";
import { hearLeader, isFailing } from "./fitness.ts";
import type { AppendEntriesRequest, AppendEntriesResponse, Entry, NodeId } from "./message.ts";
import { Progress } from "./progress.ts";
import { becomeFollower } from "./roles.ts";
import { offerSnapshot } from "./snapshot.ts";
import type { RaftState } from "./state.ts";

/**
 * Keeps a `Progress` for each other member of the configuration. For a new member, the leader
 * starts to probe at the end of its own log.
 */
export function followConfiguration(state: RaftState): void {
  const { voters, learners } = state.configuration;
  const members = new Set([...voters, ...learners].map((member) => member.id));
  for (const id of state.progress.keys()) if (!members.has(id)) state.progress.delete(id);
  for (const id of members) {
    if (id === state.id || state.progress.has(id)) continue;
    const { inflight } = state.options;
    state.progress.set(id, new Progress(state.log.lastIndex + 1, state.tickCount, inflight));
  }
}

/** Sends every member the entries that it lacks. */
export function broadcastAppend(state: RaftState): void {
  for (const id of state.progress.keys()) maybeAppend(state, id);
}

/** Leader: appends an entry that changes nothing. @returns Its index. */
export function appendNoop(state: RaftState): number {
  const index = state.log.lastIndex + 1;
  state.appendEntries([{ index, term: state.term, kind: "noop", data: Buffer.alloc(0) }]);
  broadcastAppend(state);
  return index;
}

/**
 * Sends as many appends as the member's limits allow. In the state `probe`, the limit is one
 * append, which is sent even if it has no entries. A repeated probe never carries entries.
 */
export function maybeAppend(state: RaftState, to: NodeId): void {
  const progress = present(state.progress.get(to), "a member has a progress");
  while (!progress.isPaused) {
    const prevIndex = progress.nextIndex - 1;
    const prevTerm = state.log.termAt(prevIndex);
    if (prevTerm === undefined) {
      offerSnapshot(state, to, progress);
      return;
    }
    if (progress.state === "probe" && progress.hasProbed) {
      sendAppend(state, to, progress, { prevIndex, prevTerm, entries: [], followsEntries: true });
      progress.probeSent = true;
      return;
    }
    const entries = state.log.entriesFrom(progress.nextIndex, state.options.appendBytesMax);
    if (entries === undefined) {
      progress.loading = true;
      const { appendBytesMax } = state.options;
      state.emit({ type: "load", peer: to, from: progress.nextIndex, bytesMax: appendBytesMax });
      return;
    }
    if (entries.length === 0 && progress.state !== "probe") return;
    sendAppend(state, to, progress, { prevIndex, prevTerm, entries });
    if (entries.length === 0) progress.probeSent = true;
  }
}

function sendAppend(
  state: RaftState,
  to: NodeId,
  progress: Progress,
  part: Pick<AppendEntriesRequest, "prevIndex" | "prevTerm" | "entries" | "followsEntries">,
): void {
  const last = part.entries.at(-1);
  // An append that is queued behind others may arrive late, so it doesn't count as a heartbeat.
  const mayWait = part.followsEntries ?? (last !== undefined && progress.inflightCount > 0);
  if (!mayWait) progress.sentTick = state.tickCount;
  if (last !== undefined) {
    let bytes = 0;
    for (const entry of part.entries) bytes += entry.data.length;
    progress.sent(last.index, bytes, state.tickCount);
  }
  progress.sentCommit = state.commitIndex;
  const { id: from, term, commitIndex, readRound: round } = state;
  const request = { type: "appendRequest", from, to, term, commitIndex, round, ...part } as const;
  state.send(isFailing(state) ? { ...request, isFailing: true } : request);
}

/** Sends entries that the host has read back for a slow peer. */
export function handleLoaded(state: RaftState, peer: NodeId, entries: readonly Entry[]): void {
  const progress = state.progress.get(peer);
  if (state.role !== "leader" || progress?.loading !== true) return;
  progress.loading = false;
  const prevIndex = progress.nextIndex - 1;
  const prevTerm = state.log.termAt(prevIndex);
  const isCurrent =
    prevTerm !== undefined &&
    entries[0]?.index === progress.nextIndex &&
    entries.every((entry) => state.log.termAt(entry.index) === entry.term);
  // If the entries couldn't be read or aren't needed any more, the leader tries again when the
  // member answers the next heartbeat, or when there is something to append.
  if (!isCurrent) return;
  sendAppend(state, peer, progress, { prevIndex, prevTerm, entries: [...entries] });
  maybeAppend(state, peer);
}

/**
 * The entries that the peer needs are damaged on this node's disk. The peer gets a snapshot
 * instead.
 */
export function handleLoadFailed(state: RaftState, peer: NodeId): void {
  const progress = state.progress.get(peer);
  if (state.role !== "leader" || progress?.loading !== true) return;
  progress.loading = false;
  if (state.appliedIndex < progress.nextIndex) return;
  offerSnapshot(state, peer, progress, state.appliedIndex);
}

/**
 * Sends a heartbeat: an append without entries, at the follower's matchIndex. The follower holds
 * that entry, so it accepts the heartbeat and commits nothing beyond the entry (rules R-R6, R-C3).
 */
function sendHeartbeat(state: RaftState, to: NodeId): void {
  const progress = present(state.progress.get(to), "a member has a progress");
  const known = state.log.termAt(progress.matchIndex);
  const part =
    known === undefined
      ? { prevIndex: 0, prevTerm: 0, entries: [] }
      : { prevIndex: progress.matchIndex, prevTerm: known, entries: [] };
  sendAppend(state, to, progress, part);
}

/** Sends heartbeats to members that were sent nothing recently, and repeats snapshot offers. */
export function tickHeartbeat(state: RaftState): void {
  const { heartbeatTicks, electionTicks } = state.options;
  for (const [id, progress] of state.progress) {
    reviveStream(state, id, progress);
    if (state.tickCount - progress.sentTick < heartbeatTicks) continue;
    sendHeartbeat(state, id);
    const isOfferOld = state.tickCount - progress.offeredTick >= electionTicks;
    if (progress.state === "snapshot" && isOfferOld) {
      offerSnapshot(state, id, progress, progress.offeredIndex);
    }
  }
}

/**
 * Detects lost appends. If the appends in flight stay unanswered for an election timeout, the
 * leader sends an empty append that follows the last of them. The follower rejects it if any of
 * them was lost. Resending the entries instead would only congest a slow link further.
 *
 * Heartbeats don't reveal a loss: they are sent at matchIndex, so the follower accepts them even if
 * it lacks the entries after that index.
 */
function reviveStream(state: RaftState, id: NodeId, progress: Progress): void {
  const isWaiting = progress.state === "replicate" && progress.inflightCount > 0;
  if (!isWaiting || state.tickCount - progress.ackTick < state.options.electionTicks) return;
  progress.ackTick = state.tickCount;
  const prevIndex = progress.nextIndex - 1;
  const prevTerm = state.log.termAt(prevIndex);
  if (prevTerm === undefined) offerSnapshot(state, id, progress);
  else sendAppend(state, id, progress, { prevIndex, prevTerm, entries: [], followsEntries: true });
}

/** Starts a read round by sending every member a heartbeat at once (thesis §6.4). */
export function broadcastHeartbeat(state: RaftState): void {
  for (const id of state.progress.keys()) sendHeartbeat(state, id);
}

/** Follower: handles an append or a heartbeat from the leader of this term. */
export function handleAppendRequest(state: RaftState, request: AppendEntriesRequest): void {
  assert(request.term === state.term, "an append is handled in its own term");
  assert(state.role !== "leader", "a term has one leader");
  if (state.role !== "follower" || state.leaderId !== request.from) {
    becomeFollower(state, request.term, request.from);
  }
  state.isLeaderFailing = request.isFailing === true;
  hearLeader(state);
  if (isContradicted(state, request)) return;
  const { prevIndex, prevTerm } = request;
  // The entries that a snapshot covers can't be compared one by one (rule R-R1).
  const isCovered = prevIndex < state.log.snapshotIndex;
  if (!isCovered && state.log.termAt(prevIndex) !== prevTerm) {
    rejectAppend(state, request);
    return;
  }
  appendNew(state, request.entries);
  const verified = prevIndex + request.entries.length;
  commitTo(state, Math.min(request.commitIndex, verified, state.log.lastIndex));
  respond(state, request, { rejected: false, index: verified, conflictTerm: 0, conflictIndex: 0 });
}

function isContradicted(state: RaftState, request: AppendEntriesRequest): boolean {
  const { prevIndex: index, prevTerm: term, entries, commitIndex } = request;
  if (contradictsCommitted(state, { index, term }, commitIndex)) return true;
  return entries.some((entry) => contradictsCommitted(state, entry, commitIndex));
}

/**
 * Skips entries that the log already has, truncates the log at the first conflict, and appends the
 * rest.
 */
function appendNew(state: RaftState, entries: readonly Entry[]): void {
  let skip = 0;
  for (const entry of entries) {
    const held = state.log.termAt(entry.index);
    const isHeld = entry.index <= state.log.snapshotIndex || held === entry.term;
    if (!isHeld) {
      if (held !== undefined) state.truncateSuffix(entry.index);
      break;
    }
    skip += 1;
  }
  state.appendEntries(skip === 0 ? entries : entries.slice(skip));
}

/**
 * Refuses an append, and says where to try next, so that the leader steps back by a whole term at a
 * time, not by one entry (rule R-R5).
 */
function rejectAppend(state: RaftState, request: AppendEntriesRequest): void {
  const conflictTerm = state.log.termAt(request.prevIndex) ?? 0;
  const conflictIndex =
    conflictTerm === 0 || request.prevIndex === state.log.snapshotIndex
      ? state.log.lastIndex + 1
      : state.log.firstIndexOfTermAt(request.prevIndex);
  respond(state, request, {
    rejected: true,
    index: request.prevIndex,
    conflictTerm,
    conflictIndex,
  });
}

function respond(
  state: RaftState,
  request: AppendEntriesRequest,
  result: Pick<AppendEntriesResponse, "rejected" | "index" | "conflictTerm" | "conflictIndex">,
): void {
  const durable = result.rejected ? 0 : state.tokenFor(result.index);
  const after = Math.max(state.hardStateToken, durable);
  const { id: from, term, fitness } = state;
  const { from: to, round } = request;
  state.send({ type: "appendResponse", from, to, term, round, fitness, ...result }, after);
}

/**
 * Answers an append or offer from an older term, so that its sender learns the term and steps down.
 */
export function answerStaleLeader(state: RaftState, to: NodeId): void {
  const { id: from, term } = state;
  state.send(
    {
      type: "appendResponse",
      from,
      to,
      term,
      rejected: true,
      index: 0,
      conflictTerm: 0,
      conflictIndex: 0,
      round: 0,
      fitness: state.fitness,
    },
    state.hardStateToken,
  );
}

/** Leader: handles an answer. */
export function handleAppendResponse(state: RaftState, response: AppendEntriesResponse): void {
  const progress = state.progress.get(response.from);
  if (state.role !== "leader" || progress === undefined) return;
  progress.answered(state.tickCount);
  progress.fitness = response.fitness;
  progress.round = Math.max(progress.round, response.round);
  if (response.rejected) {
    // The member refuses an entry that it has acknowledged. Either it has lost the entry, or this
    // answer is old. If the answer is old, the member soon accepts a heartbeat, which resets
    // `forgetTick`.
    if (response.index <= progress.matchIndex) progress.forgetTick ??= state.tickCount;
    handleRejection(state, progress, response);
    maybeAppend(state, response.from);
    return;
  }
  progress.forgetTick = undefined;
  assert(
    response.index <= state.log.lastIndex,
    "a follower holds no more than its leader has sent",
  );
  const hasGrown = progress.acknowledge(response.index, state.tickCount);
  progress.noteLap(state.log.lastIndex, state.tickCount);
  progress.probeSent = false;
  const meets = progress.matchIndex >= state.log.snapshotIndex;
  const isFound = hasGrown || progress.matchIndex === progress.nextIndex - 1;
  // Resume normal replication once the leader knows where the logs match (`isFound`) and still has
  // the entries after that point (`meets`). This ends a probe, or the wait for a snapshot, even if
  // the follower installed an older snapshot than the one offered (rule R-S5).
  if (progress.state !== "replicate" && meets && isFound) progress.becomeReplicate();
  maybeAppend(state, response.from);
  maybeNotifyCommit(state, response.from, progress);
}

function handleRejection(
  state: RaftState,
  progress: Progress,
  response: AppendEntriesResponse,
): void {
  const { index: refused, conflictTerm, conflictIndex } = response;
  const isStale =
    refused <= progress.matchIndex ||
    progress.state === "snapshot" ||
    (progress.state === "probe" && refused !== progress.nextIndex - 1);
  if (isStale) return;
  if (progress.state === "replicate") progress.hasLostEntries = true;
  // If this log has entries of the conflicting term, the logs may match up to the last of them.
  // Otherwise the follower has to drop all its entries of that term.
  const lastOfTerm = state.log.lastIndexUpToTerm(conflictTerm);
  const hasTerm = conflictTerm > 0 && state.log.termAt(lastOfTerm) === conflictTerm;
  const next = hasTerm ? lastOfTerm + 1 : conflictIndex;
  progress.becomeProbe(Math.max(1, Math.min(refused, next)));
}

/**
 * Tells an idle follower about a new commit at once. A busy follower learns of the commit from the
 * next append.
 */
function maybeNotifyCommit(state: RaftState, to: NodeId, progress: Progress): void {
  if (progress.state !== "replicate" || progress.inflightCount > 0 || progress.loading) return;
  if (progress.sentCommit >= state.commitIndex) return;
  sendHeartbeat(state, to);
}

/** Tells all idle followers about a new commit. */
export function notifyCommit(state: RaftState): void {
  for (const [id, progress] of state.progress) maybeNotifyCommit(state, id, progress);
}

/**
 * Messages in flight to the peer are lost, so the leader probes again to find where the logs match.
 */
export function handleUnreachable(state: RaftState, peer: NodeId): void {
  const progress = state.progress.get(peer);
  if (state.role !== "leader" || progress === undefined) return;
  progress.hasLostEntries = true;
  if (progress.state === "replicate") progress.becomeProbe(progress.matchIndex + 1);
}
