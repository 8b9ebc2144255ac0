/** Clusters for the tests of the defaults: a simulated one, and a real node with both clients. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, onTestFinished } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";
import type { Client } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/test-cluster.ts";

export async function simulated(nodes = 1) {
  const cluster = await TestCluster.start({ nodes, seed: 1 });
  onTestFinished(() => cluster.close());
  const warnings: string[] = [];
  const connect = () => cluster.client({ onWarning: (message) => void warnings.push(message) });
  return { cluster, warnings, connect, client: connect() };
}

export const clientKinds = ["Client", "HttpClient"] as const;

/** Starts a node for the tests of a file. Both clients get the type of `Client`. */
export function realNode() {
  let directory: string;
  let node: Awaited<ReturnType<typeof startNode>>;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), "proglog-defaults-"));
    node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  });
  afterAll(async () => {
    await node.close();
    await rm(directory, { recursive: true, force: true });
  });
  return {
    clientOf(kind: (typeof clientKinds)[number]): Client {
      if (kind === "Client") return node.client;
      const client = new HttpClient({ servers: [`http://${node.httpAddr}`] });
      onTestFinished(() => client.close());
      return client as unknown as Client;
    },
    async call(method: string, path: string, body?: string | object) {
      const response = await fetch(`http://${node.httpAddr}${path}`, {
        method,
        headers: { "content-type": "application/json" },
        body: typeof body === "object" ? JSON.stringify(body) : (body ?? null),
      });
      return { status: response.status, text: await response.text() };
    },
  };
}

export async function all<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const found: Item[] = [];
  for await (const item of items) found.push(item);
  return found;
}
