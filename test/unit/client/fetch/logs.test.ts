/** Named logs over HTTP: with a real node, and how the client looks them up. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient, json } from "../../../../src/client/http.ts";
import type { HttpClientOptions, HttpLog } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";
import type { RunningNode } from "../../../../src/index.ts";
import { until } from "../../../support/cluster/poll.ts";
import { abstaining } from "./fake-web.ts";
import { manualHttp, shown, watch } from "./manual-http.ts";

let directory: string;
let node: RunningNode;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-http-logs-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

function clientOf(options: Partial<HttpClientOptions> = {}): HttpClient {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`], ...options });
  onTestFinished(() => client.close());
  return client;
}

async function messagesIn(log: HttpLog): Promise<unknown[]> {
  const messages: unknown[] = [];
  for await (const { message } of log.consume()) messages.push(message);
  return messages;
}

test("each log has its own records, whatever their type", async () => {
  const client = clientOf();
  const { id } = await client.createLog("orders", { retentionMs: 60_000 });
  const orders = client.log("orders");
  const bytes = new Uint8Array([0xff, 0]);
  const receipts = await Promise.all(
    [json({ apples: 1 }), "text", bytes].map(async (value) => orders.produce(value)),
  );
  expect(receipts.map(({ offset }) => offset)).toEqual([0, 1, 2]);
  expect(await orders.produce("copied", { w: "all", key: "k" })).toMatchObject({ offset: 3 });
  expect(await client.produce("default")).toMatchObject({ offset: 0 });
  expect(await messagesIn(orders)).toEqual([{ apples: 1 }, "text", bytes, "copied"]);
  expect(await messagesIn(client.log("default"))).toEqual(["default"]);
  expect(await orders.read(3)).toMatchObject({ message: "copied", key: "k" });
  const last = orders.consume({ from: -1, follow: true });
  expect((await last.next()).value).toMatchObject({ offset: 3 });
  await last.return();
  const [listed] = await client.logs({ prefix: "ord" });
  expect(listed).toMatchObject({ name: "orders", id, endOffset: 4, retentionMs: 60_000 });
  expect((await client.logs()).map(({ name }) => name)).toEqual(["default", "orders"]);
});

test("a client's object for a deleted log never uses a new log with the same name", async () => {
  const client = clientOf();
  const other = clientOf();
  await client.createLog("short");
  const log = client.log("short");
  await log.produce("old");
  const follower = log.consume({ from: 1, follow: true });
  const gone = { code: "unknown-log", outcome: "not_applied" };
  const ended = expect(follower.next()).rejects.toMatchObject(gone);
  await other.deleteLog("short");
  await other.createLog("short");
  await other.log("short").produce("new");
  await ended;
  await expect(log.produce("late")).rejects.toMatchObject(gone);
  await expect(log.read(0)).rejects.toMatchObject(gone);
  expect(client.log("short")).not.toBe(log);
  expect(await messagesIn(client.log("short"))).toEqual(["new"]);
  await expect(messagesIn(log)).rejects.toMatchObject(gone);
});

test("the first append creates a log that was opened with create", async () => {
  const client = clientOf();
  const missing = { code: "unknown-log", outcome: "not_applied" };
  await expect(client.log("made").produce("a")).rejects.toMatchObject(missing);
  await expect(client.log("made").read(0)).rejects.toMatchObject(missing);
  const log = client.log("made", { create: true });
  expect(await log.produce("a")).toMatchObject({ offset: 0 });
  expect(await log.read(0)).toMatchObject({ message: "a" });
});

test("logs are found, created and deleted through the server that answers", async () => {
  // Closes every connection at once.
  const broken = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(broken, "listening");
  onTestFinished(() => void broken.close());
  const { port } = broken.address() as AddressInfo;
  const servers = [`http://127.0.0.1:${String(port)}`, `http://${node.httpAddr}`];
  const client = clientOf({ servers });
  await client.createLog("far");
  expect(await client.log("far").produce("a")).toMatchObject({ offset: 0 });
  const second = clientOf({ servers });
  await second.deleteLog("far");
  await expect(second.deleteLog("far")).rejects.toMatchObject({ code: "unknown-log" });
});

test("a deletion without an answer isn't repeated", async () => {
  const deletions: unknown[] = [];
  const lossy: typeof fetch = async (input, init) => {
    const answer = await fetch(input, init);
    if (init?.method !== "DELETE") return answer;
    deletions.push(input);
    throw new TypeError("fetch failed");
  };
  const client = clientOf({ fetch: abstaining(lossy) });
  await client.createLog("lost");
  await expect(client.deleteLog("lost")).rejects.toMatchObject({ code: "outcome-unknown" });
  expect(deletions).toHaveLength(1);
});

test("local reads find a log even if there is no quorum", async () => {
  const nodes: RunningNode[] = [];
  onTestFinished(async () => {
    await Promise.all(nodes.map(async (one) => one.close()));
  });
  for (const name of ["n1", "n2", "n3"]) {
    const place = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
    const join1 = nodes.map(({ rpcAddr }) => rpcAddr);
    nodes.push(await startNode({ ...place, dataDir: join(directory, name), join: join1 }));
  }
  const [first, ...others] = nodes as [RunningNode, ...RunningNode[]];
  const servers = [`http://${first.httpAddr}`];
  const writer = clientOf({ servers });
  await until("three voters", async () => {
    const { members } = await first.status();
    return members.filter(({ voter }) => voter).length === 3 ? true : undefined;
  });
  await writer.createLog("orders");
  await writer.log("orders").produce("a", { w: "all" });
  await Promise.all(others.map(async (one) => one.close()));
  await until("a node without a leader", async () =>
    (await first.status()).leader === null ? true : undefined,
  );
  const consistency = "local";
  const log = clientOf({ servers, readTimeoutMs: 500 }).log("orders");
  expect(await log.read(0, { consistency })).toMatchObject({ message: "a" });
  const messages: unknown[] = [];
  for await (const { message } of log.consume({ consistency })) messages.push(message);
  expect(messages).toEqual(["a"]);
  await expect(log.read(1)).rejects.toMatchObject({ retryable: true });
});

test("a log that a local read has found is confirmed before other calls", async () => {
  const client = clientOf();
  const { id } = await client.createLog("twice");
  await client.log("twice").produce("a");
  // The first server hasn't heard that the log was deleted.
  const behind: typeof fetch = async (input, init) => {
    const answer = await fetch(input, init);
    if (!new Request(input).url.includes("consistency=local")) return answer;
    const headers = new Headers(answer.headers);
    headers.set("x-proglog-log", String(id));
    return new Response(answer.body, { status: answer.status, headers });
  };
  await client.deleteLog("twice");
  await client.createLog("twice");
  const late = clientOf({ fetch: abstaining(behind) }).log("twice", { create: true });
  await late.read(0, { consistency: "local" }).catch(() => undefined);
  await expect(late.produce("b")).rejects.toMatchObject({ code: "unknown-log" });
  expect(await messagesIn(client.log("twice"))).toEqual([]);
});

test.each(["", ".", "..", 7])(
  "refuses the invalid name %j before it sends a request",
  async (name) => {
    const client = clientOf();
    const refused = { code: "invalid-request" };
    expect(() => client.log(name as string)).toThrow(expect.objectContaining(refused));
    await expect(client.createLog(name as string)).rejects.toMatchObject(refused);
    await expect(client.deleteLog(name as string)).rejects.toMatchObject(refused);
  },
);

/** A client that has found the log `orders`, with the id 1. */
async function found(consistency: "local" | "linearizable" = "linearizable") {
  const desk = manualHttp();
  const log = desk.client.log("orders", { create: true });
  watch(log.read(0, { consistency }));
  await (await desk.next()).findLog(1);
  await (await desk.next()).answer(shown(0));
  return { ...desk, log };
}

test.each(["local", "linearizable"] as const)(
  "a log is looked up only once for %s reads",
  async (consistency) => {
    const { log, next } = await found(consistency);
    watch(log.read(5, { consistency }));
    expect((await next()).query).toEqual({ id: "1", offset: "5", consistency });
  },
);

test("a server that doesn't know a log is asked a second time", async () => {
  const { client, next } = manualHttp();
  watch(client.log("orders").produce("x"));
  await (await next()).refuse("unknown-log");
  await (await next()).findLog(2);
  expect(await next()).toMatchObject({ line: "a POST /logs/orders/data", query: { id: "2" } });
});

test("an append doesn't create a log again that was found and then deleted", async () => {
  const { log, next, requests } = await found("local");
  const call = watch(log.produce("x"));
  await (await next()).refuse("unknown-log");
  await (await next()).refuse("unknown-log");
  expect(requests.filter(({ line }) => !line.includes("GET"))).toEqual([]);
  expect(call.error).toMatchObject({ code: "unknown-log", outcome: "not_applied" });
});

test("an append doesn't create a log whose lookup has failed for another reason", async () => {
  const { client, next } = manualHttp();
  watch(client.log("orders", { create: true }).produce("x"));
  await (await next()).refuse("cannot-confirm");
  expect((await next(50)).line).toBe("b GET /logs/orders/data");
});

test("a log that doesn't exist yet keeps its object and its option create", async () => {
  const { client, next } = manualHttp();
  const log = client.log("orders", { create: true });
  const missTwice = async (): Promise<void> => {
    await (await next()).refuse("unknown-log");
    await (await next()).refuse("unknown-log");
  };
  watch(log.read(0));
  await missTwice();
  await (await next()).refuse("permission-denied");
  expect(client.log("orders")).toBe(log);
  watch(log.produce("x"));
  await missTwice();
  expect((await next()).line).toBe("a PUT /logs/orders");
});

test("an answer without the id of a log isn't taken for a lookup or a creation", async () => {
  const { client, next } = manualHttp();
  watch(client.log("orders", { create: true }).produce("x"));
  await (await next()).answer({});
  await (await next(50)).refuse("unknown-log");
  await (await next()).refuse("unknown-log");
  await (await next()).answer({});
  await (await next(50)).answer({ id: 3 });
  expect(await next()).toMatchObject({ line: "a POST /logs/orders/data", query: { id: "3" } });
});

test("if two lookups at once find different logs, the first answer counts", async () => {
  const { client, next } = manualHttp();
  const log = client.log("orders");
  const slow = watch(log.read(0));
  const first = await next();
  watch(log.read(1));
  const second = await next();
  await second.findLog(1);
  await (await next()).answer(shown(1));
  await first.findLog(2);
  expect(slow.error).toMatchObject({ code: "unknown-log" });
  watch(log.read(2));
  expect((await next()).query).toMatchObject({ id: "1", offset: "2" });
});

test.each<readonly [string, (log: HttpLog) => Promise<unknown>]>([
  ["an append", async (log) => log.produce("x")],
  ["a read", async (log) => log.read(0)],
  ["a loop", async (log) => log.consume({ from: 0 }).next()],
  ["a loop with a cursor", async (log) => log.consume({ cursor: "till" }).next()],
])("after %s finds its log deleted, the name gives one new object", async (_, call) => {
  const { client, log, next } = await found();
  watch(call(log));
  await (await next()).refuse("permission-denied");
  expect(client.log("orders")).toBe(log);
  // An append looks the log up again before it believes that.
  const refuseAll = async (): Promise<void> => {
    for (const ended = watch(call(log)); !ended.isDone;)
      await (await next(50)).refuse("unknown-log");
  };
  await refuseAll();
  const fresh = client.log("orders");
  expect(fresh).not.toBe(log);
  await refuseAll();
  expect(client.log("orders")).toBe(fresh);
});

test.each([
  ["the same", 1, true],
  ["another", 2, false],
])("createLog that finds %s log keeps or replaces the name's object", async (_, id, isKept) => {
  const { client, log, next } = await found();
  const settings = { retentionBytes: 0, retentionMs: 5, keys: false };
  watch(client.createLog("orders", settings));
  const asked = await next();
  expect(asked.body).toEqual(settings);
  await asked.answer({ id });
  expect(client.log("orders") === log).toBe(isKept);
});

test("after deleteLog, the name gives a new object", async () => {
  const { client, log, next } = await found();
  watch(client.deleteLog("orders"));
  await (await next()).findLog(1);
  await (await next()).respond(new Response(null, { status: 204 }));
  expect(client.log("orders")).not.toBe(log);
});

test("the name of a log or a cursor never changes the rest of a path", async () => {
  const { client, next, requests } = manualHttp();
  const [name, encoded] = ["a/b?c#d", "a%2Fb%3Fc%23d"];
  watch(client.deleteLog(name));
  expect((await next()).url.pathname).toBe(`/logs/${encoded}/data`);
  await requests[0]?.findLog(1);
  expect((await next()).url.pathname).toBe(`/logs/${encoded}`);
  watch(client.log(name).read(0));
  expect((await next()).url.pathname).toBe(`/logs/${encoded}/data`);
  watch(client.log(name).cursor(name));
  await (await next()).findLog(1);
  expect((await next()).url.pathname).toBe(`/logs/${encoded}/cursors/${encoded}`);
});
