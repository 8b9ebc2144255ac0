/** An index by key beside rewrites, trims and evictions: it keeps exactly the log's keys. */
import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import { randomInteger } from "../../../../src/common/random.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { SegmentKeysBuilder } from "../../../../src/storage/bucket/segment-keys.ts";
import type { StoredRef } from "../../../../src/storage/commit-log/bucket/remote-segments.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment-ref.ts";
import { offsetTrimmed } from "../../../../src/storage/commit-log/trimmed.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { readWholeFile, replaceFile } from "../../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { EvictedKeys } from "../../../../src/storage/keys/evicted-keys.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { decodeRows } from "../../../../src/storage/keys/key-rows.ts";
import { KeyRun } from "../../../../src/storage/keys/key-run.ts";
import { runName } from "../../../../src/storage/keys/key-runs.ts";
import { narrowKeys } from "../../../../src/storage/keys/key-width.ts";
import { holesIn, rewrittenSince } from "../../../../src/storage/keys/live-rows.ts";
import { gatedDisk } from "../gated-disk.ts";
import { outcomeOf, quickDisk, randomFrom, settled } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

/** Each letter is a record's key, and a dash is a hole. A segment has four offsets. */
class Log {
  startOffset = 0;
  generation = 0;
  evictedTo = 0;
  keys: string[] = [];
  segments: SegmentRef[] = [];
  readonly faults: Error[] = [];
  readonly disk: Disk;
  /** Runs once, when the next read has its result. */
  duringRead: ((bytes?: Buffer) => void) | undefined;
  readonly evicted = {
    at: (offset: number): StoredRef | undefined => {
      if (offset >= this.evictedTo || offset < this.startOffset) return undefined;
      const sizes = { storeBytes: 0, indexBytes: 0, keysBytes: 1, firstMs: 0, lastMs: 0 };
      return { ...refOf(offset), stored: { name: "object", isCompressed: false, ...sizes } };
    },
    readKeys: async (ref: StoredRef, { bytes }: { bytes: number }): Promise<Buffer> => {
      const notes = new SegmentKeysBuilder(narrowKeys);
      for (const batch of this.#batches(ref.baseOffset, 4)) notes.add(batch);
      const all = Buffer.concat(notes.finish());
      if (bytes === all.length) this.#interrupt(all);
      return all.subarray(0, bytes);
    },
  };

  constructor(keys: string, disk = quickDisk()) {
    this.keys = keys.split("");
    this.disk = disk;
  }

  get endOffset(): number {
    return this.keys.length;
  }

  #batches(from: number, count: number): RecordBatch[] {
    return this.keys.slice(from, from + count).map((key, at) => ({
      ...holeOf(from + at, 1, 1),
      ...(key !== "-" && { records: encodeRecords([{ key, value: Buffer.alloc(1) }]) }),
    }));
  }

  #interrupt(bytes?: Buffer): void {
    const { duringRead } = this;
    this.duringRead = undefined;
    duringRead?.(bytes);
  }

  async read(offset: number): Promise<RecordBatch[]> {
    if (offset < this.startOffset) throw offsetTrimmed(offset, this.startOffset);
    const batches = this.#batches(offset, 3);
    this.#interrupt();
    return batches;
  }

  remove(offset: number): void {
    this.keys[offset] = "-";
    this.generation += 1;
    const ref = { ...refOf(offset), generation: this.generation };
    this.segments = [...this.segments.filter((old) => old.baseOffset !== ref.baseOffset), ref].sort(
      (one, other) => one.baseOffset - other.baseOffset,
    );
  }

  async index(recentMax = 100): Promise<KeyIndex> {
    const onFault = (error: Error): unknown => this.faults.push(error);
    const index = await KeyIndex.open({
      ...sharedParts(this.disk),
      directory: "keys",
      log: this,
      onFault,
      recentMax,
    });
    onTestFinished(async () => index.close());
    return index;
  }

  /** The keys in all files of the index, each at its offset. */
  async onDisk(): Promise<string> {
    await settled();
    const found = this.keys.map(() => "");
    for (const name of await this.disk.list("keys")) {
      const run = await KeyRun.open(sharedParts(this.disk), `keys/${name}`);
      for await (const part of run.allBytes(4096))
        for (const { key, offset } of decodeRows(part)) found[offset] = (found[offset] ?? "") + key;
      await run.close();
    }
    return found.map((key) => key.padEnd(1, "-")).join("");
  }
}

function refOf(offset: number): SegmentRef {
  const baseOffset = offset - (offset % 4);
  return { log: 0, baseOffset, endOffset: baseOffset + 4, bytes: 0, checksum: 0 };
}

async function written(log: Log): Promise<KeyIndex> {
  const index = await log.index();
  await index.catchUp();
  await index.write();
  return index;
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  "after a purge, answers and files agree with the log: %i",
  async (seed) => {
    const random = randomFrom(seed);
    const pick = (count: number): number => randomInteger(random, count);
    const log = new Log("");
    const anyOffset = (): number => log.startOffset + pick(log.endOffset - log.startOffset);
    let index = await log.index(2 + seed);
    for (let round = 0; round < 10; round += 1) {
      for (let step = 0; step < 4; step += 1) {
        log.keys.push(...Array.from({ length: 1 + pick(4) }, () => "abc".charAt(pick(3))));
        if (seed % 2 === 0) log.evictedTo = refOf(log.endOffset).baseOffset;
        await index.catchUp();
        if (pick(3) > 0) log.remove(pick(2) === 0 ? anyOffset() : log.endOffset - 1);
      }
      if (pick(3) === 0) log.startOffset = anyOffset();
      if (pick(4) === 0) {
        await index.close();
        index = await log.index(2 + seed);
        await index.catchUp();
      }
      await index.purge(true);
      const kept = log.keys.map((key, at) => (at < log.startOffset ? "-" : key));
      for (const key of "abc") {
        const all = [...kept.keys()].filter((at) => kept[at] === key);
        const [from, to] = [anyOffset(), log.endOffset - pick(3)];
        const later = all.filter((at) => at >= from);
        if (index.lastOffset(key) === undefined) await index.learnLast(key);
        expect([
          index.lastOffset(key),
          await index.firstFrom(key, from),
          (await index.find({ key }, from)).offsets,
          await index.newest(key, 2, { from, to }),
        ]).toEqual([
          all.at(-1) ?? null,
          later[0] ?? Infinity,
          later,
          later.filter((at) => at < to).slice(-2),
        ]);
      }
      await settled();
      await index.write();
      expect(await log.onDisk()).toBe(kept.join(""));
    }
    expect(log.faults).toEqual([]);
  },
);

test.each([0, 4])(
  "a key that is removed during its read isn't added, evicted: %i",
  async (evictedTo) => {
    const log = Object.assign(new Log("abcd"), { evictedTo });
    log.duringRead = () => log.remove(1);
    await written(log);
    expect(await log.onDisk()).toBe("a-cd");
  },
);

test("a rewrite during a purge is left for the next purge", async () => {
  const log = new Log("abcd");
  const index = await written(log);
  log.remove(0);
  log.duringRead = () => log.remove(1);
  await index.purge();
  await index.purge();
  expect(await log.onDisk()).toBe("--cd");
});

test("a trim during a purge doesn't hide a removed key", async () => {
  const log = new Log("abcdefgh");
  const index = await written(log);
  for (const offset of [0, 5]) log.remove(offset);
  log.duringRead = () => {
    log.startOffset = 6;
  };
  await index.purge();
  expect(await log.onDisk()).toBe("------gh");
  expect([await index.firstFrom("g", 5), await index.firstFrom("g", 6)]).toEqual([undefined, 6]);
});

test("only a thorough purge removes trimmed keys, also from memory", async () => {
  const log = new Log("abcd");
  const index = await log.index();
  await index.catchUp();
  log.startOffset = 1;
  await index.purge();
  expect(index.memoryCount).toBe(4);
  await index.purge(true);
  expect([index.memoryCount, await log.onDisk()]).toEqual([0, "-bcd"]);
});

test("a purge waits for a merge that is writing a removed key", async () => {
  const { disk, hold, release } = gatedDisk();
  const log = new Log("abcd", disk);
  hold(({ path, operation }) => operation === "write" && path.endsWith(runName(5)));
  const index = await log.index(1);
  await index.catchUp();
  await settled();
  await index.write();
  await settled();
  log.remove(1);
  const purging = index.purge();
  const early = await outcomeOf(purging);
  release();
  await purging;
  expect([early, await log.onDisk()]).toEqual(["pending", "a-cd"]);
});

test.each([0, 3])("a purge fails if the log has shrunk to %i records", async (length) => {
  const log = new Log("abcd");
  const index = await written(log);
  if (length > 0) log.remove(0);
  log.keys.length = length;
  await expect(index.purge()).rejects.toThrow("replaced");
});

test.each([1, 3])(
  "a start keeps the run without offset %i, if a crash left the old one too",
  async (offset) => {
    const log = new Log("abcd");
    const index = await written(log);
    const path = `keys/${runName(1)}`;
    const old = await readWholeFile(log.disk, path);
    log.remove(offset);
    await index.purge();
    await index.close();
    await replaceFile(log.disk, path, old);
    expect([(await log.index()).to, await log.onDisk()]).toEqual([4, log.keys.join("")]);
  },
);

test("damaged segment keys are reported once, and the records are read instead", async () => {
  const log = Object.assign(new Log("abcd"), { evictedTo: 4 });
  log.duringRead = (bytes) => bytes?.fill(0, 0, 4);
  await written(log);
  expect([await log.onDisk(), log.faults.length]).toEqual(["abcd", 1]);
});

test.each([
  [new DamageError("segment", 0, "damaged"), 0, true],
  [new ProglogError("unavailable", "No bucket."), 4, true],
  [new ProglogError("unavailable", "Retry."), 0, false],
])(
  "after %s with %i evicted records, the index is stuck: %s",
  async (error, evictedTo, isStuck) => {
    const log = Object.assign(new Log("abcd"), { evictedTo });
    const index = await log.index();
    log.duringRead = () => {
      throw error;
    };
    await expect(index.reach(4)).rejects.toThrow(error);
    expect(index.isStuck).toBe(isStuck);
    await index.reach(4);
    expect([index.isStuck, index.to]).toEqual([false, 4]);
  },
);

test("an index answers only for the offsets that it has reached", async () => {
  const { disk, hold, release } = gatedDisk();
  const index = await new Log("aaaa", disk).index(2);
  hold(({ operation }) => operation === "write");
  const reaching = [2, 4].map(async (offset) => index.reach(offset).then(() => index.to >= offset));
  await settled();
  release();
  expect(await Promise.all(reaching)).toEqual([true, true]);
  expect(await index.newest("a", 1, { from: 0, to: 5 })).toBeUndefined();
  await expect(index.reach(5)).rejects.toThrow("replaced");
});

test.each([
  [0, 4, 1, 0],
  [0, 5, 1, 1],
  [7, 9, 1, 1],
  [8, 9, 1, 0],
  [5, 5, 1, 0],
  [4, 8, 2, 0],
])("keys from %i to %i of generation %i have missed %i rewrites", (from, to, generation, count) => {
  const log = { generation: 3, segments: [{ ...refOf(4), generation: 2 }] };
  expect(rewrittenSince(log, { from, to, generation })).toHaveLength(count);
});

test.each([4095, 4096, 4097])("an answer from %i matches in memory skips none", async (count) => {
  const index = await new Log("a".repeat(count)).index(5000);
  await index.catchUp();
  const withPrefix = await index.find({ keyPrefix: "a" }, 0);
  expect(withPrefix.offsets?.length).toBe(count > 4096 ? undefined : count);
  const { offsets, to } = await index.find({ key: "a" }, 0);
  expect([offsets?.length, to]).toEqual([Math.min(count, 4096), Math.min(count, 4096)]);
});

test("evicted records aren't read for the index, for a purge or for a start", async () => {
  const log = Object.assign(new Log("abcdefgh"), { evictedTo: 8 });
  log.read = () => expect.unreachable();
  const index = await written(log);
  log.remove(5);
  await index.purge();
  await index.close();
  expect([(await log.index()).to, await log.onDisk()]).toEqual([8, "abcde-gh"]);
});

test("a purge that meets too many holes claims only the generations that it has seen", async () => {
  const log = new Log("a");
  const to = 2_000_001;
  log.keys.length = to;
  log.generation = 9;
  log.segments = [
    { ...refOf(0), endOffset: to - 1, generation: 3 },
    { ...refOf(to), generation: 7 },
  ];
  log.read = async () => Array<RecordBatch>(to - 1).fill(holeOf(0, to - 1, 1));
  const noted = new EvictedKeys(
    { log, width: narrowKeys, onFault: () => undefined },
    new AbortController().signal,
  );
  const { generation } = await holesIn(
    log,
    noted,
    { from: 0, to, generation: 0 },
    async () => undefined,
  );
  expect(generation).toBe(6);
});

test("a run that is trimmed away during its purge doesn't come back", async () => {
  const log = new Log("abcd");
  const index = await written(log);
  log.remove(0);
  log.duringRead = () => {
    log.startOffset = 4;
  };
  await Promise.all([index.purge(), index.purge()]);
  expect(await log.disk.list("keys")).toEqual([]);
});
