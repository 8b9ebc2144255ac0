/**
 * Membership changes, one voter at a time (thesis §4).
 *
 * A configuration is in force as soon as it is in the log. If it is truncated from the log, the
 * previous configuration is in force again. A change is refused while an earlier change is
 * uncommitted. It is also refused until the leader has committed an entry of its own term.
 * Otherwise, two configurations could both commit with majorities that have no node in common (the
 * erratum to thesis §4.1).
 *
 * Invariant: two consecutive configurations differ in at most one voter.
 */
import { assert, assertNever } from "../common/assert.ts";
import { hasCommittedInTerm } from "./commit.ts";
import type { ConfigurationChange, Refusal } from "./effects.ts";
import type { Configuration, Member, NodeId } from "./message.ts";
import { hasQuorum } from "./quorum.ts";
import { maybeConfirmRound } from "./read-index.ts";
import { broadcastAppend, followConfiguration } from "./replication.ts";
import { becomeFollower } from "./roles.ts";
import { isIn } from "./state.ts";
import type { RaftState } from "./state.ts";
import { furthestVoter, sendTimeoutNow } from "./transfer.ts";

/** Leader: appends the changed configuration, or says why it can't. */
export function handleChange(state: RaftState, id: number, change: ConfigurationChange): void {
  const next = checkChange(state, change);
  if (typeof next === "string") {
    state.emit({ type: "rejected", id, reason: next });
    return;
  }
  const index = state.log.lastIndex + 1;
  const { term } = state;
  state.appendEntries([
    { index, term, kind: "configuration", configuration: next, data: Buffer.alloc(0) },
  ]);
  state.emit({ type: "accepted", id, index, term });
  followConfiguration(state);
  broadcastAppend(state);
  // The new configuration may have a smaller quorum, which may already have answered the heartbeats
  // that pending reads wait for (read-index.ts). Check that now instead of at the next response: if
  // the leader is the only voter left, there may never be another response.
  maybeConfirmRound(state);
}

function checkChange(state: RaftState, change: ConfigurationChange): Configuration | Refusal {
  if (state.role !== "leader") return "not-leader";
  if (state.transfer !== null) return "transferring";
  if (!hasCommittedInTerm(state)) return "no-commit-in-term";
  if (state.configurationIndex > state.commitIndex) return "change-pending";
  const next = changed(state, state.configuration, change);
  if (typeof next === "string") return next;
  if (next.voters.length === 0) return "no-voter-left";
  const isLive = (id: NodeId): boolean => id === state.id || canStore(state, id);
  if (!hasQuorum(next.voters, isLive)) return "no-live-quorum";
  return next;
}

/**
 * True if the member is responding and accepts entries. A member that has lost entries rejects
 * appends, and one that needs a snapshot may lack the disk space for it. A member in the `probe`
 * state doesn't count, because it may turn out to have either problem.
 */
function canStore(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress?.state !== "replicate") return false;
  return state.isHeard(id) && !progress.hasForgotten(state.options.electionTicks, state.tickCount);
}

/** The configuration after the change, or the reason why the change makes no sense. */
function changed(
  state: RaftState,
  { voters, learners }: Configuration,
  change: ConfigurationChange,
): Configuration | Refusal {
  switch (change.type) {
    case "addLearner": {
      if (isIn([...voters, ...learners], change.member.id)) return "already-member";
      if (isAddressTaken(state, [...voters, ...learners], change.member)) return "address-taken";
      const { name, rpcAddr } = change.member;
      // If a learner has the name and address of the new member, both are the same node, which has
      // lost its disk. So the new member replaces that learner. Otherwise, a node that loses its
      // disk at every start would leave a learner behind each time.
      const former = learners.filter((old) => old.rpcAddr === rpcAddr && old.name === name);
      const others = learners.filter((old) => !former.includes(old));
      // A learner that an operator demoted is a standby: it isn't promoted automatically. It stays
      // a standby even if it lost its disk.
      const isStandby = former.some((old) => old.isStandby === true);
      return { voters, learners: [...others, withStandby(change.member, isStandby)] };
    }
    case "promote": {
      const member = learners.find((learner) => learner.id === change.id);
      if (member === undefined) return isIn(voters, change.id) ? "already-voter" : "unknown-member";
      if (isLagging(state, change.id)) return "lagging";
      const voter = withStandby(member, false);
      return { voters: [...voters, voter], learners: without(learners, change.id) };
    }
    case "demote": {
      const { id, isStandby } = change;
      const member = [...voters, ...learners].find((known) => known.id === id);
      if (member === undefined) return "unknown-member";
      // A learner can't be demoted, but it can be made a standby.
      const isDone = isIn(learners, id) && (!isStandby || member.isStandby === true);
      if (isDone) return "not-voter";
      const learner = withStandby(member, isStandby);
      return { voters: without(voters, id), learners: [...without(learners, id), learner] };
    }
    case "remove": {
      if (!isIn([...voters, ...learners], change.id)) return "unknown-member";
      return { voters: without(voters, change.id), learners: without(learners, change.id) };
    }
    case "update": {
      const { member } = change;
      if (!isIn([...voters, ...learners], member.id)) return "unknown-member";
      // Unlike `addLearner`, an update may use an address that is listed for another member. Listed
      // addresses can be outdated: that member has moved, and will report its new address. If the
      // update were refused, two nodes that swap addresses would wait for each other.
      const update = (old: Member): Member =>
        old.id === member.id ? withStandby(member, old.isStandby === true) : old;
      return { voters: voters.map(update), learners: learners.map(update) };
    }
    default:
      return assertNever(change, "the configuration change");
  }
}

/**
 * True if a live member already has the address of a new member. Only one of the two could be
 * reached there (rule R-M7). A silent member doesn't count: the new member may be its replacement.
 */
function isAddressTaken(state: RaftState, members: readonly Member[], member: Member): boolean {
  return members.some(({ id, rpcAddr }) => {
    if (id === member.id || rpcAddr !== member.rpcAddr) return false;
    return id === state.id || state.isHeard(id);
  });
}

function withStandby({ id, name, rpcAddr, httpAddr }: Member, isStandby: boolean): Member {
  const member = { id, name, rpcAddr, httpAddr };
  return isStandby ? { ...member, isStandby } : member;
}

function without(members: readonly Member[], id: NodeId): Member[] {
  return members.filter((member) => member.id !== id);
}

/** True if the learner hasn't caught up or is silent (thesis §4.2.1). */
export function isLagging(state: RaftState, id: NodeId): boolean {
  const progress = state.progress.get(id);
  if (progress === undefined || !canStore(state, id)) return true;
  const { electionTicks, promotionLagMax } = state.options;
  if (progress.keepsUp(electionTicks, state.tickCount)) return false;
  return progress.matchIndex + promotionLagMax < state.log.lastIndex;
}

/** A leader steps down once its own removal or demotion is committed (thesis §4.2.2). */
export function maybeStepDown(state: RaftState): void {
  if (state.role !== "leader" || state.isVoter) return;
  if (state.configurationIndex > state.commitIndex) return;
  const successor = furthestVoter(state);
  assert(successor !== undefined, "a configuration has a voter");
  sendTimeoutNow(state, successor);
  becomeFollower(state, state.term, null, "removed");
}
