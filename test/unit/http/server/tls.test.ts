/** The gateway with TLS: which callers it accepts, and what it tells the others. */
import { once } from "node:events";
import { Agent, request } from "node:https";
import type { RequestOptions } from "node:https";
import { connect } from "node:tls";

import { beforeAll, expect, onTestFinished, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { Access } from "../../../../src/security/access.ts";
import { TlsFiles } from "../../../../src/wire/tls/tls-files.ts";
import { TestAuthority } from "../../../support/security/certificates.ts";
import type { TlsParts } from "../../../support/security/certificates.ts";
import { call, eventually, expectProblem, RawClient, startGateway } from "../harness.ts";
import type { Gateway } from "../harness.ts";
import { MemoryNode } from "../memory-services.ts";

let authority: TestAuthority;
let node: TlsParts;
let client: TlsParts;

beforeAll(async () => {
  authority = await TestAuthority.make();
  node = await authority.node();
  client = await authority.client();
});

async function startSecured(requiresTls = true): Promise<Gateway> {
  const access = new Access(undefined, { requiresTls });
  const files = new TlsFiles(node, systemClock);
  return startGateway({}, new MemoryNode(), access, systemClock, files);
}

interface Answer {
  readonly status: number;
  readonly location: string | undefined;
  readonly body: Readonly<Record<string, unknown>>;
}

/** Sends a request over TLS. The host name in the node's certificate is verified. */
async function askSecurely(
  { port }: Gateway,
  path: string,
  { body, ...options }: RequestOptions & { readonly body?: string | Buffer } = {},
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const where = { host: "localhost", family: 4, port, path, ca: node.ca };
    const sent = request({ ...where, ...options }, (answer) => {
      const { statusCode: status = 0, headers } = answer;
      let text = "";
      answer.setEncoding("utf8").on("data", (chunk: string) => (text += chunk));
      answer.on("end", () => {
        resolve({ status, location: headers.location, body: JSON.parse(text) });
      });
    });
    sent.on("error", reject).end(body);
  });
}

const append = { method: "POST", headers: { "content-type": "text/plain" } };

test("a client with a certificate appends and reads, again and again on one connection", async () => {
  const gateway = await startSecured();
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  onTestFinished(() => agent.destroy());
  const { cert, key } = client;
  const large = "x".repeat(900_000);
  for (const [offset, value] of ["one", large, "three"].entries()) {
    const written = await askSecurely(gateway, "/Data", {
      ...{ ...append, agent, cert, key },
      body: value,
    });
    expect(written).toMatchObject({ status: 201, body: { offset } });
    const read = await askSecurely(gateway, `/Data?offset=${offset}`, { agent, cert, key });
    expect(read.body["message"]).toBe(value);
  }
});

test("a caller is refused with the reason, and appends nothing", async () => {
  const gateway = await startSecured();
  const expired = await authority.client("late.example", { isExpired: true });
  const foreign = await (await TestAuthority.make()).client();
  const refusals: [Partial<TlsParts>, string][] = [
    [{}, "requires"],
    [expired, "expired"],
    [foreign, "tlsCa"],
  ];
  for (const [{ cert, key }, reason] of refusals) {
    const { status, body } = await askSecurely(gateway, "/Data", {
      ...{ ...append, cert, key },
      body: "refused",
    });
    expect(status, reason).toBe(401);
    expect(body).toMatchObject({ code: "unauthenticated", outcome: "not_applied" });
    expect(body["detail"]).toContain(reason);
  }
  expect(gateway.node.records).toHaveLength(0);
});

test("plain text gets an answer that asks for TLS, except on probes", async () => {
  const gateway = await startSecured();
  for (const path of ["/Data?offset=0", "/cluster", "/openapi.json", "/"]) {
    const problem = await expectProblem(await call(gateway, path), 401, "unauthenticated");
    expect(problem["detail"]).toContain("https:");
  }
  for (const path of ["/livez", "/readyz"]) {
    expect((await call(gateway, path)).status, path).toBe(200);
    expect((await askSecurely(gateway, path)).status, path).toBe(200);
  }
});

test("plain text and TLS have the same effect while the gateway accepts both", async () => {
  const gateway = await startSecured(false);
  expect((await call(gateway, "/Data", { ...append, body: "plain" })).status).toBe(201);
  expect((await askSecurely(gateway, "/Data", { ...append, body: "secure" })).status).toBe(201);
  expect(gateway.node.records).toHaveLength(2);
});

test("a redirect to the leader stays on TLS", async () => {
  const gateway = await startSecured(false);
  const httpAddr = "leader.example:5000";
  gateway.node.follow({ id: "2", name: "two", rpcAddr: "leader.example:8400", httpAddr });
  const target = "/Data?key=a";
  const secure = await askSecurely(gateway, target, { ...append, body: "a" });
  expect(secure).toMatchObject({ status: 307, location: `https://leader.example:5000${target}` });
  const plain = await call(gateway, target, { ...append, body: "a" });
  expect(plain.headers.get("location")).toBe(`http://leader.example:5000${target}`);
});

test("closing doesn't wait for idle connections, nor for unfinished handshakes", async () => {
  const gateway = await startSecured();
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  await askSecurely(gateway, "/livez", { agent });
  const stuck = new RawClient(gateway.port).send("\x16\x03\x01");
  const silent = new RawClient(gateway.port);
  await call(gateway, "/livez");
  await gateway.gateway.close();
  expect(gateway.warnings).not.toContain("http-close-cut-connections");
  await Promise.all([stuck.closed(), silent.closed()]);
});

const whole = "POST /Data?body=raw HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\na";

async function connectSecurely({ port }: Gateway) {
  const socket = connect({
    ...client,
    ca: node.ca,
    host: "127.0.0.1",
    servername: "localhost",
    port,
  });
  await once(socket, "secureConnect");
  return socket;
}

test("a sender that has closed its side gets its answer, with and without TLS", async () => {
  const gateway = await startSecured(false);
  const plain = new RawClient(gateway.port);
  plain.socket.end(whole);
  expect(await plain.closed()).toMatch(/^HTTP\/1.1 201/);
  const secure = (await connectSecurely(gateway)).end(whole);
  expect((await secure.toArray()).join("")).toMatch(/^HTTP\/1.1 201/);
});

test("appends are stored although their senders close the connection at once", async () => {
  const gateway = await startSecured();
  for (let nth = 0; nth < 10; nth += 1) {
    const socket = await connectSecurely(gateway);
    socket.write(whole, () => socket.destroy());
  }
  await eventually(() => gateway.node.records.length === 10, "all records");
});
