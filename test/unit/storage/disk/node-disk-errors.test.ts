/** A size, a cut or a close that the kernel refuses never passes for a success. */
import fs from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";

test.each([
  ["size", "fstat", "EIO", "io"],
  ["truncate", "ftruncate", "EROFS", "denied"],
  ["close", "close", "EDQUOT", "full"],
] as const)("%s fails if %s gives %s", async (operation, call, code, fault) => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-disk-"));
  onTestFinished(async () => rm(directory, { recursive: true }));
  const file = await new NodeDisk(directory).create("a");
  const cause = Object.assign(new Error(code), { code });
  const spy = vi.spyOn(fs, call).mockImplementationOnce((...given: unknown[]) => {
    // The kernel frees the descriptor even if the close fails.
    if (call === "close") fs.closeSync(given[0] as number);
    process.nextTick(given.at(-1) as () => void, cause);
  });
  const failing = file[operation](0);
  spy.mockRestore();
  await expect(failing).rejects.toMatchObject({ fault, cause });
  if (operation === "close") await expect(file.close()).rejects.toMatchObject({ cause });
  else await file.close();
});
