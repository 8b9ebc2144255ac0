import { describe, expect, test } from "vitest";

import { randomInteger } from "../../../../src/common/random.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { encodeAppends } from "../../../../src/state-machine/command.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import {
  controlFrame,
  frameBytes,
  frameBytesOf,
  frameHeaderBytes,
  frameKinds,
  readHeader,
  stampLocation,
  stampSlot,
} from "../../../../src/storage/frame.ts";
import {
  encodeRaftFileHeader,
  raftFileHeaderBytes,
  raftFileName,
  sequenceOf,
} from "../../../../src/storage/raft-log/raft-file.ts";
import type { RaftLogStore, RaftLogAppend } from "../../../../src/storage/raft-log/raft-log.ts";
import type { CrashMode, SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { stride } from "../../../support/sample.ts";
import { quickDisk, randomFrom, settled, unevenDisk } from "../simulated.ts";
import { JournalModel, append, contents, entries, entry, openLog } from "./raft-log-fixture.ts";

const powerCuts = ["lose-unsynced", "keep-some", "tear"] as const;

/** True for a file of the log that comes after another one. */
function isNewFile(path: string, than: string): boolean {
  return path.endsWith(".raft") && path > than;
}

/** The bytes of all files of the log, by name. */
async function picture(disk: SimulatedDisk): Promise<Map<string, string>> {
  const names = await disk.list("raft");
  return new Map(
    names.map((name) => [name, disk.snapshotBytes(`raft/${name}`)?.toString("latin1") ?? ""]),
  );
}

/**
 * Opens a damaged log, and returns the error. It must be refused, and no file may have changed.
 */
async function refusal(disk: SimulatedDisk, what: string): Promise<DamageError> {
  const before = await picture(disk);
  const outcome: unknown = await openLog(disk).then(
    () => "opened",
    (error: unknown) => error,
  );
  expect(outcome, what).toBeInstanceOf(DamageError);
  const after = await picture(disk);
  expect([...after.keys()], what).toEqual([...before.keys()]);
  for (const [name, bytes] of before) {
    expect(after.get(name) === bytes, `${what}: ${name} is as it was`).toBe(true);
  }
  return outcome as DamageError;
}

/** The last file that has frames of its own, and its bytes. */
async function activeFile(disk: SimulatedDisk): Promise<{ path: string; bytes: Buffer }> {
  let found: { path: string; bytes: Buffer } = { path: "", bytes: Buffer.alloc(0) };
  for (const name of await disk.list("raft")) {
    const bytes = disk.snapshotBytes(`raft/${name}`) ?? Buffer.alloc(0);
    if (endOfFrames(bytes) > raftFileHeaderBytes) found = { path: `raft/${name}`, bytes };
  }
  return found;
}

function endOfFrames(bytes: Buffer): number {
  let end = raftFileHeaderBytes;
  const fileId = readHeader(bytes, end)?.fileId;
  for (;;) {
    const header = readHeader(bytes, end);
    if (header === undefined || header.fileId !== fileId) return end;
    end += frameBytesOf(header);
  }
}

/** Overwrites bytes in a file durably, without the log. */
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

describe("a torn tail", () => {
  const group: RaftLogAppend = {
    hardState: { term: 2, vote: "b" },
    frames: entries(11, 13, 2),
  };

  /**
   * A log whose last group of frames was written but not synced: its durable state, and the group's
   * bytes.
   */
  async function torn(): Promise<{
    disk: SimulatedDisk;
    path: string;
    from: number;
    tail: Buffer;
  }> {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    await append(log, { hardState: { term: 1, vote: "a" }, frames: entries(1, 5, 1) });
    await append(log, { frames: entries(6, 10, 1) });
    const { path, bytes } = await activeFile(disk);
    const from = endOfFrames(bytes);
    const durable = disk.fork("lose-unsynced");
    await append(log, group);
    const whole = await activeFile(disk);
    return {
      disk: durable,
      path,
      from,
      tail: whole.bytes.subarray(from, endOfFrames(whole.bytes)),
    };
  }

  const noise = (bytes: Buffer): Buffer => {
    const random = randomFrom(bytes.length);
    return Buffer.from(Array.from(bytes, () => randomInteger(random, 256)));
  };
  const variants: [string, (tail: Buffer, cut: number) => Buffer][] = [
    ["its end missing", (tail, cut) => tail.subarray(0, cut)],
    ["its start missing", (tail, cut) => Buffer.concat([Buffer.alloc(cut), tail.subarray(cut)])],
    [
      "noise after the cut",
      (tail, cut) => Buffer.concat([tail.subarray(0, cut), noise(tail.subarray(cut))]),
    ],
    [
      "noise before the cut",
      (tail, cut) => Buffer.concat([noise(tail.subarray(0, cut)), tail.subarray(cut)]),
    ],
  ];

  test.each(variants)(
    "with %s, at every byte, loses nothing that was acknowledged",
    async (_name, tear) => {
      const { disk, path, from, tail } = await torn();
      for (let cut = tail.length; cut >= 0; cut -= stride(5)) {
        const crashed = disk.fork("lose-unsynced");
        await overwrite(crashed, path, from, tear(tail, cut));
        const { log, hardState } = await openLog(crashed);
        const held = await contents(log);
        expect(held.length).toBeGreaterThanOrEqual(10);
        expect(held.slice(0, 10).every((text, at) => text.startsWith(`${String(at + 1)}/1`))).toBe(
          true,
        );
        expect(hardState.term).toBeGreaterThanOrEqual(1);
        await append(log, { frames: [entry(held.length + 1, 3)] });
        const again = await openLog(crashed.crash("lose-unsynced"));
        expect(again.log.locations.lastIndex).toBe(held.length + 1);
        expect(again.hardState).toEqual(hardState);
        await again.log.close();
      }
    },
  );

  test("can be the whole first group of a file, if it was never acknowledged", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    await append(log, { hardState: { term: 1, vote: "a" }, frames: entries(1, 3, 1) });
    let held = 3;
    const firstPath = (await activeFile(disk)).path;
    let durable = disk.fork("lose-unsynced");
    while ((await activeFile(disk)).path === firstPath) {
      durable = disk.fork("lose-unsynced");
      held += 1;
      await append(log, { frames: [entry(held, 1)] });
    }
    const { path, bytes } = await activeFile(disk);
    const tail = bytes.subarray(raftFileHeaderBytes, endOfFrames(bytes));
    for (let cut = 0; cut < tail.length; cut += stride(3)) {
      const crashed = durable.fork("lose-unsynced");
      await overwrite(crashed, path, raftFileHeaderBytes, tail.subarray(0, cut));
      const again = await openLog(crashed);
      expect(again.log.locations.lastIndex).toBeGreaterThanOrEqual(held - 1);
      expect(again.hardState).toEqual({ term: 1, vote: "a" });
      await append(again.log, { frames: [entry(again.log.locations.lastIndex + 1, 1, "later")] });
      const third = await openLog(crashed.crash("lose-unsynced"));
      expect(third.hardState).toEqual({ term: 1, vote: "a" });
      expect(third.log.locations.lastIndex).toBe(again.log.locations.lastIndex);
      await third.log.close();
    }
  });
});

describe("damage", () => {
  /** More than three files with many groups of frames. The last group is small. */
  async function filled(isClosed: boolean): Promise<SimulatedDisk> {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    await append(log, { hardState: { term: 1, vote: "node-a" }, frames: entries(1, 10, 1) });
    for (let index = 11; index <= 100; index += 10) {
      await append(log, { frames: entries(index, index + 9, 1) });
    }
    await append(log, { hardState: { term: 2, vote: "node-b" }, frames: [] });
    await append(log, { frames: [entry(101, 2)] });
    // The next file is prepared in the background. Without it, a lost last file would leave no
    // trace.
    await settled();
    if (isClosed) await log.close();
    return disk.crash("lose-unsynced");
  }

  /** Positions where a flipped bit must be noticed: everything in the frames except padding. */
  function checkedPositions(bytes: Buffer): Set<number> {
    const positions = new Set<number>();
    const end = endOfFrames(bytes);
    for (let at = raftFileHeaderBytes; at < end;) {
      const header = readHeader(bytes, at);
      if (header === undefined) throw new Error("the frames end early");
      const used = frameHeaderBytes + header.preambleBytes + header.bodyBytes;
      for (let byte = 0; byte < used; byte += 1) positions.add(at + byte);
      at += frameBytesOf(header);
    }
    return positions;
  }

  test.each([
    ["after a clean stop, including the last group", true],
    ["after a crash, except for the last synced group", false],
  ])("to any durable byte is reported by file and position, %s", async (_name, isClosed) => {
    const disk = await filled(isClosed);
    const active = (await activeFile(disk)).path;
    // A clean stop ends the log with a barrier frame. The crash here leaves the group of entry 101
    // at the end.
    const spared = isClosed ? frameHeaderBytes : entry(101, 2).frame.length;
    let count = 0;
    for (const name of await disk.list("raft")) {
      const path = `raft/${name}`;
      const bytes = disk.snapshotBytes(path) ?? Buffer.alloc(0);
      const end = endOfFrames(bytes);
      const checked = checkedPositions(bytes);
      const last = path === active ? end - spared : end;
      for (let at = raftFileHeaderBytes; at < last; at += 7) {
        if (!checked.has(at)) continue;
        const damaged = disk.fork("lose-unsynced");
        damaged.corrupt(path, at, at % 8);
        const error = await refusal(damaged, `${path} at ${String(at)}`);
        expect(error.file).toBe(path);
        expect(error.position).toBeLessThanOrEqual(at);
        expect(error.position + frameBytes(0, 64)).toBeGreaterThan(at);
        count += 1;
      }
    }
    expect(count).toBeGreaterThan(900);
  });

  test("in a group that was synced just before a crash looks like a torn tail, which is the remaining risk", async () => {
    const disk = await filled(false);
    const { path, bytes } = await activeFile(disk);
    const start = endOfFrames(bytes) - entry(101, 2).frame.length;
    for (let at = start; at < start + frameHeaderBytes; at += 7) {
      const damaged = disk.fork("lose-unsynced");
      damaged.corrupt(path, at, 0);
      const { log, hardState } = await openLog(damaged);
      expect(log.locations.lastIndex).toBe(100);
      expect(hardState).toEqual({ term: 2, vote: "node-b" });
      await log.close();
    }
  });

  test("to a file's header is refused", async () => {
    const disk = await filled(true);
    const names = await disk.list("raft");
    for (const name of names) {
      const bytes = disk.snapshotBytes(`raft/${name}`) ?? Buffer.alloc(0);
      if (endOfFrames(bytes) === raftFileHeaderBytes) continue;
      for (let at = 0; at < 20; at += 1) {
        const damaged = disk.fork("lose-unsynced");
        damaged.corrupt(`raft/${name}`, at, at % 8);
        const error = await refusal(damaged, `${name} at ${String(at)}`);
        expect(error.file).toBe(`raft/${name}`);
      }
    }
  });

  test("by a zeroed block before the last group is refused", async () => {
    const disk = await filled(false);
    for (const name of await disk.list("raft")) {
      const path = `raft/${name}`;
      const bytes = disk.snapshotBytes(path) ?? Buffer.alloc(0);
      const end = endOfFrames(bytes);
      if (end <= raftFileHeaderBytes + 1024) continue;
      for (let from = raftFileHeaderBytes; from + 512 < end; from += 512) {
        const damaged = disk.fork("lose-unsynced");
        damaged.zero(path, from, from + 512);
        expect((await refusal(damaged, `${path} from ${String(from)}`)).file).toBe(path);
      }
    }
  });

  test("by cutting a file is refused", async () => {
    const disk = await filled(false);
    for (const name of await disk.list("raft")) {
      const path = `raft/${name}`;
      const bytes = disk.snapshotBytes(path) ?? Buffer.alloc(0);
      const end = endOfFrames(bytes);
      if (end === raftFileHeaderBytes) continue;
      for (const size of [0, 10, raftFileHeaderBytes, end - 512, end, bytes.length - 1]) {
        if (size === bytes.length) continue;
        const damaged = disk.fork("lose-unsynced");
        damaged.truncateFile(path, size);
        await refusal(damaged, `${path} cut to ${String(size)}`);
      }
    }
  });

  test("by a file that is missing in the middle or at the end is refused", async () => {
    const disk = await filled(false);
    const names = await disk.list("raft");
    const active = (await activeFile(disk)).path;
    for (const name of names.slice(1)) {
      const damaged = disk.fork("lose-unsynced");
      await damaged.remove(`raft/${name}`);
      await damaged.syncDirectory("raft");
      if (`raft/${name}` > active) await (await openLog(damaged)).log.close();
      else await refusal(damaged, `${name} is missing`);
    }
  });

  test("in files that a checkpoint covers costs only those files", async () => {
    const whole = quickDisk();
    const { log } = await openLog(whole);
    for (let index = 1; index <= 60; index += 1) {
      await append(log, { frames: [entry(index, 1, "x".repeat(600))] });
    }
    const held = await contents(log);
    await log.close();
    const names = (await whole.list("raft")).filter((name) => sequenceOf(name) !== undefined);
    expect(names.length).toBeGreaterThan(5);
    const reachesFile = sequenceOf(names[3] ?? "") ?? 0;
    for (const [ordinal, name] of names.slice(0, 4).entries()) {
      for (const position of [3, raftFileHeaderBytes + 5]) {
        const disk = whole.fork();
        disk.corrupt(`raft/${name}`, position, 1);
        const options = { reachesFile, dropsCovered: true };
        if (ordinal === 3) {
          await expect(openLog(disk, options), name).rejects.toThrow(DamageError);
          continue;
        }
        const opened = await openLog(disk, options);
        const rest = await contents(opened.log);
        expect(rest).toEqual(held.slice(held.length - rest.length));
        expect(opened.needless).toContain(`raft/${name}`);
        await append(opened.log, { frames: [entry(61, 1)] });
        await opened.log.close();
        // The damaged file is gone, so an older version can open the log too.
        const again = await openLog(disk);
        expect(again.log.locations.lastIndex).toBe(61);
        await again.log.close();
      }
    }
    const options = { reachesFile, dropsCovered: true };
    const disk = whole.fork();
    await disk.remove(`raft/${names[1] ?? ""}`);
    const opened = await openLog(disk, options);
    expect(opened.log.locations.lastIndex).toBe(60);
    await opened.log.close();
    // This file has entries that the checkpoint doesn't cover.
    const gap = whole.fork();
    await gap.remove(`raft/${names[3] ?? ""}`);
    await expect(openLog(gap, options)).rejects.toThrow(DamageError);
  });

  test("is never seen in whole files, whatever the size and the producers of their appends", async () => {
    const disk = quickDisk();
    const options = { fileBytes: 1024 * 1024, keepBytes: 0 };
    const { log } = await openLog(disk, options);
    const random = randomFrom(7);
    for (let index = 1; log.locations.at(index - 1)?.sequence !== 4; index += 1) {
      const value = Buffer.alloc(randomInteger(random, index % 50 === 0 ? 100_000 : 300));
      const producer = { id: "p".repeat(1 + randomInteger(random, 60)), sequence: index };
      const records = encodeRecords([{ value }]);
      const frame = encodeAppends([{ log: 0, records, count: 1, producer }], 5);
      stampSlot(frame, index, 1);
      log.append({ frames: [{ index, term: 1, frame }] }, () => undefined);
      if (index % 100 === 0) await settled();
    }
    await append(log, { frames: [], hardState: { term: 2, vote: "" } });
    const { lastIndex } = log.locations;
    await log.close();
    const whole = await openLog(disk.fork(), options);
    const opened = await openLog(disk, { ...options, reachesFile: 4, dropsCovered: true });
    expect(opened.needless).toEqual([]);
    expect(opened.log.locations.lastIndex).toBe(lastIndex);
    for (let index = 1; index <= lastIndex; index += 1) {
      expect(opened.log.locations.at(index)).toEqual(whole.log.locations.at(index));
    }
    await opened.log.close();
    await whole.log.close();
  });

  test("to records that a checkpoint covers is only noticed when a member needs them", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    for (let index = 1; index <= 60; index += 1) {
      await append(log, { frames: [entry(index, 1, "x".repeat(600))] });
    }
    await log.close();
    const names = (await disk.list("raft")).filter((name) => sequenceOf(name) !== undefined);
    const reachesFile = sequenceOf(names[3] ?? "") ?? 0;
    disk.corrupt(`raft/${names[0] ?? ""}`, raftFileHeaderBytes + 1500, 1);
    await expect(openLog(disk)).rejects.toThrow(DamageError);
    const { log: again, needless } = await openLog(disk, { reachesFile });
    expect([needless, again.locations.firstIndex, again.locations.lastIndex]).toEqual([[], 1, 60]);
    await expect(contents(again)).rejects.toThrow(DamageError);
    expect(await again.read(20, 2 ** 20)).toHaveLength(41);
    await append(again, { frames: [entry(61, 1)] });
    await again.close();
  });

  test("by one file in the place of another is refused", async () => {
    const disk = await filled(false);
    const active = (await activeFile(disk)).path;
    const names = (await disk.list("raft")).filter((name) => `raft/${name}` <= active);
    for (const from of names) {
      for (const to of names) {
        if (from === to) continue;
        const damaged = disk.fork("lose-unsynced");
        const bytes = damaged.snapshotBytes(`raft/${from}`) ?? Buffer.alloc(0);
        await overwrite(damaged, `raft/${to}`, 0, bytes);
        await refusal(damaged, `${to} holds what was in ${from}`);
      }
    }
  });

  test("to the only group of a file is refused even though later files are valid", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    const large = "x".repeat(2000);
    for (let index = 1; index <= 4; index += 1) {
      await append(log, { frames: [entry(index, 1, large)] });
    }
    const [first = ""] = await disk.list("raft");
    const crashed = disk.crash("lose-unsynced");
    crashed.corrupt(`raft/${first}`, raftFileHeaderBytes + 8, 1);
    await refusal(crashed, "the first file's first frame");
  });
});

describe("a client's bytes", () => {
  test("never pass for frames of the log, whatever they contain", async () => {
    const disk = quickDisk();
    const { log } = await openLog(disk);
    const forged = (fileId: number): Buffer => {
      const { frame } = entry(1, 1, "forged");
      const bytes = Buffer.from(frame);
      return withPlace(bytes, fileId);
    };
    let index = 1;
    for (let round = 0; round < 40; round += 1) {
      // Frames that would be valid in each of the next files, at every position where a frame can
      // start.
      const sequences = Array.from({ length: 24 }, (_, at) => Math.floor(round / 2) + at);
      const body = Buffer.concat(sequences.map(forged));
      const frame = controlFrame(frameKinds.records, { key: index, term: 1 }, body);
      await append(log, { frames: [{ index, term: 1, frame }] });
      log.truncatePrefix(index);
      index += 1;
    }
    for (let round = 0; round < 30; round += 1) {
      await append(log, { frames: [entry(index, 1)] });
      const again = await openLog(disk.fork("lose-unsynced"));
      expect(again.log.locations.lastIndex).toBe(index);
      expect(again.log.locations.at(index)?.term).toBe(1);
      expect((await contents(again.log)).some((text) => text.endsWith(" forged"))).toBe(false);
      index += 1;
    }
  });
});

/** A copy of a frame with another file id and a very high barrier. */
function withPlace(frame: Buffer, fileId: number): Buffer {
  const copy = Buffer.from(frame);
  stampLocation(copy, fileId, 2 ** 40);
  return copy;
}

describe("a crash after any disk call", () => {
  test("during a first start leaves a directory that can be started", async () => {
    for (const mode of powerCuts) {
      for (let ordinal = 0; ordinal < 60; ordinal += 1) {
        const disk = quickDisk(ordinal);
        disk.onCall = (call) => ({ hangs: call.ordinal >= ordinal });
        void openLog(disk);
        await settled(2);
        const after = disk.crash(mode);
        after.onCall = undefined;
        const again = await openLog(after);
        expect(again.hardState).toEqual({ term: 0, vote: "" });
        await append(again.log, { hardState: { term: 1, vote: "a" }, frames: [entry(1, 1)] });
        const third = await openLog(after.crash("lose-unsynced"));
        expect(third.hardState).toEqual({ term: 1, vote: "a" });
        expect(await contents(third.log)).toEqual(["1/1 entry 1"]);
        await third.log.close();
      }
    }
  });

  test("during a slow sync, with the next file already prepared, loses nothing", async () => {
    for (const mode of powerCuts) {
      const disk = quickDisk(7);
      const { log } = await openLog(disk);
      await append(log, { hardState: { term: 1, vote: "a" }, frames: entries(1, 10, 1) });
      let held = 10;
      const { path } = await activeFile(disk);
      disk.onCall = (call) => ({ hangs: call.operation === "sync" && isNewFile(call.path, path) });
      let hung = append(log, { frames: [] as never[], hardState: { term: 1, vote: "a" } });
      for (let more = 0; more < 100; more += 1) {
        hung = append(log, { frames: [entry(held + 1, 1)] });
        await settled(2);
        if (disk.inFlightCount > 0) break;
        await hung;
        held += 1;
      }
      const after = disk.crash(mode);
      after.onCall = undefined;
      const again = await openLog(after);
      expect(again.log.locations.lastIndex).toBeGreaterThanOrEqual(held);
      expect(again.hardState).toEqual({ term: 1, vote: "a" });
      await again.log.close();
    }
  });

  test("while it removes several empty files leaves no gap between files", async () => {
    const disk = quickDisk(3);
    const { log } = await openLog(disk);
    await append(log, { hardState: { term: 1, vote: "a" }, frames: entries(1, 10, 1) });
    await settled();
    // The next file is prepared. Two more follow it.
    for (const name of [3, 4].map(raftFileName)) {
      const file = await disk.create(`raft/${name}`);
      const header = { sequence: sequenceOf(name) ?? 0, bytes: 8192, salt: 77 };
      await writeAll(file, 0, Buffer.concat([encodeRaftFileHeader(header)], 8192));
      await syncFile(file);
      await file.close();
    }
    await disk.syncDirectory("raft");
    for (const mode of ["kill", "lose-unsynced", "keep-some"] as const) {
      for (let ordinal = 0; ordinal < 60; ordinal += 1) {
        const interrupted = disk.fork("lose-unsynced");
        const last = interrupted.callCount + ordinal;
        interrupted.onCall = (call) => ({ hangs: call.ordinal >= last });
        void openLog(interrupted);
        await settled(2);
        const after = interrupted.crash(mode);
        after.onCall = undefined;
        const again = await openLog(after);
        expect(await contents(again.log), `call ${ordinal}, ${mode}`).toHaveLength(10);
        await again.log.close();
      }
    }
  });

  test("while many files are released at once leaves no gap between files", async () => {
    for (const [turn, mode] of powerCuts.entries()) {
      let isDone = false;
      for (let ordinal = turn % stride(7); !isDone; ordinal += stride(7)) {
        const disk = unevenDisk(ordinal);
        const { log } = await openLog(disk);
        await append(log, { hardState: { term: 1, vote: "a" }, frames: entries(1, 400, 1) });
        const start = disk.callCount;
        disk.onCall = (call) => ({ hangs: call.ordinal >= start + ordinal });
        log.truncatePrefix(395);
        let held = 400;
        const giveUp = async (): Promise<void> => {
          for (let round = 0; round < 8; round += 1) {
            await append(log, { frames: entries(held + 1, held + 20, 1) });
            held += 20;
          }
          isDone = true;
        };
        void giveUp();
        await settled(3);
        const after = disk.crash(mode);
        after.onCall = undefined;
        const again = await openLog(after).catch((error: unknown) => {
          throw new Error(`call ${String(ordinal)}, ${mode}: ${String(error)}`);
        });
        expect(again.log.locations.lastIndex).toBeGreaterThanOrEqual(held);
        expect(again.log.locations.firstIndex).toBeLessThanOrEqual(396);
        await again.log.close();
      }
    }
  });

  test("keeps term and vote when a checkpoint covers the only file before a new one", async () => {
    for (const [turn, mode] of powerCuts.entries()) {
      let isDone = false;
      for (let ordinal = turn % stride(7); !isDone; ordinal += stride(7)) {
        const disk = unevenDisk(ordinal);
        const { log } = await openLog(disk);
        await append(log, { hardState: { term: 5, vote: "a" }, frames: [entry(1, 5)] });
        const start = disk.callCount;
        disk.onCall = (call) => ({ hangs: call.ordinal >= start + ordinal });
        const fillFiles = async (): Promise<void> => {
          for (let index = 2; index <= 120; index += 1) {
            log.truncatePrefix(index - 1);
            await append(log, { frames: [entry(index, 5)] });
          }
          isDone = true;
        };
        void fillFiles();
        await settled(3);
        const after = disk.crash(mode);
        after.onCall = undefined;
        const again = await openLog(after);
        expect(again.hardState, `call ${String(ordinal)}, ${mode}`).toEqual({ term: 5, vote: "a" });
        await again.log.close();
      }
    }
  });

  interface Issued {
    readonly steps: ((model: JournalModel) => void)[];
    isAcked: boolean;
  }

  /** Appends of every kind, some of them at once, with files released in between. */
  async function work(log: RaftLogStore, seed: number, issued: Issued[]): Promise<void> {
    const random = randomFrom(seed);
    const model = new JournalModel();
    let term = 0;
    for (let round = 0; round < 30; round += 1) {
      const waiting: Promise<void>[] = [];
      for (let many = randomInteger(random, 3); many >= 0; many -= 1) {
        term += 1;
        const what = nextAppend(random, model, term);
        const item: Issued = { steps: JournalModel.steps(what), isAcked: false };
        for (const step of item.steps) step(model);
        issued.push(item);
        waiting.push(
          append(log, what).then(() => {
            item.isAcked = true;
          }),
        );
      }
      await Promise.all(waiting);
      if (random.next() < 0.5) log.truncatePrefix(model.lastIndex - 5);
    }
    await log.close();
  }

  function nextAppend(
    random: ReturnType<typeof randomFrom>,
    model: JournalModel,
    term: number,
  ): RaftLogAppend {
    const hardState = { term, vote: `node ${String(term)}` };
    const { lastIndex } = model;
    const chance = random.next();
    if (chance < 0.2) return { hardState, frames: [] };
    if (chance < 0.4 && lastIndex > 6) {
      const from = lastIndex - randomInteger(random, 3);
      return { hardState, truncateFrom: from, frames: entries(from, from + 1, term) };
    }
    const frames = entries(lastIndex + 1, lastIndex + 1 + randomInteger(random, 12), term);
    return chance < 0.7 ? { frames } : { hardState, frames };
  }

  /**
   * All states that the log may have: after the acknowledged appends, and after each later step.
   */
  function allowedStates(issued: readonly Issued[], firstIndex: number): string[] {
    const model = new JournalModel();
    const acked = issued.filter((item) => item.isAcked).length;
    expect(issued.slice(0, acked).every((item) => item.isAcked)).toBe(true);
    for (const { steps } of issued.slice(0, acked)) for (const step of steps) step(model);
    const states = [model.textFrom(firstIndex)];
    for (const { steps } of issued.slice(acked)) {
      for (const step of steps) {
        step(model);
        states.push(model.textFrom(firstIndex));
      }
    }
    return states;
  }

  async function crashAt(ordinal: number, seed: number, mode: CrashMode): Promise<boolean> {
    const what = `seed ${String(seed)}, call ${String(ordinal)}, ${mode}`;
    const disk = unevenDisk(seed * 1000 + ordinal);
    disk.onCall = (call) => ({ hangs: call.ordinal >= ordinal });
    const issued: Issued[] = [];
    let isDone = false;
    void openLog(disk).then(async ({ log }) => {
      await work(log, seed, issued);
      isDone = true;
    });
    await settled(3);
    const after = disk.crash(mode);
    after.onCall = undefined;
    const again = await openLog(after).catch((error: unknown) => {
      throw new Error(`${what}: ${String(error)}`);
    });
    const { log, hardState } = again;
    const held = [`${String(hardState.term)} for ${hardState.vote}`, ...(await contents(log))];
    expect(allowedStates(issued, log.locations.firstIndex), what).toContain(held.join("\n"));
    await append(log, { frames: [entry(log.locations.lastIndex + 1, 10_000)] });
    held.push(`${String(log.locations.lastIndex)}/10000 entry ${String(log.locations.lastIndex)}`);
    const third = await openLog(after.crash(mode));
    const { firstIndex } = third.log.locations;
    expect((await contents(third.log)).join("\n"), what).toBe(
      held.slice(1 + firstIndex - log.locations.firstIndex).join("\n"),
    );
    expect(third.hardState, what).toEqual(hardState);
    await third.log.close();
    return isDone;
  }

  test.each(["kill", "lose-unsynced", "keep-some", "tear"] as const)(
    "(%s) loses nothing acknowledged, and the log opens again",
    async (mode) => {
      for (const seed of [1, 2]) {
        let isDone = false;
        for (let ordinal = 3 + (seed % stride(7)); !isDone; ordinal += stride(7))
          isDone = await crashAt(ordinal, seed, mode);
      }
    },
    120_000,
  );
});
