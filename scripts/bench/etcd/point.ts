/** Measures how fast etcd takes a number of puts in flight. */
import { measureLoad } from "../points/measure.ts";
import type { Measured, Timing } from "../points/measure.ts";
import { bySpeed } from "../points/rounds.ts";
import type { EtcdCluster } from "./cluster.ts";
import { EtcdLoad } from "./load.ts";

export interface EtcdMeasured extends Measured {
  readonly connections: number;
}

const connectionCounts = [1, 8, 64];

/** Finds the number of connections that makes etcd fastest. */
export async function findConnections(
  etcd: Pick<EtcdCluster, "leader">,
  inFlight: number,
  timing: Timing,
): Promise<number> {
  const tries: EtcdMeasured[] = [];
  for (const connections of connectionCounts.filter((count) => count <= inFlight)) {
    tries.push(await measureEtcd(etcd, { inFlight, connections }, timing));
  }
  return tries.sort(bySpeed).at(-1)?.connections ?? 1;
}

export async function measureEtcd(
  etcd: Pick<EtcdCluster, "leader">,
  { inFlight, connections }: { readonly inFlight: number; readonly connections: number },
  timing: Timing,
): Promise<EtcdMeasured> {
  const { address, pids } = await etcd.leader();
  const load = new EtcdLoad({ address, inFlight, connections, valueBytes: 128 });
  return { ...(await measureLoad(load, pids, timing)), connections };
}
