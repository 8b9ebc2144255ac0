/**
 * An index never misses a key, whatever width its stored runs and the bucket's segment keys have.
 */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { SegmentKeysBuilder } from "../../../../src/storage/bucket/segment-keys.ts";
import type { StoredRef } from "../../../../src/storage/commit-log/bucket/remote-segments.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { narrowKeys, wideKeys } from "../../../../src/storage/keys/key-width.ts";
import type { KeyWidth } from "../../../../src/storage/keys/key-width.ts";
import { RecentKeys } from "../../../../src/storage/keys/recent-keys.ts";
import { writeRun } from "../../../../src/storage/keys/run-file.ts";
import { quickDisk } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

const widths = { narrow: narrowKeys, wide: wideKeys };
const mixed = [1, 64, 65, 254, 255, 999].flatMap((bytes) =>
  ["a", "b"].map((end) => end.padStart(bytes)),
);
const widest = Array.from({ length: 3000 }, (_, nth) => `${nth}`.padStart(254));

function batchOf(keys: readonly string[], offset = 0) {
  const records = encodeRecords(keys.slice(offset).map((key) => ({ key, value: Buffer.of(1) })));
  return { offset, count: keys.length - offset, timestampMs: 1, records };
}

/** A log whose one segment is evicted. */
function evictedLog(keys: readonly string[], width: KeyWidth) {
  const notes = new SegmentKeysBuilder(width);
  notes.add(batchOf(keys));
  const [all, endOffset] = [Buffer.concat(notes.finish()), keys.length];
  const ref = { baseOffset: 0, endOffset, stored: { name: "object", keysBytes: all.length } };
  const evicted = {
    at: () => ref as StoredRef,
    readKeys: async (_: StoredRef, { position, bytes }: Record<"position" | "bytes", number>) =>
      all.subarray(position, position + bytes),
  };
  const read = vi.fn(async (offset: number) => [batchOf(keys, offset)]);
  return { startOffset: 0, endOffset, generation: 0, segments: [], evicted, read };
}

async function open(log: ReturnType<typeof evictedLog>, width: KeyWidth, disk = quickDisk()) {
  const own = { width, log, directory: "keys", onFault: vi.fn(), recentMax: 1000 };
  const index = await KeyIndex.open({ ...sharedParts(disk), ...own });
  onTestFinished(async () => {
    await index.close();
    expect(own.onFault).not.toHaveBeenCalled();
  });
  return index;
}

async function expectAll(index: KeyIndex, keys: readonly string[]): Promise<void> {
  await index.catchUp();
  const found = await Promise.all(keys.map(async (key) => index.firstFrom(key, 0)));
  expect(found).toEqual([...keys.keys()]);
}

describe.each(Object.entries(widths))("a %s index", (_name, width) => {
  test.each(Object.entries(widths))("with %s runs", async (_, stored) => {
    const [disk, log] = [quickDisk(), evictedLog(mixed, stored)];
    const first = await open(log, stored, disk);
    await first.catchUp();
    await first.write();
    await first.close();
    const index = await open(log, width, disk);
    expect(index.to).toBe(stored === width ? mixed.length : 0);
    await expectAll(index, mixed);
  });

  test.each(Object.entries(widths))(
    "with %s segment keys downloads only what it must",
    async (_, stored) => {
      for (const keys of [mixed.slice(0, 4), mixed]) {
        const log = evictedLog(keys, stored);
        await expectAll(await open(log, width), keys);
        expect(log.read).toHaveBeenCalledTimes(Number(stored !== width && keys === mixed));
      }
    },
  );
});

test("thousands of the widest keys are all found without reading evicted records", async () => {
  const log = evictedLog(widest, wideKeys);
  await expectAll(await open(log, wideKeys), widest);
  expect(log.read).not.toHaveBeenCalled();
});

test("the widest keys count twice in memory, and a run keeps at most one in 400 there", async () => {
  const recent = new RecentKeys(0, wideKeys);
  recent.add(batchOf(widest));
  expect(recent.memoryCount).toBe(2 * widest.length);
  const top = await writeRun(await quickDisk().create("run"), recent, recent.rows(), wideKeys);
  expect(top.sections.length).toBeLessThan(widest.length / 400);
});

test("a narrow index doesn't use wide segment keys, even if none of them is shortened", async () => {
  const keys = mixed.filter(({ length }) => length <= 254);
  await expectAll(await open(evictedLog(keys, wideKeys), narrowKeys), keys);
});

test.each(Object.entries(widths))("a %s index finds each key's last offset", async (_, width) => {
  const index = await open(evictedLog(mixed, width), width);
  await index.catchUp();
  await index.write();
  for (const key of mixed) await index.learnLast(key);
  expect(mixed.map((key) => index.lastOffset(key))).toEqual([...mixed.keys()]);
});
