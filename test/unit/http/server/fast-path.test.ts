/** What the fast path does over time: timeouts, pipelining, slow readers and stops (ADR-0034). */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { Agent, request } from "node:http";
import { Socket } from "node:net";
import { Duplex } from "node:stream";
import { connect as connectSecurely } from "node:tls";

import { beforeEach, expect, onTestFinished, test, vi } from "vitest";

import { systemClock } from "../../../../src/common/system.js";
import { PlainConnection } from "../../../../src/http/fast-path/plain-connection.js";
import { HeadLines } from "../../../../src/http/fast-path/plain-reply.js";
import { plainRequestOf } from "../../../../src/http/fast-path/plain-request.js";
import { resolveHttpOptions } from "../../../../src/http/options.js";
import { TlsFiles } from "../../../../src/wire/tls-files.js";
import { TestAuthority } from "../../../support/security/certificates.js";
import { eventually, nodeLimits, post, RawClient, startGateway } from "../harness.js";

const append = (body: string, target = "/Data"): string =>
  `POST ${target} HTTP/1.1\r\nHost: a\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
const offsetsIn = (text: string): number[] =>
  [...text.matchAll(/\{"offset":(\d+)/g)].map(([, offset]) => Number(offset));

/** The number of requests that node:http has read in this test. */
let parsedCount = 0;

beforeEach(() => {
  parsedCount = 0;
  const count = (): void => void (parsedCount += 1);
  subscribe("http.server.request.start", count);
  return () => void unsubscribe("http.server.request.start", count);
});

test("the appends of fetch and of Node's own client take the fast path", async () => {
  const gateway = await startGateway();
  expect((await post(gateway, { message: 1 })).status).toBe(201);
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  const sent = request(`${gateway.url}/logs/orders/data`, { method: "POST", agent }).end("a");
  expect((await once(sent, "response"))[0].statusCode).toBe(201);
  expect(parsedCount).toBe(0);
});

test.each([
  ["a second length", "Host: a\r\nContent-Length: 1\r\ncontent-length: 1"],
  ["a transfer encoding", "Host: a\r\nContent-Length: 1\r\nTransfer-Encoding: chunked"],
  ["a length with a sign", "Host: a\r\nContent-Length: +1"],
  ["a length that is too small", "Host: a\r\nContent-Length: 0"],
  ["a length that is too large", "Host: a\r\nContent-Length: 2"],
  ["space before a colon", "Host: a\r\nContent-Length : 1"],
  ["a bare line feed", "Host: a\nAccept: b\r\nContent-Length: 1"],
  ["a folded line", "Host: a\r\n b\r\nContent-Length: 1"],
  ["no host", "Content-Length: 1"],
  ["an origin", "Host: a\r\nContent-Length: 1\r\nOrigin: https://b"],
])("a request with %s isn't plain", (_, headers) => {
  const read = (lines: string) =>
    plainRequestOf(Buffer.from(`POST /Data HTTP/1.1\r\n${lines}\r\n\r\nx`), new Socket());
  expect(read("Host: a\r\nContent-Length: 1")?.body.toString()).toBe("x");
  expect(read(headers)).toBeUndefined();
});

test("a header's value can't break its line", () => {
  const lines = new HeadLines(systemClock, 1000);
  for (const value of ["a\r\nb: c", "a\r\n", "a\n"]) {
    expect(() => lines.header("Location", value)).toThrow(TypeError);
  }
});

test.each([false, true])(
  "requests that follow a waiting one keep their order (TLS: %s)",
  async (isSecure) => {
    const tls = isSecure ? await (await TestAuthority.make()).node() : undefined;
    const files = tls && new TlsFiles(tls, systemClock);
    const { node, port } = await startGateway({}, undefined, undefined, systemClock, files);
    const secure = { host: "127.0.0.1", port, servername: "localhost", ca: tls?.ca };
    const socket = isSecure ? connectSecurely(secure) : new Socket().connect(port, "127.0.0.1");
    onTestFinished(() => void socket.destroy());
    let received = "";
    socket.on("data", (bytes) => (received += String(bytes)));
    const numbers = (count: number): string => Array.from({ length: count }, (_, n) => n).join();
    const bodies = ["first", "second", numbers(5000), "fourth", numbers(3000), "last"];
    node.hold();
    for (const body of bodies) {
      await new Promise((resolve) => socket.write(append(body), resolve));
      await eventually(() => node.waiting === 1, "the first append waits");
    }
    node.release();
    await eventually(() => offsetsIn(received).length === bodies.length, "all are answered");
    expect(offsetsIn(received)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(node.records.map(({ value }) => String(value))).toEqual(bodies);
    expect(parsedCount).toBeGreaterThan(0);
    expect(parsedCount).toBeLessThan(bodies.length);
  },
);

test("the next request isn't read before the socket has sent the last answer", async () => {
  const sent: (() => void)[] = [];
  const stream = new Duplex({ read() {}, write: (_bytes, _encoding, done) => sent.push(done) });
  const serve = vi.fn((_request, reply) => {
    reply.writeHead(201, {});
    reply.end("");
  });
  const handOver = vi.fn();
  const options = resolveHttpOptions(nodeLimits);
  const server = { options, lines: new HeadLines(systemClock, 1000), onTimeout() {} };
  const socket = Object.assign(stream, { setTimeout() {} }) as unknown as Socket;
  new PlainConnection(socket, { ...server, serve, handOver }).start();
  stream.push(append("one"));
  stream.push(append("two"));
  await eventually(() => stream.isPaused(), "the socket is paused");
  expect(serve).toHaveBeenCalledTimes(1);
  sent.shift()?.();
  await eventually(() => serve.mock.calls.length === 2, "the second request is served");
  expect(handOver).not.toHaveBeenCalled();
});

test("an idle connection is closed by its own time limit, but not while it waits", async () => {
  const short = { headersTimeoutMs: 1000, requestTimeoutMs: 1000, stallTimeoutMs: 20 };
  const { node, port } = await startGateway({ ...short, keepAliveTimeoutMs: 300 });
  const [unused, client] = [new RawClient(port), new RawClient(port)];
  node.hold();
  client.send(append("a"));
  expect(await unused.closed()).toBe("");
  expect(client.isClosed).toBe(false);
  const releasedMs = performance.now();
  node.release();
  expect(offsetsIn(await client.closed())).toEqual([0]);
  expect(performance.now() - releasedMs).toBeGreaterThan(250);
  expect(parsedCount).toBe(0);
});

test("a part of a request has the same time limit after the fast path", async () => {
  const { port } = await startGateway({ headersTimeoutMs: 500, requestTimeoutMs: 500 });
  const client = new RawClient(port).send(append("a"));
  await eventually(() => offsetsIn(client.received).length === 1, "the append is answered");
  client.send(append("unfinished").slice(0, -1));
  expect(await client.closed()).toContain("The request did not arrive in time");
});

test("a stop closes idle connections, answers a waiting append, and starts no other", async () => {
  const { node, port, gateway, warnings } = await startGateway();
  const idle = new RawClient(port).send(append("a"));
  await eventually(() => offsetsIn(idle.received).length === 1, "the append is answered");
  node.hold();
  const waiting = new RawClient(port).send(append("b"));
  await eventually(() => node.waiting === 1, "the append waits");
  waiting.send(append("c"));
  const closed = gateway.close();
  await idle.closed();
  node.release();
  expect(await waiting.closed()).toMatch(/^HTTP\/1.1 201 .*Connection: close\r\n.*"offset":1/s);
  await closed;
  expect([node.endOffset, parsedCount, warnings]).toEqual([2, 0, []]);
});

test("the limit of appends holds, and a client that goes frees its slot", async () => {
  const { node, port } = await startGateway({ appendsInFlightMax: 1 });
  node.hasTooFewCopies = true;
  const patient = append("a", "/Data?w=all&timeoutMs=60000");
  const first = new RawClient(port).send(patient);
  await eventually(() => node.waiting === 1, "the append waits for copies");
  const second = new RawClient(port).send(patient);
  await eventually(() => second.received.includes("overloaded"), "the next one is refused");
  first.socket.destroy();
  await eventually(() => node.waiting === 0, "the wait ends");
  node.hasTooFewCopies = false;
  second.send(patient);
  await eventually(() => offsetsIn(second.received).length === 1, "the slot is free");
  expect(parsedCount).toBe(0);
});
