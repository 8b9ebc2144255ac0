/** Reading and appending by key with the HTTP client, over gateways that share a log in memory. */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient, json } from "../../../../src/client/http.js";
import { startGateway } from "../../http/harness.js";
import { MemoryNode } from "../../http/memory-services.js";
import { FakeWeb } from "./fake-web.js";
import { failureOf, until } from "../grpc/fake-cluster.js";
import { HandClock } from "../hand-clock.js";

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
  const clock = new HandClock();
  const pages: string[] = [];
  let found: readonly object[] = [];
  const client = new HttpClient({
    servers: web.servers.map(({ url }) => url),
    clock,
    fetch: async (input, init) => {
      const { searchParams, origin } = new URL(input instanceof Request ? input.url : input);
      if (!searchParams.has("limit") || !searchParams.has("key")) return web.fetch(input, init);
      pages.push(`${origin} ${searchParams.get("key") ?? ""}`);
      return Response.json({ messages: found, next: 5 });
    },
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
