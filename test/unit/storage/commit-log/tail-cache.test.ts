import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { describe, expect, test } from "vitest";

import { TailCache, TailLimit } from "../../../../src/storage/commit-log/tail-cache.ts";

function batch(offset: number, bytes = 100) {
  return { offset, count: 10, timestampMs: 1, records: Buffer.alloc(bytes) };
}

describe("a tail cache", () => {
  test("keeps the newest written batches within its limit", () => {
    const cache = new TailCache(new TailLimit(1000));
    for (let offset = 0; offset < 5000; offset += 10) {
      cache.written(cache.add(batch(offset)));
      expect(cache.bytes).toBeLessThanOrEqual(1000);
    }
    expect(cache.startOffset).toBe(4900);
    expect(cache.read(4899, 100)).toBeUndefined();
    expect(cache.read(4999, 100)?.map(({ offset }) => offset)).toEqual([4990]);
  });

  test("keeps no more batches than its limit, however small they are", () => {
    const cache = new TailCache(new TailLimit(1000, 5));
    for (let offset = 0; offset < 500; offset += 10) cache.written(cache.add(batch(offset, 1)));
    expect(cache.startOffset).toBe(450);
    expect(cache.bytes).toBe(5);
  });

  test("keeps every unwritten batch, and all batches after it", () => {
    const cache = new TailCache(new TailLimit(1000));
    const first = cache.add(batch(0));
    for (let offset = 10; offset < 1000; offset += 10) cache.written(cache.add(batch(offset)));
    expect(cache.startOffset).toBe(0);
    expect(cache.bytes).toBe(10_000);
    cache.written(first);
    expect(cache.startOffset).toBe(900);
    expect(cache.bytes).toBe(1000);
  });

  test("reads from within a batch, at least one batch, and no more than asked for", () => {
    const cache = new TailCache(new TailLimit(100_000));
    for (let offset = 0; offset < 1000; offset += 10) cache.add(batch(offset));
    for (let offset = 0; offset < 1000; offset += 1) {
      const found = cache.read(offset, 250) ?? [];
      expect(found[0]?.offset).toBe(Math.floor(offset / 10) * 10);
      expect(found).toHaveLength(Math.min(2, 100 - Math.floor(offset / 10)));
    }
    expect(cache.read(5, 0)).toHaveLength(1);
    cache.clear();
    expect(cache.read(5, 0)).toBeUndefined();
  });

  test("starts again after it's cleared", () => {
    const cache = new TailCache(new TailLimit(1000));
    for (let offset = 0; offset < 500; offset += 10) cache.written(cache.add(batch(offset)));
    cache.clear();
    expect(cache.bytes).toBe(0);
    cache.add(batch(900));
    expect(cache.startOffset).toBe(900);
    expect(cache.read(905, 0)?.map(({ offset }) => offset)).toEqual([900]);
  });

  test("leaves the shared limit as it was after it's cleared", () => {
    const limit = new TailLimit(1000, 5);
    const fill = (cache: TailCache): void => {
      for (let offset = 0; offset < 500; offset += 10) cache.written(cache.add(batch(offset, 1)));
    };
    const resting = new TailCache(limit);
    fill(resting);
    resting.clear();
    const other = new TailCache(limit);
    fill(other);
    expect(other.startOffset).toBe(450);
  });

  test("gives way to a busier one that shares its limit", () => {
    const limit = new TailLimit(1000);
    const fill = (cache: TailCache, count: number): void => {
      for (let at = 0; at < count; at += 1) cache.written(cache.add(batch(at * 10)));
    };
    const resting = [new TailCache(limit), new TailCache(limit)];
    for (const cache of resting) fill(cache, 4);
    const busy = new TailCache(limit);
    fill(busy, 50);
    expect([...resting, busy].map(({ bytes }) => bytes)).toEqual([0, 0, 1000]);
  });

  test("keeps to the shared limit even if another cache has only unwritten batches", () => {
    const limit = new TailLimit(1000);
    new TailCache(limit).add(batch(0, 600));
    const cache = new TailCache(limit);
    for (let offset = 0; offset < 100; offset += 10) {
      cache.written(cache.add(batch(offset)));
      expect(cache.bytes).toBeLessThanOrEqual(400);
    }
  });

  test("drops what is trimmed, except for the batch at the start and unwritten ones", () => {
    const cache = new TailCache(new TailLimit(1000));
    const batches = [0, 10, 20, 30].map((offset) => cache.add(batch(offset)));
    for (const cached of batches.slice(0, 3)) cache.written(cached);
    cache.trim(15);
    expect([cache.startOffset, cache.bytes]).toEqual([10, 300]);
    cache.trim(20);
    expect(cache.startOffset).toBe(20);
    cache.trim(1000);
    expect([cache.startOffset, cache.bytes]).toEqual([30, 100]);
  });

  test("frees the memory of dropped batches", async () => {
    setFlagsFromString("--expose-gc");
    const collect = runInNewContext("gc") as () => void;
    const cache = new TailCache(new TailLimit(1000));
    const dropped: WeakRef<object>[] = [];
    const fill = (): void => {
      for (let offset = 0; offset < 1000; offset += 10) {
        const fresh = batch(offset);
        if (offset < 900) dropped.push(new WeakRef(fresh.records));
        cache.written(cache.add(fresh));
      }
    };
    fill();
    await new Promise((resolve) => {
      setImmediate(resolve);
    });
    collect();
    expect(dropped.filter((reference) => reference.deref() !== undefined)).toEqual([]);
  });
});
