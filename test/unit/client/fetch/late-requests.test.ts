/** A change that a proxy holds up never undoes a later one. The node is a real one. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";
import type { RunningNode } from "../../../../src/index.ts";
import { manualHttp, watch } from "./manual-http.ts";

let directory: string;
let node: RunningNode;
let logCount = 0;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-late-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

function clientOf(through: typeof fetch = fetch): HttpClient {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`], fetch: through });
  onTestFinished(() => client.close());
  return client;
}

/** A log with three records and the queue `q`, which no other test uses. */
async function start() {
  const client = clientOf();
  const name = `log-${(logCount += 1)}`;
  const log = client.log(name, { create: true });
  for (const value of ["a", "b", "c"]) await log.produce(value);
  const queue = log.queue("q", { create: true });
  await queue.status();
  return { client, name, log, queue };
}

/**
 * Makes a call whose change gets stuck in a proxy, until the caller gives up.
 *
 * @returns A function that lets the change arrive, and returns the code of its error.
 */
async function heldUp(call: (client: HttpClient) => Promise<unknown>) {
  const held: Parameters<typeof fetch>[] = [];
  const client = clientOf(async (input, init) => {
    if ((init?.method ?? "GET") === "GET") return fetch(input, init);
    held.push([input, { ...init, signal: null }]);
    void client.close();
    throw new TypeError("fetch failed");
  });
  await expect(call(client)).rejects.toThrow();
  expect(held).toHaveLength(1);
  return async (): Promise<unknown> => {
    const [answer] = await Promise.all(held.map(async (request) => fetch(...request)));
    return answer?.ok === true ? "made" : Reflect.get(Object(await answer?.json()), "code");
  };
}

test("a resumption that changes nothing still keeps a late pause out", async () => {
  const { name, queue } = await start();
  const arrive = await heldUp(async (late) => late.log(name).queue("q").pause());
  await queue.resume();
  expect(await arrive()).toBe("ticket-outdated");
  expect(await queue.status()).toMatchObject({ paused: false });
});

test("a late change is made if only other things have changed", async () => {
  const { client, name, log, queue } = await start();
  const arrive = await heldUp(async (late) => late.log(name).queue("q").pause());
  await log.queue("other", { create: true }).resume();
  await client.createLog(name, { retentionMs: 60_000 });
  expect(await arrive()).toBe("made");
  expect(await queue.status()).toMatchObject({ paused: true });
});

test("a change without a ticket keeps a late one out too", async () => {
  const { name } = await start();
  const arrive = await heldUp(async (late) => late.createLog(name, { retentionMs: 60_000 }));
  const init = { method: "PUT", body: '{"retentionMs": 0}' };
  expect((await fetch(`http://${node.httpAddr}/logs/${name}`, init)).status).toBe(200);
  expect(await arrive()).toBe("ticket-outdated");
});

test("a late creation doesn't bring back a deleted log, queue or cursor", async () => {
  const { client, name, log } = await start();
  const arrivals = [
    await heldUp(async (late) => late.createLog(`${name}-a`)),
    await heldUp(async (late) => late.log(`${name}-a`, { create: true }).consume().next()),
    await heldUp(async (late) => late.log(name).queue("new", { create: true }).status()),
    await heldUp(async (late) => late.log(name).setCursor("c", 1)),
    await heldUp(async (late) => late.log(name).consume({ cursor: "c" }).next()),
  ];
  await client.createLog(`${name}-a`);
  await client.deleteLog(`${name}-a`);
  await log.queue("new", { create: true }).status();
  await log.queue("new").delete();
  await log.setCursor("c", 0);
  await log.deleteCursor("c");
  for (const arrive of arrivals) expect(await arrive()).toBe("ticket-outdated");
  expect(await client.logs({ prefix: `${name}-a` })).toEqual([]);
  expect([(await log.queues()).length, await log.cursors()]).toEqual([1, []]);
});

test("a late deletion doesn't delete what a later call has asked for", async () => {
  const { client, name, log, queue } = await start();
  await log.setCursor("c", 1);
  const arrivals = [
    await heldUp(async (late) => late.log(name).deleteCursor("c")),
    await heldUp(async (late) => late.log(name).queue("q").delete()),
    await heldUp(async (late) => late.deleteLog(name)),
  ];
  await client.createLog(name);
  await queue.set({ attempts: 2 });
  await log.setCursor("c", 1);
  for (const arrive of arrivals) expect(await arrive()).toBe("ticket-outdated");
  expect([(await log.queues()).length, (await log.cursors()).length]).toEqual([1, 1]);
});

test.each([
  { late: 0, later: 2 },
  { late: 3, later: 0 },
])("a late move of a cursor doesn't undo a later one: %o", async ({ late, later }) => {
  const { name, log } = await start();
  await log.setCursor("c", 1);
  const arrive = await heldUp(async (one) =>
    one.log(name).setCursor("c", late, { reset: late < 1 }),
  );
  await log.setCursor("c", later, { reset: later < 1 });
  expect(await arrive()).toBe("ticket-outdated");
  expect(await log.cursor("c")).toMatchObject({ offset: later });
});

test("a late cancellation doesn't hit the job that follows its repeat", async () => {
  const { name, log, queue } = await start();
  const arrive = await heldUp(async (late) => late.log(name).queue("q").cancel({ key: "ann" }));
  await queue.cancel({ key: "ann" });
  await log.produce("remind", { key: "ann", delayMs: 3_600_000 });
  expect(await arrive()).toBe("ticket-outdated");
  expect(await queue.status()).toMatchObject({ delayed: 1 });
});

test("a late cancellation leaves the jobs alone that were appended after its call", async () => {
  const { name, log, queue } = await start();
  const remind = async () => log.produce("remind", { key: "ann", delayMs: 3_600_000 });
  await remind();
  const arrive = await heldUp(async (late) => late.log(name).queue("q").cancel({ key: "ann" }));
  const { offset } = await remind();
  expect(await arrive()).toBe("made");
  expect((await queue.delayed().next()).value).toMatchObject({ offset });
});

test("a repeat after a lost answer doesn't undo what somebody else did in between", async () => {
  const { name, queue } = await start();
  let putCount = 0;
  const client = clientOf(async (input, init) => {
    const answer = await fetch(input, init);
    if (init?.method !== "PUT" || (putCount += 1) > 1) return answer;
    await queue.resume();
    throw new TypeError("fetch failed");
  });
  await client.log(name).queue("q").pause();
  expect([putCount, (await queue.status()).paused]).toEqual([2, false]);
});

test("a change that another one overtakes is sent again, so both are made", async () => {
  const { name, queue } = await start();
  let putCount = 0;
  const client = clientOf(async (input, init) => {
    if (init?.method === "PUT" && (putCount += 1) === 1) await queue.set({ attempts: 9 });
    return fetch(input, init);
  });
  expect(await client.log(name).queue("q").set({ paused: true })).toMatchObject({
    attempts: 9,
    paused: true,
  });
  expect(putCount).toBe(2);
});

test.each(["", "1", "undefined"])("the ticket %j is refused", async (ticket) => {
  const url = `http://${node.httpAddr}/logs/never?ticket=${ticket}`;
  expect((await fetch(url, { method: "PUT" })).status).toBe(412);
});

test.each([200, 403, 404])(
  "a change goes without a ticket if a proxy answers that path with a page and %d",
  async (status) => {
    const { client, next } = manualHttp({}, { givesTickets: false });
    watch(client.createLog("orders"));
    await (await next()).respond(new Response("<html>", { status }));
    expect(await next()).toMatchObject({ line: "a PUT /logs/orders", query: {} });
  },
);

test("a change that got no ticket wasn't applied", async () => {
  const { client, clock } = manualHttp({}, { givesTickets: false });
  const call = watch(client.createLog("orders", { timeoutMs: 500 }));
  await clock.advance(500);
  expect(call.error).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test("the outcome stays unknown after a new ticket", async () => {
  const { client, next } = manualHttp();
  const call = watch(client.createLog("orders"));
  await (await next()).breakOff();
  await (await next(50)).refuse("ticket-outdated");
  await (await next()).refuse("too-many-logs");
  expect(call.error).toMatchObject({ code: "too-many-logs", outcome: "unknown" });
});
