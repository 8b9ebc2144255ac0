/**
 * The rules that turn the answers of a vote into a cluster (ADR-0057, ADR-0073). They are pure.
 *
 * Invariants: the winner is the cluster in use, or one that a named server belongs to. It's never a
 * cluster that a recovery has replaced with one that the client has used.
 */
import { ProglogError } from "../../common/errors.js";
import { withoutUrlSecrets } from "../../common/text/secret-text.js";

/** The start of the warning about an address that a client was told. */
export const foreignClusterWarning = "Another cluster answers at a member's address";

/** The start of the warning about a change of cluster. */
export const movedWarning = "The client has moved to another cluster";

/** A server's answer. */
export interface Ballot {
  readonly clusterId: string;
  /** Tells the nodes of a cluster apart. */
  readonly node: string;
  readonly hasLeader?: boolean;
  /** The clusters that its own was recovered from. */
  readonly recoveredFrom?: readonly string[] | undefined;
}

/** An answer, and where it came from. */
export interface CastBallot extends Ballot {
  readonly server: string;
  /** False for an address that only the cluster has told. */
  readonly isNamed: boolean;
}

/** What a client brings into a vote. */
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
  /** Its id and its servers, for people. */
  readonly text: string;
}

/** Counts a vote. The caller decides how long it stays with a cluster that `isReplaced`. */
export function verdictOf(
  ballots: readonly CastBallot[],
  { id, formerIds }: KnownCluster,
): Verdict {
  const all = partiesOf(
    ballots.filter(
      ({ clusterId, isNamed }) => clusterId === id || (isNamed && !formerIds.includes(clusterId)),
    ),
  );
  const heirsOf = (party: ClusterVotes): ClusterVotes[] =>
    all.filter(({ recoveredFrom }) => recoveredFrom.includes(party.id));
  const own = all.find((party) => party.id === id);
  const parties = all.filter((party) => {
    if (own?.recoveredFrom.includes(party.id) === true) return false;
    return party.hasLeader || heirsOf(party).length === 0;
  });
  const [first, second] = parties;
  if (first === undefined) return { lead: 0 };
  const lead = first.nodeCount - (second?.nodeCount ?? 0);
  if (own?.hasLeader === true && heirsOf(own).length > 0) return { winner: own.id, lead };
  if (first === own && lead > 0) return { winner: own.id, lead };
  const isReplaced = own !== undefined && !parties.includes(own);
  for (const former of parties) {
    const heir = heirsOf(former).find(({ hasLeader }) => hasLeader);
    if (heir !== undefined) return { refusal: twoLeadersError({ former, heir }), lead, isReplaced };
  }
  return {
    ...(lead > 0 ? { winner: first.id } : { refusal: tieError(parties) }),
    lead,
    isReplaced,
  };
}

/** The cluster with the most nodes comes first. */
function partiesOf(ballots: readonly CastBallot[]): ClusterVotes[] {
  const parties = [...new Set(ballots.map(({ clusterId }) => clusterId))].map((id) => {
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
  return parties.sort((a, b) => b.nodeCount - a.nodeCount);
}

function tieError(parties: readonly ClusterVotes[]): ProglogError {
  const what = "The servers belong to different clusters, and none has a majority";
  const clusters = parties.map(({ text }) => text).join("; ");
  return new ProglogError("unavailable", `${what}: ${clusters}. Stop the nodes of the wrong one.`);
}

function twoLeadersError({ former, heir }: Record<"former" | "heir", ClusterVotes>): ProglogError {
  const what = `Cluster ${heir.text} was recovered from cluster ${former.text}`;
  const detail = `${what}, but both have a leader. Stop the nodes of the wrong one.`;
  return new ProglogError("unavailable", detail);
}
