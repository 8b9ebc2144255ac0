/**
 * Opens and writes backup files by the path that a person types.
 *
 * A backup is written to its own temporary file (temp-files.ts), and renamed once it is durable. So
 * a file with the final name is always complete. A backup may replace an older backup or an empty
 * file, but nothing else.
 */
import { readlinkSync, realpathSync, statSync } from "node:fs";
import type { Stats } from "node:fs";
import { basename, dirname, isAbsolute, join, sep } from "node:path";

import { UsageError } from "../../../common/usage-error.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Random } from "../../../common/random.ts";
import { requireSyncs } from "../../../common/permission-model.ts";
import { fileSink, looksLikeBackup, takenMsOf } from "../../../storage/backup-file.ts";
import type { BackupSink } from "../../../storage/backup-file.ts";
import { DiskError, syncFile } from "../../../storage/disk/disk.ts";
import type { Disk, DiskFault, DiskFile } from "../../../storage/disk/disk.ts";
import { NodeDisk } from "../../../storage/disk/node-disk.ts";
import { tempNameOf } from "./temp-files.ts";

export interface BackupLocation<Directory extends Disk = Disk> {
  readonly disk: Directory;
  readonly name: string;
}

/** The name that stands for standard output or standard input. */
export const pipeName = "-";

/** Reads the file's path from what yargs parsed. @throws UsageError */
export function fileOf(split: Readonly<Record<string, unknown>>): string {
  const given = split["file"];
  // For a single dash, yargs gives `true`.
  if (given === true) return pipeName;
  if (typeof given === "string" && given !== "") return given;
  throw new UsageError("Give the name of the backup file, or - for a pipe.");
}

/** Finds the directory and the name of a backup. Links are followed. @throws UsageError */
export function locationOf(path: string): BackupLocation<NodeDisk> {
  // Node.js puts this character in place of bytes that aren't UTF-8, which would be another name.
  if (path.includes("\uFFFD")) {
    throw new UsageError(`The name ${path} isn't UTF-8; use - and let the shell open the file.`);
  }
  const found = statOf(path);
  if (found?.isDirectory() === true || path.endsWith("/")) {
    throw new UsageError(`${path} is a directory; give the name of a file.`);
  }
  if (found?.isFile() === false) {
    throw new UsageError(`${path} isn't a regular file; use - for a pipe or a device.`);
  }
  const target = targetOf(path);
  const directory = dirname(target);
  if (statOf(directory)?.isDirectory() !== true) {
    throw new UsageError(`There is no directory ${directory}.`);
  }
  // Temporary files are new, so an existing file is only ever read.
  const disk = new NodeDisk(realpathSync.native(directory), "read", "any");
  return { disk, name: basename(target) };
}

/** Undefined if there is no such file. @throws UsageError if the system refuses the path. */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") return undefined;
    // Node.js writes "EACCES: permission denied, stat '…'".
    const [, reason = message] = /^[A-Z]+: ([^,]+)/.exec(message) ?? [];
    throw new UsageError(`${path} can't be used: ${reason}.`);
  }
}

/** The path at the end of a chain of links, even if no file is there yet. */
function targetOf(path: string): string {
  let link: string;
  try {
    link = readlinkSync(path);
  } catch {
    // It isn't a link.
    return path;
  }
  // `join` would drop a `..` together with the name before it, which may be a link too.
  return targetOf(isAbsolute(link) ? link : `${dirname(path)}${sep}${link}`);
}

/** Opens a backup. @throws UsageError if there is no such file. */
export async function openBackup(path: string): Promise<DiskFile> {
  const { disk, name } = locationOf(path);
  if (statOf(join(disk.rootDirectory, name)) === undefined) {
    throw new UsageError(`There is no file ${path}.`);
  }
  return withDiskErrors(path, async () => disk.open(name));
}

/**
 * Writes a backup to a temporary file, then renames it. Removes that file if either step fails.
 *
 * @throws UsageError if the file exists and isn't a backup; Error if a later backup has taken the
 *   name in the meantime; DiskError; what `write` throws.
 */
export async function keepBackup<T>(
  { disk, name }: BackupLocation,
  random: Random,
  write: (sink: BackupSink) => Promise<T>,
): Promise<T> {
  requireSyncs();
  const formerMs = await replacedMs(disk, name);
  const tempName = tempNameOf(name, random);
  const file = await disk.create(tempName);
  try {
    const written = await write(fileSink(file));
    await syncFile(file);
    const [ownMs, otherMs] = [await takenMsOf(file), await replacedMs(disk, name)];
    if (otherMs !== formerMs && otherMs > ownMs) {
      throw new Error(`A later backup has been saved as ${name} in the meantime, and is kept.`);
    }
    await file.close();
    await disk.rename(tempName, name);
    await disk.syncDirectory("");
    return written;
  } catch (error) {
    await file.close().catch(() => undefined);
    await disk.remove(tempName).catch(() => undefined);
    throw error;
  }
}

/**
 * When the backup with this name was taken; 0 if there isn't one.
 *
 * @throws UsageError if the file holds something else, because the name may have a typo.
 */
async function replacedMs(disk: Disk, name: string): Promise<number> {
  const file = await disk.open(name).catch((error: unknown) => {
    if (error instanceof DiskError && error.fault === "not-found") return undefined;
    throw error;
  });
  try {
    if (file === undefined || (await file.size()) === 0) return 0;
    if (await looksLikeBackup(file)) return await takenMsOf(file);
    throw new UsageError(`${name} exists and isn't a complete backup; choose another name.`);
  } finally {
    await file?.close();
  }
}

const faults: Readonly<Record<DiskFault, string>> = {
  full: "the disk is full",
  "not-found": "its directory or its temporary file doesn't exist",
  exists: "its name is already taken",
  locked: "another process is using it",
  denied: "permission was denied",
  io: "the disk failed",
};

/** Runs `run`, and turns a failure of the disk into an error that names `what`. */
export async function withDiskErrors<T>(what: string, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    const sentence = `${what} can't be used: ${faults[error.fault]} (${error.message}).`;
    // The outcome is null because no node was asked to write.
    throw new ProglogError(error.code, sentence, { outcome: null, cause: error });
  }
}
