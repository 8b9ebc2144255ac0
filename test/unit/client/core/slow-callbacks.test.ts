import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";

test.each([1, 2, 3, 4])("a slow function isn't blamed on a follower, seed %i", async (seed) => {
  const cluster = await TestCluster.start({ nodes: 3, seed });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const log = client.log("orders", { create: { keys: true } });
  await log.produce("an order", { key: "k" });
  const follow = async () => log.consume({ follow: true, from: "latest" }).next();
  for (const _ of [0, 1]) follow().catch(() => undefined);
  await cluster.advance(500);
  const slow = client.transaction(
    async (tx) => {
      await tx.last(log, "k");
      await cluster.clock.sleep(6000);
    },
    { timeoutMs: 5000 },
  );
  const failure = slow.catch((error: unknown) => String(error));
  await cluster.advance(1000);
  cluster.followers()[0]?.crash();
  await cluster.advance(6000);
  expect(await failure).toMatch(/^\w+: The transaction wasn't ready .* the function/);
});
