/** A leader, a follower and a gateway in this process, with one access file and one output. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { startGateway } from "../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../src/agent/options/option-sources.ts";
import { Client, startNode } from "../../../src/index.ts";
import type { Logger } from "../../../src/index.ts";
import type { Tables } from "../../../src/kafka/wire/messages.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { tokenOf } from "../../support/security/tokens.ts";
import { tables } from "../../unit/kafka/random-requests.ts";
import { RawClient } from "../kafka/raw-client.ts";

export type GuardedCluster = Awaited<ReturnType<typeof startGuarded>>;

export async function startGuarded(content: object) {
  const directory = await mkdtemp(join(tmpdir(), "proglog-guarded-"));
  const accessFile = join(directory, "access.json");
  const save = async (next: object) => writeFile(accessFile, JSON.stringify(next));
  await save(content);
  const output: Record<string, unknown>[] = [];
  const loggerOf = (server: string): Logger => {
    const note = (fields: object, event: string) => void output.push({ ...fields, server, event });
    return { debug: note, info: note, warn: note, error: note };
  };
  const start = async (nodeName: string, more: object) => {
    const at = {
      httpAddr: "127.0.0.1:0",
      rpcAddr: "127.0.0.1:0",
      kafkaAddr: `127.0.0.1:${await freePort()}`,
    };
    const options = { nodeName, accessFile, dataDir: join(directory, nodeName), streamsMax: 30 };
    // With one voter, a busy machine can't change the leader.
    return startNode({ ...options, ...at, ...more, voters: 1 }, loggerOf(nodeName));
  };
  const leader = await start("leader", {});
  const follower = await start("follower", { join: [leader.rpcAddr] });
  const argv = { "access-file": accessFile, join: leader.rpcAddr, "http-addr": "127.0.0.1:0" };
  const inputs = { argv, env: {}, hostname: "gateway", readFile: () => "" };
  const gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), loggerOf("gateway"));
  for (const server of [follower, gateway]) {
    await until("readiness", async () => (await ask(server, "/readyz")).ok || undefined);
  }
  const admin = new Client({ servers: [leader.rpcAddr], token: tokenOf("admin") });
  const close = async (): Promise<void> => {
    for (const part of [admin, gateway, follower, leader]) await part.close();
    await rm(directory, { recursive: true, force: true });
  };
  return { leader, follower, gateway, admin, output, save, start, close };
}

export async function ask(
  { httpAddr }: { readonly httpAddr: string },
  path: string,
  token?: string,
  init: Omit<RequestInit, "headers"> & { readonly headers?: Record<string, string> } = {},
): Promise<Response> {
  const headers = {
    "content-type": "application/json",
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
    ...init.headers,
  };
  return fetch(`http://${httpAddr}${path}`, { ...init, headers });
}

/** Signs in at Kafka's port with SASL PLAIN, on a new connection unless one is given. */
export async function signIn(
  { kafkaAddr = "" }: { readonly kafkaAddr?: string | undefined },
  token: string,
  given?: RawClient,
) {
  const client = given ?? (await RawClient.connect(kafkaAddr));
  await client.ask(tables.get(17) as Tables, 1, { mechanism: "PLAIN" });
  const answer = await client.ask(tables.get(36) as Tables, 1, {
    authBytes: Buffer.from(`\0any\0${token}`),
  });
  return { client, ...(answer as { errorCode: number; sessionLifetimeMs: number }) };
}
