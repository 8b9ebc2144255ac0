/**
 * Keeps a change of a log or a cursor from being relayed twice. Nodes that disagree about the
 * leader could otherwise pass it around, and it could be applied long after its caller gave up.
 */
import type { ClusterService } from "./api.js";
import { notLeaderError } from "./leader.js";

/**
 * Checks a change that another node or a gateway has relayed. Call the service in the same turn.
 *
 * @throws ProglogError `not-leader` if the service would relay the change again.
 */
export function refuseSecondRelay(cluster: Pick<ClusterService, "localStatus">): void {
  const { leader, node } = cluster.localStatus();
  if (leader !== null && leader.id !== node.id) throw notLeaderError(leader);
}
