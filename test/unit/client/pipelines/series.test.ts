/** Appends with names or conditions share commits, and keep their order through retries. */
import { expect, test } from "vitest";

import type { Client } from "../../../../src/index.ts";
import { endsOf, range, simulated, textsOf, withHttp } from "./fixture.ts";

const keyed = async (log: Pick<Client, "produce">, values: readonly string[]) =>
  Promise.all(values.map(async (value) => log.produce(value, { idempotencyKey: value.trim() })));

test.each(["leader", "follower"])("256 keys share a commit through the %s", async (way) => {
  const { cluster, client, commitsOf } = await simulated();
  const servers = cluster.followers().map(({ rpcAddr }) => rpcAddr);
  const writer = way === "leader" ? client : cluster.client({ servers, discovery: false });
  await keyed(writer, ["7"]);
  const commits = await commitsOf(async () => {
    const receipts = await keyed(writer, range(256));
    expect(receipts.filter(({ duplicate }) => duplicate)).toMatchObject([{ offset: 0 }]);
  });
  expect(commits).toBeLessThanOrEqual(2);
  expect(await textsOf(client)).toEqual(["7", ...range(256).filter((text) => text !== "7")]);
});

test.each([0.5, 3, 6])("keys keep their order if the leader hangs after %s ms", async (ms) => {
  const { cluster, client } = await simulated();
  await client.produce("first");
  const leader = cluster.leader();
  const calls = Promise.all([keyed(client, range(300)), client.produce("last")]);
  await cluster.advance(ms);
  leader?.pause();
  await calls;
  leader?.resume();
  await cluster.settle();
  expect(await textsOf(client)).toEqual(["first", ...range(300), "last"]);
});

test("a small append doesn't overtake a large one that finds the leader full", async () => {
  const { client } = await simulated({ options: { pendingBytesMax: 65_536 } });
  const values = range(12).map((text, nth) => text.padEnd(nth % 2 === 0 ? 40_000 : 0));
  await keyed(client, values);
  expect((await textsOf(client)).map((text) => text.trim())).toEqual(range(12));
});

test("only the call at fault fails", async () => {
  const { client } = await simulated({ options: { maxRecordBytes: 1024 } });
  await keyed(client, ["b"]);
  const values = ["a", "b ", "c".padEnd(9000), "d", "a", "e"];
  const ends = await endsOf(values.map(async (value) => keyed(client, [value])));
  expect(ends).toEqual([
    "ok",
    "sequence-reused not_applied",
    "record-too-large not_applied",
    "ok",
    "ok",
    "ok",
  ]);
  expect(await textsOf(client)).toEqual(["b", "a", "d", "e"]);
});

test("256 conditions on different keys take at most three syncs", async () => {
  const { cluster, client } = await simulated();
  await client.createLog("accounts", { keys: true });
  const open = async (key: string) =>
    client.log("accounts").produce("open", { key, ifUnchanged: { [key]: null } });
  await open("first");
  for (const node of cluster.nodes) node.slowDisk({ ms: 50 });
  const msOf = async (keys: readonly string[]): Promise<number> => {
    await cluster.advance(500);
    const startMs = cluster.nowMs;
    await Promise.all(keys.map(open));
    return cluster.nowMs - startMs;
  };
  expect(await msOf(range(256))).toBeLessThanOrEqual(3 * (await msOf(["one"])));
});

const http = withHttp();

test("HTTP: 256 keys share a request, and a lost answer adds nothing", async () => {
  const { log, posts, troubles } = await http();
  await keyed(log, range(256));
  expect(posts).toEqual(["series"]);
  troubles.push("lost answer", undefined, "lost request");
  await keyed(log, range(512).slice(256));
  expect(posts.slice(1)).toEqual(["series", "data", "series", "data", "series"]);
  expect(await textsOf(log)).toEqual(range(512));
});

test("HTTP: a call with empty headers is the same alone as in a series", async () => {
  const { log } = await http();
  const send = async (idempotencyKey: string, byte = 255) =>
    log.produce(new Uint8Array([byte]), { headers: {}, idempotencyKey });
  await Promise.all([send("a"), send("b")]);
  expect(await send("b")).toMatchObject({ duplicate: true });
  expect(await endsOf([send("b", 254)])).toEqual(["sequence-reused not_applied"]);
});

test("a node tells its position in its status, and in every HTTP answer", async () => {
  const { client } = await simulated();
  await client.log("named", { create: true }).produceBatch(range(3));
  expect(await client.cluster.status()).toMatchObject({ position: 3 });
  const { log, url } = await http();
  const told = async () => Number((await fetch(url)).headers.get("x-proglog-position"));
  const before = await told();
  await log.produce("x");
  expect(await told()).toBe(before + 1);
});

test("HTTP: a server without series gets each append alone", async () => {
  const { log, posts, troubles } = await http();
  troubles.push("unknown path");
  await keyed(log, range(3));
  await keyed(log, ["3", "4"]);
  expect(posts).toEqual(["series", ...Array<string>(5).fill("data")]);
  expect(await textsOf(log)).toEqual(range(5));
});

test("HTTP: 256 conditions take three requests, and a repeat isn't a conflict", async () => {
  const { log, posts, troubles } = await http();
  const open = async (key: string) => log.produce(key, { key, ifUnchanged: { [key]: null } });
  await Promise.all(range(256).map(open));
  expect(posts).toHaveLength(3);
  troubles.push("lost answer", "lost request");
  const ends = await endsOf(range(270).slice(255).map(open));
  expect(ends).toEqual(["key-changed not_applied", ...Array<string>(14).fill("ok")]);
  expect((await textsOf(log)).sort()).toEqual(range(270).sort());
});

test.each([
  [[]],
  [[7]],
  [[{ message: "a", idempotencyKey: "a" }, { message: "no name" }]],
  [[{ message: "a", idempotencyKey: 7 }]],
  [[{ message: "a", idempotencyKey: "a", w: 2 }]],
  [range(257).map((text) => ({ message: text, idempotencyKey: text }))],
])("HTTP: wrong series %# appends nothing", async (parts) => {
  const { log, url } = await http();
  const answer = await fetch(`${url}/series`, { method: "POST", body: JSON.stringify({ parts }) });
  expect(await answer.json()).toMatchObject({ code: "invalid-request" });
  expect(await textsOf(log)).toEqual([]);
});
