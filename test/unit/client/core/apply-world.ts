/** A real node with an access file, for the tests of `apply()`. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, onTestFinished } from "vitest";

import { partsOf } from "../../../../src/client/core/logs/log-base.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode, LogSpec } from "../../../../src/index.ts";

const tokenOf = (right: string): string => right.padEnd(16, "0");

/** Runs a node for the tests of a file. @returns A function that connects a client to it. */
export function useNode() {
  let directory: string;
  let node: EmbeddedNode;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), "proglog-apply-"));
    const accessFile = join(directory, "access.json");
    const tokens = ["read", "write", "admin", "node"].map((right) => ({
      name: right,
      right,
      token: tokenOf(right),
    }));
    await writeFile(accessFile, JSON.stringify({ tokens }));
    const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
    node = await startNode({ dataDir: join(directory, "data"), accessFile, ...ports });
  });

  afterAll(async () => {
    await node.close();
    await rm(directory, { recursive: true, force: true });
  });

  return (kind: string, topic: string, right = "admin") => {
    const warnings: string[] = [];
    const onWarning = (message: string): void => void warnings.push(message);
    const options = { token: tokenOf(right), readTimeoutMs: 60_000, onWarning };
    const client =
      kind === "gRPC"
        ? new Client({ servers: [node.rpcAddr], ...options })
        : (new HttpClient({ servers: [`http://${node.httpAddr}`], ...options }) as never as Client);
    onTestFinished(async () => client.close());
    const log = `${topic}-${kind}`;
    const apply = async (spec: LogSpec, more = {}) => client.apply({ logs: { [log]: spec } }, more);
    return { client, log, apply, warnings };
  };
}

/** Stands between a client and the network. */
export function intercept(
  client: Client,
  around: (name: string, send: () => Promise<unknown>) => Promise<unknown>,
): void {
  const { transport } = partsOf(client).calls.parts;
  const call = transport.call.bind(transport);
  transport.call = async (server, name, ...rest) =>
    around(name, async () => call(server, name, ...rest)) as Promise<never>;
}
