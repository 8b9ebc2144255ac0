/**
 * The files of a Raft log: how full they get, when they are recycled, and what a start makes of
 * them.
 */
import { crc32 } from "node:zlib";

import { describe, expect, test } from "vitest";

import { DamageError, IntactDataError } from "../../../../src/storage/damage.ts";
import { DiskError, syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import {
  controlFrame,
  frameHeaderBytes,
  frameKinds,
  stampLocation,
} from "../../../../src/storage/frame.ts";
import { markFileName } from "../../../../src/storage/raft-log/durable-mark.ts";
import {
  encodeRaftFileHeader,
  raftFileHeaderBytes,
  raftFileName,
  tempFileName,
} from "../../../../src/storage/raft-log/raft-file.ts";
import { salvageRaftLog } from "../../../../src/storage/raft-log/raft-log-recovery.ts";
import { RaftLogStore } from "../../../../src/storage/raft-log/raft-log.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import {
  countingOpenFiles,
  manualClock,
  outcomeOf,
  quickDisk,
  randomFrom,
  settled,
  slowDisk,
} from "../simulated.ts";
import {
  append,
  configurationEntry,
  contents,
  entries,
  entry,
  openLog,
  smallFiles,
} from "./raft-log-fixture.ts";

const { fileBytes } = smallFiles;

function pathOf(sequence: number): string {
  return `raft/${raftFileName(sequence)}`;
}

/** An entry whose frame has this size. */
function sized(index: number, bytes: number): ReturnType<typeof entry> {
  return entry(index, 1, "x".repeat(bytes - frameHeaderBytes));
}

/** Appends entries of which two fit into a file. So file n ends with entry 2n. */
async function fill(log: RaftLogStore, from: number, to: number): Promise<void> {
  for (let index = from; index <= to; index += 1) {
    await append(log, { frames: [sized(index, 1600)] });
    await settled(1);
  }
}

/** A closed log with two entries in each of the files 1 to 5. File 6 is prepared. */
async function fiveFiles(): Promise<SimulatedDisk> {
  const disk = quickDisk();
  const { log } = await openLog(disk);
  await append(log, { hardState: { term: 1, vote: "a" }, frames: [] });
  await fill(log, 1, 10);
  await log.close();
  return disk;
}

/** The names in the log's directory, without its mark. */
async function logFiles(disk: SimulatedDisk): Promise<string[]> {
  return (await disk.list("raft")).filter((name) => name !== markFileName);
}

async function sizesOf(disk: SimulatedDisk): Promise<number[]> {
  return (await logFiles(disk)).map((name) => disk.snapshotBytes(`raft/${name}`)?.length ?? 0);
}

async function overwrite(
  disk: SimulatedDisk,
  path: string,
  position: number,
  bytes: Buffer,
): Promise<void> {
  const file = await disk.open(path);
  await writeAll(file, position, bytes);
  await syncFile(file);
  await file.close();
}

const salt = 77;

function ours(frame: Buffer): Buffer {
  stampLocation(frame, salt, raftFileHeaderBytes);
  return frame;
}

function hardState(term: number, previousEnd = 0): Buffer {
  return ours(controlFrame(frameKinds.hardState, { key: previousEnd, term }, Buffer.alloc(0)));
}

/** A disk with the files 1, 2 and so on, each with exactly these frames. */
async function diskWith(...files: readonly (readonly Buffer[])[]): Promise<SimulatedDisk> {
  const disk = quickDisk();
  await disk.makeDirectory("raft");
  for (const [ordinal, frames] of files.entries()) {
    const sequence = ordinal + 1;
    const header = encodeRaftFileHeader({ sequence, bytes: fileBytes, salt });
    await (await disk.create(pathOf(sequence))).close();
    await overwrite(disk, pathOf(sequence), 0, Buffer.concat([header, ...frames], fileBytes));
  }
  return disk;
}

describe("a Raft log", () => {
  test("fills a file to its last byte, and never writes past it", async () => {
    const vote = "v".repeat(40);
    // A file starts with a hard state, and the vote is a second one.
    const roomBytes = fileBytes - raftFileHeaderBytes - 2 * frameHeaderBytes - vote.length;
    for (let spare = -80; spare <= 72; spare += 8) {
      const disk = quickDisk(1, { capacityBytes: 10 * fileBytes });
      const { log } = await openLog(disk);
      const frames = [sized(1, roomBytes - spare)];
      void append(log, { hardState: { term: 1, vote }, frames });
      await settled(2);
      expect(log.locations.at(1)?.sequence, `${spare} bytes to spare`).toBe(spare < 0 ? 2 : 1);
      await log.close();
      const again = await openLog(disk);
      expect(await contents(again.log)).toHaveLength(1);
      await again.log.close();
    }
  });

  test("limits the bytes that it writes before a sync", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk, { fileBytes: 65_536, groupBytesMax: 1024 });
    await settled();
    const written: number[] = [];
    disk.onCall = ({ operation, bytes = 0 }) => {
      if (operation === "write") written.push(bytes);
      return "ok";
    };
    await append(log, { frames: Array.from({ length: 9 }, (_, at) => sized(at + 1, 256)) });
    expect(written).toEqual([1024, 1024, 256]);
    await log.close();
  });

  test("reports how long each sync took, without the time of the write", async () => {
    const [disk, clock] = [quickDisk(), manualClock()];
    const times: number[] = [];
    const ports = { disk, clock, random: randomFrom(1), onSynced: (ms: number) => times.push(ms) };
    const { log } = await RaftLogStore.open(ports, smallFiles, () => undefined);
    await settled();
    times.length = 0;
    disk.onCall = ({ operation }) => {
      clock.advance(operation === "sync" ? 7 : 100);
      return "ok";
    };
    for (const index of [1, 2]) await append(log, { frames: [entry(index, 1)] });
    expect(times).toEqual([7, 7]);
    await log.close();
  });

  test("recycles a file exactly when its last entry is covered", async () => {
    for (const [covered, firstIndex] of [
      [[1], 1],
      [[2], 3],
      [[5], 5],
      [[6], 7],
      [[6, 0], 7],
    ] as const) {
      const { log } = await openLog(await fiveFiles());
      for (const index of covered) log.truncatePrefix(index);
      await fill(log, 11, 14);
      expect(log.locations.firstIndex, `covered: ${covered.join()}`).toBe(firstIndex);
      expect(await contents(log)).toHaveLength(15 - firstIndex);
      await log.close();
    }
  });

  test("keeps one covered file, so that the next file needs no new space", async () => {
    const disk = await fiveFiles();
    const { log } = await openLog(disk);
    log.truncatePrefix(6);
    await settled();
    expect(await logFiles(disk)).toEqual([3, 4, 5, 6].map(raftFileName));
    await fill(log, 11, 11);
    expect(await logFiles(disk)).toEqual([4, 5, 6, 7].map(raftFileName));
    await log.close();
  });

  test("counts the bytes of all its files, whatever their sizes", async () => {
    const disk = await fiveFiles();
    const { log } = await openLog(disk);
    const expectCounted = async (): Promise<void> => {
      await settled();
      expect(log.bytes).toBe((await sizesOf(disk)).reduce((sum, bytes) => sum + bytes));
    };
    await expectCounted();
    await append(log, { frames: [sized(11, 1024 * 1024 + 800)] });
    await expectCounted();
    for (let index = 12; index <= 18; index += 1) {
      log.truncatePrefix(index - 1);
      await fill(log, index, index);
      await expectCounted();
    }
    await log.close();
  });

  test("names the last entry before the newest files that have a given size together", async () => {
    const { log } = await openLog(await fiveFiles());
    const sizes = [0, fileBytes, fileBytes + 1, 4 * fileBytes, 4 * fileBytes + 1];
    expect(sizes.map((bytes) => log.indexBehind(bytes))).toEqual([8, 8, 6, 2, 0]);
    await log.close();
  });

  test("frees the files of entries that are cut right after a restart", async () => {
    const disk = await fiveFiles();
    const { log } = await openLog(disk);
    await append(log, { truncateFrom: 2, frames: [] });
    log.truncatePrefix(1);
    await settled();
    expect(await logFiles(disk)).toEqual([4, 5, 6].map(raftFileName));
    await log.close();
  });

  test("carries a vote from before a restart into its new files", async () => {
    const disk = quickDisk();
    const first = await openLog(disk);
    await append(first.log, { hardState: { term: 4, vote: "" }, frames: [] });
    await append(first.log, { hardState: { term: 4, vote: "b" }, frames: [] });
    await first.log.close();
    const { log } = await openLog(disk);
    log.truncatePrefix(4);
    await fill(log, 1, 10);
    await log.close();
    expect(await logFiles(disk)).not.toContain(raftFileName(1));
    const again = await openLog(disk);
    expect(again.hardState).toEqual({ term: 4, vote: "b" });
    await again.log.close();
  });

  test("remembers the last snapshot that replaced it, whatever is cut later", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    await append(log, { frames: [configurationEntry(1, 1, "old"), entry(2, 1)] });
    await append(log, { truncateFrom: 1, coveredIndex: 20, frames: [] });
    await append(log, { truncateFrom: 1, coveredIndex: 50, frames: entries(51, 53, 2) });
    await append(log, { truncateFrom: 53, frames: [] });
    const again = await openLog(disk.crash("lose-unsynced"));
    expect([again.coveredIndex, again.configurations]).toEqual([50, []]);
    expect(await contents(again.log)).toEqual(["51/2 entry 51", "52/2 entry 52"]);
    await again.log.close();
  });

  test("refuses to read a valid frame of another index or of another file", async () => {
    const disk = await diskWith([hardState(1), ours(entry(1, 1).frame), ours(entry(2, 1).frame)]);
    const { log } = await openLog(disk);
    const position = log.locations.at(2)?.position ?? 0;
    for (const frame of [ours(entry(1, 1).frame), entry(2, 1).frame]) {
      await overwrite(disk, pathOf(1), position, frame);
      await expect(log.read(1, 1000)).rejects.toMatchObject({ file: pathOf(1), position });
    }
    await log.close();
  });

  test("leaves no file open and no call in flight, whenever it is closed", async () => {
    const filled = await fiveFiles();
    for (let ordinal = 0; ordinal < 25; ordinal += 1) {
      const disk = filled.fork();
      const counted = countingOpenFiles(disk);
      const { log, failures } = await openLog(counted.disk);
      await settled(1);
      const last = disk.callCount + ordinal;
      const reached = new Promise<void>((resolve) => {
        disk.onCall = (call) => {
          if (call.ordinal >= last) resolve();
          return "ok";
        };
      });
      log.truncatePrefix(8);
      void append(log, { frames: [11, 12, 13, 14, 15].map((index) => sized(index, 1600)) });
      await reached;
      await log.close();
      const { callCount } = disk;
      await settled(1);
      expect([counted.openCount(), disk.callCount, failures]).toEqual([0, callCount, []]);
    }
  });
});

describe("a Raft log whose disk is full or fails", () => {
  test("continues without new space once a checkpoint covers a file", async () => {
    const disk = quickDisk(1, { capacityBytes: 3 * fileBytes });
    const { log, clock, failures } = await openLog(disk);
    await fill(log, 1, 6);
    const waiting = append(log, { frames: [sized(7, 1600)] });
    expect(await outcomeOf(waiting)).toBe("pending");
    log.truncatePrefix(2);
    clock.advance(smallFiles.fullRetryMs);
    expect(await outcomeOf(waiting)).toBe("resolved");
    expect([log.locations.firstIndex, failures]).toEqual([3, []]);
    await log.close();
  });

  test("tries again with the same file if the disk is full while that file is recycled", async () => {
    const disk = quickDisk();
    const { log, clock, failures } = await openLog(disk);
    await append(log, { frames: [sized(1, 2 * fileBytes)] });
    log.truncatePrefix(1);
    await settled();
    // The next file to be recycled is the large one.
    disk.onCall = ({ operation, path }) =>
      operation === "write" && path.endsWith(tempFileName) ? "full" : "ok";
    await fill(log, 2, 2);
    expect(log.isFull).toBe(true);
    disk.onCall = undefined;
    clock.advance(smallFiles.fullRetryMs);
    await settled();
    expect([log.isFull, failures]).toEqual([false, []]);
    expect((await sizesOf(disk)).at(-1)).toBeGreaterThan(2 * fileBytes);
    await log.close();
  });

  test.each(["before", "during"])(
    "closes without waiting for a timer if the disk fills up %s the close",
    async (when) => {
      const disk = quickDisk(1, { capacityBytes: 3 * fileBytes });
      const { log, failures } = await openLog(disk);
      const waiting = append(log, { frames: entries(1, 400, 1) });
      if (when === "before") await settled();
      expect(await outcomeOf(log.close())).toBe("resolved");
      expect([await outcomeOf(waiting), failures]).toEqual(["pending", []]);
    },
  );

  test("reports a covered file that can't be removed, and removes no later one", async () => {
    const disk = await fiveFiles();
    const { log, failures } = await openLog(disk);
    await settled();
    disk.onCall = ({ operation, path }) =>
      operation === "remove" && path === pathOf(1) ? "io" : "ok";
    log.truncatePrefix(6);
    log.truncatePrefix(8);
    await settled();
    expect(failures).toMatchObject([{ fault: "io", path: pathOf(1) }]);
    expect(await logFiles(disk)).toHaveLength(6);
    await log.close();
  });

  test("writes no last barrier after a failed write", async () => {
    const disk = slowDisk();
    const { log } = await openLog(disk);
    await append(log, { frames: [entry(1, 1)] });
    await settled(30);
    disk.onCall = () => "io";
    void append(log, { frames: [entry(2, 1)] });
    await settled();
    disk.onCall = undefined;
    const { callCount } = disk;
    await log.close();
    expect(disk.callCount).toBe(callCount);
  });
});

describe("the start of a Raft log", () => {
  test("tells a log that is gone, as if it weren't mounted, from one without frames", async () => {
    const bare = quickDisk();
    await expect(openLog(bare, { mustExist: true })).rejects.toBeInstanceOf(IntactDataError);
    expect(await bare.list("raft")).toEqual([]);
    await (await openLog(await diskWith([]), { mustExist: true })).log.close();
  });

  test("needs the file that the checkpoint names, and no newer one", async () => {
    const disk = await fiveFiles();
    await disk.remove(pathOf(6));
    await expect(openLog(disk, { reachesFile: 6 })).rejects.toThrow(
      `${raftFileName(6)} is missing`,
    );
    await (await openLog(disk, { reachesFile: 5 })).log.close();
  });

  test("discards a temporary file of any size that a crash has left", async () => {
    const disk = await fiveFiles();
    await (await disk.create(`raft/${tempFileName}`)).close();
    await overwrite(disk, `raft/${tempFileName}`, 0, Buffer.alloc(3 * fileBytes, 1));
    const { log, failures } = await openLog(disk);
    await settled();
    expect(failures).toEqual([]);
    expect(await sizesOf(disk)).toEqual(Array.from({ length: 6 }, () => fileBytes));
    await log.close();
  });

  const at = (index: number): Buffer => ours(entry(index, 1).frame);

  test.each([
    ["the Raft term goes backwards", [[hardState(2), hardState(1)]]],
    ["entry 7 doesn't follow", [[hardState(1), at(5), at(7)]]],
    ["entry 4 doesn't follow", [[hardState(1), at(5), at(4)]]],
    ["doesn't start with a hard state", [[at(1)]]],
    ["is empty", [[], [hardState(1, raftFileHeaderBytes)]]],
  ])("refuses valid frames in an impossible order: %s", async (what, files) => {
    const opening = openLog(await diskWith(...files));
    await expect(opening).rejects.toBeInstanceOf(DamageError);
    await expect(opening).rejects.toThrow(what);
  });

  /** A frame with a valid checksum, whose version (byte 4) or kind (byte 5) is unknown. */
  function newer(byte: 4 | 5, fileId = salt): Buffer {
    const { frame } = entry(2, 1);
    frame[byte] = 99;
    stampLocation(frame, fileId, raftFileHeaderBytes);
    return frame;
  }

  test("neither cuts nor drops what a newer version wrote, even in a covered file", async () => {
    const header = encodeRaftFileHeader({ sequence: 1, bytes: fileBytes, salt });
    header.write("02", 6);
    header.writeUInt32BE(crc32(header.subarray(0, 32)), 32);
    const second = raftFileHeaderBytes + frameHeaderBytes;
    for (const [position, bytes] of [
      [0, header],
      [second, newer(4)],
      [second, newer(5)],
    ] as const) {
      for (const reachesFile of [0, 2]) {
        const disk = await diskWith([hardState(1)], [hardState(1, second)]);
        await overwrite(disk, pathOf(1), position, bytes);
        const opening = openLog(disk, { reachesFile, dropsCovered: true });
        await expect(opening).rejects.toBeInstanceOf(IntactDataError);
        await expect(salvageRaftLog(disk, "raft")).rejects.toThrow("newer version");
        expect(await logFiles(disk)).toHaveLength(2);
      }
    }
  });

  test("ignores a newer version's frame from the earlier life of a recycled file", async () => {
    const { log } = await openLog(await diskWith([hardState(1), at(1), newer(5, salt + 1)]));
    expect(log.locations.lastIndex).toBe(1);
    await log.close();
  });

  test("drops no covered file that the disk merely fails to read", async () => {
    const disk = await fiveFiles();
    disk.onCall = ({ operation, path }) =>
      operation === "read" && path === pathOf(2) ? "io" : "ok";
    const opening = openLog(disk, { reachesFile: 4, dropsCovered: true });
    await expect(opening).rejects.toBeInstanceOf(DiskError);
    await expect(salvageRaftLog(disk, "raft")).rejects.toBeInstanceOf(DiskError);
    expect(await logFiles(disk)).toHaveLength(6);
  });

  test("drops the files up to the last damaged one that is covered, and only if it may", async () => {
    const disk = await fiveFiles();
    disk.corrupt(pathOf(1), 3, 0);
    // The header of the last frame. Only the next file shows that this isn't a torn tail.
    disk.corrupt(pathOf(3), raftFileHeaderBytes + 72 + 1600 + 20, 0);
    await expect(openLog(disk, { reachesFile: 4 })).rejects.toBeInstanceOf(DamageError);
    const counted = countingOpenFiles(disk);
    const opened = await openLog(counted.disk, { reachesFile: 4, dropsCovered: true });
    expect(opened.needless).toEqual([1, 2, 3].map(pathOf));
    expect(opened.hardState).toEqual({ term: 1, vote: "a" });
    expect([opened.log.locations.firstIndex, opened.log.locations.lastIndex]).toEqual([7, 10]);
    await opened.log.close();
    expect(counted.openCount()).toBe(0);
  });

  test("checks the records of the file in which the checkpoint ends", async () => {
    const disk = await fiveFiles();
    disk.corrupt(pathOf(4), raftFileHeaderBytes + 1000, 0);
    const opening = openLog(disk, { reachesFile: 4, dropsCovered: true });
    await expect(opening).rejects.toMatchObject({ file: pathOf(4) });
  });

  test("reads and checks the configurations in covered files, however long they are", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    const text = "members ".repeat(10_000);
    await append(log, { frames: [configurationEntry(1, 1, text)] });
    await fill(log, 2, 5);
    await log.close();
    const { configurations, log: again } = await openLog(disk, { reachesFile: 4 });
    await again.close();
    expect(configurations.map(({ body }) => body.toString() === text)).toEqual([true]);
    disk.corrupt(pathOf(2), text.length, 0);
    await expect(openLog(disk, { reachesFile: 4 })).rejects.toMatchObject({ file: pathOf(2) });
  });

  test("salvages the entries and the vote before the first damage", async () => {
    const disk = await fiveFiles();
    expect((await salvageRaftLog(disk, "raft")).damage).toBeUndefined();
    disk.corrupt(pathOf(3), raftFileHeaderBytes + 2500, 0);
    const { found, damage } = await salvageRaftLog(disk, "raft");
    expect(damage?.file).toBe(pathOf(3));
    expect([found.locations.lastIndex, found.hardState]).toEqual([5, { term: 1, vote: "a" }]);
  });
});
