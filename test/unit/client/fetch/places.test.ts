/** How the HTTP client looks up named logs, and when it forgets them. */
import { expect, test } from "vitest";

import type { HttpLog } from "../../../../src/client/http.js";
import { openDesk, shown, watch } from "./http-desk.js";

/** A client that has found the log `orders`, with the id 1. */
async function found(consistency: "local" | "linearizable" = "linearizable") {
  const desk = openDesk();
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
  const { client, next } = openDesk();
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
  const { client, next } = openDesk();
  watch(client.log("orders", { create: true }).produce("x"));
  await (await next()).refuse("cannot-confirm");
  expect((await next(50)).line).toBe("b GET /logs/orders/data");
});

test("a log that doesn't exist yet keeps its object and its option create", async () => {
  const { client, next } = openDesk();
  const log = client.log("orders", { create: true });
  const missTwice = async (): Promise<void> => {
    await (await next()).refuse("unknown-log");
    await (await next()).refuse("unknown-log");
  };
  watch(log.read(0));
  await missTwice();
  expect(client.log("orders")).toBe(log);
  watch(log.produce("x"));
  await missTwice();
  expect((await next()).line).toBe("a PUT /logs/orders");
});

test("an answer without the id of a log isn't taken for a lookup or a creation", async () => {
  const { client, next } = openDesk();
  watch(client.log("orders", { create: true }).produce("x"));
  await (await next()).answer({});
  await (await next(50)).refuse("unknown-log");
  await (await next()).refuse("unknown-log");
  await (await next()).answer({});
  await (await next(50)).answer({ id: 3 });
  expect(await next()).toMatchObject({ line: "a POST /logs/orders/data", query: { id: "3" } });
});

test("if two lookups at once find different logs, the first answer counts", async () => {
  const { client, next } = openDesk();
  const log = client.log("orders");
  const slow = watch(log.read(0));
  watch(log.read(1));
  const [first, second] = [await next(), await next()];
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
  watch(call(log));
  await (await next()).refuse("unknown-log");
  const fresh = client.log("orders");
  expect(fresh).not.toBe(log);
  watch(call(log));
  await (await next()).refuse("unknown-log");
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
  const { client, next, requests } = openDesk();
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
