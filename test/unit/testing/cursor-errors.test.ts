/** What a program is told when its records are trimmed, or when it was away for too long. */
import { expect, test } from "vitest";

import type { CursorRecord } from "../../../src/client/grpc/cursors/cursor-record.ts";
import { TestCluster } from "../../../src/testing/index.ts";

async function nextOf(loop: AsyncGenerator<CursorRecord, void>): Promise<CursorRecord> {
  const { value } = await loop.next();
  if (value === undefined) throw new Error("the loop has ended");
  return value;
}

test("a reader whose records were trimmed gets an error, and can continue at any offset", async () => {
  await using cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  const client = cluster.client();
  await client.createLog("orders", { retentionMs: 2000 });
  const orders = client.log("orders");
  await orders.produceBatch(["a", "b", "c"]);
  const loop = orders.consume({ cursor: "billing" });
  await (await nextOf(loop)).commit();
  await loop.return();
  await cluster.advance(5000);
  await orders.produce("d");

  // If the loop skipped the trimmed records, the program wouldn't notice that they are missing.
  for (const exclusive of [false, true]) {
    await expect(orders.consume({ cursor: "billing", exclusive }).next()).rejects.toMatchObject({
      code: "offset-trimmed",
      fields: { startOffset: 3 },
    });
  }
  expect(await orders.cursor("billing")).toMatchObject({
    offset: 1,
    lag: 1,
    deleted: 2,
    holder: null,
  });
  await orders.setCursor("billing", 3);
  expect((await nextOf(orders.consume({ cursor: "billing" }))).text()).toBe("d");
});

test("a worker that was cut off for longer than its claim lasts can't write any outputs", async () => {
  await using cluster = await TestCluster.start({ nodes: 3, seed: 2 });
  const client = cluster.client();
  for (const name of ["orders", "bills"]) await client.createLog(name);
  await client.log("orders").produceBatch(["a", "b", "c"]);
  const options = { cursor: "billing", exclusive: true, follow: true } as const;
  const worker = cluster.client();
  const records = worker.log("orders").consume(options);
  const first = await nextOf(records);
  const second = await nextOf(records);
  await worker.log("bills").produce("bill for a", { after: first });

  cluster.partition([worker]);
  const next = await nextOf(client.log("orders").consume(options));
  expect(next.text()).toBe("b");
  cluster.heal();
  const late = worker.log("bills").produce("late bill for b", { after: second });
  await expect(late).rejects.toMatchObject({ code: "cursor-taken", outcome: "not_applied" });
  await client.log("bills").produce("bill for b", { after: next });
  const bills: string[] = [];
  for await (const record of client.log("bills").consume()) bills.push(record.text());
  expect(bills).toEqual(["bill for a", "bill for b"]);
});
