/**
 * Refuses gRPC calls that are meant for another cluster.
 *
 * Calls that look for nodes of any cluster don't send an id, and aren't checked.
 */
import type { Metadata } from "@grpc/grpc-js";

import type { NodeIdentity } from "../../service/api.ts";
import { checkClusterId } from "../../service/cluster/cluster-id-check.ts";
import { clusterIdKey } from "../../wire/node-connection.ts";

/** @throws the errors of `checkClusterId`. */
export function checkCluster(metadata: Metadata, identify: () => NodeIdentity): void {
  const [named] = metadata.get(clusterIdKey);
  if (named !== undefined) checkClusterId(named.toString(), identify());
}
