/** Clients that are slow, broken or disconnect, and a gateway that starts and stops. */
import { describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { systemBudget, systemClock } from "../../../../src/common/system.ts";
import { Exchange } from "../../../../src/http/exchange.ts";
import { resolveHttpOptions } from "../../../../src/http/options.ts";
import { problemAnswer } from "../../../../src/http/response/problem.ts";
import { HttpServer } from "../../../../src/http/server.ts";
import { refusedWith } from "../../../support/refused.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import {
  call,
  eventually,
  expectProblem,
  nodeLimits,
  post,
  RawClient,
  readerOf,
  readUntil,
  startGateway,
} from "../harness.ts";
import { MemoryNode, memoryServices } from "../memory-services.ts";

const head = "POST /Data HTTP/1.1\r\nHost: a\r\nContent-Type: text/plain\r\n";

describe("a connection between two requests", () => {
  const request = "GET /livez HTTP/1.1\r\nHost: a\r\n\r\n";
  const answers = ({ received }: RawClient): number => received.split('{"live":true}').length - 1;

  test("stays open for longer than load balancers keep it, but clients are told a shorter time", async () => {
    expect(resolveHttpOptions(nodeLimits).keepAliveTimeoutMs).toBeGreaterThan(600_000);
    const answer = await call(await startGateway(), "/livez");
    expect(answer.headers.get("keep-alive")).toBe("timeout=10");
  });

  test("is closed by its own time limit, not by those for slow requests and slow readers", async () => {
    const slow = { headersTimeoutMs: 100, requestTimeoutMs: 100, stallTimeoutMs: 100 };
    const limits = { ...slow, keepAliveToldMs: 100, keepAliveTimeoutMs: 5000 };
    const gateway = await startGateway(limits);
    const client = new RawClient(gateway.port).send(request);
    await eventually(() => answers(client) === 1, "the first request is answered");
    await new Promise((resolve) => setTimeout(resolve, 2000));
    client.send(request);
    await eventually(() => answers(client) === 2, "the second request is answered");
    await client.closed();
  });

  test("is closed after some seconds if the gateway has no place for others", async () => {
    const isPast = { value: false };
    const clock = { ...systemClock, now: () => systemClock.now() + (isPast.value ? 20_000 : 0) };
    const gateway = await startGateway({ connectionsMax: 4 }, undefined, undefined, clock);
    const idle = new RawClient(gateway.port).send(request);
    const active = new RawClient(gateway.port).send(request);
    const busy = new RawClient(gateway.port).send(
      "GET /Data?offset=0&wait=60s HTTP/1.1\r\nHost: a\r\n\r\n",
    );
    const areServed = () => answers(idle) + answers(active) + gateway.node.openReads === 3;
    await eventually(areServed, "three are served");
    isPast.value = true;
    active.send(request);
    await eventually(() => answers(active) === 2, "one is served again");
    const last = new RawClient(gateway.port).send(request);
    await idle.closed();
    const next = new RawClient(gateway.port).send(request);
    await eventually(() => answers(last) + answers(next) === 2, "two more are served");
    expect(active.isClosed).toBe(false);
    expect(busy.isClosed).toBe(false);
  });

  test("makes room even if the last place was taken before it became idle", async () => {
    const isPast = { value: false };
    const clock = { ...systemClock, now: () => systemClock.now() + (isPast.value ? 20_000 : 0) };
    const gateway = await startGateway({ connectionsMax: 1 }, undefined, undefined, clock);
    const idle = new RawClient(gateway.port).send(request);
    await eventually(() => answers(idle) === 1, "it is served");
    isPast.value = true;
    await new RawClient(gateway.port).closed();
    await idle.closed();
    const next = new RawClient(gateway.port).send(request);
    await eventually(() => answers(next) === 1, "the next one is served");
  });
});

describe("broken clients", () => {
  test.each([
    ["something other than HTTP", "\x16\x03\x01\x02\x00\x01\x00\r\n\r\n"],
    ["a broken request line", "GET\r\n\r\n"],
    ["a header without a name", "GET /livez HTTP/1.1\r\n: x\r\n\r\n"],
    ["HTTP/1.1 without a Host", "GET /livez HTTP/1.1\r\nConnection: close\r\n\r\n"],
    ["two lengths", `${head}Content-Length: 1\r\nContent-Length: 2\r\n\r\nx`],
    ["length and chunks", `${head}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\nx`],
    ["a chunk without a size", `${head}Transfer-Encoding: chunked\r\n\r\nzz\r\n`],
    ["headers over 32 KiB", `GET /livez HTTP/1.1\r\nHost: a\r\nX: ${"x".repeat(40_000)}\r\n\r\n`],
  ])("%s gets 400, and the connection closes", async (_, text) => {
    const gateway = await startGateway();
    const received = await new RawClient(gateway.port).send(text).closed();
    expect(received).toMatch(/^HTTP\/1\.1 400 /);
    expect(received).toContain("application/problem+json");
    expect(received).toContain("X-Proglog-Node: one");
    expect(received).toContain('"outcome":"not_applied"');
    expect(gateway.node.endOffset).toBe(0);
    expect((await call(gateway, "/livez")).status).toBe(200);
  });

  test("an incomplete body times out, and nothing of it is applied", async () => {
    const gateway = await startGateway({ headersTimeoutMs: 500, requestTimeoutMs: 1000 });
    const client = new RawClient(gateway.port).send(`${head}Content-Length: 10\r\n\r\nhalf`);
    const received = await client.closed();
    expect(received).toMatch(/^HTTP\/1\.1 400 /);
    expect(received).toContain("did not arrive in time");
    expect(gateway.node.endOffset).toBe(0);
    expect(gateway.errors).toEqual([]);
  });

  test("an incomplete head times out, and the answer says so", async () => {
    const gateway = await startGateway({ headersTimeoutMs: 500 });
    const received = await new RawClient(gateway.port).send("GET /livez HTTP/1.1\r\n").closed();
    expect(received).toMatch(/^HTTP\/1\.1 400 /);
    expect(received).toContain("did not arrive in time");
  });

  test("a connection without a request is closed without an answer", async () => {
    const gateway = await startGateway({ headersTimeoutMs: 100 });
    expect(await new RawClient(gateway.port).closed()).toBe("");
  });

  test("a CONNECT is closed without an answer", async () => {
    const gateway = await startGateway();
    const client = new RawClient(gateway.port).send("CONNECT a:1 HTTP/1.1\r\nHost: a\r\n\r\n");
    expect(await client.closed()).toBe("");
  });

  test("a connection that is reset within a body doesn't affect other clients", async () => {
    const gateway = await startGateway();
    for (let reset = 0; reset < 20; reset += 1) {
      const client = new RawClient(gateway.port).send(`${head}Content-Length: 10\r\n\r\nhalf`);
      client.socket.once("connect", () => client.socket.resetAndDestroy());
      await client.closed();
    }
    expect((await post(gateway, { message: 1 })).status).toBe(201);
    expect(gateway.node.endOffset).toBe(1);
    expect(gateway.errors).toEqual([]);
  });

  test("500 slow connections don't delay other clients", async () => {
    const gateway = await startGateway();
    const slow = Array.from({ length: 500 }, (_, ordinal) =>
      new RawClient(gateway.port).send(
        ordinal % 2 === 0 ? "GET /livez HTT" : `${head}Content-Length: 1000\r\n\r\nx`,
      ),
    );
    await eventually(() => slow.every((client) => !client.socket.connecting), "all are connected");
    const startMs = performance.now();
    for (let served = 0; served < 100; served += 1) {
      expect((await post(gateway, { message: served })).status).toBe(201);
    }
    expect(performance.now() - startMs).toBeLessThan(5000);
    for (const client of slow) client.send("x");
    expect(slow.some((client) => client.isClosed)).toBe(false);
  });

  test("connections beyond the limit are closed, and the others stay open", async () => {
    const gateway = await startGateway({ connectionsMax: 3 });
    const kept = Array.from({ length: 3 }, () => new RawClient(gateway.port));
    for (const client of kept) client.send("GET /livez HTTP/1.1\r\nHost: a\r\n\r\n");
    await eventually(() => kept.every((client) => client.received !== ""), "three are served");
    expect(await new RawClient(gateway.port).closed()).toBe("");
    expect(kept.every((client) => !client.isClosed)).toBe(true);
  });

  test("pipelined requests are answered in order", async () => {
    const gateway = await startGateway();
    const body = (text: string): string => `${head}Content-Length: 1\r\n\r\n${text}`;
    const client = new RawClient(gateway.port).send(
      `${body("a")}${body("b")}GET /Data?offset=0 HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`,
    );
    const received = await client.closed();
    expect(received.match(/HTTP\/1\.1 \d+/g)).toEqual([
      "HTTP/1.1 201",
      "HTTP/1.1 201",
      "HTTP/1.1 200",
    ]);
  });

  test.each([
    ["a body longer than announced", "more\r\n\r\n"],
    ["an incomplete second request", "GET /livez HT"],
  ])("%s closes the connection without a false answer to the append before it", async (_, text) => {
    const gateway = await startGateway({ headersTimeoutMs: 100, requestTimeoutMs: 200 });
    gateway.node.hold();
    const client = new RawClient(gateway.port).send(`${head}Content-Length: 1\r\n\r\nx${text}`);
    expect(await client.closed()).toBe("");
    gateway.node.release();
    await eventually(() => gateway.node.endOffset === 1, "the append is applied");
  });

  test("one connection can have a limited number of requests at once", async () => {
    const gateway = await startGateway();
    const wait = "GET /Data?offset=9&wait=300s HTTP/1.1\r\nHost: a\r\n\r\n";
    const client = new RawClient(gateway.port).send(wait.repeat(1500));
    await eventually(() => gateway.node.openReads === 1024, "1024 requests wait");
    gateway.node.add(...Array.from({ length: 10 }, () => ({ value: Buffer.from("x") })));
    await eventually(() => client.received.split("HTTP/1.1 ").length === 1501, "all are answered");
    expect(client.received).toMatch(/^HTTP\/1\.1 200 [^]*HTTP\/1\.1 429 /);
  });

  test("a client that doesn't read small answers is cut off", async () => {
    const gateway = await startGateway({ connectionsMax: 1, stallTimeoutMs: 300 });
    gateway.node.add({ value: Buffer.alloc(15_000, "x") });
    const deaf = new RawClient(gateway.port);
    deaf.socket.pause();
    // The sockets' own buffers take the first answers. The following ones wait in the gateway.
    for (let turn = 0; turn < 60; turn += 1) {
      deaf.send("GET /Data?offset=0 HTTP/1.1\r\nHost: a\r\n\r\n".repeat(60));
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    const isServed = async (): Promise<boolean> => {
      const request = "GET /livez HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
      return (await new RawClient(gateway.port).send(request).closed()) !== "";
    };
    await expect.poll(isServed, { timeout: 5000 }).toBe(true);
  });

  test("large answers that wait for slow readers are limited, and the readers are cut off", async () => {
    const gateway = await startGateway({ answerBytesInFlightMax: 9_000_000, stallTimeoutMs: 2000 });
    const value = Buffer.alloc(3_900_000, "x");
    gateway.node.add({ value });
    const slow = Array.from({ length: 6 }, () => {
      const client = new RawClient(gateway.port);
      client.socket.pause();
      return client;
    });
    const answered = async (): Promise<number> => {
      const response = await call(gateway, "/Data");
      await response.arrayBuffer();
      return response.status;
    };
    const askAll = async (): Promise<number> => {
      // The sockets' own buffers take the first answers. The following ones wait in the gateway.
      for (const client of slow) client.send("GET /Data HTTP/1.1\r\nHost: a\r\n\r\n");
      return answered();
    };
    await expect.poll(askAll, { timeout: 10_000 }).toBe(429);
    // None of the slow clients reads any further, so the gateway must have cut them off.
    await expect.poll(answered, { timeout: 10_000 }).toBe(200);
  });

  test("a client that has read a large answer isn't cut off later", async () => {
    const clock = new ManualClock();
    const gateway = await startGateway({}, undefined, undefined, clock);
    gateway.node.add({ value: Buffer.alloc(100_000, "x") });
    expect((await call(gateway, "/Data?offset=0")).status).toBe(200);
    await eventually(() => clock.timerCount === 0, "its time limit ends");
  });

  test("a bug in the node returns 500 without details, and is logged", async () => {
    const gateway = await startGateway();
    Object.defineProperty(gateway.node, "startOffset", {
      get: () => {
        throw new TypeError("undefined is not an offset");
      },
    });
    const problem = await expectProblem(await call(gateway, "/Data"), 500, "internal");
    expect(problem).toMatchObject({ outcome: null });
    expect(JSON.stringify(problem)).not.toMatch(/undefined|TypeError/);
    expect(gateway.errors).toEqual(["http-request-failed"]);
  });
});

describe("close", () => {
  test("ends streams, cuts idle connections and finishes other answers", async () => {
    const gateway = await startGateway();
    gateway.node.add({ value: Buffer.from("x") });
    const accept = { headers: { accept: "text/event-stream" } };
    const follower = readerOf(await call(gateway, "/Data", accept));
    await readUntil(follower, "id: 0");
    const idle = new RawClient(gateway.port).send("GET /livez HTTP/1.1\r\nHost: a\r\n\r\n");
    await eventually(() => idle.received !== "", "the idle one was served");
    const silent = new RawClient(gateway.port);
    await eventually(() => !silent.socket.connecting, "the silent one is connected");
    gateway.node.hold();
    const append = new RawClient(gateway.port).send(`${head}Content-Length: 1\r\n\r\nx`);
    await eventually(() => gateway.node.waiting > 1, "the append waits for its commit");
    const closed = gateway.gateway.close();
    expect(gateway.gateway.close()).toBe(closed);
    expect((await follower.read()).done).toBe(true);
    await idle.closed();
    await silent.closed();
    gateway.node.release();
    const answer = await append.closed();
    expect(answer).toMatch(/^HTTP\/1\.1 201 /);
    expect(answer).toMatch(/^connection: close\r$/im);
    await closed;
    expect(gateway.node.openStreams).toBe(0);
    await expect(fetch(`${gateway.url}/livez`)).rejects.toThrow();
  });

  test("answers clients that wait for a record", async () => {
    const gateway = await startGateway();
    const waiting = call(gateway, "/Data?offset=0&wait=300s");
    await eventually(() => gateway.node.openReads === 1, "the read waits");
    const closed = gateway.gateway.close();
    await expectProblem(await waiting, 503, "unavailable");
    await closed;
  });

  test("answers appends that wait for more copies", async () => {
    const gateway = await startGateway();
    gateway.node.hasTooFewCopies = true;
    const append = post(gateway, { message: 1, w: "all", timeoutMs: 600_000 });
    await eventually(() => gateway.node.endOffset === 1, "the append is committed");
    const closed = gateway.gateway.close();
    const problem = await expectProblem(await append, 504, "write-concern-timeout");
    expect(problem).toMatchObject({ outcome: "applied", offset: 0 });
    await closed;
  });

  test("closes a connection as soon as its client has read the last answer", async () => {
    const gateway = await startGateway({ closeTimeoutMs: 600_000 });
    // The answer must not fit into the buffers of the two sockets, which can hold several MB.
    gateway.node.add({ value: Buffer.alloc(16_000_000, "x") });
    const slow = new RawClient(gateway.port).send("GET /Data?offset=0 HTTP/1.1\r\nHost: a\r\n\r\n");
    slow.socket.once("data", () => slow.socket.pause());
    await eventually(() => slow.received !== "", "the answer has started");
    const closed = gateway.gateway.close();
    slow.socket.resume();
    expect((await slow.closed()).length).toBeGreaterThan(16_000_000);
    await closed;
  });

  test("takes a limited time even if clients neither send nor read", async () => {
    const gateway = await startGateway({ closeTimeoutMs: 100 });
    gateway.node.add({ value: Buffer.alloc(4_000_000, "x") });
    const half = new RawClient(gateway.port).send(`${head}Content-Length: 9\r\n\r\nx`);
    const deaf = new RawClient(gateway.port);
    deaf.socket.pause();
    deaf.send("GET /Data HTTP/1.1\r\nHost: a\r\n\r\n");
    await eventually(() => !half.socket.connecting && !deaf.socket.connecting, "both connected");
    await call(gateway, "/livez");
    const startMs = performance.now();
    await gateway.gateway.close();
    expect(performance.now() - startMs).toBeLessThan(5000);
    await half.closed();
  });

  test("never makes a range look complete if the log stops reading it without an error", async () => {
    const gateway = await startGateway();
    gateway.node.add({ value: Buffer.from("a") }, { value: Buffer.from("b") });
    gateway.node.haltStreamsAt = 1;
    const accept = { headers: { accept: "application/x-ndjson" } };
    const reader = readerOf(await call(gateway, "/Data", accept));
    await readUntil(reader, "\n");
    const closed = gateway.gateway.close();
    await expect(reader.read()).rejects.toThrow();
    await closed;
  });

  test("never makes an incomplete range look complete", async () => {
    const gateway = await startGateway();
    const value = Buffer.alloc(500_000, "x");
    gateway.node.add(...Array.from({ length: 100 }, () => ({ value })));
    const accept = { headers: { accept: "application/x-ndjson" } };
    const reader = readerOf(await call(gateway, "/Data", accept));
    await reader.read();
    const closed = gateway.gateway.close();
    await expect(
      (async () => {
        while (!(await reader.read()).done);
      })(),
    ).rejects.toThrow();
    await closed;
  });

  test("ends at once if the gateway never listened", async () => {
    const node = new MemoryNode();
    const gateway = new HttpServer({
      budget: systemBudget,
      ...memoryServices(node),
      clock: systemClock,
      logger: console,
      options: nodeLimits,
    });
    await gateway.close();
  });
});

describe("an exchange", () => {
  const exchange = (isClosing: boolean): Exchange => {
    const request = { url: "/Data", headers: {}, method: "GET" };
    const parts = { request, response: { writableFinished: false }, expectsContinue: false };
    return new Exchange(
      { isClosing: () => isClosing, options: nodeLimits } as never,
      parts as never,
    );
  };

  test("that is over gives an aborted signal to a route that asks for it late", () => {
    const over = exchange(false);
    over.markClosed();
    expect(over.signal.aborted).toBe(true);
  });

  test("doesn't start to wait while the gateway stops", async () => {
    const wait = async (signal: AbortSignal): Promise<void> => {
      signal.throwIfAborted();
      return new Promise(() => undefined);
    };
    await expect(exchange(true).patiently(wait)).rejects.toThrow(refusedWith("unavailable"));
  });
});

test("an error says in whole seconds when to try again", () => {
  const error = new ProglogError("overloaded", "Try again.", { retryAfterMs: 1500 });
  expect(problemAnswer(error, { isRead: false }).headers["Retry-After"]).toBe("2");
});

describe("start", () => {
  test("names a port that is in use, and the remedy", async () => {
    const gateway = await startGateway();
    const node = new MemoryNode();
    const second = new HttpServer({
      budget: systemBudget,
      ...memoryServices(node),
      clock: systemClock,
      logger: console,
      options: nodeLimits,
    });
    const failed = second.listen("127.0.0.1", gateway.port);
    await expect(failed).rejects.toThrow(ProglogError);
    await expect(failed).rejects.toThrow(refusedWith("unavailable", "in use"));
  });

  test.each([
    [{ streamsMax: 0 }, /streamsMax/],
    [{ stallTimeoutMs: 1.5 }, /stallTimeoutMs/],
    [{ bodyBytesMax: 10 }, /bodyBytesMax/],
    [{ requestTimeoutMs: 10 }, /requestTimeoutMs/],
  ])("refuses the options %o, and names the invalid one", async (options, name) => {
    await expect(startGateway(options)).rejects.toThrow(name);
  });
});
