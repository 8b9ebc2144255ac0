/** Whether a follower lists its topics for its first Kafka client while the leader is silent. */
import { expect, onTestFinished, test } from "vitest";

import { present } from "../../../src/common/assert.js";
import { metadataApis } from "../../../src/kafka/admin/metadata.js";
import type { AdminParts } from "../../../src/kafka/admin/parts.js";
import type { KafkaCall } from "../../../src/kafka/api.js";
import { Brokers } from "../../../src/kafka/brokers.js";
import { TestCluster } from "../../../src/testing/index.js";

const listed = { topics: expect.arrayContaining([expect.objectContaining({ name: "t" })]) as [] };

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

  const { core, process: clock } = present(follower.life, "the follower runs");
  const brokers = new Brokers({
    cluster: core.cluster,
    isLeader: () => false,
    term: () => core.replica.term,
    format: () => core.replica.formats.applied,
    kafkaAddrOf: () => "host:9092",
    hasFailed: () => false,
  });
  const parts: Partial<AdminParts> = { services: core, clock, brokers };
  const call: Partial<KafkaCall> = { version: 1, may: () => true, turn: () => undefined };
  const [metadata] = metadataApis(parts as AdminParts);
  const answer = metadata?.handle({ topics: null }, call as KafkaCall);
  await cluster.advance(1000);
  expect([await answer]).toMatchObject([expected]);
});
