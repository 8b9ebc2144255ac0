/** Which error a call gives when most nodes are down. */
import { expect, onTestFinished, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

test("a later try at a node that is down doesn't hide that the quorum is lost", async () => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const survivor = cluster.leader();
  for (const follower of cluster.followers()) follower.crash();
  await cluster.advance(3000);
  const client = cluster.client({ deliveryTimeoutMs: 3000 });
  const ended = client.produce("x").catch((error: unknown) => error);
  await cluster.advance(1500);
  survivor?.crash();
  expect(await ended).toMatchObject({ code: "no-quorum", outcome: "not_applied" });
});

test("a timeout names the node that is down, but not after the node has answered again", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const node = present(cluster.leader(), "there is a leader");
  const client = cluster.client({ readTimeoutMs: 5000, deliveryTimeoutMs: 5000 });
  const log = client.log("a", { create: { keys: true } });
  const table = await log.table();
  node.crash();
  await expect(table.waitFor(9)).rejects.toThrow(new RegExp(`${node.name}.* The call timed out`));
  await node.restart();
  await table.waitFor((await log.produce("x", { key: "k" })).offset);
  expect(await table.waitFor(9).catch(String)).toMatch(/offset 9\. Context/);
});

test("loops and reads of a key name the only node if it has frozen", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const node = present(cluster.leader(), "there is a leader");
  const log = cluster.client({ readTimeoutMs: 2000 }).log("a", { create: { keys: true } });
  await log.produce("x", { key: "k" });
  node.pause();
  const named = new RegExp(`${node.name}.* didn't answer`);
  await expect(log.consume().next()).rejects.toThrow(named);
  await expect(log.stream("k").last()).rejects.toThrow(named);
});
