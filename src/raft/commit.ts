/**
 * Decides how far commitIndex may move.
 *
 * A leader counts copies only for entries of its own term. Older entries are committed along with
 * them (Raft §5.4.2; figure 8 shows what could be lost otherwise). The leader counts itself only
 * for entries that are durable on its own disk (thesis §10.2.1), and not at all if it isn't a voter
 * (thesis §4.2.2).
 *
 * Invariant: commitIndex never falls. It rises only to an index that a quorum has matched, or that
 * a leader has reported as committed.
 */
import { assert, present } from "../common/assert.ts";
import { quorumValue } from "./quorum.ts";
import type { RaftState } from "./state.ts";

/**
 * Leader: commits what is durable on a quorum.
 *
 * @returns True if commitIndex rose.
 */
export function maybeCommit(state: RaftState): boolean {
  const index = quorumValue(state.configuration.voters, (id) =>
    id === state.id ? state.durableIndex : (state.progress.get(id)?.matchIndex ?? 0),
  );
  if (index <= state.commitIndex || state.log.termAt(index) !== state.term) return false;
  // uncommittedBytes counts only entries of this leader's term. Older ones may not be in memory.
  const first = Math.max(state.commitIndex + 1, state.termStartIndex);
  for (let committed = first; committed <= index; committed += 1) {
    const entry = present(state.log.entry(committed), "an uncommitted entry is in memory");
    state.uncommittedBytes -= entry.data.length;
  }
  assert(state.uncommittedBytes >= 0, "no more is committed than was proposed");
  advanceCommit(state, index);
  return true;
}

/**
 * Follower: commits up to `index`. The leader must have reported this index as committed, and this
 * log must be known to match the leader's up to there.
 */
export function commitTo(state: RaftState, index: number): void {
  if (index > state.commitIndex) advanceCommit(state, index);
}

/**
 * Follower: true if the leader's entry at this position differs from one that this node has
 * committed. The message must then be ignored. There are two causes:
 *
 * - The leader is deposed, but neither node knows that yet. This node has learned of the commit
 *   through a snapshot, which doesn't say in which term that happened (rule R-S12).
 * - Other members have lost synced entries, and elected a leader without them. Only then can that
 *   leader commit its own entry here, so this case is reported (rule R-S13).
 */
export function contradictsCommitted(
  state: RaftState,
  { index, term }: { readonly index: number; readonly term: number },
  leaderCommitIndex: number,
): boolean {
  if (index > state.commitIndex) return false;
  const { log } = state;
  // The terms of dropped entries are unknown, but terms never fall along a log.
  const agrees = index < log.snapshotIndex ? term <= log.snapshotTerm : term === log.termAt(index);
  if (!agrees && index <= leaderCommitIndex) state.emit({ type: "committedLost", index });
  return !agrees;
}

function advanceCommit(state: RaftState, index: number): void {
  assert(index <= state.log.lastIndex, "only held entries are committed");
  state.commitIndex = index;
  state.emit({ type: "apply", to: index });
  // Forgets the configurations before the last committed one. Only a truncation could bring them
  // back, and committed entries are never truncated.
  while ((state.configurations[1]?.index ?? index + 1) <= index) state.configurations.shift();
}

/**
 * True if an entry of this leader's term is committed. Reads and membership changes need such an
 * entry.
 */
export function hasCommittedInTerm(state: RaftState): boolean {
  return state.role === "leader" && state.commitIndex >= state.termStartIndex;
}
