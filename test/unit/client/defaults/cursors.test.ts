/** A cursor has one consumer at a time, which keeps it unless another one wants it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { Client, startNode } from "../../../../src/index.ts";
import type { ConsumeOptions, CursorRecord, ProglogError } from "../../../../src/index.ts";
import { Leases } from "../../../../src/service/cursors/leases.ts";
import { all, simulated } from "./world.ts";

async function salesWorld(nodes = 1) {
  const world = await simulated(nodes);
  const { cluster, connect } = world;
  const sales = world.client.log("sales", { create: true });
  const bills = world.client.log("bills", { create: true });
  await Promise.all([sales.endOffset(), bills.endOffset()]);
  function start(
    options: ConsumeOptions = {},
    handle: (record: CursorRecord) => Promise<unknown> = (record) => record.commit(),
  ) {
    const client = connect();
    const consumer = {
      client,
      got: [] as number[],
      failure: undefined as ProglogError | undefined,
    };
    const records = client.log("sales").consume({ ...options, cursor: "billing", follow: true });
    void (async () => {
      for await (const record of records) {
        consumer.got.push(record.offset);
        await handle(record);
      }
    })().catch((error: unknown) => (consumer.failure = error as ProglogError));
    return consumer;
  }
  const sell = async (count = 1) => {
    await sales.produceBatch(Array<string>(count).fill("sale"));
    await cluster.advance(500);
  };
  const holder = async () => (await sales.cursor("billing")).holder;
  return { ...world, sales, bills, start, sell, holder };
}

test("a second consumer waits, says once for whom, and continues when the first closes", async () => {
  const { cluster, start, sell, warnings } = await salesWorld();
  const first = start({ holder: "old" });
  await sell();
  const second = start();
  await cluster.advance(100_000);
  await sell();
  await first.client.close();
  await sell();
  expect([first.got, second.got]).toEqual([[0, 1], [2]]);
  expect(warnings).toEqual([expect.stringContaining("old holds the cursor billing")]);
});

test("a client that closes while its handler runs keeps the claim until it lapses", async () => {
  const { cluster, start, sell } = await salesWorld();
  const first = start({}, async () => new Promise(() => undefined));
  await sell();
  const second = start();
  await first.client.close();
  await cluster.advance(2000);
  expect(second.got).toEqual([]);
  await cluster.advance(6000);
  expect(second.got).toEqual([0]);
});

test("claims that began at different times are renewed together", async () => {
  const { cluster, sales, sell } = await salesWorld();
  for (const cursor of ["a", "b", "c"]) {
    await sell();
    await sales.consume({ cursor }).next();
  }
  const renewedMs: number[] = [];
  const extend = vi.spyOn(Leases.prototype, "extend");
  onTestFinished(() => extend.mockRestore());
  extend.mockImplementation(() => void renewedMs.push(cluster.nowMs));
  await cluster.until(() => renewedMs.length >= 3);
  expect(Math.max(...renewedMs) - Math.min(...renewedMs)).toBeLessThan(100);
});

test("with exclusive: false, both consumers get every record", async () => {
  const { start, sell, warnings } = await salesWorld();
  const both = [start({ exclusive: false }), start({ exclusive: false })];
  await sell();
  expect([both.map(({ got }) => got), warnings]).toEqual([[[0], [0]], []]);
});

test("a successor continues within 8 seconds, and the silent consumer can't commit", async () => {
  const { cluster, start, sell, sales } = await salesWorld();
  const first = start();
  await sell();
  const second = start();
  await cluster.advance(1000);
  cluster.partition([first.client]);
  await sales.produce("sale");
  await cluster.advance(8000);
  expect(second.got).toEqual([1]);
  cluster.heal();
  await cluster.advance(20_000);
  expect([first.got, first.failure?.code]).toEqual([[0], "cursor-taken"]);
});

test("a silent consumer without a rival keeps its epoch, and is shown again", async () => {
  const { cluster, start, sell, holder } = await salesWorld(3);
  const epochs = new Set<number>();
  const lone = start({ holder: "lone" }, async (record) => {
    epochs.add(record.epoch);
    await record.commit();
  });
  await sell();
  cluster.partition([lone.client]);
  await cluster.advance(60_000);
  expect(await holder()).toBeNull();
  cluster.leader()?.crash();
  await cluster.advance(120_000);
  cluster.heal();
  await sell();
  await cluster.advance(40_000);
  expect([lone.got, lone.failure, epochs.size]).toEqual([[0, 1], undefined, 1]);
  expect(await holder()).toBe("lone");
  const rival = start();
  await cluster.advance(20_000);
  await sell();
  expect([lone.got, rival.got]).toEqual([[0, 1, 2], []]);
});

test("an append with after survives the lapse of its claim", async () => {
  const { cluster, connect, sell, bills } = await salesWorld();
  await sell();
  const client = connect();
  const output = client.log("bills");
  await output.endOffset();
  const { value: sale } = await client.log("sales").consume({ cursor: "billing" }).next();
  cluster.partition([client]);
  const billing = output.produce("bill", { after: sale ?? undefined });
  await cluster.advance(12_000);
  cluster.heal();
  await billing;
  expect(await bills.endOffset()).toBe(1);
});

test("an idle consumer throws after a rewind, and starts again from there", async () => {
  const { cluster, start, sell, sales } = await salesWorld();
  const first = start();
  await sell(3);
  await sales.setCursor("billing", 1, { reset: true });
  await cluster.advance(5000);
  expect(first.failure).toMatchObject({ code: "cursor-moved", fields: { offset: 1 } });
  const next = start();
  await cluster.advance(500);
  expect(next.got).toEqual([1, 2]);
});

test("a consumer throws after its cursor was moved ahead", async () => {
  const { cluster, start, sell, sales } = await salesWorld();
  await sell(100);
  const slow = start({}, async (record) => {
    await new Promise((done) => cluster.timeoutSignal(200).addEventListener("abort", done));
    await record.commit();
  });
  await cluster.advance(1000);
  await sales.setCursor("billing", 90);
  const count = slow.got.length;
  await cluster.advance(5000);
  expect(slow.failure).toMatchObject({ code: "cursor-moved", fields: { offset: 90 } });
  expect([slow.got.length, (await sales.cursor("billing")).offset]).toEqual([count, 90]);
});

test("a record that the consumer has passed is refused as after", async () => {
  const { sales, bills, sell } = await salesWorld();
  await sell(2);
  const [first, second] = await all(sales.consume({ cursor: "billing" }));
  await bills.produce("second", { after: second });
  await expect(bills.produce("first", { after: first })).rejects.toMatchObject({
    code: "invalid-request",
    outcome: "not_applied",
    message: expect.stringMatching(/wasn't stored.*offset 0.*concurrently/) as unknown,
  });
});

test("a token that may only read is told how to consume without a claim", async () => {
  const directory = mkdtempSync(join(tmpdir(), "proglog-defaults-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const accessFile = join(directory, "access.json");
  const tokens = ["read", "write", "node"].map((right) => ({
    name: right,
    right,
    token: right.repeat(8),
  }));
  writeFileSync(accessFile, JSON.stringify({ tokens }));
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode({ dataDir: join(directory, "data"), accessFile, ...ports });
  onTestFinished(async () => node.close());
  const connect = (right: string): Client => {
    const client = new Client({ servers: [node.rpcAddr], token: right.repeat(8) });
    onTestFinished(async () => client.close());
    return client;
  };
  await connect("write").setCursor("billing", 0);
  await connect("write").produce("sale");
  const reader = connect("read");
  await expect(all(reader.consume({ cursor: "billing" }))).rejects.toMatchObject({
    code: "permission-denied",
    message: expect.stringContaining("exclusive: false") as unknown,
  });
  expect(await all(reader.consume({ cursor: "billing", exclusive: false }))).toHaveLength(1);
});

test("a consumer that rarely commits throws if its cursor is moved ahead of it", async () => {
  const { cluster, sales, start, sell } = await salesWorld();
  await sell(100);
  const consumer = start({}, async (record) => {
    await cluster.clock.sleep(1000);
    if (record.offset % 50 === 49) await record.commit();
  });
  await cluster.advance(5000);
  await sales.setCursor("billing", 30);
  await cluster.advance(60_000);
  expect(consumer.failure).toMatchObject({ code: "cursor-moved", fields: { offset: 30 } });
  expect(consumer.got.length).toBeLessThan(10);
});

test.each([0, 600, 1200, 1800])("a stalled leader ends no claim (after %i ms)", async (afterMs) => {
  const { cluster, start, sell } = await salesWorld();
  const holder = start();
  await sell();
  const standby = start();
  await cluster.advance(afterMs);
  const leader = cluster.leader();
  leader?.pause();
  await cluster.advance(9000);
  leader?.resume();
  await cluster.advance(15_000);
  await sell();
  expect([holder.got, holder.failure, standby.got]).toEqual([[0, 1], undefined, []]);
});

test.each([null, 0, "false"])("exclusive: %j doesn't turn the claim off", async (exclusive) => {
  const { sales } = await salesWorld();
  const records = sales.consume({ cursor: "billing", exclusive: exclusive as never });
  await expect(records.next()).rejects.toThrow("Option exclusive must be true or false.");
});
