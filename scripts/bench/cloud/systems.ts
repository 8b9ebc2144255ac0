/** Starts three servers with slow syncs, and with network latency to each other and the client. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { promisify } from "node:util";

import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { Client as GrpcClient, credentials } from "@grpc/grpc-js";

import { Client } from "../../../src/index.ts";
import { channelOptions } from "../../../src/wire/managed-channel.ts";
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { EtcdCluster } from "../etcd/cluster.ts";
import { syncMs } from "./floors.ts";

const slowDisk = new URL("../../../test/e2e/random-user/slow-disk.mjs", import.meta.url);
export const slowDiskVariables = {
  NODE_OPTIONS: `--import=${slowDisk.href}`,
  SYNC_DELAY_MS: `${syncMs}`,
};

export interface Place {
  readonly within: string;
  /** Returns the address that leads to a server over a link. Call it for one server at a time. */
  readonly via: (address: string) => Promise<string>;
}

export async function withLinks<T>(
  roundTripMs: number,
  use: (via: Place["via"]) => Promise<T>,
): Promise<T> {
  const child = fork(join(import.meta.dirname, "links-program.ts"), [`${roundTripMs}`]);
  try {
    return await use(async (address) => {
      child.send(address);
      return String(await once(child, "message").then(([linked]) => linked));
    });
  } finally {
    child.kill();
  }
}

/** @param use Gets a function that makes a client. */
export async function withProglog(
  { within, via }: Place,
  use: (connect: () => Client) => Promise<void>,
): Promise<void> {
  const cluster = new TestCluster({ within });
  const launch = { env: slowDiskVariables };
  const clients: Client[] = [];
  const servers: string[] = [];
  try {
    for (let nth = 0; nth < 3; nth += 1) {
      // A busy machine must not cause an election.
      const node = await cluster.prepare(["--election-timeout-ms", "5s"], { launch });
      const address = await via(node.rpcAddr);
      servers.push(address);
      node.start(["--advertise-rpc-addr", address]);
    }
    await cluster.untilVoters(3);
    await use(() => {
      const client = new Client({ servers });
      clients.push(client);
      return client;
    });
  } finally {
    await Promise.all(clients.map(async (client) => client.close()));
    await cluster.close();
  }
}

export interface Etcd {
  /** Gives the address of the link to the leader. */
  readonly cluster: Pick<EtcdCluster, "leader">;
  /** Puts a value, or reads the key if there is no value. */
  readonly ask: (key: string, value?: Buffer) => Promise<unknown>;
}

/** Go makes its system calls itself, so only strace can delay etcd's syncs. */
export async function withEtcd(
  { within, via }: Place,
  use: (etcd: Etcd) => Promise<void>,
): Promise<void> {
  const delay = `--inject=fdatasync:delay_exit=${1000 * syncMs}`;
  const command = ["strace", "-Df", "--seccomp-bpf", "-o/dev/null", "--trace=fdatasync", delay];
  const cluster = await EtcdCluster.start(within, { via, command });
  const leader = await cluster.leader();
  const address = await via(leader.address);
  const client = new GrpcClient(address, credentials.createInsecure(), channelOptions());
  const same = (wire: Buffer): Buffer => wire;
  const call = promisify((method: string, request: Buffer, done: (error: unknown) => void) => {
    client.makeUnaryRequest(`/etcdserverpb.KV/${method}`, same, same, request, done);
  });
  const ask: Etcd["ask"] = async (key, value) => {
    const request = new BinaryWriter().tag(1, WireType.LengthDelimited).string(key);
    if (value !== undefined) request.tag(2, WireType.LengthDelimited).bytes(value);
    return call(value === undefined ? "Range" : "Put", Buffer.from(request.finish()));
  };
  try {
    await use({ cluster: { leader: async () => ({ ...leader, address }) }, ask });
  } finally {
    client.close();
    await cluster.close();
  }
}
