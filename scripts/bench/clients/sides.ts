/** The systems that `--clients` compares: their servers, and the program with their clients. */
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";

import { Client } from "../../../src/client/client.js";
import { TestCluster } from "../../../test/support/cluster/harness.js";
import type { NodeProcess } from "../../../test/support/cluster/harness.js";
import { until } from "../../../test/support/cluster/poll.js";
import { EtcdCluster } from "../etcd/cluster.js";
import { Program } from "../loads/client-process.js";
import { usePeerPackages } from "../peers/packages.js";
import { nodeFlags } from "../points/stage.js";
import { withRedis } from "../queues/bullmq.js";
import { patience, serversOf } from "../queues/queue-process.js";
import { probeVariables } from "./profiles.js";

export interface Settings {
  readonly clients: number;
  /** Workers or cursors that wait beside the busy ones. */
  readonly idle: number | undefined;
  readonly records: number;
  readonly warmCalls: number;
  /** How long the load of a row runs after these calls. */
  readonly runMs: number;
  readonly within: string;
  readonly profiles: string | undefined;
}

export interface Side {
  readonly name: string;
  readonly program: Program;
  /** The directory for its profiles, if it writes any. */
  readonly profiles?: string | undefined;
  leader(): Promise<{ readonly pid: number; readonly address: string; readonly httpAddr?: string }>;
  /** Waits until the servers have no work left, and lets the right one lead. */
  settle?(isCompressed: boolean): Promise<void>;
}

type Use<T> = (side: Side) => Promise<T>;

/** Small segments and a small cache stand for a large log. A busy machine causes no election. */
const flags = [
  ...nodeFlags,
  "--segment-bytes=4MiB",
  "--tail-cache-bytes=2MiB",
  "--scrub-bytes-per-second=0",
  "--election-timeout-ms=10000",
];

async function withProgram<T>(
  side: Omit<Side, "program">,
  settings: object,
  use: Use<T>,
): Promise<T> {
  const variables = probeVariables(side.profiles);
  const program = new Program("../clients/clients-program.mjs", settings, variables);
  return use({ ...side, program }).finally(async () => program.close());
}

async function untilCompressed({ httpUrl }: NodeProcess): Promise<void> {
  const isDone = async () => {
    const metrics = await (await fetch(`${httpUrl}/metrics`)).text();
    return /^proglog_compression_pending_bytes\S* 0$/m.test(metrics) || undefined;
  };
  await until("the compression", isDone, { ...patience, everyMs: 500 });
}

async function makeLeader(cluster: TestCluster, node: NodeProcess): Promise<void> {
  const client = new Client(serversOf(cluster));
  const leads = async () => {
    if ((await cluster.leader()) === node) return true;
    await client.cluster.transferLeader((await node.status()).node.id);
    return undefined;
  };
  await until(`${node.name} to lead`, leads, patience).finally(async () => client.close());
}

/** Only the third node compresses. It leads for the row that reads compressed records. */
export async function withProglog<T>(
  checkout: string | undefined,
  settings: Settings,
  use: Use<T>,
): Promise<T> {
  const { within, profiles } = settings;
  const cluster = new TestCluster({ within });
  const side = {
    name: checkout === undefined ? "proglog" : "other",
    profiles,
    async leader() {
      const { pid, rpcAddr, httpAddr } = await cluster.leader();
      return { pid, address: rpcAddr, httpAddr };
    },
    async settle(isCompressed: boolean) {
      await untilCompressed(cluster.node(2));
      await makeLeader(cluster, cluster.node(isCompressed ? 2 : 0));
    },
  };
  try {
    // The nodes get as many threads as in the image.
    const launch = { checkout, env: { UV_THREADPOOL_SIZE: "16", ...probeVariables(profiles) } };
    for (const more of [[], ["--no-formation"], ["--no-formation", "--compress"]]) {
      (await cluster.prepare([...flags, ...more], { launch })).start();
    }
    await until("three voters", async () => cluster.untilVoters(3), patience);
    const target = { ...settings, ...serversOf(cluster), system: "proglog", checkout };
    return await withProgram(side, target, use);
  } catch (error) {
    process.stderr.write(`${cluster.logs()}\n`);
    throw error;
  } finally {
    await cluster.close();
  }
}

export async function withEtcd<T>(settings: Settings, use: Use<T>): Promise<T> {
  const command = ["env", "ETCD_ELECTION_TIMEOUT=5000", "ETCD_LOG_LEVEL=error"];
  const etcd = await EtcdCluster.start(settings.within, { command });
  const leader = async () => {
    const { address, pids } = await etcd.leader();
    return { address, pid: pids.leader };
  };
  const target = { ...settings, system: "etcd" };
  return withProgram({ name: "etcd", leader }, target, use).finally(async () => etcd.close());
}

export async function withBullmq<T>(settings: Settings, use: Use<T>): Promise<T> {
  await usePeerPackages();
  const directory = mkdtempSync(join(settings.within, "proglog-redis-"));
  const run = async (port: number, pid: number): Promise<T> => {
    const leader = async () => Promise.resolve({ address: `127.0.0.1:${port}`, pid });
    return withProgram({ name: "BullMQ", leader }, { ...settings, system: "bullmq" }, use);
  };
  try {
    return await withRedis(directory, run, ["--auto-aof-rewrite-percentage", "0"]);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
