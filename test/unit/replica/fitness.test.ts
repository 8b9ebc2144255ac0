/** Whole nodes that are unfit to lead, alone or all together (rule R-E9). */
import { expect, test } from "vitest";

import { readingOf } from "../../../src/agent/node-metrics.ts";
import { Metrics } from "../../../src/observability/metrics.ts";
import { ReadLatency } from "../../../src/storage/disk/read-latency.ts";
import type { TestCluster, TestNode } from "../../../src/testing/index.ts";
import { diskOf, simulatedOf, tunedCluster } from "../../support/tuned-cluster.ts";
import { coreOf } from "../service/cleaning/world.ts";

function delayReads(node: TestNode, delayMs: number): void {
  diskOf(node).onCall = ({ operation }) => (operation === "read" ? { delayMs } : "ok");
}

/** Keeps a read of this node's disk under way. */
async function keepReading(node: TestNode): Promise<void> {
  const file = await diskOf(node).open("identity.json");
  for (const { life } = simulatedOf(node); simulatedOf(node).life === life;) await file.read(0, 1);
}

const termOf = (cluster: TestCluster) => cluster.leader()?.status().term;

test("a leader whose reads hang is replaced, and its status says why", async () => {
  const cluster = await tunedCluster(3);
  const client = cluster.client();
  const leader = cluster.node("n1");
  delayReads(leader, 20_000);
  void keepReading(leader);
  await cluster.advance(4000);
  expect(cluster.leader()?.name).toMatch(/n[23]/);
  const { members } = await client.cluster.status();
  expect(members.map(({ fitness }) => fitness)).toEqual(["reads-stuck", "fit", "fit"]);
  const { findings } = await client.cluster.explain();
  expect(findings.filter(({ code }) => code === "member-unfit")).toMatchObject([
    { detail: "n1 isn't fit to lead, because its reads are waiting for the disk." },
  ]);
  const { body } = await new Metrics(() => readingOf(coreOf(leader), undefined, undefined)).text();
  expect(body).toContain('proglog_raft_is_unfit{reason="reads-stuck"} 1');
  expect(body).toContain('proglog_raft_is_unfit{reason="disk-full"} 0');
  leader.crash();
});

test.each([1400, 3000])("the leader stays if every disk takes %i ms for a read", async (ms) => {
  const cluster = await tunedCluster(3);
  const term = termOf(cluster);
  for (const node of cluster.nodes) delayReads(node, ms);
  void keepReading(cluster.node("n1"));
  await cluster.advance(20_000);
  expect(termOf(cluster)).toBe(term);
  expect(coreOf(cluster.node("n1")).replica.status().fitness).toBe("reads-stuck");
  for (const node of cluster.nodes) node.crash();
});

test("the leader stays if all disks fill, although it notices that long before the others", async () => {
  const cluster = await tunedCluster(3, () => ({ electionTimeoutMs: 150, heartbeatMs: 20 }));
  for (let round = 0; round < 4; round += 1) {
    const term = termOf(cluster);
    for (const node of cluster.nodes) node.fillDisk();
    await cluster.advance(3000);
    expect(termOf(cluster)).toBe(term);
    cluster.leader()?.healDisk();
    await cluster.advance(1270);
    for (const node of cluster.nodes) node.healDisk();
    await cluster.advance(2000);
  }
});

test("a full leader stays and answers reads if one of three nodes is down", async () => {
  const cluster = await tunedCluster(3);
  const client = cluster.client();
  await client.produce("a");
  const term = termOf(cluster);
  cluster.node("n3").crash();
  cluster.node("n1").fillDisk();
  await cluster.advance(8000);
  expect([await client.endOffset(), termOf(cluster)]).toEqual([1, term]);
});

test("read latency is the age of the oldest pending read, or of a slower one that just ended", () => {
  const ages = new ReadLatency();
  const [first, twin] = [ages.start(), ages.start()];
  expect([ages.tick(), ages.tick()]).toEqual([1, 2]);
  ages.end(twin);
  const second = ages.start();
  expect(ages.tick()).toBe(3);
  ages.end(first);
  expect(ages.tick()).toBe(3);
  ages.end(second);
  expect(ages.tick()).toBe(0);
  ages.start();
  expect(ages.tick()).toBe(1);
});
