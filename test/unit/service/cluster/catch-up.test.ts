/** What nodes say about their logs while they apply their Raft logs after a crash. */
import { expect, onTestFinished, test } from "vitest";

import { boundedReadingOf } from "../../../../src/agent/node-metrics.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { anybody } from "../calls.ts";

const count = 100;

/** A cluster whose nodes have all crashed, with a log and a cursor that no checkpoint has. */
async function crashed(nodes: number): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.createLog("t");
  await client.log("t").setCursor("c", 0);
  for (const node of cluster.nodes) {
    await node.stop();
    await node.restart();
  }
  for (let at = 0; at < count; at += 1) await client.log("t").produce("x".repeat(1000));
  await client.log("t").setCursor("c", count);
  await cluster.settle();
  await client.close();
  for (const node of cluster.nodes) node.crash();
  return cluster;
}

test.each([1, 3])("none of %i restarted nodes is ready or answers too early", async (nodes) => {
  const cluster = await crashed(nodes);
  const offsets: number[] = [];
  const asked = new Set<unknown>();
  const scrapes: Promise<string>[] = [];
  for (const node of cluster.nodes) node.launch();
  await cluster.until(() => {
    for (const node of cluster.nodes) {
      if (node.life === undefined) continue;
      const { core, process: clock } = node.life;
      if (!asked.has(node)) {
        asked.add(node);
        node.slowDisk({ ms: 50 });
        const found = core.call("findLog", { log: "t" }, anybody);
        void found.then(({ endOffset }) => offsets.push(endOffset));
        const listed = core.call("listLogs", { prefix: "t" }, anybody);
        void listed.then(({ logs }) => offsets.push(logs[0]?.endOffset ?? -1));
        const cursors = core.call("listCursors", { log: "t" }, anybody);
        void cursors.then(([cursor]) => offsets.push(cursor?.offset ?? -1));
      }
      if (core.logs.records(core.logs.idOf("t") ?? 0).bounds().endOffset === count) continue;
      expect(core.cluster.readiness().ready).toBe(false);
      expect(core.catchUp.lagMs).toBe(Infinity);
      if (core.replica.isLeader) scrapes.push(boundedReadingOf(core, clock, 100));
    }
    return offsets.length === 3 * nodes;
  });
  expect(offsets).toEqual(Array(3 * nodes).fill(count));
  expect(scrapes).not.toHaveLength(0);
  for (const text of await Promise.all(scrapes)) expect(text).not.toContain('log="t"');
});

test("a restarted node without a leader lists nothing, but its records can be found", async () => {
  const cluster = await crashed(3);
  const node = cluster.node("n1");
  node.launch();
  await cluster.advance(60_000);
  const { call } = node.life?.core ?? expect.unreachable();
  const refusal = { code: "cannot-confirm" };
  await expect(call("listLogs", {}, anybody)).rejects.toMatchObject(refusal);
  await expect(call("listCursors", { log: "t" }, anybody)).rejects.toMatchObject(refusal);
  await expect(call("listAllCursors", {}, anybody)).rejects.toMatchObject(refusal);
  expect(await call("findLog", { log: "t" }, anybody)).toMatchObject({ name: "t" });
});

test("a follower that has missed a deletion never gives a new client the former log", async () => {
  await TestCluster.run({ nodes: 3, seed: 1 }, async (cluster) => {
    const leader = cluster.leader() ?? expect.unreachable();
    const follower = cluster.followers()[0] ?? expect.unreachable();
    const admin = cluster.client({ servers: [leader.rpcAddr], discovery: false });
    await admin.createLog("t");
    await cluster.settle();
    cluster.cut(leader, follower);
    await admin.deleteLog("t");
    await admin.createLog("t");
    cluster.heal();
    const client = cluster.client({ servers: [follower.rpcAddr], discovery: false });
    const { call } = follower.life?.core ?? expect.unreachable();
    const stale = await call("findLog", { log: "t" }, anybody);
    const confirming = call("findLog", { log: "t", confirm: true }, anybody);
    expect(await client.log("t").produce("x")).toMatchObject({ offset: 0 });
    expect(await confirming).toMatchObject({ id: stale.id + 1 });
  });
});
