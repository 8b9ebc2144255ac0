/**
 * Snapshots in the core (Raft §7). The leader offers a snapshot if its log no longer has the
 * entries that a follower needs.
 *
 * The snapshot's data doesn't pass through the core. The follower's host fetches the data from any
 * member, and tells the core once the data is durable. Installing a snapshot never loses a
 * committed entry. A snapshot at or below commitIndex is ignored. If the log contains the
 * snapshot's last entry, the entries after it stay. Otherwise the whole log is dropped, with its
 * configurations.
 */
import { present } from "../common/assert.ts";
import { contradictsCommitted } from "./commit.ts";
import { hearLeader } from "./fitness.ts";
import type { Configuration, NodeId, SnapshotOffer, SnapshotResponse } from "./message.ts";
import type { Progress } from "./progress.ts";
import { becomeFollower } from "./roles.ts";
import type { RaftState } from "./state.ts";

/**
 * Leader: asks a member to fetch a snapshot that reaches at least the start of this log.
 *
 * @param indexMin The snapshot must also reach this index, which is applied and in the log.
 */
export function offerSnapshot(
  state: RaftState,
  to: NodeId,
  progress: Progress,
  indexMin = 0,
): void {
  const index = Math.max(state.log.snapshotIndex, indexMin);
  progress.becomeSnapshot(index, state.tickCount);
  state.send({
    type: "snapshotOffer",
    from: state.id,
    to,
    term: state.term,
    index,
    snapshotTerm: present(state.log.termAt(index), "the term of an offered index is known"),
    round: state.readRound,
  });
}

/**
 * Follower: fetches the offered snapshot, unless this node has already committed up to the
 * snapshot's index.
 */
export function handleSnapshotOffer(state: RaftState, offer: SnapshotOffer): void {
  if (state.role !== "follower" || state.leaderId !== offer.from) {
    becomeFollower(state, offer.term, offer.from);
  }
  hearLeader(state);
  if (contradictsCommitted(state, { index: offer.index, term: offer.snapshotTerm }, offer.index))
    return;
  if (offer.index <= state.commitIndex) {
    respond(state, offer.from, state.commitIndex, offer.round);
    return;
  }
  if (state.fetchingSnapshot >= offer.index) return;
  state.fetchingSnapshot = offer.index;
  state.emit({ type: "fetchSnapshot", from: offer.from, index: offer.index });
}

function respond(state: RaftState, to: NodeId, index: number, round: number): void {
  const { id: from, term } = state;
  state.send(
    { type: "snapshotResponse", from, to, term, rejected: false, index, round },
    Math.max(state.hardStateToken, state.tokenFor(index)),
  );
}

/** Follower: installs a snapshot that is durable on this node. */
export function handleSnapshotFetched(
  state: RaftState,
  snapshot: {
    readonly index: number;
    readonly term: number;
    readonly configuration: Configuration;
  },
): void {
  state.fetchingSnapshot = 0;
  if (snapshot.index <= state.commitIndex) return;
  // The snapshot may come from a member that is already in a newer term.
  if (snapshot.term > state.term) becomeFollower(state, snapshot.term, null);
  // This node asked for the snapshot as a follower, and may have campaigned since. If its log lacks
  // the snapshot's last entry, the log is replaced, and the voters with it. The votes that it got
  // for its old log must not count among the new voters. If it already leads, then a leader of a
  // newer term has committed that entry (rule R-S12).
  const replacesLog = state.log.termAt(snapshot.index) !== snapshot.term;
  if (state.role !== "follower" && replacesLog) becomeFollower(state, state.term, null);
  state.installSnapshot(snapshot.index, snapshot.term, snapshot.configuration);
  if (state.leaderId === null || state.leaderId === state.id) return;
  const { id: from, term, leaderId: to, commitIndex: index } = state;
  state.send(
    { type: "snapshotResponse", from, to, term, rejected: false, index, round: 0 },
    state.stepToken,
  );
}

/** Leader: the member holds everything up to the index, and appends continue from there. */
export function handleSnapshotResponse(state: RaftState, response: SnapshotResponse): void {
  const progress = state.progress.get(response.from);
  if (state.role !== "leader" || progress === undefined) return;
  progress.answered(state.tickCount);
  progress.round = Math.max(progress.round, response.round);
  if (response.rejected || response.index > state.log.lastIndex) return;
  progress.acknowledge(response.index, state.tickCount);
  if (progress.state === "snapshot") progress.becomeProbe(progress.matchIndex + 1);
}
