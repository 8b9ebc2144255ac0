/** While a member lacks disk format 10, the leader refuses what belongs to tenants. */
import { expect, onTestFinished, test } from "vitest";

import { present } from "../../../../src/common/assert.js";
import { TestCluster } from "../../../../src/testing/index.js";
import { insidesOf } from "../../../../src/testing/insides.js";

test("the settings for tenants and changes by keyPrefix wait for every member's upgrade", async () => {
  const given = { nodes: 3 };
  insidesOf.set(given, () => (parts) => ({ ...parts, limits: { ...parts.limits, format: 9 } }));
  const cluster = await TestCluster.start(given);
  onTestFinished(async () => cluster.close());
  const { replica } = present(cluster.leader()?.life, "a node leads").core;
  const { self } = present(cluster.followers()[0]?.life, "a node follows");
  replica.hearAddress({ ...self, format: 9 });
  const queue = cluster.client().queue("q");
  await queue.addBatch(["a/1", "b/1"].map((key) => ({ data: "job", key })));
  const cancel = async () => queue.cancel({ keyPrefix: "a/", state: "any" });
  const refused = { code: "unsafe-change" };
  await expect(queue.set({ tenantSeparator: "/" })).rejects.toMatchObject(refused);
  await expect(cancel()).rejects.toMatchObject(refused);
  replica.hearAddress(self);
  await queue.dead({ keyPrefix: "a/" }).next();
  expect(replica.formats.applied).toBeLessThan(10);
  expect(await cancel()).toBe(1);
});
