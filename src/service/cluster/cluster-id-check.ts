/**
 * Makes sure that a call reaches the cluster that it is meant for.
 *
 * An address may have been reused by a node of another cluster. That node would accept and
 * acknowledge writes that aren't meant for it. So nodes, gateways and clients send the id of their
 * cluster, and a node of any other cluster refuses the call before it reaches a handler.
 */
import { ProglogError } from "../../common/errors.ts";
import type { NodeIdentity } from "../api.ts";

/**
 * Checks the cluster id that a caller has sent.
 *
 * @throws ProglogError `wrong-cluster`; `unavailable` if this node doesn't belong to a cluster yet.
 */
export function checkClusterId(named: string, { clusterId, member }: NodeIdentity): void {
  const callerClusterId = named.slice(0, 64);
  if (clusterId === callerClusterId) return;
  const meant = `the call is for cluster ${callerClusterId}`;
  if (clusterId === null) {
    const detail = `Node ${member.name} does not belong to a cluster yet; ${meant}.`;
    throw new ProglogError("unavailable", detail);
  }
  const detail = `Node ${member.name} belongs to cluster ${clusterId}; ${meant}.`;
  throw new ProglogError("wrong-cluster", detail, { fields: { clusterId, callerClusterId } });
}
