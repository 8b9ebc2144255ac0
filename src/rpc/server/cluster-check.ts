/**
 * Makes sure that calls between nodes, and from gateways, reach the right cluster.
 *
 * An address may have been reused by a node of another cluster. That node would accept and
 * acknowledge writes that aren't meant for it. So the caller sends the id of its cluster, and a
 * node of any other cluster refuses the call before it reaches a handler. Clients don't send an id,
 * and neither do calls that look for nodes of any cluster. These calls aren't checked.
 */
import type { Metadata } from "@grpc/grpc-js";

import { ProglogError } from "../../common/errors.js";
import type { NodeIdentity } from "../../service/api.js";
import { clusterIdKey } from "../../wire/node-connection.js";

/**
 * Checks the cluster id that the caller sent, if there is one.
 *
 * @throws ProglogError `wrong-cluster`; `unavailable` if this node doesn't belong to a cluster yet.
 */
export function checkCluster(metadata: Metadata, identify: () => NodeIdentity): void {
  const [named] = metadata.get(clusterIdKey);
  if (named === undefined) return;
  const callerClusterId = named.toString().slice(0, 64);
  const { clusterId, member } = identify();
  if (clusterId === callerClusterId) return;
  const meant = `the call is for cluster ${callerClusterId}`;
  if (clusterId === null) {
    const detail = `Node ${member.name} does not belong to a cluster yet; ${meant}.`;
    throw new ProglogError("unavailable", detail);
  }
  const detail = `Node ${member.name} belongs to cluster ${clusterId}; ${meant}.`;
  throw new ProglogError("wrong-cluster", detail, { fields: { clusterId, callerClusterId } });
}
