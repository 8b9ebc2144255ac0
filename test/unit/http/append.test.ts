/** POST /Data: the records that it stores, its answers and its errors. */
import { request } from "node:http";

import { describe, expect, test } from "vitest";

import { AppendSlots } from "../../../src/http/request/append-slots.ts";
import { refusedWith } from "../../support/refused.ts";
import { ManualClock } from "../client/manual-clock.ts";
import {
  call,
  eventually,
  expectProblem,
  jsonOf,
  post,
  RawClient,
  startGateway,
} from "./harness.ts";
import { MemoryNode } from "./memory-services.ts";

const elsewhere = { id: "x", name: "two", rpcAddr: "127.0.0.1:2", httpAddr: "127.0.0.1:9" };

describe("an append", () => {
  test("answers 201 with the offset, the time and a Location", async () => {
    const gateway = await startGateway();
    const first = await post(gateway, { message: "hello" });
    expect(first.status).toBe(201);
    expect(first.headers.get("location")).toBe("/Data?offset=0");
    const receipt = await jsonOf(first);
    expect(Object.keys(receipt)).toEqual(["offset", "timestamp"]);
    expect(receipt["timestamp"]).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
    const second = await call(gateway, "/data", {
      method: "POST",
      headers: { "content-type": "application/json; charset=utf-8" },
      body: '{"message":"again"}',
    });
    expect(await jsonOf(second)).toMatchObject({ offset: 1 });
    expect(second.headers.get("x-proglog-commit-offset")).toBe("2");
  });

  test.each([
    ["a string", '"h\\u00e9llo \\n"'],
    ["an empty string", '""'],
    ["a large number", "9007199254740993"],
    ["a number's zeros", "1.0"],
    ["a number beyond doubles", "1e400"],
    ["null", "null"],
    ["false", "false"],
    ["an object with __proto__", '{"__proto__":{"polluted":true},"constructor":1}'],
    ["nested values", '{"a":[1,{"b":"c\\"}"}],"d":" x "}'],
    ["a lone surrogate", '"\\ud800"'],
  ])("stores %s as it was posted", async (_, text) => {
    const gateway = await startGateway();
    expect((await post(gateway, `{"message":${text}}`)).status).toBe(201);
    const body = await (await call(gateway, "/Data?offset=0")).text();
    const decoded: unknown = JSON.parse(text);
    if (typeof decoded === "string") expect(JSON.parse(body)).toMatchObject({ message: decoded });
    else expect(body).toContain(`"message":${text},`);
    expect(({} as Record<string, unknown>)["polluted"]).toBeUndefined();
  });

  test("accepts JSON with a byte-order mark, as Windows programs save it", async () => {
    const gateway = await startGateway();
    expect((await post(gateway, '\ufeff{"message": {"a": 1}}')).status).toBe(201);
    expect(gateway.node.records[0]?.value.toString()).toBe('{"a":1}');
  });

  test("stores indented JSON on one line", async () => {
    const gateway = await startGateway();
    await post(gateway, '{ "message" : {\n  "a b" : [ 1,\r\n 2.50 ] } }');
    expect(gateway.node.records[0]?.value.toString()).toBe('{"a b":[1,2.50]}');
  });

  test("refuses too many headers before it checks each of them", async () => {
    const gateway = await startGateway();
    const names = Array.from({ length: 65_536 }, (_, at) => [`a-long-name-${String(at)}`, ""]);
    const refused = await post(gateway, { message: 1, headers: Object.fromEntries(names) });
    // The headers are also too large, but that is checked last.
    expect(await expectProblem(refused, 400, "invalid-request")).toMatchObject({
      field: "headers",
    });
  });

  test("stores the key and the headers with each record of a batch", async () => {
    const gateway = await startGateway();
    const response = await post(
      gateway,
      '{"messages":["a",{"b":1.0},[],7],"key":"k","headers":{"__proto__":"p","h":""}}',
    );
    expect(response.status).toBe(201);
    expect(await jsonOf(response)).toMatchObject({ offset: 0, count: 4 });
    expect(gateway.node.records.map((record) => record.value.toString())).toEqual([
      "a",
      '{"b":1.0}',
      "[]",
      "7",
    ]);
    for (const record of gateway.node.records) {
      expect(record.key).toBe("k");
      expect(Object.entries(record.headers ?? {})).toEqual([
        ["__proto__", "p"],
        ["h", ""],
      ]);
    }
    const shown = await (await call(gateway, "/Data?offset=1")).text();
    expect(shown).toContain('"key":"k","headers":{"__proto__":"p","h":""}}');
  });

  test("stores each text of a batch unchanged, even half a surrogate pair", async () => {
    const gateway = await startGateway();
    expect((await post(gateway, '{"messages":["a","\\ud800","b"]}')).status).toBe(201);
    const values = gateway.node.records.map((record) => record.value.toString());
    expect(values).toEqual(["a", '"\\ud800"', "b"]);
  });

  test("stores the body's bytes if its content type isn't JSON", async () => {
    const gateway = await startGateway();
    const body = Buffer.from([0xff, 0x00, 0x7b]);
    const response = await call(
      gateway,
      "/Data?key=k%C3%A9&header.a=1&header.b=x%20y&expectedOffset=0&timeoutMs=500",
      { method: "POST", headers: { "content-type": "application/octet-stream" }, body },
    );
    expect(response.status).toBe(201);
    expect(gateway.node.records[0]).toMatchObject({
      value: body,
      key: "ké",
      headers: { a: "1", b: "x y" },
    });
    const text = await call(gateway, "/Data", { method: "POST", body: '{"n":1}' });
    expect(text.status).toBe(201);
    expect(gateway.node.records[1]?.value.toString()).toBe('{"n":1}');
    expect(gateway.node.records[1]?.json).toBeUndefined();
  });

  test("refuses a wrong cursor, with a JSON body or without one", async () => {
    const gateway = await startGateway();
    const raw = { method: "POST", headers: { "content-type": "text/plain" }, body: "x" };
    for (const cursor of [{ log: "a", name: "b", from: 2, to: 1 }, { log: "a" }, { other: 1 }]) {
      const text = encodeURIComponent(JSON.stringify(cursor));
      await expectProblem(await call(gateway, `/Data?cursor=${text}`, raw), 400, "invalid-request");
      await expectProblem(await post(gateway, { message: "x", cursor }), 400, "invalid-request");
    }
    await expectProblem(await call(gateway, "/Data?cursor=b", raw), 400, "invalid-request");
    expect(gateway.node.records).toEqual([]);
  });

  test("takes a raw record's headers as header[name]=value too, as generated clients send them", async () => {
    const gateway = await startGateway();
    const { paths } = await jsonOf(await call(gateway, "/openapi.json"));
    const header = { name: "header", in: "query", style: "deepObject", explode: true };
    const parameters = expect.arrayContaining([expect.objectContaining(header)]) as unknown;
    expect(paths).toMatchObject({ "/Data": { post: { parameters } } });
    const raw = { method: "POST", headers: { "content-type": "text/plain" }, body: "x" };
    const query = "header%5Ba.b%5D=1&header[__proto__]=2&header.c=3&header.[d]=4";
    expect((await call(gateway, `/Data?${query}`, raw)).status).toBe(201);
    const stored = Object.entries(gateway.node.records[0]?.headers ?? {});
    expect(stored.map(([name, value]) => `${name}=${value}`).sort()).toEqual([
      ...["[d]=4", "__proto__=2", "a.b=1", "c=3"],
    ]);
    for (const refused of ["header[]=1", "header[a=1", "header=1", "header[a]=1&header.a=1"]) {
      await expectProblem(await call(gateway, `/Data?${refused}`, raw), 400, "invalid-request");
    }
  });

  test("describes no field with a default, which generated clients would require", async () => {
    const { components } = await jsonOf(await call(await startGateway(), "/openapi.json"));
    expect(JSON.stringify(components)).toContain('"timeoutMs":');
    expect(JSON.stringify(components)).not.toContain('"default":');
  });

  test("returns 412 and the actual offset if expectedOffset differs", async () => {
    const gateway = await startGateway();
    expect((await post(gateway, { message: 1, expectedOffset: 0 })).status).toBe(201);
    const response = await post(gateway, { message: 1, expectedOffset: 0 });
    const problem = await expectProblem(response, 412, "expected-offset-mismatch");
    expect(problem).toMatchObject({ actualOffset: 1, outcome: "not_applied" });
  });

  test("takes the write concern as w or writeConcern, from a JSON body and from the query", async () => {
    const gateway = await startGateway();
    for (const body of [{ w: 3 }, { writeConcern: "all" }, { w: "majority" }, { w: 0 }]) {
      await post(gateway, { message: 1, ...body });
    }
    const raw = { method: "POST", body: "x", headers: { "content-type": "text/plain" } };
    await call(gateway, "/Data?w=2", raw);
    await call(gateway, "/Data?writeConcern=all", raw);
    expect(gateway.node.requests.map(({ writeConcern }) => writeConcern)).toEqual([
      3,
      "all",
      "majority",
      0,
      2,
      "all",
    ]);
  });

  test("returns 202 without an offset if only the leader's disk has the record", async () => {
    const gateway = await startGateway();
    const response = await post(gateway, { message: 1, w: 1 });
    expect(response.status).toBe(202);
    expect(response.headers.get("location")).toBeNull();
    expect(await response.json()).toEqual({ committed: false });
  });

  test("stops waiting for copies soon after its client disconnects", async () => {
    const gateway = await startGateway({ endedWaitMs: 50 });
    gateway.node.hold();
    const stop = new AbortController();
    const append = post(gateway, { message: 1, w: "all" }, { signal: stop.signal });
    await eventually(() => gateway.node.terms.length === 1, "the append waits");
    stop.abort();
    await expect(append).rejects.toThrow();
    await eventually(() => gateway.node.terms[0]?.signal?.aborted === true, "the node is told");
  });

  test("limits the bytes that wait for more copies, and still accepts other appends", async () => {
    const limits = { recordBytesMax: 100, bodyBytesMax: 150, bodyBytesInFlightMax: 150 };
    const gateway = await startGateway(limits);
    const message = "x".repeat(80);
    gateway.node.hold();
    const first = post(gateway, { message, w: 2 });
    await eventually(() => gateway.node.requests.length === 1, "the first");
    await expectProblem(await post(gateway, { message, w: 2 }), 429, "overloaded");
    const other = post(gateway, { message });
    await eventually(() => gateway.node.requests.length === 2, "the other");
    gateway.node.release();
    expect((await first).status).toBe(201);
    expect((await other).status).toBe(201);
    expect((await post(gateway, { message, w: 2 })).status).toBe(201);
  });

  test("returns 504 and an unknown outcome if the commit takes longer than timeoutMs", async () => {
    const gateway = await startGateway();
    gateway.node.hold();
    const response = await post(gateway, { message: 1, timeoutMs: 20 });
    const problem = await expectProblem(response, 504, "outcome-unknown");
    expect(problem).toMatchObject({ outcome: "unknown", retryable: false });
  });
});

describe("POST /Data refuses", () => {
  test.each<[string, string, { detail?: RegExp; [field: string]: unknown }]>([
    ["a body without a message", "{}", { field: "message" }],
    [
      "both message and messages",
      '{"message":1,"messages":[1]}',
      { field: "messages", detail: /both/ },
    ],
    ["an empty batch", '{"messages":[]}', { field: "messages", detail: /empty/ }],
    ["a batch that isn't an array", '{"messages":{}}', { field: "messages", detail: /array/ }],
    ["an unknown field", '{"message":1,"colour":2}', { field: "colour" }],
    ["__proto__ as a field", '{"message":1,"__proto__":{}}', { field: "__proto__" }],
    ["a key that isn't a string", '{"message":1,"key":1}', { field: "key" }],
    ["a key with half a surrogate pair", '{"message":1,"key":"\\ud800"}', { field: "key" }],
    ["headers that are not flat", '{"message":1,"headers":{"a":{}}}', { field: "headers" }],
    ["headers that are a list", '{"message":1,"headers":["a"]}', { field: "headers" }],
    ["a key over 65 535 bytes", `{"message":1,"key":"${"k".repeat(65_536)}"}`, { detail: /key/ }],
    ["a fractional offset", '{"message":1,"expectedOffset":1.5}', { field: "expectedOffset" }],
    [
      "an offset over 2^53-1",
      '{"message":1,"expectedOffset":9007199254740993}',
      { field: "expectedOffset" },
    ],
    ["an offset that is text", '{"message":1,"expectedOffset":"1"}', { field: "expectedOffset" }],
    [
      "two write concerns",
      '{"message":1,"w":2,"writeConcern":2}',
      { field: "w", detail: /writeConcern/ },
    ],
    ["a write concern that isn't a number", '{"message":1,"w":"most"}', { field: "w" }],
    ["a write concern that is null", '{"message":1,"w":null}', { field: "w" }],
    ["a write concern in quotes", '{"message":1,"w":"3"}', { field: "w" }],
    ["a fractional write concern", '{"message":1,"w":1.5}', { field: "w" }],
    ["a zero timeout", '{"message":1,"timeoutMs":0}', { field: "timeoutMs" }],
    ["a timeout over 10 minutes", '{"message":1,"timeoutMs":600001}', { field: "timeoutMs" }],
    ["an array as the body", "[1]", { detail: /object/ }],
    ["null as the body", "null", { detail: /object/ }],
    ["an empty body", "", { line: 1, column: 1 }],
    ["text that isn't JSON", '{"message":\n  oops}', { line: 2, column: 3 }],
    ["text that ends early", '{"message":"x', { line: 1, detail: /early/ }],
    ["deep nesting", `{"message":${"[".repeat(64)}${"]".repeat(64)}}`, { detail: /64/ }],
  ])("%s", async (_, body, { detail, ...fields }) => {
    const gateway = await startGateway();
    const problem = await expectProblem(await post(gateway, body), 400, "invalid-request");
    expect(problem).toMatchObject({ ...fields, retryable: false, outcome: "not_applied" });
    if (detail !== undefined) expect(problem["detail"]).toMatch(detail);
    expect(gateway.node.endOffset).toBe(0);
  });

  test("a mebibyte of brackets without delay", async () => {
    const gateway = await startGateway();
    const startMs = performance.now();
    const response = await post(gateway, "[".repeat(1024 * 1024));
    await expectProblem(response, 400, "invalid-request");
    expect(performance.now() - startMs).toBeLessThan(5000);
  });

  test("a JSON body that isn't UTF-8", async () => {
    const gateway = await startGateway();
    const response = await call(gateway, "/Data", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: Buffer.from([...Buffer.from('{"message":"'), 0xc3, 0x28, ...Buffer.from('"}')]),
    });
    const problem = await expectProblem(response, 400, "invalid-request");
    expect(problem["detail"]).toMatch(/UTF-8/);
  });

  test("query parameters whose escapes aren't UTF-8", async () => {
    const gateway = await startGateway();
    const raw = { method: "POST", headers: { "content-type": "text/plain" }, body: "x" };
    for (const query of ["key=%ff", "header.a=%C3%28", "header.%ff=a", "key=%EF%BF%BD%fe"]) {
      const response = await call(gateway, `/Data?${query}`, raw);
      const problem = await expectProblem(response, 400, "invalid-request");
      expect(problem["detail"]).toMatch(/UTF-8/);
    }
    expect((await call(gateway, "/Data?key=%EF%BF%BD+100%", raw)).status).toBe(201);
    expect(await jsonOf(await call(gateway, "/Data?offset=0"))).toMatchObject({
      key: "\ufffd 100%",
    });
  });

  test("query parameters that are unknown, repeated or out of range", async () => {
    const gateway = await startGateway();
    const raw = { method: "POST", headers: { "content-type": "text/plain" }, body: "x" };
    for (const query of ["x=1", "header.=1", "key=a&key=b", "expectedOffset=-1", "timeoutMs=1s"]) {
      const response = await call(gateway, `/Data?${query}`, raw);
      const problem = await expectProblem(response, 400, "invalid-request");
      expect(problem["detail"]).toContain(query.split("=")[0]);
    }
    const json = { ...raw, headers: { "content-type": "application/json" }, body: '{"message":1}' };
    await expectProblem(await call(gateway, "/Data?key=a", json), 400, "invalid-request");
    await expectProblem(await call(gateway, "/Data", { method: "POST" }), 400, "invalid-request");
    expect(gateway.node.endOffset).toBe(0);
  });

  test("web pages from another origin, but neither the gateway's own pages nor programs", async () => {
    const gateway = await startGateway();
    const send = async (headers: Readonly<Record<string, string>>): Promise<number> =>
      new Promise((resolve, reject) => {
        const options = { method: "POST", headers: { "content-type": "text/plain", ...headers } };
        const sent = request(`${gateway.url}/Data`, options, (answer) => {
          answer.resume();
          resolve(answer.statusCode ?? 0);
        });
        sent.on("error", reject).end("x");
      });
    expect(await send({ origin: "http://evil.example" })).toBe(403);
    expect(await send({ origin: "null", "sec-fetch-site": "cross-site" })).toBe(403);
    expect(gateway.node.endOffset).toBe(0);
    expect(await send({ origin: gateway.url })).toBe(201);
    const behindProxy = { origin: "https://logs.example", "sec-fetch-site": "same-origin" };
    expect(await send(behindProxy)).toBe(201);
    expect(await send({})).toBe(201);
  });

  test("a body in an unknown encoding", async () => {
    const gateway = await startGateway();
    const headers = { "content-type": "application/json", "content-encoding": "br" };
    await expectProblem(await post(gateway, "x", { headers }), 415, "unsupported-media-type");
  });
});

describe("the limits of an append", () => {
  const limits = { recordBytesMax: 1000, bodyBytesMax: 5000 };

  test("allow a record of recordBytesMax, but not one byte more", async () => {
    const gateway = await startGateway(limits);
    const raw = (bytes: number): RequestInit => ({
      method: "POST",
      headers: { "content-type": "text/plain" },
      body: "x".repeat(bytes),
    });
    expect((await call(gateway, "/Data", raw(1000))).status).toBe(201);
    const refused = await call(gateway, "/Data", raw(1001));
    const problem = await expectProblem(refused, 413, "record-too-large");
    expect(problem).toMatchObject({ bytesMax: 1000, outcome: "not_applied" });
    expect((await post(gateway, { message: "x".repeat(1000) })).status).toBe(201);
    const json = await post(gateway, { message: "x".repeat(1001) });
    await expectProblem(json, 413, "record-too-large");
  });

  test("refuse a body that is too large, with or without a Content-Length", async () => {
    const clock = new ManualClock();
    const gateway = await startGateway(limits, undefined, undefined, clock);
    const announced = await post(gateway, { message: "x".repeat(6000) });
    expect(announced.headers.get("connection")).toBe("close");
    await expectProblem(announced, 413, "record-too-large");
    const client = new RawClient(gateway.port).send(
      "POST /Data HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n" +
        "Transfer-Encoding: chunked\r\n\r\n",
    );
    for (let sent = 0; sent < 3; sent += 1) client.send(`800\r\n${"x".repeat(2048)}\r\n`);
    await eventually(() => client.received.includes("record-too-large"), "the chunks are refused");
    client.send("0\r\n\r\n");
    expect(await client.closed()).toMatch(/^HTTP\/1\.1 413 /);
    expect(clock.timerCount).toBe(0);
  });

  test("refuse a large body before 100 Continue, and while it arrives", async () => {
    const gateway = await startGateway();
    const client = new RawClient(gateway.port).send(
      "POST /Data HTTP/1.1\r\nHost: a\r\nContent-Length: 99999999\r\nExpect: 100-continue\r\n\r\n",
    );
    await eventually(() => client.received.includes("record-too-large"), "the body is refused");
    expect(client.received).not.toContain("100 Continue");
    const pushed = await call(gateway, "/Data", {
      method: "POST",
      headers: { "content-type": "text/plain" },
      body: "x".repeat(12 * 1024 * 1024),
    });
    await expectProblem(pushed, 413, "record-too-large");
  });

  test("let a client that expects 100 Continue send a small body", async () => {
    const gateway = await startGateway();
    const client = new RawClient(gateway.port).send(
      "POST /Data HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Type: text/plain\r\n" +
        "Content-Length: 2\r\nExpect: 100-continue\r\n\r\n",
    );
    await eventually(() => client.received.includes("100 Continue"), "the client may continue");
    client.send("hi");
    expect(await client.closed()).toContain("HTTP/1.1 201 ");
  });

  test("count the headers of a batch once for each record, before encoding them", async () => {
    const gateway = await startGateway();
    const headers = { h: "x".repeat(60_000) };
    const response = await post(gateway, { messages: Array(10_000).fill(1), headers });
    await expectProblem(response, 413, "record-too-large");
    const tooMany = await post(gateway, { messages: Array(10_001).fill(1) });
    await expectProblem(tooMany, 400, "invalid-request");
  });

  test("refuse appends beyond appendsInFlightMax until others are done", async () => {
    const gateway = await startGateway({ appendsInFlightMax: 2 });
    gateway.node.hold();
    const held = [post(gateway, { message: 1 }), post(gateway, { message: 2 })];
    let refused = await post(gateway, { message: 3, timeoutMs: 1 });
    while (refused.status !== 429) refused = await post(gateway, { message: 3, timeoutMs: 1 });
    expect(refused.headers.get("retry-after")).toBe("1");
    await expectProblem(refused, 429, "overloaded");
    gateway.node.release();
    expect((await Promise.all(held)).map((response) => response.status)).toEqual([201, 201]);
    for (const status of [412, 412, 412, 201]) {
      const expectedOffset = status === 412 ? 9 : 2;
      expect((await post(gateway, { message: 3, expectedOffset })).status).toBe(status);
    }
  });

  test("don't count the bodies of requests that have been answered", async () => {
    const gateway = await startGateway({ ...limits, bodyBytesInFlightMax: 5000 });
    const headers = { "content-type": "application/json" };
    for (const [target, fields, status] of [
      ["/Data", '"message":1', 201],
      ["/Data", '"message"', 400],
      ["/Data/outcome", '"producerId":"p","sequence":1', 200],
      ["/cluster/leader", "", 409],
    ] as const) {
      const body = `{${fields}${" ".repeat(2000)}}`;
      for (let count = 0; count < 4; count += 1) {
        const answer = await call(gateway, target, { method: "POST", headers, body });
        expect(answer.status, target).toBe(status);
      }
    }
  });

  test("count the bodies of all connections together", async () => {
    const gateway = await startGateway({ ...limits, bodyBytesInFlightMax: 5000 });
    const half = "POST /Data HTTP/1.1\r\nHost: a\r\nContent-Length: 1000\r\n\r\n";
    const clients = Array.from({ length: 6 }, () =>
      new RawClient(gateway.port).send(half + "x".repeat(900)),
    );
    await eventually(
      () => clients.some((client) => client.received.startsWith("HTTP/1.1 429 ")),
      "one is refused",
    );
    for (const client of clients) client.socket.destroy();
    // This body is almost as large as the limit. So it only fits if no other is counted any more.
    const messages = Array(5).fill("x".repeat(950));
    await expect.poll(async () => (await post(gateway, { messages })).status).toBe(201);
    expect((await post(gateway, { messages })).status).toBe(201);
  });

  test("free the place of an append that is refused because of its size", () => {
    const slots = new AppendSlots({ appendsMax: 1, bytesMax: 10 });
    const patient = (bytes: number) => ({ records: Buffer.alloc(bytes), writeConcern: 2 });
    expect(() => slots.take(patient(11))).toThrow(refusedWith("overloaded"));
    const release = slots.take(patient(10));
    expect(() => slots.take(patient(0))).toThrow(refusedWith("overloaded"));
    slots.take({ records: Buffer.alloc(11) })();
    release();
    slots.take(patient(10))();
  });
});

describe("an append on a node that doesn't lead", () => {
  test("is redirected to the leader with its path and query", async () => {
    const gateway = await startGateway();
    gateway.node.follow(elsewhere);
    const response = await call(gateway, "/data?key=a%20b&header.x=1", {
      method: "POST",
      headers: { "content-type": "text/plain" },
      body: "x",
    });
    expect(response.headers.get("location")).toBe("http://127.0.0.1:9/data?key=a%20b&header.x=1");
    const problem = await expectProblem(response, 307, "not-leader");
    expect(problem).toMatchObject({ leader: { name: "two" }, retryable: true });
  });

  test("reaches the leader with method and body if fetch follows the redirect", async () => {
    const leader = await startGateway({}, new MemoryNode("leader"));
    const follower = await startGateway({}, new MemoryNode("follower"));
    follower.node.follow(leader.node.lead());
    const response = await post(follower, { message: "moved" }, { redirect: "follow" });
    expect(response.status).toBe(201);
    expect(response.redirected).toBe(true);
    expect(response.headers.get("x-proglog-node")).toBe("leader");
    expect(leader.node.records[0]?.value.toString()).toBe("moved");
    expect(follower.node.endOffset).toBe(0);
  });

  test("is never redirected if its body is a stream, even if the relay finds another leader", async () => {
    const gateway = await startGateway();
    gateway.node.follow(elsewhere);
    const body = new Blob(["order 7, ", "paid"]).stream();
    const response = await call(gateway, "/Data", { method: "POST", body, duplex: "half" });
    expect(response.headers.get("location")).toBeNull();
    await expectProblem(response, 503, "no-leader");
    expect(gateway.node.requests).toMatchObject([{ relay: true }]);
  });

  test("gets 503 if a redirect would lead nowhere or back to the same node", async () => {
    const gateway = await startGateway();
    const { node } = gateway;
    for (const leader of [
      { ...elsewhere, httpAddr: "" },
      { ...elsewhere, id: node.self.id },
      { ...elsewhere, httpAddr: node.self.httpAddr },
    ]) {
      node.follow(leader);
      const response = await post(gateway, { message: 1 });
      expect(response.headers.get("retry-after")).toBe("1");
      expect(response.headers.get("location")).toBeNull();
      await expectProblem(response, 503, "no-leader");
    }
  });

  test.each([
    ["no-leader", 503, "no-leader"],
    ["no-quorum", 503, "no-quorum"],
    ["disk-full", 507, "disk-full"],
  ] as const)("in the state %s gets %d", async (state, status, code) => {
    const gateway = await startGateway();
    gateway.node.state = state;
    const response = await post(gateway, { message: 1 });
    if (status === 503) expect(response.headers.get("retry-after")).toBe("1");
    const problem = await expectProblem(response, status, code);
    expect(problem).toMatchObject({ outcome: "not_applied", retryable: true });
  });
});
