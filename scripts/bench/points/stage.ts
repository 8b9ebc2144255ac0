/** The benchmark's fixture: three nodes, and a process with the client. */
import { setTimeout as pause } from "node:timers/promises";

import { TestCluster } from "../../../test/support/cluster/harness.ts";
import type { ClusterOptions } from "../../../test/support/cluster/harness.ts";
import { ClientProcess } from "../loads/client-process.ts";
import { Meter } from "../loads/load.ts";
import { RpcLoad } from "../loads/rpc-load.ts";
import type { ClusterPids } from "./measure.ts";

export const nodeFlags = ["--log-level", "warn", "--logs-max", "10000"];

/** Other systems have this part too. */
export interface ClientStage {
  readonly client: ClientProcess;
  pids(): Promise<ClusterPids>;
}

export interface Stage extends ClientStage {
  readonly cluster: TestCluster;
}

/** Runs a part of the benchmark on three nodes. */
export async function withStage<T>(
  place: Pick<ClusterOptions, "within">,
  run: (stage: Stage) => Promise<T>,
): Promise<T> {
  const cluster = await TestCluster.start({ ...place, flags: nodeFlags });
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const client = new ClientProcess({ system: "proglog", servers });
  try {
    return await run({ cluster, client, pids: async () => pidsOf(cluster) });
  } catch (error) {
    process.stderr.write(`${cluster.logs()}\n`);
    throw error;
  } finally {
    await client.close();
    // Stop the nodes instead of killing them, so that a profile requested with NODE_OPTIONS is
    // written.
    const late = pause(5_000, undefined, { ref: false });
    const running = cluster.nodes.filter((node) => node.isRunning);
    await Promise.all(running.map(async (node) => Promise.race([node.terminate(), late])));
    await cluster.close();
  }
}

/** Warms up the cluster with a load that isn't measured. */
export async function runIn(cluster: TestCluster, runInMs: number): Promise<void> {
  const leader = await cluster.leader();
  const load = new RpcLoad({ rpcAddr: leader.rpcAddr, inFlight: 1024, valueBytes: 128 });
  const meter = new Meter();
  await load.start(meter);
  await pause(runInMs);
  await load.end();
  if (meter.failure !== undefined) throw meter.failure;
}

export async function pidsOf(cluster: TestCluster): Promise<ClusterPids> {
  const leader = await cluster.leader();
  const followers = cluster.nodes.filter((node) => node !== leader);
  return { leader: leader.pid, followers: followers.map(({ pid }) => pid) };
}
