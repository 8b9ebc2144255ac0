/**
 * Both clients work a queue of a real node.
 * The rules of workers have their tests in unit/testing/queues.test.ts.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client, GiveUp } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 1 });
});

afterAll(async () => cluster.close());

const clients = {
  grpc: () => new Client({ servers: [cluster.node(0).rpcAddr] }),
  // The calls below are the same for both clients.
  http: () => new HttpClient({ servers: [cluster.node(0).httpUrl] }) as unknown as Client,
};

test.each(["grpc", "http"] as const)(
  "a worker over %s does, delays and gives up jobs",
  async (kind) => {
    const client = clients[kind]();
    onTestFinished(async () => client.close());
    const jobs = client.log<string>(kind, { create: true, json: true });
    const results = client.log(`${kind}-results`, { create: true });
    await jobs.produceBatch(["text", "bytes", "plain", "bad"].map((data) => ({ data, key: "k" })));
    await jobs.produce("later", { delayMs: 3_600_000 });
    await jobs.produce("never", { runAt: Date.now() + 3_600_000, key: "n" });
    const queue = jobs.queue("q", { attempts: 2, from: 0 });
    const errors: unknown[] = [];
    const worker = queue.work(
      async (job) => {
        if (job.data === "bad") throw new GiveUp("no");
        if (job.data === "text") await results.produce("a", { after: job });
        if (job.data === "bytes") await results.produce(Uint8Array.of(98), { after: job });
      },
      { concurrency: 3, onError: (error) => errors.push(error) },
    );
    const reaches = async (name: "done" | "dead", count: number): Promise<unknown> =>
      until(name, async () => ((await queue.status())[name] === count ? true : undefined));
    await reaches("dead", 1);
    expect((await queue.dead().next()).value).toMatchObject({
      data: "bad",
      error: "no",
      attempt: 1,
    });
    expect((await queue.delayed({ key: "n" }).next()).value).toMatchObject({
      offset: 5,
      error: null,
    });
    expect([await queue.runNow({ offsets: [4] }), await queue.cancel()]).toEqual([1, 1]);
    await reaches("done", 4);
    await worker.close();
    expect(await queue.dropDead({ offsets: [3, 9] })).toBe(1);
    expect(await queue.set({ leaseMs: 500 })).toMatchObject({ attempts: 2, leaseMs: 500 });
    expect(await jobs.queues()).toMatchObject([{ waiting: 0, delayed: 0, dead: 0, workers: [] }]);
    expect([await results.endOffset(), errors]).toMatchObject([2, [{ name: "GiveUp" }]]);
    const cursor = await jobs.setCursor("audit", 0);
    expect(await client.allCursors()).toContainEqual(cursor);
    expect(await client.allQueues()).toContainEqual(await queue.status());
    await queue.delete();
    expect(await jobs.queues()).toEqual([]);
  },
);

test.each(["grpc", "http"] as const)("a strict queue over %s blocks and rewinds", async (kind) => {
  const client = clients[kind]();
  onTestFinished(async () => client.close());
  const log = client.log(`${kind}-strict`, { create: true });
  await log.produceBatch(["bad", "b", "c"].map((value) => ({ value, key: "k" })));
  const queue = log.queue("q", { order: "strict", from: new Date(0) });
  const ran: string[] = [];
  const worker = queue.work(
    (job) => {
      if (ran.push(job.text()) === 1) throw new GiveUp("no");
    },
    { onError: () => undefined },
  );
  await worker.drained();
  expect((await queue.dead().next()).value).toMatchObject({ offset: 0, blocks: 2 });
  expect((await queue.blocked().next()).value).toMatchObject({ offset: 1, blockedBy: 0 });
  expect(await queue.job(2)).toMatchObject({ state: "blocked", blockedBy: 0 });
  const states = await Array.fromAsync(queue.jobs({ key: "k" }), ({ state }) => state);
  expect(states).toEqual(["dead", "blocked", "blocked"]);
  expect(await queue.cancel({ state: "blocked", offsets: [1] })).toBe(1);
  await queue.retryDead();
  await worker.drained();
  expect(await queue.rewind(-2)).toHaveProperty("rewoundAtMs");
  await worker.drained();
  expect(ran).toEqual(["bad", "bad", "c", "b", "c"]);
});
