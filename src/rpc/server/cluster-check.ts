/**
 * Refuses gRPC calls that are meant for another cluster.
 *
 * Calls that look for nodes of any cluster don't send an id, and aren't checked.
 */
import type { Metadata } from "@grpc/grpc-js";

import type { NodeIdentity } from "../../service/api.js";
import { checkClusterId } from "../../service/cluster/cluster-id-check.js";
import { clusterIdKey } from "../../wire/node-connection.js";

/** @throws the errors of `checkClusterId`. */
export function checkCluster(metadata: Metadata, identify: () => NodeIdentity): void {
  const [named] = metadata.get(clusterIdKey);
  if (named !== undefined) checkClusterId(named.toString(), identify());
}
