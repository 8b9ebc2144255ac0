/** A cluster on disks that pause, hang, or need long for each sync. */
import { expect, test } from "vitest";

import type { TestCluster } from "../../../src/testing/index.ts";
import { diskOf, tunedCluster } from "../../support/tuned-cluster.ts";
import { coreOf } from "../service/cleaning/world.ts";

const shortLog = () => ({
  raftLogKeepBytes: 0,
  raftLogFileBytes: 8192,
  checkpointBytes: 4096,
  segmentBytes: 1 << 20,
});

function logsOf(cluster: TestCluster, count: number) {
  const client = cluster.client();
  const logs = Array.from({ length: count }, (_, at) => client.log(`l${at}`, { create: true }));
  const fill = async (bytes: number) =>
    Promise.all(logs.map(async (log) => log.produce(Buffer.alloc(bytes))));
  return { client, logs, fill };
}

test.each([1, 2, 3, 5])("%d nodes keep their leader while all disks pause", async (nodes) => {
  const cluster = await tunedCluster(nodes);
  const client = cluster.client();
  await client.produce("before");
  const endMs = cluster.nowMs + 9000;
  for (const node of cluster.nodes)
    diskOf(node).pausedMs = () => Math.max(0, endMs - cluster.nowMs);
  const appended = client.produce("during");
  await cluster.advance(4000);
  expect(await client.endOffset()).toBe(1);
  expect(await appended).toMatchObject({ offset: 1 });
  await cluster.advance(3000);
  expect(cluster.leader()?.status().term).toBe(2);
});

test("a leader whose disk alone hangs is replaced within 3 s", async () => {
  const cluster = await tunedCluster(3);
  cluster.node("n1").slowDisk({ ms: 4000 });
  await cluster.client().produce("a");
  await cluster.advance(2900);
  expect(cluster.leader()?.name).toMatch(/n[23]/);
  cluster.node("n1").healDisk();
});

test("a leader whose disk is throttled advises a transfer", async () => {
  const cluster = await tunedCluster(3);
  const client = cluster.client();
  cluster.node("n1").slowDisk({ ms: 200 });
  for (let count = 0; count < 100; count += 1) {
    await Promise.all([client.produce("a"), cluster.advance(100)]);
  }
  const { findings } = await client.cluster.explain();
  expect(findings).toMatchObject([{ code: "disk-slow", member: { name: "n1" } }]);
  expect(findings[0]?.action).toContain("transfer-leader");
});

test("a snapshot writes at most twice what a member has missed", async () => {
  const cluster = await tunedCluster(3, shortLog);
  const { client, fill } = logsOf(cluster, 5);
  const node = cluster.node("n3");
  for (let count = 0; count < 20; count += 1) await fill(2000);
  await cluster.advance(1000);
  cluster.partition([node]);
  await Promise.all([coreOf(node).replica.checkpoint(true), cluster.advance(4000)]);
  for (let count = 0; count < 4; count += 1) await fill(2000);
  await Promise.all([coreOf(cluster.node("n1")).replica.checkpoint(true), cluster.advance(1000)]);
  const missedBytes =
    coreOf(cluster.node("n1")).replica.logs.bytes - coreOf(node).replica.logs.bytes;
  let written = 0;
  diskOf(node).onCall = ({ operation, path, bytes = 0 }) => {
    if (operation === "write" && /^(?:incoming|logs)/.test(path)) written += bytes;
    return "ok";
  };
  cluster.heal();
  await cluster.until(() => coreOf(node).replica.snapshotCount === 1);
  expect(written).toBe(2 * missedBytes);
  await client.produce("last", { w: "all" });
});

test("one snapshot is enough, although the leader takes checkpoints during it", async () => {
  const cluster = await tunedCluster(3, shortLog);
  const { client, fill } = logsOf(cluster, 20);
  const node = cluster.node("n3");
  const work = async (rounds: number): Promise<void> => {
    for (let round = 0; round < rounds; round += 1) {
      await fill(500);
      await Promise.all([
        coreOf(cluster.node("n1")).replica.checkpoint(true),
        cluster.advance(500),
      ]);
    }
  };
  cluster.partition([node]);
  await work(4);
  node.slowDisk({ ms: 30 });
  cluster.heal();
  await work(16);
  await client.produce("last", { w: "all" });
  expect(coreOf(node).replica.snapshotCount).toBe(1);
});

test("a stop doesn't wait for a sync of every log, and loses nothing", async () => {
  const cluster = await tunedCluster(1);
  const { logs, fill } = logsOf(cluster, 60);
  const node = cluster.node("n1");
  await fill(10);
  node.slowDisk({ ms: 100 });
  const startMs = cluster.nowMs;
  await node.stop();
  expect(cluster.nowMs - startMs).toBeLessThan(5000);
  node.healDisk();
  await node.restart();
  for (const log of logs) expect((await log.read(0)).value).toHaveLength(10);
});

test("a stop doesn't wait until a snapshot has moved the files of every log", async () => {
  const cluster = await tunedCluster(3, shortLog);
  const { client, fill } = logsOf(cluster, 30);
  const node = cluster.node("n3");
  cluster.partition([node]);
  await cluster.advance(3000);
  for (let count = 0; count < 4; count += 1) await fill(500);
  await Promise.all([coreOf(cluster.node("n1")).replica.checkpoint(true), cluster.advance(2000)]);
  let isInstalling = false;
  diskOf(node).onCall = ({ operation, path }) => {
    isInstalling ||= operation === "rename" && path.startsWith("incoming");
    return isInstalling && operation === "syncDirectory" ? { delayMs: 400 } : "ok";
  };
  cluster.heal();
  await cluster.until(() => isInstalling);
  const startMs = cluster.nowMs;
  await node.stop();
  expect(cluster.nowMs - startMs).toBeLessThan(5000);
  node.healDisk();
  await node.restart();
  await client.log("l29").produce("last", { w: "all" });
});
