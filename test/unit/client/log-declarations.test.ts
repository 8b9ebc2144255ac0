/** No program shortens a log's history by accident, or relies on one that the log doesn't keep. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";

const minuteMs = 60_000;

async function start(settings = {}) {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.log("orders", { create: settings }).produceBatch(["first", "second"]);
  await cluster.advance(5000);
  return { cluster, client };
}

test.for([
  [{}, { retentionMs: 2000 }],
  [{ retentionMs: minuteMs }, { retentionMs: 2000 }],
  [{}, { retentionBytes: 1 }],
  [{}, { compact: true }],
  [{ compact: true, compactAfterMs: minuteMs }, { compactAfterMs: 2000 }],
  [{ compact: true, compactAfterMs: minuteMs }, { tombstoneMs: 2000 }],
] as const)("a log with %j needs force for %j", async ([stored, change]) => {
  const { client } = await start(stored);
  const before = await client.logs();
  await expect(client.createLog("orders", { ...change, keys: true })).rejects.toMatchObject({
    code: "unsafe-change",
    outcome: "not_applied",
  });
  expect(await client.logs()).toEqual(before);
  expect(await client.createLog("orders", { ...change, force: true })).toMatchObject(change);
});

test.for([
  [{}, { retentionMs: minuteMs, retentionBytes: 2 ** 20 }],
  [{}, { compact: true, compactAfterMs: minuteMs }],
  [{}, { tombstoneMs: 1 }],
] as const)("a log with %j loses no record now to %j", async ([stored, change]) => {
  const { client } = await start(stored);
  expect(await client.createLog("orders", change)).toMatchObject(change);
});

test("apply passes its force on", async () => {
  const { client } = await start();
  const spec = { logs: { orders: { retentionMs: 2000, compact: true } } };
  expect(await client.apply(spec, { force: true })).toHaveLength(1);
});

test.for([
  [{ retentionMs: minuteMs }, { retentionMs: 0 }],
  [{ retentionBytes: 2 ** 20 }, { retentionBytes: 2 ** 21 }],
  [{ compact: true }, { compact: false }],
  [{ retentionMs: minuteMs }, { retentionBytes: 0, retentionMs: 0 }],
  [{ compact: true }, { tombstoneMs: 2000 * minuteMs }],
] as const)("a log with %j refuses the calls of a program with %j", async ([stored, create]) => {
  const { cluster, client } = await start(stored);
  await client.log("orders").produce("opens the connection");
  for (const one of [cluster.client(), client]) {
    const log = one.log("orders", { create });
    const refusal = { code: "invalid-request" };
    await expect(log.produce("a")).rejects.toMatchObject({ ...refusal, outcome: "not_applied" });
    await expect(log.produce("b")).rejects.toThrow(/Call createLog.*apply.*remove the option/);
    await expect(log.read(0, { consistency: "local" })).rejects.toMatchObject(refusal);
    await expect(log.consume().next()).rejects.toMatchObject(refusal);
    const parts = [{ log, records: ["c"] }];
    await expect(one.produceAtomic(parts)).rejects.toMatchObject(refusal);
  }
  await client.createLog("orders", create);
  expect(await client.log("orders").produce("d")).toMatchObject({ offset: 3 });
});
