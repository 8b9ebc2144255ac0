/** What a node that can't catch up tells its first Kafka client. */
import { expect, onTestFinished, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { metadataApis } from "../../../src/kafka/admin/metadata.ts";
import type { AdminParts } from "../../../src/kafka/admin/parts.ts";
import type { KafkaCall } from "../../../src/kafka/api.ts";
import { Brokers } from "../../../src/kafka/brokers.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestNode } from "../../../src/testing/index.ts";
import { startBucketCluster } from "../../support/bucket-cluster.ts";

const listed = { topics: expect.arrayContaining([expect.objectContaining({ name: "t" })]) as [] };

async function ask(node: TestNode, name: string, request: object): Promise<unknown> {
  const { core, process: clock } = present(node.life, "the node runs");
  const brokers = new Brokers({
    cluster: core.cluster,
    isLeader: () => false,
    term: () => core.replica.term,
    kafkaAddrOf: () => "host:9092",
    hasFailed: () => false,
  });
  const parts: Partial<AdminParts> = { services: core, clock, brokers };
  const call: Partial<KafkaCall> = { version: 1, may: () => true, turn: () => undefined };
  const api = metadataApis(parts as AdminParts).find((one) => one.name === name);
  return api?.handle(request, call as KafkaCall);
}

test.each([
  ["answers during a pause of the leader", { silentMs: 0, restarts: false }, listed],
  ["answers during an election", { silentMs: 2500, restarts: false }, listed],
  ["closes if it hasn't caught up since its start", { silentMs: 0, restarts: true }, "close"],
])("a follower %s", async (_, { silentMs, restarts }, expected) => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  await cluster.client().createLog("t");
  await cluster.settle();
  const follower = present(cluster.followers()[0], "there is a follower");
  for (const node of cluster.nodes) if (node !== follower) node.pause();
  if (restarts) await follower.restart();
  await cluster.advance(silentMs);

  const answer = ask(follower, "Metadata", { topics: null });
  await cluster.advance(1000);
  expect([await answer]).toMatchObject([expected]);
});

test("a node that doesn't know the members yet describes no cluster", async () => {
  const { cluster, nodes, time } = await startBucketCluster({ options: { bucket: undefined } });
  const follower = present(cluster.followers()[0], "there is a follower");
  for (const node of cluster.nodes) if (node !== follower) node.pause();
  await follower.stop();
  const { disk } = present(nodes.get(follower.name), "it has a disk");
  for (const name of await time.wait(disk.list(""))) await time.wait(disk.removeTree(name));
  follower.launch();
  await cluster.advance(1000);
  const answers = Promise.all([
    ask(follower, "Metadata", { topics: [] }),
    ask(follower, "DescribeCluster", { endpoint: 1 }),
  ]);
  await cluster.advance(1000);
  expect(await answers).toEqual(["close", "close"]);
});
