/**
 * A client can use many independent logs, and never confuses a deleted log with a new one of the
 * same name.
 */
import { describe, expect, onTestFinished, test } from "vitest";

import type { ClientLog, ConsumeOptions } from "../../../src/client/grpc/client-log.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClient } from "../../../src/testing/index.ts";
import { refusedWith } from "../../support/refused.ts";

async function start(): Promise<{ cluster: TestCluster; client: TestClient }> {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  return { cluster, client: cluster.client() };
}

async function textsOf(log: ClientLog, options: ConsumeOptions = {}): Promise<string[]> {
  const texts: string[] = [];
  for await (const record of log.consume(options)) texts.push(record.text());
  return texts;
}

test("logs have their own records and offsets", async () => {
  const { client } = await start();
  expect(await client.createLog("orders", { retentionMs: 1000 })).toMatchObject({
    name: "orders",
    id: 1,
    retentionMs: 1000,
  });
  await client.createLog("payments");
  const orders = client.log("orders");
  const payments = client.log("payments");
  await client.produce("default");
  await orders.produceBatch(["o0", "o1"]);
  expect((await payments.produce("p0")).offset).toBe(0);
  await using producer = orders.producer({ id: "till", sequence: 1 });
  expect(await producer.produce("o2", { w: "all" })).toMatchObject({ offset: 2 });
  expect(await textsOf(orders)).toEqual(["o0", "o1", "o2"]);
  expect(await textsOf(payments)).toEqual(["p0"]);
  expect(await textsOf(client.log("default"))).toEqual(["default"]);
  expect((await orders.read(1)).text()).toBe("o1");
  expect(await orders.endOffset({ consistency: "local" })).toBe(3);
  expect((await client.logs()).map(({ name, endOffset }) => [name, endOffset])).toEqual([
    ["default", 1],
    ["orders", 3],
    ["payments", 1],
  ]);
  expect(await client.logs({ prefix: "pay" })).toHaveLength(1);
});

describe("a log that doesn't exist", () => {
  test("is reported by every call, and found once it exists", async () => {
    const { client } = await start();
    const orders = client.log("orders");
    const missing = { code: "unknown-log", outcome: "not_applied" };
    await expect(orders.produce("lost")).rejects.toMatchObject(missing);
    await expect(orders.read(0)).rejects.toMatchObject(missing);
    await expect(textsOf(orders, { follow: true })).rejects.toMatchObject(missing);
    await expect(client.deleteLog("orders")).rejects.toMatchObject(missing);
    await client.createLog("orders");
    expect(await orders.produce("kept")).toMatchObject({ offset: 0 });
    expect(await textsOf(client.log("orders"))).toEqual(["kept"]);
    // `log()` returns the same object each time, so the client's flush() waits for its appends too.
    expect(client.log("orders")).toBe(orders);
  });

  test("is created by the first append if the program says so", async () => {
    const { client } = await start();
    await expect(client.log("orders").read(0)).rejects.toMatchObject({ code: "unknown-log" });
    const orders = client.log("orders", { create: true });
    const receipts = await Promise.all(["a", "b"].map(async (text) => orders.produce(text)));
    expect(receipts.map(({ offset }) => offset)).toEqual([0, 1]);
  });

  test("can't have a wrong name, settings or options", async () => {
    const { client } = await start();
    const refused = { code: "invalid-request" };
    await expect(client.log("a/b").produce("x")).rejects.toMatchObject(refused);
    await expect(client.createLog("a", { retentionMs: 1.5 })).rejects.toMatchObject(refused);
    await expect(client.createLog("a", { retention: 1 } as object)).rejects.toMatchObject(refused);
    expect(() => client.log("a", { creates: true } as object)).toThrow(
      refusedWith("invalid-request", "creates"),
    );
    expect(() => client.log(7 as never)).toThrow(refusedWith("invalid-request", "string"));
  });
});

describe("a log that is deleted and created again", () => {
  test("is another log: readers and writers of the first one fail", async () => {
    const { cluster, client } = await start();
    await client.createLog("orders");
    const other = cluster.client();
    const [first, followed] = [client.log("orders"), other.log("orders")];
    await first.produce("old");
    const records = followed.consume({ follow: true });
    expect((await records.next()).value?.text()).toBe("old");
    const producer = followed.producer();
    await producer.produce("also old");
    expect((await records.next()).value?.text()).toBe("also old");

    await client.deleteLog("orders");
    await client.createLog("orders");
    expect(await client.log("orders").produce("new")).toMatchObject({ offset: 0 });

    const gone = { code: "unknown-log", outcome: "not_applied" };
    await expect(first.produce("lost")).rejects.toMatchObject(gone);
    await expect(first.read(0)).rejects.toMatchObject(gone);
    await expect(producer.produce("lost")).rejects.toMatchObject(gone);
    await expect(records.next()).rejects.toMatchObject({ code: "unknown-log" });
    expect(await textsOf(other.log("orders"))).toEqual(["new"]);
  });

  test("is found by a client whose node has missed the change", async () => {
    const { cluster, client } = await start();
    await client.createLog("orders");
    await client.log("orders").produce("old");
    await cluster.settle();
    const [behind] = cluster.followers();
    if (behind === undefined) throw new Error("there is no follower");
    cluster.partition([behind]);
    await client.deleteLog("orders");
    await client.createLog("orders");
    await client.log("orders").produce("new");

    const options = { servers: [behind.rpcAddr], discovery: false };
    const local = cluster.client(options).log("orders");
    expect((await local.read(0, { consistency: "local" })).text()).toBe("old");
    const late = cluster.client(options);
    await expect(late.log("orders").read(0, { timeoutMs: 3000 })).rejects.toMatchObject({
      code: "cannot-confirm",
    });
    cluster.heal();
    expect((await late.log("orders").read(0)).text()).toBe("new");
    await expect(local.read(0)).rejects.toMatchObject({ code: "unknown-log" });
  });
});

test("a node that doesn't know a new log yet doesn't end a reader or a writer", async () => {
  const { cluster, client } = await start();
  await client.createLog("orders");
  const orders = client.log("orders");
  await orders.produce("a");
  // The other nodes have the entry that creates the log, but don't know yet that it is committed.
  cluster.leader()?.crash();
  expect((await orders.read(0)).text()).toBe("a");
  expect(await orders.produce("b")).toMatchObject({ offset: 1 });
});

test("closing the client ends the calls of all its logs", async () => {
  const { cluster, client } = await start();
  const orders = client.log("orders", { create: true });
  await orders.produce("a");
  for (const node of cluster.nodes) node.crash();
  const calls = [orders.produce("b"), orders.read(7), textsOf(orders, { follow: true })];
  const endings = Promise.allSettled(calls);
  await client.close();
  expect((await endings).map(({ status }) => status)).toEqual(["rejected", "rejected", "rejected"]);
  await expect(orders.produce("c")).rejects.toThrow("closed");
});
