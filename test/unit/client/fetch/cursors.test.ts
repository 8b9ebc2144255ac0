/** Cursors of the HTTP client, with a real node in this process. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient, json } from "../../../../src/client/http.ts";
import type { HttpClientOptions, HttpCursorRecord, HttpLog } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";
import type { RunningNode } from "../../../../src/index.ts";
import { until } from "../../../support/cluster/poll.ts";
import { abstaining } from "./fake-web.ts";

let directory: string;
let node: RunningNode;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-http-cursors-"));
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

async function logWith(name: string, ...values: readonly string[]): Promise<HttpLog> {
  const log = clientOf().log(name, { create: true });
  for (const value of values) await log.produce(value);
  return log;
}

async function take(
  loop: AsyncGenerator<HttpCursorRecord, void>,
  count: number,
): Promise<HttpCursorRecord[]> {
  const records: HttpCursorRecord[] = [];
  while (records.length < count) {
    const { value } = await loop.next();
    if (value === undefined) break;
    records.push(value);
  }
  return records;
}

async function messagesIn(log: HttpLog): Promise<unknown[]> {
  const messages: unknown[] = [];
  for await (const { message } of log.consume()) messages.push(message);
  return messages;
}

test("a loop starts at the offset of its cursor, and commits move the cursor", async () => {
  const log = await logWith("starts", "a", "b", "c");
  const loop = log.consume({ cursor: "till" });
  const [first, second] = await take(loop, 2);
  await Promise.all([first?.commit(), second?.commit()]);
  await loop.return();
  expect(await log.cursor("till")).toMatchObject({ offset: 2, lag: 1, holder: null });
  const rest = await take(log.consume({ cursor: "till" }), 9);
  expect(rest.map(({ offset, message, epoch }) => [offset, message, epoch])).toEqual([[2, "c", 3]]);
});

test("cursors are listed, moved and deleted, in the default log too", async () => {
  const client = clientOf();
  await client.produce("a");
  expect(await client.setCursor("one", 1)).toMatchObject({ log: "default", offset: 1 });
  expect(await client.setCursor("one", 0)).toMatchObject({ offset: 1 });
  expect(await client.setCursor("one", 0, { reset: true })).toMatchObject({ offset: 0 });
  expect((await client.cursors()).map(({ name }) => name)).toEqual(["one"]);
  await client.deleteCursor("one");
  expect(await client.cursors()).toEqual([]);
  const unknown = { code: "unknown-cursor" };
  await expect(client.cursor("one")).rejects.toMatchObject(unknown);
  await expect(client.deleteCursor("one")).rejects.toMatchObject(unknown);
  await expect(client.log("none").cursors()).rejects.toMatchObject({ code: "unknown-log" });
});

test("an append with `after` moves the cursor, and is applied only once even if its answer is lost", async () => {
  let losses = 2;
  const lossy: typeof fetch = async (input, init) => {
    const answer = await fetch(input, init);
    const isAppend = init?.method === "POST" && new Request(input).url.includes("/data");
    if (!isAppend || (losses -= 1) < 0) return answer;
    throw new TypeError("fetch failed");
  };
  await logWith("in", "a", "b", "c");
  const client = clientOf({ fetch: abstaining(lossy) });
  const out = client.log("out", { create: true });
  const values = ["text", json({ a: 1 }), new Uint8Array([0xff, 0])];
  const appended: Promise<unknown>[] = [];
  for await (const record of client.log("in").consume({ cursor: "pipe" })) {
    appended.push(out.produce(values[record.offset] ?? "", { after: record }));
  }
  await Promise.all(appended);
  expect(await messagesIn(out)).toEqual(["text", { a: 1 }, new Uint8Array([0xff, 0])]);
  expect(await client.log("in").cursor("pipe")).toMatchObject({ offset: 3 });
});

test("if two loops use the same cursor without a claim, only one of them can append with `after`", async () => {
  const log = await logWith("shared", "a");
  const out = clientOf().log("shared-out", { create: true });
  const loops = [log, log].map((each) => each.consume({ cursor: "pipe", exclusive: false }));
  const records = (await Promise.all(loops.map(async (loop) => take(loop, 1)))).flat();
  const foreign = out.produce("x", { after: records[0] });
  await expect(foreign).rejects.toMatchObject({ code: "invalid-request" });
  const [first, second] = records;
  await log.produce("one", { after: first });
  const late = log.produce("two", { after: second });
  await expect(late).rejects.toMatchObject({ code: "cursor-moved", outcome: "not_applied" });
  await expect(loops[1]?.next()).rejects.toMatchObject({ code: "cursor-moved" });
  expect(await messagesIn(log)).toEqual(["a", "one"]);
});

test("an exclusive loop waits until the earlier loop has ended, and continues after the last commit", async () => {
  const log = await logWith("jobs", "a", "b");
  const first = log.consume({ cursor: "till", exclusive: true });
  const [record] = await take(first, 1);
  const second = clientOf().log("jobs").consume({ cursor: "till", exclusive: true });
  const next = take(second, 1);
  await record?.commit();
  const held = await log.cursor("till");
  expect(held).toMatchObject({ offset: 1, epoch: record?.epoch });
  expect(held.holder).toMatch(/^http-/);
  expect(await log.setCursor("till", 1)).toMatchObject({ holder: held.holder, epoch: held.epoch });
  await first.return();
  const [after] = await next;
  expect(after).toMatchObject({ offset: 1, message: "b" });
  expect(after?.epoch).toBeGreaterThan(record?.epoch ?? Infinity);
  await expect(record?.commit()).rejects.toMatchObject({ code: "cursor-taken" });
  await second.return();
  await until("a free cursor", async () =>
    (await log.cursor("till")).holder === null ? true : undefined,
  );
});

test("a commit never moves a new cursor that has the name of a deleted one", async () => {
  const log = await logWith("renamed", "a");
  const loop = log.consume({ cursor: "till" });
  const [record] = await take(loop, 1);
  await log.deleteCursor("till");
  await log.setCursor("till", 0);
  await expect(record?.commit()).rejects.toMatchObject({ code: "unknown-cursor" });
  expect(await log.cursor("till")).toMatchObject({ offset: 0 });
});

test("a commit is repeated until it is answered, but a call that sets a cursor isn't", async () => {
  let losses = 0;
  const lossy: typeof fetch = async (input, init) => {
    const answer = await fetch(input, init);
    if (init?.method !== "PUT" || (losses -= 1) < 0) return answer;
    throw new TypeError("fetch failed");
  };
  await logWith("lossy", "a");
  const log = clientOf({ fetch: abstaining(lossy) }).log("lossy");
  const [record] = await take(log.consume({ cursor: "till" }), 1);
  losses = 2;
  await record?.commit();
  expect(losses).toBe(-1);
  losses = 1;
  const reset = log.setCursor("till", 0, { reset: true });
  await expect(reset).rejects.toMatchObject({ code: "outcome-unknown" });
  expect(losses).toBe(0);
});

test("refuses wrong options", async () => {
  const client = clientOf();
  const refused = { code: "invalid-request" };
  const wrong = [
    client.consume({ cursor: "a", from: 1 }).next(),
    client.consume({ cursor: 7 as unknown as string }).next(),
    client.consume({ exclusive: true }).next(),
    client.produce("a", { after: Object(7) as HttpCursorRecord }),
    client.setCursor("a", 0.5),
    client.cursors({ wait: 1 } as object),
  ];
  for (const call of wrong) await expect(call).rejects.toMatchObject(refused);
});
