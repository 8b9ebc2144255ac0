/** What a node's storage is like after months of appends. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import {
  CommitLog,
  commitLogDefaults,
  emptyCommitLog,
} from "../../../src/storage/commit-log/commit-log.ts";
import type { CommitLogState } from "../../../src/storage/commit-log/commit-log.ts";
import { segmentPath } from "../../../src/storage/commit-log/segment.ts";
import { TailCache, TailLimit } from "../../../src/storage/commit-log/tail-cache.ts";
import { syncFile } from "../../../src/storage/disk/disk.ts";
import { EntryLocations } from "../../../src/storage/raft-log/entry-locations.ts";
import { settledSegments } from "./settled-segments.ts";
import { manualClock, quickDisk, settled } from "./simulated.ts";

/** Each of these handles one entry or batch, and drops the old ones from time to time. */
const lives: readonly (readonly [string, () => (nth: number) => void])[] = [
  [
    "the places of dropped entries",
    () => {
      const places = new EntryLocations();
      const place = { sequence: 1, position: 0, bytes: 64, term: 1 };
      return (nth) => {
        places.set(nth, place);
        if (nth % 1000 === 0) places.truncatePrefix(nth - 500);
      };
    },
  ],
  [
    "batches that have left the cache",
    () => {
      const cache = new TailCache(new TailLimit(1000));
      const records = Buffer.alloc(100);
      return (offset) => {
        cache.written(cache.add({ offset, count: 1, timestampMs: 0, records }));
      };
    },
  ],
];

test.each(lives)("%s take no memory", (_, start) => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const heldBytes = (): number => {
    collect();
    // Buffers are freed by the time of the next collection.
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  const handle = start();
  const beforeBytes = heldBytes();
  for (let nth = 1; nth <= 1_000_000; nth += 1) handle(nth);
  const grownBytes = heldBytes() - beforeBytes;
  // This call keeps `handle` and its data in memory until here.
  handle(1_000_001);
  expect(grownBytes).toBeLessThan(4_000_000);
});

test("the locations of a million kept entries stay outside the heap", () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const places = new EntryLocations();
  collect();
  const beforeBytes = process.memoryUsage().heapUsed;
  for (let nth = 1; nth <= 1_000_000; nth += 1) {
    places.set(nth, { sequence: 1, position: nth, bytes: 64, term: 1 });
  }
  collect();
  expect(process.memoryUsage().heapUsed - beforeBytes).toBeLessThan(4_000_000);
  expect(places.at(1)?.position).toBe(1);
});

test("each small append is written after a moment, without a checkpoint", async () => {
  const clock = manualClock();
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const log = await CommitLog.open(quickDisk(), clock, emptyCommitLog, options, (error) => {
    throw error;
  });
  onTestFinished(async () => log.close());
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  const append = { count: 1, term: 1, timestampMs: 1, records, recordsCrc: crc32(records) };
  for (let time = 0; time < 3; time += 1) {
    log.append(append, 1024 * 1024);
    const writtenBytes = log.activeSegment()?.writtenBytes ?? 0;
    await settled();
    clock.advance(options.writeDelayMs);
    await settled();
    expect(log.activeSegment()?.writtenBytes).toBeGreaterThan(writtenBytes);
  }
});

test("a log that has had a trillion records works like a new one", async () => {
  const startOffset = 2 ** 40 + 3;
  const firstMs = 1_700_000_000_000;
  const disk = quickDisk();
  const empty = { log: 0, baseOffset: startOffset, endOffset: startOffset, bytes: 0, checksum: 0 };
  const start = { segments: [empty], startOffset, endOffset: startOffset };
  await disk.makeDirectory("log");
  await syncFile(await disk.create(segmentPath(empty)));
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const open = async (state: CommitLogState): Promise<CommitLog> => {
    const log = await CommitLog.open(disk, manualClock(), state, options, (error) => {
      throw error;
    });
    onTestFinished(async () => log.close());
    return log;
  };
  const before = await open(start);
  for (let nth = 0; nth < 200; nth += 1) {
    const records = encodeRecords([{ value: Buffer.alloc(300, nth) }]);
    const append = { count: 1, term: 1, timestampMs: firstMs + nth, records };
    const offset = before.append({ ...append, recordsCrc: crc32(records) }, 16 * 1024);
    expect(offset).toBe(startOffset + nth);
  }
  await before.sync();
  const state = before.state();
  await before.close();
  const log = await open(state);
  expect(settledSegments(log).length).toBeGreaterThan(3);
  for (let nth = 0; nth < 200; nth += 7) {
    const offset = startOffset + nth;
    const [batch] = await log.read(offset, 1);
    expect(batch).toMatchObject({ offset, count: 1, timestampMs: firstMs + nth });
    expect(batch?.records.at(-1)).toBe(nth);
    expect(await log.offsetAt(firstMs + nth)).toBe(offset);
  }
  for (const { baseOffset } of settledSegments(log)) {
    expect(await log.findDamage(baseOffset)).toBeUndefined();
  }
});
