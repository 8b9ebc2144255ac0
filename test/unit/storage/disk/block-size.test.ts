/** Free space on a file system whose best size for a transfer isn't the size of its blocks. */
import { promises, statfsSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";

import { expect, onTestFinished, test, vi } from "vitest";

import { blockBytesOf } from "../../../../src/storage/disk/block-size.js";
import { NodeDisk } from "../../../../src/storage/disk/node-disk.js";

test("free space is counted in blocks", async () => {
  // This is what virtiofs reports.
  const found = { ...statfsSync(tmpdir()), bavail: 1000, bsize: 2 ** 20 };
  const statfs = vi.spyOn(promises, "statfs").mockResolvedValue(found);
  syncBuiltinESMExports();
  onTestFinished(() => {
    statfs.mockRestore();
    syncBuiltinESMExports();
  });
  expect(await new NodeDisk(tmpdir()).freeBytes()).toBe(1000 * statfsSync(tmpdir()).bsize);
});

test("without the program stat, the size that Node.js reports is used", async () => {
  vi.stubEnv("PATH", "/nonexistent");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await blockBytesOf(tmpdir(), 2 ** 20)).toBe(2 ** 20);
});
