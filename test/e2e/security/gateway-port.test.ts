/** A gateway's gRPC port is no way around the gateway's access file or its client certificates. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { savedIn, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.ts";

type Setup = "nothing" | "a file" | "a file that isn't enforced" | "optional TLS" | "required TLS";

async function begin(ofGateway: Setup, ofNode: Setup) {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const authority = await TestAuthority.make();
  const { ca, cert, key } = savedIn(cluster.directory, await authority.node());
  const writeAccess = (owner: string, enforce: boolean): string => {
    const path = join(cluster.directory, `${owner}-access.json`);
    writeFileSync(path, JSON.stringify({ ...accessContent, enforce }));
    return path;
  };
  const flagsOf = (owner: string, setup: Setup): string[] => {
    if (setup === "nothing") return [];
    if (setup.includes("file")) return ["--access-file", writeAccess(owner, setup === "a file")];
    const mode = setup === "required TLS" ? "require" : "accept";
    return ["--tls-ca", ca, "--tls-cert", cert, "--tls-key", key, "--tls", mode];
  };
  const node = await cluster.prepare();
  node.start(flagsOf("node", ofNode));
  const address = `127.0.0.1:${await freePort()}`;
  const flags = ["--rpc-proxy-addr", address, ...flagsOf("gateway", ofGateway)];
  const gateway = await GatewayProcess.start(cluster.directory, [node.rpcAddr], flags);
  onTestFinished(async () => gateway.close());
  await gateway.untilReady();
  /** Appends through the gRPC port. @returns `appended`, or the code of the error. */
  const append = async (secrets: object = {}, deliveryTimeoutMs = 30_000): Promise<string> => {
    const options = { servers: [address], discovery: false, deliveryTimeoutMs, ...secrets };
    const client = new Client({ ...options, onWarning: () => undefined });
    return client
      .produce("hello")
      .then(() => "appended")
      .catch((error: unknown) => (error as { code: string }).code)
      .finally(async () => client.close());
  };
  const secretsFor = (setup: Setup, client: TlsParts): object => {
    if (setup.includes("file")) return { token: tokenOf("write") };
    return setup === "nothing"
      ? {}
      : { tlsCa: client.ca, tlsCert: client.cert, tlsKey: client.key };
  };
  const secrets = secretsFor(ofNode, await authority.client());
  const log = (): string => gateway.log(1_000_000);
  const untilReported = async () =>
    until("the error", async () => /.*rpc-proxy-member-open.*/.exec(log())?.[0]);
  /** A refused connection looks like a server that is down. */
  const expectClosed = async (): Promise<void> => {
    expect(await append({}, 1000)).toMatch(/unavailable|timeout/);
  };
  return { node, gateway, append, secrets, log, untilReported, expectClosed, writeAccess };
}

test.each<[Setup, Setup]>([
  ["a file", "nothing"],
  ["a file", "a file that isn't enforced"],
  ["required TLS", "optional TLS"],
])("a gateway with %s passes no connection to a node with %s", async (ofGateway, ofNode) => {
  const { node, untilReported, expectClosed } = await begin(ofGateway, ofNode);
  await expectClosed();
  expect(await untilReported()).toMatch(
    /"level":(50|"error").*Protect the nodes.*turn the port off/,
  );
  expect((await ask(`${node.httpUrl}/cluster`)).body).toMatchObject({ endOffset: 0 });
});

test.each<[Setup, Setup, string]>([
  ["nothing", "nothing", "appended"],
  ["a file", "a file", "unauthenticated"],
  ["a file that isn't enforced", "a file that isn't enforced", "appended"],
  ["optional TLS", "optional TLS", "appended"],
  ["optional TLS", "required TLS", "unauthenticated"],
  ["required TLS", "required TLS", "unauthenticated"],
])(
  "a gateway with %s serves a node with %s, and doesn't complain",
  async (ofGateway, ofNode, anonymous) => {
    const { append, secrets, log } = await begin(ofGateway, ofNode);
    expect([await append(secrets), await append()]).toEqual(["appended", anonymous]);
    expect(log()).not.toContain("rpc-proxy-");
  },
);

test("the port follows a node that restarts without protection, and then turns it on", async () => {
  const scene = await begin("a file", "a file");
  const { node, gateway, append, secrets, writeAccess } = scene;
  for (let count = 0; count < 3; count += 1) expect(await append(secrets)).toBe("appended");
  expect(readFileSync(node.logPath, "utf8").match(/"unauthenticated"/g)).toHaveLength(1);

  await node.kill9();
  node.start(["--access-file", writeAccess("node", false)]);
  await scene.untilReported();
  await scene.expectClosed();
  const url = `${gateway.httpUrl}/Data?offset=2`;
  expect((await ask(url)).status).toBe(401);
  expect((await ask(url, { headers: bearer("read") })).status).toBe(200);

  writeAccess("node", true);
  expect([await append(secrets), await append()]).toEqual(["appended", "unauthenticated"]);
  expect(scene.log()).not.toContain("rpc-proxy-unchecked");
});

test("the port closes when only the gateway starts to enforce its file", async () => {
  const scene = await begin("a file that isn't enforced", "a file that isn't enforced");
  expect(await scene.append()).toBe("appended");
  scene.writeAccess("gateway", true);
  await scene.untilReported();
  await scene.expectClosed();
});
