/**
 * Estimates the space that files take on a disk. With many small logs, it exceeds their sizes.
 *
 * Nothing here changes the disk.
 */
import type { Disk } from "./disk.ts";

/** Most file systems give each file and each directory whole blocks of this size. */
export const blockBytes = 4096;

/** The space that a directory and its files take. It must not have directories of its own. */
export async function spaceOf(disk: Disk, directory: string): Promise<number> {
  let bytes = blockBytes;
  for (const name of await disk.list(directory)) {
    const file = await disk.open(`${directory}/${name}`);
    bytes += Math.ceil((await file.size()) / blockBytes) * blockBytes;
    await file.close();
  }
  return bytes;
}
