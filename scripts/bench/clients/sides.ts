/** Starts each side of a comparison: a system's servers, and the processes of its clients. */
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";

import { GatewayProcess } from "../../../test/support/cluster/gateway-process.ts";
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import type { NodeProcess } from "../../../test/support/cluster/harness.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { roundTripsMs } from "../cloud/floors.ts";
import { slowDiskVariables, withLinks } from "../cloud/systems.ts";
import type { Place } from "../cloud/systems.ts";
import { EtcdCluster } from "../etcd/cluster.ts";
import { Program } from "../loads/client-process.ts";
import { usePeerPackages } from "../peers/packages.ts";
import type { ClusterPids } from "../points/measure.ts";
import { nodeFlags, pidsOf } from "../points/stage.ts";
import { withRedis } from "../queues/bullmq.ts";
import { patience } from "../queues/queue-process.ts";
import { withProbe } from "./profiles.ts";
import type { Setup } from "./rows.ts";

export interface Settings {
  readonly setup: Setup;
  /** Workers or cursors that wait beside the busy ones. */
  readonly idle?: number | undefined;
  /** How many processes run the clients. By default, one. */
  readonly processes?: number;
  readonly records: number;
  readonly within: string;
  readonly profiles?: string | undefined;
}

type Task = "fill" | "start" | "supply" | "run" | "waste" | "heap" | "end";

export interface Side {
  readonly name: string;
  /** Only proglog has one. */
  readonly cluster?: TestCluster;
  readonly pids: ClusterPids;
  readonly gatewayPid?: number | undefined;
  readonly clientPids: readonly number[];
  /** Gives each process of clients-program.mjs a task, and returns their answers. */
  readonly ask: (task: Task, terms?: object) => Promise<unknown[]>;
  /** Asks the servers which one leads now. */
  readonly leaderPid: () => Promise<number>;
  /** Waits until the servers have compressed their data. */
  readonly settle?: () => Promise<void>;
}

type Use = (side: Side) => Promise<void>;

export interface System {
  readonly name: string;
  readonly run: (settings: Settings, use: Use) => Promise<void>;
}

/** Small segments and a small cache stand for a large log. A busy machine causes no election. */
const flags = [
  ...nodeFlags,
  "--segment-bytes=4MiB",
  "--tail-cache-bytes=2MiB",
  "--scrub-bytes-per-second=0",
  "--election-timeout-ms=10000",
  "--request-timeout-ms=60000",
];
const gatewayFlags = ["--log-level=warn", "--request-timeout-ms=60000"];

export async function withSides(
  [first, ...rest]: readonly System[],
  settings: Settings,
  use: (sides: readonly Side[]) => Promise<void>,
): Promise<void> {
  if (first === undefined) return use([]);
  return first.run(settings, async (side) =>
    withSides(rest, settings, async (others) => use([side, ...others])),
  );
}

async function withProgram(
  side: Omit<Side, "ask" | "clientPids">,
  target: Settings & { readonly system: string; readonly address: string },
  use: Use,
): Promise<void> {
  const path = "../clients/clients-program.mjs";
  const programs = Array.from(
    { length: target.processes ?? 1 },
    (_, part) => new Program(path, { ...target, part }, withProbe(target.profiles)),
  );
  const ask: Side["ask"] = async (task, terms) => {
    for (const program of programs) program.send({ task, ...terms });
    return Promise.all(programs.map(async (program) => program.nextMessage()));
  };
  try {
    await use({ ...side, ask, clientPids: programs.map(({ pid }) => pid) });
  } finally {
    await Promise.all(programs.map(async (program) => program.close()));
  }
}

async function untilCompressed({ httpUrl }: NodeProcess): Promise<void> {
  const isDone = async () => {
    const metrics = await (await fetch(`${httpUrl}/metrics`)).text();
    return /^proglog_compression_pending_bytes\S* 0$/m.test(metrics) || undefined;
  };
  await until("the compression", isDone, { ...patience, everyMs: 500 });
}

/** The first node forms the cluster, and leads it. @returns The advertised addresses. */
async function startNodes(
  cluster: TestCluster,
  { setup, profiles, checkout }: Settings & { readonly checkout: string | undefined },
  via?: Place["via"],
): Promise<string[]> {
  // The nodes get as many threads as in the image.
  const env = withProbe(profiles, { UV_THREADPOOL_SIZE: "16", ...(via && slowDiskVariables) });
  const first = setup === "compressed" ? ["--compress"] : [];
  const isSingle = setup === "single node" || setup === "gateway";
  const all = isSingle ? [first] : [first, ["--no-formation"], ["--no-formation"]];
  const servers: string[] = [];
  for (const more of all) {
    const node = await cluster.prepare([...flags, ...more], { launch: { checkout, env } });
    const address = (await via?.(node.rpcAddr)) ?? node.rpcAddr;
    servers.push(address);
    node.start(["--advertise-rpc-addr", address]);
  }
  await until("all voters", async () => cluster.untilVoters(all.length), patience);
  if ((await cluster.leader()) !== cluster.node(0)) throw new Error("The first node doesn't lead.");
  return servers;
}

/** @param checkout The build, if it isn't this one. */
export function proglog(name: string, checkout?: string): System {
  const run = async (settings: Settings, use: Use, via?: Place["via"]): Promise<void> => {
    const cluster = new TestCluster({ within: settings.within });
    let gateway: GatewayProcess | undefined;
    try {
      const servers = await startNodes(cluster, { ...settings, checkout }, via);
      if (settings.setup === "gateway") {
        const launch = { checkout, env: withProbe(settings.profiles) };
        gateway = await GatewayProcess.start(cluster.directory, servers, gatewayFlags, launch);
        await gateway.untilReady();
      }
      const leader = cluster.node(0);
      const side = {
        name,
        cluster,
        pids: await pidsOf(cluster),
        gatewayPid: gateway?.pid,
        leaderPid: async () => (await cluster.leader()).pid,
        ...(settings.setup === "compressed" && { settle: async () => untilCompressed(leader) }),
      };
      const place = {
        checkout,
        servers,
        address: leader.rpcAddr,
        httpAddr: leader.httpAddr,
        gatewayAddr: gateway && new URL(gateway.httpUrl).host,
        isCloud: via !== undefined,
      };
      await withProgram(side, { ...settings, ...place, system: "proglog" }, use);
    } catch (error) {
      process.stderr.write(`${cluster.logs()}\n`);
      throw error;
    } finally {
      await gateway?.close();
      await cluster.close();
    }
  };
  return {
    name,
    async run(settings, use) {
      const { setup } = settings;
      if (setup !== "zones" && setup !== "regions") return run(settings, use);
      return withLinks(roundTripsMs[setup], async (via) => run(settings, use, via));
    },
  };
}

export const etcd: System = {
  name: "etcd",
  async run(settings, use) {
    await usePeerPackages();
    const command = ["env", "ETCD_ELECTION_TIMEOUT=5000", "ETCD_LOG_LEVEL=error"];
    const servers = await EtcdCluster.start(settings.within, { command });
    try {
      const { address, pids } = await servers.leader();
      const leaderPid = async () => (await servers.leader()).pids.leader;
      const side = { name: etcd.name, pids, leaderPid };
      await withProgram(side, { ...settings, address, system: "etcd" }, use);
    } finally {
      await servers.close();
    }
  },
};

export const bullmq: System = {
  name: "BullMQ",
  async run(settings, use) {
    await usePeerPackages();
    const directory = mkdtempSync(join(settings.within, "proglog-redis-"));
    const run = async (port: number, leader: number): Promise<void> => {
      const pids = { leader, followers: [] };
      const side = { name: bullmq.name, pids, leaderPid: async () => leader };
      await withProgram(side, { ...settings, address: `127.0.0.1:${port}`, system: "bullmq" }, use);
    };
    try {
      await withRedis(directory, run, ["--auto-aof-rewrite-percentage", "0"]);
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
};
