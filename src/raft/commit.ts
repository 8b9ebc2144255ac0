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
import { assert, present } from "../common/assert.js";
import { quorumValue } from "./quorum.js";
import type { RaftState } from "./state.js";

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
