/**
 * Names and cleans up the temporary files of backups: `NAME.HOST-PID-RANDOM.part`.
 *
 * Invariant: no two commands use the same temporary file. So removing one can only make its command
 * fail, and never puts a broken file under the final name.
 */
import { lstat } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";

import type { Clock } from "../../../common/clock.ts";
import type { Random } from "../../../common/random.ts";
import type { NodeDisk } from "../../../storage/disk/node-disk.ts";

/** The part of a name that a temporary file keeps. The rest leaves room for the suffix. */
const stemBytesMax = 100;
/** Another host's temporary file counts as abandoned if it hasn't changed for this long. */
const idleMsMax = 3_600_000;
const tempNamePattern = /\.([\da-f]{8})-(\d+)-[\da-f]{8}\.part$/;

function hostTag(): string {
  return crc32(hostname()).toString(16).padStart(8, "0");
}

/** A new name for a temporary version of this file. */
export function tempNameOf(name: string, random: Random): string {
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(stemBytesMax));
  const owner = `${hostTag()}-${String(process.pid)}`;
  return `${name.slice(0, read)}.${owner}-${random.uuid().slice(0, 8)}.part`;
}

/** Removes the temporary files that killed commands have left in a directory, for any backup. */
export async function removeAbandonedTempFiles(disk: NodeDisk, clock: Clock): Promise<void> {
  for (const name of await disk.list("")) {
    const [, host, pid] = tempNamePattern.exec(name) ?? [];
    if (host === undefined) continue;
    try {
      const { mtimeMs } = await lstat(join(disk.rootDirectory, name));
      const hasEnded = host === hostTag() && !isRunning(Number(pid));
      if (hasEnded || clock.wallNow() - mtimeMs > idleMsMax) await disk.remove(name);
    } catch {
      // The file has gone in the meantime, or belongs to another user.
    }
  }
}

function isRunning(pid: number): boolean {
  try {
    // Signal 0 is never delivered.
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}
