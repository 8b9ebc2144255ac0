/**
 * Clients recover from restarts and broken connections quickly each time, and keep their claims.
 */
import { expect, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";

test("a loop and a producer recover from the last of many restarts as quickly as from the first", async () => {
  await using cluster = await TestCluster.start({ nodes: 1 });
  const [node] = cluster.nodes;
  const client = cluster.client();
  const records = client.consume({ follow: true });
  const tookMs: number[] = [];
  for (let time = 0; time < 8; time += 1) {
    const next = records.next();
    await client.produce(String(time));
    expect((await next).value?.text()).toBe(String(time));
    node?.crash();
    await node?.restart();
    await cluster.until(() => cluster.leader() !== undefined);
    const startMs = cluster.nowMs;
    await client.produce("after");
    expect((await records.next()).value?.text()).toBe("after");
    tookMs.push(cluster.nowMs - startMs);
  }
  expect(Math.max(...tookMs)).toBeLessThan(600);
});

test("a loop may spend more time on each record than its read timeout", async () => {
  await using cluster = await TestCluster.start({ nodes: 1 });
  const client = cluster.client({ readTimeoutMs: 500 });
  await client.produceBatch(["a", "b", "c"]);
  await client.produce("d");
  const texts: string[] = [];
  for await (const record of client.consume()) {
    texts.push(record.text());
    await cluster.advance(1000);
  }
  expect(texts).toEqual(["a", "b", "c", "d"]);
});

const options = { cursor: "billing", exclusive: true, follow: true } as const;

test("a worker that misses one renewal keeps its claim", async () => {
  await using cluster = await TestCluster.start({ nodes: 1 });
  const worker = cluster.client();
  await worker.produceBatch(["a", "b"]);
  const records = worker.consume(options);
  const first = await records.next();
  const standby = cluster.client().consume(options);
  const waiting = standby.next();
  cluster.partition([worker]);
  await cluster.advance(2800);
  cluster.heal();
  // Longer than a claim lasts without a renewal.
  await cluster.advance(35_000);
  await first.value?.commit();
  await records.return();
  expect((await waiting).value?.text()).toBe("b");
  await standby.return();
});
