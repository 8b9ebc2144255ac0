/** Which calls must stay out of a shared append. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { all } from "../queues/cluster.ts";
import { endsOf, range, simulated, textsOf } from "./fixture.ts";

async function loop(count: number) {
  const scene = await simulated({ options: { maxRecordBytes: 1024 } });
  const { client } = scene;
  const log = client.log("results", { create: true });
  await log.produce("first");
  await client.produceBatch(range(count));
  const records = await all(client.consume({ cursor: "pipe" }));
  const at = (nth: number) => present(records[nth], "the loop has read the record");
  return { ...scene, log, records, at };
}

test("a commit that comes while a shared append is under way still moves the cursor", async () => {
  const { cluster, client, log, at } = await loop(3);
  const calls = [log.produce("0", { after: at(0) }), at(1).commit()];
  await cluster.advance(1);
  await Promise.all([...calls, at(2).commit()]);
  expect(await client.cursor("pipe")).toMatchObject({ offset: 3 });
});

test("a call that is aborted just before its shared append leaves is never sent", async () => {
  const { cluster, log, at } = await loop(3);
  // After a pause, the loop first checks that its log wasn't restored.
  await cluster.advance(5000);
  const ends = await endsOf([
    log.produce("0", { after: at(0) }),
    at(1).commit(),
    log.produce("2", { after: at(2), signal: cluster.timeoutSignal(1) }),
  ]);
  expect(ends).toEqual(["ok", "ok", "unavailable not_applied"]);
  expect(await textsOf(log)).toEqual(["first", "0"]);
});

test("shared appends grow again after a refusal", async () => {
  const { log, records, at, commitsOf } = await loop(128);
  await endsOf([log.produce("x".repeat(20_000), { after: at(0) }), at(1).commit()]);
  const again = async (): Promise<unknown> =>
    Promise.all(
      records.map(async (after, nth) => (nth % 2 ? after.commit() : log.produce("x", { after }))),
    );
  expect(await commitsOf(again)).toBeLessThan(12);
});

test("a call with w keeps its time if it follows one that has less", async () => {
  const { cluster, client } = await simulated();
  await client.endOffset();
  cluster.followers()[0]?.slowDisk({ ms: 300 });
  const producer = client.producer();
  const calls = [100, 9000].map(async (timeoutMs) =>
    producer.produce("x", { w: "all", timeoutMs }),
  );
  expect(await endsOf(calls)).toEqual(["write-concern-timeout applied", "ok"]);
});
