/** Appends over HTTP. ../appends/both-clients.test.ts has the common rules. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { describe, expect, onTestFinished, test, vi } from "vitest";

import { HttpClient, json } from "../../../../src/client/http.ts";
import type { HttpProduceOptions, HttpValue } from "../../../../src/client/http.ts";
import { decodeRecord } from "../../../../src/common/record.ts";
import type { AppendRequest } from "../../../../src/service/api.ts";
import { startGateway } from "../../http/harness.ts";
import { MemoryLog } from "../../http/memory-services.ts";
import { scripted } from "../appends/scripted.ts";
import { failureOf } from "../grpc/fake-cluster.ts";
import { ManualClock, turns } from "../manual-clock.ts";
import { abstaining, FakeWeb } from "./fake-web.ts";
import { fixtureOf, Writing } from "./fixture.ts";
import { linesOf, manualHttp, shown, timestampMs, watch, watchLoop } from "./manual-http.ts";
import type { Asked } from "./manual-http.ts";

test("an append doesn't wait for a request whose callers have all left or timed out", async () => {
  const { log, clock, client } = scripted.HttpClient(["silence", "applied"]);
  const leaving = new AbortController();
  const { signal } = leaving;
  const left = failureOf(client.produce("left", { signal, timeoutMs: 60_000 }));
  const late = failureOf(client.produce("late", { timeoutMs: 1000 }));
  await turns();
  leaving.abort();
  const next = client.produce("next");
  await clock.advance(1000);
  for (const failure of [left, late]) expect((await failure).outcome).toBe("unknown");
  await next;
  expect(log).toEqual(["next"]);
});

test.each([
  ["nothing answers", async () => Promise.reject(new TypeError("fetch failed"))],
  ["a proxy answers", async () => Promise.resolve(new Response("<html>", { status: 502 }))],
] as const)("an append to a named log wasn't applied if %s", async (_, fetch) => {
  const { clock, client } = fixtureOf(1, { fetch: abstaining(fetch) });
  const failure = failureOf(client.log("orders").produce("x", { timeoutMs: 1000 }));
  await clock.advance(2000);
  expect(await failure).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test.each(["hung", "gone"] as const)("a timeout names the only server if it's %s", async (life) => {
  const { clock, client, servers } = fixtureOf(1, { deliveryTimeoutMs: 1000 });
  await client.produce("first");
  servers[0].life = life;
  const added = failureOf(client.log("default").queue("q").add("x"));
  await clock.advance(2000);
  expect(await added).toMatchObject({ code: "unavailable", outcome: "not_applied" });
  expect((await added).message).toContain(servers[0].url);
});

test("a request has at most 256 KiB of text, unless a single record is larger", async () => {
  const { web, client } = fixtureOf(1);
  const sizes = [200_000, 200_000, 10, 300_000, 10];
  await Promise.all(sizes.map(async (size) => client.produce("x".repeat(size))));
  expect(web.log.map(({ length }) => length)).toEqual(sizes);
  expect(web.servers[0]?.asked("POST")).toBe(4);
});

function valuesOf({ body }: Asked): unknown[] {
  return (body["messages"] as unknown[] | undefined) ?? [body["message"]];
}

test.each<readonly [string, HttpValue, HttpProduceOptions]>([
  ["a key", "x", { key: "k" }],
  ["an empty key", "x", { key: "" }],
  ["headers", "x", { headers: { a: "b" } }],
  ["bytes", new Uint8Array([1]), {}],
])(
  "an append with %s shares a request, and passes nothing on to others",
  async (_, value, options) => {
    const { client, next } = manualHttp();
    for (const call of [client.produce("a"), client.produce(value, options), client.produce("b")])
      watch(call);
    expect((await next()).body["each"]).toEqual([
      {},
      value === "x" ? options : { encoding: "base64" },
      {},
    ]);
  },
);

test("an append with the expected offset 0 shares no request with its neighbours", async () => {
  const { client, next } = manualHttp();
  const calls = [
    client.produce("before"),
    client.produce("x", { expectedOffset: 0 }),
    client.produce("after"),
  ];
  const watched = calls.map(watch);
  for (const [offset, sent] of ["before", "x", "after"].entries()) {
    const asked = await next();
    expect(valuesOf(asked)).toEqual([sent]);
    await asked.accept(offset);
  }
  expect(watched.map((call) => call.value)).toEqual(
    [0, 1, 2].map((offset) => ({ offset, timestampMs })),
  );
});

const half = "x".repeat(128 * 1024);

test.each<readonly [string, readonly HttpValue[], readonly number[]]>([
  ["1000 records", Array.from({ length: 1001 }, () => "x"), [1000, 1]],
  ["256 KiB of text", [half, half, "x"], [2, 1]],
  ["256 KiB of JSON", [json(half.slice(2)), json(half.slice(2)), json(1)], [2, 1]],
])("a request is full with exactly %s", async (_, values, counts) => {
  const { client, next } = manualHttp();
  for (const value of values) watch(client.produce(value));
  for (const count of counts) {
    const asked = await next();
    expect(valuesOf(asked).length).toBe(count);
    await asked.accept();
  }
});

test("a waiting append that is given up or times out frees its place, and causes no request", async () => {
  const { client, clock, next, requests } = manualHttp({ appendsWaitingMax: 2 });
  watch(client.produce("sent"));
  const sent = await next();
  const leaving = new AbortController();
  watch(client.produce("given up", { key: "k", signal: leaving.signal }));
  watch(client.produce("late", { key: "k", timeoutMs: 100 }));
  leaving.abort();
  await clock.advance(100);
  for (const value of ["a", "b"]) watch(client.produce(value));
  await sent.accept();
  await (await next()).accept(1);
  expect(requests.map(valuesOf)).toEqual([["sent"], ["a", "b"]]);
});

test("an append that ends while its log is looked up is not applied, and is never sent", async () => {
  const { client, clock, next } = manualHttp();
  const log = client.log("orders");
  const leaving = new AbortController();
  const ended = [
    watch(log.produce("given up", { signal: leaving.signal })),
    watch(log.produce("late", { timeoutMs: 100 })),
  ];
  watch(log.produce("kept"));
  const lookup = await next();
  leaving.abort();
  await clock.advance(100);
  const error = { outcome: "not_applied" };
  expect(ended).toMatchObject([{ error }, { error }]);
  await lookup.findLog(1);
  expect(valuesOf(await next())).toEqual(["kept"]);
});

test("the pauses between the tries of an append grow to 0.4 seconds, and end at a close", async () => {
  const { client, clock, next, requests } = manualHttp();
  const call = watch(client.produce("x"));
  await (await next()).refuse("no-leader");
  for (const [nth, pauseMs] of [...Array<number>(13).fill(50), 100, 200, 400, 400].entries()) {
    await clock.advance(pauseMs - 1);
    expect(requests).toHaveLength(nth + 1);
    await (await next(1)).refuse("no-leader");
  }
  void client.close();
  await turns();
  expect([call.error, clock.timerCount]).toMatchObject([{ outcome: "not_applied" }, 0]);
});

test("at most three appends with conditions are under way, and they don't delay plain ones", async () => {
  const { client, next, requests } = manualHttp();
  const ifUnchanged = { k: 1 };
  for (const value of ["a", "b", "c"]) watch(client.produce(value, { ifUnchanged }));
  // In the same turn, the fourth would share a series with the first.
  await turns();
  watch(client.produce("d", { ifUnchanged }));
  watch(client.produce("plain"));
  ifUnchanged.k = 2;
  const first = await next();
  expect(requests.flatMap(valuesOf)).toEqual(["a", "b", "c", "plain"]);
  expect(new Set(requests.map(({ body }) => body["producerId"])).size).toBe(4);
  await first.accept();
  expect(requests[4]?.body).toMatchObject({ message: "d", ifUnchanged: { k: 1 } });
});

function traceOf(digit: number): string {
  return `00-${String(digit).repeat(32)}-${"1".repeat(16)}-01`;
}

test("an append belongs to the trace of its call, not to the one that is active when it is sent", async () => {
  let active: string | undefined = traceOf(1);
  const { client, next, requests } = manualHttp({ traceparent: () => active });
  watch(client.produce("traced", { expectedOffset: 0 }));
  active = undefined;
  watch(client.produce("untraced"));
  active = traceOf(2);
  await (await next()).accept();
  const traces = requests.map(({ init }) => new Headers(init.headers).get("traceparent"));
  expect(traces).toEqual([traceOf(1), null]);
});

test("the token and the trace are added to the headers of every kind of request", async () => {
  const token = "t".repeat(32);
  const { client, requests } = manualHttp({ token, traceparent: traceOf(1) });
  const calls = [
    async () => client.produce(new Uint8Array([1])),
    async () => client.read(0),
    async () => client.consume({ from: 0 }).next(),
  ];
  for (const call of calls) {
    watch<unknown>(call());
    await turns();
  }
  const added = { authorization: `Bearer ${token}`, traceparent: traceOf(1) };
  expect(requests.map(({ init }) => Object.fromEntries(new Headers(init.headers)))).toEqual([
    { ...added, "content-type": "application/octet-stream" },
    added,
    { ...added, accept: "application/x-ndjson" },
  ]);
});

const forgotten = { outcome: "unknown", position: 900 };

test("an append that can't have been applied starts over from the cluster's position", async () => {
  const { client, next } = manualHttp();
  const call = watch(client.produce("a"));
  const first = await next();
  expect(first.body).toMatchObject({ since: 0, sequence: 0 });
  expect(first.body["producerId"]).toMatch(/^~/);
  await first.refuse("sequence-too-old", forgotten);
  const second = await next();
  expect(second.body).toEqual({ ...first.body, since: 900, sequence: 1 });
  await second.accept(7);
  expect(call.value).toMatchObject({ offset: 7 });
  watch(client.produce(Uint8Array.of(1), { w: "all" }));
  expect((await next()).query).toMatchObject({ since: "900" });
});

test("an append that may have been applied and forgotten is never sent again", async () => {
  const { client, clock, next, requests } = manualHttp();
  const call = watch(client.produce("a"));
  await (await next()).breakOff();
  // Another call learns the position in the meantime.
  watch(client.produce("b", { w: "all" }));
  await (await next()).refuse("sequence-too-old", forgotten);
  await (await next()).accept();
  const repeat = await next(50);
  expect(repeat.body).toMatchObject({ message: "a", since: 0, sequence: 0 });
  await repeat.refuse("sequence-too-old", forgotten);
  await clock.advance(60_000);
  expect(call.error).toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
  expect(requests).toHaveLength(4);
});

test("a deletion names the log or the cursor that it has found", async () => {
  const { client, next } = manualHttp();
  watch(client.deleteLog("orders"));
  await (await next()).findLog(4);
  const log = await next();
  expect([log.line, log.query]).toEqual(["a DELETE /logs/orders", { id: "4", ticket: "1" }]);
  watch(client.deleteCursor("till"));
  await (await next()).answer({ id: 3 });
  const cursor = await next();
  expect([cursor.line, cursor.query]).toEqual([
    "a DELETE /logs/default/cursors/till",
    { id: "3", ticket: "1" },
  ]);
});

test("a change that is under way when the client closes has an unknown outcome", async () => {
  const { client, next } = manualHttp();
  const paused = watch(client.createLog("a"));
  await (await next()).breakOff();
  const sent = watch(client.createLog("b"));
  await next();
  void client.close();
  const never = watch(client.createLog("c"));
  await turns();
  expect([paused.error, sent.error, never.error]).toMatchObject([
    { outcome: "unknown" },
    { outcome: "unknown" },
    { outcome: "not_applied" },
  ]);
});

test("an append whose log can't be looked up isn't applied", async () => {
  const { client, clock, next } = manualHttp();
  const call = watch(client.log("orders").produce("a", { timeoutMs: 20 }));
  await (await next()).refuse("cannot-confirm");
  await clock.advance(20);
  expect(call.error).toMatchObject({ code: "cannot-confirm", outcome: "not_applied" });
});

test.each([
  ["a value that no node accepts", "x".repeat(17 << 20), {}, "record-too-large"],
  [
    "bytes whose key doesn't fit in a URL",
    Uint8Array.of(1),
    { key: "k".repeat(20_000) },
    "invalid-request",
  ],
  ["a number that JSON can't represent", "x", { expectedOffset: 1n }, "invalid-request"],
])("an append with %s fails at once, and delays no other", async (_, value, options, code) => {
  const { client, next } = manualHttp();
  const bad = watch(client.produce(value, Object(options) as object));
  watch(client.produce("good"));
  expect((await next()).body).toMatchObject({ message: "good" });
  expect(bad.error).toMatchObject({ code, outcome: "not_applied" });
});

test("an append that only a proxy has denied is known not to be applied", async () => {
  const { client, next, clock } = manualHttp();
  const call = watch(client.produce("denied", { timeoutMs: 10 }));
  await (await next()).respond(new Response("<html>No</html>", { status: 403 }));
  await clock.advance(10);
  expect(call.error).toMatchObject({ code: "permission-denied", outcome: "not_applied" });
});

test("if a proxy refuses a request for its size, only the large append fails", async () => {
  const { client, next } = manualHttp();
  const calls = [watch(client.produce("large")), watch(client.produce("small"))];
  for (const _ of ["both", "alone"])
    await (await next()).respond(new Response("", { status: 413 }));
  await (await next()).accept();
  expect(calls).toMatchObject([
    { error: { code: "record-too-large", outcome: "not_applied" } },
    { value: { offset: 0 } },
  ]);
});

test.each([
  [false, 9, true],
  [true, 5, true],
  [true, 9, false],
])(
  "a loop (follow: %s) over 5 records whose start is trimmed to %i goes on: %s",
  async (follow, startOffset, goesOn) => {
    const { client, next } = manualHttp();
    const loop = watchLoop(client.consume({ follow }));
    await (await next()).answer({ messages: [shown(0)], next: 1, endOffset: 5 });
    await (await next()).refuse("offset-trimmed", { startOffset });
    if (goesOn) await (await (await next()).stream()).write(linesOf(startOffset));
    expect(loop).toMatchObject(
      goesOn ? { offsets: [startOffset] } : { error: { code: "offset-trimmed" } },
    );
  },
);

test("the read of a key starts again if retention overtakes it", async () => {
  const { client, next } = manualHttp();
  const read = watch(client.stream("k").read());
  const broken = await (await next()).stream();
  await broken.write(linesOf(0));
  await broken.breakOff();
  await (await next(100)).refuse("offset-trimmed", { startOffset: 5 });
  const whole = await (await next()).stream();
  await whole.write(linesOf(7));
  await whole.end();
  expect(read.value).toMatchObject({ records: [{ offset: 7 }], lastOffset: 7 });
});

const terms: readonly (readonly [HttpProduceOptions, Partial<AppendRequest>])[] = [
  [{}, {}],
  [{ expectedOffset: 0 }, { expectedOffset: 0 }],
  [{ expectedOffset: 7 }, { expectedOffset: 7 }],
  [{ ifUnchanged: { "a&b=ä": null } }, { ifUnchanged: [{ key: "a&b=ä", lastOffset: null }] }],
  [{ ifUnchanged: { a: 0 } }, { ifUnchanged: [{ key: "a", lastOffset: 0 }] }],
  [{ w: "majority" }, {}],
  [
    { w: "all", timeoutMs: 4000 },
    { writeConcern: "all", timeoutMs: 3500 },
  ],
  [
    { w: 2, timeoutMs: 800 },
    { writeConcern: 2, timeoutMs: 600 },
  ],
  [{ key: "" }, {}],
  [{ key: "a&b=ä", headers: { "x&y=": "1&2=ä", empty: "" } }, {}],
];

test.each(terms)("an append with %j", async (options, asked) => {
  const produce = vi.spyOn(MemoryLog.prototype, "produce");
  onTestFinished(() => produce.mockRestore());
  const { url } = await startGateway();
  // The test doesn't move the clock, so the time that is left is exactly known.
  const client = new HttpClient({ servers: [url], clock: new ManualClock() });
  onTestFinished(() => client.close());
  for (const value of ["x", json({ a: 1 }), new Uint8Array([0xff, 0])]) {
    produce.mockClear();
    // The log may refuse the append. Only the request matters here.
    await client.produce(value, options).catch(() => undefined);
    const [[request] = []] = produce.mock.calls;
    const { records = Buffer.alloc(0), producer, ...rest } = request ?? {};
    expect(rest).toEqual(asked);
    expect(producer).toBeDefined();
    const { key, headers } = decodeRecord(records, 0);
    expect({ key, headers }).toEqual({ key: options.key, headers: options.headers });
  }
});

test("every kind of value reaches the leader through a redirect", async () => {
  const received: string[] = [];
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    request.on("end", () => {
      if (request.url?.startsWith("/leader") !== true) {
        response.writeHead(307, { location: `/leader${request.url ?? ""}` }).end();
        return;
      }
      received.push(Buffer.concat(chunks).toString());
      response.writeHead(201, { "content-type": "application/json" });
      response.end('{"offset":7,"timestamp":"2026-01-31T12:00:00.000Z"}');
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const client = new HttpClient({
    servers: [`http://127.0.0.1:${port}`],
    fetch: abstaining(fetch),
  });
  expect(await client.produce(Buffer.from("bytes"))).toMatchObject({ offset: 7 });
  expect(await client.produce("text")).toMatchObject({ offset: 7 });
  expect(received).toEqual(["bytes", expect.stringContaining('"message":"text"')]);
  void client.close();
  server.closeAllConnections();
  server.close();
});

describe("an append that waits for copies", () => {
  test("doesn't delay others, and fails before its deadline if there are too few copies", async () => {
    const web = new FakeWeb(1);
    const clock = new ManualClock();
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      deliveryTimeoutMs: 3000,
      fetch: abstaining(async (input, init) => {
        const answer = await web.fetch(input, init);
        const { w, timeoutMs } = JSON.parse(init?.body as string) as Record<string, unknown>;
        if (w === undefined) return answer;
        await new Promise<void>((resolve) => clock.setTimer(Number(timeoutMs), resolve));
        init?.signal?.throwIfAborted();
        const problem = { code: "write-concern-timeout", outcome: "applied", offset: 0 };
        return Response.json(problem, { status: 504 });
      }),
    });
    onTestFinished(() => client.close());
    const copied = [new Writing(client, "a", { w: "all" }), new Writing(client, "b", { w: 3 })];
    await turns();
    const plain = new Writing(client, "plain");
    await turns();
    expect(plain.receipt).toMatchObject({ offset: 2 });
    expect(copied.map(({ error }) => error)).toEqual([undefined, undefined]);
    await clock.advance(2900);
    const late = { code: "write-concern-timeout", outcome: "applied" };
    expect(copied.map(({ error }) => error)).toMatchObject([late, late]);
  });
});

describe("an append", () => {
  test("ends at its own deadline, even if later ones share its request", async () => {
    const { web, clock, client, servers } = fixtureOf(1);
    servers[0].life = "hung";
    const first = new Writing(client, "first");
    await clock.advance(1000);
    const early = new Writing(client, "early");
    await clock.advance(28_000);
    const late = new Writing(client, "late");
    await clock.advance(2500);
    expect([first.error?.code, early.error?.code]).toEqual(["outcome-unknown", "outcome-unknown"]);
    expect(late.error).toBeUndefined();
    servers[0].life = "well";
    await clock.advance(13_000);
    expect(late.receipt).toMatchObject({ offset: 1 });
    expect([web.log, clock.timerCount]).toEqual([["early", "late"], 0]);
  });

  test("is sent again after an answer without an offset, which can't be from a node", async () => {
    const web = new FakeWeb(1);
    const clock = new ManualClock();
    let calls = 0;
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      fetch: abstaining(async (input, init) => {
        calls += 1;
        return calls === 1 ? Response.json({ status: "ok" }) : web.fetch(input, init);
      }),
    });
    onTestFinished(() => client.close());
    const writing = new Writing(client, "x");
    await clock.advance(2000);
    expect(writing.receipt).toMatchObject({ offset: 0 });
    expect(web.log).toEqual(["x"]);
  });

  test("is refused if too many others wait", async () => {
    const { web, clock, client, servers } = fixtureOf(1, { appendsWaitingMax: 2 });
    servers[0].life = "hung";
    const all = [new Writing(client, "under way")];
    await turns();
    for (const value of ["a", "b", "c"]) all.push(new Writing(client, value));
    await turns();
    expect(all.map(({ error }) => error?.code)).toEqual([
      ...[undefined, undefined, undefined],
      "overloaded",
    ]);
    servers[0].life = "well";
    await clock.advance(15_000);
    expect(web.log).toEqual(["under way", "a", "b"]);
  });

  test("keeps its headers if the caller changes their object later", async () => {
    const { client, tries } = scripted.HttpClient(["applied"]);
    const headers = { nth: "1" };
    const first = client.produce("a", { headers });
    headers.nth = "2";
    await Promise.all([first, client.produce("b", { headers })]);
    const sent = tries.map(({ content = "" }) => (JSON.parse(content) as { each: unknown }).each);
    expect(sent).toEqual([[{ headers: { nth: "1" } }, { headers: { nth: "2" } }]]);
  });
});

describe("an append that its caller gives up", () => {
  test("while it is under way ends with an unknown outcome, and its request is aborted", async () => {
    const { web, clock, client, servers } = fixtureOf(1);
    servers[0].life = "hung";
    const stop = new AbortController();
    const writing = new Writing(client, "x", { signal: stop.signal });
    await turns();
    expect(web.pending).toBe(1);
    const next = new Writing(client, "next");
    servers[0].life = "well";
    stop.abort(new Error("enough"));
    await turns();
    const { error } = writing;
    expect(error).toMatchObject({ code: "outcome-unknown", outcome: "unknown", retryable: false });
    expect(error?.cause).toEqual(new Error("enough"));
    expect(web.pending).toBe(0);
    expect(next.receipt).toMatchObject({ offset: 0 });
    expect([web.log, clock.timerCount]).toEqual([["next"], 0]);
  });

  test("stays in a shared request that moves on from a hung server", async () => {
    const { web, clock, client, servers } = fixtureOf();
    servers[0].life = "hung";
    const stops = [new AbortController(), new AbortController()];
    const given = stops.map(({ signal }, nth) => new Writing(client, `given ${nth}`, { signal }));
    const kept = new Writing(client, "kept");
    await turns();
    for (const stop of stops) stop.abort();
    await turns();
    expect(given.map(({ error }) => error?.code)).toEqual(["outcome-unknown", "outcome-unknown"]);
    expect(web.pending).toBe(1);
    await clock.advance(13_000);
    expect(kept.receipt).toMatchObject({ offset: 2 });
    expect(web.log).toEqual(["given 0", "given 1", "kept"]);
  });

  test("leaves no listener on its signal", async () => {
    const { client, servers } = fixtureOf();
    const { signal } = new AbortController();
    let listeners = 0;
    const { addEventListener, removeEventListener } = signal;
    signal.addEventListener = (...given: Parameters<typeof addEventListener>) => {
      listeners += 1;
      addEventListener.apply(signal, given);
    };
    signal.removeEventListener = (...given: Parameters<typeof removeEventListener>) => {
      listeners -= 1;
      removeEventListener.apply(signal, given);
    };
    await Promise.all([client.produce("a", { signal }), client.produce("b", { signal })]);
    for await (const _ of client.consume({ signal })) expect(listeners).toBeGreaterThan(0);
    await client.read(0, { signal });
    expect([listeners, servers[0].openStreams]).toEqual([0, 0]);
  });
});
