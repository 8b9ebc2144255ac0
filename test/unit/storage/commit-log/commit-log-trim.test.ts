/**
 * The start of the commit log. Trimmed records are gone for readers at once. Their files are
 * deleted once no durable checkpoint names them, even if there is a crash at any moment.
 */
import { describe, expect, test } from "vitest";

import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { emptyCommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import type { CommitLog, CommitLogState } from "../../../../src/storage/commit-log/commit-log.ts";
import { indexName, storeName } from "../../../../src/storage/commit-log/segment.ts";
import { readWholeFile, syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { SimulatedCheckpoints } from "../../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { stride } from "../../../support/sample.ts";
import { countingOpenFiles, outcomeOf, quickDisk, settled, unevenDisk } from "../simulated.ts";
import { add, openCommitLog, readAll, uncached } from "./commit-log-fixture.ts";

const crashModes = ["lose-unsynced", "keep-some", "tear"] as const;

/** Appends until the log has this many segments. */
function fill(log: CommitLog, segmentCount: number): void {
  while (log.state().segments.length < segmentCount) add(log, 4, 1000 + log.endOffset);
}

/** A log of five segments, and their base offsets. */
async function fiveSegments(
  disk: Disk,
  options = uncached,
): Promise<{ readonly log: CommitLog; readonly bases: readonly number[] }> {
  const { log } = await openCommitLog(disk, undefined, options);
  fill(log, 5);
  await log.sync();
  return { log, bases: log.state().segments.map(({ baseOffset }) => baseOffset) };
}

function checkpointOf(state: CommitLogState, appliedIndex: number): Checkpoint {
  return { ...emptyCheckpoint, ...state, appliedIndex };
}

async function storesOf(disk: Disk): Promise<string[]> {
  return (await disk.list("log")).filter((name) => name.endsWith(".log"));
}

describe("a trimmed part of the log", () => {
  test("is refused to readers at once, but stays on disk until no checkpoint needs it", async () => {
    const disk = quickDisk();
    const { log, bases } = await fiveSegments(disk);
    const [, second = 0, third = 0] = bases;
    log.trim(third);
    expect(log.startOffset).toBe(third);
    expect(log.state().segments.map(({ baseOffset }) => baseOffset)).toEqual(bases.slice(2));
    for (const offset of [0, second, third - 1]) {
      const error = await outcomeOf(log.read(offset, 1));
      expect(error).toMatchObject({ code: "offset-trimmed", fields: { startOffset: third } });
    }
    expect(await readAll(log, third)).toBe(log.endOffset);
    expect(log.hasTrimmed && log.isTrimmed(0) && log.isTrimmed(second)).toBe(true);
    expect(await storesOf(disk)).toHaveLength(5);
    await log.removeTrimmed(third - 1);
    expect(await storesOf(disk)).toEqual(bases.slice(1).map((base) => storeName(base)));
    // Otherwise, nobody would delete the files.
    expect(log.rest()).toBeUndefined();
    await log.removeTrimmed(third);
    expect(await storesOf(disk)).toEqual(bases.slice(2).map((base) => storeName(base)));
    expect(await disk.list("log")).not.toContain(indexName(0));
    expect(log.hasTrimmed).toBe(false);
    await log.close();
  });

  test("never shrinks, never reaches beyond the end, and never includes the active segment", async () => {
    const disk = quickDisk();
    const { log, bases } = await fiveSegments(disk);
    log.trim(bases[2] ?? 0);
    log.trim(bases[1] ?? 0);
    expect(log.startOffset).toBe(bases[2]);
    log.trim(Number.MAX_SAFE_INTEGER);
    expect(log.startOffset).toBe(log.endOffset);
    expect(log.state().segments).toHaveLength(1);
    expect(await log.read(log.endOffset, 1)).toEqual([]);
    const offset = add(log, 3);
    expect(await readAll(log, offset)).toBe(offset + 3);
    await log.sync();
    const again = await openCommitLog(disk.crash("tear"), log.state(), uncached);
    expect(again.log.startOffset).toBe(offset);
    expect(await readAll(again.log, offset)).toBe(offset + 3);
    await again.log.close();
  });

  test("can end within a segment, and searches by time respect that", async () => {
    const disk = quickDisk();
    const { log, bases } = await fiveSegments(disk);
    const inside = (bases[1] ?? 0) + 5;
    log.trim(bases[1] ?? 0);
    expect(log.state().startOffset).toBe(bases[1]);
    log.trim(inside);
    expect(log.state().startOffset).toBe(inside);
    expect(log.state().segments[0]?.baseOffset).toBe(bases[1]);
    expect(await readAll(log, inside)).toBe(log.endOffset);
    expect(await outcomeOf(log.read(inside - 1, 1))).toMatchObject({ code: "offset-trimmed" });
    for (const timestampMs of [0, 1000, 1000 + inside - 2]) {
      expect(await log.offsetAt(timestampMs)).toBe(inside);
    }
    const state = log.state();
    await log.close();
    const again = await openCommitLog(disk, state, uncached);
    expect(again.log.state()).toEqual(state);
    expect(await readAll(again.log, inside)).toBe(state.endOffset);
    await again.log.close();
  });

  test("is removed from the tail cache", async () => {
    const { log, bases } = await fiveSegments(quickDisk(), { tailCacheBytes: 2 ** 20 });
    log.trim(bases[4] ?? 0);
    expect(await outcomeOf(log.read(0, 1))).toMatchObject({ code: "offset-trimmed" });
    expect(await readAll(log, bases[4] ?? 0)).toBe(log.endOffset);
    await log.close();
  });

  test("is still written before its files are deleted, and leaves no open files", async () => {
    const inner = quickDisk();
    const { disk, openCount } = countingOpenFiles(inner);
    const { log } = await openCommitLog(disk, undefined, uncached);
    fill(log, 6);
    log.trim(log.state().segments[4]?.baseOffset ?? 0);
    const { startOffset } = log;
    await log.sync();
    await log.removeTrimmed(startOffset);
    expect(await storesOf(inner)).toHaveLength(2);
    expect(await readAll(log, startOffset)).toBe(log.endOffset);
    await log.close();
    expect(openCount()).toBe(0);
  });

  test("lets a running read finish or end with offset-trimmed, and never reports damage", async () => {
    for (let turns = 0; turns < 40; turns += 1) {
      const { disk, openCount } = countingOpenFiles(unevenDisk(turns));
      const { log, bases } = await fiveSegments(disk);
      const damage: unknown[] = [];
      log.onDamage((_base, found) => damage.push(found));
      const reads = [0, 3, bases[1] ?? 0].map((offset) => outcomeOf(log.read(offset, 5000)));
      const times = log.offsetAt(1001);
      const raw = outcomeOf(log.readRaw(0, 0, 1000));
      const scan = log.findDamage(0);
      for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
      log.trim(bases[3] ?? 0);
      await log.removeTrimmed(log.startOffset);
      for (const outcome of await Promise.all(reads)) {
        if (outcome instanceof Error) expect(outcome).toMatchObject({ code: "offset-trimmed" });
      }
      expect([1001, log.startOffset]).toContain(await times);
      const bytes = await raw;
      if (bytes instanceof Error) expect(bytes).toMatchObject({ code: "unavailable" });
      expect(await scan).toBeUndefined();
      expect(damage).toEqual([]);
      await log.close();
      expect(openCount()).toBe(0);
    }
  });

  test("doesn't make a search by time fail, even if the search needs a file that is gone", async () => {
    for (let turns = 0; turns < 200; turns += 2) {
      const disk = unevenDisk(turns);
      const { log: first, bases } = await fiveSegments(disk);
      await first.sync();
      const state = first.state();
      await first.close();
      const { log } = await openCommitLog(disk, state, uncached);
      const found = log.offsetAt(1001);
      for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
      log.trim(bases[3] ?? 0);
      await log.removeTrimmed(log.startOffset);
      expect([1001, log.startOffset]).toContain(await found);
      await log.close();
    }
  });

  test("is no longer repaired, and a running repair leaves no files", async () => {
    for (let turns = 0; turns < 30; turns += 1) {
      const disk = unevenDisk(turns);
      const { log, bases } = await fiveSegments(disk);
      const ref = log.sealedSegment(0);
      if (ref === undefined) throw new Error("the first segment is sealed");
      const bytes = await readWholeFile(disk, `log/${storeName(0)}`);
      const replacing = outcomeOf(
        log.replaceSegment(ref, async (draft) => {
          await writeAll(draft, 0, bytes);
          throw new Error("never a copy without an index");
        }),
      );
      for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
      log.trim(bases[2] ?? 0);
      await log.removeTrimmed(log.startOffset);
      expect(await replacing).toBeInstanceOf(Error);
      expect(
        await outcomeOf(log.replaceSegment(ref, () => Promise.reject(new Error()))),
      ).toMatchObject({ code: "unavailable" });
      const left = (await disk.list("log")).filter(
        (name) => Number(name.slice(0, 20)) < (bases[2] ?? 0),
      );
      expect(left).toEqual([]);
      await log.close();
    }
  });
});

describe("a crash at any call", () => {
  /** Appends, trims and takes checkpoints in turn, as a node does. */
  async function rounds(disk: SimulatedDisk, log: CommitLog): Promise<void> {
    const checkpoints = new SimulatedCheckpoints(disk);
    for (let round = 1; round <= 3; round += 1) {
      fill(log, 3);
      log.trim(log.state().segments[round % 2]?.endOffset ?? 0);
      const state = log.state();
      add(log, 2);
      await log.sync();
      await checkpoints.save(checkpointOf(state, round));
      await log.removeTrimmed(state.startOffset);
    }
    await log.close();
  }

  test("during trims and checkpoints leaves the log that the newest checkpoint names", async () => {
    for (const [turn, mode] of ([...crashModes, "kill"] as const).entries()) {
      let isDone = false;
      let foundMost = 0;
      for (let ordinal = turn % stride(3); !isDone; ordinal += stride(3)) {
        const disk = unevenDisk(ordinal);
        disk.onCall = (call) => ({ hangs: call.ordinal >= ordinal });
        const work = async (): Promise<void> => {
          const { log } = await openCommitLog(disk, undefined, { writeBytesMax: 2 ** 20 });
          await rounds(disk, log);
          isDone = true;
        };
        void work();
        await settled(3);
        const after = disk.crash(mode);
        after.onCall = undefined;
        const found =
          (await new SimulatedCheckpoints(after).load()) ?? checkpointOf(emptyCommitLog, 0);
        const { log } = await openCommitLog(after, found, uncached).catch((error: unknown) => {
          throw new Error(`call ${String(ordinal)}, ${mode}: ${String(error)}`);
        });
        expect(log.startOffset).toBe(found.startOffset);
        expect(await readAll(log, found.startOffset)).toBe(found.endOffset);
        // Only the files that the checkpoint names are left.
        const named = found.segments.map(({ baseOffset }) => storeName(baseOffset));
        expect(await storesOf(after)).toEqual(named);
        foundMost = Math.max(foundMost, found.appliedIndex);
        add(log, 5);
        await log.sync();
        expect(await readAll(log, found.startOffset)).toBe(found.endOffset + 5);
        await log.close();
      }
      expect(foundMost).toBe(3);
    }
  }, 120_000);

  test("during an install leaves the log that the older checkpoint names, even if the snapshot starts at a higher offset", async () => {
    const source = quickDisk();
    const donor = await openCommitLog(source);
    fill(donor.log, 6);
    donor.log.trim(donor.log.state().segments[4]?.baseOffset ?? 0);
    const snapshot = donor.log.state();
    await donor.log.close();
    for (const [turn, mode] of crashModes.entries()) {
      let isDone = false;
      for (let ordinal = turn % stride(3); !isDone; ordinal += stride(3)) {
        const disk = unevenDisk(ordinal);
        const { log } = await openCommitLog(disk);
        fill(log, 3);
        const own = log.state();
        await log.sync();
        const checkpoints = new SimulatedCheckpoints(disk);
        await checkpoints.save(checkpointOf(own, 1));
        // The checkpoint still names the trimmed segment.
        log.trim(own.segments[0]?.endOffset ?? 0);
        await disk.makeDirectory("incoming");
        const fetched = new Set(snapshot.segments.map(({ baseOffset }) => baseOffset));
        for (const baseOffset of fetched) {
          const file = await disk.create(`incoming/${storeName(baseOffset)}`);
          await writeAll(file, 0, await readWholeFile(source, `log/${storeName(baseOffset)}`));
          await syncFile(file);
          await file.close();
        }
        await disk.syncDirectory("incoming");
        await disk.syncDirectory("");
        const start = disk.callCount;
        disk.onCall = (call) => ({ hangs: call.ordinal >= start + ordinal });
        const work = async (): Promise<void> => {
          await log.install(snapshot, "incoming", fetched);
          await checkpoints.save(checkpointOf(snapshot, 2));
          await log.removeTrimmed(snapshot.startOffset);
          isDone = true;
        };
        void work();
        await settled(3);
        disk.onCall = undefined;
        if (isDone) {
          expect(await outcomeOf(log.read(0, 1))).toMatchObject({ code: "offset-trimmed" });
          expect(await readAll(log, snapshot.startOffset)).toBe(snapshot.endOffset);
          expect(await storesOf(disk)).toHaveLength(snapshot.segments.length);
        }
        const after = disk.crash(mode);
        const found =
          (await new SimulatedCheckpoints(after).load()) ?? checkpointOf(emptyCommitLog, 0);
        const again = await openCommitLog(after, found, uncached);
        expect(await readAll(again.log, found.startOffset)).toBe(found.endOffset);
        await again.log.close();
      }
    }
  });
});

test("a read whose file an install has closed is told to retry", async () => {
  const outcomes = new Set<unknown>();
  for (let seed = 1; seed <= 20; seed += 1) {
    const { log } = await fiveSegments(unevenDisk(seed));
    let isInstalled = false;
    const reading = async (): Promise<void> => {
      while (!isInstalled) {
        await log
          .read(0, 1)
          .catch((error: unknown) => outcomes.add(Reflect.get(error as object, "code")));
      }
    };
    const readers = [reading(), reading(), reading()];
    await log.read(0, 1);
    await log.install(log.state(), "incoming", new Set());
    isInstalled = true;
    await Promise.all(readers);
  }
  expect([...outcomes]).toEqual(["unavailable"]);
});

test("the sender of a snapshot is told if an install has removed the log that it reads", async () => {
  const { logs } = await openCommitLog(quickDisk());
  logs.create(1);
  add(logs.at(1), 4);
  await logs.write(1);
  await logs.install(emptyCheckpoint, "incoming", new Set());
  const reading = logs.readRaw({ log: 1, baseOffset: 0 }, 0, 8);
  await expect(reading).rejects.toMatchObject({ code: "unavailable" });
});
