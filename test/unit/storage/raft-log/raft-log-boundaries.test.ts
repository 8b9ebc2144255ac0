/** What a Raft log carries over to its next file and its next start, at the exact boundaries. */
import { expect, onTestFinished, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { formatVersionMax } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { NewerFormatError } from "../../../../src/storage/damage.ts";
import { replaceFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import { controlFrame, frameKinds } from "../../../../src/storage/frame.ts";
import { RaftFilePool } from "../../../../src/storage/raft-log/raft-file-pool.ts";
import {
  raftFileName,
  readRaftFile,
  tempFileName,
} from "../../../../src/storage/raft-log/raft-file.ts";
import {
  findRaftLog,
  reachesFile,
  salvageRaftLog,
} from "../../../../src/storage/raft-log/raft-log-recovery.ts";
import { manualClock, outcomeOf, quickDisk, randomFrom, settled } from "../simulated.ts";
import {
  append,
  configurationEntry,
  entries,
  entry,
  openLog,
  smallFiles,
} from "./raft-log-fixture.ts";
import type { OpenLog } from "./raft-log-fixture.ts";

async function opened(...given: Parameters<typeof openLog>): Promise<OpenLog> {
  const result = await openLog(given[0], given[1], given[2] ?? 1);
  onTestFinished(async () => result.log.close());
  return result;
}

/** Fills most of a file. */
const large = (index: number, term = 1) => entry(index, term, "x".repeat(3000));
const pathOf = (sequence: number): string => `raft/${raftFileName(sequence)}`;

test.each([false, true])(
  "a vote in a known term reaches the next file, restarted: %s",
  async (isRestarted) => {
    let disk = quickDisk();
    let { log } = await opened(disk);
    for (const vote of ["", "b"]) await append(log, { hardState: { term: 1, vote }, frames: [] });
    if (isRestarted) ({ log } = await opened((disk = disk.fork("lose-unsynced")), {}, 2));
    await append(log, { frames: [large(1), large(2)] });
    expect((await findRaftLog(disk.fork("lose-unsynced"), "raft")).hardState).toEqual({
      term: 1,
      vote: "b",
    });
  },
);

test.each([1, 2, 3])(
  "an entry that overwrites index %i removes the configurations from there on",
  async (index) => {
    const disk = quickDisk();
    const { log } = await opened(disk);
    await append(log, { frames: [1, 2, 3].map((at) => configurationEntry(at, 1, "members")) });
    await append(log, { frames: [entry(index, 2)] });
    expect((await findRaftLog(disk, "raft")).configurations).toHaveLength(index - 1);
  },
);

test("a start finds the latest time and the highest covered index", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk);
  for (const coveredIndex of [9, 5])
    await append(log, { truncateFrom: 1, coveredIndex, frames: [] });
  const frame = controlFrame(
    frameKinds.records,
    { key: 10, term: 1, timestampMs: 77 },
    Buffer.alloc(0),
  );
  await append(log, { frames: [{ index: 10, term: 1, frame }, entry(11, 1)] });
  expect(await opened(disk.fork("kill"))).toMatchObject({ timestampMs: 77, coveredIndex: 9 });
});

test.each([frameKinds.format, frameKinds.settings])(
  "a newer format in kind %i counts until it is cut",
  async (kind) => {
    const disk = quickDisk();
    const { log } = await opened(disk);
    const frames = [0, 1].map((at) => {
      const body = Buffer.from(JSON.stringify({ format: formatVersionMax + at }));
      return { index: at + 1, term: 1, frame: controlFrame(kind, { key: at + 1, term: 1 }, body) };
    });
    await append(log, { frames: [...frames, entry(3, 1)] });
    await expect(salvageRaftLog(disk, "raft")).rejects.toThrow(NewerFormatError);
    const damaged = disk.fork("kill");
    await replaceFile(damaged, pathOf(2), Buffer.alloc(8));
    await expect(salvageRaftLog(damaged, "raft")).rejects.toThrow(NewerFormatError);
    await append(log, { truncateFrom: 2, frames: [] });
    expect((await findRaftLog(disk, "raft")).locations.lastIndex).toBe(1);
  },
);

test("frames after a torn frame don't come back when a new frame fills the gap", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk);
  await append(log, { frames: [large(1), large(2)] });
  await append(log, { frames: entries(3, 4, 1) });
  const image = disk.fork("kill");
  image.corrupt(pathOf(2), (log.locations.at(3)?.position ?? 0) + 65, 1);
  await append((await opened(image)).log, { frames: [entry(3, 2)] });
  expect((await findRaftLog(image.fork("lose-unsynced"), "raft")).locations.lastIndex).toBe(3);
});

test("a stop writes what waits, and durably marks it as whole", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk);
  log.append({ frames: entries(1, 2, 1) }, () => undefined);
  await log.close();
  const image = disk.fork("lose-unsynced");
  image.corrupt(pathOf(1), (log.locations.at(2)?.position ?? 0) + 65, 1);
  const { found, damage } = await salvageRaftLog(image, "raft");
  expect([found.locations.lastIndex, damage?.file]).toEqual([1, pathOf(1)]);
});

test("a start makes durable what only a failed sync has left in the cache", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk);
  await append(log, { frames: [large(1), large(2), entry(3, 1)] });
  await settled();
  disk.onCall = ({ operation }) =>
    operation === "sync" ? { fault: "io", unsynced: "kept" } : "ok";
  expect(await outcomeOf(append(log, { frames: [entry(4, 1)] }))).toBe("pending");
  disk.onCall = undefined;
  await expect(log.startAfresh()).rejects.toThrow("closed");
  const image = disk.fork("kill");
  await opened(image);
  expect((await findRaftLog(image.fork("lose-unsynced"), "raft")).locations.lastIndex).toBe(4);
});

test.each([false, true])(
  "a file stays for its last entry, whatever follows it, restarted: %s",
  async (isRestarted) => {
    const disk = quickDisk();
    let { log } = await opened(disk, { spareCount: 0 });
    await append(log, { frames: [entry(1, 1), entry(2, 1), large(3)] });
    await append(log, { hardState: { term: 2, vote: "" }, frames: [] });
    await append(log, { truncateFrom: 3, frames: [large(3, 2)] });
    if (isRestarted) ({ log } = await opened(disk.fork("kill"), { spareCount: 0 }, 2));
    for (const [covered, firstIndex] of [
      [1, 1],
      [2, 3],
    ] as const) {
      log.truncatePrefix(covered);
      await settled();
      expect(log.locations.firstIndex).toBe(firstIndex);
    }
  },
);

test("each wipe removes all earlier entries, even those that aren't written yet", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk);
  await append(log, { frames: [large(1), large(2)] });
  for (const last of [4, 6]) {
    await settled();
    for (const index of [last - 1, last])
      log.append({ frames: [entry(index, 1, "secret")] }, () => undefined);
    await log.startAfresh();
    expect(log.staleIndex).toBe(last);
    await log.dropStale(last);
    const image = disk.fork("lose-unsynced");
    for (const name of await image.list("raft"))
      expect(image.snapshotBytes(`raft/${name}`)?.includes("secret"), name).toBe(false);
    expect((await findRaftLog(image, "raft")).coveredIndex).toBe(last);
  }
});

test("a wipe that a stop interrupts isn't reported as done", async () => {
  const { log } = await opened(quickDisk());
  await append(log, { frames: [entry(1, 1)] });
  await log.startAfresh();
  const dropping = outcomeOf(log.dropStale(1));
  await log.close();
  expect(await dropping).toMatchObject({ message: "the Raft log is closed" });
});

test.each([true, false])(
  "a file is reused without zeros only if it isn't stale: %s",
  async (isStale) => {
    const disk = quickDisk();
    await disk.makeDirectory("raft");
    await disk.syncDirectory("");
    const pool = new RaftFilePool(disk, manualClock(), randomFrom(1), smallFiles);
    const old = present(
      await pool.prepare(
        1,
        0,
        () => undefined,
        () => false,
      ),
      "there is room",
    );
    await writeAll(old.file, old.bytes - 6, Buffer.from("secret"));
    const next = await pool.prepare(
      2,
      0,
      () => old,
      () => isStale,
    );
    const { bytes } = await readRaftFile(disk.fork("lose-unsynced"), pathOf(2), 2);
    expect([next?.isZeroed, bytes.includes("secret")]).toEqual([isStale, !isStale]);
    await next?.file.close();
  },
);

test("a start needs every file up to the newest, and each under its own name", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk);
  await append(log, { frames: [1, 2, 3, 4].map((index) => large(index)) });
  await log.close();
  for (const newest of [5, 4]) {
    const found = await findRaftLog(disk, "raft");
    expect([reachesFile(found, newest), reachesFile(found, newest + 1)]).toEqual([true, false]);
    await disk.remove(pathOf(newest));
  }
  await disk.remove(pathOf(2));
  await expect(findRaftLog(disk, "raft")).rejects.toThrow(`${raftFileName(2)}, is missing`);
  await disk.rename(pathOf(3), pathOf(2));
  await expect(findRaftLog(disk, "raft")).rejects.toThrow("was renamed");
});

test.each(["full", "io"] as const)(
  "a next file that fails with %s frees its space or stops the log",
  async (fault) => {
    const disk = quickDisk();
    const { log, failures } = await opened(disk);
    await settled();
    disk.onCall = ({ operation, path }) =>
      operation === "write" && path.endsWith(tempFileName) ? fault : "ok";
    await append(log, { frames: [large(1), large(2)] });
    await settled();
    expect([log.isFull, failures.length]).toEqual(fault === "full" ? [true, 0] : [false, 1]);
    if (fault === "full") expect(await disk.list("raft")).not.toContain(tempFileName);
  },
);

test("a wipe zeroes the files that it recycles", async () => {
  const disk = quickDisk();
  const { log } = await opened(disk, { spareCount: 9 });
  log.truncatePrefix(9);
  await append(log, { frames: [1, 2, 3, 4].map((index) => large(index)) });
  await settled();
  await log.startAfresh();
  await log.dropStale(4);
  await log.close();
  for (const name of await disk.list("raft"))
    expect(disk.snapshotBytes(`raft/${name}`)?.includes("xxxxxxxx"), name).toBe(false);
});
