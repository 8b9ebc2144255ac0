/**
 * Restoring a backup: a node that starts with the restored directory has all saved records and
 * accepts more. A power cut during the restore leaves nothing, a directory that a node refuses, or
 * the whole log.
 */
import { Readable } from "node:stream";

import { describe, expect, test } from "vitest";

import { restore } from "../../../src/restore/restore.ts";
import type { RestoreParts, Restored } from "../../../src/restore/restore.ts";
import { nodeOptions } from "../../../src/agent/options/options.ts";
import { UsageError } from "../../../src/common/usage-error.ts";
import type { In, Name } from "../../../src/common/api/operations.ts";
import { sleep } from "../../../src/common/clock.ts";
import { erasureTombstone, holeOf } from "../../../src/common/holes.ts";
import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import type { LogRecord, RecordBatch } from "../../../src/common/record.ts";
import { everyLog } from "../../../src/security/log-scope.ts";
import { ClusterBackups } from "../../../src/service/logs/cluster-backups.ts";
import { BackupReader, BackupWriter } from "../../../src/storage/backup-file.ts";
import type { SavedLog } from "../../../src/storage/backup-file.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { DiskError, readWholeFile, writeAll } from "../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../src/storage/disk/disk.ts";
import { readIdentity } from "../../../src/storage/identity.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import {
  SimulatedCheckpoints,
  checkpointFile,
} from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { NodeLife } from "../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../src/testing/simulation.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";

const mebibyte = 1024 * 1024;

function batchAt(offset: number, count: number, timestampMs: number, bytes = 40): RecordBatch {
  const contents = Array.from({ length: count }, (_, at) => ({
    value: Buffer.from(`record ${String(offset + at)} `.padEnd(bytes, ".")),
    key: `key ${String(offset + at)}`,
    headers: { at: String(at) },
  }));
  return { offset, count, timestampMs, records: encodeRecords(contents) };
}

/**
 * This time is ahead of the started node's clock. Records that are appended after the restore must
 * not get an earlier timestamp.
 */
const lateMs = 1_900_000_000_000;
const batches = [batchAt(0, 3, 1000), batchAt(3, 1, 1000), batchAt(4, 7, lateMs)];
const oldClusterId = "00000000-0000-4000-8000-0000000000aa";

async function backupOf(
  given: readonly RecordBatch[] = batches,
  startOffset = given[0]?.offset ?? 0,
  log?: SavedLog,
): Promise<Buffer> {
  const pieces: Buffer[] = [];
  const sink = async (bytes: Buffer): Promise<void> => void pieces.push(bytes);
  const origin = { clusterId: oldClusterId, startOffset, takenMs: 1 };
  const writer = new BackupWriter(sink, new SeededRandom(1), origin, { kind: "log", log });
  for (const batch of given) await writer.add(batch);
  await writer.finish();
  return Buffer.concat(pieces);
}

type Given = Partial<Omit<RestoreParts, "backup">> & { readonly backup?: Buffer };

async function partsFor(disk: Disk, { backup, ...given }: Given = {}): Promise<RestoreParts> {
  return {
    disk,
    openCheckpoints: async () => new SimulatedCheckpoints(disk),
    backup: await BackupReader.open("backup", Readable.from([backup ?? (await backupOf())])),
    clock: manualClock(),
    random: new SeededRandom(2),
    nodeName: "restored",
    segmentBytes: mebibyte,
    raftLogFileBytes: 64 * 1024,
    ...given,
  };
}

async function restored(disk: SimulatedDisk, given: Given = {}): Promise<Restored> {
  return restore(await partsFor(disk, given));
}

interface Started {
  readonly simulation: Simulation;
  readonly life: NodeLife;
}

/** Starts a node with the disk and waits until it leads. @throws the error if the node fails. */
async function startOn(disk: SimulatedDisk): Promise<Started> {
  const simulation = new Simulation(setImmediate);
  let failure: Error | undefined;
  const node = new SimulatedNode({
    simulation,
    disk,
    network: new SimulatedNetwork(simulation, new SeededRandom(3)),
    random: new SeededRandom(4),
    options: nodeOptions(
      {
        nodeName: "n1",
        httpAddr: "n1:80",
        rpcAddr: "n1:81",
        raftLogFileBytes: 2 * mebibyte,
        diskFreeBytesMin: 0,
      },
      "host",
    ),
    onFailed: (_node, error) => {
      failure = error;
    },
  });
  node.start();
  await simulation.run(() => failure !== undefined || node.life?.core.replica.isLeader === true);
  if (failure !== undefined) throw failure;
  if (node.life === undefined) throw new Error("the node neither started nor failed");
  return { simulation, life: node.life };
}

async function recordsOf({ life }: Started): Promise<LogRecord[]> {
  const commitLog = life.core.replica.logs.default;
  const found: LogRecord[] = [];
  for (let offset = commitLog.startOffset; offset < commitLog.endOffset;) {
    for (const batch of await commitLog.read(offset, mebibyte)) {
      found.push(...decodeBatch(batch));
      offset = batch.offset + batch.count;
    }
  }
  return found;
}

const saved = batches.flatMap((batch) => [...decodeBatch(batch)]);

describe("a node with a restored directory", () => {
  test("leads a new cluster that has the saved records", async () => {
    const disk = quickDisk();
    const { nodeId, clusterId, backup } = await restored(disk);
    expect(clusterId).not.toBe(oldClusterId);
    expect(backup).toMatchObject({ clusterId: oldClusterId, startOffset: 0, endOffset: 11 });
    const started = await startOn(disk);
    const { core } = started.life;
    expect(core.clusterId).toBe(clusterId);
    expect(started.life.self.id).toBe(nodeId);
    expect(core.log.bounds()).toMatchObject({ startOffset: 0, endOffset: 11 });
    expect(await recordsOf(started)).toEqual(saved);
  });

  test("appends after the last record, with a timestamp that isn't earlier", async () => {
    const disk = quickDisk();
    await restored(disk);
    const started = await startOn(disk);
    const { records } = batchAt(11, 1, 0);
    let receipt: unknown;
    void started.life.core.log.produce({ records }).then((answer) => (receipt = answer));
    await started.simulation.run(() => receipt !== undefined);
    expect(receipt).toMatchObject({ offset: 11, timestampMs: lateMs });
    expect(await recordsOf(started)).toHaveLength(12);
  });

  test("is known by the addresses that were passed to the restore", async () => {
    const disk = quickDisk();
    await restored(disk, { rpcAddr: "n1:81", httpAddr: "n1:80" });
    const { life } = await startOn(disk);
    const { id, rpcAddr, httpAddr } = life.self;
    expect(life.core.replica.status().configuration.voters).toEqual([
      { id, rpcAddr, httpAddr, name: "restored" },
    ]);
  });

  test("announces its own addresses if none were passed to the restore", async () => {
    const disk = quickDisk();
    await restored(disk);
    const { simulation, life } = await startOn(disk);
    const member = () => life.core.replica.status().configuration.voters[0];
    const untilMs = simulation.nowMs + 10_000;
    await simulation.run(() => member()?.rpcAddr !== "" || simulation.nowMs > untilMs);
    const { id, name, rpcAddr, httpAddr } = life.self;
    expect(member()).toEqual({ id, name, rpcAddr, httpAddr });
  });

  test("keeps the start offset of the log", async () => {
    const disk = quickDisk();
    const later = [batchAt(1_000_000, 2, 5), batchAt(1_000_002, 1, 6)];
    await restored(disk, { backup: await backupOf(later) });
    const started = await startOn(disk);
    const { log } = started.life.core;
    expect(log.bounds()).toMatchObject({ startOffset: 1_000_000, endOffset: 1_000_003 });
    expect(await recordsOf(started)).toEqual(later.flatMap((batch) => [...decodeBatch(batch)]));
  });

  test("has no records if the backup has none", async () => {
    const disk = quickDisk();
    await restored(disk, { backup: await backupOf([]) });
    expect((await startOn(disk)).life.core.log.bounds()).toMatchObject({
      startOffset: 0,
      endOffset: 0,
    });
  });

  test("has segments of the requested size", async () => {
    const disk = quickDisk();
    const big = Array.from({ length: 40 }, (_, at) => batchAt(at * 2, 2, at, 500));
    await restored(disk, { backup: await backupOf(big), segmentBytes: 10_000 });
    const stores = (await disk.list("log")).filter((name) => name.endsWith(".log"));
    expect(stores).toHaveLength(5);
    expect(await recordsOf(await startOn(disk))).toEqual(
      big.flatMap((batch) => [...decodeBatch(batch)]),
    );
  });
});

describe("an interrupted restore", () => {
  test("leaves nothing, a directory that a node refuses, or the whole log", async () => {
    const disk = quickDisk();
    const forks: SimulatedDisk[] = [];
    disk.onCall = () => {
      forks.push(disk.fork("lose-unsynced"), disk.fork("kill"), disk.fork("keep-some"));
      return "ok";
    };
    await restored(disk);
    forks.push(disk.fork("lose-unsynced"));
    const found = { nothing: 0, refused: 0, whole: 0 };
    for (const fork of forks) found[await lookAt(fork)] += 1;
    expect(found.nothing).toBeGreaterThan(0);
    expect(found.refused).toBeGreaterThan(60);
    expect(found.whole).toBeGreaterThan(0);
  });

  async function lookAt(disk: SimulatedDisk): Promise<"nothing" | "refused" | "whole"> {
    disk.onCall = undefined;
    if ((await readIdentity(disk)) === undefined) {
      expect((await disk.list("")).filter((name) => !/^(lock|identity)/.test(name))).toEqual([]);
      return "nothing";
    }
    let started: Started;
    try {
      started = await startOn(disk);
    } catch (error) {
      expect(String(error)).toContain("the checkpoint is missing");
      return "refused";
    }
    expect(await recordsOf(started)).toEqual(saved);
    return "whole";
  }

  test("removes what it created after a disk call fails", async () => {
    const disk = quickDisk();
    await restored(disk);
    const { callCount } = disk;
    for (let failing = 0; failing < callCount; failing += 1) {
      const tried = quickDisk();
      tried.onCall = ({ ordinal }) => (ordinal === failing ? "io" : "ok");
      try {
        await restored(tried);
      } catch (error) {
        expect(error).toBeInstanceOf(DiskError);
        tried.onCall = undefined;
        expect(await tried.list("")).toEqual([]);
      }
    }
  });

  test("removes what it created after its signal aborts", async () => {
    const disk = quickDisk();
    const controller = new AbortController();
    const stopped = restored(disk, {
      signal: controller.signal,
      onProgress: () => {
        controller.abort(new Error("asked to stop"));
      },
    });
    await expect(stopped).rejects.toThrow("asked to stop");
    expect(await disk.list("")).toEqual([]);
  });
});

describe("a restore refuses", () => {
  test("a directory that isn't empty, and leaves it as it is", async () => {
    const disk = quickDisk();
    const file = await disk.create("something");
    await writeAll(file, 0, Buffer.from("of mine"));
    await expect(restored(disk)).rejects.toThrow("is not empty");
    expect(await disk.list("")).toEqual(["something"]);
  });

  test("the data directory of a node", async () => {
    const disk = quickDisk();
    await restored(disk);
    await expect(restored(disk)).rejects.toThrow("is not empty");
    expect(await readIdentity(disk)).toBeDefined();
    expect(await readWholeFile(disk, checkpointFile)).not.toHaveLength(0);
  });

  test("a backup with damage at its very end, and leaves nothing", async () => {
    const disk = quickDisk();
    const backup = await backupOf();
    backup.writeUInt8(0xff, backup.length - 60);
    await expect(restored(disk, { backup })).rejects.toThrow("is damaged");
    expect(await disk.list("")).toEqual([]);
  });

  test("a disk without enough space", async () => {
    const disk = quickDisk(1, { capacityBytes: mebibyte });
    await expect(restored(disk)).rejects.toMatchObject({ code: "disk-full" });
    expect(await disk.list("")).toEqual([]);
  });

  test("a stream of unknown size as soon as it doesn't fit", async () => {
    const disk = quickDisk(1, { capacityBytes: 6 * mebibyte });
    const backup = await backupOf(
      Array.from({ length: 8 }, (_, at) => batchAt(at, 1, 1, mebibyte)),
    );
    await expect(restored(disk, { backup })).rejects.toMatchObject({ code: "disk-full" });
    expect(await disk.list("")).toEqual([]);
  });
});

/** Runs the simulation until the promise is settled. */
async function settled<T>({ simulation }: Started, promise: Promise<T>): Promise<T> {
  let isOver = false;
  const end = (): boolean => (isOver = true);
  promise.then(end, end);
  await simulation.run(() => isOver);
  return promise;
}

async function logsOf(started: Started): Promise<unknown> {
  return (await settled(started, started.life.core.logs.list({ limit: 9 }))).logs;
}

describe("a log with retention by age", () => {
  const retentionMs = 60_000;
  const clockAt = (wallMs: number) => Object.assign(manualClock(), { wallNow: () => wallMs });
  const log = { name: "orders", retentionBytes: 0, retentionMs };
  const late = async (): Promise<Given> => ({
    backup: await backupOf(batches, 0, log),
    clock: clockAt(lateMs + 2 * retentionMs),
  });

  test("is refused if all its records have expired, and leaves nothing", async () => {
    const disk = quickDisk();
    await expect(restored(disk, await late())).rejects.toThrow(/log orders .*--no-retention/);
    expect(await disk.list("")).toEqual([]);
    await restored(disk);
    await expect(restored(disk, await late())).rejects.toThrow(UsageError);
    expect((await new SimulatedCheckpoints(disk).load())?.named?.logs).toEqual([]);
  });

  test.each([true, false])("is restored with keepsRetention: %s", async (keepsRetention) => {
    const disk = quickDisk();
    const { checkpoint } = await restored(disk, { ...(await late()), keepsRetention });
    expect(checkpoint.named?.logs[0]?.row.retentionMs).toBe(keepsRetention ? retentionMs : 0);
    // The choice isn't asked for again when another log is added.
    await restored(disk, { logName: "other", clock: clockAt(lateMs + 2 * retentionMs) });
  });

  test("needs no choice while its last record is recent", async () => {
    const disk = quickDisk();
    await restored(disk, { ...(await late()), clock: clockAt(lateMs + 1000) });
    await startOn(disk);
  });
});

describe("a backup of one log", () => {
  const settings = { retentionBytes: 7 * mebibyte, retentionMs: 0, keys: true };

  test("comes back with its name and its settings, or with the name that is given", async () => {
    const disk = quickDisk();
    await restored(disk, { backup: await backupOf(batches, 0, { name: "default", ...settings }) });
    const backup = await backupOf(batches, 0, { name: "shop", ...settings });
    expect(await restored(disk, { backup })).toMatchObject({ logName: "shop" });
    await restored(disk, { backup, logName: "copy" });
    await restored(disk, { backup, logName: "whole", keepsRetention: false });
    expect(await logsOf(await startOn(disk))).toMatchObject([
      { name: "copy", ...settings, endOffset: 11 },
      { name: "default", ...settings, endOffset: 11 },
      { name: "shop", ...settings, endOffset: 11 },
      { name: "whole", retentionBytes: 0, keys: true, endOffset: 11 },
    ]);
  });

  test.each(["default", "state"])("brings back the holes of the log %s", async (logName) => {
    const far = 3_000_000_000;
    const [one, other] = [batchAt(far, 2, 1000), batchAt(2 * far + 2, 1, 2000)];
    const given = [holeOf(0, far, 5), one, holeOf(far + 2, far, 1000), other];
    const disk = quickDisk();
    const backup = await backupOf([...given, holeOf(2 * far + 3, 2, 2000)]);
    expect((await restored(disk, { backup, logName })).checkpoint.format).toBe(13);
    const started = await startOn(disk);
    const { logs } = started.life.core;
    const log = logs.records((await settled(started, logs.find(logName))).id);
    const request = { from: { kind: "earliest" }, limit: 9, bytesMax: mebibyte } as const;
    const { records, next } = await settled(started, log.list(request));
    expect(records.slice(0, 3)).toEqual([one, other].flatMap((batch) => [...decodeBatch(batch)]));
    expect([records.length, next]).toEqual([4, 2 * far + 5]);
    const appended = log.produce({ records: other.records });
    expect(await settled(started, appended)).toMatchObject({ offset: 2 * far + 5 });
  });

  test("brings back compaction, unless the restore keeps all records", async () => {
    const times = { compactAfterMs: 5, tombstoneMs: 6 };
    const log = { name: "default", ...settings, ...times, compact: true };
    const [disk, backup] = [quickDisk(), await backupOf(batches, 0, log)];
    await restored(disk, { backup });
    await restored(disk, { backup, logName: "state" });
    await restored(disk, { backup, logName: "whole", keepsRetention: false });
    const logs = (await logsOf(await startOn(disk))) as { compact?: true }[];
    expect(logs).toMatchObject([times, times, times]);
    expect(logs.map(({ compact }) => compact)).toEqual([true, true, undefined]);
  });

  test("has the newest disk format, even if it needs nothing of it", async () => {
    expect((await restored(quickDisk())).checkpoint.format).toBe(13);
  });

  test("keeps the end of a named log whose records have all expired", async () => {
    const disk = quickDisk();
    await restored(disk, { backup: await backupOf([], 5), logName: "old" });
    const old = { name: "old", startOffset: 5, endOffset: 5 };
    expect(await logsOf(await startOn(disk))).toMatchObject([{ name: "default" }, old]);
  });
});

describe("a backup of a cluster", () => {
  const big = Array.from({ length: 12 }, (_, at) => batchAt(at, 1, 1000, 300_000));

  /** A node with two logs of several segments, which are larger than one piece of a backup. */
  async function source(): Promise<Started & { readonly disk: SimulatedDisk }> {
    const disk = quickDisk();
    await restored(disk, { backup: await backupOf(big) });
    for (const logName of ["doomed", "orders"]) {
      await restored(disk, { backup: await backupOf(big), logName });
    }
    const started = await startOn(disk);
    await started.simulation.run(() => started.life.core.replica.status().isReady);
    return { ...started, disk };
  }

  function backupsOf({ life }: Started, isDiskLow = false): ClusterBackups {
    const { replica, snapshots } = life.core;
    return new ClusterBackups({
      replica: {
        budget: replica.budget,
        confirm: async () => replica.confirm(),
        get appliedIndex() {
          return replica.appliedIndex;
        },
        logs: replica.logs,
        disk: { isLow: isDiskLow },
      },
      sending: snapshots,
      clock: life.process,
      random: new SeededRandom(5),
    });
  }

  /** Trims the logs `default` and `orders`, and deletes the log `doomed`. */
  async function dropRecords({ life }: Started): Promise<void> {
    const { replica } = life.core;
    const [doomed = 0, orders = 0] = ["doomed", "orders"].map((name) =>
      replica.state.logTable.find(name),
    );
    await replica.trim([[0, 11]]);
    await replica.changeLogs({ delete: [doomed], trim: [[orders, 12]] });
  }

  async function saved(started: Started, meanwhile?: () => Promise<void>): Promise<Buffer> {
    const pieces: Buffer[] = [];
    const sent = backupsOf(started).send(async (bytes) => {
      if (pieces.push(bytes) === 1) await meanwhile?.();
    });
    await settled(started, sent);
    return Buffer.concat(pieces);
  }

  test.for([10, 11])("is refused to a command that only knows format %i", async (format) => {
    const started = await source();
    const pieces: Buffer[] = [];
    const sent = backupsOf(started).send(async (bytes) => void pieces.push(bytes), format);
    await expect(settled(started, sent)).rejects.toThrow("too old to back up the cluster");
    expect(pieces).toEqual([]);
  });

  test("has holes and unfinished erasures, even if segments are rewritten meanwhile", async () => {
    const call = async <N extends Name>({ life }: Started, name: N, request: In<N>) =>
      life.core.call(name, request, { scope: everyLog });
    const log = "default";
    const untilDone = async (started: Started): Promise<void> => {
      const states = async () =>
        (await settled(started, call(started, "listErasures", { log }))).erasures;
      while ((await states()).some(({ state }) => state !== "done")) {
        await settled(started, sleep(started.life.process, 500));
      }
    };
    const started = await source();
    const settings = { keys: true, tombstoneMs: 0 };
    await settled(started, call(started, "putLog", { log, settings }));
    await settled(started, call(started, "erase", { log, key: "key 1" }));
    await untilDone(started);
    await settled(started, call(started, "erase", { log, key: "key 5" }));
    const backup = await saved(started, async () => {
      const { generation } = started.life.core.replica.logs.default;
      await call(started, "erase", { log, key: "key 9" });
      await sleep(started.life.process, 5000);
      expect(started.life.core.replica.logs.default.generation).toBeGreaterThan(generation);
      await started.life.core.replica.checkpoint(true);
    });
    const disk = quickDisk();
    await restored(disk, { backup });
    const copy = await startOn(disk);
    await copy.simulation.run(() => copy.life.core.replica.status().isReady);
    await untilDone(copy);
    const offsets = (await recordsOf(copy)).map(({ offset }) => offset);
    expect(offsets).toEqual([0, 2, 3, 4, 6, 7, 8, 9, 10, 11]);
    const { erasures } = await settled(copy, call(copy, "listErasures", { log }));
    expect(erasures).toMatchObject([{ offset: 12 }, { offset: 13, state: "done" }]);
  });

  test("has the logs of its moment, though they are trimmed and deleted for a long time", async () => {
    const started = await source();
    const before = await logsOf(started);
    const clock = started.life.process;
    let pieceCount = 0;
    const pieces: Buffer[] = [];
    const sent = backupsOf(started).send(async (bytes) => {
      pieces.push(bytes);
      pieceCount += 1;
      if (pieceCount === 1) await dropRecords(started);
      // Together, this is longer than the time for which a snapshot keeps files.
      if (pieceCount <= 3) await sleep(clock, 4 * 60_000);
    });
    await settled(started, sent);
    const disk = quickDisk();
    await restored(disk, { backup: Buffer.concat(pieces) });
    const again = await startOn(disk);
    expect(await logsOf(again)).toEqual(before);
    expect(await recordsOf(again)).toHaveLength(12);

    await started.simulation.run(() => !started.life.core.replica.logs.hasTrimmed);
    expect(await started.disk.list("logs")).toHaveLength(1);
  });

  test("ends if its reader stalls, and the node then frees the space", async () => {
    const started = await source();
    const never = new Promise<void>(() => undefined);
    const stalled = saved(started, async () => dropRecords(started).then(async () => never));
    await expect(stalled).rejects.toMatchObject({ code: "unavailable" });
    await started.simulation.run(() => !started.life.core.replica.logs.hasTrimmed);
    expect(await started.disk.list("logs")).toHaveLength(1);
  });

  test("ends on a full disk only if it keeps deleted records", async () => {
    const started = await source();
    await started.simulation.run(() => !started.life.core.replica.logs.hasTrimmed);
    const backups = backupsOf(started, true);
    await settled(
      started,
      backups.send(async () => undefined),
    );
    const keeping = backups.send(async () => dropRecords(started));
    await expect(settled(started, keeping)).rejects.toMatchObject({ code: "disk-full" });
  });

  test("is refused while the node sends two others", async () => {
    const started = await source();
    const backups = backupsOf(started);
    const three = [1, 2, 3].map(async () => backups.send(async () => undefined));
    expect(await settled(started, Promise.allSettled(three))).toMatchObject([
      { status: "fulfilled" },
      { status: "fulfilled" },
      { reason: { code: "overloaded" } },
    ]);
  });

  test("isn't sent to a command that lacks its format, which is told to upgrade", async () => {
    const started = await source();
    const pieces: Buffer[] = [];
    const send = async (format: number): Promise<void> =>
      settled(
        started,
        backupsOf(started).send(async (bytes) => void pieces.push(bytes), format),
      );
    const message: unknown = expect.stringContaining("Upgrade it");
    for (const format of [0, 10, 11, 12])
      await expect(send(format)).rejects.toMatchObject({ code: "unsafe-change", message });
    expect(pieces).toEqual([]);
    await send(13);
    expect(pieces).not.toEqual([]);
  });

  test("leaves nothing if it is cut short or damaged, and can't go into one log", async () => {
    const backup = await saved(await source());
    const damaged = Buffer.from(backup).fill(7, 5 * mebibyte, 5 * mebibyte + 8);
    const disk = quickDisk();
    for (const bad of [backup.subarray(0, 5 * mebibyte), backup.subarray(0, -1), damaged]) {
      await expect(restored(disk, { backup: bad })).rejects.toThrow(DamageError);
      expect(await disk.list("")).toEqual([]);
    }
    await expect(restored(disk, { backup, logName: "orders" })).rejects.toThrow(UsageError);
  });

  test("is whole after a power cut that follows the restore", async () => {
    const started = await source();
    const disk = quickDisk();
    await restored(disk, { backup: await saved(started) });
    const again = await startOn(disk.fork("lose-unsynced"));
    expect(await logsOf(again)).toEqual(await logsOf(started));
    // A backup reads and checks every segment.
    expect((await saved(again)).length).toBeGreaterThan(10 * mebibyte);
  });
});

describe("a log that is added to a restored directory", () => {
  const orders = [batchAt(7, 2, 500), batchAt(9, 3, 2000)];

  async function recordsIn({ life }: Started, name: string): Promise<LogRecord[]> {
    const { logs } = life.core.replica;
    const { logTable } = life.core.replica.state;
    const log = logs.at(logTable.find(name) ?? -1);
    const found: LogRecord[] = [];
    for (let offset = log.startOffset; offset < log.endOffset;) {
      for (const batch of await log.read(offset, mebibyte)) {
        found.push(...decodeBatch(batch));
        offset = batch.offset + batch.count;
      }
    }
    return found;
  }

  test("has the saved records with their offsets and timestamps, like the logs before it", async () => {
    const disk = quickDisk();
    const { clusterId } = await restored(disk);
    const added = await restored(disk, { logName: "orders", backup: await backupOf(orders) });
    expect(added).toMatchObject({ clusterId, backup: { startOffset: 7, endOffset: 12 } });
    await restored(disk, { logName: "payments" });
    await restored(disk, { logName: "empty", backup: await backupOf([]) });
    const started = await startOn(disk);
    expect(await recordsOf(started)).toEqual(saved);
    expect(await recordsIn(started, "orders")).toEqual(
      orders.flatMap((batch) => [...decodeBatch(batch)]),
    );
    expect(await recordsIn(started, "payments")).toEqual(saved);
    const { logs, replica } = started.life.core;
    const id = replica.state.logTable.find("orders") ?? 0;
    expect(id).toBeGreaterThan(2 ** 16);
    expect(await logs.list({ limit: 9 })).toMatchObject({
      logs: [
        { name: "default", endOffset: 11 },
        { name: "empty", id: id + 2, endOffset: 0 },
        { name: "orders", id, startOffset: 7, endOffset: 12, retentionBytes: 0 },
        { name: "payments", id: id + 1, endOffset: 11 },
      ],
    });
    let receipt: unknown;
    const { records } = batchAt(12, 1, 0);
    void logs
      .records(id)
      .produce({ records })
      .then((answer) => (receipt = answer));
    await started.simulation.run(() => receipt !== undefined);
    expect(receipt).toMatchObject({ offset: 12, timestampMs: lateMs });
  });

  test("can be the first one, beside an empty default log", async () => {
    const disk = quickDisk();
    await restored(disk, { logName: "orders", backup: await backupOf(orders) });
    const started = await startOn(disk);
    expect(await recordsOf(started)).toEqual([]);
    expect(await recordsIn(started, "orders")).toHaveLength(5);
  });

  test("can't have a name that is taken or invalid", async () => {
    const disk = quickDisk();
    await restored(disk, { logName: "orders" });
    await expect(restored(disk, { logName: "orders" })).rejects.toThrow("already has a log");
    await expect(restored(disk, { logName: "a/b" })).rejects.toThrow("name");
    await expect(restored(disk)).rejects.toThrow("is not empty");
  });

  test("leaves nothing of itself if its backup is cut short", async () => {
    const disk = quickDisk();
    await restored(disk);
    const backup = (await backupOf(orders)).subarray(0, -1);
    await expect(restored(disk, { logName: "orders", backup })).rejects.toThrow(DamageError);
    expect(await disk.list("logs")).toEqual([]);
    expect(await logsOf(await startOn(disk))).toMatchObject([{ name: "default", endOffset: 11 }]);
  });

  test("is refused once a node has run with the directory", async () => {
    const disk = quickDisk();
    await restored(disk);
    const { simulation, life } = await startOn(disk);
    await simulation.run(() => life.core.replica.status().isReady);
    const stopped = disk.fork("kill");
    await expect(restored(stopped, { logName: "orders" })).rejects.toThrow("never started");
  });

  test("is either complete or missing after an interruption", async () => {
    const disk = quickDisk();
    await restored(disk);
    const forks: SimulatedDisk[] = [];
    disk.onCall = () => {
      forks.push(disk.fork("lose-unsynced"), disk.fork("kill"), disk.fork("keep-some"));
      return "ok";
    };
    await restored(disk, { logName: "orders", backup: await backupOf(orders) });
    forks.push(disk.fork("lose-unsynced"));
    const found = { without: 0, whole: 0 };
    for (const fork of forks) {
      fork.onCall = undefined;
      const started = await startOn(fork);
      expect(await recordsOf(started)).toEqual(saved);
      const isThere = started.life.core.replica.state.logTable.find("orders") !== undefined;
      if (isThere) expect(await recordsIn(started, "orders")).toHaveLength(5);
      found[isThere ? "whole" : "without"] += 1;
    }
    expect(found.without).toBeGreaterThan(10);
    expect(found.whole).toBeGreaterThan(0);
  });
});

test("the restore of one log finishes an erasure that was under way", async () => {
  const records = erasureTombstone(Buffer.from("key 1"));
  const backup = await backupOf([
    batchAt(0, 3, 1000),
    { offset: 3, count: 1, timestampMs: 1000, records },
  ]);
  const disk = quickDisk();
  await restored(disk, { backup });
  const copy = await startOn(disk);
  await settled(copy, sleep(copy.life.process, 5000));
  expect((await recordsOf(copy)).map(({ offset }) => offset)).toEqual([0, 2, 3]);
});
