/** Roles, proxies, CA certificates and profiles, with mocks of S3, STS and a proxy on 127.0.0.1. */
import dns from "node:dns";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { IncomingMessage, Server } from "node:http";
import { createServer as createSecureServer } from "node:https";
import { syncBuiltinESMExports } from "node:module";
import { connect } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";

import { expect, onTestFinished, test, vi } from "vitest";

import { openBucket } from "../../../../src/agent/bucket/open-bucket.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { bucketLimits } from "../../../../src/service/bucket/limits.ts";
import { freePort } from "../../../support/cluster/ports.ts";
import { TestAuthority } from "../../../support/security/certificates.ts";
import { errorXml, mockStore, reply } from "./mock-store.ts";

const { signal } = new AbortController();
const role =
  "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>" +
  "<AccessKeyId>role</AccessKeyId><SecretAccessKey>x</SecretAccessKey>" +
  "</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";

function fileWith(text: string): string {
  const directory = mkdtempSync(join(tmpdir(), "proglog-aws-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "file"), text);
  return join(directory, "file");
}

function useRole(stsEndpoint: string): void {
  vi.stubEnv("AWS_ACCESS_KEY_ID", "");
  vi.stubEnv("AWS_ENDPOINT_URL_STS", stsEndpoint);
  vi.stubEnv("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/test");
  vi.stubEnv("AWS_WEB_IDENTITY_TOKEN_FILE", fileWith("token"));
}

function resolveToLoopback(): void {
  for (const resolver of [dns, dns.promises] as { lookup: (...given: never[]) => unknown }[]) {
    const { lookup } = resolver;
    const names = vi
      .spyOn(resolver, "lookup")
      .mockImplementation((_, ...more) => Reflect.apply(lookup, resolver, ["127.0.0.1", ...more]));
    onTestFinished(() => {
      names.mockRestore();
      syncBuiltinESMExports();
    });
  }
  syncBuiltinESMExports();
}

/** Reads an object twice with a new client. @returns Its text, or the error's. */
async function read(endpoint?: string): Promise<string> {
  const bucket = await openBucket({ address: "s3://name", endpoint });
  const get = async (): Promise<Buffer> => bucket.get("a", undefined, signal);
  return get()
    .then(get)
    .then(String, String)
    .finally(() => bucket.close());
}

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** S3 and STS behind a private authority, and a proxy that leads only there. */
async function secureStore() {
  await mockStore(reply(200));
  for (const name of ["NO_PROXY", "no_proxy"]) vi.stubEnv(name, "");
  const tls = await (await TestAuthority.make()).node();
  const store = createSecureServer(tls, (request, response) => {
    reply(200, request.method === "POST" ? role : "object")(response, request);
  });
  const port = await portOf(store);
  const tunnels: IncomingMessage[] = [];
  const proxy = createServer().on("connect", (request, socket) => {
    if (request.headers["proxy-authorization"] !== `Basic ${btoa("ada:p@ss")}`) {
      socket.end("HTTP/1.1 407 No\r\n\r\n");
      return;
    }
    tunnels.push(request);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(port, "127.0.0.1"), socket, () => undefined);
  });
  vi.stubEnv("AWS_CA_BUNDLE", fileWith(tls.ca));
  const proxyHost = `127.0.0.1:${await portOf(proxy)}`;
  return { endpoint: `https://127.0.0.1:${port}`, port, proxyHost, tunnels };
}

test.each([
  [403, "AccessDenied", "trust policy"],
  [400, "InvalidIdentityToken", "issuer and audience"],
  [400, "ExpiredTokenException", "has expired"],
])("%i %s from STS isn't blamed on the store", async (status, code, advice) => {
  const error = errorXml(code, "<Message>hidden</Message>").replace(/^.*\n/, "");
  const { endpoint } = await mockStore(reply(status, `<ErrorResponse>${error}</ErrorResponse>`));
  useRole(endpoint);
  const text = await read(endpoint);
  expect(text).toMatch(new RegExp(`STS answered ${status} ${code}.*${advice}`));
  expect(text).not.toContain("hidden");
});

test("an STS that can't be reached, and a missing token file, are named", async () => {
  const { endpoint } = await mockStore(reply(200));
  useRole(`http://127.0.0.1:${await freePort()}`);
  expect(await read(endpoint)).toMatch(/ECONNREFUSED.*reach STS/);
  vi.stubEnv("AWS_WEB_IDENTITY_TOKEN_FILE", `${fileWith("")}-not`);
  expect(await read(endpoint)).toContain("The token file can't be read (ENOENT)");
});

test("a failure to renew a role's credentials is named, and ends when STS is back", async () => {
  const expiry = `<Expiration>${new Date(Date.now() + 3_600_000).toISOString()}</Expiration>`;
  const grant = (key: string) =>
    reply(200, role.replace("role", key).replace("</Credentials>", `${expiry}$&`));
  const [store, sts] = [await mockStore(reply(200, "object")), await mockStore(grant("old"))];
  useRole(sts.endpoint);
  const bucket = await openBucket({ address: "s3://name", endpoint: store.endpoint });
  onTestFinished(() => bucket.close());
  const get = async (): Promise<string> => bucket.get("a", undefined, signal).then(String, String);
  expect(await get()).toBe("object");

  sts.answer = reply(503, "<ErrorResponse><Error><Code>Down</Code></Error></ErrorResponse>");
  store.answer = reply(403, errorXml("AccessDenied"));
  expect(await get()).toContain("The store answered 403");
  store.answer = (response, request) => {
    const isOld = request.headers.authorization?.includes("=old/") === true;
    (isOld ? reply(400, errorXml("ExpiredToken")) : reply(200, "object"))(response, request);
  };
  expect(await get()).toContain("STS answered 503 Down");
  expect(await get()).toContain("STS answered 503 Down");

  sts.answer = grant("new");
  await get();
  expect(await get()).toBe("object");
});

test("an STS that hangs is named just before the caller would give up", async () => {
  const timers = vi.spyOn(systemClock, "setTimer");
  onTestFinished(() => timers.mockRestore());
  const { endpoint } = await mockStore(() =>
    timers.mock.calls.findLast(([delayMs]) => delayMs === bucketLimits.requestMs - 1000)?.[1](),
  );
  useRole(endpoint);
  expect(await read(endpoint)).toMatch(/ETIMEDOUT.*reach STS/);
});

test("calls that the store refuses together share one renewal", async () => {
  const expired = role.replace("</Credentials>", "<Expiration>2000-01-01T00:00:00Z</Expiration>$&");
  const waiting: (() => void)[] = [];
  const store = await mockStore((response, request) => {
    waiting.push(() => reply(400, errorXml("ExpiredToken"))(response, request));
    if (waiting.length === 10) for (const answer of waiting) answer();
  });
  const sts = await mockStore(reply(200, expired));
  useRole(sts.endpoint);
  const bucket = await openBucket({ address: "s3://name", endpoint: store.endpoint });
  onTestFinished(() => bucket.close());
  await Promise.allSettled(
    Array.from({ length: 10 }, async () => bucket.get("a", undefined, signal)),
  );
  expect(sts.requests.length).toBeLessThan(10);
});

test("--bucket-virtual-hosted moves the bucket's name from the path to the host", async () => {
  resolveToLoopback();
  const store = await mockStore(reply(403, errorXml("VirtualHostDomainRequired")));
  const endpoint = store.endpoint.replace("127.0.0.1", "localhost");
  expect(await read(endpoint)).toContain("Add --bucket-virtual-hosted.");

  store.answer = reply(200, "object");
  const bucket = await openBucket({ address: "s3://name/pre", endpoint, isVirtualHosted: true });
  onTestFinished(() => bucket.close());
  await bucket.get("a", undefined, signal);
  expect(store.requests.map(({ headers, url }) => `${headers.host}${url}`)).toEqual([
    expect.stringMatching(/^localhost:\d+\/name\/a\b/),
    expect.stringMatching(/^name\.localhost:\d+\/pre\/a\b/),
  ]);
});

test("AWS_CA_BUNDLE names a private authority", async () => {
  const { endpoint } = await secureStore();
  expect(await read(endpoint)).toBe("object");
  vi.stubEnv("AWS_CA_BUNDLE", "");
  expect(await read(endpoint)).toContain("isn't trusted");
  vi.stubEnv("AWS_CA_BUNDLE", fileWith("nothing"));
  expect(await read(endpoint)).toContain("AWS_CA_BUNDLE must name");
});

test("requests to S3 and STS go through HTTPS_PROXY, unless NO_PROXY has the host", async () => {
  const { endpoint, port, proxyHost, tunnels } = await secureStore();
  vi.stubEnv("AWS_ENDPOINT_URL_S3", endpoint);
  vi.stubEnv("AWS_REGION", "us-east-1");
  useRole(`https://localhost:${port}`);
  vi.stubEnv("HTTPS_PROXY", `http://ada:p%40ss@${proxyHost}`);
  expect(await read()).toBe("object");
  const targets = new Set(tunnels.splice(0).map(({ url }) => url));
  expect([...targets]).toEqual([`localhost:${port}`, `127.0.0.1:${port}`]);

  vi.stubEnv("NO_PROXY", "host, 127.0.0.1");
  expect(await read()).toBe("object");
  expect(tunnels.map(({ url }) => url)).toEqual([`localhost:${port}`]);
  vi.stubEnv("AWS_CA_BUNDLE", "");
  expect(await read()).toContain("isn't trusted");
});

test("a proxy's refusal is named, without its password", async () => {
  const { endpoint, proxyHost } = await secureStore();
  vi.stubEnv("AWS_ENDPOINT_URL_S3", endpoint);
  vi.stubEnv("AWS_REGION", "us-east-1");
  vi.stubEnv("HTTPS_PROXY", `ada:hidden@${proxyHost}`);
  expect(await read()).toMatch(/^BucketError: The proxy answered 407\. Check [^@]*$/);
});

test.each(["127.0.0.1", "localhost"])("--bucket-endpoint at %s needs no NO_PROXY", async (host) => {
  const { port, proxyHost } = await secureStore();
  vi.stubEnv("HTTPS_PROXY", proxyHost);
  expect(await read(`https://${host}:${port}`)).toBe("object");
});

test("a private store needs no NO_PROXY with --bucket-virtual-hosted either", async () => {
  resolveToLoopback();
  const { port, proxyHost } = await secureStore();
  vi.stubEnv("HTTPS_PROXY", proxyHost);
  const endpoint = `https://localhost:${port}`;
  const bucket = await openBucket({ address: "s3://name", endpoint, isVirtualHosted: true });
  onTestFinished(() => bucket.close());
  // The store is reached, but its certificate lacks the bucket's name.
  await expect(bucket.get("a", undefined, signal)).rejects.toThrow("ALTNAME");
});

test("a profile's region counts, unless --bucket-endpoint is given", async () => {
  const { endpoint, requests } = await mockStore(reply(200, "object"));
  for (const name of ["AWS_REGION", "AWS_DEFAULT_REGION"]) vi.stubEnv(name, undefined);
  vi.stubEnv("AWS_CONFIG_FILE", fileWith("[default]\nregion=eu-north-1\n"));
  vi.stubEnv("AWS_ENDPOINT_URL_S3", endpoint);
  await read();
  expect(requests.at(-1)?.headers.authorization).toContain("/eu-north-1/");
  await read(endpoint);
  expect(requests.at(-1)?.headers.authorization).toContain("/us-east-1/");
});
