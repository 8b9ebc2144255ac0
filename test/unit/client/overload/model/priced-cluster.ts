/** A simulated cluster of `PricedNode`s, and real clients that reach it over priced channels. */
import { credentials } from "@grpc/grpc-js";

import { InternalClient } from "../../../../../src/client/client.ts";
import type { Client } from "../../../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../../../src/client/core/support/process-keep-alive.ts";
import { Channels } from "../../../../../src/client/grpc/channel.ts";
import { present } from "../../../../../src/common/assert.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { insidesOf } from "../../../../../src/testing/insides.ts";
import { SeededRandom } from "../../../../../src/testing/seeded-random.ts";
import type { VirtualTime } from "../../../../../src/testing/virtual-time.ts";
import { pricedChannel } from "./priced-channel.ts";
import type { Link } from "./priced-channel.ts";
import { PricedNode } from "./priced-node.ts";

interface PricedClusterOptions extends Pick<Link, "writePriceOf"> {
  readonly nodeCount: number;
  readonly clientCount: number;
  readonly seed: number;
}

interface PricedCluster extends AsyncDisposable {
  readonly time: VirtualTime;
  readonly nodes: readonly PricedNode[];
  readonly clients: readonly Client[];
}

/** The names of simulated hosts must not reach a real resolver. */
class UnresolvedChannels extends Channels {
  override async resolve(): Promise<readonly string[]> {
    return Promise.resolve([]);
  }
}

export async function startPricedCluster(options: PricedClusterOptions): Promise<PricedCluster> {
  const { nodeCount, clientCount, seed, writePriceOf } = options;
  const { cluster, time } = await startCluster(nodeCount, seed);
  const { clock } = time;
  const byHost = new Map(
    cluster.nodes.map(({ host, life }) => [host, new PricedNode(present(life, "it runs").core)]),
  );
  const nodeAt = (host = "") => present(byHost.get(host), "a node has this address");
  const leader = nodeAt(cluster.leader()?.host);
  leader.peers = cluster.followers().map(({ host }) => nodeAt(host));
  for (const follower of leader.peers) follower.peers = [leader];

  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const clients = Array.from({ length: clientCount }, (_, nth) => {
    const channels = new UnresolvedChannels({
      clock,
      credentials: () => credentials.createInsecure(),
      openChannel: ({ host }) => pricedChannel({ clock, node: nodeAt(host), writePriceOf }),
    });
    const hold = new ProcessKeepAlive();
    hold.release();
    const random = new SeededRandom(seed, `client ${nth}`);
    const given = { servers, clock, random, onWarning: () => undefined };
    return new InternalClient(given, { channels, hold, attend: (work) => work });
  });
  const nodes = [...byHost.values()];
  const close = async (): Promise<void> => {
    await time.wait(Promise.all(clients.map(async (client) => client.close())));
    await time.wait(Promise.all(nodes.map(async (node) => node[Symbol.asyncDispose]())));
    await cluster.close();
  };
  return { time, nodes, clients, [Symbol.asyncDispose]: close };
}

async function startCluster(nodes: number, seed: number) {
  const network = { delayMs: [0.1, 0.2] } as const;
  const options = { nodes, seed, network, options: { requestTimeoutMs: 10_000 } };
  const times: VirtualTime[] = [];
  insidesOf.set(options, (time) => {
    times.push(time);
    return (parts) => parts;
  });
  const cluster = await TestCluster.start(options);
  return { cluster, time: present(times[0], "the cluster has a node") };
}
