/** What a restore and a recovery demand of a directory, and what they leave after a power cut. */
import { Readable } from "node:stream";

import { describe, expect, test } from "vitest";

import type { Entry } from "../../../src/raft/index.ts";
import {
  bootstrapCluster,
  bootstrapState,
  unlimitedRetention,
  whileLocked,
} from "../../../src/restore/bootstrap.ts";
import { whyNotBefore } from "../../../src/restore/dropped-entries.ts";
import { spareBytes } from "../../../src/restore/offline-logs.ts";
import { recover } from "../../../src/restore/recover.ts";
import { replayed } from "../../../src/restore/replay.ts";
import { RestoreSpace } from "../../../src/restore/restore-space.ts";
import { restore } from "../../../src/restore/restore.ts";
import type { RestoreParts } from "../../../src/restore/restore.ts";
import { entriesAfter, logEnd } from "../../../src/restore/stored-entries.ts";
import { encodeCommand } from "../../../src/state-machine/command.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { logDirectory, segmentPath } from "../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { replaceFile } from "../../../src/storage/disk/disk.ts";
import { frameKinds } from "../../../src/storage/frame.ts";
import { readIdentity } from "../../../src/storage/identity.ts";
import { findRaftLog } from "../../../src/storage/raft-log/raft-log-recovery.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.ts";
import { append, openLog } from "../storage/raft-log/raft-log-fixture.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";
import { firstState, recordAt } from "./bucket/steps/backup-fixture.ts";

type QuickDisk = ReturnType<typeof quickDisk>;

const ids = { nodeId: "n", clusterId: "c" };
const member = { id: "n", name: "n", rpcAddr: "", httpAddr: "" };
const empty = { segments: [], startOffset: 0, endOffset: 0 };
const named = {
  ...firstState.named,
  nextLog: 2,
  logs: [{ row: { log: 1, name: "a", ...unlimitedRetention }, state: empty }],
};

function partsOf(disk: QuickDisk) {
  return {
    disk,
    clock: manualClock(),
    random: new SeededRandom(1),
    nodeName: "n",
    raftLogFileBytes: 8192,
    acceptsDamage: false,
    openCheckpoints: async () => new SimulatedCheckpoints(disk),
  };
}

/** A restored directory at entry 2, whose Raft log then gets this term and these entries. */
async function directoryWith(fields: Partial<Checkpoint> = {}, term = 1, entries: Entry[] = []) {
  const disk = quickDisk();
  const checkpoint = { ...bootstrapState(partsOf(disk), ids, { ...firstState, named }), ...fields };
  await bootstrapCluster(partsOf(disk), { ids, bytes: 0 }, async () => ({ checkpoint }));
  const { log } = await openLog(disk, { fileBytes: 8192 });
  await append(log, {
    hardState: { term, vote: "" },
    frames: entries.map((entry) => ({ ...entry, frame: entry.data })),
  });
  await log.close();
  return disk;
}

describe("a recovery", () => {
  test.each([
    [5, 5, false],
    [6, 5, true],
    [9, 5, true],
    [10, 5, false],
    [2, 0, false],
    [3, 0, true],
  ])("may drop entry %i of 9, with a checkpoint at %i: %s", (index, commitIndex, isAllowed) => {
    expect(whyNotBefore(index, { commitIndex, lastIndex: 9 }) === undefined).toBe(isAllowed);
  });

  test("goes on after the dropped entries, in the highest term, without their traces", async () => {
    const disk = await directoryWith({}, 7, [recordAt(3), recordAt(4, { log: 1 })]);
    const traces = ["keys", logDirectory(1)];
    for (const directory of traces) {
      await disk.makeDirectory(directory);
      await replaceFile(disk, `${directory}/trace`, Buffer.from("x"));
    }
    for (const parent of ["", "logs"]) await disk.syncDirectory(parent);
    const { clusterId } = await recover({ ...partsOf(disk), beforeEntry: 4 });
    const after = disk.crash("lose-unsynced");
    for (const directory of traces) expect(await after.list(directory)).toEqual([]);
    expect(await new SimulatedCheckpoints(after).load()).toMatchObject({
      appliedIndex: 5,
      appliedTerm: 7,
      configurationIndex: 5,
      endOffset: 1,
    });
    expect(await readIdentity(after)).toMatchObject({
      clusterId,
      hasLog: true,
      hasCheckpoint: true,
      isFounding: false,
    });
  });

  test("that accepts damage keeps the earlier records of a named log", async () => {
    const disk = await directoryWith({}, 1, [recordAt(3, { log: 1 })]);
    await recover(partsOf(disk));
    const files = await disk.list(logDirectory(1));
    await disk.removeTree("raft");
    await recover({ ...partsOf(disk), random: new SeededRandom(2), acceptsDamage: true });
    expect(files).not.toEqual([]);
    expect(await disk.list(logDirectory(1))).toEqual(files);
  });

  test.each(["all files", "its last file"])(
    "replaces a Raft log without %s only if told to",
    async (what) => {
      const disk = await directoryWith(what === "all files" ? {} : { raftFile: 9 }, 1, [
        recordAt(3),
      ]);
      if (what === "all files") await disk.removeTree("raft");
      await expect(recover(partsOf(disk))).rejects.toThrow(
        what === "all files" ? "files of the Raft log are missing" : DamageError,
      );
      await recover({ ...partsOf(disk), acceptsDamage: true });
      expect(await findRaftLog(disk.crash("lose-unsynced"), "raft")).toMatchObject({
        hardState: { term: 1 },
        locations: { isEmpty: true },
      });
    },
  );

  test("ignores the entries of a log that a snapshot has replaced", async () => {
    const disk = await directoryWith({ appliedIndex: 3, appliedTerm: 2 }, 2, [
      recordAt(3),
      recordAt(4),
    ]);
    expect((await recover(partsOf(disk))).endOffset).toBe(0);
  });

  test("refuses a checkpoint that is older than the Raft log expects", async () => {
    const found = await findRaftLog(await directoryWith(), "raft");
    expect(logEnd({ ...found, coveredIndex: 2 }, firstState)).toEqual({ index: 2, term: 1 });
    expect(() => logEnd({ ...found, coveredIndex: 3 }, firstState)).toThrow(DamageError);
  });

  test("refuses a node that has no data of a cluster", async () => {
    await expect(recover(partsOf(await directoryWith({ clusterId: "" })))).rejects.toThrow(
      "no cluster data",
    );
  });

  test("keeps the files of the old checkpoint, even if an entry trims them", async () => {
    const parts = partsOf(quickDisk());
    const state = await replayed(
      parts,
      firstState,
      Readable.from([3, 4, 5, 6, 7].map((index) => recordAt(index))),
    );
    const data = encodeCommand(frameKinds.trim, { startOffset: 4 }, 1);
    const { segments } = await replayed(parts, state, Readable.from([{ ...recordAt(8), data }]));
    expect(segments.length).toBeLessThan(state.segments.length);
    for (const ref of state.segments)
      expect(parts.disk.durableBytes(segmentPath(ref))).toBeDefined();
  });
});

describe("a restore", () => {
  test.each<[string, object, number, Entry[]]>([
    ["a later term", {}, 2, []],
    ["an entry", {}, 1, [recordAt(3)]],
    ["a second voter", { voters: [member, { ...member, id: "x" }] }, 1, []],
    ["a learner", { learners: [{ ...member, id: "x" }] }, 1, []],
    ["another member", { voters: [{ ...member, id: "x" }] }, 1, []],
  ])("adds no log to a directory with %s", async (_, members, term, entries) => {
    const configuration = JSON.stringify({ voters: [member], learners: [], ...members });
    const disk = await directoryWith({ configuration }, term, entries);
    const backup = { contents: { kind: "log" } } as RestoreParts["backup"];
    await expect(
      restore({ ...partsOf(disk), backup, logName: "b", segmentBytes: 4096 }),
    ).rejects.toThrow("never started");
  });

  test("refuses a directory that gets files before the lock, and unlocks it", async () => {
    const disk = quickDisk();
    const lock = disk.lock.bind(disk);
    disk.lock = async () => disk.makeDirectory("raft").then(lock);
    await expect(whileLocked(disk, undefined, async () => true)).rejects.toThrow("not empty");
    await (await lock()).release();
  });

  test("that fails never leaves files without the identity that makes a node refuse them", async () => {
    const disk = quickDisk();
    const forks: QuickDisk[] = [];
    const write = async () => {
      disk.onCall = () => {
        for (let count = 0; count < 20; count += 1) forks.push(disk.fork("keep-some"));
        return "ok";
      };
      throw new Error("failed");
    };
    await expect(bootstrapCluster(partsOf(disk), { ids, bytes: 0 }, write)).rejects.toThrow(
      "failed",
    );
    disk.onCall = undefined;
    for (const fork of forks) {
      fork.onCall = undefined;
      if ((await fork.list("")).includes("raft"))
        expect(await readIdentity(fork)).toMatchObject(ids);
    }
    expect(await disk.crash("lose-unsynced").list("")).toEqual([]);
  });

  test("takes nothing over that belongs to the saved node", () => {
    const saved = {
      ...firstState,
      appliedIndex: 9,
      appliedTerm: 5,
      raftFile: 4,
      formerClusterId: "x",
      restored: { position: 0, leaderEpoch: 2 ** 30 },
    };
    const state = bootstrapState(partsOf(quickDisk()), ids, saved);
    expect(state).toMatchObject({
      appliedIndex: 9,
      appliedTerm: 1,
      clusterId: "c",
      restored: { leaderEpoch: 2 ** 30 + 2 ** 20, fromClusterId: saved.clusterId },
    });
    expect([state.raftFile, state.formerClusterId]).toEqual([undefined, undefined]);
  });

  test("that keeps all records clears the limits of every log, but not the local ones", async () => {
    const settings = { retentionBytes: 1, retentionMs: 1, compact: true, localMs: 1 };
    const logs = [{ row: { log: 1, name: "a", ...settings }, state: empty }];
    const checkpoint = { ...firstState, named: { ...named, defaultRetention: settings, logs } };
    const disk = quickDisk();
    await bootstrapCluster(
      { ...partsOf(disk), keepsRetention: false },
      { ids, bytes: 0 },
      async () => ({ checkpoint }),
    );
    const saved = (await new SimulatedCheckpoints(disk).load())?.named;
    const kept = { retentionBytes: 0, retentionMs: 0, localMs: 1 };
    expect([saved?.defaultRetention, saved?.logs[0]?.row]).toEqual([
      kept,
      { log: 1, name: "a", ...kept },
    ]);
  });

  test("needs room for its records, two Raft files and the checkpoint", () => {
    const room = new RestoreSpace(5 + 2 * 100 + spareBytes, 100);
    room.check(5);
    expect(() => room.check(6)).toThrow("free bytes");
  });
});

test("an entry that goes bad after the Raft log was checked isn't skipped", async () => {
  const disk = await directoryWith({}, 1, [recordAt(3)]);
  const found = await findRaftLog(disk, "raft");
  await expect(entriesAfter(disk, { ...found, files: [] }, firstState).next()).rejects.toThrow(
    "entry 3 is missing",
  );
  for (const { path } of found.files) disk.truncateFile(path, 0);
  await expect(entriesAfter(disk, found, firstState).next()).rejects.toThrow("entry 3 is damaged");
});

test("a log isn't restored under the name of a partition", async () => {
  const backup = { contents: { kind: "log" } } as RestoreParts["backup"];
  await expect(
    restore({ ...partsOf(quickDisk()), backup, logName: "a~1", segmentBytes: 4096 }),
  ).rejects.toThrow("is a partition");
});
