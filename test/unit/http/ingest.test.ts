/** Appends with `?body=` or gzip: their options, limits, errors and retries. */
import { randomBytes } from "node:crypto";
import { gzipSync } from "node:zlib";

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import type { HttpOptions } from "../../../src/http/options.ts";
import { Access } from "../../../src/security/access.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";
import { ManualClock } from "../client/manual-clock.ts";
import {
  call,
  eventually,
  expectProblem,
  jsonOf,
  RawClient,
  send,
  startGateway,
} from "./harness.ts";
import type { Gateway } from "./harness.ts";

const gzip = { "content-encoding": "gzip" };
const padding = Buffer.alloc(4);
const small = { recordBytesMax: 1000, bodyBytesMax: 4000, bodyBytesInFlightMax: 4000 };

async function post(gateway: Gateway, query: string, body: string | Buffer, own = {}) {
  const headers = { "content-type": "application/json", ...own };
  return call(gateway, `/logs/orders/data?${query}`, { method: "POST", headers, body });
}

function valuesOf({ node }: Gateway): string[] {
  return node.records.map(({ value }) => value.toString());
}

test("a raw body reads back as JSON, and as its exact bytes", async () => {
  const gateway = await startGateway();
  const body = '{\n  "message": 1.0\n}\n';
  expect((await post(gateway, "body=raw", body)).status).toBe(201);
  expect(await (await call(gateway, "/Data?offset=0")).text()).toContain(':{"message":1.0},');
  const headers = { accept: "application/octet-stream" };
  expect(await (await call(gateway, "/Data?offset=0", { headers })).text()).toBe(body);
});

test("a batch is one relayed append, with the query's key and the kept headers", async () => {
  const gateway = await startGateway();
  const query = "body=lines&key=k&header.a=1&keepHeaders=X-Name,+absent,constructor";
  const headers = { "x-name": Buffer.from("Zoë").toString("latin1"), other: "no" };
  expect(await jsonOf(await post(gateway, query, "a\nb", headers))).toMatchObject({ count: 2 });
  expect(gateway.node.requests).toMatchObject([{ relay: true }]);
  const shared = ["k", { a: "1", "x-name": "Zoë" }];
  expect(gateway.node.records.map((one) => [one.key, one.headers])).toEqual([shared, shared]);
});

test.each([
  ["lines", ""],
  ["lines", "\ufeff\r\n \n"],
  ["array", ""],
  ["array", " [ ] "],
])("%s with the body %j stores nothing", async (mode, body) => {
  const gateway = await startGateway();
  expect((await post(gateway, `body=${mode}`, body)).status).toBe(204);
  expect(gateway.node.requests).toEqual([]);
});

test.each([
  ["raw", "a", { offset: 0 }],
  ["raw&w=1", "a", { committed: false }],
  ["array", "[]", { count: 0 }],
])("with status=200, body=%s answers 200 for %s", async (mode, body, receipt) => {
  const answer = await post(await startGateway(), `status=200&body=${mode}`, body);
  expect([answer.status, await jsonOf(answer)]).toMatchObject([200, receipt]);
});

test.each([
  ["body=raw", { "content-encoding": "UTF-8" }, 201],
  ["body=lines", { "content-encoding": "" }, 201],
  ["body=raw", { origin: "emitter.example.com" }, 201],
  ["body=raw", { origin: "emitter.example.com", "sec-fetch-site": "cross-site" }, 403],
  ["body=raw", { origin: "null" }, 403],
  ["", { origin: "emitter.example.com" }, 403],
])("?%s with the headers %j gets %i", async (query, headers, status) => {
  const gateway = await startGateway();
  const answer = await send(gateway, `/Data?${query}`, { method: "POST", headers, body: "a" });
  expect([answer.status, valuesOf(gateway)]).toEqual([status, status === 201 ? ["a"] : []]);
});

test("a sender's own repeat is a new append, and uses the same producer", async () => {
  const gateway = await startGateway();
  for (const offset of [0, 1])
    expect(await jsonOf(await post(gateway, "body=raw", "a"))).toMatchObject({ offset });
  expect(new Set(gateway.node.requests.map(({ producer }) => producer?.id)).size).toBe(1);
});

test("pipelined appends keep their order if only some have an idempotency key", async () => {
  const gateway = await startGateway();
  const values = ["a", "b", "c", "d"];
  const texts = values.map((value, nth) => {
    const key = nth % 2 === 0 ? "" : `Idempotency-Key: ${value}\r\n`;
    return `POST /Data?body=raw HTTP/1.1\r\nHost: a\r\n${key}Content-Length: 1\r\n\r\n${value}`;
  });
  new RawClient(gateway.port).send(texts.join(""));
  await expect.poll(() => valuesOf(gateway)).toEqual(values);
});

test("pipelined appends keep their order if only some have the parameter body", async () => {
  const gateway = await startGateway();
  const values = ["a", "b", "c", "d"];
  const texts = values.map((value, nth) => {
    const query = nth % 2 === 0 ? "?body=raw" : "";
    return `POST /Data${query} HTTP/1.1\r\nHost: a\r\nContent-Type: text/plain\r\nContent-Length: 1\r\n\r\n${value}`;
  });
  new RawClient(gateway.port).send(texts.join(""));
  await expect.poll(() => valuesOf(gateway)).toEqual(values);
});

const teaching = /^[^.]*"message".*\?body=raw[^.]*\.$/;

test.each<[string, number, RegExp, (string | Buffer)?, object?]>([
  ["", 400, teaching, '{"level":"info","message":"a"}'],
  ["", 400, teaching, "[1]"],
  ["", 400, teaching, "{}"],
  ["body=json", 400, /raw, lines or array/],
  ["status=200", 400, /body=raw/],
  ["body=raw&status=201", 400, /only be 200/],
  ["body=raw&status=", 400, /only be 200/],
  ["body=raw", 415, /Content-Encoding/, "a", { "content-encoding": "br" }],
  ["keepHeaders=a", 400, /body=raw/],
  ["body=raw&keepHeaders=a,Authorization", 400, /secret/],
  ["body=raw&keepHeaders=proxy-authorization", 400, /secret/],
  ["body=raw&idempotencyHeader=cookie", 400, /secret/],
  ["body=raw&keepHeaders=ce-*", 400, /name of a header/],
  ["body=raw&keepHeaders=host&header.host=a", 400, /twice/],
  ["body=raw&idempotencyHeader=X-Id", 400, /lacks the header x-id/],
  ['body=lines&key=k&unique={"queue":"q"}', 400, /unique/, "a\nb"],
  ['body=lines&job={"log":"a","queue":"b","lease":"c"}', 400, /empty batch/, ""],
  ["body=array", 400, /line 2, column 1/, "[1,\n]"],
  ["body=lines", 400, /Content-Encoding: gzip/, gzipSync("a")],
  ["body=lines", 400, /valid gzip/, gzipSync("a\nb").subarray(0, -2), gzip],
  ["body=lines", 400, /valid gzip/, Buffer.concat([gzipSync("a"), padding, gzipSync("b")]), gzip],
  ["body=lines", 413, /^Line 3 /, `a\n\n${"b".repeat(1001)}`],
  ["body=lines", 413, /inflated body/, gzipSync("\n".repeat(4001)), gzip],
  ["body=raw", 413, /inflated body/, gzipSync("a".repeat(1001)), gzip],
  ["body=lines&keepHeaders=host", 413, /batch/, "a\n".repeat(500)],
  ["body=lines", 415, /MessagePack/, "a", { "content-type": "application/x-msgpack" }],
])(
  "?%s gets %i %s, and frees its memory",
  async (query, status, detail, body = "1", headers = {}) => {
    const gateway = await startGateway(small);
    const problem = await jsonOf(await post(gateway, query, body, headers));
    expect(problem).toMatchObject({ status, detail: expect.stringMatching(detail) as string });
    expect(gateway.node.requests).toEqual([]);
    expect((await post(gateway, "body=lines", gzipSync("\n".repeat(4000)), gzip)).status).toBe(204);
  },
);

test("a gzip body may have several large members, and padding at its end", async () => {
  const gateway = await startGateway();
  const member = gzipSync(`${randomBytes(200_000).toString("hex")}\n`);
  const answer = await post(gateway, "body=lines", Buffer.concat([member, member, padding]), gzip);
  expect(await jsonOf(answer)).toMatchObject({ count: 2 });
});

test("a line may have the largest record's size", async () => {
  const gateway = await startGateway(small);
  expect((await post(gateway, "body=lines", `${"a".repeat(1000)}\r\n`)).status).toBe(201);
});

test("an answered request frees its slot", async () => {
  const gateway = await startGateway({ appendsInFlightMax: 1 });
  for (const body of ["a", "b"]) expect((await post(gateway, "body=raw", body)).status).toBe(201);
});

describe("a reused key", () => {
  const reused = new ProglogError("sequence-reused", "It differs.", { fields: { offset: 0 } });
  const query = "body=raw&idempotencyHeader=id";

  test("never stores a body with another delivery's headers, even once forgotten", async () => {
    const gateway = await startGateway();
    await post(gateway, "body=raw&header.sig=1", "a");
    gateway.node.errors.push(reused);
    await post(gateway, `${query}&keepHeaders=sig`, "b", { id: "1", sig: "2" });
    expect(valuesOf(gateway)).toEqual(["a"]);
  });

  test("settles an earlier try whose outcome was unknown", async () => {
    const gateway = await startGateway();
    gateway.node.errors.push(new ProglogError("outcome-unknown", "No answer came."), reused);
    await expectProblem(await post(gateway, query, "a", { id: "1" }), 422, "sequence-reused");
  });
});

test("an incompressible record of the largest size can be sent with gzip", async () => {
  const gateway = await startGateway(small);
  const value = randomBytes(1000);
  await post(gateway, "body=raw", gzipSync(value), {
    ...gzip,
    "content-type": "application/msgpack",
  });
  expect(gateway.node.records).toMatchObject([{ value }]);
});

test("pipelined appends keep their values and order, with any chunks and encodings", async () => {
  const gateway = await startGateway();
  const bodies = {
    "": (nth: number) => `{"messages":["é${nth}",[1.0]]}`,
    "?body=lines": (nth: number) => `\ufeffé${nth}\r\n[1.0]\r\n`,
    "?body=array": (nth: number) => `\ufeff["é${nth}",\r\n[1.0]]`,
  };
  const requests = fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 1, max: 9 })));
  const kinds = fc.constantFrom(...Object.entries(bodies));
  const property = fc.property(kinds, requests, async ([query, bodyOf], all) => {
    const from = gateway.node.endOffset;
    const texts = all.map(([isGzip, size], nth) => {
      const bytes = isGzip ? gzipSync(bodyOf(nth)) : Buffer.from(bodyOf(nth));
      const chunks = bytes.toString("latin1").match(new RegExp(`[^]{0,${size}}`, "g")) ?? [];
      return (
        `POST /Data/${query} HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n` +
        `Content-Encoding: ${isGzip ? "gzip" : "identity"}\r\nTransfer-Encoding: chunked\r\n\r\n` +
        chunks.map((chunk) => `${chunk.length}\r\n${chunk}\r\n`).join("")
      );
    });
    new RawClient(gateway.port).socket.write(texts.join(""), "latin1");
    await eventually(() => gateway.node.endOffset === from + 2 * all.length, "all are stored");
    expect(valuesOf(gateway).slice(from)).toEqual(all.flatMap((_, nth) => [`é${nth}`, "[1.0]"]));
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

test("a page with offset suggests from", async () => {
  const problem = await jsonOf(await call(await startGateway(), "/Data?offset=0&limit=2"));
  expect(problem["detail"]).toContain('use "from" instead of "offset"');
});

test("Basic authentication works only for appends with body, and not for other origins", async () => {
  const gateway = await startGateway({}, undefined, new Access(accessContent));
  const ask = async (target: string, token: string, more = {}) => {
    const headers = { authorization: `Basic ${btoa(`any:${token}`)}`, ...more };
    const answer = await send(gateway, target, { method: "POST", headers, body: "a" });
    return answer.headers["www-authenticate"] ?? answer.status;
  };
  expect(await ask("/Data?body=raw", tokenOf("write"))).toBe(201);
  expect(await ask("/Data?body=raw", tokenOf("read"))).toBe(403);
  expect(await ask("/Data?body=raw", tokenOf("write"), { origin: "https://b.example" })).toBe(403);
  expect(await ask("/Data?body=raw", "wrong")).toBe('Basic realm="proglog"');
  for (const browser of [{ origin: gateway.url }, { "sec-fetch-site": "same-origin" }])
    expect(await ask("/Data?body=raw", "wrong", browser)).toBe("Bearer");
  expect(await ask("/Data", tokenOf("write"))).toBe("Bearer");
  expect(await ask("/cluster/leader?body=raw", tokenOf("admin"))).toBe("Bearer");
});

test.each(["overloaded", "disk-full", "write-concern-timeout"] as const)(
  "%s gets 503 after one try",
  async (code) => {
    const gateway = await startGateway();
    const error = new ProglogError(code, "It has failed.");
    gateway.node.errors.push(error);
    const response = await post(gateway, "body=raw", "a");
    expect(response.headers.get("retry-after")).toBe("1");
    expect(await expectProblem(response, 503, code)).toMatchObject({ outcome: error.outcome });
    expect(gateway.node.requests).toHaveLength(1);
  },
);

test("a batch that arrives too slowly gets 503", async () => {
  const { port } = await startGateway({ headersTimeoutMs: 200, requestTimeoutMs: 200 });
  const text = "POST /Data?body=lines HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\na\n";
  expect(await new RawClient(port).send(text).closed()).toMatch(/^HTTP\/1.1 503 [^]*not_applied/);
});

describe("without a leader", () => {
  const lost = new ProglogError("outcome-unknown", "No answer came.");

  async function start(options: Partial<HttpOptions> = {}) {
    const clock = new ManualClock();
    const gateway = await startGateway(options, undefined, undefined, clock);
    const { node } = gateway;
    node.state = "no-quorum";
    /** Waits for a request, and then lets this much time pass. */
    const pass = async (ms: number): Promise<void> => {
      await eventually(() => node.logsAsked > 0, "a request has arrived");
      for (let passed = 0; passed < ms; passed += 50) await clock.advance(50);
    };
    return { gateway, node, pass };
  }

  test.each(["no-leader", "no-quorum"] as const)("a request outlasts 7 s of %s", async (state) => {
    const { gateway, node, pass } = await start();
    node.state = state;
    const answer = post(gateway, "body=raw", "a");
    await pass(7000);
    node.lead();
    await pass(1000);
    expect([(await answer).status, valuesOf(gateway)]).toEqual([201, ["a"]]);
  });

  test("a request gets 503 after 8 s, and is never redirected", async () => {
    const { gateway, node, pass } = await start();
    node.follow({ id: "2", name: "two", rpcAddr: "two:1", httpAddr: "two:2" });
    const answer = post(gateway, "body=raw", "a");
    await pass(8100);
    await expectProblem(await answer, 503, "no-leader");
  });

  test("timeoutMs also ends the search for the log", async () => {
    const { gateway, node, pass } = await start();
    node.pauseLookups();
    const answer = post(gateway, "body=raw&timeoutMs=500", "a");
    await pass(600);
    await expectProblem(await answer, 503, "unavailable");
  });

  test("an append with a key is repeated, and its outcome stays unknown", async () => {
    const { gateway, node, pass } = await start();
    node.errors.push(lost);
    const answer = post(gateway, "body=raw&idempotencyHeader=id", "a", { id: "1" });
    await pass(8100);
    await expectProblem(await answer, 503, "outcome-unknown");
    expect(node.requests.length).toBeGreaterThan(10);
  });

  test("an append without a key is repeated too, and answered like a first one", async () => {
    const { gateway, node, pass } = await start();
    node.errors.push(lost);
    const answer = post(gateway, "body=raw", "a");
    await pass(1000);
    node.lead();
    // The first try was applied after all.
    await node.produce(node.requests[0] ?? expect.unreachable());
    await pass(1000);
    expect([(await answer).status, valuesOf(gateway)]).toEqual([201, ["a"]]);
    expect(await jsonOf(await answer)).not.toHaveProperty("duplicate");
  });

  test("without a key, an unknown outcome doesn't invite the sender to repeat it", async () => {
    const { gateway, node, pass } = await start();
    node.errors.push(new ProglogError("outcome-unknown", "No answer came.", { retryable: true }));
    const answer = post(gateway, "body=raw", "a");
    await pass(8100);
    expect(await expectProblem(await answer, 503, "outcome-unknown")).toMatchObject({
      retryable: false,
      detail: expect.stringContaining("Don't repeat it blindly") as string,
    });
  });

  test("a sender that disconnects is still retried for", async () => {
    const { gateway, node, pass } = await start();
    const client = new RawClient(gateway.port);
    client.send(
      "POST /logs/orders/data?body=raw HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\na",
    );
    await pass(0);
    client.socket.resetAndDestroy();
    await call(gateway, "/livez");
    await pass(1000);
    node.lead();
    await pass(1000);
    expect(valuesOf(gateway)).toEqual(["a"]);
  });

  test.each([
    ["inflated bytes", small, "", `a${"\n".repeat(3500)}`],
    ["repeated headers", small, `&header.a=${"b".repeat(900)}`, "a\n".repeat(4)],
    ["slot", { appendsInFlightMax: 1 }, "", "a"],
  ])("a waiting request holds its %s, until the server stops", async (_, limits, query, body) => {
    const { gateway, pass } = await start(limits);
    const first = post(gateway, `body=lines${query}`, gzipSync(body), gzip);
    await pass(0);
    await expectProblem(
      await post(gateway, "body=raw", gzipSync("a".repeat(900)), gzip),
      503,
      "overloaded",
    );
    void gateway.gateway.close();
    await pass(100);
    await expectProblem(await first, 503, "no-quorum");
  });
});
