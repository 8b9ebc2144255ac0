/** A record that is too large fails alone, and changes nothing for the calls around it. */
import { expect, test } from "vitest";

import { endsOf, range, simulated, textsOf } from "./fixture.ts";

const large = "x".repeat(70_000);
const tooLarge = "record-too-large not_applied";

test.each([
  [{ expectedOffset: 0 }, "expected-offset-mismatch"],
  [{ ifUnchanged: { seat: null } }, "key-changed"],
])("a later call keeps its condition %j", async (condition, code) => {
  const { client } = await simulated({ options: { maxRecordBytes: 65_536 } });
  const producer = client.log("seats", { create: { keys: true } }).producer();
  await producer.produce("sold", { key: "seat" });
  const ends = await endsOf([
    producer.produce("plain"),
    producer.produce(large),
    ...["one", "two"].map(async (idempotencyKey) => producer.produce("x", { idempotencyKey })),
    producer.produce("sold again", { key: "seat", ...condition }),
  ]);
  expect(ends).toEqual(["ok", tooLarge, "ok", "ok", `${code} not_applied`]);
});

test.each([0, 2, 1])("400 neighbours still share commits (a key in every %i)", async (every) => {
  const { client, commitsOf } = await simulated({ options: { maxRecordBytes: 65_536 } });
  const log = client.log("readings", { create: true });
  await log.endOffset();
  const send = async (text: string, nth: number) =>
    log.produce(nth === 10 ? large : text, nth % every === 0 ? { idempotencyKey: text } : {});
  expect(await commitsOf(async () => endsOf(range(400).map(send)))).toBeLessThan(10);
  expect(await textsOf(log)).toEqual(range(400).toSpliced(10, 1));
});

test("the results behind a refused one fail together", async () => {
  const { client, cluster } = await simulated({ options: { maxRecordBytes: 65_536 } });
  const log = client.log("results", { create: true });
  await client.produceBatch(range(400));
  for await (const records of client.batches({ cursor: "c" })) {
    const startMs = cluster.nowMs;
    const ends = await endsOf(
      records.map(async (after) => log.produce(after.offset === 1 ? large : "x", { after })),
    );
    expect(ends).toEqual(["ok", tooLarge, ...range(398).fill("cursor-moved not_applied")]);
    expect(cluster.nowMs - startMs).toBeLessThan(300);
    break;
  }
  expect(await client.cursor("c")).toMatchObject({ offset: 1 });
});
