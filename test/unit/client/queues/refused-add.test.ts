/** An `add()` that fails for a reason of its own, before a job's append with `after`. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";

test.each(["refused", "aborted"])("an add that is %s doesn't fail a later result", async (how) => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const target = client.log("target", { create: { keys: true } });
  await client.produce("job");
  let ends: string[] | undefined;
  client.queue("q").work(async (after) => {
    const stop = new AbortController();
    const options = how === "refused" ? ({ priority: "high" } as const) : { signal: stop.signal };
    const calls = [target.queue("next").add("x", options), target.produce("result", { after })];
    stop.abort();
    ends = (await Promise.allSettled(calls)).map(({ status }) => status);
  });
  await cluster.until(() => ends !== undefined);
  expect(ends).toEqual(["rejected", "fulfilled"]);
});
