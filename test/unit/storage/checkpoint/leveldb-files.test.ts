/** The modes and the durability of the files that LevelDB creates. */
import { chmodSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test, vi } from "vitest";

import { LevelDbCheckpointStore } from "../../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";
import { checkpointWith } from "./checkpoint-contract.ts";

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "proglog-modes-"));
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

function paths(): string[] {
  return readdirSync(root, { recursive: true, encoding: "utf8" }).map((name) => join(root, name));
}

test("the checkpoint and the lock are private, even if they weren't before", async () => {
  for (const count of [1, 2]) {
    const lock = await new NodeDisk(root).lock();
    const store = await LevelDbCheckpointStore.open(join(root, "checkpoint"));
    expect(paths().filter((path) => (statSync(path).mode & 0o077) !== 0)).toEqual([]);
    await store.save(checkpointWith(count));
    await store.close();
    await lock.release();
    for (const path of paths()) chmodSync(path, 0o755);
  }
});

test("the directory is synced after LevelDB has named its manifest", async () => {
  const synced: string[][] = [];
  vi.spyOn(NodeDisk.prototype, "syncDirectory").mockImplementation(async (directory) => {
    synced.push(readdirSync(join(root, directory)));
  });
  const store = await LevelDbCheckpointStore.open(join(root, "checkpoint"));
  expect(synced).toEqual([expect.arrayContaining(["CURRENT"])]);
  await store.close();
});
