/** The files of an index by key: large or damaged ones, and those that change during a read. */
import { describe, expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { encodeRows, mergedRows } from "../../../../src/storage/keys/key-rows.ts";
import type { KeyRow } from "../../../../src/storage/keys/key-rows.ts";
import { KeyRun, markOf } from "../../../../src/storage/keys/key-run.ts";
import { mergeable, runName } from "../../../../src/storage/keys/key-runs.ts";
import { narrowKeys } from "../../../../src/storage/keys/key-width.ts";
import { RecentKeys } from "../../../../src/storage/keys/recent-keys.ts";
import { gatedDisk } from "../gated-disk.ts";
import { countingOpenFiles, countingReads, outcomeOf, quickDisk, settled } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

const directory = "keys";
const pathOf = (sequence: number): string => `${directory}/${runName(sequence)}`;

function batchOf(offset: number, keys: readonly (string | undefined)[]): RecordBatch {
  const value = Buffer.from("x");
  const records = encodeRecords(
    keys.map((key) => (key === undefined ? { value } : { value, key })),
  );
  return { offset, count: keys.length, timestampMs: 1, records };
}

/** A log in memory, and the faults that its index has reported. */
class Log {
  readonly generation = 0;
  readonly segments = [];
  startOffset = 0;
  endOffset = 0;
  readonly batches: RecordBatch[] = [];
  readonly faults: Error[] = [];

  append(...keys: (string | undefined)[]): RecordBatch {
    const batch = batchOf(this.endOffset, keys);
    this.batches.push(batch);
    this.endOffset += batch.count;
    return batch;
  }

  async read(offset: number): Promise<RecordBatch[]> {
    return this.batches.filter((batch) => batch.offset + batch.count > offset).slice(0, 1);
  }
}

async function open(disk: Disk, log: Log, recentMax = 100_000): Promise<KeyIndex> {
  const onFault = (error: Error): unknown => log.faults.push(error);
  const index = await KeyIndex.open({ ...sharedParts(disk), directory, log, onFault, recentMax });
  onTestFinished(async () => {
    await outcomeOf(index.close());
  });
  return index;
}

/** Writes runs, each with one record that has the key "a". */
async function addRuns(index: KeyIndex, log: Log, count: number): Promise<void> {
  for (let run = 0; run < count; run += 1) {
    index.add(log.append("a"));
    await index.write();
  }
}

async function allOf(parts: AsyncIterable<readonly KeyRow[]>): Promise<KeyRow[]> {
  const rows: KeyRow[] = [];
  for await (const part of parts) rows.push(...part);
  return rows;
}

const firstRow = { key: "", offset: 0 };

describe("a run", () => {
  test("has all its rows in order after a large merge and a power cut, even at high offsets", async () => {
    const disk = quickDisk();
    const from = 2 ** 40;
    const keyAt = (at: number): string => String((at * 7) % 2500).padStart(64, "0");
    const wanted: KeyRow[] = [];
    const runs: KeyRun[] = [];
    for (let run = 0; run < 4; run += 1) {
      const recent = new RecentKeys(from + wanted.length, narrowKeys);
      const keys = Array.from({ length: 2200 }, (_, at) => keyAt(wanted.length + at));
      recent.add(batchOf(recent.from, keys));
      wanted.push(...keys.map((key, at) => ({ key, offset: recent.from + at })));
      runs.push(await KeyRun.write(sharedParts(disk), runName(run), recent, recent.rows()));
    }
    const range = { from, to: from + wanted.length, mark: 5 };
    runs.push(
      await KeyRun.write(
        sharedParts(disk),
        "merged",
        range,
        mergedRows(runs.map((run) => run.allBytes(20_000))),
      ),
    );
    const merged = await KeyRun.open(sharedParts(disk.fork("lose-unsynced")), "merged");
    expect(merged).toMatchObject({ ...range, bytes: wanted.length * 71 });
    wanted.sort((one, other) => Number(one.key) - Number(other.key));
    const rows = await allOf(merged.rowsFrom(firstRow));
    expect(JSON.stringify(rows) === JSON.stringify(wanted)).toBe(true);
    for (const run of [...runs, merged]) await run.close();
  });

  test("is refused if any of its bytes is damaged, and leaves no open file", async () => {
    const inner = quickDisk();
    const { disk, openCount } = countingOpenFiles(inner);
    const rows = [encodeRows([{ key: "a", offset: 1 }])];
    await (await KeyRun.write(sharedParts(disk), "run", { from: 0, to: 2, mark: 3 }, rows)).close();
    const read = async (): Promise<void> => {
      const run = await KeyRun.open(sharedParts(disk), "run");
      await allOf(run.rowsFrom(firstRow)).finally(async () => run.close());
    };
    for (const position of inner.snapshotBytes("run")?.keys() ?? []) {
      inner.corrupt("run", position, 0);
      await expect(read(), `at ${String(position)}`).rejects.toThrow(DamageError);
      inner.corrupt("run", position, 0);
    }
    expect(openCount()).toBe(0);
  });

  test("is merged once the newer ones are twice as large, unless the result is very large", () => {
    const merged = (...sizesKiB: number[]): number[] => {
      const runs = sizesKiB.map((size, from) => ({ from, bytes: size * 1024 }));
      return mergeable(runs).map(({ from }) => from);
    };
    expect(merged(1, 1, 1)).toEqual([]);
    expect(merged(0, 1, 100, 255, 1)).toEqual([0, 1, 2, 3, 4]);
    expect(merged(300, 1, 1, 1)).toEqual([]);
    expect(merged(2000, 300, 1000, 300, 500, 1)).toEqual([1, 2, 3, 4, 5]);
    expect(merged(...Array.from({ length: 100 }, () => 600))).toHaveLength(64);
    expect(merged(260_000, 260_000, 260_000, 260_000)).toEqual([0, 1, 2, 3]);
    expect(merged(270_000, 270_000, 270_000, 270_000)).toEqual([]);
  });

  test.each([1, 200])(
    "leaves few files of 50 million records, if merges come every %i runs",
    (every) => {
      let runs: { bytes: number }[] = [];
      let [mostCount, mergedBytes] = [0, 0];
      for (let nth = 1; nth <= 1600; nth += 1) {
        runs.push({ bytes: 600_000 });
        if (nth % every !== 0) continue;
        for (let old = mergeable(runs); old.length > 0; old = mergeable(runs)) {
          const bytes = old.reduce((sum, run) => sum + run.bytes, 0);
          runs = runs.flatMap((run) =>
            run === old[0] ? [{ bytes }] : old.includes(run) ? [] : [run],
          );
          mergedBytes += bytes;
        }
        mostCount = Math.max(mostCount, runs.length);
      }
      expect(mostCount).toBeLessThanOrEqual(15);
      expect(mergedBytes / (1600 * 600_000)).toBeLessThan(7);
    },
  );

  test("finds the newest offsets of a key in a few small reads, however many it has", async () => {
    const disk = quickDisk();
    const parts = function* (): Generator<Buffer> {
      for (const key of ["a", "b", "c"]) {
        for (let from = 0; from < 200_000; from += 5000) {
          yield encodeRows(Array.from({ length: 5000 }, (_, at) => ({ key, offset: from + at })));
        }
      }
    };
    const range = { from: 0, to: 200_000, mark: 0 };
    await (await KeyRun.write(sharedParts(disk), "run", range, parts())).close();
    const counting = countingReads(disk);
    const run = await KeyRun.open(sharedParts(counting.disk), "run");
    expect(await run.newest({ key: "b", offset: Infinity }, 2)).toEqual([199_998, 199_999]);
    expect(counting.bytes()).toBeLessThan(8 * 1024);
    for (const offset of [0, 299, 31_000, 123_456]) {
      const wanted = Array.from({ length: 40_000 }, (_, at) => offset - 39_999 + at);
      const found = await run.newest({ key: "b", offset }, 40_000);
      expect(String(found) === String(wanted.filter((one) => one >= 0))).toBe(true);
    }
    for (const key of ["", "aa", "d"]) expect(await run.newest({ key, offset: 9 }, 5)).toEqual([]);
    await run.close();
  });

  test("has a fingerprint that depends on the last record and on its time, and on nothing else", () => {
    const mark = markOf(batchOf(0, ["a", "b"]));
    expect(markOf(batchOf(1, ["b"]))).toBe(mark);
    expect(markOf(batchOf(0, ["a", "c"]))).not.toBe(mark);
    expect(markOf({ ...batchOf(0, ["a", "b"]), timestampMs: 2 })).not.toBe(mark);
  });

  test("never takes a short key for the shortened form of a long one", () => {
    const shortened = narrowKeys.indexedKey("k".repeat(65));
    expect(narrowKeys.indexedKey(shortened)).not.toBe(shortened);
    expect(narrowKeys.indexedKey("k".repeat(64))).toBe("k".repeat(64));
  });
});

describe("an index by key", () => {
  test("finds keys and prefixes whose rows fill several pages", async () => {
    const log = new Log();
    const index = await open(quickDisk(), log);
    const kinds = ["a", "b", "ba", "bb", "c"];
    const keys = Array.from({ length: 6000 }, (_, at) => kinds[at % kinds.length] ?? "");
    log.append(...keys);
    await index.catchUp();
    await index.write();
    for (const key of kinds) {
      for (const from of [0, 3001]) {
        const where = (isWanted: (other: string) => boolean): number[] =>
          keys.flatMap((other, at) => (at >= from && isWanted(other) ? [at] : []));
        const [equal, starting] = [where((k) => k === key), where((k) => k.startsWith(key))];
        expect(await index.find({ key }, from)).toEqual({ offsets: equal, to: 6000 });
        expect(await index.find({ keyPrefix: key }, from)).toEqual({ offsets: starting, to: 6000 });
      }
      await index.learnLast(key);
      expect(index.lastOffset(key)).toBe(keys.lastIndexOf(key));
    }
  });

  test("limits its answers, and says where the next one starts", async () => {
    const log = new Log();
    const index = await open(quickDisk(), log);
    log.append(...Array.from({ length: 5000 }, () => "a"));
    await index.catchUp();
    await index.write();
    index.add(log.append("a"));
    for (const from of [0, 904, 905]) {
      const { offsets = [], to } = await index.find({ key: "a" }, from);
      expect([offsets.length, offsets.at(-1), to]).toEqual([4096, from + 4095, from + 4096]);
    }
    expect(await index.find({ keyPrefix: "a" }, 0)).toEqual({ offsets: undefined, to: 5000 });
  });

  test("finds a long key by a prefix of any length", async () => {
    const log = new Log();
    const index = await open(quickDisk(), log);
    const key = "0123456789".repeat(9);
    index.add(log.append("other", key));
    for (let length = 1; length <= key.length; length += 1) {
      expect((await index.find({ keyPrefix: key.slice(0, length) }, 0)).offsets).toEqual([1]);
    }
  });

  test("finds keys while they are being written", async () => {
    const { disk, hold, release } = gatedDisk();
    const log = new Log();
    const index = await open(disk, log);
    await index.learnLast("b");
    index.add(log.append("a", "b", "a", "b"));
    hold(({ operation }) => operation === "write");
    const writing = index.write();
    index.add(log.append("a"));
    await settled();
    expect(index.memoryCount).toBe(6);
    for (let time = 0; time < 2; time += 1) {
      expect(await index.find({ key: "a" }, 1)).toEqual({ offsets: [2, 4], to: 5 });
      expect((await index.find({ keyPrefix: "b" }, 2)).offsets).toEqual([3]);
      expect([index.lastOffset("a"), index.lastOffset("b")]).toEqual([4, 3]);
      release();
      await writing;
    }
  });

  test("doesn't claim to have looked at records that arrive during a search", async () => {
    const log = new Log();
    const index = await open(quickDisk(), log);
    await addRuns(index, log, 1);
    const finding = index.find({ key: "a" }, 0);
    index.add(log.append("a"));
    expect(await finding).toEqual({ offsets: [0], to: 1 });
  });

  test("ignores batches that it already has or that don't come next", async () => {
    const log = new Log();
    const index = await open(quickDisk(), log);
    const [first, , third] = [log.append("a"), log.append("a"), log.append("a")];
    for (const batch of [first, first, third]) index.add(batch);
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: [0], to: 1 });
  });

  test("saves its progress even if no record has a key", async () => {
    const [disk, log] = [quickDisk(), new Log()];
    const index = await open(disk, log, 2);
    for (let at = 0; at < 70; at += 1) index.add(log.append(undefined));
    await settled();
    expect((await open(disk.fork("kill"), log)).to).toBe(64);
  });

  test("remembers a limited number of look-ups, and frees its memory on request", async () => {
    const log = new Log();
    const index = await open(quickDisk(), log);
    for (let at = 0; at <= 16 * 1024; at += 1) await index.learnLast(String(at));
    expect(index.memoryCount).toBe(16 * 1024);
    expect([index.lastOffset("0"), index.lastOffset("16384")]).toEqual([undefined, null]);
    index.add(log.append("a"));
    await index.shrink();
    expect(index.memoryCount).toBe(0);
  });

  test("deletes the runs of trimmed records, at a write and at a start", async () => {
    const [disk, log] = [quickDisk(), new Log()];
    const index = await open(disk, log);
    await addRuns(index, log, 2);
    log.startOffset = 1;
    await addRuns(index, log, 1);
    expect(await disk.list(directory)).toEqual([2, 3].map((number) => runName(number)));
    expect((await index.find({ key: "a" }, 1)).offsets).toEqual([1, 2]);
    await index.close();
    log.startOffset = 2;
    expect((await open(disk, log)).to).toBe(3);
    expect(await disk.list(directory)).toEqual([runName(3)]);
  });

  test("deletes the runs of a trimmed log that gets no more records", async () => {
    const [disk, log] = [quickDisk(), new Log()];
    const index = await open(disk, log);
    await addRuns(index, log, 2);
    log.startOffset = 2;
    await index.rest();
    expect([await disk.list(directory), index.to]).toEqual([[], 2]);
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: undefined, to: 2 });
  });

  test.each([1, 2, 3])("keeps only the runs before run %i if that one is missing", async (lost) => {
    const [inner, log] = [quickDisk(), new Log()];
    const { disk, openCount } = countingOpenFiles(inner);
    const index = await open(disk, log);
    await addRuns(index, log, 3);
    await index.close();
    await disk.remove(pathOf(lost));
    const again = await open(disk, log);
    expect([again.to, openCount()]).toEqual([lost - 1, lost - 1]);
    expect(await disk.list(directory)).toHaveLength(lost - 1);
  });

  test("keeps only the merged run if a crash has interrupted a merge", async () => {
    const { disk, hold, release } = gatedDisk();
    const log = new Log();
    hold(({ operation }) => operation === "remove");
    await addRuns(await open(disk, log), log, 4);
    await settled();
    const after = disk.fork("kill");
    after.onCall = undefined;
    release();
    expect(await after.list(directory)).toHaveLength(5);
    const again = await open(after, log);
    expect(await after.list(directory)).toEqual([runName(5)]);
    expect(await again.find({ key: "a" }, 0)).toEqual({ offsets: [0, 1, 2, 3], to: 4 });
  });

  test("goes on merging after a start", async () => {
    const { disk, hold, release } = gatedDisk();
    const log = new Log();
    hold(({ operation }) => operation === "read");
    await addRuns(await open(disk, log), log, 40);
    const after = disk.fork("kill");
    after.onCall = undefined;
    release();
    const again = await open(after, log);
    await settled(20);
    expect(await after.list(directory)).toHaveLength(1);
    expect((await again.find({ key: "a" }, 0)).offsets).toHaveLength(40);
  });

  test("builds a run again if a merge finds that it is damaged", async () => {
    const [disk, log] = [quickDisk(), new Log()];
    const index = await open(disk, log);
    await addRuns(index, log, 3);
    disk.corrupt(pathOf(2), 1, 1);
    await addRuns(index, log, 1);
    await settled();
    expect([index.to, log.faults.length]).toEqual([1, 1]);
    await index.catchUp();
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: [0, 1, 2, 3], to: 4 });
  });

  test("keeps its files if they can't be read at a start", async () => {
    const [disk, log] = [quickDisk(), new Log()];
    await addRuns(await open(disk, log), log, 1);
    disk.onCall = ({ operation }) => (operation === "open" ? "io" : "ok");
    await expect(open(disk, log)).rejects.toMatchObject({ fault: "io" });
    expect(await disk.list(directory)).toHaveLength(1);
  });

  test("keeps runs that are written during a merge, and closes those that it has merged", async () => {
    const { disk: inner, hold, release } = gatedDisk();
    const { disk, openCount } = countingOpenFiles(inner);
    const log = new Log();
    const index = await open(disk, log);
    hold(({ operation }) => operation === "read");
    await addRuns(index, log, 5);
    release();
    await settled();
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: [0, 1, 2, 3, 4], to: 5 });
    expect([(await disk.list(directory)).length, openCount()]).toEqual([2, 2]);
  });

  test("waits for a merge when it is closed, and then has no open file", async () => {
    const { disk: inner, hold, release } = gatedDisk();
    const { disk, openCount } = countingOpenFiles(inner);
    const log = new Log();
    const index = await open(disk, log);
    hold(({ operation }) => operation === "read");
    await addRuns(index, log, 4);
    const closing = index.close();
    expect(await outcomeOf(closing)).toBe("pending");
    release();
    await closing;
    expect([openCount(), log.faults]).toEqual([0, []]);
    log.append("a");
    await expect(index.catchUp()).rejects.toMatchObject({ code: "unavailable" });
  });

  test("lets a search read on in runs that are merged meanwhile", async () => {
    const { disk, hold, release } = gatedDisk();
    const log = new Log();
    const index = await open(disk, log);
    index.add(log.append(...Array.from({ length: 1000 }, () => "a")));
    await index.write();
    await addRuns(index, log, 2);
    disk.onCall = ({ operation }) => (operation === "read" ? { delayMs: 1, fault: "io" } : "ok");
    const failing = index.find({ key: "a" }, 0);
    await settled();
    hold(({ operation }) => operation === "read");
    const slow = index.find({ key: "a" }, 0);
    await settled();
    disk.onCall = undefined;
    await addRuns(index, log, 1);
    await settled();
    expect(await disk.list(directory)).toEqual([runName(5)]);
    release();
    expect([(await slow).to, (await slow).offsets?.length]).toEqual([1002, 1002]);
    // An error in a file that is no longer used isn't a fault, so the search starts again.
    expect([(await failing).to, log.faults]).toEqual([1003, []]);
  });

  test("drops the result of a merge if one of its runs turns out to be damaged", async () => {
    const { disk, hold, release } = gatedDisk();
    const log = new Log();
    const index = await open(disk, log);
    hold(({ operation, path }) => operation === "write" && path === pathOf(5));
    await addRuns(index, log, 4);
    await settled();
    disk.corrupt(pathOf(3), 1, 1);
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: [], to: 0 });
    expect([index.to, log.faults.length]).toEqual([2, 1]);
    release();
    await settled();
    expect(await disk.list(directory)).toEqual([1, 2].map((number) => runName(number)));
    await index.catchUp();
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: [0, 1, 2, 3], to: 4 });
  });

  test("leaves no file of a failed write, and forgets its keys if an earlier run is damaged", async () => {
    const inner = quickDisk();
    const { disk, openCount } = countingOpenFiles(inner);
    const log = new Log();
    const index = await open(disk, log);
    await addRuns(index, log, 1);
    inner.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
    await expect(addRuns(index, log, 1)).rejects.toMatchObject({ fault: "full" });
    inner.onCall = undefined;
    expect([await disk.list(directory), openCount()]).toEqual([[runName(1)], 1]);
    inner.corrupt(pathOf(1), 1, 1);
    await index.learnLast("b");
    expect([index.to, index.lastOffset("b")]).toEqual([0, undefined]);
    await index.catchUp();
    expect(await index.find({ key: "a" }, 0)).toEqual({ offsets: [0, 1], to: 2 });
  });
});
