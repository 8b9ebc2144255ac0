/** The cache for evicted segments: what it asks the bucket for, and how its waits end. */
import { expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { BucketError } from "../../../../src/storage/bucket/bucket.ts";
import { ObjectReads } from "../../../../src/storage/bucket/object-reads.ts";
import type { StoredRef } from "../../../../src/storage/commit-log/bucket/remote-segments.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { manualClock, settled } from "../simulated.ts";

const mebibyte = 2 ** 20;
const chunk = 256 * 1024;
/** Every object has these bytes. Each four of them say where they are. */
const object = Buffer.from(Uint32Array.from({ length: 6 * mebibyte }, (_, at) => at).buffer);

function refOf(nth: number, log = nth): StoredRef {
  const sizes = { storeBytes: object.length, indexBytes: 100, keysBytes: 0 };
  const stored = { name: `o${nth}`, ...sizes, isCompressed: false, firstMs: 0, lastMs: 0 };
  return { log, baseOffset: nth, endOffset: nth + 1, bytes: object.length, checksum: 0, stored };
}

type Verdict = "ok" | "hang" | "short" | Error | { readonly delayMs: number };

function start(cacheBytes = 64 * mebibyte) {
  const clock = manualClock();
  const asked: { position: number; bytes: number; signal: AbortSignal; isOpen: boolean }[] = [];
  const bucket = { verdict: (_nth: number): Verdict => "ok", openBytesMax: 0 };
  const open = () => asked.filter(({ isOpen, signal }) => isOpen && !signal.aborted);
  const reads = new ObjectReads({
    ...{ clock, cacheBytes },
    async get(_, { position, bytes }, signal) {
      const request = { position, bytes, signal, isOpen: true };
      const verdict = bucket.verdict(asked.push(request) - 1);
      const openBytes = open().reduce((sum, one) => sum + one.bytes, 0);
      bucket.openBytesMax = Math.max(bucket.openBytesMax, openBytes);
      if (verdict === "hang") await new Promise(() => undefined);
      if (typeof verdict === "object" && "delayMs" in verdict) {
        await new Promise<void>((resolve) => clock.setTimer(verdict.delayMs, resolve));
      }
      request.isOpen = false;
      if (verdict instanceof Error) throw verdict;
      return object.subarray(position, position + bytes - (verdict === "short" ? 1 : 0));
    },
  });
  const read = async (nth: number, position: number, bytes = 100, log = nth): Promise<Buffer> => {
    const got = await reads.open(refOf(nth, log)).read(position, bytes);
    expect(got.equals(object.subarray(position, position + bytes))).toBe(true);
    return got;
  };
  const pass = async (ms: number, stepMs = 50): Promise<void> => {
    for (let left = ms; left > 0; left -= stepMs) {
      await settled(1);
      clock.advance(stepMs);
    }
    await settled(1);
  };
  const gotBytes = (): number => asked.reduce((sum, { bytes }) => sum + bytes, 0);
  return { clock, reads, asked, bucket, open, read, pass, gotBytes };
}

/** Notes how a read has ended. */
function watch(reading: Promise<unknown>): { end?: unknown } {
  const state: { end?: unknown } = {};
  reading.then(
    () => (state.end = "ok"),
    (error: unknown) => (state.end = error instanceof ProglogError ? error.code : error),
  );
  return state;
}

test("reads of one MiB share a request, and get copies", async () => {
  const { read, asked } = start();
  const [first] = await Promise.all([read(1, mebibyte + 8, 5000), read(1, mebibyte + 900_000)]);
  await read(1, mebibyte + 500_000);
  expect(asked).toMatchObject([{ position: mebibyte, bytes: mebibyte }]);
  expect(first.buffer.byteLength).toBeLessThan(100_000);
  await read(1, 2 * mebibyte - 10, 2 * mebibyte);
  expect(asked.slice(1)).toMatchObject([{ position: 2 * mebibyte, bytes: 2 * mebibyte }]);
  expect(await read(1, object.length - 10)).toHaveLength(10);
});

test("a sequential read prefetches four 4 MiB ranges, and does so at once in the next segment", async () => {
  const { read, asked, gotBytes } = start();
  for (let at = 0; at <= mebibyte; at += chunk) await read(1, at, chunk, 0);
  expect(asked.map(({ bytes }) => bytes / mebibyte)).toEqual([1, 1, 4, 4, 4, 4]);
  for (let at = mebibyte + chunk; at < object.length; at += chunk) await read(1, at, chunk, 0);
  expect(gotBytes()).toBe(object.length);
  asked.length = 0;
  await read(2, 0, chunk, 0);
  expect(asked.map(({ bytes }) => bytes / mebibyte)).toEqual([1, 4, 4, 4, 4]);
});

test.each([
  [10, 50],
  [10, 3000],
  [100, 50],
])("%i readers that pause for %i ms download few bytes twice", async (count, pauseMs) => {
  const { read, pass, gotBytes, bucket, clock } = start();
  bucket.verdict = () => ({ delayMs: 30 });
  const bytes = count === 100 ? 3 * mebibyte : object.length;
  const readers = Array.from({ length: count }, async (_, nth) => {
    for (let at = 0; at < bytes; at += chunk) {
      await read(nth, at, chunk);
      await new Promise<void>((resolve) => clock.setTimer(pauseMs, resolve));
    }
  });
  const all = watch(Promise.all(readers));
  while (all.end === undefined) await pass(pauseMs, pauseMs === 50 ? 50 : 500);
  expect(all.end).toBe("ok");
  expect(gotBytes()).toBeLessThanOrEqual(count * bytes * (count === 100 ? 1.5 : 1));
});

test("the least recently used ranges leave, and a read may exceed the cache", async () => {
  const { read, asked } = start(4 * mebibyte);
  for (const nth of [1, 2, 3, 4, 1, 5, 1, 3, 4]) await read(nth, 0);
  expect(asked).toHaveLength(5);
  await read(2, 0);
  expect(asked).toHaveLength(6);
  await Promise.all([read(6, 0, 9 * mebibyte), read(7, 0, 9 * mebibyte)]);
  await read(6, 0);
  expect(asked).toHaveLength(9);
});

test("a slow request is repeated after a second, and either answer counts", async () => {
  const { read, asked, bucket, pass, open } = start();
  bucket.verdict = (nth) => (nth === 0 ? "hang" : "ok");
  const first = watch(read(1, 0));
  await pass(950);
  expect([first.end, asked.length]).toEqual([undefined, 1]);
  await pass(50);
  expect([first.end, asked.length, open().length]).toEqual(["ok", 2, 0]);
  bucket.verdict = () => ({ delayMs: 4000 });
  const second = watch(read(2, 0));
  await pass(4000);
  expect([second.end, open().length]).toEqual(["ok", 0]);
});

test("a failed request is repeated, with pauses, for five seconds", async () => {
  const { read, asked, bucket, pass, clock } = start();
  bucket.verdict = (nth) => (nth === 1 ? "ok" : new BucketError("unavailable", "down"));
  const [first] = [watch(read(1, 0))];
  await pass(100);
  const second = watch(read(2, 0));
  await pass(4950);
  expect([first.end, second.end]).toEqual(["ok", undefined]);
  await pass(50);
  expect([second.end, clock.pendingCount]).toEqual(["unavailable", 0]);
  expect(asked.length).toBeLessThan(12);
});

test.each([
  [64, 32],
  [8, 8],
])("with a cache of %i MiB, %i requests hang, and all reads end in time", async (size, count) => {
  const { read, bucket, pass, open, clock } = start(size * mebibyte);
  bucket.verdict = () => "hang";
  const all = Array.from({ length: 1100 }, (_, nth) => watch(read(nth, 0)));
  await pass(4950);
  expect([open().length, bucket.openBytesMax]).toEqual([count, count * mebibyte]);
  expect(all.filter(({ end }) => end === undefined)).toHaveLength(1024);
  await pass(50);
  expect(new Set(all.map(({ end }) => end))).toEqual(new Set(["unavailable"]));
  expect([open().length, clock.pendingCount]).toEqual([0, 0]);
  bucket.verdict = () => "ok";
  await read(1, 0);
});

test("requests that hang release their permits, even if readers keep coming", async () => {
  const { read, bucket, pass } = start();
  bucket.verdict = (nth) => (nth < 32 ? "hang" : "ok");
  const wave = () => Array.from({ length: 32 }, (_, nth) => watch(read(nth, 0)));
  wave();
  await pass(3000);
  const second = wave();
  await pass(3000);
  expect(new Set(second.map(({ end }) => end))).toEqual(new Set(["ok"]));
});

test("a missing or short object is damage, and a final error isn't repeated", async () => {
  const { read, bucket, asked, reads } = start();
  for (const verdict of [new BucketError("not-found", "gone"), "short"] as const) {
    bucket.verdict = () => verdict;
    await expect(read(1, 0)).rejects.toBeInstanceOf(DamageError);
    await expect(reads.indexOf(refOf(1))).rejects.toBeInstanceOf(DamageError);
  }
  bucket.verdict = () => new ProglogError("unavailable", "another bucket");
  await expect(read(1, 0)).rejects.toThrow("another bucket");
  expect(asked).toHaveLength(5);
});

test("`forget` drops an object's ranges, and `close` ends all waits", async () => {
  const { read, bucket, asked, reads, open, clock } = start();
  await read(1, 0);
  reads.forget(refOf(1));
  await read(1, 0);
  expect(asked).toHaveLength(2);
  bucket.verdict = () => "hang";
  const all = Array.from({ length: 40 }, (_, nth) => watch(read(2 + nth, 0)));
  reads.close();
  all.push(watch(read(1, 0)));
  await settled();
  expect(new Set(all.map(({ end }) => end))).toEqual(new Set(["unavailable"]));
  expect([open().length, clock.pendingCount]).toEqual([0, 0]);
});

test("other bytes in the place of the index are damage", async () => {
  const { stored, ...ref } = refOf(1);
  await expect(
    start().reads.indexOf({ ...ref, stored: { ...stored, storeBytes: 8 } }),
  ).rejects.toThrow("index is damaged");
});

test("a read of two ranges waits for the slower one, even after `forget`", async () => {
  const { read, reads, bucket, pass } = start();
  bucket.verdict = (nth) => ({ delayMs: 100 + 200 * nth });
  const both = [watch(read(1, 0)), watch(read(1, mebibyte - 10))];
  reads.forget(refOf(1));
  await pass(200);
  expect(both).toEqual([{ end: "ok" }, {}]);
  await pass(200);
  expect(both).toEqual([{ end: "ok" }, { end: "ok" }]);
});
