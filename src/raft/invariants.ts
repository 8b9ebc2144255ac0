/**
 * Invariants that are checked after every step, in production too. Each check is O(1) or
 * O(members).
 *
 * If an invariant is broken, the node stops, because its state can't be trusted (LogCabin does the
 * same). The checks include the invariants I5, I8 and I9 of docs/internals/simulator.md. The
 * simulator also checks I8 across restarts.
 */
import { assert } from "../common/assert.ts";
import type { NodeId } from "./message.ts";
import type { RaftState, Role } from "./state.ts";

/** The state before a step, to compare with the state after it. */
export interface Watermark {
  readonly term: number;
  readonly vote: NodeId | null;
  readonly role: Role;
  readonly commitIndex: number;
  readonly lastIndex: number;
}

export function watermarkOf(state: RaftState): Watermark {
  const { term, vote, role, commitIndex } = state;
  return { term, vote, role, commitIndex, lastIndex: state.log.lastIndex };
}

/** Checks the invariants of a single state. @throws InvariantError */
export function checkState(state: RaftState): void {
  const { log } = state;
  assert(log.snapshotIndex <= state.appliedIndex, "snapshotIndex <= appliedIndex");
  assert(state.appliedIndex <= state.commitIndex, "appliedIndex <= commitIndex");
  assert(state.commitIndex <= log.lastIndex, "commitIndex <= lastIndex");
  assert(state.durableIndex <= log.lastIndex, "durableIndex <= lastIndex");
  assert(log.lastTerm <= state.term, "the last entry's term <= the current term");
  assert(state.configurationIndex <= log.lastIndex, "the configuration in force is in the log");
  if (state.role === "leader") {
    assert(state.vote === state.id, "a leader voted for itself");
    assert(state.leaderId === state.id, "a leader's leaderId is its own id");
  } else {
    assert(state.progress.size === 0, "only a leader has the progress of followers");
    assert(state.leaderId !== state.id, "only a leader has its own id as leaderId");
  }
  for (const progress of state.progress.values()) {
    assert(progress.matchIndex < progress.nextIndex, "matchIndex < nextIndex");
    assert(progress.matchIndex <= log.lastIndex, "matchIndex <= lastIndex");
  }
}

/** Checks that a step did nothing forbidden. @throws InvariantError */
export function checkTransition(before: Watermark, state: RaftState): void {
  assert(state.term >= before.term, "the term never falls");
  if (state.term === before.term && before.vote !== null) {
    assert(state.vote === before.vote, "a vote is not changed within its term");
  }
  assert(state.commitIndex >= before.commitIndex, "commitIndex never falls");
  if (before.role === "leader" && state.role === "leader") {
    assert(state.term === before.term, "a leader leads one term");
    assert(state.log.lastIndex >= before.lastIndex, "a leader's log only grows");
  }
}
