/** Starts NATS or Redis on free ports of 127.0.0.1, for a comparison of the clients' points. */
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

import { until } from "../../../test/support/cluster/poll.ts";
import { freePort } from "../../../test/support/cluster/ports.ts";
import { ClientProcess } from "../loads/client-process.ts";
import type { ClusterPids } from "../points/measure.ts";
import type { ClientStage } from "../points/stage.ts";
import { usePeerPackages } from "./packages.ts";
import { Server } from "./server.ts";

interface Started {
  readonly address: string;
  readonly pids: ClusterPids;
}

/** Starts a server, which is ended after the comparison. */
type Launch = (...args: ConstructorParameters<typeof Server>) => Promise<Server>;

export async function withPeer<T>(
  system: "nats" | "redis",
  within: string,
  run: (stage: ClientStage) => Promise<T>,
): Promise<T> {
  await usePeerPackages();
  const directory = mkdtempSync(join(within, `${system}-`));
  const servers: Server[] = [];
  const launch: Launch = async (...args) => {
    const server = new Server(...args);
    servers.push(server);
    await server.ready;
    return server;
  };
  let client: ClientProcess | undefined;
  try {
    const { address, pids } = await (system === "nats" ? startNats : startRedis)(directory, launch);
    client = new ClientProcess({ system, servers: [address] });
    return await run({ client, pids: async () => pids });
  } finally {
    await client?.close();
    await Promise.all(servers.map(async (server) => server.close()));
    rmSync(directory, { recursive: true, force: true });
  }
}

/** One server that syncs each write before it answers. */
async function startRedis(directory: string, launch: Launch): Promise<Started> {
  const port = await freePort();
  const place = ["--bind", "127.0.0.1", "--port", String(port), "--dir", directory];
  const syncs = ["--appendonly", "yes", "--appendfsync", "always", "--save", ""];
  const { pid } = await launch("redis-server", [...place, ...syncs], "Ready to accept connections");
  return { address: `127.0.0.1:${port}`, pids: { leader: pid, followers: [] } };
}

/** Three servers with default settings, and a JetStream stream in files with three replicas. */
async function startNats(directory: string, launch: Launch): Promise<Started> {
  const places = [];
  for (const name of ["s1", "s2", "s3"]) {
    places.push({ name, port: await freePort(), route: `nats://127.0.0.1:${await freePort()}` });
  }
  const routes = places.map(({ route }) => route).join(",");
  const members = [];
  for (const { name, port, route } of places) {
    const args = [
      ...["--name", name, "--addr", "127.0.0.1", "--port", String(port)],
      ...["--jetstream", "--store_dir", join(directory, name)],
      ...["--cluster_name", "bench", "--cluster", route, "--routes", routes],
    ];
    const { pid } = await launch("nats-server", args, "Server is ready");
    members.push({ name, pid, address: `127.0.0.1:${port}` });
  }
  const leaderName = await createStream(members.map(({ address }) => address));
  const leader = members.find(({ name }) => name === leaderName);
  if (leader === undefined) throw new Error(`the stream's leader ${leaderName} is unknown`);
  const followers = members.filter((member) => member !== leader).map(({ pid }) => pid);
  return { address: leader.address, pids: { leader: leader.pid, followers } };
}

/** What `createStream` uses of the packages `@nats-io/*`, whose own types aren't installed. */
interface Nats {
  readonly connect: (options: object) => Promise<{ close(): Promise<void> }>;
  readonly jetstreamManager: (
    connection: object,
    options: object,
  ) => Promise<{ streams: { add(settings: object): Promise<{ cluster?: { leader?: string } }> } }>;
}

/** @returns The name of the stream's leader. */
async function createStream(servers: string[]): Promise<string> {
  const load = createRequire(await usePeerPackages());
  const { connect } = load("@nats-io/transport-node") as Pick<Nats, "connect">;
  const { jetstreamManager } = load("@nats-io/jetstream") as Pick<Nats, "jetstreamManager">;
  const connection = await connect({ servers, ignoreClusterUpdates: true });
  try {
    return await until("JetStream to create a stream", async () => {
      const { streams } = await jetstreamManager(connection, { timeout: 1000 });
      const { cluster } = await streams.add({
        name: "bench",
        storage: "file",
        num_replicas: 3,
      });
      return cluster?.leader;
    });
  } finally {
    await connection.close();
  }
}
