/**
 * Members that are removed, replaced or demoted, or that leave, on simulated nodes under load.
 * test/e2e/membership has a case of each kind on real processes.
 */
import { describe, expect, test } from "vitest";

import type { TestCluster, TestNode } from "../../../src/testing/index.ts";
import { simulatedOf, tunedCluster } from "../../support/tuned-cluster.ts";

const idOf = (node: TestNode): string => simulatedOf(node).id;

/** Runs the steps while three clients write. Each is followed by 30 more acknowledged records. */
async function underLoad(cluster: TestCluster, ...steps: (() => unknown)[]): Promise<void> {
  const acknowledged: string[] = [];
  let isOver = false;
  const write = async (writer: string): Promise<void> => {
    const client = cluster.client();
    for (let count = 0; !isOver; count += 1) {
      const value = `${writer}${count}`;
      const { offset } = await client.produce(value);
      expect(acknowledged[offset], "an earlier record at this offset").toBeUndefined();
      acknowledged[offset] = value;
      await cluster.clock.sleep(100);
    }
  };
  const run = async (): Promise<void> => {
    for (const step of [() => undefined, ...steps]) {
      await step();
      const goal = acknowledged.length + 30;
      await cluster.until(() => acknowledged.length >= goal);
    }
  };
  await Promise.all([...["a", "b", "c"].map(write), run().finally(() => (isOver = true))]);
  await cluster.settle();
  for (const node of cluster.nodes.filter(({ state }) => state === "running")) {
    const held: string[] = [];
    const client = cluster.client({ servers: [node.rpcAddr] });
    for await (const { value } of client.consume({ consistency: "local" }))
      held.push(String(value));
    expect(node.status().endOffset).toBe(acknowledged.length);
    expect(held).toEqual(acknowledged);
  }
}

/** Waits until these nodes agree on a leader, and that they are all the members, and vote. */
async function untilVoters(cluster: TestCluster, nodes: readonly TestNode[]): Promise<void> {
  const agrees = ({ life }: TestNode): boolean => {
    const { members = [], leader } = life?.core.cluster.localStatus() ?? {};
    const votes = (node: TestNode) => members.some(({ id, voter }) => voter && id === idOf(node));
    const isLed = nodes.some(({ name }) => name === leader?.name);
    return isLed && members.length === nodes.length && nodes.every(votes);
  };
  while (!nodes.every(agrees)) {
    expect(cluster.nowMs, "the time until the members agree").toBeLessThan(120_000);
    await cluster.advance(100);
  }
}

async function expectRemoved(cluster: TestCluster, node: TestNode): Promise<void> {
  await cluster.until(() => node.state === "down");
  const { message } = node.status().failure ?? {};
  expect(message).toContain(`Node ${node.name} (${idOf(node)}) was removed from cluster`);
}

/** Starts a node that was removed while it was down. It must cause no election. */
async function expectRefused(cluster: TestCluster, node: TestNode): Promise<void> {
  const { name, term } = cluster.leader()?.status() ?? expect.unreachable();
  node.launch();
  await expectRemoved(cluster, node);
  expect(cluster.leader()?.status()).toMatchObject({ name, term });
}

/** @param names The nodes to which something will happen. n1 leads. */
async function started(count: number, names: string, deadServerAfter = 0) {
  const cluster = await tunedCluster(count, () => ({ deadServerAfter }));
  expect(cluster.leader()?.name).toBe("n1");
  const chosen = names.split(" ").map((name) => cluster.node(name));
  const others = cluster.nodes.filter((node) => !chosen.includes(node));
  const [node = expect.unreachable()] = chosen;
  return { cluster, admin: cluster.client().cluster, node, chosen, others };
}

/** Two nodes are a quorum of three voters, but not of five. */
function stepsWithoutOne(cluster: TestCluster, voters: readonly TestNode[]): (() => unknown)[] {
  const node = voters.at(-1) ?? expect.unreachable();
  return [() => node.crash(), async () => node.restart(), async () => untilVoters(cluster, voters)];
}

test("a node that was removed while it was down learns that, and causes no election", async () => {
  const { cluster, admin, node, others } = await started(3, "n2");
  await underLoad(
    cluster,
    async () => {
      node.crash();
      await admin.removeMember(idOf(node));
    },
    async () => expectRefused(cluster, node),
  );
  await untilVoters(cluster, others);
});

test("two removals at once are both made", async () => {
  const { cluster, chosen, others } = await started(5, "n2 n3");
  await underLoad(cluster, async () => {
    await Promise.all(
      chosen.map(async (node) => cluster.client().cluster.removeMember(idOf(node))),
    );
    for (const node of chosen) await expectRemoved(cluster, node);
    await untilVoters(cluster, others);
  });
});

test("a leader that is demoted hands over, and stays a learner until it's promoted", async () => {
  const { cluster, admin, node } = await started(3, "n1");
  await underLoad(
    cluster,
    async () => admin.demoteMember(idOf(node)),
    async () => {
      await cluster.advance(3000);
      expect(node.status()).toMatchObject({ state: "running", role: "learner", isVoter: false });
      await admin.promoteMember(idOf(node));
      await untilVoters(cluster, cluster.nodes);
    },
  );
});

describe("members that leave as they stop", () => {
  async function leave(cluster: TestCluster, nodes: readonly TestNode[]): Promise<void> {
    const stops = nodes.map(async (node) => simulatedOf(node).stop({ leaves: true }));
    await Promise.all([
      ...stops,
      cluster.until(() => nodes.every(({ state }) => state === "down")),
    ]);
    for (const node of nodes) expect(node.status().failure).toBeUndefined();
  }

  test.each(["n2 n3", "n1 n2"])("%s of five: two of the others are a quorum", async (names) => {
    const { cluster, chosen, others } = await started(5, names);
    await underLoad(
      cluster,
      async () => leave(cluster, chosen),
      async () => untilVoters(cluster, others),
      ...stepsWithoutOne(cluster, others),
    );
  });

  test("one after the other: each returns under its id, and votes again", async () => {
    const { cluster, chosen } = await started(3, "n2 n3");
    const ids = cluster.nodes.map(idOf);
    const steps = chosen.flatMap((node) => [
      async () => {
        const others = cluster.nodes.filter((other) => other !== node);
        await leave(cluster, [node]);
        await untilVoters(cluster, others);
      },
      async () => {
        await node.restart();
        await untilVoters(cluster, cluster.nodes);
      },
    ]);
    await underLoad(cluster, ...steps);
    expect(cluster.nodes.map(idOf)).toEqual(ids);
  });
});

describe("with deadServerAfter", () => {
  const seconds = 3;

  test.each(["follower", "leader"])("a learner replaces a dead %s", async (role) => {
    const { cluster } = await started(4, "n1", seconds);
    const node = cluster.nodes.find((one) => one.status().role === role) ?? expect.unreachable();
    const others = cluster.nodes.filter((other) => other !== node);
    await underLoad(
      cluster,
      () => node.crash(),
      async () => untilVoters(cluster, others),
      async () => expectRefused(cluster, node),
    );
  });

  test("two dead members of five are removed, and two of the others are a quorum", async () => {
    const { cluster, chosen, others } = await started(5, "n2 n3", seconds);
    await underLoad(
      cluster,
      async () => {
        for (const node of chosen) node.crash();
        await untilVoters(cluster, others);
      },
      ...stepsWithoutOne(cluster, others),
    );
  });

  test("a dead member of three stays a voter, because no node can take its place", async () => {
    const { cluster, admin, node } = await started(3, "n2", seconds);
    await underLoad(cluster, async () => {
      node.crash();
      await cluster.advance(3 * seconds * 1000);
      expect((await admin.status()).members.map(({ voter }) => voter)).toEqual([true, true, true]);
      await node.restart();
      await untilVoters(cluster, cluster.nodes);
    });
  });
});
