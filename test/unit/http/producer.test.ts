/** Safe retries: producers, Idempotency-Keys, and how to ask what became of an append. */
import { get } from "node:http";
import { describe, expect, test } from "vitest";

import { call, expectProblem, jsonOf, post, RawClient, send, startGateway } from "./harness.ts";
import type { Gateway } from "./harness.ts";
import { MemoryNode } from "./memory-services.ts";

const idBytesMax = 126;

function keyed(key: string): RequestInit {
  return { headers: { "content-type": "application/json", "idempotency-key": key } };
}

async function postRaw(gateway: Gateway, query: string, key?: string): Promise<Response> {
  return await call(gateway, `/Data${query}`, {
    method: "POST",
    headers: {
      "content-type": "text/plain",
      ...(key === undefined ? {} : { "idempotency-key": key }),
    },
    body: "x",
  });
}

/** Bytes as the text of a header. fetch and Node send each character as one byte. */
function wireText(bytes: Buffer): string {
  return bytes.toString("latin1");
}

describe("a retry", () => {
  test("with the same sequence returns 200 and the first offset and time", async () => {
    const gateway = await startGateway();
    await post(gateway, { message: "before" });
    const body = { message: "a", producerId: "p", sequence: 7 };
    const first = await post(gateway, body);
    expect(first.status).toBe(201);
    const receipt = await jsonOf(first);
    expect(Object.keys(receipt)).toEqual(["offset", "timestamp"]);
    await post(gateway, { message: "after" });
    const repeat = await post(gateway, body);
    expect(repeat.status).toBe(200);
    expect(repeat.headers.get("location")).toBe("/Data?offset=1");
    expect(await jsonOf(repeat)).toEqual({ ...receipt, duplicate: true });
    expect(gateway.node.endOffset).toBe(3);
  });

  test("of a batch returns its count", async () => {
    const gateway = await startGateway();
    const body = { messages: ["a", "b", "c"], producerId: "p", sequence: 0 };
    const receipt = await jsonOf(await post(gateway, body));
    const repeat = await post(gateway, body);
    expect(repeat.status).toBe(200);
    expect(await jsonOf(repeat)).toEqual({ ...receipt, count: 3, duplicate: true });
    expect(gateway.node.endOffset).toBe(3);
  });

  test("with the same Idempotency-Key is recognised in any content type", async () => {
    const gateway = await startGateway();
    expect((await post(gateway, { message: "a" }, keyed("order 7"))).status).toBe(201);
    const repeat = await postRaw(gateway, "", "order 7");
    expect(repeat.status).toBe(200);
    expect(await jsonOf(repeat)).toMatchObject({ offset: 0, duplicate: true });
    expect((await post(gateway, { message: "a" }, keyed('"order 7"'))).status).toBe(201);
  });

  test("of a raw body is recognised by its query parameters", async () => {
    const gateway = await startGateway();
    expect((await postRaw(gateway, "?producerId=p%C3%A9&sequence=3")).status).toBe(201);
    const repeat = await post(gateway, { message: "x", producerId: "pé", sequence: 3 });
    expect(repeat.status).toBe(200);
    expect((await postRaw(gateway, "?producerId=p%C3%A9&sequence=4")).status).toBe(201);
  });

  test("succeeds again with an expectedOffset that matched the first time", async () => {
    const gateway = await startGateway();
    const body = { message: "a", expectedOffset: 0, producerId: "p", sequence: 0 };
    expect((await post(gateway, body)).status).toBe(201);
    expect((await post(gateway, body)).status).toBe(200);
  });

  test("with a sequence that is too old returns 409", async () => {
    const gateway = await startGateway();
    for (const sequence of [1, 2, 3, 5, 8, 13]) {
      await post(gateway, { message: sequence, producerId: "p", sequence });
    }
    const kept = await post(gateway, { message: 2, producerId: "p", sequence: 2 });
    expect([kept.status, await jsonOf(kept)]).toMatchObject([200, { offset: 1 }]);
    for (const sequence of [0, 1, 7]) {
      const response = await post(gateway, { message: 1, producerId: "p", sequence });
      const problem = await expectProblem(response, 409, "sequence-too-old");
      expect(problem).toMatchObject({ retryable: false, outcome: "not_applied" });
    }
    expect(gateway.node.endOffset).toBe(6);
  });

  test("never matches another producer, even if a producer's id equals an Idempotency-Key", async () => {
    const gateway = await startGateway();
    for (const producerId of ["same", "Same", "same "]) {
      expect((await post(gateway, { message: 1, producerId, sequence: 0 })).status).toBe(201);
    }
    expect((await post(gateway, { message: 1 }, keyed("same"))).status).toBe(201);
  });
});

describe("an unknown outcome", () => {
  test("is retryable only with a producer or an Idempotency-Key", async () => {
    const gateway = await startGateway();
    gateway.node.hold();
    const body = { message: 1, timeoutMs: 20 };
    for (const response of [
      await post(gateway, { ...body, producerId: "p", sequence: 0 }),
      await post(gateway, body, keyed("k")),
      await postRaw(gateway, "?timeoutMs=20&producerId=p&sequence=1"),
    ]) {
      const problem = await expectProblem(response, 504, "outcome-unknown");
      expect(problem).toMatchObject({ retryable: true, outcome: "unknown" });
    }
    const without = await expectProblem(await post(gateway, body), 504, "outcome-unknown");
    expect(without["retryable"]).toBe(false);
  });
});

describe("an error for an append that is, or may be, in the log", () => {
  test.each([
    ["outcome-unknown", "unknown"],
    ["write-concern-timeout", "applied"],
  ])("says whether to send it again: %s", async (code, outcome) => {
    const gateway = await startGateway();
    gateway.node.hasTooFewCopies = outcome === "applied";
    if (outcome === "unknown") gateway.node.hold();
    const body = { message: 1, w: "all", timeoutMs: 20 };
    const without = await expectProblem(await post(gateway, body), 504, code);
    expect(without["outcome"]).toBe(outcome);
    expect(without["detail"]).toMatch(/twice/);
    const response = await post(gateway, body, keyed("k"));
    const named = outcome === "applied" ? "/Data?offset=1" : null;
    expect(response.headers.get("location")).toBe(named);
    expect((await expectProblem(response, 504, code))["detail"]).toMatch(/safely/);
  });
});

describe("a redirect", () => {
  test("keeps the Idempotency-Key and the query", async () => {
    const leader = await startGateway({}, new MemoryNode("leader"));
    const follower = await startGateway({}, new MemoryNode("follower"));
    follower.node.follow(leader.node.lead());
    const follow = { redirect: "follow" } as const;
    const sent = [post(leader, { message: 1 }, keyed("k"))];
    for (let at = 0; at < 2; at += 1) {
      sent.push(post(follower, { message: 1 }, { ...keyed("k"), ...follow }));
    }
    const answers = await Promise.all(sent);
    expect(answers.map(({ status }) => status).sort()).toEqual([200, 200, 201]);
    const target = "/Data?producerId=p&sequence=1";
    const raw = { method: "POST", headers: { "content-type": "text/plain" }, body: "x" };
    expect((await call(follower, target, { ...raw, ...follow })).status).toBe(201);
    expect((await call(leader, target, raw)).status).toBe(200);
    expect(leader.node.endOffset).toBe(2);
  });
});

describe("POST /Data refuses", () => {
  const long = "é".repeat(idBytesMax / 2);

  test.each([
    ["a sequence without a producerId", { sequence: 1 }, "sequence", /producerId/],
    ["a producerId without a sequence", { producerId: "p" }, "producerId", /sequence/],
    ["an empty producerId", { producerId: "", sequence: 1 }, "producerId", /126/],
    ["a producerId of 127 bytes", { producerId: `${long}x`, sequence: 1 }, "producerId", /126/],
    ["a producerId that isn't a string", { producerId: 7, sequence: 1 }, "producerId", /string/],
    ["a producerId of null", { producerId: null, sequence: 1 }, "producerId", /string/],
    ["a sequence below 0", { producerId: "p", sequence: -1 }, "sequence", /integer/],
    ["a fractional sequence", { producerId: "p", sequence: 0.5 }, "sequence", /integer/],
    ["a sequence over 2^53-1", { producerId: "p", sequence: 2 ** 53 }, "sequence", /integer/],
    ["a sequence that is text", { producerId: "p", sequence: "1" }, "sequence", /integer/],
    ["a sequence of null", { producerId: "p", sequence: null }, "sequence", /integer/],
  ])("%s", async (_, fields, field, detail) => {
    const gateway = await startGateway();
    const response = await post(gateway, { message: 1, ...fields });
    const problem = await expectProblem(response, 400, "invalid-request");
    expect(problem).toMatchObject({ field, outcome: "not_applied", retryable: false });
    expect(problem["detail"]).toMatch(detail);
    expect(gateway.node.endOffset).toBe(0);
  });

  test("a producerId with half a surrogate pair", async () => {
    const gateway = await startGateway();
    const response = await post(gateway, '{"message":1,"producerId":"\\ud800","sequence":1}');
    const problem = await expectProblem(response, 400, "invalid-request");
    expect(problem["field"]).toBe("producerId");
  });

  test.each([
    ["?sequence=1", /producerId/],
    ["?producerId=p", /sequence/],
    ["?producerId=&sequence=1", /126/],
    ["?producerId=%FF&sequence=1", /UTF-8/],
    ["?producerId=p&sequence=", /integer/],
    ["?producerId=p&sequence=-1", /integer/],
    ["?producerId=p&sequence=1&sequence=2", /twice/],
  ])("the query %s", async (query, detail) => {
    const gateway = await startGateway();
    const problem = await expectProblem(await postRaw(gateway, query), 400, "invalid-request");
    expect(problem["detail"]).toMatch(detail);
    expect(gateway.node.endOffset).toBe(0);
  });

  test("a producer together with an Idempotency-Key", async () => {
    const gateway = await startGateway();
    for (const response of [
      await post(gateway, { message: 1, producerId: "p", sequence: 1 }, keyed("k")),
      await post(gateway, { message: 1, sequence: 1 }, keyed("k")),
      await postRaw(gateway, "?producerId=p&sequence=1", "k"),
    ]) {
      const problem = await expectProblem(response, 400, "invalid-request");
      expect(problem["detail"]).toMatch(/both/);
    }
    expect(gateway.node.endOffset).toBe(0);
  });

  test("an Idempotency-Key that is empty, too long, not UTF-8 or given twice", async () => {
    const gateway = await startGateway();
    const refusals: [string, RegExp][] = [
      ["Idempotency-Key:\r\n", /126/],
      [`Idempotency-Key: ${"k".repeat(idBytesMax + 1)}\r\n`, /126/],
      [`Idempotency-Key: ${wireText(Buffer.from(`${long}x`))}\r\n`, /126/],
      [`Idempotency-Key: ${wireText(Buffer.from([0x6b, 0xff]))}\r\n`, /UTF-8/],
      ["Idempotency-Key: k\r\nidempotency-key: k\r\n", /twice/],
    ];
    for (const [header, detail] of refusals) {
      const client = new RawClient(gateway.port);
      client.socket.write(
        "POST /Data HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Type: text/plain\r\n" +
          `Content-Length: 1\r\n${header}\r\nx`,
        "latin1",
      );
      const answer = await client.closed();
      expect(answer).toMatch(/^HTTP\/1\.1 400 /);
      expect(answer).toMatch(detail);
      expect(answer).toContain('"field":"Idempotency-Key"');
    }
    expect(gateway.node.endOffset).toBe(0);
  });

  test("neither ids and keys of 126 bytes nor the lowest and highest sequence", async () => {
    const gateway = await startGateway();
    for (const sequence of [0, Number.MAX_SAFE_INTEGER]) {
      const response = await post(gateway, { message: 1, producerId: long, sequence });
      expect(response.status).toBe(201);
    }
    const key = wireText(Buffer.from(long));
    expect((await post(gateway, { message: 1 }, keyed(key))).status).toBe(201);
    expect((await post(gateway, { message: 1 }, keyed(key))).status).toBe(200);
  });
});

describe("GET /Data/outcome", () => {
  test("finds an append by its sequence or its key", async () => {
    const gateway = await startGateway();
    const body = { messages: ["a", "b"], producerId: "p\u00e9", sequence: 7 };
    const { offset, count, timestamp } = await jsonOf(await post(gateway, body));
    await post(gateway, { message: "c" }, keyed("order 7"));
    for (const path of ["/Data/outcome", "/data/outcome"]) {
      const answer = await call(gateway, `${path}?producerId=p%C3%A9&sequence=7`);
      expect(answer.status).toBe(200);
      expect(answer.headers.get("cache-control")).toBe("no-store");
      expect(await jsonOf(answer)).toEqual({ outcome: "applied", offset, count, timestamp });
    }
    const byKey = await call(gateway, "/Data/outcome", {
      headers: { "idempotency-key": "order 7" },
    });
    expect(await jsonOf(byKey)).toMatchObject({ outcome: "applied", offset: 2, count: 1 });
  });

  test("answers that an append was never applied, and refuses the append from then on", async () => {
    const gateway = await startGateway();
    const asked = await call(gateway, "/Data/outcome?producerId=p&sequence=1");
    expect(await jsonOf(asked)).toEqual({ outcome: "never" });
    const late = await post(gateway, { message: "a", producerId: "p", sequence: 1 });
    await expectProblem(late, 409, "sequence-too-old");
    expect(gateway.node.endOffset).toBe(0);
  });

  test("refuses web pages from another origin, because a request can use up sequences", async () => {
    const gateway = await startGateway();
    const ask = async (headers: Readonly<Record<string, string>>): Promise<number> =>
      new Promise((resolve, reject) => {
        get(`${gateway.url}/Data/outcome?producerId=p&sequence=9`, { headers }, (answer) => {
          answer.resume();
          resolve(answer.statusCode ?? 0);
        }).on("error", reject);
      });
    // Browsers send no Origin when a page loads an image or a script, or follows a link.
    expect(await ask({ "sec-fetch-site": "cross-site" })).toBe(403);
    expect(await ask({ "sec-fetch-site": "same-site" })).toBe(403);
    expect(await ask({ origin: "http://evil.example" })).toBe(403);
    const append = { message: "a", producerId: "p", sequence: 1 };
    expect((await post(gateway, append)).status).toBe(201);
    expect(await ask({ "sec-fetch-site": "same-origin" })).toBe(200);
    expect(await ask({ "sec-fetch-site": "none" })).toBe(200);
  });

  test("refuses a question that names no append", async () => {
    const gateway = await startGateway();
    for (const query of ["", "?producerId=p", "?sequence=1", "?producerId=p&sequence=x", "?a=1"]) {
      await expectProblem(await call(gateway, `/Data/outcome${query}`), 400, "invalid-request");
    }
    const put = await call(gateway, "/Data/outcome?producerId=p&sequence=1", { method: "PUT" });
    await expectProblem(put, 405, "method-not-allowed");
  });

  test.each([
    ["HEAD", {}, 200],
    ["GET", { "sec-purpose": "prefetch" }, 403],
    ["GET", { "sec-purpose": "prefetch;prerender", "sec-fetch-mode": "navigate" }, 403],
    ["GET", { "sec-fetch-site": "none", "sec-fetch-mode": "navigate" }, 403],
    ["GET", { "sec-fetch-site": "same-origin", "sec-fetch-mode": "no-cors" }, 403],
    // Over plain HTTP, browsers send no Sec-Fetch headers.
    ["GET", { "upgrade-insecure-requests": "1" }, 403],
  ])("uses up no sequence if the request is %s with %o", async (method, headers, status) => {
    const gateway = await startGateway();
    const asked = await send(gateway, "/Data/outcome?producerId=p&sequence=9", { method, headers });
    expect(asked.status).toBe(status);
    const append = { message: "a", producerId: "p", sequence: 1 };
    expect((await post(gateway, append)).status).toBe(201);
  });

  test("settles the outcome if a program asks, even one in a page", async () => {
    const gateway = await startGateway();
    const page = { "sec-fetch-site": "same-origin", "sec-fetch-mode": "cors" };
    const asked = await send(gateway, "/Data/outcome?producerId=p&sequence=9", { headers: page });
    expect(asked.status).toBe(200);
    const late = await post(gateway, { message: "a", producerId: "p", sequence: 9 });
    await expectProblem(late, 409, "sequence-too-old");
  });
});

describe("POST /Data/outcome", () => {
  test("takes the append's sequence or key from the query, a JSON body or the header", async () => {
    const gateway = await startGateway();
    await post(gateway, { message: "a", producerId: "p", sequence: 7 });
    await post(gateway, { message: "b" }, keyed("order 7"));
    const byQuery = { method: "POST" };
    const byBody = { method: "POST", body: '{"producerId":"p","sequence":7}' };
    const byKey = { method: "POST", headers: { "idempotency-key": "order 7" } };
    for (const [target, init, offset] of [
      ["/Data/outcome?producerId=p&sequence=7", byQuery, 0],
      ["/data/outcome", byBody, 0],
      ["/Data/outcome", byKey, 1],
    ] as const) {
      const answer = await call(gateway, target, init);
      expect(answer.status).toBe(200);
      expect(await jsonOf(answer)).toMatchObject({ outcome: "applied", offset, count: 1 });
    }
  });

  test("decides that an append is never applied", async () => {
    const gateway = await startGateway();
    const body = '{"producerId":"p","sequence":1}';
    const asked = await call(gateway, "/Data/outcome", { method: "POST", body });
    expect(await jsonOf(asked)).toEqual({ outcome: "never" });
    const late = await post(gateway, { message: "a", producerId: "p", sequence: 1 });
    await expectProblem(late, 409, "sequence-too-old");
  });

  test("refuses a question that names no append, and pages from another origin", async () => {
    const gateway = await startGateway();
    for (const [query, body] of [
      ["", ""],
      ["", "{}"],
      ["", '{"producerId":"p"}'],
      ["", '{"producerId":1,"sequence":1}'],
      ["", '{"producer":"p"}'],
      ["?sequence=1", '{"producerId":"p","sequence":1}'],
    ] as const) {
      const answer = await call(gateway, `/Data/outcome${query}`, { method: "POST", body });
      await expectProblem(answer, 400, "invalid-request");
    }
    const headers = { origin: "http://evil.example" };
    const target = "/Data/outcome?producerId=p&sequence=1";
    expect((await send(gateway, target, { method: "POST", headers })).status).toBe(403);
  });
});
