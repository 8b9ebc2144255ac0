/** The newest records in memory: never a wrong one, and usually the one that is asked for. */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { NewestRecords } from "../../../../src/replica/keys/newest-records.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

/** One log, whose true records are in `stored`. */
function start(bytesMax: number) {
  const stored: ({ readonly key: string; readonly record: RecordBatch } | undefined)[] = [];
  const logs = {
    startOffset: 0,
    replacedCount: 0,
    rewritten: (_: { log: number }): void => undefined,
    boundsOf: () => ({ startOffset: logs.startOffset, endOffset: stored.length }),
    onRewritten: (listener: never) => void (logs.rewritten = listener),
  };
  const newest = new NewestRecords(logs, bytesMax);
  let serial = 0;
  const store = (key: string, offset: number, timestampMs: number) => {
    const records = encodeRecords([{ key, value: Buffer.from(`${(serial += 1)}`) }]);
    stored[offset] = { key, record: { offset, count: 1, timestampMs, records } };
    return records;
  };
  const append = (keys: readonly string[], isSeen = true): void => {
    const offset = stored.length;
    const records = Buffer.concat(keys.map((key, nth) => store(key, offset + nth, offset)));
    if (isSeen) newest.add(1, { offset, count: keys.length, timestampMs: offset, records });
    // The caller may use its buffer again.
    records.fill(0);
  };
  const truth = (key: string) =>
    stored.findLast((one, offset) => one?.key === key && offset >= logs.startOffset)?.record;
  /** @returns True for a hit. */
  const last = (key: string): boolean => {
    const [found, record] = [newest.find(1, key), truth(key)];
    if (found !== undefined) expect(found).toEqual(record);
    else if (record !== undefined) newest.keeperFor(1, key)(record);
    return found !== undefined;
  };
  return { newest, logs, stored, store, append, truth, last };
}

const keysOf = (count: number, prefix = "k") =>
  Array.from({ length: count }, (_, nth) => `${prefix}${nth}`);

test.each([1, 2, 3, 4])("seed %i: whatever happens to the log, each hit is exact", (seed) => {
  const random = new SeededRandom(seed, "newest");
  const { newest, logs, stored, store, append, truth, last } = start(2000 * 2 ** seed);
  const keys = [...keysOf(12), "é", "Ã©"];
  const some = (count: number) => Array.from({ length: count }, () => random.pick(keys));
  const lateReads: (() => void)[] = [];
  let hitCount = 0;
  for (let step = 0; step < 4000; step += 1) {
    const key = random.pick(keys);
    const [record, roll] = [truth(key), random.next()];
    if (roll < 0.25) append(some(random.pick([1, 1, 1, 2, 5, 40])), random.chance(0.98));
    else if (roll < 0.26) logs.startOffset = Math.max(logs.startOffset, stored.length - 5);
    else if (roll < 0.27 && record !== undefined) {
      stored[record.offset] = undefined;
      logs.rewritten({ log: 1 });
    } else if (roll < 0.28 && record !== undefined) {
      store(key, record.offset, 0);
      logs.replacedCount += 1;
    } else if (roll < 0.285) newest.clear();
    else if (roll < 0.4 && record !== undefined) {
      const keep = newest.keeperFor(1, key);
      lateReads.push(() => keep(record));
    } else if (roll < 0.52) lateReads.shift()?.();
    else hitCount += Number(last(key));
  }
  expect(hitCount).toBeGreaterThan(300);
});

test("appends and reads both fill it", () => {
  const { append, last } = start(100_000);
  append(["read"], false);
  append(["written"]);
  expect([last("written"), last("read"), last("read")]).toEqual([true, false, true]);
});

test("a key that is read now and then stays, while others are displaced", () => {
  const { append, last } = start(20_000);
  append(["hot", "cold"]);
  for (const key of keysOf(500)) {
    append([key]);
    expect(last("hot")).toBe(true);
  }
  expect(last("cold")).toBe(false);
});

test("after a bulk load, each read lists only a few of its keys", () => {
  const { append, last } = start(8_000_000);
  for (let nth = 0; nth < 6; nth += 1) append(keysOf(1000, `${nth}-`));
  expect([last("0-0"), last("0-0")]).toEqual([false, true]);
});

test("nothing stays after an erasure's wipe", () => {
  const { newest, append, last } = start(100_000);
  append(["a"]);
  newest.clear();
  expect(last("a")).toBe(false);
});

test("an append that is larger than the memory displaces nothing of other logs", () => {
  const { newest, append, last } = start(20_000);
  append(["a"]);
  const records = encodeRecords([{ key: "large", value: Buffer.alloc(30_000) }]);
  for (const offset of [0, 1]) newest.add(2, { offset, count: 1, timestampMs: 0, records });
  expect(last("a")).toBe(true);
});
