/** A record that is too large fails alone, and changes nothing for the calls around it. */
import { expect, test } from "vitest";

import { endsOf, simulated } from "./scene.js";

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
