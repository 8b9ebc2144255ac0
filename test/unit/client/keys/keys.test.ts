/** Reading and appending by key with the client for Node.js. */
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../../src/client/client.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { FakeCluster, failureOf, refusal, until } from "../grpc/fake-cluster.ts";

async function start(count = 1): Promise<{ cluster: FakeCluster; client: Client }> {
  const cluster = await FakeCluster.start(count);
  const client = new Client({ servers: cluster.addresses });
  onTestFinished(async () => client.close());
  return { cluster, client };
}

async function fill(client: Client, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await client.produce(`of ${key}`, { key });
}

async function offsets(loop: AsyncIterable<{ readonly offset: number }>): Promise<number[]> {
  const found: number[] = [];
  for await (const { offset } of loop) found.push(offset);
  return found;
}

test("a loop yields only the records with a key or a prefix", async () => {
  const { client } = await start();
  await fill(client, "order-7", "customer", "order-8", "order-7", "__proto__");
  expect(await offsets(client.consume({ key: "order-7" }))).toEqual([0, 3]);
  expect(await offsets(client.consume({ key: "order-7", from: 1 }))).toEqual([3]);
  expect(await offsets(client.consume({ keyPrefix: "order-" }))).toEqual([0, 2, 3]);
  expect(await offsets(client.consume({ key: "__proto__" }))).toEqual([4]);
  expect(await offsets(client.consume({ key: "none" }))).toEqual([]);
  const both = client.consume({ key: "a", keyPrefix: "a" });
  expect(await failureOf(both.next())).toMatchObject({ code: "invalid-request" });
});

test("a loop that follows a key continues at another node after the last progress", async () => {
  const { cluster, client } = await start(2);
  await fill(client, "a", "b", "b");
  const loop = client.consume({ key: "a", follow: true });
  expect((await loop.next()).value).toMatchObject({ offset: 0 });
  const next = loop.next();
  const written = (): number => cluster.node(0).written + cluster.node(1).written;
  await until("the node has reported its progress", () => written() === 3);
  // If the loop began again after its last record, it would fail, because the records there are
  // trimmed.
  cluster.startOffset = 3;
  for (const node of cluster.nodes.values()) node.breakStreams();
  await fill(client, "b", "a");
  expect((await next).value).toMatchObject({ offset: 4 });
  await loop.return();
});

test("a default log without an index refuses keyed reads and conditions", async () => {
  const cluster = await TestCluster.start();
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await fill(client, "a", "b");
  const message: unknown = expect.stringContaining("Set keys: true on the log first.");
  const refused = { code: "keys-not-kept", message };
  expect(await failureOf(client.consume({ key: "a" }).next())).toMatchObject(refused);
  expect(await failureOf(client.stream("a").read())).toMatchObject(refused);
  const append = await failureOf(client.produce("x", { ifUnchanged: { a: 0 } }));
  expect(append).toMatchObject({ ...refused, outcome: "not_applied" });
  // The refusal isn't remembered, because the index can be turned on.
  await client.createLog("default", { keys: true });
  expect(await client.produce("x", { ifUnchanged: { a: 0 } })).toMatchObject({ offset: 2 });
});

test("a refused append doesn't hold up those after it", async () => {
  const { cluster, client } = await start();
  cluster.keys = false;
  const producer = client.producer();
  const refused = failureOf(producer.produce("x", { ifUnchanged: { a: null } }));
  const next = producer.produce("next", { timeoutMs: 5000 });
  expect(await refused).toMatchObject({ code: "keys-not-kept" });
  expect(await next).toMatchObject({ offset: 0 });
});

test("an append with ifUnchanged is refused if a key has newer records", async () => {
  const { client } = await start();
  await fill(client, "a", "__proto__");
  const proto = JSON.parse('{"__proto__": null}') as Record<string, null>;
  expect(await failureOf(client.produce("x", { ifUnchanged: proto }))).toMatchObject({
    code: "key-changed",
    outcome: "not_applied",
    fields: { key: "__proto__", lastOffset: 1 },
  });
  const ifUnchanged = { a: 0, ["__proto__"]: 1, none: null };
  expect((await client.produce("x", { ifUnchanged })).offset).toBe(2);
  for (const wrong of [7, [], { a: "1" }, { a: -1 }, { "\ud800": null }]) {
    const refused = client.produce("x", { ifUnchanged: wrong as never });
    expect(await failureOf(refused)).toMatchObject({ code: "invalid-request" });
  }
});

test("an append whose answer is lost is applied once, although its key has changed", async () => {
  const { cluster, client } = await start();
  const stream = client.stream("a");
  await fill(client, "b");
  cluster.node(0).faults.push("lose-answer");
  expect(await stream.append("x", { lastOffset: null })).toMatchObject({ offset: 1 });
  // The key has changed since the first try, so no try can be applied any more.
  const changed = refusal("key-changed", { fields: { key: "a", lastOffset: 5 } });
  cluster.node(0).faults.push("lose-request", changed);
  expect(await failureOf(stream.append("y", { lastOffset: 1 }))).toMatchObject({
    code: "key-changed",
    outcome: "not_applied",
  });
});

test("a stream reads its records, and refuses an append if lastOffset is out of date", async () => {
  const { client } = await start();
  const order = client.stream("order-7");
  expect(await order.read()).toEqual({ records: [], lastOffset: null });
  const created = await order.append(["created", { value: "paid", headers: { by: "me" } }], {
    lastOffset: null,
  });
  expect(created).toMatchObject({ offset: 0, lastOffset: 1 });
  await fill(client, "order-8");
  const { records, lastOffset } = await order.read();
  expect(records.map((record) => record.text())).toEqual(["created", "paid"]);
  expect(records[1]).toMatchObject({ key: "order-7", headers: { by: "me" } });
  expect(lastOffset).toBe(1);
  expect(await failureOf(order.append("late", { lastOffset: 0 }))).toMatchObject({
    code: "key-changed",
    fields: { key: "order-7", lastOffset: 1 },
  });
  const others = { lastOffset, ifUnchanged: { "order-8": null } };
  expect(await failureOf(order.append("late", others))).toMatchObject({
    fields: { key: "order-8", lastOffset: 2 },
  });
  expect((await order.append("sent", { lastOffset })).offset).toBe(3);
  const foreign = { value: "x", key: "order-8" };
  expect(await failureOf(order.append(foreign))).toMatchObject({ code: "invalid-request" });
});

test("if many programs update a stream at once, each update sees all earlier records", async () => {
  const { cluster, client } = await start(2);
  const clients = [client, new Client({ servers: cluster.addresses })];
  onTestFinished(async () => clients[1]?.close());
  const add = async (one: Client): Promise<unknown> =>
    one.stream("count").update(async ({ records }) => {
      await Promise.resolve();
      return String(records.length);
    });
  await Promise.all(Array.from({ length: 40 }, async (_, at) => add(clients[at % 2] ?? client)));
  const { records } = await client.stream("count").read();
  expect(records.map((record) => record.text())).toEqual(
    Array.from({ length: 40 }, (_, at) => String(at)),
  );
});

test("an update appends nothing if the program returns nothing or throws, or if its time is up", async () => {
  const { cluster, client } = await start();
  const stream = client.stream("a");
  expect(await stream.update(() => undefined)).toBeUndefined();
  expect(await stream.update(() => [])).toBeUndefined();
  const fault = new Error("not allowed");
  await expect(
    stream.update(() => {
      throw fault;
    }),
  ).rejects.toBe(fault);
  expect(cluster.endOffset).toBe(0);
  let tries = 0;
  const beaten = stream.update(
    async () => {
      tries += 1;
      await client.produce("faster", { key: "a" });
      return "x";
    },
    { timeoutMs: 300 },
  );
  expect(await failureOf(beaten)).toMatchObject({ code: "key-changed", outcome: "not_applied" });
  expect(tries).toBeGreaterThan(2);
  const stop = new AbortController();
  const stopped = stream.update(
    async () => {
      stop.abort(fault);
      return Promise.resolve("x");
    },
    { signal: stop.signal },
  );
  await expect(stopped).rejects.toBe(fault);
});

test("an update isn't repeated if the key of another condition has changed", async () => {
  const { client } = await start();
  await fill(client, "customer");
  let tries = 0;
  const decide = (): string => {
    tries += 1;
    return "x";
  };
  const refused = client.stream("a").update(decide, { ifUnchanged: { customer: null } });
  expect(await failureOf(refused)).toMatchObject({ fields: { key: "customer", lastOffset: 0 } });
  expect(tries).toBe(1);
});

test("updates of one client take turns, but don't wait for one that hangs", async () => {
  const { client } = await start();
  let decisions = 0;
  const add = async (): Promise<unknown> =>
    client.stream("count").update(({ records }) => {
      decisions += 1;
      return String(records.length);
    });
  await Promise.all(Array.from({ length: 20 }, add));
  expect(decisions).toBe(20);
  const stop = new AbortController();
  const isHanging = new Promise<void>((resolve) => {
    const hang = async (): Promise<never> => {
      resolve();
      return new Promise<never>((_, reject) => {
        stop.signal.addEventListener("abort", () => reject(new Error("left")));
      });
    };
    client
      .stream("count")
      .update(hang)
      .catch(() => undefined);
  });
  await isHanging;
  const startMs = performance.now();
  await add();
  expect(performance.now() - startMs).toBeGreaterThan(500);
  stop.abort();
  expect((await client.stream("count").read()).records).toHaveLength(21);
});
