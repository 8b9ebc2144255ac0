import {
  appendFile,
  mkdir,
  mkdtemp,
  readFile,
  readdir,
  rm,
  stat,
  truncate,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";

import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { LevelDbCheckpointStore } from "../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import type { CommitLogState } from "../../../src/storage/commit-log/commit-log.ts";
import { storeName } from "../../../src/storage/commit-log/segment.ts";
import { NodeDisk } from "../../../src/storage/disk/node-disk.ts";
import { noFormation, writeIdentity } from "../../../src/storage/identity.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";
import { raftFileHeaderBytes } from "../../../src/storage/raft-log/raft-file.ts";
import { add, openCommitLog } from "./commit-log/commit-log-fixture.ts";
import { append, configurationEntry, entries, openLog } from "./raft-log/raft-log-fixture.ts";

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-inspect-test-"));
});

afterEach(async () => {
  await rm(directory, { recursive: true });
});

/** Creates the directory of a node that was stopped cleanly. */
async function stoppedNode(): Promise<CommitLogState> {
  const disk = new NodeDisk(directory);
  await writeIdentity(disk, {
    nodeId: "node-a",
    clusterId: "cluster-c",
    isFounding: false,
    hasLog: true,
    hasCheckpoint: true,
    hasLeft: false,
    formation: noFormation,
  });
  const { log } = await openLog(disk);
  await append(log, {
    hardState: { term: 2, vote: "node-b" },
    frames: [configurationEntry(1, 1, "{}"), ...entries(2, 200, 2)],
  });
  await log.close();
  const { log: defaultLog, logs } = await openCommitLog(disk);
  for (let batch = 0; batch < 60; batch += 1) add(defaultLog, 5);
  const state = defaultLog.state();
  logs.create(3);
  for (let batch = 0; batch < 2; batch += 1) add(logs.at(3), 5);
  await logs.sync();
  const row = { log: 3, name: "orders", retentionBytes: 0, retentionMs: 0 };
  const named = {
    ...{ nextLog: 4, position: 310, defaultRetention: {}, nextCursor: 1, cursors: [] },
    logs: [{ row, state: logs.stateOf(3) }],
  };
  await logs.close();
  const store = await LevelDbCheckpointStore.open(join(directory, "checkpoint"));
  await store.save({
    ...emptyCheckpoint,
    ...state,
    named,
    appliedIndex: 150,
    appliedTerm: 2,
    clusterId: "cluster-c",
  });
  await store.close();
  return state;
}

/** The bytes and modification time of every file. */
async function picture(): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const name of await readdir(directory, { recursive: true })) {
    const path = join(directory, name);
    const { mtimeMs } = await stat(path);
    const isFile = (await stat(path)).isFile();
    found.set(
      name,
      `${String(mtimeMs)} ${isFile ? (await readFile(path)).toString("latin1") : ""}`,
    );
  }
  return found;
}

async function flip(name: string, position: number): Promise<void> {
  const path = join(directory, name);
  const bytes = await readFile(path);
  bytes[position] = (bytes[position] ?? 0) ^ 1;
  await writeFile(path, bytes);
}

async function raftFiles(): Promise<string[]> {
  return (await readdir(join(directory, "raft"))).sort().map((name) => `raft/${name}`);
}

/** Saves the checkpoint again, with some fields changed. */
async function changeCheckpoint(change: (old: Checkpoint) => Partial<Checkpoint>): Promise<void> {
  const store = await LevelDbCheckpointStore.open(join(directory, "checkpoint"));
  const old = (await store.load()) ?? emptyCheckpoint;
  await store.save({ ...old, ...change(old) });
  await store.close();
}

async function faultsFound(): Promise<string[]> {
  return (await inspectDirectory(directory)).faults.map(({ what }) => what);
}

describe("an inspection", () => {
  test("describes the directory of a stopped node, and writes nothing", async () => {
    const state = await stoppedNode();
    const before = await picture();
    const { lines, faults } = await inspectDirectory(directory);
    expect(faults).toEqual([]);
    expect(await picture()).toEqual(before);
    const text = lines.join("\n");
    expect(text).toContain("identity: node node-a, cluster cluster-c");
    expect(text).toContain(
      "checkpoint: applied up to index 150 of term 2, start offset 0, end offset 300",
    );
    expect(text).toContain("Raft log: entries 1 to 200, term 2, vote for node-b");
    expect(text).toContain("1 barrier");
    expect(text).toContain("offsets 0 to ");
    expect(lines.filter((line) => line.startsWith("log/"))).toHaveLength(state.segments.length);
    expect(text).toContain("logs/0000000003: log orders, start offset 0, end offset 10");
    expect(text).toContain("2 frames, offsets 0 to 9");
  });

  test("reports an empty or missing directory", async () => {
    expect((await inspectDirectory(directory)).lines).toHaveLength(1);
    const { lines, faults } = await inspectDirectory(join(directory, "none"));
    expect(lines).toHaveLength(1);
    expect(faults).toEqual([]);
    expect(await readdir(directory)).toEqual([]);
  });

  test("finds damage in a Raft log file", async () => {
    await stoppedNode();
    const [first = ""] = await raftFiles();
    await flip(first, raftFileHeaderBytes + 200);
    const { faults } = await inspectDirectory(directory);
    expect(faults).toHaveLength(1);
    expect(faults[0]).toMatchObject({ file: first });
    expect(faults[0]?.position).toBeGreaterThanOrEqual(raftFileHeaderBytes);
  });

  test("finds a missing Raft log file, and a missing Raft log", async () => {
    await stoppedNode();
    const files = await raftFiles();
    await rm(join(directory, files[1] ?? ""));
    expect((await inspectDirectory(directory)).faults).toHaveLength(1);
    await rm(join(directory, "raft"), { recursive: true });
    const { faults } = await inspectDirectory(directory);
    expect(faults.map(({ what }) => what)).toContain("the files of the Raft log are missing");
  });

  test("finds damage in every segment", async () => {
    const { segments } = await stoppedNode();
    for (const { baseOffset } of segments) await flip(`log/${storeName(baseOffset)}`, 100);
    const { faults } = await inspectDirectory(directory);
    expect(faults.map(({ file }) => file)).toEqual(
      segments.map(({ baseOffset }) => `log/${storeName(baseOffset)}`),
    );
  });

  test("finds damage in a named log, and mentions a log that the checkpoint doesn't have", async () => {
    await stoppedNode();
    const file = `logs/0000000003/${storeName(0)}`;
    await flip(file, 100);
    await mkdir(join(directory, "logs/0000000004"));
    const { lines, faults } = await inspectDirectory(directory);
    expect(faults).toMatchObject([{ file }]);
    expect(lines.join("\n")).toContain("logs/0000000004: not in the checkpoint");
  });

  test("finds a segment that is too short, and a missing one", async () => {
    const { segments } = await stoppedNode();
    const [first, second] = segments.map(({ baseOffset }) => `log/${storeName(baseOffset)}`);
    await truncate(join(directory, first ?? ""), 1000);
    await rm(join(directory, second ?? ""));
    const { faults } = await inspectDirectory(directory);
    expect(faults).toContainEqual({
      file: first,
      position: 1000,
      what: "the file is shorter than its checkpoint says",
    });
    expect(faults).toContainEqual({ file: second, position: 0, what: "the file is missing" });
  });

  test("doesn't report a damaged index as a fault", async () => {
    await stoppedNode();
    for (const name of await readdir(join(directory, "log"))) {
      if (name.endsWith(".index")) await flip(`log/${name}`, 30);
    }
    const { lines, faults } = await inspectDirectory(directory);
    expect(faults).toEqual([]);
    expect(lines.join("\n")).toContain("index unusable");
  });

  test("finds a damaged identity and a damaged checkpoint", async () => {
    await stoppedNode();
    await flip("identity.json", 30);
    for (const name of await readdir(join(directory, "checkpoint"))) {
      if (/\.(log|ldb)$/.test(name)) await flip(`checkpoint/${name}`, 60);
    }
    await rm(join(directory, "checkpoint/CURRENT"));
    const { faults } = await inspectDirectory(directory);
    const files = faults.map(({ file }) => file);
    expect(files).toEqual(expect.arrayContaining(["identity.json", "checkpoint/CURRENT"]));
  });

  test("finds a missing identity, even if its copy takes its place", async () => {
    await stoppedNode();
    await rm(join(directory, "identity.json"));
    const { faults } = await inspectDirectory(directory);
    expect(faults.map(({ file }) => file)).toEqual(["identity.json"]);
    expect(faults[0]?.what).toContain("the identity is missing");
  });

  test("finds a checkpoint whose database can't be opened", async () => {
    await stoppedNode();
    await writeFile(join(directory, "checkpoint/CURRENT"), "MANIFEST-999999\n");
    const { faults } = await inspectDirectory(directory);
    expect(faults).toHaveLength(1);
    expect(faults[0]).toMatchObject({ file: "checkpoint/CURRENT" });
    expect(faults[0]?.what).not.toContain(tmpdir());
  });

  test.each<[string, (old: Checkpoint) => Partial<Checkpoint>]>([
    ["the hard state is lost", () => ({ appliedTerm: 3 })],
    ["99.raft is missing", () => ({ raftFile: 99 })],
    ["before its first segment", ({ segments }) => ({ segments: segments.slice(1) })],
    [
      "its first offset should be",
      ({ segments }) => ({ segments: segments.filter((_, at) => at !== 1) }),
    ],
    [
      "doesn't match its checkpoint",
      ({ segments }) => ({
        segments: segments.slice(0, 1).map((ref) => ({ ...ref, checksum: 1 })),
      }),
    ],
    [
      "doesn't match its checkpoint",
      ({ segments }) => ({
        segments: segments.slice(0, 1).map((ref) => ({ ...ref, endOffset: 1 })),
      }),
    ],
  ])("finds a checkpoint that doesn't fit undamaged files (%#): %s", async (what, change) => {
    await stoppedNode();
    await changeCheckpoint(change);
    expect(await faultsFound()).toEqual([expect.stringContaining(what)]);
  });

  test.each([
    ["are neither in the log nor in the checkpoint", { frames: entries(152, 153, 2) }],
    ["a newer checkpoint that covers entry 151 is lost", { coveredIndex: 151, frames: [] }],
  ])("finds a Raft log that is ahead of the checkpoint: %s", async (what, change) => {
    await stoppedNode();
    const { log } = await openLog(new NodeDisk(directory));
    await append(log, { truncateFrom: 1, ...change });
    await log.close();
    expect(await faultsFound()).toEqual([expect.stringContaining(what)]);
  });

  test("finds a checkpoint that is gone, and an identity that is gone with its copy", async () => {
    await stoppedNode();
    await rm(join(directory, "checkpoint"), { recursive: true });
    expect(await faultsFound()).toEqual(["the checkpoint is missing"]);
    for (const name of ["identity.json", "identity-copy.json"]) await rm(join(directory, name));
    expect(await faultsFound()).toEqual(["the identity is missing, and raft/ is not empty"]);
  });

  test("finds every damaged Raft log file, not only the first", async () => {
    await stoppedNode();
    const damaged = (await raftFiles()).slice(0, 3);
    for (const name of damaged) await flip(name, 10);
    const { faults } = await inspectDirectory(directory);
    expect(faults.map(({ file }) => file)).toEqual(damaged);
  });

  test("mentions what a start removes or writes again, and doesn't count it as a fault", async () => {
    const { segments } = await stoppedNode();
    const [, second = 0, third = 0, fourth = 0] = segments.map(({ baseOffset }) => baseOffset);
    await changeCheckpoint(() => ({ segments: segments.slice(1, 3), startOffset: second + 1 }));
    await appendFile(join(directory, "log", storeName(third)), "torn");
    const { lines, faults } = await inspectDirectory(directory);
    expect(faults).toEqual([]);
    const lineOf = (baseOffset: number): string =>
      lines.filter((line) => line.startsWith(`log/${storeName(baseOffset)}`)).join();
    expect(lineOf(0)).toContain("trimmed");
    expect(lineOf(third)).toContain("4 bytes after the checkpoint");
    expect(lineOf(fourth)).toContain("written again from the Raft log");
    expect(lines.join()).not.toContain("0000000003: not in the checkpoint");
  });

  test("can run beside another one, and leaves no temporary files", async () => {
    await stoppedNode();
    const scratch = join(directory, "scratch");
    await mkdir(scratch);
    vi.stubEnv("TMPDIR", scratch);
    onTestFinished(() => {
      vi.unstubAllEnvs();
    });
    expect(await Promise.all([faultsFound(), faultsFound()])).toEqual([[], []]);
    expect(await readdir(scratch)).toEqual([]);
  });
});
