/**
 * Who leads, as far as this node knows, and what to tell a client when there is no leader.
 *
 * A hint may be outdated. In that case, the node named in the hint answers with a newer hint.
 */
import { ProglogError } from "../common/errors.ts";
import type { LeaderHint } from "../common/errors.ts";
import { refusalError } from "../replica/refusals.ts";
import type { Replica } from "../replica/replica.ts";

/** The leader's addresses; undefined if there is no leader, or if they aren't known. */
export function leaderHint(replica: Replica): LeaderHint | undefined {
  const { leaderId, configuration } = replica.status();
  const members = [...configuration.voters, ...configuration.learners];
  if (leaderId === null) return undefined;
  // A node that is far behind may not have the configuration that lists its leader.
  const member = members.find(({ id }) => id === leaderId) ?? replica.addresses.heard(leaderId);
  if (member === undefined) return undefined;
  const { id, name, rpcAddr, httpAddr } = replica.addresses.current(member);
  return { id, name, rpcAddr, httpAddr };
}

/** Calls back with each leader that this node stops following, for as long as the replica runs. */
export function onLeaderLost(replica: Replica, listener: (former: LeaderHint) => void): void {
  let known = leaderHint(replica);
  replica.onChange(() => {
    const former = known;
    known = leaderHint(replica);
    if (former !== undefined && former.id !== known?.id) listener(former);
  });
}

/**
 * The error if there is no leader to ask, because of an election or because there is no quorum. A
 * node without a cluster also counts as having no quorum.
 */
export function noLeaderError(replica: Replica): ProglogError {
  if (replica.contact().hasQuorum) {
    const detail = "There is no leader at the moment: an election is under way. Retry.";
    return new ProglogError("no-leader", detail, { retryAfterMs: 1000 });
  }
  const { id: own, configuration } = replica.status();
  const missing = configuration.voters.filter(({ id }) => id !== own && !replica.isHeard(id));
  const detail =
    configuration.voters.length === 0
      ? "This node doesn't belong to a cluster yet. Ask a member, or retry when it has joined."
      : `Too few voters can be reached to elect a leader.${missingText(missing)} Records that ` +
        "this node has can be read. Retry later.";
  return new ProglogError("no-quorum", detail, { retryAfterMs: 1000 });
}

/** A sentence that names the voters that don't answer, after a space. Empty if there are none. */
export function missingText(voters: readonly Pick<LeaderHint, "name" | "rpcAddr">[]): string {
  const listed = voters.map(({ name, rpcAddr }) => `${name} at ${rpcAddr}`).join(", ");
  return voters.length === 0 ? "" : ` Missing: ${listed}.`;
}

/**
 * Confirms that this node still leads, because a leader may have been replaced without knowing it.
 * Call this before granting or refusing a change without proposing an entry. Afterwards, the node's
 * state has everything that was acknowledged before the call.
 *
 * @param confirming The confirmation of a linearizable read, which the caller has started.
 * @throws ProglogError `unavailable`, `no-leader`. The requested change wasn't made.
 */
export async function confirmLead(replica: Replica, confirming: Promise<void>): Promise<void> {
  const { term } = replica;
  await confirming.catch(notApplied);
  if (replica.formats.isPending) await replica.formats.ensure();
  // If this node was elected again meanwhile, another leader may have made later changes.
  if (!replica.isLeader || replica.term !== term) throw refusalError("not-leader");
}

/** Turns a read that couldn't be confirmed into the error of a change that wasn't made. */
export function notApplied(cause: unknown): never {
  if (!(cause instanceof ProglogError) || cause.code !== "cannot-confirm") throw cause;
  throw new ProglogError("unavailable", cause.message, { cause });
}

/**
 * Calls `settle` once a proposal with this result can no longer take effect in this term. If the
 * outcome is known, that is immediately. Otherwise, it's when the Raft log's current last entry is
 * applied, or the term ends.
 */
export function whenSettled(replica: Replica, result: unknown, settle: () => void): void {
  if (!(result instanceof ProglogError) || result.outcome !== "unknown") {
    settle();
    return;
  }
  const { lastIndex, term } = replica.status();
  const stop = replica.onApplied(() => {
    if (replica.appliedIndex < lastIndex && replica.term === term) return;
    stop();
    settle();
  });
}

/**
 * Returns a change's result, and calls `free` once the change is settled (see `whenSettled`). Until
 * then, the caller counts the change against a limit.
 */
export async function holdingPermit<T>(
  replica: Replica,
  change: Promise<T>,
  free: () => void,
): Promise<T> {
  whenSettled(replica, await change.catch((error: unknown) => error), free);
  return change;
}

export function notLeaderError(leader: LeaderHint): ProglogError {
  const where = `${leader.name} at ${leader.rpcAddr} (HTTP ${leader.httpAddr})`;
  return new ProglogError("not-leader", `Another node is the leader: ${where}.`, {
    fields: { leader },
  });
}

/** Kafka's leader epoch. Unlike the Raft term, it keeps increasing across a restore. */
export function leaderEpochOf({ state, term }: Replica): number {
  return (state.restored?.leaderEpoch ?? 0) + term;
}
