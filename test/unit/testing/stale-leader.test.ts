/**
 * What a leader says without an entry is true, even if it has been replaced without knowing it, or
 * has proposed changes that aren't applied yet.
 */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import type { NodeCore } from "../../../src/agent/node-core.ts";
import { present } from "../../../src/common/assert.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { Cursors } from "../../../src/service/cursors/cursors.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestNode } from "../../../src/testing/index.ts";
import { manualClock } from "../storage/simulated.ts";

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

function coreOf(node: TestNode | undefined): NodeCore {
  if (node?.life === undefined) throw new Error("the node runs");
  return node.life.core;
}

/** Lets virtual time pass until a call of a service has ended. @returns Its answer or error. */
async function answerOf(cluster: TestCluster, call: Promise<unknown>): Promise<unknown> {
  let answer: { value: unknown } | undefined;
  void call.then(
    (value) => (answer = { value }),
    (value: unknown) => (answer = { value }),
  );
  await cluster.until(() => answer !== undefined);
  return answer?.value;
}

const records = encodeRecords([{ value: Buffer.from("paid"), key: "order" }]);
const mails = { log: "shop", name: "mails" } as const;

describe("a leader that was paused and replaced", () => {
  test.each<readonly [string, (old: NodeCore) => Promise<unknown>]>([
    [
      "refuse an append because of a key",
      async ({ logs }) =>
        logs.records(1).produce({ records, ifUnchanged: [{ key: "order", lastOffset: 7 }] }),
    ],
    [
      "renew a claim",
      async ({ cursors }) => cursors.change({ ...mails, type: "claim", holder: "a", epoch: 1 }),
    ],
    [
      "refuse a claim",
      async ({ cursors }) => cursors.change({ ...mails, type: "claim", holder: "b" }),
    ],
    [
      "say that a log has the wanted settings",
      async ({ logs }) => logs.put("shop", { keys: true }),
    ],
    ["refuse a write concern", async ({ log }) => log.produce({ records, writeConcern: 4 })],
  ])("doesn't %s", async (_, call) => {
    const cluster = await start();
    const old = cluster.leader();
    const shop = cluster.client().log("shop");
    await cluster.client().createLog("shop", { keys: true });
    await shop.produce("placed", { key: "order", ifUnchanged: { order: null } });
    await shop.setCursor("mails", 0);
    await answerOf(cluster, coreOf(old).cursors.change({ ...mails, type: "claim", holder: "a" }));
    old?.pause();
    cluster.partition(old === undefined ? [] : [old]);
    await cluster.until(() => ![old, undefined].includes(cluster.leader()));
    old?.resume();
    expect(coreOf(old).replica.isLeader).toBe(true);
    const answer = await answerOf(cluster, call(coreOf(old)));
    expect(answer).toMatchObject({ retryable: true, outcome: "not_applied" });
  });
});

describe("a repeat gets the offset of its first try", () => {
  const first = {
    records,
    producer: { id: "p/till", sequence: 1 },
    ifUnchanged: [{ key: "order", lastOffset: null }],
    cursor: { ...mails, from: 0, to: 0 },
  };

  test.each<readonly [string, (cluster: TestCluster) => Promise<unknown>]>([
    ["the index by key is turned off", async (c) => c.client().createLog("shop", { keys: false })],
    ["its cursor is deleted", async (c) => c.client().log("shop").deleteCursor("mails")],
    ["its log is deleted", async (c) => c.client().deleteLog("shop")],
    [
      "the leader's disk is full",
      async (cluster) => {
        cluster.leader()?.fillDisk();
        await cluster.until(() => coreOf(cluster.leader()).replica.disk.isLow);
      },
    ],
    [
      "very many appends wait for their commit",
      async (cluster) => {
        const { log } = coreOf(cluster.leader());
        for (const node of cluster.followers()) node.slowDisk({ ms: 200 });
        for (let nth = 0; nth < 8192; nth += 1) log.produce({ records }).catch(() => undefined);
        return Promise.resolve();
      },
    ],
  ])("even if %s", async (_, change) => {
    const cluster = await start();
    await cluster.client().createLog("shop", { keys: true });
    await cluster.client().log("shop").setCursor("mails", 0);
    const shop = coreOf(cluster.leader()).logs.records(1);
    expect(await answerOf(cluster, shop.produce(first))).toMatchObject({ offset: 0 });
    await change(cluster);
    const again = await answerOf(cluster, shop.produce(first));
    expect(again).toMatchObject({ offset: 0, isDuplicate: true });
  });
});

test("of two calls that create a log at once, one says that it's new", async () => {
  const cluster = await start();
  const { logs } = coreOf(cluster.leader());
  const both = Promise.all([logs.put("shop", {}), logs.put("shop", {})]);
  expect(await answerOf(cluster, both)).toMatchObject([{ isNew: true }, { isNew: false }]);
});

test("logs that are created at once don't exceed the limit", async () => {
  const cluster = await start();
  const { logs, replica } = coreOf(cluster.leader());
  const calls = Array.from({ length: 1010 }, async (_, nth) => logs.put(`log-${String(nth)}`, {}));
  const results = (await answerOf(cluster, Promise.allSettled(calls))) as object[];
  expect(replica.state.logTable.size).toBe(1000);
  expect(results.slice(999, 1001)).toMatchObject([
    { status: "fulfilled" },
    { reason: { code: "too-many-logs" } },
  ]);
});

describe("a creation that is in the log keeps the last place", () => {
  async function nearlyFull() {
    const cluster = await TestCluster.start({ nodes: 1 });
    onTestFinished(async () => cluster.close());
    const node = present(cluster.leader(), "the node leads");
    const { logs, replica } = coreOf(node);
    await answerOf(cluster, logs.put("shop", {}));
    const cursors = new Cursors({ replica, logs, clock: manualClock(), cursorsMax: 1 });
    const put = async (name: string) =>
      cursors.change({ type: "put", log: "shop", name, offset: 0 });
    const terms = { canMoveAny: true, allow: () => undefined };
    const commit = async (group: string) =>
      cursors.groups.commit(group, [{ log: "shop", offset: 0, note: "" }], terms);
    const addLogs = async (name: string) => logs.create(name, {}, { partitions: 500 });
    node.slowDisk({ ms: 12_000 });
    return { cluster, node, replica, put, commit, addLogs };
  }

  test("if its repeat is refused", async () => {
    const { cluster, replica, put } = await nearlyFull();
    put("a").catch(() => undefined);
    await cluster.advance(100);
    vi.spyOn(replica, "change").mockRejectedValueOnce(new ProglogError("overloaded", "Busy."));
    expect(await answerOf(cluster, put("a"))).toMatchObject({ message: "Busy." });
    expect(await answerOf(cluster, put("b"))).toMatchObject({ code: "overloaded" });
  });

  test.each([
    ["put", "put"],
    ["commit", "put"],
    ["addLogs", "addLogs"],
  ] as const)("after %s has timed out", async (first, second) => {
    const { cluster, node, ...calls } = await nearlyFull();
    expect(await answerOf(cluster, calls[first]("a"))).toMatchObject({ outcome: "unknown" });
    const refused = { code: "overloaded", retryable: true };
    expect(await answerOf(cluster, calls[second]("b"))).toMatchObject(refused);
    node.healDisk();
    await cluster.advance(30_000);
    expect(await answerOf(cluster, calls[second]("b"))).toMatchObject({ retryable: false });
  });
});

test("a setting of the default log is stored even if the node's option has that value", async () => {
  const cluster = await start();
  await cluster.client().createLog("default", { retentionMs: 0 });
  expect(coreOf(cluster.leader()).replica.state.logTable.defaultRetention).toEqual({
    retentionMs: 0,
  });
});

test("a majority can create the first log and the first cursor after a restart", async () => {
  const cluster = await start();
  for (const node of cluster.nodes) node.crash();
  for (const node of cluster.nodes.slice(1)) await node.restart();
  const client = cluster.client();
  await client.setCursor("mails", 0);
  expect(await client.createLog("shop")).toMatchObject({ id: 1 });
});

test("a number of another cluster's log doesn't reach a log with another name", async () => {
  const cluster = await start();
  await cluster.client().createLog("audit");
  for (const node of cluster.nodes) {
    const payments = coreOf(node).logs.records(1, "payments");
    const unknown = { code: "unknown-log" };
    expect(await answerOf(cluster, payments.read(0))).toMatchObject(unknown);
    const relayed = payments.produce({ records }, { relay: true });
    expect(await answerOf(cluster, relayed)).toMatchObject(unknown);
  }
  expect(await cluster.client().log("audit").endOffset()).toBe(0);
});
