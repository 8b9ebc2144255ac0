/** `listKeys` and `history` through both clients, at a leader, a follower and a gateway. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";

import { HttpClient } from "../../../src/client/http.ts";
import { Client, json } from "../../../src/index.ts";
import { shopContent, shopToken } from "../../support/security/provider.ts";
import { tokenOf } from "../../support/security/tokens.ts";
import { ask, startGuarded } from "../security/guarded-cluster.ts";
import type { GuardedCluster } from "../security/guarded-cluster.ts";

let cluster: GuardedCluster;
let logCount = 0;

beforeAll(async () => {
  cluster = await startGuarded(shopContent);
});
afterAll(async () => cluster.close());

function open(way: string, token = tokenOf("admin")) {
  const warnings: string[] = [];
  const options = { token, onWarning: (message: string) => void warnings.push(message) };
  const { httpAddr } = way === "gateway" ? cluster.gateway : cluster.follower;
  const client =
    way === "gRPC"
      ? new Client({ servers: [cluster.follower.rpcAddr], ...options })
      : (new HttpClient({ servers: [`http://${httpAddr}`], ...options }) as unknown as Client);
  onTestFinished(async () => client.close());
  return { client, warnings };
}

/** Makes a log with a record for each key. Each value is the record's offset. */
async function logWith(keys: readonly string[]): Promise<string> {
  const name = `log-${(logCount += 1)}`;
  const log = cluster.admin.log(name, { create: { keys: true } });
  await log.produceBatch(keys.map((key, at) => ({ key, value: json(at) })));
  return name;
}

type Page = Promise<{
  readonly records: readonly { readonly key?: string | undefined; readonly offset: number }[];
  readonly next: unknown;
}>;
const keysOf = async (page: Page) => [
  (await page).records.map((one) => one.key),
  (await page).next,
];
const offsetsOf = async (page: Page) => [
  (await page).records.map((one) => one.offset),
  (await page).next,
];

describe.each(["gRPC", "HTTP", "gateway"])("%s", (way) => {
  test("lists the newest record of each key, in the order of their bytes", async () => {
    const name = await logWith(["b", "😀", "a", "\uffff", "a+&é", "", "gone", "a"]);
    const log = open(way).client.log(name);
    await log.produce(json(null), { key: "gone" });
    expect(await offsetsOf(log.listKeys())).toEqual([[7, 4, 0, 3, 1], null]);
    expect(await keysOf(log.listKeys({ limit: 2, after: null }))).toEqual([["a", "a+&é"], "a+&é"]);
    const rest = log.listKeys({ limit: 3, after: "a+&é" });
    expect(await keysOf(rest)).toEqual([["b", "\uffff", "😀"], null]);
    const reversed = log.listKeys({ keyPrefix: "a", reverse: true, after: "" });
    expect(await keysOf(reversed)).toEqual([["a+&é", "a"], null]);
    expect(await log.listKeys({ keyPrefix: "x" })).toEqual({ records: [], next: null });
  });

  test("pages a history, and ends it at an erasure", async () => {
    const log = open(way).client.log(await logWith(["a", "b", "a", "a"]));
    const stream = log.stream("a");
    expect(await offsetsOf(stream.history({ limit: 2, before: null }))).toEqual([[3, 2], 2]);
    expect(await offsetsOf(stream.history({ limit: 1, before: 2 }))).toEqual([[0], null]);
    expect(await offsetsOf(stream.history({ before: 0 }))).toEqual([[], null]);
    await log.erase("a");
    const { offset } = await stream.append("new", { headers: { by: "ann" } });
    const { records } = await stream.history();
    expect(records).toEqual((await stream.read()).records);
    expect(records).toMatchObject([{ offset, headers: { by: "ann" } }]);
    expect(await offsetsOf(stream.history({ before: 3 }))).toEqual([[], null]);
  });

  test("gives a typed log's records their data, and fills a page that onInvalid empties", async () => {
    const name = await logWith(["a", "b", "c", "c"]);
    const typed = open(way).client.log(name, { schema: z.number().min(2).max(2) });
    await expect(typed.listKeys()).rejects.toMatchObject({ code: "invalid-value" });
    const seen: number[] = [];
    const onInvalid = (_: unknown, { offset }: { offset: number }) => void seen.push(offset);
    expect(await typed.listKeys({ limit: 1, onInvalid })).toEqual({ records: [], next: null });
    const { records } = await typed.stream("c").history({ limit: 1, onInvalid });
    expect([records.map(({ data }) => data), seen]).toEqual([[2], [0, 1, 3, 3]]);
  });

  test("needs an index, and never reads a later log with the same name", async () => {
    const { client } = open(way);
    await expect(client.listKeys()).rejects.toMatchObject({ code: "keys-not-kept" });
    await expect(client.stream("a").history()).rejects.toMatchObject({ code: "keys-not-kept" });
    const name = await logWith(["a"]);
    const log = client.log(name);
    await expect(log.listKeys({ keyPrefix: undefined })).rejects.toThrow("keyPrefix is undefined");
    await log.listKeys();
    await cluster.admin.deleteLog(name);
    await cluster.admin.createLog(name, { keys: true });
    await expect(log.listKeys()).rejects.toMatchObject({ code: "unknown-log" });
  });
});

test.each(["HTTP", "gateway"])("%s: a token with keys gets only its own pages", async (way) => {
  const name = await logWith(["ann/1", "ann/2", "anna", "bob", "bobby"]);
  const token = await shopToken({ proglog: { logs: [name], keys: ["ann/*", "bob"] } });
  const log = open(way, token).client.log(name);
  const own = log.listKeys({ keyPrefix: "ann/", after: "z", reverse: true });
  expect(await keysOf(own)).toEqual([["ann/2", "ann/1"], null]);
  expect(await offsetsOf(log.stream("bob").history())).toEqual([[3], null]);
  const denied = { code: "permission-denied" };
  for (const keyPrefix of ["", "ann", "bob"])
    await expect(log.listKeys({ keyPrefix })).rejects.toMatchObject(denied);
  await expect(log.stream("bobby").history()).rejects.toMatchObject(denied);
  const refusal = { event: "audit", operation: "listKeys", log: name, result: "permission-denied" };
  expect(cluster.output).toContainEqual(expect.objectContaining(refusal));
});

test.each([
  ["gRPC", 4],
  ["HTTP", 3],
])("%s: a page ends at 4 MiB", async (way, count) => {
  const name = await logWith(["big"]);
  // Base64 makes these a third larger, so over HTTP even fewer fit.
  const value = Buffer.alloc(900_000, 0xff);
  for (let nth = 0; nth < 5; nth += 1) await cluster.admin.log(name).produce(value, { key: "big" });
  const { records, next } = await open(way).client.log(name).stream("big").history();
  expect([records.length, next]).toEqual([count, 6 - count]);
});

test("a page has its first record even if the JSON of that alone is over 4 MiB", async () => {
  const name = await logWith(["b"]);
  await cluster.admin.log(name).produce("\u0001".repeat(750_000), { key: "a" });
  expect(await keysOf(open("HTTP").client.log(name).listKeys())).toEqual([["a"], "a"]);
});

test("the routes take the clients' options, and refuse wrong ones", async () => {
  const path = `/logs/${await logWith(["a", "b", "a"])}`;
  const get = async (rest: string): Promise<unknown> =>
    (await ask(cluster.leader, path + rest, tokenOf("admin"))).json();
  expect(await get("/keys?limit=1&reverse")).toMatchObject({
    messages: [{ key: "b", offset: 1, message: 1 }],
    next: "b",
  });
  expect(await get("/history?key=a&before=2")).toMatchObject({
    messages: [{ offset: 0 }],
    next: null,
  });
  for (const [rest, field] of [
    ["/keys?limit=0", "limit"],
    ["/keys?limit=1001", "limit"],
    ["/keys?key=a", "key"],
    ["/history", "key"],
    ["/history?key=a&before=-1", "before"],
  ] as const)
    expect(await get(rest)).toMatchObject({ code: "invalid-request", field });
});
