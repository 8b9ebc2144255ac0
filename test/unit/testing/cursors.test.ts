/**
 * A consumer starts at its cursor. The program moves the cursor by a commit or together with an
 * append.
 */
import { describe, expect, onTestFinished, test } from "vitest";

import type { CursorRecord } from "../../../src/client/grpc/cursors/cursor-record.ts";
import type { ClientLog } from "../../../src/client/grpc/client-log.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClient } from "../../../src/testing/index.ts";

interface World {
  readonly cluster: TestCluster;
  readonly client: TestClient;
  readonly orders: ClientLog;
}

async function start(texts: readonly string[] = ["a", "b", "c"]): Promise<World> {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.createLog("orders");
  const orders = client.log("orders");
  await orders.produceBatch(texts);
  return { cluster, client, orders };
}

/** Returns the first records of a loop with the cursor "billing", and leaves the loop. */
async function take(log: ClientLog, count: number): Promise<CursorRecord[]> {
  const records: CursorRecord[] = [];
  for await (const record of log.consume({ cursor: "billing" })) {
    records.push(record);
    if (records.length === count) break;
  }
  return records;
}

const textsOf = (records: readonly CursorRecord[]): string[] => records.map((each) => each.text());

describe("a loop with a cursor", () => {
  test("goes on after the last committed record", async () => {
    const { cluster, orders } = await start();
    expect(textsOf(await take(orders, 1))).toEqual(["a"]);
    const [first] = await take(orders, 1);
    expect(first?.text()).toBe("a");
    await first?.commit();
    cluster.leader()?.crash();
    const other = cluster.client().log("orders");
    expect(textsOf(await take(other, 9))).toEqual(["b", "c"]);
  });

  test("works with the default log", async () => {
    const { client } = await start();
    await client.produceBatch(["x", "y"]);
    await (await take(client, 1))[0]?.commit();
    expect(textsOf(await take(client, 9))).toEqual(["y"]);
    expect(await client.cursors()).toMatchObject([{ log: "default", name: "billing", offset: 1 }]);
  });

  test("sends several commits together, and the highest position wins", async () => {
    const { client, orders } = await start(Array.from({ length: 100 }, String));
    const records = await take(orders, 100);
    await Promise.all(records.map(async (record) => record.commit()));
    expect(await orders.cursor("billing")).toMatchObject({ offset: 100, lag: 0 });
    await records[3]?.commit();
    expect(await orders.cursor("billing")).toMatchObject({ offset: 100 });
    await client.close();
    await expect(records[4]?.commit()).rejects.toThrow("closed");
  });

  test("can't have wrong options", async () => {
    const { orders } = await start();
    const invalid = { code: "invalid-request" };
    for (const options of [{ cursor: "x", from: 1 }, { exclusive: true }, { cursor: 7 }]) {
      await expect(orders.consume(options as object).next()).rejects.toMatchObject(invalid);
    }
  });
});

test("a loop that ends waits for its commits", async () => {
  const { client, orders } = await start();
  for await (const record of orders.consume({ cursor: "billing" })) void record.commit();
  expect(await orders.cursor("billing")).toMatchObject({ offset: 3 });
  await client.close();
});

test("a late commit never moves the cursor of a later log with the same name", async () => {
  const { client, orders } = await start();
  const [first, second] = await take(orders, 2);
  await first?.commit();
  await client.deleteLog("orders");
  await client.createLog("orders");
  await client.log("orders").produceBatch(["x", "y", "z"]);
  await expect(second?.commit()).rejects.toMatchObject({ code: "unknown-cursor" });
  expect(textsOf(await take(client.log("orders"), 1))).toEqual(["x"]);
  await expect(second?.commit()).rejects.toMatchObject({ code: "unknown-cursor" });
});

test("a cursor can be set, reset, listed and deleted", async () => {
  const { orders } = await start();
  expect(await orders.cursors()).toEqual([]);
  await orders.setCursor("billing", 2);
  expect(await orders.setCursor("billing", 1)).toMatchObject({ offset: 2, lag: 1, holder: null });
  expect(await orders.setCursor("billing", 1, { reset: true })).toMatchObject({ offset: 1 });
  expect(textsOf(await take(orders, 9))).toEqual(["b", "c"]);
  await expect(orders.setCursor("billing", 9)).rejects.toMatchObject({ code: "invalid-request" });
  expect(await orders.cursors()).toHaveLength(1);
  await orders.deleteCursor("billing");
  await expect(orders.cursor("billing")).rejects.toMatchObject({ code: "unknown-cursor" });
});

describe("an append after a record", () => {
  test("moves the cursor together with the append, past records without an output", async () => {
    const { client, orders } = await start(["a", "skip", "b", "c"]);
    const bills = client.log("bills", { create: true });
    const records = await take(orders, 4);
    const [a, , b, c] = records;
    const appends = [a, b].map(async (after) => bills.produce(`for ${after?.text()}`, { after }));
    await Promise.all([...appends, b?.commit()]);
    expect(await orders.cursor("billing")).toMatchObject({ offset: 3 });
    await bills.produceBatch(["for c", "and c"], { after: c });
    expect(await orders.cursor("billing")).toMatchObject({ offset: 4 });
    const texts: string[] = [];
    for await (const record of bills.consume()) texts.push(record.text());
    expect(texts).toEqual(["for a", "for b", "for c", "and c"]);
  });

  test("is refused if the cursor has moved, and then ends the loop", async () => {
    const { cluster, client, orders } = await start();
    const late = cluster.client();
    const loop = late.log("orders").consume({ cursor: "billing", exclusive: false });
    const { value: after } = await loop.next();
    await (await take(orders, 1))[0]?.commit();
    const moved = { code: "cursor-moved", outcome: "not_applied", fields: { offset: 1 } };
    if (after === undefined) throw new Error("the loop has ended");
    await expect(late.produce("twice", { after })).rejects.toMatchObject(moved);
    await expect(loop.next()).rejects.toMatchObject(moved);
    expect(await client.endOffset()).toBe(0);
  });

  test("can be tried again after a refusal, but not after a success", async () => {
    const { client, orders } = await start();
    const [first, second] = await take(orders, 2);
    const refused = { code: "expected-offset-mismatch" };
    const wrong = client.produce("x", { after: first, expectedOffset: 7 });
    const commit = second?.commit();
    await expect(wrong).rejects.toMatchObject(refused);
    // The commit would have skipped the first record.
    await expect(commit).rejects.toMatchObject(refused);
    expect(await client.produce("x", { after: first })).toMatchObject({ offset: 0 });
    await expect(client.produce("x", { after: first })).rejects.toMatchObject({
      code: "invalid-request",
    });
    expect(await client.produce("y", { after: second })).toMatchObject({ offset: 1 });
  });

  test("never skips a record whose append has failed", async () => {
    const { client, orders } = await start();
    const [first, second] = await take(orders, 2);
    const wrong = client.produce("x", { after: first, expectedOffset: 7 });
    await expect(wrong).rejects.toMatchObject({ code: "expected-offset-mismatch" });
    await expect(client.produce("y", { after: second })).rejects.toMatchObject({
      code: "cursor-moved",
      fields: { offset: 0 },
    });
    // By committing the first record, the program gives up its append.
    await first?.commit();
    expect(await client.produce("y", { after: second })).toMatchObject({ offset: 0 });
  });

  test("can be repeated, together with all later appends that failed because of it", async () => {
    const { client, orders } = await start();
    const [first, second, third] = await take(orders, 3);
    const all = [
      client.produce("x", { after: first, expectedOffset: 7 }),
      client.produce("y", { after: second }),
      client.produce("z", { after: third }),
    ];
    const codes = (await Promise.allSettled(all)).map((each) => Reflect.get(each, "reason"));
    expect(codes).toMatchObject([
      { code: "expected-offset-mismatch" },
      { code: "cursor-moved" },
      { code: "cursor-moved" },
    ]);
    for (const after of [first, second, third]) await client.produce("again", { after });
    expect(await orders.cursor("billing")).toMatchObject({ offset: 3 });
  });

  test("that fails makes the commits that wait for it fail too, but no later ones", async () => {
    const { client, orders } = await start();
    const [first, second] = await take(orders, 2);
    const mismatch = { code: "expected-offset-mismatch" };
    const append = client.produce("x", { after: first, expectedOffset: 7 });
    const commit = second?.commit();
    await expect(append).rejects.toMatchObject(mismatch);
    await expect(commit).rejects.toMatchObject(mismatch);
    await first?.commit();
    expect(await orders.cursor("billing")).toMatchObject({ offset: 1 });
  });

  test.each([false, true])(
    "keeps its place among other appends (with a commit under way: %s)",
    async (hasCommit) => {
      const { client, orders } = await start();
      const [first, second, third] = await take(orders, 3);
      const committed = hasCommit ? first?.commit() : undefined;
      const settled: string[] = [];
      const append = async (text: string, after?: CursorRecord): Promise<unknown> =>
        client.produce(text, after && { after }).then(() => settled.push(text));
      const appends = [append("A"), append("B", second), append("C"), append("D", third)];
      await client.flush();
      expect(settled).toEqual(["A", "B", "C", "D"]);
      await Promise.all([...appends, committed]);
      const texts: string[] = [];
      for await (const record of client.consume()) texts.push(record.text());
      expect(texts).toEqual(["A", "B", "C", "D"]);
      expect(await orders.cursor("billing")).toMatchObject({ offset: 3 });
    },
  );

  test("that is given up during a commit is never made, and delays no other append", async () => {
    const { cluster, client, orders } = await start();
    const [first, second, third] = await take(orders, 3);
    await client.produce("A");
    cluster.partition([client]);
    const committed = first?.commit();
    const giving = new AbortController();
    const given = client.produce("B", { after: second, signal: giving.signal });
    const next = client.produce("C");
    giving.abort();
    await expect(given).rejects.toMatchObject({ outcome: "not_applied" });
    cluster.heal();
    expect(await next).toMatchObject({ offset: 1 });
    await committed;
    // This append would skip the second record.
    const refused = { code: "cursor-moved", fields: { offset: 1 } };
    await expect(client.produce("D", { after: third })).rejects.toMatchObject(refused);
    expect(await client.produce("B", { after: second })).toMatchObject({ offset: 2 });
    expect(await client.produce("D", { after: third })).toMatchObject({ offset: 3 });
  });

  test("needs a record from a loop with a cursor, of the same client", async () => {
    const { cluster, client, orders } = await start();
    const invalid = { code: "invalid-request" };
    const plain: object = { after: await orders.read(0) };
    await expect(orders.produce("x", plain)).rejects.toMatchObject(invalid);
    const [other] = await take(cluster.client().log("orders"), 1);
    await expect(client.produce("x", { after: other })).rejects.toMatchObject(invalid);
  });
});

describe("an exclusive loop", () => {
  const options = { cursor: "billing", exclusive: true, follow: true } as const;

  test("waits for its turn, and starts where the previous loop stopped", async () => {
    const { cluster, orders } = await start();
    const active = orders.consume(options);
    const first = await active.next();
    const standby = cluster.client().log("orders").consume(options);
    const waiting = standby.next();
    // Much longer than a claim lasts without a renewal.
    await cluster.advance(90_000);
    await first.value?.commit();
    await active.return();
    expect((await waiting).value?.text()).toBe("b");
    await standby.return();
    expect(await orders.cursor("billing")).toMatchObject({ holder: null, offset: 1 });
  });

  test("ends once another reader has taken over", async () => {
    const { cluster, orders } = await start();
    const client = cluster.client();
    const paused = client.log("orders").consume(options);
    const first = await paused.next();
    cluster.partition([client]);
    const next = await orders.consume(options).next();
    expect(next.value?.text()).toBe("a");
    cluster.heal();
    await expect(first.value?.commit()).rejects.toMatchObject({ code: "cursor-taken" });
    await expect(paused.next()).rejects.toMatchObject({ code: "cursor-taken" });
  });

  test("that is cut off gets no more records once its claim may have ended", async () => {
    const { cluster, orders } = await start(["a", "b", "c", "d"]);
    const client = cluster.client();
    const cutOff = client.log("orders").consume({ ...options, leaseMs: 30_000 });
    await cutOff.next();
    // It renews its claim several times.
    await cluster.advance(20_000);
    cluster.partition([client]);
    await cluster.advance(20_000);
    // It still has the claim.
    expect((await cutOff.next()).value?.text()).toBe("b");
    await cluster.advance(11_000);
    const late = cutOff.next();
    const ended = expect(late).rejects.toThrow(
      /^This consumer has lost the cursor "billing"\. \S+ holds it/,
    );
    const successor = orders.consume(options);
    expect((await successor.next()).value?.text()).toBe("a");
    cluster.heal();
    await ended;
    await successor.return();
  });

  test("without follow fails if its claim can't be confirmed in time", async () => {
    const { cluster } = await start();
    const client = cluster.client();
    const loop = client.log("orders").consume({ cursor: "billing", exclusive: true });
    await loop.next();
    cluster.partition([client]);
    await cluster.advance(30_000);
    await expect(loop.next()).rejects.toMatchObject({ code: "unavailable" });
  });

  test("goes on after a time without a leader", async () => {
    const { cluster, orders } = await start();
    const loop = orders.consume(options);
    await loop.next();
    const [one, other] = cluster.nodes;
    for (const node of [one, other]) node?.crash();
    await cluster.advance(60_000);
    const next = loop.next();
    for (const node of [one, other]) await node?.restart();
    const { value } = await next;
    expect(value?.text()).toBe("b");
    await value?.commit();
    await loop.return();
  });

  test("keeps its claim when the leader changes", async () => {
    const { cluster, orders } = await start();
    const loop = orders.consume(options);
    const first = await loop.next();
    for (let time = 0; time < 3; time += 1) {
      const leader = cluster.leader();
      leader?.crash();
      await cluster.advance(20_000);
      await leader?.restart();
    }
    await first.value?.commit();
    expect((await loop.next()).value?.text()).toBe("b");
    await loop.return();
  });
});
