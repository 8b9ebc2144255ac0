/** The commands `backup` and `restore` without a cluster: flags, paths, and how batches are cut. */
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, test } from "vitest";

import {
  keepBackup,
  locationOf,
  openBackup,
  withDiskErrors,
} from "../../../../src/cli/proglog/backup/backup-location.ts";
import { UsageError } from "../../../../src/common/usage-error.ts";
import { BackupProgress, roundBytes } from "../../../../src/cli/proglog/backup/backup-progress.ts";
import { backupOptions } from "../../../../src/cli/proglog/backup/backup.ts";
import { LogSource } from "../../../../src/cli/proglog/backup/log-source.ts";
import { restore, restoreOptions } from "../../../../src/cli/proglog/backup/restore.ts";
import { exitCodeOf, exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { cutOut, decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import { BackupWriter } from "../../../../src/storage/backup-file.ts";
import type { BackupSummary } from "../../../../src/storage/backup-file.ts";
import { readWholeFile } from "../../../../src/storage/disk/disk.ts";
import { inspectDirectory } from "../../../../src/storage/inspect/inspect.ts";
import { freePorts } from "../../../support/cluster/ports.ts";
import { all } from "../../client/defaults/world.ts";
import { FakeCluster, refusal } from "../../client/grpc/fake-cluster.ts";
import { manualClock, quickDisk } from "../../storage/simulated.ts";

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-talk-"));
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

const batch: RecordBatch = {
  offset: 10,
  count: 4,
  timestampMs: 99,
  records: encodeRecords(["a", "bb", "", "dddd"].map((text) => ({ value: Buffer.from(text) }))),
};

async function writeBackup(path: string): Promise<BackupSummary> {
  return keepBackup(locationOf(path), systemRandom, async (sink) => {
    const origin = { clusterId: "old", startOffset: 10, takenMs: 5 };
    const writer = new BackupWriter(sink, systemRandom, origin, { kind: "log", log: undefined });
    await writer.add(batch);
    return writer.finish();
  });
}

describe("cutting a batch", () => {
  test.each([
    [10, 14, ["a", "bb", "", "dddd"]],
    [10, 11, ["a"]],
    [12, 99, ["", "dddd"]],
    [11, 13, ["bb", ""]],
  ])("from offset %d to before %d keeps just these records", (from, end, values) => {
    const part = cutOut(batch, from, end);
    expect(part).toMatchObject({ offset: from, count: values.length, timestampMs: 99 });
    const found = part === undefined ? [] : [...decodeBatch(part)];
    expect(found.map((record) => record.value.toString())).toEqual(values);
    expect(found.map((record) => record.offset)).toEqual(values.map((_, at) => from + at));
  });

  test.each([9, 14])("from offset %d, which it doesn't contain, gives nothing", (from) => {
    expect(cutOut(batch, from, 99)).toBeUndefined();
  });
});

describe("flags", () => {
  test("of backup are read into options", () => {
    const servers = ["a:1"];
    const split = { file: "f", log: "a", from: "17", json: true };
    expect(backupOptions(split, servers)).toEqual({
      file: "f",
      servers,
      logName: "a",
      from: 17,
      json: true,
    });
    expect(backupOptions({ file: "f" }, servers).from).toBeUndefined();
  });

  test.each(["-1", "1.5", "latest", "", "9007199254740992"])(
    "of backup don't allow --from %s",
    (from) => {
      expect(() => backupOptions({ file: "f", log: "a", from }, [])).toThrow(UsageError);
    },
  );

  test.each([{ log: "orders" }, { from: "1" }])("of backup don't allow --all with %j", (flag) => {
    expect(() => backupOptions({ file: "f", all: true, ...flag }, [])).toThrow(UsageError);
  });

  test("of backup name a log only with --log, which --from needs", () => {
    expect(backupOptions({ file: "f" }, []).logName).toBeUndefined();
    expect(() => backupOptions({ file: "f", from: "1" }, [])).toThrow("--log");
  });

  test.each(["", undefined])("don't allow %j as the file", (file) => {
    expect(() => backupOptions({ file }, [])).toThrow(UsageError);
    expect(() => restoreOptions({ file, "data-dir": "d" })).toThrow(UsageError);
  });

  test("of restore are checked like a node's options", () => {
    const split = { file: "f", "data-dir": "d", "segment-bytes": "2MiB", "node-name": "n" };
    expect(restoreOptions(split)).toEqual({
      file: "f",
      dataDir: "d",
      segmentBytes: 2 ** 21,
      nodeName: "n",
      replacesSource: false,
      json: false,
    });
    for (const retention of [true, false, undefined]) {
      const given = retention === undefined ? split : { ...split, retention };
      expect(restoreOptions(given).keepsRetention).toBe(retention);
    }
    expect(() => restoreOptions({ file: "f" })).toThrow("--data-dir");
    expect(() => restoreOptions({ ...split, "segment-bytes": "1" })).toThrow("--segment-bytes");
    expect(() => restoreOptions({ ...split, "node-name": "a b" })).toThrow("--node-name");
  });
});

test("a backup fails within its timeout if no node answers", async () => {
  const port = await freePorts(1);
  const source = new LogSource({
    servers: [`127.0.0.1:${String(port)}`],
    clock: systemClock,
    random: systemRandom,
    timeoutMs: 50,
    signal: new AbortController().signal,
  });
  const startMs = systemClock.now();
  await expect(source.clusterId()).rejects.toMatchObject({ code: "unavailable" });
  expect(systemClock.now() - startMs).toBeLessThan(5000);
  await source.close();
});

test("a backup fails with cannot-confirm if a node answers but can't confirm the log's end", async () => {
  const cluster = await FakeCluster.start(1);
  cluster.node(0).readError = refusal("unavailable");
  const source = new LogSource({
    servers: cluster.addresses,
    clock: systemClock,
    random: systemRandom,
    timeoutMs: 300,
    signal: new AbortController().signal,
  });
  await expect(source.bounds()).rejects.toMatchObject({ code: "cannot-confirm" });
  await source.close();
});

test("a backup copies exactly its range, and fails if the log ends before that does", async () => {
  const cluster = await FakeCluster.start(1);
  cluster.fill("a", "b", "c");
  const source = new LogSource({
    servers: cluster.addresses,
    clock: systemClock,
    random: systemRandom,
    signal: new AbortController().signal,
  });
  await source.bounds();
  expect(await all(source.batches(1, 2, 0))).toMatchObject([{ offset: 1, count: 1 }]);
  await expect(all(source.batches(0, 4, 0))).rejects.toThrow("ends at 3 now, not at 4");
  await source.close();
});

describe("a backup's path", () => {
  test("may be a link", async () => {
    await writeBackup(join(directory, "one.backup"));
    symlinkSync("one.backup", join(directory, "latest"));
    const file = await openBackup(join(directory, "latest"));
    expect(await file.size()).toBe(readFileSync(join(directory, "one.backup")).length);
    await file.close();
  });

  test("can't be a directory, or be in a missing one", async () => {
    expect(() => locationOf(directory)).toThrow("is a directory");
    const missing = join(directory, "missing");
    expect(() => locationOf(join(missing, "a.backup"))).toThrow(
      `There is no directory ${missing}.`,
    );
    await expect(openBackup(directory)).rejects.toThrow(UsageError);
  });

  test("in a directory that was deleted fails the command, without an unknown outcome", async () => {
    const place = locationOf(join(directory, "f"));
    rmSync(directory, { recursive: true });
    const writing = withDiskErrors("f", async () =>
      keepBackup(place, systemRandom, async () => undefined),
    );
    const error: unknown = await writing.catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ message: expect.stringContaining("doesn't exist") as string });
    expect(exitCodeOf(error)).toBe(exitCodes.couldNot);
  });

  test.each([
    ["x".repeat(256), "name too long"],
    ["caf\uFFFD", "isn't UTF-8"],
    ["new/", "is a directory"],
  ])("can't end with the name %s", (name, reason) => {
    expect(() => locationOf(`${directory}/${name}`)).toThrow(reason);
  });
});

test("a backup is durable before it gets its name", async () => {
  const disk = quickDisk();
  await keepBackup({ disk, name: "b" }, systemRandom, async (sink) => sink(Buffer.from("bytes")));
  expect(String(await readWholeFile(disk.crash("lose-unsynced"), "b"))).toBe("bytes");
});

test("progress is shown at intervals and cleared at the end", () => {
  const clock = manualClock();
  const shown: string[] = [];
  const progress = new BackupProgress(clock, (line) => shown.push(line));
  progress.at("Copying", 0, 10);
  progress.at("Copying", 1, 10);
  clock.advance(1000);
  progress.at("Copying", 5, 10);
  progress.end();
  expect(shown).toEqual(["Copying: 0 %", "Copying: 50 %", ""]);
});

test("sizes are shown in whole units", () => {
  expect([999, 1024, 2 ** 20, 1.6 * 2 ** 20, 3 * 2 ** 30].map(roundBytes)).toEqual([
    ...["999 bytes", "1024 bytes", "1 MiB", "2 MiB", "3 GiB"],
  ]);
});

test("restore --replace says which cluster it replaces", async () => {
  const file = join(directory, "b");
  await writeBackup(file);
  const lines: string[] = [];
  await restore(restoreOptions({ file, "data-dir": join(directory, "d"), replace: true }), {
    clock: systemClock,
    random: systemRandom,
    hostname: "h",
    print: (line) => lines.push(line),
    note: (line) => lines.push(line),
    openInput: () => expect.unreachable(),
    signal: new AbortController().signal,
  });
  expect(lines.join("\n")).toContain("The new cluster replaces old.");
});

test("restore makes a data directory that passes inspect", async () => {
  const file = join(directory, "b");
  await writeBackup(file);
  const dataDir = join(directory, "deep", "data");
  const printed: string[] = [];
  const { nodeId, clusterId } = await restore(
    { file, dataDir, json: true },
    {
      clock: systemClock,
      random: systemRandom,
      hostname: "h",
      print: (line) => printed.push(line),
      note: (line) => printed.push(line),
      openInput: () => expect.unreachable(),
      signal: new AbortController().signal,
    },
  );
  expect(JSON.parse(printed[0] ?? "")).toEqual({
    dataDir,
    clusterId,
    nodeId,
    startOffset: 10,
    endOffset: 14,
    count: 4,
    backupClusterId: "old",
    takenAt: "1970-01-01T00:00:00.005Z",
  });
  const { faults, lines } = await inspectDirectory(dataDir);
  expect(faults).toEqual([]);
  expect(lines.join("\n")).toContain(`node ${nodeId}, cluster ${clusterId}`);
});
