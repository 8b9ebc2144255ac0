/**
 * Five nodes on separate hosts, whose network breaks while writers and readers run. The side with a
 * majority goes on, and the other acknowledges nothing. At the end, all nodes have every
 * acknowledged record, in one order.
 */
import { randomBytes } from "node:crypto";
import { performance } from "node:perf_hooks";

import { afterAll, expect } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { heldBy, Workload } from "../../support/cluster/workload.ts";
import { PeerNetwork } from "./peer-network.ts";
import { hostTest } from "./requirements.ts";

const hostCount = 5;
const everyone = [0, 1, 2, 3, 4];

interface Lab {
  readonly network: PeerNetwork;
  readonly cluster: TestCluster;
}

let lab: Lab | undefined;
showLogsOnFailure(() => lab?.cluster);

afterAll(async () => {
  await lab?.cluster.close();
  await lab?.network.close();
});

/**
 * The network and nodes that all tests in this file share. The first test that isn't skipped
 * creates them.
 */
async function theLab(): Promise<Lab> {
  if (lab !== undefined) return lab;
  const network = await PeerNetwork.open(hostCount);
  const cluster = new TestCluster();
  lab = { network, cluster };
  for (const at of everyone) {
    const node = await cluster.prepare([], network.place(at));
    await network.relay(at, node.httpAddr);
    node.start();
  }
  await cluster.untilVoters(hostCount);
  return lab;
}

interface Scene extends Lab {
  readonly workload: Workload;
  /** The host of the node that led when the scene began, and the other hosts. */
  readonly leaderAt: number;
  readonly othersAt: readonly number[];
  readonly leader: NodeProcess;
}

/**
 * Runs a fault under writers and readers, heals the network, and checks the logs against the
 * history.
 */
async function underLoad(fault: (scene: Scene) => Promise<void>): Promise<void> {
  const { network, cluster } = await theLab();
  const before = (await heldBy(cluster.node(0))).map(({ value }) => value);
  const { term } = await cluster.untilVoters(hostCount);
  const leader = await cluster.leader();
  const leaderAt = cluster.nodes.indexOf(leader);
  const othersAt = everyone.filter((at) => at !== leaderAt);
  const workload = new Workload(cluster);
  workload.start({ writers: 6, readers: 2 });
  try {
    await workload.untilMore(30);
    await fault({ network, cluster, workload, leader, leaderAt, othersAt });
    await network.heal();
    const start = performance.now();
    await cluster.untilVoters(hostCount);
    report(`all five agree ${Math.round(performance.now() - start)} ms after healing`);
    await workload.untilMore(30);
  } finally {
    await network.heal();
    await workload.end();
  }
  const after = await cluster.untilVoters(hostCount);
  report(`${workload.summary()}; term ${term} -> ${after.term}`);
  await workload.check(before);
}

/**
 * Waits until the nodes on these hosts agree on one of them as leader, and reports how long that
 * took.
 */
async function untilLedBy({ cluster }: Lab, hosts: readonly number[]): Promise<NodeProcess> {
  const start = performance.now();
  const nodes = hosts.map((at) => cluster.node(at));
  const leader = await until("a leader on the side with a majority", async () => {
    const all = await Promise.all(nodes.map(async (node) => node.status(1_000)));
    const names = new Set(all.map((status) => status.leader?.name));
    const [name] = names;
    return names.size === 1 ? nodes.find((node) => node.name === name) : undefined;
  });
  report(`${leader.name} leads the majority after ${Math.round(performance.now() - start)} ms`);
  return leader;
}

/** Waits until a node that is cut off from the majority says so. */
async function untilReadOnly(node: NodeProcess): Promise<void> {
  await until(`${node.name} to know that it has no quorum`, async () => {
    const { quorum, leader } = await node.status(1_000);
    return !quorum && leader === null ? true : undefined;
  });
}

hostTest("the others go on without a leader that is cut off from all", ["network"], async () => {
  await underLoad(async (scene) => {
    const { network, workload, leader, leaderAt, othersAt } = scene;
    await network.cut([leaderAt], othersAt);
    await untilLedBy(scene, othersAt);
    await untilReadOnly(leader);
    await workload.untilMore(50);
    expect(await network.droppedCount()).toBeGreaterThan(0);
  });
});

hostTest("three of five go on when the leader and one more are cut off", ["network"], async () => {
  await underLoad(async (scene) => {
    const { network, workload, leader, leaderAt, othersAt } = scene;
    const [companion = 0, ...majority] = othersAt;
    await network.cut([leaderAt, companion], majority);
    await untilLedBy(scene, majority);
    await untilReadOnly(leader);
    await workload.untilMore(50);
    expect(await network.droppedCount()).toBeGreaterThan(0);
  });
});

hostTest("a leader that can't hear the others gives way", ["network"], async () => {
  await underLoad(async (scene) => {
    const { network, workload, leader, leaderAt, othersAt } = scene;
    await network.cutOneWay(othersAt, [leaderAt]);
    const next = await untilLedBy(scene, othersAt);
    expect(next.name).not.toBe(leader.name);
    await workload.untilMore(50);
  });
});

hostTest("a leader that the others can't hear gives way", ["network"], async () => {
  await underLoad(async (scene) => {
    const { network, workload, leader, leaderAt, othersAt } = scene;
    await network.cutOneWay([leaderAt], othersAt);
    const next = await untilLedBy(scene, othersAt);
    expect(next.name).not.toBe(leader.name);
    await workload.untilMore(50);
  });
});

hostTest("a follower cut off from its leader causes no election", ["network"], async () => {
  await underLoad(async ({ network, cluster, workload, leader, leaderAt, othersAt }) => {
    const { term } = await leader.status();
    const [follower = 0] = othersAt;
    await network.cut([follower], [leaderAt]);
    // This many writes take several election timeouts.
    await workload.untilMore(600, 60_000);
    expect(await network.droppedCount()).toBeGreaterThan(0);
    const after = await cluster.node(othersAt[1] ?? 0).status();
    expect(after.leader?.name).toBe(leader.name);
    expect(after.term).toBe(term);
  });
});

hostTest("writes go on when a pulled cable leaves half-open connections", ["network"], async () => {
  await underLoad(async (scene) => {
    const { network, workload, leader, leaderAt, othersAt } = scene;
    await network.link(leaderAt, "down");
    try {
      await untilLedBy(scene, othersAt);
      await untilReadOnly(leader);
      await workload.untilMore(50);
    } finally {
      await network.link(leaderAt, "up");
    }
  });
});

hostTest("writes go on while a fifth of all packets is lost", ["network"], async () => {
  await underLoad(async ({ network, workload }) => {
    await network.lose(20);
    const start = performance.now();
    await workload.untilMore(150, 60_000);
    const lost = await network.droppedCount();
    report(`150 writes in ${Math.round(performance.now() - start)} ms, ${lost} packets lost`);
    expect(lost).toBeGreaterThan(0);
  });
});

hostTest("writes go on through slow, congested links", ["network"], async () => {
  await underLoad(async ({ network, workload, othersAt }) => {
    const slowed = othersAt.slice(0, 3);
    // Three of the four followers are slow, so a quorum needs at least one of them.
    for (const at of slowed) await network.slow(at, 128);
    try {
      // On a busy machine, the small records don't fill the links. This one is larger than what a
      // link lets through at once, so its packets must wait on any machine.
      await until("a large record to be acknowledged", async () => {
        const value = randomBytes(9000).toString("base64");
        return (await workload.writeOnce("large", value)) ? true : undefined;
      });
      const start = performance.now();
      await workload.untilMore(100, 60_000);
      const delayed = await network.delayedCount();
      expect(delayed).toBeGreaterThan(0);
      report(`100 writes in ${Math.round(performance.now() - start)} ms, ${delayed} packets late`);
    } finally {
      for (const at of slowed) await network.slow(at, undefined);
    }
  });
});
