/** Both clients and a gateway, while the nodes at their addresses change clusters. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { startGateway } from "../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../src/agent/options/option-sources.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { Client, startNode } from "../../../src/index.ts";
import type { EmbeddedNode, NodeOptions, ProglogError } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { all } from "../client/defaults/world.ts";

const patient = { timeout: 60_000 };

async function start(more: Partial<NodeOptions> = {}): Promise<EmbeddedNode> {
  const dataDir = await mkdtemp(join(tmpdir(), "proglog-two-clusters-"));
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode({ dataDir, ...ports, ...more }, silentLogger);
  onTestFinished(async () => {
    await node.close();
    await rm(dataDir, { recursive: true });
  });
  return node;
}

/** Starts an empty cluster at the addresses of a node. */
async function replace(node: EmbeddedNode): Promise<EmbeddedNode> {
  const { httpAddr, rpcAddr } = node;
  await node.close();
  return start({ httpAddr, rpcAddr });
}

/** A gRPC client, an HTTP client, and the client of a gateway. */
async function clientsOf(nodes: readonly EmbeddedNode[]): Promise<(Client | HttpClient)[]> {
  const servers = nodes.map(({ rpcAddr }) => rpcAddr);
  const argv = { join: servers.join(","), "http-addr": "127.0.0.1:0" };
  const inputs = { argv, env: {}, hostname: "gate", readFile: () => "" };
  const gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), silentLogger);
  const clients = [
    new Client({ servers }),
    new HttpClient({ servers: nodes.map(({ httpAddr }) => `http://${httpAddr}`) }),
    new HttpClient({ servers: [`http://${gateway.httpAddr}`] }),
  ];
  onTestFinished(async () => {
    for (const client of clients) await client.close();
    await gateway.close();
  });
  return clients;
}

test("an empty founder gets no call of a running client, or of a new one", patient, async () => {
  const first = await start();
  const joining = { join: [first.rpcAddr] };
  const nodes = [first, await start(joining), await start(joining)];
  const voters = async () => (await first.client.status()).servers.filter(({ voter }) => voter);
  await expect.poll(voters, patient).toHaveLength(3);
  const [writers, readers] = [await clientsOf(nodes), await clientsOf(nodes)];
  for (const client of [...writers, ...readers]) await client.produce("before");
  const founder = await replace(first);
  const everyone = [...writers, ...(await clientsOf(nodes))];
  for (const [nth, client] of everyone.entries()) {
    expect(await client.produce("after")).toMatchObject({ offset: 6 + nth });
    await client.createLog(`log-${nth}`);
  }
  for (const client of readers) expect(await client.endOffset()).toBe(12);
  expect(await founder.client.logs()).toMatchObject([{ name: "default", endOffset: 0 }]);
});

test("a tie refuses all calls, until one of the clusters stops", patient, async () => {
  const [one, other] = [await start(), await start()];
  const clients = await clientsOf([one, other]);
  const limits = { timeoutMs: 500 };
  /** A gateway carries out an append even if its sender has timed out. */
  const unknown = new Set<string>();
  let count = 0;
  const produce = async (client: Client | HttpClient): Promise<unknown> => {
    const value = `x${(count += 1)}`;
    return client.produce(value, limits).catch((error: unknown) => {
      if ((error as ProglogError).outcome === "unknown") unknown.add(value);
      throw error;
    });
  };
  const calls = clients.flatMap((client) => [
    async () => produce(client),
    async () => client.createLog("x", limits),
    async () => client.endOffset(limits),
  ]);
  const refused = async (call: () => Promise<unknown>): Promise<void> =>
    expect.poll(async () => call().then(String, String), patient).toContain("none has a majority");
  await Promise.all(calls.map(refused));
  for (const { client } of [one, other])
    expect(await client.logs()).toMatchObject([{ endOffset: 0 }]);
  await one.close();
  for (const client of clients) await client.produce("y");
  const stored = (await all(other.client.consume())).map((record) => record.text());
  expect(stored.filter((value) => !unknown.delete(value))).toEqual(["y", "y", "y"]);
});

test("programs go on in a cluster that has replaced theirs", patient, async () => {
  const former = await start();
  const clients = await clientsOf([former]);
  for (const client of clients) await client.produceBatch(["a", "b", "c"]);
  await replace(former);
  for (const [offset, client] of clients.entries()) {
    expect(await client.produce("after")).toMatchObject({ offset });
    expect(await client.endOffset()).toBe(offset + 1);
  }
});
