/** A healthy cluster skips a long time with few events, and a program sees no difference. */
import { expect, onTestFinished, test, vi } from "vitest";

import { EventQueue } from "../../../src/testing/event-queue.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClient } from "../../../src/testing/index.ts";

const hourMs = 3_600_000;

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ seed: 3 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

/** Follows the log as the only reader of a cursor. @returns What it reads, and its errors. */
function claim(client: TestClient): unknown[] {
  const seen: unknown[] = [];
  const read = async (): Promise<void> => {
    const records = client.consume({ follow: true, cursor: "c", exclusive: true });
    for await (const record of records) seen.push(record.text());
  };
  read().catch((error: unknown) => seen.push(error));
  return seen;
}

test("ten idle minutes take few events, and change neither the leader nor a claim", async () => {
  const cluster = await start();
  const client = cluster.client();
  const first = await client.produce("before");
  const active = claim(client);
  await cluster.until(() => active.length === 1);
  const standby = claim(cluster.client());
  const { term } = await client.cluster.status();
  await cluster.advance(30_000);
  const events = vi.spyOn(EventQueue.prototype, "push");
  await cluster.advance(600_000);
  // At full speed, there are 250 000.
  expect(events.mock.calls.length).toBeLessThan(20_000);
  events.mockRestore();
  const status = await client.cluster.status();
  expect(status.term).toBe(term);
  expect(status.members.map(({ alive }) => alive)).toEqual([true, true, true]);
  const second = await client.produce("after");
  expect(second.timestampMs - first.timestampMs).toBeGreaterThanOrEqual(600_000);
  await cluster.until(() => active.length === 2, { timeoutMs: 100 });
  expect({ active, standby }).toEqual({
    active: ["before", "after"],
    standby: [],
  });
});

test("calls to a resting cluster are as quick as ever, at every node", async () => {
  const cluster = await start();
  for (const { rpcAddr } of cluster.nodes) {
    const client = cluster.client({ servers: [rpcAddr] });
    await cluster.advance(100_000);
    const startMs = cluster.nowMs;
    const { offset } = await client.produce("a");
    await client.read(offset);
    await client.createLog(`log${String(offset)}`, { keys: true });
    await client.setCursor("c", offset);
    await cluster.settle();
    expect(cluster.nowMs - startMs).toBeLessThan(200);
  }
});

test.each<[string, (cluster: TestCluster) => void]>([
  ["crashes", (cluster) => cluster.leader()?.crash()],
  ["is paused", (cluster) => cluster.leader()?.pause()],
  ["is cut off", (cluster) => cluster.partition(cluster.followers())],
])("if the leader of a resting cluster %s, another one leads as soon as ever", async (_, fault) => {
  const cluster = await start();
  await cluster.advance(100_000);
  const former = cluster.leader();
  fault(cluster);
  await cluster.until(() => (cluster.leader() ?? former) !== former, { timeoutMs: 3000 });
  const client = cluster.client({ servers: [cluster.leader()?.rpcAddr ?? ""] });
  await cluster.advance(30_000);
  const { members } = await client.cluster.status();
  expect(members.find(({ name }) => name === former?.name)?.alive).toBe(false);
});

test("a record expires on time while the cluster rests", async () => {
  const cluster = await start();
  const client = cluster.client();
  // So the retention is set at rest.
  await cluster.advance(60_000);
  await client.createLog("short", { retentionMs: 600_000 });
  await client.log("short").produce("a");
  const startOffset = async (): Promise<number | undefined> =>
    (await client.logs({ prefix: "short" }))[0]?.startOffset;
  await cluster.advance(590_000);
  expect(await startOffset()).toBe(0);
  await cluster.advance(120_000);
  expect(await startOffset()).toBe(1);
});

test("until notices a condition after a long wait within a second", async () => {
  const cluster = await start();
  const dueMs = cluster.nowMs + hourMs;
  await cluster.until(() => cluster.nowMs >= dueMs, { timeoutMs: 2 * hourMs });
  expect(cluster.nowMs - dueMs).toBeLessThanOrEqual(1000);
});
