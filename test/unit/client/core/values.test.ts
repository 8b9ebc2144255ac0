/**
 * Typed values, tables and the options of consumers and appends, for both clients, on a real node.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import * as v from "valibot";
import { afterAll, beforeAll, describe, expect, expectTypeOf, onTestFinished, test } from "vitest";
import { z } from "zod";

import { HttpClient } from "../../../../src/client/http.ts";
import { Client, json, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode, NodeOptions } from "../../../../src/index.ts";
import { clientKinds } from "../cursors/world.ts";

const Order = z.object({ value: z.number(), at: z.coerce.date().optional() });
const patiently = { timeout: 20_000 };
const unfit = { code: "invalid-value", outcome: "not_applied" };
let directory: string;
let node: EmbeddedNode;
let logCount = 0;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-values-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function all<T>(loop: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of loop) items.push(item);
  return items;
}

function httpClient(): HttpClient {
  const client = new HttpClient({ servers: [`http://${node.httpAddr}`] });
  onTestFinished(() => client.close());
  return client;
}

test("a record of an HttpClient is a plain object, which frameworks can serialize", async () => {
  const log = httpClient().log("plain", { create: true });
  const { offset, timestampMs } = await log.produce(json({ n: 1 }), { key: "k" });
  const record = await log.read(offset);
  const fields = { offset, timestampMs, message: { n: 1 }, key: "k", headers: {} };
  expect([record, ...(await all(log.consume()))]).toStrictEqual([fields, fields]);
  expect([record.isJson, record.text(), record.json()]).toEqual([true, '{"n":1}', { n: 1 }]);
});

test("the type NodeOptions doesn't require the options that came after its release", () => {
  expectTypeOf<Omit<NodeOptions, "metricsSeriesMax">>().toExtend<NodeOptions>();
});

test("a schema of zod or valibot gives appends and records their types", () => {
  const zod = node.client.log("a", { schema: z.object({ n: z.string().transform(Number) }) });
  expectTypeOf<Parameters<typeof zod.produce>[0]>().toEqualTypeOf<{ n: string }>();
  expectTypeOf<Awaited<ReturnType<typeof zod.read>>["data"]>().toEqualTypeOf<{ n: number }>();
  const valibot = httpClient().log("a", { schema: v.object({ n: v.number() }) });
  expectTypeOf<Parameters<typeof valibot.produce>[0]>().toEqualTypeOf<{ n: number }>();
  expectTypeOf<Awaited<ReturnType<typeof valibot.read>>["data"]>().toEqualTypeOf<{ n: number }>();
  const unchecked = node.client.log<boolean>("a", { json: true });
  expectTypeOf<Parameters<typeof unchecked.produce>[0]>().toEqualTypeOf<boolean>();
  for (const view of [zod, valibot, unchecked]) expect(view).not.toBe(node.client.log("a"));
});

test("a Client that is given the HTTP port says so", async () => {
  await using client = new Client({ servers: [node.httpAddr] });
  await expect(client.status({ timeoutMs: 2000 })).rejects.toThrow("HTTP port");
});

describe.each(clientKinds)("over %s", (kind) => {
  /** The tests use only calls that both clients have. */
  async function start() {
    const client = kind === "HTTP" ? (httpClient() as unknown as Client) : node.client;
    const name = `log-${String((logCount += 1))}`;
    await client.createLog(name, { keys: true });
    const orders = client.log(name, { schema: Order });
    return { client, name, orders, log: client.log(name) };
  }

  test("values are checked when they are appended and read", async () => {
    const { client, name, log, orders } = await start();
    const at = new Date(5);
    await orders.produce({ value: 1, at });
    await orders.produceBatch([{ data: { value: 2 }, key: "a" }]);
    await expect(orders.produce({ value: "1" as never })).rejects.toMatchObject(unfit);
    const bare = orders.produceBatch([{ value: 3 } as never]);
    await expect(bare).rejects.toMatchObject({ code: "invalid-request" });
    await log.produceBatch(['{"value":3}', json("42"), '{"value":4}']);
    const seen: unknown[] = [];
    const read = async (): Promise<void> => {
      for await (const { data } of orders.consume()) seen.push(data);
    };
    const error = { code: "invalid-value", outcome: null, fields: { offset: 3 } };
    await expect(read()).rejects.toMatchObject(error);
    expect(seen).toEqual([{ value: 1, at }, { value: 2 }, { value: 3 }]);
    expect((await client.log(name, { schema: v.string() }).read(3)).data).toBe("42");
  });

  test.each(["produce", "stream", "key"])("a refused %s holds the cursor", async (call) => {
    const { log, orders } = await start();
    await orders.produceBatch([{ data: { value: 1 } }, { data: { value: 2 } }]);
    const [after, second] = await all(orders.consume({ cursor: "c" }));
    const refused =
      call === "produce"
        ? orders.produce(null as never, { after })
        : call === "stream"
          ? orders.stream("a").append({} as never, { after })
          : log.stream("a").append({ key: "b", value: "x" }, { after });
    await expect(refused).rejects.toMatchObject({ outcome: "not_applied" });
    const next = orders.produce({ value: 3 }, { after: second });
    await expect(next).rejects.toMatchObject({ code: "cursor-moved" });
  });

  test("each record of a batch has its own key, and last() gives the newest", async () => {
    const { name, log } = await start();
    const bytes = { value: new Uint8Array([255, 0]), key: "b", headers: { h: "i" } };
    const ofA = ["1", "2", "3"].map((value) => ({ value, key: "a" }));
    expect(await log.produceBatch([...ofA, bytes])).toMatchObject({ offset: 0, count: 4 });
    const stored = await node.client.log(name).read(3);
    expect(stored).toMatchObject({ ...bytes, value: Buffer.from(bytes.value) });
    expect((await log.stream("a").last())?.json()).toBe(3);
    expect([await log.stream("c").last(), await log.endOffset()]).toEqual([undefined, 4]);
    const page = await fetch(`http://${node.httpAddr}/logs/${name}/data?key=a&last=2`);
    expect(await page.json()).toMatchObject({ messages: [{ offset: 1 }, { offset: 2 }] });
  });

  test("a table has the newest record of each key, and fails with its log", async () => {
    const { client, name, log, orders } = await start();
    await log.produce("replaced", { key: "a" });
    await orders.produceBatch(["a", "b"].map((key) => ({ key, data: { value: 1 } })));
    const errors: unknown[] = [];
    const table = await orders.table({ onError: (error) => errors.push(error) });
    expect([table.size, table.get("a")?.data]).toEqual([2, { value: 1 }]);
    const changes: unknown[] = [];
    table.onChange((key, record) => changes.push(key, record?.data.value));
    await log.produce("wrong", { key: "c" });
    await log.produce(json(null), { key: "a" });
    await orders.produce({ value: 2 }, { key: "b" });
    await expect.poll(() => changes, patiently).toEqual(["a", undefined, "b", 2]);
    expect(() => table.get("c")).toThrow(expect.objectContaining({ code: "invalid-value" }));
    await client.deleteLog(name);
    const codes = [{ code: "invalid-value" }, { code: "unknown-log" }];
    await expect.poll(() => errors, patiently).toMatchObject(codes);
    expect(() => table.get("b")).toThrow(expect.objectContaining({ code: "unknown-log" }));
  });

  test("an idempotency key is the same for both clients", async () => {
    const { name, log } = await start();
    const once = { idempotencyKey: "café" };
    expect(await log.produce("a", once)).toMatchObject({ offset: 0, duplicate: false });
    for (const other of [node.client.log(name), httpClient().log(name)]) {
      expect(await other.produceBatch(["a"], once)).toMatchObject({ offset: 0, duplicate: true });
    }
    await expect(log.produce("b", once)).rejects.toMatchObject({ code: "sequence-reused" });
  });

  test("a loop creates its log, and has a start, a limit, a holder and a lease", async () => {
    const { client, name } = await start();
    const log = client.log(`${name}-new`, { create: true });
    expect(await all(log.consume())).toEqual([]);
    await log.produceBatch(["a", "b", "c"]);
    const claim = { cursor: "c", exclusive: true, follow: true, start: -2, limit: 1 };
    const holders: unknown[] = [];
    for (const own of [{ holder: "me", leaseMs: 20_000 }, {}]) {
      for await (const record of log.consume({ ...claim, ...own })) {
        holders.push(record.offset, (await log.cursor("c")).holder);
        await record.commit();
      }
    }
    expect(holders).toEqual([1, "me", 2, expect.stringContaining(`-${String(process.pid)}-`)]);
    const { leader, servers } = await client.status();
    expect(servers).toEqual([leader]);
  });
});

test.each(clientKinds)("a closed client (%s) stops renewing its claim", patiently, async (kind) => {
  const client = kind === "gRPC" ? new Client({ servers: [node.rpcAddr] }) : httpClient();
  const log = node.client.log(`closed-${kind}`, { create: true });
  await log.produce("a");
  const claim = { cursor: "c", exclusive: true, follow: true, leaseMs: 1000 };
  // The program is still in the body of its loop.
  await client.log(`closed-${kind}`).consume(claim).next();
  await client.close();
  expect(await all(log.consume({ ...claim, limit: 1 }))).toMatchObject([{ offset: 0 }]);
});
