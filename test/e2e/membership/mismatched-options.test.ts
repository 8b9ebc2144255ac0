/** Nodes of one cluster with different options. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import { ask, produce } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";

test("a record that only the leader's options allow reaches all nodes, and writes go on", async () => {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const large = ["--max-record-bytes", "16MiB", "--raft-log-file-bytes", "32MiB"];
  // On a busy machine, the large record can otherwise hold up the heartbeats for too long.
  const patient = ["--election-timeout-ms", "5000"];
  for (const flags of [large, [], []]) (await cluster.prepare([...flags, ...patient])).start();
  await cluster.untilVoters(3);
  const leader = cluster.node(0);
  expect((await cluster.leader()).name).toBe(leader.name);
  const body = "x".repeat(12 * 1024 * 1024);
  const headers = { "content-type": "text/plain" };
  const answer = await ask(`${leader.httpUrl}/Data`, { method: "POST", headers, body });
  expect(answer.status, answer.text).toBe(201);
  expect(await produce(leader.httpUrl, "small")).toMatchObject({ kind: "acknowledged" });
  for (const node of cluster.nodes) {
    const held = await until(`${node.name} to have both`, async () => {
      const { status, text } = await ask(`${node.httpUrl}/Data?offset=1`);
      return status === 200 ? text : undefined;
    });
    expect(held).toContain("small");
  }
});
