/**
 * A cluster of whole nodes on loopback that requires TLS: what clients, gateways and other nodes
 * need to use it, and what refused ones are told.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { makeGenericClientConstructor, status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";

import { startGateway } from "../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../src/agent/options/option-sources.ts";
import { systemClock } from "../../../src/common/system.ts";
import { RaftService } from "../../../src/gen/raft/v1/raft.ts";
import { Client, startNode } from "../../../src/index.ts";
import type { ClientOptions, EmbeddedNode, NodeOptions } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { until } from "../../support/cluster/poll.ts";
import { savedIn, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";

let directory: string;
let authority: TestAuthority;
let other: TestAuthority;
const nodes: EmbeddedNode[] = [];

function tlsOptions({ ca, cert, key }: TlsParts): Record<"tlsCa" | "tlsCert" | "tlsKey", string> {
  return { tlsCa: ca, tlsCert: cert, tlsKey: key };
}

async function start(
  name: string,
  parts: TlsParts | undefined,
  more: Partial<NodeOptions> = {},
  logger = silentLogger,
): Promise<EmbeddedNode> {
  const options = {
    nodeName: name,
    dataDir: join(directory, name),
    httpAddr: "127.0.0.1:0",
    rpcAddr: "127.0.0.1:0",
  };
  const tls = parts === undefined ? {} : tlsOptions(parts);
  return startNode({ ...options, ...tls, ...more }, logger);
}

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "proglog-tls-"));
  authority = await TestAuthority.make();
  other = await TestAuthority.make();
  nodes.push(await start("n1", await authority.node()));
  const join1 = [nodes[0]?.rpcAddr ?? ""];
  for (const name of ["n2", "n3"]) {
    nodes.push(await start(name, await authority.node(), { join: join1 }));
  }
  await until("three voters", async () => {
    const current = await nodes[0]?.status();
    return current?.members.filter(({ voter }) => voter).length === 3 ? true : undefined;
  });
});

afterAll(async () => {
  await Promise.all(nodes.map(async (node) => node.close()));
  rmSync(directory, { recursive: true, force: true });
});

const servers = (): string[] => nodes.map(({ rpcAddr }) => rpcAddr);

async function using<T>(
  options: Partial<ClientOptions>,
  use: (client: Client) => Promise<T>,
): Promise<T> {
  const client = new Client({ servers: servers(), ...options });
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

/** The state that a refused caller must not change. */
async function state(): Promise<object> {
  const { term, leader, endOffset, members = [] } = (await nodes[0]?.status()) ?? {};
  return { term, leader, endOffset, members: members.map(({ id, voter }) => [id, voter]) };
}

test("a client with a certificate can use all nodes, and a gateway serves clients without one", async () => {
  const own = tlsOptions(await authority.client());
  const { offset } = await using(own, async (client) => client.produce("one"));
  for (const server of servers()) {
    const only = { ...own, servers: [server], discovery: false };
    expect((await using(only, async (client) => client.read(offset))).text()).toBe("one");
  }
  const parts = savedIn(directory, await authority.node());
  const argv = { "tls-ca": parts.ca, "tls-cert": parts.cert, "tls-key": parts.key, tls: "accept" };
  const where = { join: servers().join(","), "http-addr": "127.0.0.1:0" };
  const inputs = { argv: { ...argv, ...where }, env: {}, hostname: "gate", readFile: () => "" };
  const gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), silentLogger);
  try {
    const read = async (): Promise<unknown> =>
      (await fetch(`http://${gateway.httpAddr}/Data?offset=${offset}`)).json();
    await expect.poll(read).toMatchObject({ message: "one" });
  } finally {
    await gateway.close();
  }
});

test("a refused client is told why, and changes nothing", async () => {
  const before = await state();
  const own = await authority.client();
  const plain = await start("alone", undefined);
  const foreign = { ...(await other.client()), ca: authority.ca };
  const expired = await authority.client("late.example", { isExpired: true });
  const unauthenticated: [Partial<ClientOptions>, RegExp][] = [
    [{}, /TLS/],
    [{ tlsCa: authority.ca }, /requires a certificate/],
    [tlsOptions(foreign), /caller.*tlsCa/],
    [tlsOptions(expired), /expired/],
  ];
  const unavailable: [Partial<ClientOptions>, RegExp][] = [
    [{ tlsCa: other.ca }, /127\.0\.0\.1:\d+.*tlsCa/],
    [{ ...tlsOptions(own), servers: [plain.rpcAddr] }, /plain/],
    [{ ...tlsOptions(own), servers: [nodes[0]?.httpAddr ?? ""] }, /gRPC/],
  ];
  for (const [code, cases] of Object.entries({ unauthenticated, unavailable })) {
    for (const [options, message] of cases) {
      const append = using({ ...options, deliveryTimeoutMs: 2500 }, async (client) =>
        client.produce("refused"),
      );
      await expect(append).rejects.toMatchObject({
        code,
        outcome: "not_applied",
        message: expect.stringMatching(message),
      });
    }
  }
  await plain.close();
  expect(await state()).toEqual(before);
});

test("a client's certificate isn't enough for the calls of Raft", async () => {
  const before = await state();
  const { ca, cert, key } = await authority.client();
  const tls = new TlsFiles({ ca, cert, key }, systemClock);
  const StubClient = makeGenericClientConstructor({}, "any");
  const client = new StubClient(nodes[0]?.rpcAddr ?? "", credentialsWith({ tls }));
  const identity = (bytes: Buffer): Buffer => bytes;
  for (const { path } of Object.values(RaftService)) {
    const call = client.makeBidiStreamRequest(path, identity, identity);
    const refused = await new Promise((resolve) => call.once("error", resolve));
    expect(refused, path).toMatchObject({ code: status.PERMISSION_DENIED });
  }
  client.close();
  expect(await state()).toEqual(before);
});

test("a node that can't prove that it belongs to the cluster can't join, and logs why", async () => {
  const before = await state();
  const stolen = { ...(await other.node()), ca: authority.ca + other.ca };
  const strangers: Record<string, [TlsParts | undefined, RegExp]> = {
    "without TLS": [undefined, /TLS/],
    "of another authority": [await other.node(), /the certificate of .+ isn't signed by a CA/],
    "that trusts us too": [stolen, /caller.*tlsCa/],
  };
  const attempts = Object.entries(strangers).map(async ([name, [parts, reason]]) => {
    const refusals: string[] = [];
    const warn = (fields: object, event: string): void => {
      if (event === "join-refused" && "error" in fields) refusals.push(String(fields.error));
    };
    const options = { join: servers(), formation: false };
    const logger = { ...silentLogger, warn };
    const stranger = await start(name.replaceAll(" ", "-"), parts, options, logger);
    // The node logs the refusal after its fourth try.
    await expect.poll(() => refusals[0], { timeout: 20_000 }).toMatch(reason);
    expect(stranger.clusterId).toBeNull();
    await stranger.close();
  });
  await Promise.all(attempts);
  expect(await state()).toEqual(before);
});

test("an operator who adds a node without the right certificate is told why it can't be reached", async () => {
  const before = await state();
  const own = tlsOptions(await authority.client());
  const strangers: [TlsParts | undefined, RegExp][] = [
    [undefined, /plain/],
    [await other.node(), /tlsCa/],
  ];
  for (const [at, [parts, reason]] of strangers.entries()) {
    const stranger = await start(`added-${at}`, parts, { bootstrap: false });
    const added = using(own, async (client) => client.cluster.addMember(stranger.rpcAddr));
    await expect(added).rejects.toMatchObject({
      code: "member-unreachable",
      message: expect.stringMatching(reason),
    });
    await stranger.close();
  }
  expect(await state()).toEqual(before);
});

test("a node doesn't start with certificates that the others would refuse", async () => {
  await expect(start("wrong", await authority.client())).rejects.toThrow(/DNS name node\.proglog/);
  const foreign = { ...(await other.node()), ca: authority.ca };
  await expect(start("wrong", foreign)).rejects.toThrow(/isn't signed by the CA/);
  const expired = await authority.node({ isExpired: true });
  await expect(start("wrong", expired)).rejects.toThrow(/has expired/);
  const argv = { join: servers().join(), "http-addr": "127.0.0.1:0" };
  const env = { PROGLOG_TLS_CA: expired.ca, PROGLOG_TLS_CERT: expired.cert };
  const inputs = { argv, env: { ...env, PROGLOG_TLS_KEY: expired.key } };
  const resolved = resolveOptions({ ...inputs, hostname: "gateway", readFile: () => "" });
  await expect(startGateway(gatewayOptions(resolved), silentLogger)).rejects.toThrow(/has expired/);
  const { tlsCert } = tlsOptions(await authority.node());
  await expect(start("wrong", undefined, { tlsCert })).rejects.toThrow(/also needs --tls-key/);
});

test("a running client is accepted once its expired certificate has been renewed", async () => {
  const files = savedIn(directory, await authority.client("late.example", { isExpired: true }));
  await using({ ...tlsOptions(files), deliveryTimeoutMs: 10_000 }, async (client) => {
    await expect(client.produce("refused")).rejects.toMatchObject({ code: "unauthenticated" });
    savedIn(directory, await authority.client("late.example"));
    const { offset } = await until("an append", async () => client.produce("accepted"));
    expect(offset).toBeGreaterThanOrEqual(0);
  });
});
