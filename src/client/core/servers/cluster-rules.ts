/**
 * Pure functions that choose a client's cluster from the ids that its servers report (ADR-0057).
 * cluster-choice.ts collects these answers in a "vote".
 *
 * Invariants: the winner is the cluster in use, or one that a named server belongs to. It's never a
 * cluster that a recovery has replaced with one that the client has used.
 */
import { ProglogError } from "../../../common/errors.ts";
import { withoutUrlSecrets } from "../../../common/text/secret-text.ts";

/** The start of the warning about a foreign cluster at an address learned from the cluster. */
export const foreignClusterWarning = "Another cluster answers at a member's address";

/** The start of the warning about a change of cluster. */
export const movedWarning = "The client has moved to another cluster";

/** The end of the warning of a consumer that waits for its cursor. */
export const waitWarning = "Waiting until it's free.";

/** A server's answer. */
export interface Ballot {
  readonly clusterId: string;
  /** Tells the nodes of a cluster apart. */
  readonly node: string;
  readonly hasLeader?: boolean;
  /** The clusters from which this server's cluster was recovered. */
  readonly recoveredFrom?: readonly string[] | undefined;
  /** The number of the cluster's voters. Only if this server is one of them, and says so. */
  readonly voterCount?: number | undefined;
}

/** An answer, and where it came from. */
export interface CastBallot extends Ballot {
  readonly server: string;
  /** True if the program configured the address; false if it was only learned from the cluster. */
  readonly isNamed: boolean;
}

/** What a client knows before a vote. */
export interface KnownCluster {
  /** The cluster in use; null for a new client. */
  readonly id: string | null;
  /** The clusters that it never returns to. */
  readonly formerIds: readonly string[];
}

export interface Verdict {
  /** Undefined with a refusal, and if no answer counts. */
  readonly winner?: string;
  readonly refusal?: ProglogError;
  /** By how many nodes the largest cluster is ahead. */
  readonly lead: number;
  /** True if the cluster in use has no leader, and a recovery has replaced it. */
  readonly isReplaced?: boolean;
}

/** The answers of one cluster. */
interface ClusterVotes {
  readonly id: string;
  readonly nodeCount: number;
  readonly hasLeader: boolean;
  readonly recoveredFrom: readonly string[];
  /** Its id and its servers, for error messages. */
  readonly text: string;
}

/** Counts a vote. The caller decides how long it stays with a cluster that `isReplaced`. */
export function verdictOf(
  ballots: readonly CastBallot[],
  { id, formerIds }: KnownCluster,
): Verdict {
  const all = groupByCluster(
    ballots.filter(
      ({ clusterId, isNamed }) => clusterId === id || (isNamed && !formerIds.includes(clusterId)),
    ),
  );
  const successorsOf = (cluster: ClusterVotes): ClusterVotes[] =>
    all.filter(({ recoveredFrom }) => recoveredFrom.includes(cluster.id));
  const own = all.find((cluster) => cluster.id === id);
  const candidates = all.filter((cluster) => {
    if (own?.recoveredFrom.includes(cluster.id) === true) return false;
    return cluster.hasLeader || successorsOf(cluster).length === 0;
  });
  const [first, second] = candidates;
  if (first === undefined) return { lead: 0 };
  const lead = first.nodeCount - (second?.nodeCount ?? 0);
  if (own?.hasLeader === true && successorsOf(own).length > 0) return { winner: own.id, lead };
  if (first === own && lead > 0) return { winner: own.id, lead };
  const isReplaced = own !== undefined && !candidates.includes(own);
  for (const former of candidates) {
    // A successor without a leader counts too. It may be electing one, or its node has just joined.
    const [successor] = successorsOf(former);
    if (successor !== undefined)
      return { refusal: splitBrainError({ former, successor }), lead, isReplaced };
  }
  return {
    ...(lead > 0 ? { winner: first.id } : { refusal: tieError(candidates) }),
    lead,
    isReplaced,
  };
}

/**
 * True if more requests are pending than the answering voters have peers. The rest go to other
 * servers, such as standbys, and a recovery may have made a new cluster of those.
 */
export function mayHideRecovery(ballots: readonly Ballot[], pendingCount: number): boolean {
  const voters = ballots.filter(({ voterCount }) => voterCount !== undefined);
  if (voters.length === 0) return false;
  const voterCount = Math.max(...voters.map((ballot) => ballot.voterCount ?? 0));
  return pendingCount > voterCount - new Set(voters.map(({ node }) => node)).size;
}

/** Keeps a new client from a replaced cluster while the successor that it has seen is silent. */
export function unlessReplaced(verdict: Verdict, successor: CastBallot | undefined): Verdict {
  const { winner, refusal } = verdict;
  if (successor === undefined || refusal !== undefined) return verdict;
  if (winner !== undefined && successor.recoveredFrom?.includes(winner) !== true) return verdict;
  const what = `Cluster ${successor.clusterId} at ${withoutUrlSecrets(successor.server)}`;
  const detail =
    `${what} was recovered from ${winner === undefined ? "another one" : `cluster ${winner}`}, ` +
    "but doesn't answer now. If you have abandoned that recovery, restart this program.";
  return { refusal: new ProglogError("unavailable", detail), lead: 0 };
}

/** Groups the answers by cluster, the one with the most nodes first. */
function groupByCluster(ballots: readonly CastBallot[]): ClusterVotes[] {
  const candidates = [...new Set(ballots.map(({ clusterId }) => clusterId))].map((id) => {
    const own = ballots.filter(({ clusterId }) => clusterId === id);
    const servers = new Set(own.map(({ server }) => withoutUrlSecrets(server)));
    return {
      id,
      nodeCount: new Set(own.map(({ node }) => node)).size,
      hasLeader: own.some(({ hasLeader }) => hasLeader === true),
      recoveredFrom: own.flatMap(({ recoveredFrom = [] }) => recoveredFrom),
      text: `${id} at ${[...servers].join(", ")}`,
    };
  });
  return candidates.sort((a, b) => b.nodeCount - a.nodeCount);
}

function tieError(candidates: readonly ClusterVotes[]): ProglogError {
  const what = "The servers belong to different clusters, and none has a majority";
  const clusters = candidates.map(({ text }) => text).join("; ");
  return new ProglogError("unavailable", `${what}: ${clusters}. Stop the nodes of the wrong one.`);
}

function splitBrainError({
  former,
  successor,
}: Record<"former" | "successor", ClusterVotes>): ProglogError {
  const what = `Cluster ${successor.text} was recovered from cluster ${former.text}`;
  const why = successor.hasLeader ? "but both have a leader" : "which still has a leader";
  const detail = `${what}, ${why}. Stop the nodes of the wrong one.`;
  return new ProglogError("unavailable", detail);
}
