/** The error of a repeated call takes every attempt into account, not only the last one. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";

test("a commit that a lost leader may have made has an unknown outcome", async () => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.produce("a");
  const records = client.consume({ cursor: "billing" });
  const { value: record } = await records.next();
  const leader = cluster.leader();
  if (record === undefined || leader === undefined) throw new Error("there is no record or leader");
  const others = cluster.nodes.filter((node) => node !== leader);
  cluster.partition([client, leader], others);
  await expect(record.commit()).rejects.toMatchObject({ outcome: "unknown" });
  cluster.heal();
  await records.return();
});
