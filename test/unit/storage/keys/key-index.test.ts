/**
 * The index by key: it finds exactly the records that the log has, whatever happens to its files.
 */
import { beforeEach, describe, expect, test } from "vitest";

import type { KeyMatch } from "../../../../src/common/api/keys/keys.ts";
import { encodeRecords, eachKey, rawKeyOf } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { readWholeFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { nextSequence, runName } from "../../../../src/storage/keys/key-runs.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { quickDisk, randomFrom, settled } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

const directory = "keys/0";

/** A log in memory. */
class Log {
  readonly generation = 0;
  readonly segments = [];
  startOffset = 0;
  nowMs = 0;
  readonly batches: RecordBatch[] = [];

  get endOffset(): number {
    const last = this.batches.at(-1);
    return last === undefined ? 0 : last.offset + last.count;
  }

  append(...keys: (string | undefined)[]): RecordBatch {
    const contents = keys.map((key) => {
      const value = Buffer.from("x");
      return key === undefined ? { value } : { value, key };
    });
    const records = encodeRecords(contents);
    const batch = { offset: this.endOffset, count: keys.length, timestampMs: this.nowMs, records };
    this.batches.push(batch);
    return batch;
  }

  async read(offset: number): Promise<RecordBatch[]> {
    return this.batches.filter((batch) => batch.offset + batch.count > offset).slice(0, 3);
  }

  /** What the index has to find, by looking at every record. */
  offsets(isWanted: (key: string) => boolean): number[] {
    const found: number[] = [];
    for (const { offset, records } of this.batches) {
      eachKey(records, (key, ordinal) => {
        if (isWanted(key)) found.push(offset + ordinal);
      });
    }
    return found.filter((offset) => offset >= this.startOffset);
  }
}

let disk: SimulatedDisk;
let log: Log;
let faults: Error[];

async function open(recentMax = 20): Promise<KeyIndex> {
  const onFault = (error: Error): unknown => faults.push(error);
  return KeyIndex.open({ ...sharedParts(disk, 2), directory, log, onFault, recentMax });
}

/** All offsets that the index finds from an offset on. */
async function found(index: KeyIndex, match: KeyMatch, from = log.startOffset): Promise<number[]> {
  const all: number[] = [];
  for (let next = from; next < index.to;) {
    const { offsets = log.offsets(wanted(match)), to } = await index.find(match, next);
    for (const offset of offsets) if (offset >= next && offset < to) all.push(offset);
    // The index has dropped a damaged part, so it finds nothing more until `follow` is called.
    if (to === next) break;
    next = to;
  }
  return all;
}

function wanted(match: KeyMatch): (key: string) => boolean {
  if ("key" in match) return (key) => key === rawKeyOf(match.key);
  return (key) => key.startsWith(rawKeyOf(match.keyPrefix));
}

const long = "long/".repeat(20);
const keys = ["a", "ab", "abc", "b", "", "é", "zz", long, `${long}1`, `${long}2`, undefined];

async function lastOf(index: KeyIndex, key: string): Promise<number | null | undefined> {
  const known = index.lastOffset(rawKeyOf(key));
  if (known !== undefined) return known;
  await index.learnLast(rawKeyOf(key));
  return index.lastOffset(rawKeyOf(key));
}

async function checkAll(index: KeyIndex): Promise<void> {
  expect(index.to).toBe(log.endOffset);
  for (const key of [...keys, "other", "ac"]) {
    if (key === undefined) continue;
    const offsets = log.offsets(wanted({ key }));
    expect(await found(index, { key }), key).toEqual(offsets);
    expect(await lastOf(index, key)).toBe(offsets.at(-1) ?? null);
    for (const [count, to] of [
      [1, log.endOffset],
      [7, log.endOffset - 30],
      [500, log.endOffset],
    ] as const) {
      const newest = await index.newest(key, count, { from: log.startOffset, to });
      expect(newest).toEqual(offsets.filter((offset) => offset < to).slice(-count));
    }
  }
  for (const keyPrefix of ["", "a", "ab", "é", "x", long.slice(0, 40)]) {
    expect(await found(index, { keyPrefix }), keyPrefix).toEqual(
      log.offsets(wanted({ keyPrefix })),
    );
  }
}

beforeEach(() => {
  disk = quickDisk();
  log = new Log();
  faults = [];
});

/** Appends records with random keys, and adds them to the index at once. */
function appendSome(count: number, seed: number, index?: KeyIndex): void {
  const random = randomFrom(seed);
  for (let batch = 0; batch < count; batch += 1) {
    const chosen = Array.from({ length: 1 + Math.floor(random.next() * 4) }, () => {
      return keys[Math.floor(random.next() * keys.length)];
    });
    index?.add(log.append(...chosen));
    if (index === undefined) log.append(...chosen);
  }
}

describe("an index by key", () => {
  test("finds every record with a key or prefix, whether it was there before or comes later", async () => {
    appendSome(300, 1);
    const index = await open();
    expect(index.to).toBe(0);
    await index.catchUp();
    await checkAll(index);
    for (let round = 0; round < 20; round += 1) {
      appendSome(10, round + 2, index);
      await settled();
      await index.catchUp();
      await checkAll(index);
    }
    // Merged again and again, so there are only a few files.
    expect((await disk.list(directory)).length).toBeLessThan(20);
    expect(faults).toEqual([]);
  });

  test("finds all records with a key, although there are too many for one answer", async () => {
    const index = await open(5000);
    const batch = Array.from({ length: 100 }, () => "a");
    for (let count = 0; count < 120; count += 1) log.append(...batch);
    await index.catchUp();
    expect(await found(index, { key: "a" })).toHaveLength(12_000);
    expect(await found(index, { keyPrefix: "a" })).toHaveLength(12_000);
  });

  test("goes on after a restart, and reads only what it lacks", async () => {
    appendSome(100, 1);
    const index = await open();
    await index.catchUp();
    await index.close();
    const again = await open();
    expect(again.to).toBeGreaterThan(log.endOffset / 2);
    await again.catchUp();
    await checkAll(again);
  });

  test.each(["damaged", "cut", "removed"])("heals if any of its files is %s", async (fault) => {
    appendSome(150, 1);
    const first = await open();
    await first.catchUp();
    await first.close();
    for (const isOpen of [true, false]) {
      const names = await disk.list(directory);
      expect(names.length).toBeGreaterThan(0);
      for (const [at, name] of names.entries()) {
        const index = isOpen ? await open() : undefined;
        await index?.catchUp();
        const path = `${directory}/${name}`;
        if (!(await disk.list(directory)).includes(name)) continue;
        if (fault === "removed") await disk.remove(path);
        else {
          const { length } = await readWholeFile(disk, path);
          const file = await disk.open(path);
          const position = (at * 37) % length;
          if (fault === "cut") await file.truncate(position);
          else await writeAll(file, position, Buffer.from([0xa5, 0x5a]));
          await file.close();
        }
        const checked = index ?? (await open());
        // A read notices the damage, and the index drops the damaged part. `follow` adds it again.
        await found(checked, { keyPrefix: "" });
        for (const key of keys) if (key !== undefined) await lastOf(checked, key);
        await checked.catchUp();
        await checkAll(checked);
        await checked.close();
      }
    }
  });

  test("forgets trimmed records, and starts again if the log starts after its end", async () => {
    appendSome(100, 1);
    const index = await open();
    await index.catchUp();
    log.startOffset = 150;
    appendSome(30, 2, index);
    await index.catchUp();
    await checkAll(index);
    log.startOffset = log.endOffset;
    appendSome(30, 3);
    log.startOffset = log.endOffset - 5;
    await index.catchUp();
    await checkAll(index);
  });

  test("has no newest record with a key once all records with it are trimmed", async () => {
    const index = await open();
    index.add(log.append("a", "b"));
    log.startOffset = 1;
    expect([index.lastOffset("a"), index.lastOffset("b")]).toEqual([null, 1]);
    log.startOffset = 0;
    await index.write();
    expect([await lastOf(index, "a"), await lastOf(index, "b")]).toEqual([0, 1]);
    log.startOffset = 1;
    expect([index.lastOffset("a"), index.lastOffset("b")]).toEqual([null, 1]);
  });

  test("isn't used beyond the end of a log that has lost its newest records", async () => {
    appendSome(100, 1);
    const index = await open();
    await index.catchUp();
    await index.close();
    log.batches.splice(40);
    log.nowMs = 1;
    appendSome(60, 2);
    const again = await open();
    await again.catchUp();
    await checkAll(again);
  });

  test("knows the newest record with a key even if it is written while an older one is read", async () => {
    let mayRead = Promise.resolve();
    const create = disk.create.bind(disk);
    disk.create = async (path) => {
      const file = await create(path);
      const read = file.read.bind(file);
      file.read = async (position, bytes) => {
        await mayRead;
        return read(position, bytes);
      };
      return file;
    };
    const index = await open();
    index.add(log.append("a"));
    await index.write();
    expect(index.lastOffset("a")).toBeUndefined();
    let allow = (): void => undefined;
    mayRead = new Promise((resolve) => {
      allow = resolve;
    });
    const learning = index.learnLast("a");
    await settled();
    index.add(log.append("a"));
    await index.write();
    allow();
    await learning;
    expect(index.lastOffset("a")).toBe(1);
  });

  test("keeps its keys in memory while the disk is full, and goes on afterwards", async () => {
    const index = await open();
    disk.capacityBytes = 0;
    appendSome(100, 1, index);
    await settled();
    await expect(index.catchUp()).rejects.toMatchObject({ fault: "full" });
    // A request that needs the index can go to another node.
    await expect(index.reach(log.endOffset)).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringContaining("disk is full"),
    });
    expect(index.memoryCount).toBeLessThan(60);
    disk.capacityBytes = Number.MAX_SAFE_INTEGER;
    await index.catchUp();
    await checkAll(index);
    expect(faults.length).toBeGreaterThan(0);
  });
});

test("a new file never takes the name of another, however many there were before", () => {
  const runs = [999_999, 1_000_000, 4_000_000_000].map((sequence) => ({
    path: `${directory}/${runName(sequence)}`,
  }));
  expect(nextSequence(runs)).toBe(4_000_000_001);
});

test("hashing long keys counts as work, so fewer of them are added in one turn", async () => {
  const addedInOneTurn = async (key: string): Promise<number> => {
    [disk, log] = [quickDisk(), new Log()];
    const index = await open(100_000);
    for (let at = 0; at < 6; at += 1) index.add(log.append(...Array<string>(1000).fill(key)));
    const { to } = index;
    await index.catchUp();
    expect(index.to).toBe(6000);
    await index.close();
    return to;
  };
  expect(await addedInOneTurn("k".repeat(64))).toBe(6000);
  expect(await addedInOneTurn("k".repeat(65))).toBe(2000);
});

test("an index knows the size of its files, after a start too", async () => {
  const index = await open();
  for (let at = 0; at < 3; at += 1) log.append(...keys, ...keys);
  await index.catchUp();
  await index.write();
  await index.close();
  let bytes = 0;
  for (const name of await disk.list(directory))
    bytes += (await readWholeFile(disk, `${directory}/${name}`)).length;
  expect(bytes).toBeGreaterThan(0);
  expect([index.bytes, (await open()).bytes]).toEqual([bytes, bytes]);
});

test.each([3, 7, 20])(
  "with %i runs kept, the files stay within the disk plan",
  async (keptCount) => {
    const [rowCount, keyBytes] = [250, 64];
    const index = await open(rowCount);
    let bytesMax = 0;
    for (let at = 0; at < 4 * keptCount; at += 1) {
      log.append(...Array.from({ length: rowCount }, (_, nth) => `${at}/${nth}`.padEnd(keyBytes)));
      log.startOffset = Math.max(0, log.endOffset - keptCount * rowCount);
      await index.catchUp();
      await index.write();
      await settled();
      bytesMax = Math.max(bytesMax, index.bytes);
    }
    await index.close();
    // docs/operate/machines.md has these figures.
    expect(bytesMax).toBeLessThan(2.5 * keptCount * rowCount * (keyBytes + 10));
    expect(bytesMax).toBeGreaterThan(keptCount * rowCount * keyBytes);
  },
);
