/**
 * A cluster of whole nodes on loopback with an access file. Nodes, gateways and clients need its
 * tokens.
 */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test, vi } from "vitest";

import { startGateway } from "../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../src/agent/options/option-sources.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { Client, StartError, UsageError, startNode } from "../../../src/index.ts";
import type { EmbeddedNode, NodeOptions } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import type { Right } from "../../../src/security/access.ts";
import { until } from "../../support/cluster/poll.ts";
import { refusedWith } from "../../support/refused.ts";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.ts";

let directory: string;
let accessFile: string;
const nodes: EmbeddedNode[] = [];

async function start(
  name: string,
  more: Partial<NodeOptions>,
  logger = silentLogger,
): Promise<EmbeddedNode> {
  const options = {
    nodeName: name,
    dataDir: join(directory, name),
    httpAddr: "127.0.0.1:0",
    rpcAddr: "127.0.0.1:0",
  };
  return startNode({ ...options, ...more }, logger);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-access-"));
  accessFile = join(directory, "access.json");
  await writeFile(accessFile, JSON.stringify(accessContent));
  nodes.push(await start("n1", { accessFile }));
  const join1 = [nodes[0]?.rpcAddr ?? ""];
  for (const name of ["n2", "n3"]) nodes.push(await start(name, { accessFile, join: join1 }));
  await until("three voters", async () => ((await votersOf()) === 3 ? true : undefined));
});

afterAll(async () => {
  await Promise.all(nodes.map(async (node) => node.close()));
  await rm(directory, { recursive: true, force: true });
});

async function votersOf(): Promise<number | undefined> {
  const status = await nodes[0]?.status();
  return status?.members.filter(({ voter }) => voter).length;
}

function servers(): string[] {
  return nodes.map(({ rpcAddr }) => rpcAddr);
}

async function using<T>(right: Right | undefined, use: (client: Client) => Promise<T>): Promise<T> {
  const token = right === undefined ? undefined : tokenOf(right);
  const client = new Client({ servers: servers(), token });
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

test("clients can do what their token allows, on any node", async () => {
  const { offset } = await using("write", async (client) => client.produce("one"));
  await using("read", async (client) => {
    expect((await client.read(offset)).text()).toBe("one");
    await expect(client.produce("two")).rejects.toMatchObject({
      code: "permission-denied",
      outcome: "not_applied",
    });
    await expect(client.cluster.transferLeader(undefined)).rejects.toMatchObject({
      code: "permission-denied",
    });
  });
  await using("admin", async (client) => client.cluster.transferLeader(undefined));
});

test("every request without a token fails with unauthenticated", async () => {
  await using(undefined, async (client) => {
    const unknown = { code: "unauthenticated" };
    await expect(client.produce("x")).rejects.toMatchObject(unknown);
    await expect(client.read(0)).rejects.toMatchObject(unknown);
    await expect(client.endOffset()).rejects.toMatchObject(unknown);
    await expect(client.status()).rejects.toMatchObject(unknown);
    await expect(client.cluster.status()).rejects.toMatchObject(unknown);
    await expect(client.consume().next()).rejects.toMatchObject(unknown);
  });
});

test("every node forwards appends over HTTP, because a redirect would lose the token", async () => {
  for (const { httpAddr } of nodes) {
    const client = new HttpClient({ servers: [`http://${httpAddr}`], token: tokenOf("write") });
    const { offset } = await client.produce(`over ${httpAddr}`);
    expect(await client.read(offset)).toMatchObject({ message: `over ${httpAddr}` });
    void client.close();
    const stranger = new HttpClient({ servers: [`http://${httpAddr}`] });
    await expect(stranger.read(offset)).rejects.toMatchObject({ code: "unauthenticated" });
    await expect(stranger.produce("x")).rejects.toMatchObject({ code: "unauthenticated" });
    void stranger.close();
  }
});

test("a gateway with the access file can use the nodes, and asks its own callers for tokens", async () => {
  const argv = { "access-file": accessFile, join: servers().join(","), "http-addr": "127.0.0.1:0" };
  const inputs = { argv, env: {}, hostname: "gate", readFile: () => "" };
  const gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), silentLogger);
  try {
    const url = `http://${gateway.httpAddr}`;
    await expect.poll(async () => (await fetch(`${url}/readyz`)).status).toBe(200);
    expect((await fetch(`${url}/Data`)).status).toBe(401);
    const headers = { "content-type": "application/json", ...bearer("write") };
    const init = { method: "POST", headers, body: '{"message":"through"}' };
    expect((await fetch(`${url}/Data`, init)).status).toBe(201);
    const read = await fetch(`${url}/Data?from=-1`, { headers: bearer("read") });
    expect(await read.json()).toMatchObject({ messages: [{ message: "through" }] });
  } finally {
    await gateway.close();
  }
});

test("a gateway without the access file logs that the nodes refuse it", async () => {
  const argv = { join: servers().join(","), "http-addr": "127.0.0.1:0" };
  const inputs = { argv, env: {}, hostname: "gate", readFile: () => "" };
  const warn = vi.fn();
  const logger = { ...silentLogger, warn } as unknown as typeof silentLogger;
  const gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), logger);
  try {
    const refused: unknown = expect.objectContaining({ code: "unauthenticated" });
    await expect.poll(() => warn.mock.calls).toContainEqual([refused, "gateway-refused"]);
  } finally {
    await gateway.close();
  }
});

test("a node with another access file can't be added, and the error says why", async () => {
  const own = join(directory, "other.json");
  const tokens = [{ name: "a", right: "node", token: "another-token-of-nodes" }];
  await writeFile(own, JSON.stringify({ tokens }));
  const stranger = await start("other", { accessFile: own, bootstrap: false });
  try {
    const added = using("admin", async (client) => client.cluster.addMember(stranger.rpcAddr));
    await expect(added).rejects.toThrow(refusedWith("member-unreachable", "token"));
  } finally {
    await stranger.close();
  }
});

test.each([
  ["no access file", undefined],
  [
    "the access file of another cluster",
    { tokens: [{ name: "a", right: "node", token: "another-token-of-nodes" }] },
  ],
])("a node with %s can't join", async (what, content) => {
  const name = what.replaceAll(/[^a-z]/g, "-");
  const own = join(directory, `${name}.json`);
  await writeFile(own, JSON.stringify(content ?? ""));
  const access = content === undefined ? {} : { accessFile: own };
  const before = await nodes[0]?.status();
  const refusals: unknown[] = [];
  const warn = (fields: object, event: string): void => {
    if (event === "join-refused" && "code" in fields) refusals.push(fields.code);
  };
  const options = { ...access, join: servers(), formation: false };
  const stranger = await start(name, options, { ...silentLogger, warn });
  // The node logs the refusal after its fourth try.
  await expect.poll(() => refusals[0], { timeout: 20_000 }).toBe("unauthenticated");
  expect(stranger.clusterId).toBeNull();
  const after = await nodes[0]?.status();
  expect(after?.members.map(({ id }) => id)).toEqual(before?.members.map(({ id }) => id));
  expect(after?.term).toBe(before?.term);
  await stranger.close();
});

test("a wrong access file keeps a node from starting, and the error doesn't quote it", async () => {
  const bad = join(directory, "bad.yaml");
  for (const text of [
    "tokens: [{ name: a, right: root, token: s3cret-s3cret-s3cret }]",
    "{s3cret",
    "tokens: [{ name: a, right: node, token: *s3cret-s3cret-s3cret }]",
  ]) {
    await writeFile(bad, text);
    const failing = start("bad", { accessFile: bad });
    await expect(failing).rejects.toSatisfy(
      (error) => error instanceof UsageError || error instanceof StartError,
    );
    await expect(failing).rejects.toThrow(/bad\.yaml/);
    await expect(failing).rejects.not.toThrow(/s3cret/);
  }
});
