/** A program compacts and erases on a simulated cluster, without waiting for real time. */
import { expect, onTestFinished, test, vi } from "vitest";

import { json } from "../../../src/index.ts";
import { EventQueue } from "../../../src/testing/event-queue.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { all } from "../client/queues/cluster.ts";

const hourMs = 60 * 60 * 1000;
const dayMs = 24 * hourMs;
const recordsOf = (count: number, keyCount: number) =>
  Array.from({ length: count }, (_, nth) => ({ key: `k${nth % keyCount}`, value: json(nth) }));

test("a compaction survives an election, and leaves the table as it was", async () => {
  await TestCluster.run({}, async (cluster) => {
    const log = cluster.client().log("prices", { create: { compact: true } });
    for (let nth = 0; nth < 5; nth += 1) await log.produceBatch(recordsOf(1000, 50));
    await log.produce(json(null), { key: "k7" });
    const rows = async (): Promise<object> => {
      const table = await log.table();
      await table.close();
      return Object.fromEntries([...table.entries()].map(([key, row]) => [key, row.offset]));
    };
    const before = await rows();
    const leader = cluster.leader();
    const heard: boolean[] = [];
    await log.compact({
      onProgress: ({ isDone }) => {
        if (heard.push(isDone) === 1) leader?.crash();
      },
    });
    expect([heard[0], heard.at(-1)]).toEqual([false, true]);
    await cluster.settle();
    expect(await all(log.consume())).toHaveLength(50);
    expect(await rows()).toEqual(before);
  });
});

test("compact gives up after timeoutMs, and ends with its signal", async () => {
  await TestCluster.run({ nodes: 1 }, async (cluster) => {
    const log = cluster.client().log("prices", { create: { compact: true } });
    await log.produceBatch(recordsOf(100, 5));
    cluster.node("n1").slowDisk({ ms: 100 });
    await expect(log.compact({ timeoutMs: 50 })).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringContaining("keeps running"),
    });
    const signal = cluster.timeoutSignal(10);
    await expect(log.compact({ signal })).rejects.toHaveProperty("name", "TimeoutError");
    expect(await log.compact()).toMatchObject({ isDone: true });
  });
});

test("a repeated append of a removed record gets its first offset", async () => {
  await TestCluster.run({}, async (cluster) => {
    const log = cluster.client().log("prices", { create: { compact: true } });
    const producer = log.producer({ id: "till" });
    const append = async () => [
      await log.produce("first", { key: "a", idempotencyKey: "once" }),
      await producer.produce("second", { key: "a", sequence: 1 }),
    ];
    await append();
    await log.produce("third", { key: "a" });
    await log.compact();
    expect(await append()).toMatchObject([0, 1].map((offset) => ({ offset, duplicate: true })));
    expect(await all(log.consume())).toMatchObject([{ offset: 2 }]);
  });
});

test("an erasure is done after a day, and a pipe and an update go on", async () => {
  await TestCluster.run({}, async (cluster) => {
    const client = cluster.client();
    const log = client.log<number>("people", { json: true, create: { keys: true } });
    const copy = client.log<number>("copy", { json: true, create: true });
    for (const key of ["ada", "bob", "ada"]) await log.produce(1, { key });
    await log.erase("ada");
    const state = async (): Promise<unknown> => (await log.erasures())[0]?.state;
    await client.log("prices", { create: { compact: true } }).produceBatch(recordsOf(10, 2));
    await cluster.advance(2 * hourMs);
    expect(await state()).toBe("values-removed");
    const push = vi.spyOn(EventQueue.prototype, "push");
    onTestFinished(() => push.mockRestore());
    await cluster.advance(dayMs + 2 * hourMs);
    // Without compaction and erasure, there are 50 000.
    expect(push.mock.calls.length).toBeLessThan(150_000);
    expect(await state()).toBe("done");
    expect(await all(client.log("prices").consume())).toHaveLength(2);
    for await (const record of log.consume({ cursor: "pipe" })) {
      await copy.produce(record.data, { key: record.key, after: record });
    }
    expect(await all(copy.consume())).toMatchObject([{ key: "bob" }]);
    expect(await log.cursor("pipe")).toMatchObject({ lag: 0 });
    await log.stream("ada").update(({ records }) => records.length);
    expect(await log.stream("ada").last()).toMatchObject({ offset: 4, data: 0 });
  });
});

test.each([undefined, "k"])("a table that lags loads again (prefix: %s)", async (keyPrefix) => {
  await TestCluster.run({}, async (cluster) => {
    const create = { compact: true, keys: true, tombstoneMs: 1000 };
    const log = cluster.client().log("prices", { create });
    await log.produceBatch(recordsOf(3, 3));
    const reader = cluster.client();
    const table = await reader
      .log("prices", { json: true })
      .table({ ...(keyPrefix && { keyPrefix }) });
    const heard: unknown[] = [];
    table.onChange((key, record) => heard.push([key, record?.data]));
    cluster.partition([reader]);
    const { offset } = await log.produce(json(null), { key: "k0" });
    await log.produce(json("new"), { key: "k1" });
    await log.compact();
    await cluster.advance(2000);
    await log.compact();
    await cluster.settle();
    expect(await log.read(offset)).toMatchObject({ isRemoved: true });
    expect(table.size).toBe(3);
    cluster.heal();
    await table.waitFor(offset, { timeoutMs: 60_000 });
    expect(heard).toEqual([
      ["k0", undefined],
      ["k1", "new"],
    ]);
    await table.waitFor((await log.produce(json(1), { key: "k3" })).offset);
    expect(table.size).toBe(3);
  });
});

test("a table loads while tombstones keep expiring", async () => {
  await TestCluster.run({ nodes: 1, seed: 1 }, async (cluster) => {
    const log = cluster.client().log("people", { create: { keys: true, tombstoneMs: 12_000 } });
    for (let nth = 0; nth < 40; nth += 1)
      await log.produce("x".repeat(200_000), { key: `k${nth}` });
    for (let nth = 0; nth < 40; nth += 1) {
      await log.erase(`visitor-${nth}`);
      await cluster.advance(300);
    }
    cluster.network({ delayMs: [40, 40] });
    const table = await log.table();
    await table.close();
    expect(table.size).toBe(40);
    expect([await log.read(40), await log.read(79)].map(({ isRemoved }) => isRemoved)).toEqual([
      true,
      undefined,
    ]);
  });
});
