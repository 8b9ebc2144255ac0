/**
 * SIGKILL under load. Every acknowledged record is still there afterwards, once, at its offset, on
 * every node. A killed node needs only its own command line to return.
 *
 * PROGLOG_KILL_ROUNDS sets the number of rounds (default 5). Every fifth round kills all three
 * nodes.
 */
import { performance } from "node:perf_hooks";

import { afterAll, beforeAll, expect, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { readAll } from "../../support/cluster/http-client.ts";
import { report } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { heldBy, Workload } from "../../support/cluster/workload.ts";

const rounds = Number(process.env["PROGLOG_KILL_ROUNDS"] ?? 5);
const testTimeoutMs = 60_000 + rounds * 20_000;

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
});

afterAll(async () => {
  await cluster?.close();
});

async function victims(round: number): Promise<NodeProcess[]> {
  if (round % 5 === 4) return cluster.nodes;
  const leader = await cluster.leader();
  if (round % 2 === 0) return [leader];
  return cluster.nodes.filter((node) => node !== leader).slice(0, 1);
}

test(
  `keeps every acknowledged record over ${rounds} rounds of SIGKILL under 8 writers`,
  async () => {
    // The writers never rest, so that each kill finds writes under way.
    const workload = new Workload(cluster, 0, 0);
    workload.start({ writers: 8, readers: 2 });
    try {
      for (let round = 0; round < rounds; round += 1) {
        await workload.untilMore(100);
        const killed = await victims(round);
        const start = performance.now();
        await Promise.all(killed.map(async (node) => node.kill9()));
        // Two of three nodes are enough, so they must go on before the killed node is back.
        if (killed.length === 1) await workload.untilMore(20);
        const servedMs = performance.now() - start;
        for (const node of killed) node.restart();
        await cluster.untilVoters(3);
        await workload.untilMore(20);
        const names = killed.map((node) => node.name).join(" ");
        const gap = killed.length === 1 ? `, others went on after ${Math.round(servedMs)} ms` : "";
        const wholeMs = Math.round(performance.now() - start);
        report(`round ${round + 1}: killed ${names}${gap}, whole again after ${wholeMs} ms`);
      }
    } finally {
      await workload.end();
    }
    report(workload.summary());
    await workload.check();
  },
  testTimeoutMs,
);

test("returns the same data after all nodes are killed at once and restarted", async () => {
  const before = await heldBy(cluster.node(0));
  expect(before.length).toBeGreaterThan(0);
  await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
  const start = performance.now();
  for (const node of cluster.nodes) node.restart();
  await cluster.untilVoters(3);
  report(`all three are back with a leader after ${Math.round(performance.now() - start)} ms`);
  await cluster.untilLevel();
  for (const node of cluster.nodes) {
    const after = await readAll(node.httpUrl);
    expect(after.map(({ offset, message }) => ({ offset, value: message }))).toEqual(before);
  }
});
