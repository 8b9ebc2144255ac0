/**
 * How a node handles a low limit on open files, a replaced data directory and a newer checkpoint.
 */
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";

import { Level } from "level";
import { describe, expect, onTestFinished, test } from "vitest";

import { isOutOfFiles, shareOpenFiles } from "../../../src/agent/open-files.ts";
import { startNode } from "../../../src/index.ts";
import type { RunningNode } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { DiskError } from "../../../src/storage/disk/disk.ts";
import { NodeDisk } from "../../../src/storage/disk/node-disk.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";

function newPath(): string {
  const parent = mkdtempSync(join(tmpdir(), "proglog-host-"));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  return join(parent, "data");
}

async function startAt(dataDir: string): Promise<RunningNode> {
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode({ ...addresses, dataDir, raftLogFileBytes: 4 << 20 }, silentLogger);
  onTestFinished(async () => node.close());
  return node;
}

describe("a limit on open files", () => {
  const wanted = { http: 4096, rpc: 4096, kafka: 2048, logs: 1000 };

  test.each([256, 1024, 4096, 11_879])("of %i leaves files for everything", (limit) => {
    const warnings: object[] = [];
    const shares = Object.values(
      shareOpenFiles(wanted, { warn: (fields) => void warnings.push(fields) }, limit),
    );
    expect(Math.min(...shares)).toBeGreaterThan(10);
    expect(limit - shares.reduce((sum, count) => sum + count)).toBeGreaterThanOrEqual(
      limit < 1024 ? 160 : 640,
    );
    expect(warnings).toMatchObject([{ limit, needed: 11_880 }]);
  });

  test("changes nothing if it's high enough, and stops the start if it's far too low", () => {
    expect(shareOpenFiles(wanted, silentLogger, 11_880)).toEqual(wanted);
    expect(() => shareOpenFiles(wanted, silentLogger, 255)).toThrow("ulimit -n");
  });

  test("is told from a failed disk", () => {
    const failing = (text: string) => new DiskError("io", "open", "a", new Error(text));
    expect(isOutOfFiles(failing("EMFILE: too many open files, open 'a'"))).toBe(true);
    expect(isOutOfFiles(failing("EIO: i/o error, open 'a'"))).toBe(false);
  });
});

test("a node whose directory is empty all of a sudden stops and says why", async () => {
  const path = newPath();
  const node = await startAt(path);
  renameSync(path, `${path}.moved`);
  mkdirSync(path);
  expect((await node.failed).message).toContain(`${path} was deleted, moved or replaced`);
});

test("nothing changes in a directory that has replaced the locked one", async () => {
  const path = newPath();
  const disk = new NodeDisk(path);
  const lock = await disk.lock();
  onTestFinished(async () => lock.release());
  renameSync(path, `${path}.moved`);
  mkdirSync(join(path, "lock"), { recursive: true });
  for (const name of ["lock/LOCK", "a"]) writeFileSync(join(path, name), "");
  const calls = [
    disk.open("a"),
    disk.create("b"),
    disk.makeDirectory("c"),
    disk.rename("a", "d"),
    disk.remove("a"),
    disk.removeTree("lock"),
  ];
  for (const result of await Promise.allSettled(calls)) {
    expect(result).toMatchObject({ reason: { fault: "io" } });
  }
  expect(readdirSync(path)).toEqual(["a", "lock"]);
});

test("a checkpoint of a newer format isn't damage, even if its rows can't be read", async () => {
  const path = newPath();
  await (await startAt(path)).close();
  const level = new Level(join(path, "checkpoint"));
  const meta = JSON.stringify({ format: 99 });
  await level.put("meta", crc32(meta).toString(16).padStart(8, "0") + meta);
  await level.put("future/1", "in another encoding");
  await level.close();
  const text = /^\S*checkpoint: .* disk format 99, .* run that version or a later one\.$/;
  await expect(startAt(path)).rejects.toThrow(text);
  await expect(inspectDirectory(path)).rejects.toThrow(text);
});
