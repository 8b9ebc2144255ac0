/** Reads and consumers over HTTP, with servers that hang, break off or fall behind. */
import { describe, expect, onTestFinished, test } from "vitest";

import { HttpClient, json } from "../../../../src/client/http.ts";
import { startGateway } from "../../http/harness.ts";
import { MemoryNode } from "../../http/memory-services.ts";
import { failureOf, until } from "../grpc/fake-cluster.ts";
import { ManualClock, turns } from "../manual-clock.ts";
import { abstaining, FakeWeb } from "./fake-web.ts";
import { fixtureOf, Reading, Writing } from "./fixture.ts";
import {
  linesOf,
  manualHttp,
  shown,
  timestamp,
  timestampMs,
  watch,
  watchLoop,
} from "./manual-http.ts";

test("the read of a key takes one request, wherever the log starts", async () => {
  const { client, next, requests } = manualHttp();
  const read = watch(client.stream("k").read());
  const stream = await (await next()).stream();
  await stream.write(linesOf(70, 90));
  await stream.end();
  expect(read.value).toMatchObject({ records: { length: 2 }, lastOffset: 90 });
  expect(requests).toMatchObject([{ query: { from: "earliest", consistency: "linearizable" } }]);
});

test("if that request fails, the read needs a leader before it takes any records", async () => {
  const { client, next } = manualHttp();
  watch(client.stream("k").read());
  await (await next()).refuse("cannot-confirm");
  const again = await next();
  expect(again.query).toMatchObject({ from: "earliest", consistency: "linearizable" });
  await again.breakOff();
  expect((await next(50)).query).toMatchObject({ from: "earliest", consistency: "linearizable" });
});

test("a loop gives the same records whatever size the parts of an answer have", async () => {
  const bytes = new TextEncoder().encode(`\n${linesOf(0)}\r\n${linesOf(1, 2)} `);
  for (const size of [1, 2, 7, 50, 100, bytes.length]) {
    const { client, next } = manualHttp();
    const read = watch(client.stream("k").read());
    const stream = await (await next()).stream();
    for (let at = 0; at < bytes.length; at += size)
      void stream.write(bytes.subarray(at, at + size));
    await stream.end();
    expect(read.value?.records.map(({ message }) => message)).toEqual(["é0", "é1", "é2"]);
  }
});

test.each([
  ["ends in the middle of a line", linesOf(1).slice(0, 9)],
  ["has a line without a record, although the loop has no key", '{"next":9}\n'],
])("an answer that %s isn't the end of the log", async (_, text) => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0 }));
  const stream = await (await next()).stream();
  await stream.write(linesOf(0));
  await stream.write(text);
  await stream.end();
  expect(await next(100)).toMatchObject({ line: "b GET /Data", query: { from: "1" } });
  expect(loop).toMatchObject({ offsets: [0], isDone: false });
});

test.each([
  ["a loop", (client: HttpClient) => watchLoop(client.consume({ from: 0 }))],
  ["a read", (client: HttpClient) => watch(client.read(0))],
  ["an append", (client: HttpClient) => watch(client.produce("a"))],
])("%s tries the other server, even if another call has just left it", async (_, start) => {
  const { client, clock, next, requests } = manualHttp();
  start(client);
  const first = await next();
  await first.breakOff();
  watch(client.status());
  await (await next()).breakOff();
  await clock.advance(100);
  const tries = requests.filter(({ url }) => url.pathname === first.url.pathname);
  expect(tries.slice(0, 2).map(({ url }) => url.hostname)).toEqual(["a.test", "b.test"]);
});

test("a consumer continues at the other server after an internal error, without a pause", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  await (await next()).refuse("internal");
  const other = await next();
  expect(other.line).toBe("b GET /Data");
  await (await other.stream()).write(linesOf(0));
  expect(loop).toEqual({ offsets: [0], isDone: false });
});

test("a consumer pauses if every server ends its stream without a new offset", async () => {
  const { client, clock, next, requests } = manualHttp();
  watchLoop(client.consume({ from: 0, key: "k", follow: true }));
  for (let nth = 0; nth < 2; nth += 1) {
    const stream = await (await next()).stream();
    await stream.write('{"next":0}\n');
    await stream.end();
  }
  expect(requests).toHaveLength(2);
  await clock.advance(50);
  expect(requests).toHaveLength(3);
});

test("a record may take longer than the loop's time limit while parts of it arrive", async () => {
  const { client, clock, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, timeoutMs: 4000 }));
  const stream = await (await next()).stream();
  for (const part of linesOf(0).split("")) {
    await clock.advance(500);
    await stream.write(part);
  }
  await stream.end();
  expect(loop).toEqual({ offsets: [0], isDone: true, value: undefined });
});

test("a record that arrives slowly after two failures isn't timed out", async () => {
  const { client, clock, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, timeoutMs: 4000 }));
  await (await next()).breakOff();
  await (await next()).breakOff();
  const stream = await (await next(50)).stream();
  for (const part of linesOf(0)) {
    await clock.advance(500);
    await stream.write(part);
  }
  expect(loop).toEqual({ offsets: [0], isDone: false });
});

test("a consumer keeps a stream whose record starts to arrive during a search", async () => {
  const { client, next } = manualHttp();
  watchLoop(client.consume({ from: 0, follow: true }));
  const first = await next();
  const stream = await first.stream();
  const search = await next(3000);
  await stream.write(linesOf(0).slice(0, 10));
  await search.answer(shown(0));
  expect(first.init.signal?.aborted).toBe(false);
});

test("a loop without follow gives each silent server twice the time of the one before", async () => {
  const { client, clock, next } = manualHttp();
  watchLoop(client.consume({ from: 0, timeoutMs: 60_000 }));
  for (const [pauseMs, patienceMs] of [
    [0, 3000],
    [0, 6000],
    [50, 12_000],
  ] as const) {
    const { init } = await next(pauseMs);
    await clock.advance(patienceMs - 1);
    expect(init.signal?.aborted).toBe(false);
    await clock.advance(1);
    expect(init.signal?.aborted).toBe(true);
  }
});

test("a loop that follows gives each silent server twice the time of the one before", async () => {
  const { client, clock, next, requests } = manualHttp();
  watchLoop(client.consume({ from: 0, follow: true }));
  for (const patienceMs of [3000, 6000, 12_000]) {
    await (await next()).stream();
    const { length } = requests;
    await clock.advance(patienceMs - 1);
    expect(requests).toHaveLength(length);
    const question = await next(1);
    expect(question.query).toEqual({ offset: "0", consistency: "local" });
    await question.answer(shown(0));
  }
});

test("a loop that follows leaves a server that never starts its answer, even if no record is missing", async () => {
  const { client, next } = manualHttp({ readTimeoutMs: 1000 });
  watchLoop(client.consume({ from: 0, follow: true }));
  await next();
  expect(await next(1100)).toMatchObject({
    line: "b GET /Data",
    query: { from: "0", follow: "true", consistency: "linearizable" },
  });
});

test("after a reconnect, a quiet loop asks for its last record until it has got an answer", async () => {
  const { client, next } = manualHttp({ servers: ["http://a.test"] });
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  const first = await (await next()).stream();
  await first.write(linesOf(0));
  await first.end();
  await (await next(100)).stream();
  const atEnd = ["offset-out-of-range", { endOffset: 1 }] as const;
  for (const check of ["unconfirmed", "confirmed", "none", "none"]) {
    const question = await next(3000);
    expect(question.query).toEqual({ offset: "1", consistency: "local" });
    await question.refuse(...atEnd);
    if (check === "none") continue;
    const asked = await next();
    expect(asked.query).toEqual({ offset: "0", consistency: "linearizable" });
    await (check === "confirmed" ? asked.answer(shown(0)) : asked.refuse("cannot-confirm"));
  }
  expect(loop.isDone).toBe(false);
});

test("after a failure, a loop reads on if the leader has more records than the server gave", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0 }));
  await (await next()).breakOff();
  const behind = await (await next(100)).stream();
  await behind.write(linesOf(0));
  await behind.end();
  const question = await next();
  expect(question.query).toEqual({ offset: "1", consistency: "linearizable" });
  await question.answer(shown(1));
  const rest = await (await next()).stream();
  await rest.write(linesOf(1));
  await (await next()).answer(shown(0));
  await rest.end();
  expect(loop).toEqual({ offsets: [0, 1], isDone: true, value: undefined });
});

test("after a failure, a local loop ends without asking the leader", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, consistency: "local" }));
  await (await next()).breakOff();
  await (await (await next(100)).stream()).end();
  expect(loop).toEqual({ offsets: [], isDone: true, value: undefined });
});

test.each([
  ["progress after a record", `${linesOf(2)}{"next":5}\n`, [2], "5"],
  ["a record after progress", `{"next":5}\n${linesOf(7)}`, [7], "8"],
  ["progress around a record", `{"next":2}\n${linesOf(3)}{"next":9}\n`, [3], "9"],
])("a loop by key that gets %s at once stands after both", async (_, text, offsets, from) => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, key: "k", follow: true }));
  const stream = await (await next()).stream();
  await stream.write(text);
  const question = await next(3000);
  expect(question.query).toEqual({ from, key: "k", limit: "1", consistency: "local" });
  await stream.breakOff();
  // The next stream searches again from the last record on, in case the log was replaced.
  const again = String(Math.max(...offsets) + 1);
  expect((await next(100)).query).toMatchObject({ from: again, key: "k", follow: "true" });
  expect(loop.offsets).toEqual(offsets);
});

test("a loop by key takes no mark from a log that it hasn't searched again", async () => {
  const { client, next, requests } = manualHttp({ servers: ["http://a.test"] });
  const loop = watchLoop(client.consume({ from: 0, key: "k", follow: true }));
  const stream = await (await next()).stream();
  await stream.write('{"next":3}\n');
  await stream.breakOff();
  // The log is replaced, and its node answers reads of single records before it serves a stream.
  await next(1000);
  for (const asked of requests.slice(1)) {
    if (asked.query["offset"] === "2") await asked.answer(shown(2));
    else await asked.breakOff();
  }
  await next(1000);
  expect(requests.at(-1)?.query).toMatchObject({ from: "0", key: "k", follow: "true" });
  expect(loop.isDone).toBe(false);
});

test.each([
  [new Date(timestampMs), `timestamp:${timestamp}`, { messages: [shown(4)], next: 9 }, "4"],
  [-3, "-3", { messages: [shown(4)], next: 5 }, "4"],
  [undefined, "earliest", { messages: [], next: 6 }, "6"],
])("a loop from %j asks a server where that is", async (from, asked, page, start) => {
  const { client, next } = manualHttp();
  watchLoop(client.consume({ from }));
  const question = await next();
  expect(question.query).toMatchObject({ from: asked, limit: "1" });
  await question.answer(page);
  expect((await next()).query).toMatchObject({ from: start, follow: "false" });
});

test("only a value that is marked as base64 is decoded", async () => {
  const { client, next } = manualHttp();
  for (const [encoding, message] of [
    ["base64", new Uint8Array([0xff, 0, 0x80])],
    [undefined, "/wCA"],
  ] as const) {
    const read = watch(client.read(0));
    await (await next()).answer({ offset: 0, timestamp, message: "/wCA", encoding });
    expect(read.value).toEqual({ offset: 0, timestampMs, message, key: undefined, headers: {} });
  }
});

const readTimeoutMs = 10_000;

test("a program may take longer for each record than the time limit for a server's answer", async () => {
  const web = new FakeWeb(1);
  const clock = new ManualClock();
  const servers = web.servers.map(({ url }) => url);
  const client = new HttpClient({ servers, fetch: web.fetch, clock, readTimeoutMs });
  onTestFinished(() => client.close());
  web.append("one", "two", "three");
  const values: unknown[] = [];
  for await (const { message } of client.consume()) {
    values.push(message);
    await clock.advance(2 * readTimeoutMs);
  }
  expect(values).toEqual(["one", "two", "three"]);
});

test("a loop may last for hours while records arrive", async () => {
  const clock = new ManualClock();
  let sent = 0;
  const pull = async (body: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    await new Promise<void>((resolve) => clock.setTimer(readTimeoutMs / 5, resolve));
    const record = { offset: sent, timestamp: "", message: "x" };
    body.enqueue(new TextEncoder().encode(`${JSON.stringify(record)}\n`));
    sent += 1;
  };
  const headers = { "content-type": "application/x-ndjson" };
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: abstaining(async () =>
      Promise.resolve(new Response(new ReadableStream({ pull }), { headers })),
    ),
    clock,
    readTimeoutMs,
  });
  onTestFinished(() => client.close());
  const reading = (async () => {
    for await (const { offset } of client.consume({ from: 0 })) if (offset === 99) return offset;
    return undefined;
  })();
  await clock.advance(25 * readTimeoutMs);
  expect(await reading).toBe(99);
});

test("a loop recovers from the last of many breaks as quickly as from the first", async () => {
  const web = new FakeWeb(2);
  const clock = new ManualClock();
  const servers = web.servers.map(({ url }) => url);
  const client = new HttpClient({ servers, fetch: web.fetch, clock });
  const records = client.consume({ from: 0, follow: true });
  onTestFinished(() => client.close());
  /** Appends a record, and expects the loop to have it in time. */
  const expectSoon = async (withinMs: number): Promise<void> => {
    const next = records.next();
    await clock.advance(0);
    web.append(String(web.log.length));
    let offset: number | undefined;
    void next.then(({ value }) => (offset = value?.offset));
    await clock.advance(withinMs);
    expect(offset).toBe(web.log.length - 1);
  };
  await expectSoon(0);
  for (let time = 0; time < 15; time += 1) {
    const reading = web.servers.find(({ openStreams }) => openStreams > 0);
    if (reading === undefined) throw new Error("the loop reads from a server");
    // If a server breaks its stream, the loop leaves it after a moment. If a server hangs, the loop
    // leaves it after some seconds.
    if (time % 2 === 0) reading.write("broken\n");
    else reading.life = "hung";
    await expectSoon(time % 2 === 0 ? 200 : 3500);
    reading.life = "well";
  }
});

async function start(): Promise<{ node: MemoryNode; client: HttpClient; urls: string[] }> {
  const node = new MemoryNode();
  const gateways = [await startGateway({}, node), await startGateway({}, node)];
  const urls = gateways.map(({ url }) => url);
  const client = new HttpClient({ servers: urls });
  onTestFinished(() => client.close());
  return { node, client, urls };
}

async function offsets(loop: AsyncIterable<{ readonly offset: number }>): Promise<number[]> {
  const found: number[] = [];
  for await (const { offset } of loop) found.push(offset);
  return found;
}

test("a loop yields only the records with a key or a prefix", async () => {
  const { node, client } = await start();
  const keys = ["order-7", "a&b=ä", "order-8", "order-7"];
  node.add(...keys.map((key) => ({ value: Buffer.from("x"), key })));
  expect(await offsets(client.consume({ key: "order-7" }))).toEqual([0, 3]);
  expect(await offsets(client.consume({ key: "a&b=ä" }))).toEqual([1]);
  expect(await offsets(client.consume({ keyPrefix: "order-", from: 1 }))).toEqual([2, 3]);
  expect(await offsets(client.consume({ key: "none" }))).toEqual([]);
  node.keepsKeys = false;
  expect(await failureOf(client.consume({ key: "a" }).next())).toMatchObject({
    code: "keys-not-kept",
  });
});

test("a loop that follows a key continues after the last progress", async () => {
  const { node, client } = await start();
  let nowMs = 0;
  node.progressClock = { now: () => (nowMs += 1000) };
  const add = (key: string): void => node.add({ value: Buffer.from("x"), key });
  add("b");
  const next = client.consume({ key: "a", follow: true }).next();
  await until("the stream waits for more", () => node.waiting === 1);
  add("b");
  await until("the stream waits for more", () => node.waiting === 1);
  // If the loop began again at its start, it would fail, because the records there are trimmed.
  node.failStreamsAt = 2;
  add("b");
  await until("the stream has failed", () => node.openStreams === 0);
  node.trim(2);
  node.failStreamsAt = Infinity;
  add("a");
  expect((await next).value).toMatchObject({ offset: 3 });
});

test("a loop leaves a quiet stream by key only if another server has a record with the key", async () => {
  const web = new FakeWeb(2);
  const clock = new ManualClock();
  const pages: string[] = [];
  let found: readonly object[] = [];
  const client = new HttpClient({
    servers: web.servers.map(({ url }) => url),
    clock,
    fetch: abstaining(async (input, init) => {
      const { searchParams, origin } = new URL(input instanceof Request ? input.url : input);
      if (!searchParams.has("limit") || !searchParams.has("key")) return web.fetch(input, init);
      pages.push(`${origin} ${searchParams.get("key") ?? ""}`);
      return Response.json({ messages: found, next: 5 });
    }),
  });
  onTestFinished(() => client.close());
  const next = client.consume({ key: "a", follow: true }).next();
  const [first, second] = web.servers;
  await until("the stream is open", () => first?.openStreams === 1);
  await clock.advance(3500);
  await until("the other server was asked", () => pages.length === 1);
  expect(pages).toEqual([`${second?.url ?? ""} a`]);
  expect(first?.openStreams).toBe(1);
  found = [{ offset: 0 }];
  await clock.advance(3500);
  await until("the loop has gone to the other server", () => second?.openStreams === 1);
  web.append("found");
  expect((await next).value).toMatchObject({ message: "found" });
});

test("a stream reads its records, and refuses an append if lastOffset is out of date", async () => {
  const { node, client } = await start();
  const order = client.stream("__proto__");
  expect(await order.read()).toEqual({ records: [], lastOffset: null });
  const created = await order.append([json({ event: "placed" }), "paid"], {
    lastOffset: null,
    headers: { by: "me" },
  });
  expect(created).toMatchObject({ offset: 0, lastOffset: 1 });
  const { records } = await order.read();
  expect(records).toMatchObject([
    { message: { event: "placed" }, key: "__proto__", headers: { by: "me" } },
    { message: "paid", key: "__proto__" },
  ]);
  expect(await failureOf(order.append("late", { lastOffset: 0 }))).toMatchObject({
    code: "key-changed",
    outcome: "not_applied",
    fields: { key: "__proto__", lastOffset: 1 },
  });
  const bytes = new Uint8Array([0xff]);
  expect(await order.append(bytes, { lastOffset: 1 })).toMatchObject({ lastOffset: 2 });
  expect(node.records[2]).toMatchObject({ key: "__proto__", value: Buffer.from(bytes) });
  for (const wrong of [["text", 7 as never], []]) {
    expect(await failureOf(order.append(wrong))).toMatchObject({ code: "invalid-request" });
  }
});

test("if many programs update a stream at once, each update sees all earlier records", async () => {
  const { node, client, urls } = await start();
  const other = new HttpClient({ servers: urls.toReversed() });
  onTestFinished(() => other.close());
  const add = async (one: HttpClient): Promise<unknown> =>
    one.stream("count").update(({ records }) => String(records.length));
  await Promise.all(
    Array.from({ length: 20 }, async (_, at) => add(at % 2 === 0 ? client : other)),
  );
  expect(node.records.map(({ value }) => value.toString())).toEqual(
    Array.from({ length: 20 }, (_, at) => String(at)),
  );
});

describe("a loop that follows", () => {
  test("moves from a server that hangs to one that has the next record, and misses none", async () => {
    const { web, clock, client, servers } = fixtureOf();
    const [first] = servers;
    web.append("one", "two");
    const reading = new Reading(client, { follow: true });
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    first.life = "hung";
    web.append("three", "four");
    await clock.advance(2900);
    expect(reading.values).toHaveLength(2);
    await clock.advance(200);
    web.append("five");
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two", "2 three", "3 four", "4 five"]);
    expect(first.openStreams).toBe(0);
    expect(web.servers.map(({ openStreams }) => openStreams)).toEqual([0, 1, 0]);
  });

  test("fails if the log was replaced by a shorter one", async () => {
    const { web, clock, client, servers } = fixtureOf(1);
    web.append("one", "two", "three");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].write("broken\n");
    await clock.advance(5000);
    web.append("four");
    await turns();
    expect(reading.values).toHaveLength(4);
    web.log.length = 0;
    web.append("other");
    servers[0].write("broken\n");
    await clock.advance(5000);
    expect(await reading.ended).toMatchObject({
      code: "offset-out-of-range",
      fields: { endOffset: 1 },
      message: expect.stringContaining("another log") as string,
    });
  });

  test("finds the third server if the second one hangs too", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].life = "hung";
    servers[1].life = "hung";
    web.append("two");
    await clock.advance(4100);
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(servers[2].openStreams).toBe(1);
    expect(web.pending).toBe(0);
  });

  test("finds the third server if the second one lacks the record", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].endOffset = 1;
    servers[1].endOffset = 1;
    web.append("two");
    await clock.advance(6100);
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });

  test("leaves a server that hangs before its stream has started", async () => {
    const { web, clock, client, servers } = fixtureOf();
    servers[0].life = "hung";
    web.append("one");
    const reading = new Reading(client, { from: 0, follow: true });
    await clock.advance(3100);
    expect(reading.values).toEqual(["0 one"]);
    expect(web.pending).toBe(0);
  });

  test("stays at its server while no other has more records, and asks the others one at a time", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await clock.advance(61_000);
    expect(web.servers.map((server) => server.asked("follow="))).toEqual([1, 0, 0]);
    expect(web.servers.map((server) => server.asked("offset=1"))).toEqual([0, 10, 10]);
    web.append("two");
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(servers[0].openStreams).toBe(1);
  });

  test("stays at its server if a record arrives while another server is asked", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[1].life = "hung";
    await clock.advance(3500);
    expect(web.pending).toBe(1);
    web.append("two");
    await turns();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(web.pending).toBe(0);
    expect(web.servers.map((server) => server.asked("follow="))).toEqual([1, 0, 0]);
  });

  test("ignores empty lines, but counts a part of a record as a sign of life", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].endOffset = 1;
    for (let nth = 0; nth < 6; nth += 1) {
      const shown = servers[0].record(0);
      servers[0].write(nth % 2 === 0 ? shown.slice(0, 9) : `${shown.slice(9)}\n`);
      await clock.advance(2000);
    }
    expect(servers[1].asked("offset=1") + servers[2].asked("offset=1")).toBe(0);
    web.append("two");
    for (let nth = 0; nth < 4; nth += 1) {
      servers[0].write("\n");
      await clock.advance(1000);
    }
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });

  test("stays at the only server", async () => {
    const { web, clock, client, servers } = fixtureOf(1);
    const reading = new Reading(client, { from: 0, follow: true });
    await clock.advance(60_000);
    expect(servers[0].asked("follow=")).toBe(1);
    servers[0].life = "hung";
    web.append("one");
    await clock.advance(60_000);
    servers[0].life = "well";
    servers[0].pump();
    await turns();
    expect(reading.values).toEqual(["0 one"]);
    expect(servers[0].asked("follow=")).toBe(1);
  });

  test("opens a new connection if the only server has a record that its stream doesn't deliver", async () => {
    const { web, clock, client, servers } = fixtureOf(1);
    const reading = new Reading(client, { from: 0, follow: true });
    await turns();
    servers[0].forgetStreams();
    web.append("one");
    await clock.advance(4000);
    expect(reading.values).toEqual(["0 one"]);
    expect(servers[0].asked("follow=")).toBe(2);
  });

  test("leaves no stream, request or timer when it ends", async () => {
    const { web, clock, client, servers } = fixtureOf();
    const stop = new AbortController();
    const reading = new Reading(client, { follow: true, signal: stop.signal });
    servers[1].life = "hung";
    servers[2].life = "hung";
    await clock.advance(3500);
    expect([web.pending, servers[0].openStreams]).toEqual([1, 1]);
    stop.abort(new Error("enough"));
    expect(await reading.ended).toEqual(new Error("enough"));
    await turns();
    expect([web.pending, servers[0].openStreams, clock.timerCount]).toEqual([0, 0, 0]);
  });
});

describe("a loop that does not follow", () => {
  test("continues at another server if one falls silent in the middle of its answer", async () => {
    const { web, clock, client, servers } = fixtureOf(3, { readTimeoutMs: 5000 });
    web.append("one", "two");
    servers[0].endOffset = 1;
    const { fetch } = web;
    const silent = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      clock,
      readTimeoutMs: 5000,
      // The first server's stream never ends.
      fetch: abstaining(async (input, init) => {
        const url = input as string;
        const isFirst = url.startsWith(servers[0].url);
        return fetch(isFirst ? url.replace("follow=false", "follow=true") : url, init);
      }),
    });
    onTestFinished(() => silent.close());
    void client.close();
    const reading = new Reading(silent, {});
    await clock.advance(1200);
    expect(reading.values).toEqual(["0 one"]);
    await clock.advance(1200);
    expect(await reading.ended).toBeUndefined();
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(servers[0].openStreams).toBe(0);
    expect(clock.timerCount).toBe(0);
  });

  test("fails if the log was replaced after the stream broke", async () => {
    const web = new FakeWeb(1);
    web.append("one", "two", "three");
    let isCut = false;
    const client = new HttpClient({
      servers: web.servers.map(({ url }) => url),
      fetch: abstaining(async (input, init) => {
        const answer = await web.fetch(input, init);
        if (isCut || !(input as string).includes("from=0")) return answer;
        isCut = true;
        const lines = (await answer.text()).split("\n").slice(0, 2);
        web.log.splice(0, 3, "other");
        const chunks = [new TextEncoder().encode(`${lines.join("\n")}\n`)];
        const pull = (body: ReadableStreamDefaultController<Uint8Array>): void => {
          const chunk = chunks.pop();
          if (chunk === undefined) body.error(new TypeError("terminated"));
          else body.enqueue(chunk);
        };
        const stream = new ReadableStream({ pull }, { highWaterMark: 0 });
        return new Response(stream, { headers: answer.headers });
      }),
    });
    onTestFinished(() => client.close());
    const reading = new Reading(client, {});
    expect(await reading.ended).toMatchObject({ code: "offset-out-of-range" });
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });
});

test.each([false, true])(
  "a loop may start after the end of the log (follow: %j)",
  async (follow) => {
    const { web, clock, client } = fixtureOf();
    web.append("one");
    const reading = new Reading(client, { from: 2, follow });
    await clock.advance(10_000);
    web.append("two", "three");
    await clock.advance(0);
    expect(reading.values).toEqual(follow ? ["2 three"] : []);
    void client.close();
    expect(await reading.ended).toEqual(follow ? expect.any(Error) : undefined);
  },
);

test("a loop gives no more records of an answer once its signal aborts", async () => {
  const { web, client, servers } = fixtureOf();
  const leaving = new AbortController();
  const records = client.consume({ from: 0, follow: true, signal: leaving.signal });
  const first = records.next();
  await turns();
  web.log.push("one", "two");
  servers[0].write(`${servers[0].record(0)}\n${servers[0].record(1)}\n`);
  expect((await first).value).toMatchObject({ offset: 0 });
  leaving.abort(new Error("enough"));
  await expect(records.next()).rejects.toThrow("enough");
});

test("a server may be named twice, with or without a slash at its end", async () => {
  const { web, clock, servers } = fixtureOf(2);
  const [first, second] = servers.map(({ url }) => url);
  const urls = [first ?? "", `${first ?? ""}/`, `${second ?? ""}/`];
  const client = new HttpClient({ servers: urls, fetch: web.fetch, clock });
  onTestFinished(() => client.close());
  web.append("one");
  servers[0].life = "gone";
  const reading = client.read(0);
  await clock.advance(1000);
  expect(await reading).toMatchObject({ message: "one" });
  expect(servers[1].requests).toEqual([expect.stringMatching(/^GET \/Data\?/)]);
});

test("a list of logs has those of all pages", async () => {
  const pages = [
    { logs: [{ name: "a" }, { name: "b" }], next: "b" },
    { logs: [{ name: "c" }], next: "c" },
    { logs: [], next: null },
  ];
  const asked: string[] = [];
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: abstaining(async (input) => {
      asked.push(input as string);
      return Promise.resolve(Response.json(pages[asked.length - 1]));
    }),
  });
  onTestFinished(() => client.close());
  expect((await client.logs({ prefix: "x" })).map(({ name }) => name)).toEqual(["a", "b", "c"]);
  expect(asked.map((url) => new URL(url).search)).toEqual([
    "?prefix=x&after=",
    "?prefix=x&after=b",
    "?prefix=x&after=c",
  ]);
});

/** Reads records that arrive in parts of 1 KiB. @returns The processor time that this took. */
async function timeToRead(count: number, message: string): Promise<number> {
  const records = Array.from({ length: count }, (_, offset) => ({
    offset,
    timestamp: "",
    message,
  }));
  const line = Buffer.from(records.map((record) => `${JSON.stringify(record)}\n`).join(""));
  let at = 0;
  const pull = (body: ReadableStreamDefaultController<Uint8Array>): void => {
    if (at >= line.length) body.close();
    else body.enqueue(line.subarray(at, at + 1024));
    at += 1024;
  };
  const headers = { "content-type": "application/x-ndjson" };
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: abstaining(async () =>
      Promise.resolve(new Response(new ReadableStream({ pull }), { headers })),
    ),
  });
  onTestFinished(() => client.close());
  const before = process.cpuUsage();
  const loop = client.consume({ from: 0 });
  for (let left = count; left > 0; left -= 1) {
    const { value } = await loop.next();
    // Comparing with `toBe` would print both texts.
    expect(value?.message === message).toBe(true);
  }
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

test("a large record in thousands of parts, which split characters, costs as much as small ones", async () => {
  const small = await timeToRead(1024, "xé€😀".repeat(1024));
  const large = await timeToRead(1, "xé€😀".repeat(1024 * 1024));
  // If each part were joined to all earlier ones, the large record would cost a hundred times more.
  expect(large / small).toBeLessThan(10);
});

test("a loop reads only a little ahead of a slow caller", async () => {
  let lines = 0;
  const pull = (body: ReadableStreamDefaultController<Uint8Array>): void => {
    const line = JSON.stringify({ offset: lines, timestamp: "", message: "x" });
    body.enqueue(new TextEncoder().encode(`${line}\n`));
    lines += 1;
    if (lines === 10_000) body.close();
  };
  const headers = { "content-type": "application/x-ndjson" };
  const client = new HttpClient({
    servers: ["http://a.test"],
    fetch: abstaining(async () =>
      Promise.resolve(new Response(new ReadableStream({ pull }), { headers })),
    ),
  });
  onTestFinished(() => client.close());
  const records = client.consume({ from: 0 });
  for (let nth = 0; nth < 3; nth += 1) expect((await records.next()).value?.offset).toBe(nth);
  await turns();
  expect(lines).toBeLessThan(100);
  await records.return();
});

describe("a loop without a quorum", () => {
  test("gives every record that is there, and then says that the end can't be confirmed", async () => {
    const { web, clock, client } = fixtureOf(2);
    web.append("one", "two");
    web.canConfirm = false;
    const reading = new Reading(client, {});
    await clock.advance(9000);
    expect(reading.values).toEqual(["0 one", "1 two"]);
    await clock.advance(3000);
    expect(await reading.ended).toMatchObject({ code: "cannot-confirm", retryable: true });
    expect(clock.timerCount).toBe(0);
  });

  test("ends once there is a quorum again, with the records that came meanwhile", async () => {
    const { web, clock, client } = fixtureOf(2);
    web.append("one");
    web.canConfirm = false;
    const reading = new Reading(client, { timeoutMs: 60_000 });
    await clock.advance(30_000);
    web.append("two");
    web.canConfirm = true;
    await clock.advance(3000);
    expect(await reading.ended).toBeUndefined();
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });
});

test("a loop without follow fails at its timeout if no server answers", async () => {
  const { web, clock, client, servers } = fixtureOf();
  web.append("one");
  for (const server of servers) server.life = "hung";
  const reading = new Reading(client, { timeoutMs: 5000 });
  await clock.advance(5000);
  expect(await reading.ended).toMatchObject({ code: "unavailable" });
  expect(web.pending).toBe(0);
  expect(clock.timerCount).toBe(0);
});

describe("a read", () => {
  test("asks the next server before its time is up if one doesn't answer", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    servers[0].life = "hung";
    const reading = client.read(0);
    const following = new Reading(client, { from: "latest", follow: true });
    await clock.advance(2500);
    expect(await reading).toMatchObject({ offset: 0, message: "one" });
    web.append("two");
    await turns();
    expect(following.values).toEqual(["1 two"]);
    expect(web.pending).toBe(0);
  });
});

test("a read fails at its timeout if no server answers", async () => {
  const { web, clock, client, servers } = fixtureOf();
  for (const server of servers) server.life = "hung";
  const reading = client.read(0, { timeoutMs: 5000 }).catch((error: unknown) => error);
  await clock.advance(6000);
  expect([web.pending, clock.timerCount]).toEqual([0, 0]);
  expect(await reading).toMatchObject({ code: "unavailable" });
});

describe("the current server, which all calls share,", () => {
  test("changes only once when several calls fail at the same one", async () => {
    const { web, clock, client, servers } = fixtureOf();
    web.append("one");
    servers[0].life = "gone";
    const reading = new Reading(client, { from: 0 });
    const writing = new Writing(client, "two");
    await clock.advance(2000);
    expect(await reading.ended).toBeUndefined();
    expect(reading.values[0]).toBe("0 one");
    expect(writing.receipt).toMatchObject({ offset: 1 });
    expect(servers[2].requests).toEqual([]);
  });

  test("changes for appends too when a loop leaves a server that hangs", async () => {
    const { web, clock, client, servers } = fixtureOf();
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].life = "hung";
    web.append("one");
    await clock.advance(3100);
    const writing = new Writing(client, "two");
    await turns();
    expect(writing.receipt).toMatchObject({ offset: 1 });
    expect(reading.values).toEqual(["0 one", "1 two"]);
  });

  test("doesn't change again when a loop leaves a server that appends have already left", async () => {
    const { clock, client, servers } = fixtureOf();
    const reading = new Reading(client, { follow: true });
    await turns();
    servers[0].life = "hung";
    servers[1].life = "gone";
    new Writing(client, "one");
    await clock.advance(2000);
    servers[1].life = "well";
    await clock.advance(20_000);
    const before = servers.map((server) => server.asked("POST"));
    await client.produce("two");
    const after = servers.map((server) => server.asked("POST"));
    expect(reading.values).toEqual(["0 one", "1 two"]);
    expect(after.map((count, nth) => count - (before[nth] ?? 0)).filter(Boolean)).toEqual([1]);
    expect(after[0]).toBe(1);
  });
});
