/**
 * Opens and writes backup files by the path that a person types.
 *
 * A backup is written to `NAME.part` and renamed to `NAME` once it is durable, so a file with the
 * final name is always complete. A new backup may replace an older backup, but no other file.
 */
import { statSync } from "node:fs";
import { realpath } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";

import { UsageError } from "../../../agent/options/usage-error.js";
import { ProglogError } from "../../../common/errors.js";
import { fileSink, looksLikeBackup } from "../../../storage/backup-file.js";
import type { BackupSink } from "../../../storage/backup-file.js";
import { DiskError, syncFile } from "../../../storage/disk/disk.js";
import type { Disk, DiskFault, DiskFile } from "../../../storage/disk/disk.js";
import { NodeDisk } from "../../../storage/disk/node-disk.js";

export interface BackupPlace {
  /** The directory of the file. */
  readonly disk: Disk;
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

/** 250 characters, because file systems allow 255 and the draft has the suffix `.part`. */
const namePattern = /^[A-Za-z0-9._-]{1,250}$/;

/** Checks the path of a backup and splits it into directory and name. @throws UsageError */
export function placeOf(path: string, use: "read" | "write" = "write"): BackupPlace {
  if (isDirectory(resolve(path))) {
    throw new UsageError(`${resolve(path)} is a directory; give the name of a file.`);
  }
  const directory = dirname(resolve(path));
  if (!isDirectory(directory)) throw new UsageError(`There is no directory ${directory}.`);
  const name = basename(resolve(path));
  if (!namePattern.test(name)) {
    const wanted = "letters, digits, dots, dashes and underscores, 250 at most";
    throw new UsageError(`The name of a backup can't be ${JSON.stringify(name)}; use ${wanted}.`);
  }
  return { disk: new NodeDisk(directory, use), name };
}

function isDirectory(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** Opens a backup. The path may be a link. @throws UsageError if there is no such file. */
export async function openBackup(path: string): Promise<DiskFile> {
  let real: string;
  try {
    real = await realpath(path);
  } catch {
    throw new UsageError(`There is no file ${path}.`);
  }
  const { disk, name } = placeOf(real, "read");
  return telling(path, async () => disk.open(name));
}

/**
 * Writes a backup to a draft file, then renames it. Removes the draft if either step fails.
 *
 * @throws UsageError if the file exists and isn't a backup; DiskError; what `write` throws.
 */
export async function keepBackup<T>(
  { disk, name }: BackupPlace,
  write: (sink: BackupSink) => Promise<T>,
): Promise<T> {
  await checkReplaceable(disk, name);
  const draft = `${name}.part`;
  // An earlier backup may have been killed, and may have left its draft.
  if ((await disk.list("")).includes(draft)) await disk.remove(draft);
  const file = await disk.create(draft);
  try {
    const written = await write(fileSink(file));
    await syncFile(file);
    await file.close();
    await disk.rename(draft, name);
    await disk.syncDirectory("");
    return written;
  } catch (error) {
    await file.close().catch(() => undefined);
    await disk.remove(draft).catch(() => undefined);
    throw error;
  }
}

/**
 * Refuses to overwrite a file that isn't a backup, in case the name has a typo.
 *
 * @throws UsageError
 */
async function checkReplaceable(disk: Disk, name: string): Promise<void> {
  if (!(await disk.list("")).includes(name)) return;
  const file = await disk.open(name);
  try {
    if (await looksLikeBackup(file)) return;
    throw new UsageError(`${name} exists and isn't a complete backup; choose another name.`);
  } finally {
    await file.close();
  }
}

const faults: Readonly<Record<DiskFault, string>> = {
  full: "the disk is full",
  "not-found": "its directory doesn't exist",
  exists: "something else has its name",
  locked: "another process is using it",
  denied: "its owner or mode doesn't allow it",
  io: "the disk failed",
};

/** Runs `run`, and turns a failure of the disk into an error that names `what`. */
export async function telling<T>(what: string, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    const sentence = `${what} can't be used: ${faults[error.fault]} (${error.message}).`;
    // The outcome is null because no node was asked to write.
    throw new ProglogError(error.code, sentence, { outcome: null, cause: error });
  }
}
