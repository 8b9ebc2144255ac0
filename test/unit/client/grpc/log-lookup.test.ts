/** How a client looks up a named log, and what it does once the log is gone. */
import { expect, test } from "vitest";

import type { ProglogError } from "../../../../src/common/errors.ts";
import type { LogDescription } from "../../../../src/common/api/log-description.ts";
import { turns } from "../manual-clock.ts";
import { refusal } from "./fake-cluster.ts";
import { ManualNodes, watch } from "./manual-nodes.ts";

interface Orders {
  /** The number of the log. Undefined while it doesn't exist. */
  id: number | undefined;
  /** If set, every lookup fails with this. */
  error?: ProglogError | undefined;
  lookups: number;
  creations: number;
}

/** Nodes with at most one named log, which is empty. */
function start(id: number | undefined) {
  const nodes = new ManualNodes();
  const orders: Orders = { id, lookups: 0, creations: 0 };
  const shown = async (name: string): Promise<LogDescription> => {
    if (orders.id === undefined) throw refusal("unknown-log");
    const places = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
    return Promise.resolve({ name, id: orders.id, ...places });
  };
  nodes.calls = () => ({
    findLog: async ({ log: name }) => {
      orders.lookups += 1;
      return orders.error === undefined ? shown(name) : Promise.reject(orders.error);
    },
    putLog: async ({ log: name }) => {
      orders.creations += 1;
      orders.id ??= 100;
      return { log: await shown(name), isNew: true };
    },
    deleteLog: async () => {
      orders.id = undefined;
      return Promise.resolve(undefined);
    },
    read: async ({ log }) => {
      const end = refusal("offset-out-of-range", { fields: { endOffset: 0 } });
      return Promise.reject(log === orders.id ? end : refusal("unknown-log"));
    },
  });
  return { nodes, orders, client: nodes.client({ requestTimeoutMs: 500 }) };
}

test("a log is looked up once for local reads, and once more for the leader to confirm it", async () => {
  const { orders, client } = start(1);
  const lookups: number[] = [];
  for (const consistency of ["local", "local", "linearizable", "linearizable"] as const) {
    await client.log("orders").endOffset({ consistency });
    lookups.push(orders.lookups);
  }
  expect(lookups).toEqual([1, 1, 2, 2]);
});

test("createLog() replaces the object of a log only if the name now has another log", async () => {
  const { orders, client } = start(1);
  const first = client.log("orders");
  await client.createLog("orders");
  await first.endOffset();
  await client.createLog("orders", { retentionMs: 5 });
  expect(client.log("orders")).toBe(first);
  orders.id = 2;
  await client.createLog("orders");
  expect(client.log("orders")).not.toBe(first);
});

test("a call on a deleted log doesn't make the client forget the new log with its name", async () => {
  const { nodes, orders, client } = start(1);
  const first = client.log("orders");
  await first.endOffset();
  await client.deleteLog("orders");
  orders.id = 2;
  const second = client.log("orders");
  watch(second.produce("a"));
  await expect(first.endOffset()).rejects.toMatchObject({ code: "unknown-log" });
  expect(client.log("orders")).toBe(second);
  const flushed = watch(client.flush());
  await turns();
  expect([nodes.appends.requests.at(-1)?.log, flushed.end]).toEqual([2, "open"]);
  await nodes.appends.apply(0);
  expect(flushed.end).toBeUndefined();
});

test("the stream of a deleted log is closed, but only after its appends have ended", async () => {
  const { nodes, client } = start(1);
  const log = client.log("orders");
  const calls = [watch(log.produce("a")), watch(log.produce("b", { w: "all" }))];
  await turns();
  await client.deleteLog("orders");
  await turns();
  for (const { id } of nodes.appends.requests) await nodes.appends.apply(0, { id });
  expect(calls).toMatchObject([{ end: { offset: 0 } }, { end: { offset: 0 } }]);
  expect(nodes.appendStreams.map(({ isCancelled }) => isCancelled)).toEqual([true]);
  // Later calls learn from the nodes that the log is gone.
  for (const w of ["majority", "all"] as const) {
    const late = watch(log.produce("c", { w }));
    await turns();
    if (late.end === "open") await nodes.appends.refuse(refusal("unknown-log"));
    await nodes.clock.advance(200);
    expect(late.end).toMatchObject({ code: "unknown-log" });
  }
});

test("an append that may create its log doesn't bring back a log that was deleted", async () => {
  const { nodes, orders, client } = start(undefined);
  const call = watch(client.log("orders", { create: true }).produce("a"));
  await turns();
  await nodes.appends.end("broken");
  orders.id = undefined;
  await nodes.appends.refuse(refusal("unknown-log"));
  await nodes.clock.advance(200);
  expect(call.end).toMatchObject({
    code: "outcome-unknown",
    outcome: "unknown",
    cause: { code: "unknown-log" },
  });
  expect(orders.creations).toBe(1);
});

test("an append waits while its log can't be looked up, and doesn't create it meanwhile", async () => {
  const { nodes, orders, client } = start(1);
  orders.error = refusal("cannot-confirm");
  const log = client.log("orders", { create: true });
  const hurried = watch(log.produce("hurried", { timeoutMs: 2000 }));
  watch(log.produce("patient"));
  await nodes.clock.advance(3000);
  expect(hurried.end).toMatchObject({
    outcome: "not_applied",
    message: expect.stringContaining("It is cannot-confirm."),
  });
  orders.error = undefined;
  await nodes.clock.advance(2000);
  expect([nodes.appends.texts, orders.creations]).toEqual([[["patient"]], 0]);
});

test("an append goes on if the answer to the creation of its log is lost", async () => {
  const { nodes, orders, client } = start(undefined);
  const { calls } = nodes;
  nodes.calls = (address) => ({
    ...calls(address),
    putLog: async () => {
      if (orders.id === 5) return { log: { id: 5 } as LogDescription, isNew: false };
      orders.id = 5;
      return Promise.reject(refusal("outcome-unknown"));
    },
  });
  const call = watch(client.log("orders", { create: true }).produce("a"));
  await nodes.clock.advance(200);
  expect(call.end).toBe("open");
  expect(nodes.appends.requests).toMatchObject([{ log: 5, logName: "orders" }]);
  expect(nodes.appends.texts).toEqual([["a"]]);
});

test("a lookup that fails for another reason doesn't count as a deletion", async () => {
  const { orders, client } = start(1);
  const log = client.log("orders");
  await log.endOffset({ consistency: "local" });
  orders.error = refusal("unauthenticated");
  await expect(log.endOffset()).rejects.toMatchObject({ code: "unauthenticated" });
  expect(client.log("orders")).toBe(log);
});

test("every try of deleteLog names the log that had the name at first", async () => {
  const { nodes, orders, client } = start(1);
  const { calls } = nodes;
  const deleted: number[] = [];
  nodes.calls = (address) => ({
    ...calls(address),
    deleteLog: async ({ logId: id = -1 }) => {
      deleted.push(id);
      orders.id = 2;
      return Promise.reject(refusal(deleted.length === 1 ? "no-leader" : "unknown-log"));
    },
  });
  const call = watch(client.deleteLog("orders"));
  await nodes.clock.advance(1000);
  expect(deleted).toEqual([1, 1]);
  expect(call.end).toMatchObject({ code: "unknown-log", outcome: "not_applied" });
});

test("a deleteLog that couldn't look up its log is not applied", async () => {
  const { nodes, orders, client } = start(1);
  orders.error = refusal("cannot-confirm");
  const call = watch(client.deleteLog("orders", { timeoutMs: 500 }));
  await nodes.clock.advance(1000);
  expect(call.end).toMatchObject({ code: "cannot-confirm", outcome: "not_applied" });
});

test("an append whose log was deleted during a try has an unknown outcome", async () => {
  const { nodes, orders, client } = start(1);
  const call = watch(client.log("orders").produce("a"));
  await turns();
  orders.id = undefined;
  await nodes.appends.refuse(refusal("unknown-log", { outcome: "unknown" }));
  await nodes.clock.advance(200);
  expect(call.end).toMatchObject({
    code: "outcome-unknown",
    outcome: "unknown",
    cause: { code: "unknown-log" },
  });
});

test("all logs and producers of a client share one stream, which outlasts a refusal", async () => {
  const { nodes, client } = start(1);
  const logs = [client, ...["a", "b", "c"].map((name) => client.log(name))];
  for (const log of logs) {
    watch(log.produce("plain"));
    watch(log.produce("copied", { w: "all" }));
    watch(log.producer({ id: "till", sequence: 1 }).produce("named"));
  }
  await nodes.clock.advance(1);
  expect(nodes.appends.requests).toHaveLength(12);
  await nodes.appends.refuse(refusal("unknown-log"));
  await nodes.clock.advance(200);
  expect(nodes.appendStreams).toMatchObject([{ address: "a:1", isCancelled: false }]);
});

test("an append that runs out of time isn't told that a log is missing because it once was", async () => {
  const { nodes, orders } = start(undefined);
  const log = nodes.client({ deliveryTimeoutMs: 50 }).log("orders");
  await expect(log.produce("early")).rejects.toMatchObject({ code: "unknown-log" });
  orders.id = 1;
  nodes.acceptMs = 10_000;
  const call = watch(log.produce("late"));
  await nodes.clock.advance(200);
  expect(call.end).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test("the producers of many logs take turns to look them up, and a missing log fails alone", async () => {
  const nodes = new ManualNodes();
  const asked: (() => void)[] = [];
  nodes.calls = () => ({
    findLog: async ({ log: name }) => {
      await new Promise<void>((answer) => asked.push(answer));
      if (name === "7") throw refusal("unknown-log");
      const places = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
      return { name, id: Number(name) + 1, ...places };
    },
    read: async () => Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: 0 } })),
  });
  const client = nodes.client();
  const failed: number[] = [];
  for (let at = 0; at < 100; at += 1) {
    client
      .log(String(at))
      .produce("a")
      .catch(() => failed.push(at));
  }
  for (const count of [32, 32, 32, 4]) {
    await turns();
    expect(asked).toHaveLength(count);
    for (const answer of asked.splice(0)) answer();
  }
  await turns();
  expect(failed).toEqual([7]);
  expect(nodes.appendStreams.map(({ requests }) => requests.length)).toEqual([99]);
});

test("an append is sent although its lookup gets a late answer about an earlier log", async () => {
  const { nodes, orders, client } = start(2);
  const { calls } = nodes;
  let answerLate: ((log: LogDescription) => void) | undefined;
  nodes.calls = (address) => ({
    ...calls(address),
    ...(answerLate === undefined && {
      read: async () =>
        Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: 0 } })),
      findLog: async () => new Promise<LogDescription>((resolve) => (answerLate = resolve)),
    }),
  });
  const log = client.log("orders");
  watch(log.produce("a"));
  await turns();
  await log.endOffset({ consistency: "local" });
  expect(orders.lookups).toBe(1);
  answerLate?.({ id: 1 } as LogDescription);
  await nodes.clock.advance(200);
  expect(nodes.appends.requests.map((request) => request.log)).toEqual([2]);
});

/** Holds back the answer to the next call of a kind. Returns a function that delivers it. */
function delay(nodes: ManualNodes, name: "findLog" | "putLog" | "deleteLog"): () => void {
  const { calls } = nodes;
  let deliver = (): void => undefined;
  const delays = [new Promise<void>((resolve) => (deliver = resolve))];
  nodes.calls = (address) => ({
    ...calls(address),
    [name]: async (request: unknown) => {
      const call = calls(address)[name] as (request: unknown) => Promise<unknown>;
      return (await Promise.all([call(request), delays.pop()]))[0];
    },
  });
  return deliver;
}

test("a name keeps its object through a deletion, if that hadn't found its log", async () => {
  const { client } = start(1);
  const log = client.log("orders");
  await client.deleteLog("orders");
  expect(client.log("orders")).toBe(log);
});

test("appends that wait for a lookup during a deletion go to the next log, in order", async () => {
  const { nodes, orders, client } = start(1);
  const deliver = delay(nodes, "findLog");
  const log = client.log("orders");
  watch(log.produce("a"));
  await turns();
  await client.deleteLog("orders");
  orders.id = 2;
  watch(log.produce("b"));
  watch(client.log("orders").produce("c"));
  deliver();
  await turns();
  expect(nodes.appends.texts).toEqual([["a", "b", "c"]]);
  expect(nodes.appends.requests).toMatchObject([{ log: 2 }]);
});

test.each([
  ["deleteLog", "deleteLog"],
  ["createLog", "putLog"],
] as const)("a late answer to %s keeps the order in a later log", async (method, call) => {
  const { nodes, orders, client } = start(1);
  const deliver = delay(nodes, call);
  const change = client[method]("orders");
  await nodes.clock.advance(10);
  orders.id = 2;
  const log = client.log("orders");
  watch(log.produce("a"));
  await turns();
  deliver();
  await change;
  watch(log.produce("b"));
  watch(client.log("orders").produce("c"));
  await turns();
  expect(nodes.appends.texts).toEqual([["a"]]);
  await nodes.appends.apply(0);
  expect(nodes.appends.texts).toEqual([["a"], ["b", "c"]]);
});

test.each(["deleteLog", "createLog"] as const)(
  "%s in a new cluster replaces the object of a log with a higher id",
  async (method) => {
    const { nodes, orders, client } = start(5);
    const log = client.log("orders");
    await log.endOffset();
    await nodes.clock.advance(10);
    orders.id = 1;
    await client[method]("orders");
    expect(client.log("orders")).not.toBe(log);
  },
);
