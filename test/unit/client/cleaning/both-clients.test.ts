/** Compaction and erasure with both clients, at a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";

import { HttpClient } from "../../../../src/client/http.ts";
import { json, startNode } from "../../../../src/index.ts";
import type { Client, EmbeddedNode, LogSettings } from "../../../../src/index.ts";
import { all } from "../queues/cluster.ts";

const numbers = z.number();
const patience = { timeout: 50_000 };
let directory: string;
let node: EmbeddedNode;
let http: HttpClient;
let logCount = 0;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-removal-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
});

afterAll(async () => {
  void http.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function offsets(loop: AsyncIterable<{ readonly offset: number }>): Promise<number[]> {
  return (await all(loop)).map(({ offset }) => offset);
}

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  const client = (): Client => (kind === "Client" ? node.client : (http as unknown as Client));
  /** A new log with a record for each letter. Each value is the record's offset. */
  async function logWith(keys: string, settings: LogSettings) {
    const name = `log-${(logCount += 1)}`;
    const log = client().log(name, { create: { keys: true, ...settings } });
    await log.produceBatch(keys.split("").map((key, at) => ({ key, value: json(at) })));
    return { name, log, typed: client().log(name, { schema: numbers }) };
  }

  test("reads a compacted log in every way", async () => {
    const { log, typed } = await logWith("aaabccdd", { compact: true });
    const rows = async (): Promise<unknown> => {
      const table = await typed.table();
      await table.waitFor(0);
      await table.close();
      return Object.fromEntries([...table.entries()].map(([key, { data }]) => [key, data]));
    };
    const before = await rows();
    expect(await log.compact()).toMatchObject({ offset: 8, isDone: true, progress: 1 });
    expect([before, await rows()]).toEqual([{ a: 2, b: 3, c: 5, d: 7 }, before]);
    for (const from of ["earliest", 0, 1, -8, new Date(0)] as const) {
      expect(await offsets(log.consume({ from }))).toEqual([2, 3, 5, 7]);
    }
    expect(await offsets(typed.consume({ from: -4 }))).toEqual([5, 7]);
    expect(await offsets(log.consume({ key: "c" }))).toEqual([5]);
    const moved = { code: "key-changed" };
    await expect(log.consume({ from: 0, to: 1, follow: true }).next()).rejects.toMatchObject(moved);
    const early = log.consume({ to: 7, follow: true });
    for (const offset of [2, 3, 5]) expect((await early.next()).value).toMatchObject({ offset });
    await expect(early.next()).rejects.toMatchObject(moved);
    expect(await log.read(4)).toMatchObject({ offset: 4, isRemoved: true, key: undefined });
    expect(await log.read(5)).not.toHaveProperty("isRemoved");
    const stub = await typed.read(4);
    expect(() => stub.data).toThrow("removed");
  });

  test("a range without gaps ends quietly, however its start is given", async () => {
    const { log } = await logWith("a", { compact: true });
    const times = [new Date(0)];
    for (const key of "bcdae") {
      const { timestampMs } = await log.read(times.length - 1);
      await vi.waitUntil(() => Date.now() > timestampMs + 2, { interval: 1 });
      const { offset } = await log.produce("v", { key });
      times.push(new Date((await log.read(offset)).timestampMs));
    }
    await log.compact();
    for (const to of [4, times[4]]) {
      for (const from of [-4, times[2]])
        expect(await offsets(log.consume({ from, to }))).toEqual([2, 3]);
      for (const from of [-1, times[5]])
        expect(await offsets(log.consume({ from, to }))).toEqual([]);
      for (const from of [-6, times[0]])
        await expect(all(log.consume({ from, to }))).rejects.toMatchObject({ code: "key-changed" });
    }
  });

  test.each([false, true])("moves a cursor over holes (exclusive: %s)", async (exclusive) => {
    const { log } = await logWith("abbbcc", { compact: true });
    await log.compact();
    const records = log.consume({ cursor: "c", exclusive, to: 2 });
    await (await records.next()).value?.commit();
    await expect(records.next()).rejects.toMatchObject({ code: "key-changed" });
    expect(await log.cursor("c")).toMatchObject({ offset: 2 });
    for await (const record of log.consume({ cursor: "c", exclusive })) await record.commit();
    expect(await log.cursor("c")).toMatchObject({ offset: 6, lag: 0 });
  });

  test("treats an erased key as one without records", async () => {
    const { log, typed } = await logWith("aba", {});
    const tables = [await log.table(), await typed.table(), await typed.table({ keyPrefix: "a" })];
    const erasure = await log.erase("a");
    expect(erasure).toMatchObject({ offset: 3, state: "pending" });
    for (const table of tables) {
      await table.waitFor(erasure.offset);
      expect(table.get("a")).toBeUndefined();
      await table.close();
    }
    expect(await offsets(log.consume({ from: 3 }))).toEqual([3]);
    for await (const record of typed.consume({ cursor: "c" })) await record.commit();
    expect(await log.cursor("c")).toMatchObject({ offset: 4, lag: 0 });
    const stream = typed.stream("a");
    expect(await stream.read()).toEqual({ records: [], lastOffset: null });
    expect(await stream.last()).toBeUndefined();
    expect(await stream.update(({ records }) => records.length)).toMatchObject({ offset: 4 });
    expect((await stream.read()).records).toMatchObject([{ offset: 4, data: 0 }]);
    expect(await log.erasures()).toMatchObject([{ offset: 3 }]);
  });

  test.each(["consume", "batches"] as const)("%s() awaits onErased, in order", async (method) => {
    const { log, typed } = await logWith("a", {});
    await log.produce(json(1), { key: "b" });
    await log.erase("c");
    await log.produce(json(3), { key: "b" });
    const seen: unknown[] = [];
    const run = async (onErased: (tombstone: { key?: string | undefined }) => unknown) => {
      for await (const got of typed[method]({ cursor: "c", onErased })) {
        for (const record of [got].flat()) {
          await record.commit();
          seen.push(record.data);
        }
      }
    };
    await expect(run(async () => Promise.reject(new Error("down")))).rejects.toThrow("down");
    expect(await log.erasures()).toMatchObject([{ unseenBy: ["c"] }]);
    await run(({ key }) => seen.push(key));
    expect(seen).toEqual([0, 1, "c", 3]);
    expect((await log.erasures())[0]).not.toHaveProperty("unseenBy");
    await expect(all(log.consume({ onErased: String }))).rejects.toThrow("schema or json");
    await expect(all(typed.consume({ onErased: 1 as never }))).rejects.toThrow("a function");
  });

  test("reaches the end of a log whose last record is removed", async () => {
    const { log, typed } = await logWith("ab", { tombstoneMs: 0 });
    await log.erase(new TextEncoder().encode("b"));
    await expect.poll(async () => log.erasures(), patience).toMatchObject([{ state: "done" }]);
    expect(await offsets(log.consume({ to: 3, follow: true }))).toEqual([0]);
    for await (const record of log.consume({ cursor: "c" })) await record.commit();
    expect(await log.cursor("c")).toMatchObject({ offset: 3, lag: 0 });
    const table = await typed.table();
    await table.close();
    expect(table.size).toBe(1);
    expect(await typed.stream("b").update(() => 1)).toMatchObject({ offset: 3 });
  });

  test("doesn't take a record with a value for a tombstone or a stub", async () => {
    const { log, typed } = await logWith("a", {});
    const headers = { "proglog-erased": "true", "proglog-removed": "true" };
    await log.produce(json(1), { key: "a", headers });
    expect(await offsets(typed.consume())).toEqual([0, 1]);
    expect((await typed.stream("a").read()).records).toHaveLength(2);
  });

  test("a copy of an erasure's tombstone hides no record", async () => {
    const { log, typed } = await logWith("a", {});
    const headers = { "proglog-erased": "true" };
    for (const key of ["a", "b"]) await log.produce("", { key, headers });
    expect((await log.stream("a").read()).records).toMatchObject([{ offset: 0 }, { headers }]);
    expect(await typed.stream("a").read()).toMatchObject({ records: [{ data: 0 }], lastOffset: 1 });
    expect(await typed.stream("a").last()).toMatchObject({ data: 0 });
    expect(await offsets(typed.consume())).toEqual([0]);
    for (const key of ["a", "b"]) {
      const first = typed.stream(key).append(1, { lastOffset: null });
      await expect(first).rejects.toHaveProperty("code", "key-changed");
    }
    expect(await typed.stream("b").update(() => 1)).toMatchObject({ offset: 3 });
    expect(await typed.stream("a").update(() => 2)).toMatchObject({ offset: 4 });
  });

  test("lists the cursors that haven't seen an erasure", async () => {
    const { log } = await logWith("ab", {});
    for (const key of ["x", "y", "z"]) await log.erase(key);
    for (const to of [3, 4, 5]) {
      for await (const record of log.consume({ cursor: `at-${to}`, to })) await record.commit();
    }
    const names = (await log.erasures()).map(({ unseenBy }) => unseenBy);
    expect(names).toEqual([undefined, ["at-3"], ["at-3", "at-4"]]);
  });

  test("erases by prefix, and says how many keys there are", async () => {
    const { log } = await logWith("aab", {});
    await log.produce("x", { key: "ab" });
    const erasure = { offset: 5, state: "pending" };
    expect(await log.erase({ keyPrefix: "a" })).toMatchObject({ keys: 2, erasure });
    expect(await log.erase({ keyPrefix: "c", timeoutMs: 5000 })).toEqual({ keys: 0 });
    const answers = [await log.erase("a"), await log.erase("b"), await log.erase("c")];
    expect(answers.map(({ keys }) => keys)).toEqual([0, 1, 0]);
  });

  test("names a cursor whose typed consumer has skipped an erasure", async () => {
    const { log, typed } = await logWith("a", {});
    await log.erase("b");
    for await (const record of typed.consume({ cursor: "search" })) await record.commit();
    expect(await log.cursor("search")).toMatchObject({ lag: 0 });
    expect(await log.erasures()).toMatchObject([{ unseenBy: ["search"] }]);
  });

  test("sets local limits, and describes the local part only of a log that has some", async () => {
    const { name } = await logWith("a", {});
    const plain = await client().createLog(name, {});
    expect(Object.keys(plain).filter((key) => key.startsWith("local"))).toEqual([]);
    const local = { ...plain, localBytes: 2 ** 40, localOffset: 0, localBytesUsed: plain.bytes };
    expect(await client().createLog(name, { localBytes: 2 ** 40 })).toEqual(local);
    expect(await client().createLog(name, { localMs: 0 })).toEqual({ ...local, localMs: 0 });
    expect(await client().createLog("default", { localMs: 5 })).toMatchObject({ localMs: 5 });
  });

  test("refuses bad arguments, and erases nothing", async () => {
    const { name, log } = await logWith("a", {});
    const calls: (() => Promise<unknown>)[] = [
      ...[undefined, null, 7, "\ud800", ["a"]].map((key) => async () => log.erase(key as never)),
      ...["", undefined, null, 7, "\ud800"].map(
        (keyPrefix) => async () => log.erase({ keyPrefix } as never),
      ),
      async () => log.erase({} as never),
      async () => log.erase({ keyPrefix: "a", key: "a" } as never),
      async () => log.erase("a", { wait: true } as never),
      async () => log.compact({ onProgress: 1 as never }),
      async () => log.compact({ timeoutMs: 0 }),
      async () => client().createLog(name, { compact: "false" as never }),
      async () => client().createLog(name, { tombstoneMs: -1 }),
      async () => client().createLog(name, { compactAfterMs: 0.5 }),
      async () => client().createLog(name, { localBytes: -1 }),
      async () => client().createLog(name, { localMs: Infinity }),
    ];
    for (const call of calls)
      await expect(call()).rejects.toHaveProperty("code", "invalid-request");
    await expect(log.compact()).rejects.toHaveProperty("code", "unsafe-change");
    expect([await log.endOffset(), await log.erasures()]).toEqual([1, []]);
  });
});

test("a table over HTTP that has missed a tombstone drops its key", async () => {
  const log = node.client.log("lagging", { create: { keys: true, tombstoneMs: 0 } });
  await log.produceBatch(["a", "b"].map((key) => ({ key, value: "x" })));
  let isCut = true;
  const client = new HttpClient({
    servers: [`http://${node.httpAddr}`],
    fetch: async (url, init) => {
      const isFollowing = typeof url === "string" && url.includes("follow=true");
      return isCut && isFollowing ? Promise.reject(new TypeError("cut")) : fetch(url, init);
    },
  });
  onTestFinished(() => client.close());
  const table = await client.log("lagging").table();
  const heard: unknown[] = [];
  table.onChange((...change) => heard.push(change));
  const { offset } = await log.erase("a");
  await expect.poll(async () => log.erasures(), patience).toMatchObject([{ state: "done" }]);
  expect(table.size).toBe(2);
  isCut = false;
  await table.waitFor(offset, { timeoutMs: patience.timeout });
  expect([table.size, heard]).toEqual([1, [["a", undefined]]]);
});

test.each([403, 404])("works behind a proxy that answers %i for descriptions", async (status) => {
  const name = `proxied-${status}`;
  const create = { keys: true, retentionMs: 900_000 };
  await node.client
    .log(name, { create })
    .produceBatch(["a", "b"].map((key) => ({ key, value: "v" })));
  const warnings: string[] = [];
  const client = new HttpClient({
    servers: [`http://${node.httpAddr}`],
    onWarning: (message) => void warnings.push(message),
    fetch: async (url, init) =>
      /\/logs(\/[^/?]+)?(\?|$)/.test(url as string)
        ? new Response("no", { status })
        : fetch(url, init),
  });
  onTestFinished(async () => client.close());
  expect(await client.log(name, { create }).read(0)).toMatchObject({ offset: 0 });
  expect(await offsets(client.log(name).consume({ key: "a", to: 2 }))).toEqual([0]);
  expect(warnings).toEqual([expect.stringContaining("may not ask whether")]);
});
