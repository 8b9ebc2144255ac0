/**
 * Copies files and directories from one disk to another, and syncs each of them. Nobody may change
 * the source meanwhile.
 */
import { DiskError, syncFile, writeAll } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";

const chunkBytes = 1024 * 1024;

interface Copying {
  readonly from: Disk;
  readonly to: Disk;
  readonly signal: AbortSignal;
}

/** Copies a file or a directory to the same path. The caller must sync the path's parent. */
export async function copyTree(path: string, copying: Copying): Promise<void> {
  const { from, to } = copying;
  // The disk port has no other way to tell a file from a directory.
  const names = await from.list(path).catch((error: unknown) => {
    if (error instanceof DiskError && error.fault === "io") return undefined;
    throw error;
  });
  if (names === undefined) return copyFile(path, copying);
  await to.makeDirectory(path);
  for (const name of names) await copyTree(`${path}/${name}`, copying);
  await to.syncDirectory(path);
}

async function copyFile(path: string, { from, to, signal }: Copying): Promise<void> {
  const source = await from.open(path);
  try {
    const size = await source.size();
    const target = await to.create(path);
    try {
      for (let position = 0; position < size; position += chunkBytes) {
        signal.throwIfAborted();
        const bytes = await source.read(position, Math.min(chunkBytes, size - position));
        await writeAll(target, position, bytes);
      }
      await syncFile(target);
    } finally {
      await target.close();
    }
  } finally {
    await source.close();
  }
}
