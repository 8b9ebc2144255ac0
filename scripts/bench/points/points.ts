/** The points that the benchmark measures on a cluster of three nodes. */
import type { TestCluster } from "../../../test/support/cluster/harness.js";
import type { ClientUse } from "../loads/client-process.js";
import { HttpLoad } from "../loads/http-load.js";
import { RpcLoad } from "../loads/rpc-load.js";
import type { BenchOptions } from "../options.js";
import { measureClient, measureLoad } from "./measure.js";
import type { ClusterPids, Measured } from "./measure.js";

export interface Point {
  readonly name: string;
  /** How many puts into etcd are comparable with the point. */
  readonly putsInFlight?: number;
  /** @param checkout Whose client is used. By default, that of this checkout. */
  measure(cluster: TestCluster, measureMs: number, checkout?: string): Promise<Measured>;
}

const httpConnections = 64;
/** `consume` reads this many records from the start of the log, and then starts again. */
const consumedMax = 3_000_000;

/**
 * All points, or those that the options ask for. The points of a group are compared with each
 * other.
 */
export function pointGroups({ isQuick, window, only }: BenchOptions): Point[][] {
  const depths = isQuick ? [1024] : [64, 1024, 16_384];
  const groups = [
    [
      rpcPoint({ inFlight: 1, valueBytes: 128, window }),
      clientPoint("await produce() 128 B", "await produce"),
    ],
    ...depths.map((inFlight) => [rpcPoint({ inFlight, valueBytes: 128, window })]),
    ...(isQuick ? [] : [1, ...depths]).map((inFlight) => [
      rpcPoint({ inFlight, valueBytes: 1024, window }),
    ]),
    [httpPoint()],
    [clientPoint("produce() 128 B", "produce")],
    [clientPoint("consume() 128 B", "consume")],
  ];
  if (only === undefined) return groups;
  const names = groups.flat().map(({ name }) => name.toLowerCase());
  // A name that is given in full selects only its point.
  const wanted = names.includes(only) ? [only] : names.filter((name) => name.includes(only));
  return groups
    .map((group) => group.filter(({ name }) => wanted.includes(name.toLowerCase())))
    .filter(({ length }) => length > 0);
}

function httpPoint(): Point {
  return {
    name: "HTTP 128 B × 64 connections",
    measure: async (cluster, measureMs) => {
      const { httpAddr } = await cluster.leader();
      const load = new HttpLoad({ httpAddr, connections: httpConnections, valueBytes: 128 });
      return measureLoad(load, await pidsOf(cluster), measureMs);
    },
  };
}

function rpcPoint({
  inFlight,
  valueBytes,
  window,
}: {
  readonly inFlight: number;
  readonly valueBytes: number;
  readonly window: number | undefined;
}): Point {
  const batches = window === undefined ? {} : { window };
  return {
    name: `gRPC ${valueBytes === 1024 ? "1 KiB" : `${valueBytes} B`} × ${inFlight}`,
    ...(valueBytes === 128 ? { putsInFlight: inFlight } : {}),
    measure: async (cluster, measureMs) => {
      const { rpcAddr } = await cluster.leader();
      const load = new RpcLoad({ rpcAddr, inFlight, valueBytes, ...batches });
      return measureLoad(load, await pidsOf(cluster), measureMs);
    },
  };
}

function clientPoint(name: string, use: ClientUse): Point {
  return {
    name,
    measure: async (cluster, measureMs, checkout) => {
      const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
      const task = { use, servers, valueBytes: 128, recordsMax: consumedMax, measureMs };
      return measureClient({ ...task, checkout }, await pidsOf(cluster));
    },
  };
}

export async function pidsOf(cluster: TestCluster): Promise<ClusterPids> {
  const leader = await cluster.leader();
  const followers = cluster.nodes.filter((node) => node !== leader);
  return { leader: leader.pid, followers: followers.map(({ pid }) => pid) };
}
