/** A client whose link to one node is cut, while the nodes reach each other. */
import { expect, onTestFinished, test } from "vitest";

import type { Client } from "../../../../src/client/client.ts";
import { present } from "../../../../src/common/assert.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

type Call = () => Promise<unknown>;

const kinds: Readonly<Record<string, (client: Client, cluster: TestCluster) => Call>> = {
  appends: (client) => async () => client.log("a").produce("x"),
  "atomic appends": (client) => async () =>
    client.produceAtomic([{ log: client.log("a"), records: [{ value: "x" }] }]),
  changes: (client) => async () => client.createLog("b"),
  reads: (client) => async () => client.log("a").read(0),
  cursors: (client) => async () => {
    const { offset } = await client.log("a").produce("x");
    let last: number | undefined;
    for await (const record of client.log("a").consume({ cursor: "c" })) last = record.offset;
    expect(last).toBe(offset);
  },
  workers: (client, cluster) => {
    const queue = client.log("a").queue("q");
    let worked: number | undefined;
    queue.work((job) => void (worked = job.offset));
    return async () => {
      const { offset } = await queue.add("x");
      await cluster.until(() => worked === offset, { timeoutMs: 60_000 });
    };
  },
};

test.each([
  ["leader", "appends"],
  ["leader", "atomic appends"],
  ["leader", "changes"],
  ["leader", "cursors"],
  ["leader", "workers"],
  ["follower", "reads"],
  ["follower", "cursors"],
])("a %s that is out of reach doesn't stall %s again", async (role, kind) => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.log("a", { create: {} }).produce("first");
  await cluster.settle();
  const call = present(kinds[kind], kind)(client, cluster);
  const stallsIn = async (ms: number): Promise<number[]> => {
    const timesMs = [];
    const endMs = cluster.nowMs + ms;
    while (cluster.nowMs < endMs) {
      const startMs = cluster.nowMs;
      await call();
      timesMs.push(cluster.nowMs - startMs);
      await cluster.advance(700);
    }
    return timesMs.filter((timeMs) => timeMs > 300);
  };
  await call();
  const node = present(role === "leader" ? cluster.leader() : cluster.followers()[0], role);
  cluster.cut(client, node);
  cluster.cut(node, client);
  // The first calls have to find the cut.
  await stallsIn(5000);
  expect(await stallsIn(12_000)).toEqual([]);
});
