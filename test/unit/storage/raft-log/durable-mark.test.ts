/**
 * The durable mark: when it's written, which damage it reveals, and that it raises no false alarm.
 */
import { describe, expect, test } from "vitest";

import { DamageError } from "../../../../src/storage/damage.ts";
import { replaceFile } from "../../../../src/storage/disk/disk.ts";
import { markDelayMs, readMark } from "../../../../src/storage/raft-log/durable-mark.ts";
import { raftFileName } from "../../../../src/storage/raft-log/raft-file.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { quickDisk, settled } from "../simulated.ts";
import { append, entries, entry, openLog } from "./raft-log-fixture.ts";
import type { OpenLog } from "./raft-log-fixture.ts";

const markPath = "raft/durable";
const pathOf = (sequence: number): string => `raft/${raftFileName(sequence)}`;
const bytesOf = (disk: SimulatedDisk, path: string): Buffer =>
  disk.snapshotBytes(path) ?? expect.unreachable();

async function pass({ clock }: OpenLog, ms = markDelayMs): Promise<void> {
  clock.advance(ms);
  await settled();
}

/** Ten groups of one entry, and then a vote. The power fails half a second later. */
async function afterPowerCut(): Promise<{ disk: SimulatedDisk; beforeVote: Buffer; end: number }> {
  const disk = quickDisk();
  const opened = await openLog(disk);
  for (const frame of entries(1, 10, 1)) await append(opened.log, { frames: [frame] });
  const beforeVote = bytesOf(disk, pathOf(1));
  await append(opened.log, { hardState: { term: 2, vote: "b" }, frames: [] });
  await pass(opened);
  const { position: end = 0 } = (await readMark(disk, "raft")) ?? {};
  return { disk: disk.crash("lose-unsynced"), beforeVote, end };
}

describe("half a second after a sync, the log is refused", () => {
  test("if any bit of its last frame flips", async () => {
    const { disk, end } = await afterPowerCut();
    const start = end - 72;
    for (let at = start; at < end; at += 1) {
      const damaged = disk.fork();
      damaged.corrupt(pathOf(1), at, at % 8);
      await expect(openLog(damaged)).rejects.toMatchObject({ file: pathOf(1), position: start });
    }
  });

  test.each([4096, 4500])("if all its frames from position %i on are zeroed", async (from) => {
    const { disk } = await afterPowerCut();
    disk.zero(pathOf(1), from, 8192);
    await expect(openLog(disk)).rejects.toThrow(DamageError);
  });

  test("if an older copy of its active file lacks a vote", async () => {
    const { disk, beforeVote } = await afterPowerCut();
    await replaceFile(disk, pathOf(1), beforeVote);
    await expect(openLog(disk)).rejects.toThrow("frames are damaged or missing");
  });

  test("if its active file is from another log", async () => {
    const [{ disk }, other] = [await afterPowerCut(), await afterPowerCut()];
    await replaceFile(disk, pathOf(1), bytesOf(other.disk, pathOf(1)));
    await expect(openLog(disk)).rejects.toMatchObject({ file: pathOf(1), position: 0 });
  });

  test("if its newest files are missing", async () => {
    const running = quickDisk();
    const opened = await openLog(running);
    await append(opened.log, { frames: entries(1, 60, 1) });
    await pass(opened);
    const disk = running.crash("lose-unsynced");
    for (const sequence of [3, 2]) await disk.remove(pathOf(sequence));
    await expect(openLog(disk)).rejects.toMatchObject({ file: pathOf(2) });
  });
});

describe("the mark", () => {
  test("follows a busy log twice a second, and isn't written while the log is idle", async () => {
    const disk = quickDisk();
    const opened = await openLog(disk);
    let writes = 0;
    disk.onCall = ({ operation, path }) => {
      if (operation === "write" && path === markPath) writes += 1;
      return "ok";
    };
    const positions = new Set<number | undefined>();
    for (const frame of entries(1, 30, 1)) {
      await append(opened.log, { frames: [frame] });
      await pass(opened, 100);
      positions.add((await readMark(disk.fork(), "raft"))?.position);
    }
    expect([writes, positions.size, opened.clock.pendingCount]).toEqual([6, 7, 0]);
  });

  test("covers a log that an earlier release has written, from its first start on", async () => {
    const { disk, end } = await afterPowerCut();
    await disk.remove(markPath);
    await pass(await openLog(disk));
    expect(await readMark(disk.crash("lose-unsynced"), "raft")).toMatchObject({ position: end });
  });

  test("doesn't cover frames whose sync hasn't ended", async () => {
    const disk = quickDisk();
    const opened = await openLog(disk);
    await append(opened.log, { frames: [entry(1, 1)] });
    disk.onCall = ({ operation, path }) =>
      operation === "sync" && path === pathOf(1) ? { hangs: true } : "ok";
    void append(opened.log, { frames: [entry(2, 1)] });
    await settled();
    await pass(opened);
    const crashed = disk.crash("lose-unsynced");
    crashed.onCall = () => "ok";
    expect(await readMark(crashed, "raft")).toBeDefined();
    expect((await openLog(crashed)).log.locations.lastIndex).toBe(1);
  });

  test("covers everything after a clean stop", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    await append(log, { frames: entries(1, 10, 1) });
    await log.close();
    const stopped = disk.crash("lose-unsynced");
    stopped.zero(pathOf(1), 4500, 8192);
    await expect(openLog(stopped)).rejects.toThrow(DamageError);
  });

  test("keeps its previous value if a write of it is torn, even after a restart", async () => {
    const { disk, end } = await afterPowerCut();
    const opened = await openLog(disk);
    await append(opened.log, { frames: [entry(11, 2)] });
    await pass(opened);
    const { slot = 0, position } = (await readMark(disk, "raft")) ?? {};
    expect(position).toBeGreaterThan(end);
    disk.zero(markPath, slot * 4096, slot * 4096 + 32);
    expect(await readMark(disk, "raft")).toMatchObject({ position: end });
  });

  test("causes no alarm if it's old, damaged, empty or missing", async () => {
    const { disk: first } = await afterPowerCut();
    const old = bytesOf(first, markPath);
    const { log } = await openLog(first);
    await append(log, { frames: entries(11, 200, 2) });
    log.truncatePrefix(190);
    await log.close();
    for (const bytes of [old, Buffer.alloc(4160, 1), Buffer.alloc(0), undefined]) {
      const disk = first.fork();
      await (bytes === undefined ? disk.remove(markPath) : replaceFile(disk, markPath, bytes));
      expect((await openLog(disk)).log.locations.lastIndex).toBe(200);
    }
  });

  test.each([
    ["full", 0],
    ["io", 1],
  ] as const)("that meets a disk fault %s stops the log %i times", async (fault, failureCount) => {
    const disk = quickDisk();
    const opened = await openLog(disk);
    await append(opened.log, { frames: entries(1, 3, 1) });
    disk.onCall = ({ operation, path }) =>
      operation === "write" && path === markPath ? fault : "ok";
    await pass(opened);
    disk.onCall = undefined;
    await pass(opened);
    expect(opened.failures).toHaveLength(failureCount);
    expect((await readMark(disk, "raft")) === undefined).toBe(failureCount === 1);
  });
});
