/** Cursors, filters, `after`, keys and deleted logs together, for both clients, on a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { restoreMsMin } from "../../../../src/client/core/consumers/bookmark.ts";
import type { ClientLog } from "../../../../src/client/grpc/client-log.ts";
import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { Client, json, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { clientKinds } from "../cursors/world.ts";
import type { ClientKind } from "../cursors/world.ts";

let directory: string;
let node: EmbeddedNode;
let logCount = 0;
const patiently = { timeout: 20_000 };

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-features-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

function httpClient(): HttpClient {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`] });
  onTestFinished(() => client.close());
  return client;
}

/** The tests use only calls that both clients have. */
function clientOf(kind: ClientKind): Client {
  if (kind === "HTTP") return httpClient() as unknown as Client;
  const client = new Client({ servers: [node.rpcAddr] });
  onTestFinished(async () => client.close());
  return client;
}

/** Makes a log with a record for each key, whose value is the key. @returns Its name. */
async function logWith(...keys: readonly string[]): Promise<string> {
  const name = `log-${String((logCount += 1))}`;
  await node.client.createLog(name, { keys: true });
  if (keys.length > 0) await add(name, ...keys);
  return name;
}

async function add(name: string, ...keys: readonly string[]): Promise<void> {
  await node.client.log(name).produceBatch(keys.map((key) => ({ key, value: key })));
}

async function all<T>(loop: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of loop) items.push(item);
  return items;
}

async function nextOf(loop: AsyncGenerator<CursorRecord, void>): Promise<CursorRecord> {
  const { value } = await loop.next();
  if (value === undefined) throw new Error("the loop has ended");
  return value;
}

const textsIn = async (name: string): Promise<string[]> =>
  (await all(node.client.log(name).consume())).map((record) => record.text());
const offsetIn = async (log: ClientLog): Promise<number> => (await log.cursor("c")).offset;
const codeOf = async (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => "ok",
    (error: unknown): unknown => Reflect.get(Object(error) as object, "code") ?? error,
  );

describe.each(clientKinds)("over %s", (kind) => {
  async function start(...keys: readonly string[]) {
    const [name, outName] = await Promise.all([logWith(...keys), logWith()]);
    const client = clientOf(kind);
    return { client, name, log: client.log(name), outName, out: client.log(outName) };
  }

  describe.each([false, true])("a cursor with a filter (exclusive: %s)", (exclusive) => {
    const options = { cursor: "c", key: "yes", exclusive };

    test("moves to the end after the last commit or append", async () => {
      const { name, log, out } = await start("no", "yes", "no", "no");
      for await (const record of log.consume(options)) await record.commit();
      expect(await offsetIn(log)).toBe(4);
      await add(name, "no", "yes", "no");
      for await (const after of log.consume(options)) void out.produce("x", { after });
      expect(await offsetIn(log)).toBe(7);
      await add(name, "no");
      expect([await all(log.consume(options)), await offsetIn(log)]).toEqual([[], 8]);
    });

    test("never passes a matching record until the program commits it", async () => {
      const { log } = await start("no", "yes", "no", "yes", "no");
      const [first, second] = await all(log.consume(options));
      expect(await offsetIn(log)).toBeLessThanOrEqual(1);
      await first?.commit();
      expect(await offsetIn(log)).toBeLessThanOrEqual(3);
      await second?.commit();
      expect(await offsetIn(log)).toBe(5);
    });

    test("never passes a record whose append has failed", async () => {
      const { log, out } = await start("yes", "no");
      for await (const after of log.consume(options)) {
        await codeOf(out.produce("x", { after, expectedOffset: 9 }));
      }
      expect(await offsetIn(log)).toBe(0);
    });
  });

  test("a cursor with a filter moves while its loop follows the log", async () => {
    const { name, log, out } = await start("no");
    const loop = log.consume({ cursor: "c", keyPrefix: "y", follow: true, exclusive: true });
    const next = nextOf(loop);
    await add(name, "no", "no");
    await expect.poll(async () => log.cursors(), patiently).toMatchObject([{ offset: 3 }]);
    await add(name, "no", "yes");
    await out.produce("x", { after: await next });
    await loop.return();
    expect(await offsetIn(log)).toBe(5);
  });

  test("calls that aren't awaited move the cursor in their order, whatever they use", async () => {
    const { client, log, out, outName } = await start(...Array<string>(24).fill("k"));
    const otherName = await logWith();
    const other = client.log(otherName);
    const own = kind === "gRPC" ? other.producer() : other;
    const ways = [
      async (after: CursorRecord) => out.produce("x", { after }),
      async (after: CursorRecord) => other.produce("x", { after }),
      async (after: CursorRecord) => out.produce("x", { after, w: "all" }),
      async (after: CursorRecord) => out.stream("a").update(() => "x", { after }),
      async (after: CursorRecord) => own.produce("x", { after }),
      async (after: CursorRecord) => after.commit(),
      async (after: CursorRecord) => out.produce("x", { after, ifUnchanged: { none: null } }),
      async (after: CursorRecord) => other.stream("b").append("x", { after }),
    ];
    const calls: Promise<unknown>[] = [];
    for await (const record of log.consume({ cursor: "c" })) {
      calls.push(
        codeOf(ways[record.offset % ways.length]?.(record) ?? Promise.reject(new Error("no way"))),
      );
    }
    expect(new Set(await Promise.all(calls))).toEqual(new Set(["ok"]));
    const counts = [(await textsIn(outName)).length, (await textsIn(otherName)).length];
    expect([...counts, await offsetIn(log)]).toEqual([12, 9, 24]);
  });

  test("an update keeps its place if it has to start again, and later calls wait", async () => {
    const { log, out, outName } = await start(...Array<string>(21).fill("k"));
    const [first, ...rest] = await all(log.consume({ cursor: "c" }));
    const update = out.stream("a").update(
      async ({ records }) => {
        if (records.length === 0) await add(outName, "a");
        return "first";
      },
      { after: first },
    );
    // These are more calls than the client has producers for appends with conditions.
    const later = rest.map(async (after) => out.produce("x", { after, ifUnchanged: { b: null } }));
    await Promise.all([update, ...later]);
    expect(await textsIn(outName)).toEqual(["a", "first", ...rest.map(() => "x")]);
  });

  test("an update that decides on nothing leaves the cursor to the next call", async () => {
    const { log, out } = await start("a", "b");
    const [first, second] = await all(log.consume({ cursor: "c" }));
    expect(await out.stream("a").update(() => undefined, { after: first })).toBeUndefined();
    expect(await offsetIn(log)).toBe(0);
    await out.stream("b").update(() => "x", { after: second });
    expect(await offsetIn(log)).toBe(2);
  });

  test.each([
    ["throws", async () => Promise.reject(new RangeError("no")), new RangeError("no")],
    ["hangs", async () => new Promise<never>(() => undefined), "unavailable"],
  ])(
    "no later call skips the record of an update whose decide %s",
    async (how, decide, failure) => {
      const { log, out, outName } = await start("a", "b", "c");
      const [first, second, third] = await all(log.consume({ cursor: "c" }));
      const calls = [
        out
          .stream("a")
          .update(decide, { after: first, timeoutMs: how === "hangs" ? 1000 : undefined }),
        out.stream("b").update(() => "x", { after: second }),
        Promise.resolve(third?.commit()),
      ];
      const [own, ...later] = await Promise.all(calls.map(codeOf));
      expect([own, later]).toEqual([failure, ["cursor-moved", "cursor-moved"]]);
      expect([await offsetIn(log), await textsIn(outName)]).toEqual([0, []]);
    },
  );

  test("no later append skips a record whose result was invalid", async () => {
    const { log, out } = await start("a", "b");
    const [first, second] = await all(log.consume({ cursor: "c" }));
    const invalid = out.produce("x", { after: first, key: "\ud800" });
    const codes = await Promise.all([invalid, out.produce("y", { after: second })].map(codeOf));
    expect([...codes, await offsetIn(log)]).toEqual(["invalid-request", "cursor-moved", 0]);
  });

  test("the last holder can commit and append after its loop, until another has held the cursor", async () => {
    const { log, out } = await start("a", "b", "c", "d");
    const options = { cursor: "c", exclusive: true };
    const [first, second, third, fourth] = await all(log.consume(options));
    await first?.commit();
    await out.produce("x", { after: second });
    const other = log.consume(options);
    await nextOf(other);
    await expect(third?.commit()).rejects.toMatchObject({ code: "cursor-taken" });
    await other.return();
    await expect(third?.commit()).rejects.toMatchObject({ code: "cursor-taken" });
    expect(await codeOf(out.produce("x", { after: fourth }))).toBe("cursor-taken");
    expect(await offsetIn(log)).toBe(2);
  });

  test("a loop that ends with cursor-moved releases its claim", async () => {
    const { log, out } = await start("a", "b");
    const loop = log.consume({ cursor: "c", exclusive: true, follow: true });
    await codeOf(out.produce("x", { after: await nextOf(loop), expectedOffset: 9 }));
    expect(await codeOf(out.produce("x", { after: await nextOf(loop) }))).toBe("cursor-moved");
    expect(await codeOf(loop.next())).toBe("cursor-moved");
    expect(await log.cursor("c")).toMatchObject({ holder: null, offset: 0 });
  });

  test("a reset stops a reader at its next commit, and stays", async () => {
    const { log } = await start("a", "b");
    const loop = log.consume({ cursor: "c", follow: true });
    await (await nextOf(loop)).commit();
    await log.setCursor("c", 0, { reset: true });
    const moved = { code: "cursor-moved", outcome: "not_applied", fields: { offset: 0 } };
    await expect((await nextOf(loop)).commit()).rejects.toMatchObject(moved);
    await expect(loop.next()).rejects.toMatchObject(moved);
    expect(await offsetIn(log)).toBe(0);
  });

  test("a reset stays if a reader with a filter passes further records", async () => {
    const { log } = await start("yes", "no");
    const loop = log.consume({ cursor: "c", key: "yes", follow: true });
    await (await nextOf(loop)).commit();
    await log.setCursor("c", 0, { reset: true });
    expect([await codeOf(loop.next()), await offsetIn(log)]).toEqual(["cursor-moved", 0]);
  });

  test("the object of a deleted log never uses the cursors of a new log", async () => {
    const calls = [
      async (log: ClientLog) => log.cursors(),
      async (log: ClientLog) => log.cursor("c"),
      async (log: ClientLog) => log.setCursor("c", 1),
      async (log: ClientLog) => log.deleteCursor("c"),
      async (log: ClientLog) => all(log.consume({ cursor: "c", exclusive: true })),
      async (log: ClientLog) => all(log.consume({ cursor: "new" })),
    ];
    const name = await logWith("old");
    const clients = calls.map(() => clientOf(kind));
    const olds = clients.map((client) => client.log(name));
    await Promise.all(olds.map(async (old) => old.read(0)));
    await node.client.deleteLog(name);
    await node.client.createLog(name);
    await add(name, "new");
    const cursor = await node.client.log(name).setCursor("c", 0);
    for (const [nth, old] of olds.entries()) {
      expect(await codeOf(calls[nth]?.(old) ?? Promise.resolve())).toBe("unknown-log");
      expect(await clients[nth]?.log(name).cursors()).toEqual([cursor]);
    }
  });

  test("a log keeps its object, and so its order, if the log of `after` is deleted", async () => {
    const { client, name, log, out, outName } = await start("a");
    await out.produce("first");
    const after = await nextOf(log.consume({ cursor: "c" }));
    await node.client.deleteLog(name);
    // After this time, the loop reads its log again before a move.
    await setTimeout(restoreMsMin + 10);
    const error: unknown = await out.produce("result", { after }).catch((one: unknown) => one);
    expect(client.log(outName)).toBe(out);
    expect(error).toMatchObject({ code: "unknown-log", fields: { log: name } });
  });

  test("every value comes back unchanged through both clients", async () => {
    const { out, outName } = await start();
    const texts = ["on", "42", "false", "null", '"a"', "", "\ufeffa", "\u2028\n\0", "\ud800"];
    const values = [...texts, null, 2 ** 53 + 2, 1e300, { ["__proto__"]: [] }];
    const bytes = Uint8Array.of(0xff, 0);
    await Promise.all(values.map(async (value) => out.produce(json(value))));
    await out.produce(json("alone"));
    await out.stream("k").append(["42", json("42")]);
    await out.produce(bytes);
    const records = await all(node.client.log(outName).consume());
    expect(records.slice(0, -3).map((record) => record.json())).toEqual([...values, "alone"]);
    const kinds = records.slice(-3).map(({ isJson, value }) => [isJson, [...value]]);
    expect(kinds).toEqual([
      [false, [...Buffer.from("42")]],
      [true, [...Buffer.from('"42"')]],
      [false, [...bytes]],
    ]);
    const messages = (await all(httpClient().log(outName).consume())).map(({ message }) => message);
    expect(messages).toEqual([...values, "alone", "42", "42", bytes]);
  });
});

test("JSON that nests too deep for a node to parse reaches the HTTP client as JSON", async () => {
  const name = await logWith();
  const deep: unknown = JSON.parse("[".repeat(100) + "]".repeat(100));
  await node.client.log(name).produce(json(deep));
  expect((await httpClient().log(name).read(0)).message).toEqual(deep);
});

test("a JSON record that was read and is appended again stays JSON", async () => {
  const log = node.client.log(await logWith());
  await log.produce(json({ a: 1 }));
  await log.produceBatch([await log.read(0)]);
  expect(await log.read(1)).toMatchObject({ isJson: true });
});

test.each(clientKinds)("a loop follows the events of a queue over %s", async (kind) => {
  const client = clientOf(kind);
  const name = await logWith("ada");
  const events = client.log(`${name}-events`, { create: { keys: true } });
  const queue = client.log(name).queue("q");
  expect(await queue.set({ events })).toMatchObject({ events: `${name}-events` });
  const loop = events.consume({ follow: true })[Symbol.asyncIterator]();
  const first = loop.next();
  const worker = queue.work(() => undefined);
  const { value: record } = await first;
  expect(await queue.history(0)).toEqual([record?.json()]);
  expect(record?.key).toBe("ada");
  await Promise.all([worker.close(), loop.return()]);
  await expect(queue.set({ events: "missing" })).rejects.toMatchObject({
    fields: { log: "missing" },
  });
  expect(await queue.set({ events: null })).toMatchObject({ events: null });
});

test("both clients share a cursor, and agree on the keys", async () => {
  const name = await logWith();
  const stopping = new AbortController();
  const options = { cursor: "c", shared: true, follow: true, signal: stopping.signal };
  const got = clientKinds.map((): string[] => []);
  const ends = clientKinds.map(async (kind, nth) => {
    for await (const batch of clientOf(kind).log(name).batches(options)) {
      got[nth]?.push(...batch.map(({ key = "" }) => key));
      await batch.at(-1)?.commit();
    }
  });
  const cursor = async () => (await httpClient().log(name).cursors())[0];
  const halves = { consumers: [{ shardCount: 128 }, { shardCount: 128 }] };
  await expect.poll(cursor, patiently).toMatchObject(halves);
  const keys = Array.from({ length: 60 }, (_, nth) => `${["Köln", "東京", "car"][nth % 3]}-${nth}`);
  await add(name, ...keys);
  await expect.poll(cursor, patiently).toMatchObject({ offset: 60 });
  stopping.abort();
  await Promise.allSettled(ends);
  expect([got.flat().sort(), got.map(({ length }) => length > 10)]).toEqual([
    keys.sort(),
    [true, true],
  ]);
  expect(await cursor()).not.toHaveProperty("consumers");
});

test("with a time in the future, HTTP readers get no earlier record", async () => {
  const name = await logWith();
  const from = new Date(Date.now() + 3_600_000);
  const stopping = new AbortController();
  const { signal } = stopping;
  let passed = 0;
  const onProgress = (offset: number): void => void (passed = offset);
  const next = httpClient().log(name).consume({ from, follow: true, signal, onProgress }).next();
  const url = `http://${node.httpAddr}/logs/${name}/data?follow=true&from=timestamp:${from.toISOString()}`;
  const stream = await fetch(url, { headers: { accept: "application/x-ndjson" }, signal });
  const chunk = stream.body?.getReader().read();
  await expect
    .poll(async () => add(name, "early").then(() => passed), patiently)
    .toBeGreaterThan(0);
  await setTimeout(100);
  stopping.abort();
  const ends = await Promise.allSettled([next, chunk]);
  expect(ends.map(({ status }) => status)).toEqual(["rejected", "rejected"]);
});
