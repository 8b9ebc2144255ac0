import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";

import { expect, onTestFinished, test, vi } from "vitest";

import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";

test("free space is counted in blocks, even if the best size for a transfer is larger", async () => {
  // This is what a Mac's directory looks like through virtiofs.
  const found = { ...fs.statfsSync(tmpdir()), bavail: 10, frsize: 4096, bsize: 2 ** 20 };
  const statfs = vi.spyOn(fs.promises, "statfs").mockResolvedValue(found);
  syncBuiltinESMExports();
  onTestFinished(() => {
    statfs.mockRestore();
    syncBuiltinESMExports();
  });
  expect(await new NodeDisk(tmpdir()).freeBytes()).toBe(40_960);
});
