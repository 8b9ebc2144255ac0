/** What a step of a flow needs from the HTTP client. The rules are in unit/client/queues/. */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";

test("a step over HTTP misses no first job, hands on no delay, and keeps its error", async () => {
  const cluster = await TestCluster.start({ nodeCount: 1 });
  const client = new HttpClient({ servers: [cluster.node(0).httpUrl] });
  onTestFinished(async () => {
    void client.close();
    await cluster.close();
  });
  const log = client.log("jobs", { create: true });
  await log.produce("old");
  const queue = log.queue("q", { from: "latest", attempts: 1 });
  const worker = queue.work(
    async (job) => {
      await client.produce(job.text(), { headers: { ...job.headers } });
      throw new Error("outer", { cause: "inner" });
    },
    { onError() {} },
  );
  await log.produce("first", { delayMs: 1, headers: { tenant: "a" } });
  await worker.ready;
  const dead = await until("a dead job", async () => (await queue.dead().next()).value);
  expect(dead).toMatchObject({ offset: 1, error: "outer" });
  expect(dead).toHaveProperty("errorDetails", expect.stringContaining("caused by inner"));

  await client.produce("read", { headers: (await log.read(1)).headers });
  for (const offset of [0, 1]) expect((await client.read(offset)).headers).toEqual({ tenant: "a" });
});
