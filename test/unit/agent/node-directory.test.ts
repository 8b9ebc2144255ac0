/** A data directory serves one process, one identity and one cluster, even after a crash. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, test } from "vitest";

import { NodeDirectory } from "../../../src/agent/node-directory.ts";
import { StartError } from "../../../src/agent/start-error.ts";
import { systemRandom } from "../../../src/common/system.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { LevelDbCheckpointStore } from "../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { DiskError } from "../../../src/storage/disk/disk.ts";
import { NodeDisk } from "../../../src/storage/disk/node-disk.ts";
import {
  SimulatedCheckpoints,
  checkpointFile,
} from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { quickDisk } from "../storage/simulated.ts";

let path: string;

beforeEach(async () => {
  path = await mkdtemp(join(tmpdir(), "proglog-directory-"));
});

afterEach(async () => {
  await rm(path, { recursive: true, force: true });
});

async function open(isFounding: boolean, root = path): Promise<NodeDirectory> {
  return NodeDirectory.open({
    disk: new NodeDisk(root),
    openCheckpoints: async () => LevelDbCheckpointStore.open(join(root, "checkpoint")),
    random: systemRandom,
    isFounding,
  });
}

async function reopened(isFounding: boolean): Promise<NodeDirectory["identity"]> {
  const directory = await open(isFounding);
  const { identity } = directory;
  await directory.close();
  return identity;
}

test("a directory is closed only after the last change of its identity is written", async () => {
  const directory = await open(true);
  const changes = ["a:1", "b:1", "c:1"].map(async (address) => directory.keepMembers([address]));
  await directory.close();
  expect(directory.identity.members).toEqual(["c:1"]);
  await Promise.all(changes);
});

test("a founder's directory belongs to a cluster at once, and a joiner's doesn't", async () => {
  expect(await reopened(true)).toMatchObject({ isFounding: true, hasLog: false });
  await rm(path, { recursive: true });
  expect(await reopened(false)).toMatchObject({ clusterId: null, isFounding: false });
});

test("a directory keeps its identity, whether a later start asks to found a cluster or not", async () => {
  const first = await reopened(true);
  expect(await reopened(true)).toEqual(first);
  expect(await reopened(false)).toEqual(first);
});

test("a joiner never founds a cluster, even if a later start asks for it", async () => {
  const first = await reopened(false);
  expect(await reopened(true)).toEqual(first);
});

test("if founding is interrupted before the identity records the log, it continues at the next start", async () => {
  const first = await reopened(true);
  const directory = await open(true);
  expect(directory.identity).toEqual(first);
  expect(directory.identity.isFounding).toBe(true);
  await directory.noteLog();
  expect(directory.identity).toEqual({ ...first, isFounding: false, hasLog: true });
  await directory.close();
  expect(await reopened(true)).toEqual({ ...first, isFounding: false, hasLog: true });
});

test("a directory remembers its cluster", async () => {
  const directory = await open(false);
  await directory.bindTo("c1");
  await directory.close();
  expect(await reopened(false)).toMatchObject({ clusterId: "c1" });
});

test("simultaneous changes are all kept, in memory and on disk", async () => {
  const directory = await open(false);
  await Promise.all([
    directory.bindTo("c1"),
    directory.keepMembers(["b:1", "c:1"]),
    directory.noteLog(),
    directory.noteLeft(true),
    directory.keepFormation({ pledge: null, nth: 7 }),
  ]);
  const all = { clusterId: "c1", members: ["b:1", "c:1"], hasLog: true, hasLeft: true };
  expect(directory.identity).toMatchObject({ ...all, formation: { nth: 7 } });
  await directory.close();
  expect(await reopened(false)).toMatchObject({ ...all, formation: { nth: 7 } });
});

describe("a directory on a disk that may fail", () => {
  const checkpoint = { ...emptyCheckpoint, appliedIndex: 5, clusterId: "c2" };

  async function openOn(disk: SimulatedDisk): Promise<NodeDirectory> {
    return NodeDirectory.open({
      disk,
      openCheckpoints: async () => Promise.resolve(new SimulatedCheckpoints(disk)),
      random: systemRandom,
      isFounding: false,
    });
  }

  test("refuses to start without a checkpoint that it once had", async () => {
    const disk = quickDisk();
    const first = await openOn(disk);
    expect(await first.checkpoints.load()).toBeUndefined();
    await first.checkpoints.save(checkpoint);
    await first.close();
    const again = await openOn(disk);
    expect(await again.checkpoints.load()).toMatchObject(checkpoint);
    await disk.remove(checkpointFile);
    await expect(again.checkpoints.load()).rejects.toThrow("the checkpoint is missing");
    await again.close();
  });

  test("can start without a checkpoint that was never completed", async () => {
    const disk = quickDisk();
    const first = await openOn(disk);
    disk.onCall = ({ path }) => (path.startsWith(checkpointFile) ? "io" : "ok");
    await expect(first.checkpoints.save(checkpoint)).rejects.toThrow(DiskError);
    disk.onCall = undefined;
    await first.close();
    const again = await openOn(disk);
    expect(await again.checkpoints.load()).toBeUndefined();
    await again.close();
  });

  test("keeps later changes after one that failed", async () => {
    const disk = quickDisk();
    const directory = await openOn(disk);
    disk.onCall = () => "io";
    await expect(directory.noteLog()).rejects.toThrow(DiskError);
    disk.onCall = undefined;
    await directory.noteLog();
    await directory.close();
    expect((await openOn(disk)).identity).toMatchObject({ hasLog: true });
  });

  test.each([null, "c1"])(
    "takes the checkpoint's cluster instead of %j if a recovery was interrupted",
    async (id) => {
      const disk = quickDisk();
      const first = await openOn(disk);
      if (id !== null) await first.bindTo(id);
      await first.noteLeft(true);
      await first.close();
      const saved = { ...checkpoint, formerClusterId: "c1" };
      await new SimulatedCheckpoints(disk).save(saved);
      const again = await openOn(disk);
      await again.checkpoints.load();
      const wanted = { clusterId: "c2", hasCheckpoint: true, hasLeft: false };
      expect(again.identity).toMatchObject(wanted);
      await again.close();
    },
  );
});

test("a node founds a cluster only once, and forgets that it has left when it joins one", async () => {
  const directory = await open(false);
  await directory.noteLog();
  await directory.noteLeft(true);
  await directory.found("c1");
  expect(directory.identity).toMatchObject({ clusterId: "c1", isFounding: true });
  await directory.noteLog();
  await directory.bindTo("c1");
  expect(directory.identity).toMatchObject({ isFounding: false, hasLeft: false });
  await directory.close();
});

test("a second process can't use the directory, and the first goes on", async () => {
  const directory = await open(true);
  const second = open(true);
  await expect(second).rejects.toBeInstanceOf(StartError);
  await expect(second).rejects.toThrow("in use by another process");
  await directory.noteLog();
  await directory.close();
  expect(await reopened(true)).toMatchObject({ hasLog: true });
});

test("a damaged identity is restored from its copy", async () => {
  const first = await reopened(true);
  for (const name of ["identity.json", "identity-copy.json"]) {
    await writeFile(join(path, name), "{}");
    expect(await reopened(true)).toEqual(first);
    expect(await readFile(join(path, name), "utf8")).toContain(first.nodeId);
  }
});

test("a damaged identity whose copy is damaged too is refused at every start and never replaced", async () => {
  await reopened(true);
  for (const name of ["identity.json", "identity-copy.json"])
    await writeFile(join(path, name), "{}");
  for (let attempt = 0; attempt < 2; attempt += 1) {
    await expect(open(true)).rejects.toBeInstanceOf(DamageError);
  }
});

test("a file in place of the data directory is refused with the remedy", async () => {
  const file = join(path, "file");
  await writeFile(file, "");
  await expect(open(true, file)).rejects.toThrow("--data-dir");
});

test("a closed directory can be opened again in the same process", async () => {
  for (let attempt = 0; attempt < 3; attempt += 1) await reopened(true);
});
