/** Reads by shard: which records a consumer gets, and which reads the consumers share. */
import { expect, test } from "vitest";

import { shardOf } from "../../../../src/common/api/cursors/shares.ts";
import type { Shards } from "../../../../src/common/api/keys/keys.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import {
  decodeBatch,
  decodeRecord,
  encodeRecords,
  recordAttributes,
} from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { finish } from "../../../../src/common/work-budget.ts";
import type { Lane } from "../../../../src/common/work-budget.ts";
import { ShardChunks } from "../../../../src/service/keys/shard-chunks.ts";
import { ofShards, shardAt } from "../../../../src/service/keys/shard-filter.ts";
import { ShardReader } from "../../../../src/service/keys/shard-reader.ts";
import { ManualClock } from "../../client/manual-clock.ts";

const lane: Lane = {
  take: () => undefined,
  takeNow: () => true,
  run: async (steps) => Promise.resolve(finish(steps)),
};
const [count, perRead] = [2000, 100];

/** A log of single appends of 1 kB, which is read 100 at a time. */
function world(bytesMax = Infinity) {
  const clock = new ManualClock();
  const chunks = new ShardChunks(clock, lane, bytesMax);
  const batches = Array.from({ length: count }, (_, offset): RecordBatch => {
    const key = offset % 7 === 0 ? {} : { key: `car-${offset % 300}` };
    const records = encodeRecords([{ ...key, value: Buffer.alloc(1000, `${offset}`) }]);
    return { offset, count: 1, timestampMs: 5 * offset, records };
  });
  const log = { generation: 0, readCount: 0, damagedAt: Infinity };
  const read = async (offset: number): Promise<RecordBatch[]> => {
    log.readCount += 1;
    if (offset === log.damagedAt) throw new Error("damaged");
    return Promise.resolve(batches.slice(offset, offset + perRead));
  };
  const readerOf = (shards: Shards): ShardReader =>
    new ShardReader({
      shards,
      lane,
      isAtHand: (offset) => offset < count,
      chunkAt: async (offset) => chunks.at(log, offset, async () => read(offset)),
    });
  const readAll = async (shards: Shards, from = 0, to = count) => {
    const reader = readerOf(shards);
    const got: RecordBatch[] = [];
    for (let next = from; next < to; next = got.at(-1)?.offset ?? to)
      got.push(...((await reader.next(next, to)) ?? []));
    return got.flatMap((batch) => [...decodeBatch(batch)]);
  };
  const stored = () => batches.flatMap((batch) => [...decodeBatch(batch)]);
  return { clock, chunks, batches, log, readerOf, readAll, stored };
}

function shareOf(nth: number, of: number, first = 0): Shards {
  const all = Array.from({ length: 256 }, (_, shard) => shard);
  return new Map(all.filter((shard) => shard % of === nth).map((shard) => [shard, first]));
}

const placesOf = (records: readonly { offset: number; timestampMs: number; value: Buffer }[]) =>
  records.map(({ offset, timestampMs, value }) => `${offset} ${timestampMs} ${value.toString()}`);

test("each consumer gets its own records, and together they read the log once", async () => {
  const { log, readAll, stored } = world();
  const shares = Array.from({ length: 12 }, (_, nth) => shareOf(nth, 12));
  const got = await Promise.all(shares.slice(1).map(async (shards) => readAll(shards)));
  // This one comes later.
  got.unshift(await readAll(shareOf(0, 12)));
  const wanted = shares.map((shards) => stored().filter((record) => shards.has(shardOf(record))));
  expect(got.map(placesOf)).toEqual(wanted.map(placesOf));
  expect(log.readCount).toBe(count / perRead);
});

test("a read keeps to its range and to each shard's first offset, within shared chunks", async () => {
  const { log, readAll, stored } = world();
  await readAll(shareOf(0, 2));
  const got = await readAll(new Map([...shareOf(0, 2), ...shareOf(1, 2, 433)]), 150, 777);
  const isWanted = (record: { offset: number }) =>
    shardOf(record) % 2 === 0 || record.offset >= 433;
  expect(placesOf(got)).toEqual(placesOf(stored().slice(150, 777).filter(isWanted)));
  expect(log.readCount).toBe(count / perRead);
});

test("no consumer gets a record that a rewrite has removed since its chunk was read", async () => {
  const { batches, log, readAll } = world();
  await readAll(shareOf(0, 1));
  batches[5] = holeOf(5, 1, 25);
  log.generation += 1;
  const offsets = (await readAll(shareOf(0, 1), 0, 8)).map(({ offset }) => offset);
  expect(offsets).toEqual([0, 1, 2, 3, 4, 6, 7]);
});

test("one call returns a bounded part of a backlog, and passes nothing beyond its end", async () => {
  const reader = world().readerOf(shareOf(0, 1));
  expect((await reader.next(0, count))?.at(-1)).toMatchObject({ offset: 200, count: 0 });
  expect((await reader.next(200, 250))?.at(-1)).toMatchObject({ offset: 250, count: 0 });
});

test("no consumer gets the chunk of another log", async () => {
  const { chunks, readAll } = world();
  await readAll(shareOf(0, 1));
  const read = async (): Promise<RecordBatch[]> => Promise.resolve([holeOf(0, 3, 1)]);
  expect(await chunks.at({ generation: 0 }, 0, read)).toEqual({ from: 0, to: 3, parts: [] });
});

test("a filter keeps the record at a shard's first offset, and reports the one before", () => {
  const records = encodeRecords([{ value: Buffer.alloc(1) }]);
  const batch = { offset: 9, count: 1, timestampMs: 1, records };
  expect(ofShards(batch, shareOf(0, 1, 9))).toEqual([batch]);
  expect(ofShards(batch, shareOf(0, 1, 10))).toMatchObject([{ offset: 10, count: 0 }]);
});

test("the records before an error arrive, and a failed read isn't remembered", async () => {
  const { log, readerOf } = world();
  const reader = readerOf(shareOf(0, 12));
  log.damagedAt = 300;
  expect((await reader.next(0, count))?.at(-1)).toMatchObject({ offset: 300, count: 0 });
  await expect(reader.next(300, count)).rejects.toThrow("damaged");
  log.damagedAt = Infinity;
  expect((await reader.next(300, count))?.at(-1)?.offset).toBeGreaterThan(300);
});

test("the chunks keep to their limit, and are dropped once nobody uses them", async () => {
  const { clock, log, readAll } = world(350_000);
  const readsFrom = async (from: number): Promise<number> => {
    log.readCount = 0;
    await readAll(shareOf(0, 2), from);
    return log.readCount;
  };
  expect([await readsFrom(0), await readsFrom(1700), await readsFrom(1600)]).toEqual([20, 0, 4]);
  await clock.advance(10_000);
  expect(await readsFrom(1700)).toBe(3);
});

test.each([
  ["no key", 0, undefined],
  ["an empty key", recordAttributes.hasKey, []],
  ["an ASCII key", recordAttributes.hasKey, [...Buffer.from("vehicle-7")]],
  ["a key in UTF-8", recordAttributes.hasKey, [...Buffer.from("Köln")]],
  ["a text key that isn't UTF-8", recordAttributes.hasKey, [0x61, 0xff, 0xfe]],
  ["a binary key", recordAttributes.hasKey | recordAttributes.hasKeyBytes, [0x61, 0xff, 0xfe]],
])("node and client agree on the shard of a record with %s", (_, attributes, key) => {
  const value = Buffer.from(key === undefined ? [] : [0, key.length, ...key]);
  const records = encodeRecords([{ attributes, value }]);
  const offset = 2 ** 40 + 1000;
  expect(shardAt(offset, records, 0)).toBe(shardOf({ offset, ...decodeRecord(records, 0) }));
});
