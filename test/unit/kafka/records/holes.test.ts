/** What Kafka's clients get from a partition whose records were compacted or erased. */
import { beforeEach, expect, test } from "vitest";

import type { In, Name, Out } from "../../../../src/common/api/operations.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { BatchEncoder } from "../../../../src/kafka/records/batch-encoder.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { recordsIn, recordWith } from "../../../support/kafka-batches.ts";
import { RecordNode } from "./record-node.ts";

const highest = -3;
let node: RecordNode;
let sequence: number;

beforeEach(async () => {
  node = await RecordNode.start();
  sequence = 0;
  await call("putLog", { log: "t", settings: { compact: true, keys: true, tombstoneMs: 0 } });
});

async function call<N extends Name>(name: N, request: In<N>): Promise<Out<N>> {
  return node.run(node.core.call(name, request, { scope: everyLog }));
}

/** Sends a batch with a record for each key. */
async function send(keys: Iterable<string>, times: readonly number[] = []): Promise<void> {
  const records = [...keys].map((key, at) =>
    recordWith("value", { key: Buffer.from(key), timeMs: times[at] ?? sequence + at }),
  );
  expect(await node.send(sequence, records)).toBe(sequence);
  sequence += records.length;
}

async function compact(): Promise<void> {
  let pass = await call("compactLog", { log: "t" });
  while (!pass.isDone)
    pass = await call("compactLog", { log: "t", offset: pass.offset, waitMs: 30_000 });
}

/** Erases a key, and waits until its tombstone is gone too. */
async function erase(key: string): Promise<void> {
  const { offset: from } = await call("erase", { log: "t", key });
  for (;;) {
    const { erasures } = await call("listErasures", { log: "t", from, waitMs: 30_000 });
    if (erasures[0]?.state === "done") return;
  }
}

async function askAbout(api: string, partition: object, more: object = {}) {
  const topics = [{ name: "t", partitions: [{ index: 0, ...partition }] }];
  return node.run(node.ask(api, { topics, ...more }, { version: api === "Fetch" ? 12 : 7 }));
}

async function fetch(offset: number, { bytesMax = 2 ** 20, bytesMin = 1 } = {}): Promise<Buffer> {
  const limits = { sessionId: 0, waitMs: 100, bytesMin, bytesMax };
  const answer = await askAbout("Fetch", { offset, bytesMax }, limits);
  expect(answer).toMatchObject({ errorCode: 0 });
  return answer["records"] as Buffer;
}

function offsetsIn(batches: Buffer): number[] {
  return recordsIn(batches).map(({ offset }) => offset);
}

function batchCount(batches: Buffer): number {
  let count = 0;
  for (let at = 0; at < batches.length; at += 12 + batches.readInt32BE(at + 8)) count += 1;
  return count;
}

test("a fetch from any offset starts at the next record, whatever its limits", async () => {
  for (const keys of ["aab", "cxa", "xx", "dx"]) await send(keys);
  await compact();
  await erase("x");
  const left = [2, 3, 5, 8, 10];
  for (let offset = 0; offset <= 11; offset += 1) {
    const later = left.filter((one) => one >= offset);
    expect(offsetsIn(await fetch(offset))).toEqual(later);
    expect(offsetsIn(await fetch(offset, { bytesMin: 2 ** 20 }))).toEqual(later);
    expect(offsetsIn(await fetch(offset, { bytesMax: 1 }))).toEqual(later.slice(0, 1));
  }
  const stub = {
    key: null,
    value: null,
    headers: [[Buffer.from("proglog-removed"), expect.anything()]],
  };
  expect(recordsIn(await fetch(9))).toMatchObject([stub]);
  expect(await node.send(10, "e")).toBe(11);
  expect(offsetsIn(await fetch(9))).toEqual([11]);
});

test("no fetch has an erased record, even one that was fetched before", async () => {
  await send(["secret", "other"]);
  expect((await fetch(0)).includes("secret")).toBe(true);
  await erase("secret");
  expect((await fetch(0)).includes("secret")).toBe(false);
});

test("single survivors share a batch, and keep their offsets and times", async () => {
  for (let round = 0; round < 5; round += 1)
    await send(Array.from({ length: 200 }, (_, at) => (at % 2 === 0 ? "x" : `${round}/${at}`)));
  await compact();
  const batches = await fetch(0);
  expect(batchCount(batches)).toBe(1);
  const left = [...Array(1000).keys()].filter((at) => at % 2 === 1 || at === 998);
  expect(recordsIn(batches)).toMatchObject(left.map((at) => ({ offset: at, timeMs: at })));
  const cut = await fetch(0, { bytesMax: 1000 });
  expect(cut.length).toBeGreaterThan(970);
  expect(cut.length).toBeLessThanOrEqual(1000);
  expect(offsetsIn(cut)).toEqual(left.slice(0, offsetsIn(cut).length));
});

test("records share no batch if they are too far apart, or if their append times differ", () => {
  const encoder = new BatchEncoder({ bytesMax: Infinity, takesFirst: true });
  const records = encodeRecords([{ value: Buffer.from("value") }]);
  const places = [0, 2 ** 29, 2 ** 31, 2 ** 31 + 2, 2 ** 31 + 4, 2 ** 40].map((offset, at) => ({
    offset,
    timeMs: at < 4 ? 5 : 6,
  }));
  for (const { offset, timeMs } of places)
    encoder.add({ offset, count: 1, timestampMs: timeMs, records });
  const batches = encoder.finish();
  expect(recordsIn(batches)).toMatchObject(places.map((one) => ({ ...one, isAppendTime: true })));
  expect(batchCount(batches)).toBe(4);
});

test("a search by time finds neither a removed record nor a stub", async () => {
  const search = async (timeMs: number) => {
    const { offset, timeMs: foundMs } = await askAbout("ListOffsets", { timeMs });
    return [offset, foundMs];
  };
  await send("abacd", [90, 20, 10, 70, 50]);
  expect([await search(highest), await search(30)]).toEqual([
    [0, 90],
    [0, 90],
  ]);
  await compact();
  expect([await search(highest), await search(30)]).toEqual([
    [3, 70],
    [3, 70],
  ]);
  await erase("c");
  expect([await search(highest), await search(60)]).toEqual([
    [4, 50],
    [-1, -1],
  ]);
  for (const key of "abd") await erase(key);
  expect([await search(highest), await search(0)]).toEqual([
    [-1, -1],
    [-1, -1],
  ]);
  expect([await search(-2), await search(-1)]).toEqual([
    [0, -1],
    [9, -1],
  ]);
});

test("DeleteRecords may end inside a hole", async () => {
  await send("axxxbx");
  await compact();
  const request = { topics: [{ name: "t", partitions: [{ index: 0, offset: 2 }] }] };
  const answer = await node.run(node.ask("DeleteRecords", request));
  expect(answer).toMatchObject({ errorCode: 0, startOffset: 2 });
  expect(offsetsIn(await fetch(2))).toEqual([4, 5]);
  expect(await askAbout("ListOffsets", { timeMs: 0 })).toMatchObject({ offset: 4 });
});

test("a group that is reset to a time starts at a record, and its lag counts offsets", async () => {
  await send("xxaxx");
  await compact();
  const resetTo = async (to: In<"resetGroup">["to"]) =>
    (await call("resetGroup", { log: "t", name: "g", to })).partitions;
  expect(await resetTo(0)).toMatchObject([{ offset: 2, lag: 3 }]);
  expect(await resetTo("earliest")).toMatchObject([{ offset: 0, lag: 5 }]);
  await erase("x");
  const afterAllMs = Math.ceil(node.core.replica.nowMs()) + 1;
  expect(await resetTo(afterAllMs)).toMatchObject([{ offset: 6, lag: 0 }]);
  expect(await resetTo("latest")).toMatchObject([{ offset: 6, lag: 0 }]);
});

test("records without a key are accepted, and stay", async () => {
  expect(await node.send(0, "abc")).toBe(0);
  await compact();
  expect(offsetsIn(await fetch(0))).toEqual([0, 1, 2]);
});

test("a producer's retry of removed records gets their first offset", async () => {
  const records = [recordWith("a", { key: Buffer.from("secret") })];
  expect(await node.send(0, records)).toBe(0);
  await erase("secret");
  expect(await node.send(0, records)).toBe(0);
  expect((await fetch(0)).includes("secret")).toBe(false);
});
