/**
 * Finds the process that uses a data directory, for commands that only read the directory.
 *
 * A node holds a lock on one file of its directory. To test that lock, a command would need write
 * access. So the command looks the file up in the kernel's list of locks instead. The list doesn't
 * show the processes of other containers, and some file systems (such as btrfs) appear in the list
 * under another device number. So if nothing is found, a node may still be running.
 */
import { statSync } from "node:fs";
import { join } from "node:path";

import { lockFile } from "../../storage/disk/node-disk.ts";
import type { ProcessContext } from "../process-context.ts";

/** A line such as `1: POSIX  ADVISORY  WRITE 4711 fe:00:131073 0 EOF`. */
const lockPattern = /^\d+: POSIX +\S+ +WRITE +(\d+) +([\da-f]+):([\da-f]+):(\d+) /gm;

/** Warns if a running node uses the directory. The files can then change while they are read. */
export function warnIfRunning(
  dataDir: string,
  { readFile, complain }: Pick<ProcessContext, "readFile" | "complain">,
): void {
  const holder = holderOf(dataDir, readFile);
  if (holder === undefined) return;
  const what = `A node is running in ${dataDir} (process ${holder}), so its files are changing`;
  complain(`${what}. Stop it before you rely on this report.`);
}

function holderOf(dataDir: string, readFile: ProcessContext["readFile"]): string | undefined {
  try {
    const { dev, ino } = statSync(join(dataDir, lockFile), { bigint: true });
    const major = ((dev >> 8n) & 0xfffn) | ((dev >> 32n) & ~0xfffn);
    const minor = (dev & 0xffn) | ((dev >> 12n) & 0xffffff00n);
    const isLock = ([, , high = "", low = "", file = ""]: readonly string[]): boolean =>
      BigInt(`0x${high}`) === major && BigInt(`0x${low}`) === minor && BigInt(file) === ino;
    return [...readFile("/proc/locks").matchAll(lockPattern)].find(isLock)?.[1];
  } catch {
    // The directory has no lock file, or the system has no list of locks. The command goes on
    // without the warning.
    return undefined;
  }
}
