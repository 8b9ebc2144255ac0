/** A simulated cluster with commits of 8 ms, and an HTTP client whose appends can get lost. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, onTestFinished } from "vitest";

import type { NodeCoreParts } from "../../../../src/agent/node-core.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { ProglogError, startNode } from "../../../../src/index.ts";
import type { Client, EmbeddedNode } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestClusterOptions } from "../../../../src/testing/index.ts";
import { insidesOf } from "../../../../src/testing/insides.ts";
import { refusal } from "../fetch/fixture.ts";
import { all } from "../queues/cluster.ts";

export function range(length: number): string[] {
  return Array.from({ length }, (_, nth) => String(nth));
}

export async function textsOf(log: Pick<Client, "consume">): Promise<string[]> {
  return (await all(log.consume())).map((record) => record.text());
}

/** How each call has ended. */
export async function endsOf(calls: readonly Promise<unknown>[]): Promise<string[]> {
  return (await Promise.allSettled(calls)).map((end) => {
    if (end.status === "fulfilled") return "ok";
    const { code, outcome } = ProglogError.from(end.reason);
    return `${code} ${String(outcome)}`;
  });
}

export async function simulated({
  options = {},
  ...own
}: NodeCoreParts["limits"] & { readonly options?: Partial<NodeCoreParts["options"]> } = {}) {
  const given: TestClusterOptions = { nodes: 3, seed: 3, network: { delayMs: [1, 1] } };
  insidesOf.set(given, () => (parts) => ({
    ...parts,
    limits: { ...parts.limits, ...own },
    options: { ...parts.options, ...options },
  }));
  const cluster = await TestCluster.start(given);
  onTestFinished(async () => cluster.close());
  for (const node of cluster.nodes) node.slowDisk({ ms: 2 });
  const commitIndex = (): number => cluster.leader()?.status().commitIndex ?? NaN;
  const commitsOf = async (work: () => Promise<unknown>): Promise<number> => {
    const before = commitIndex();
    await work();
    return commitIndex() - before;
  };
  return { cluster, client: cluster.client(), commitsOf };
}

type Trouble = "lost request" | "lost answer" | "unknown path" | "no leader" | undefined;

/** Runs a real node for the file's tests. @returns What makes a client, and a new log. */
export function withHttp() {
  let directory: string;
  let node: EmbeddedNode;
  let logCount = 0;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), "proglog-pipelines-"));
    node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  });
  afterAll(async () => {
    await node.close();
    await rm(directory, { recursive: true, force: true });
  });
  return async (fetch = globalThis.fetch) => {
    const name = `log-${(logCount += 1)}`;
    const url = `http://${node.httpAddr}/logs/${name}`;
    /** The last segment of the path of each append to the log. */
    const posts: string[] = [];
    /** What becomes of the next of them. */
    const troubles: Trouble[] = [];
    const http = new HttpClient({
      servers: [`http://${node.httpAddr}`],
      async fetch(input, init) {
        const target = input instanceof Request ? input.url : String(input);
        if (init?.method !== "POST" || !target.startsWith(`${url}/`)) return fetch(input, init);
        posts.push(target.slice(url.length + 1).replace(/\?.*/, ""));
        const trouble = troubles.shift();
        if (trouble === undefined) return fetch(input, init);
        if (trouble === "no leader") return refusal();
        if (trouble === "unknown path") return fetch(`${url}/unknown`, init);
        if (trouble === "lost answer") await (await fetch(input, init)).text();
        throw new TypeError("fetch failed");
      },
    });
    onTestFinished(() => http.close());
    const client = http as unknown as Client;
    await client.createLog(name, { keys: true });
    const log = client.log(name);
    await log.endOffset();
    return {
      client,
      log,
      source: client.log(`${name}-source`, { create: true }),
      url,
      posts,
      troubles,
    };
  };
}
