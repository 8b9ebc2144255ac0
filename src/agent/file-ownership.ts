/**
 * Keeps a node's files usable for its user after root has written them (ADR-0089), keeps them
 * from other users, and finds the file behind a permission error. It never follows a link within a
 * directory.
 */
import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  lchownSync,
  lstatSync,
  readdirSync,
  statSync,
} from "node:fs";
import type { Stats } from "node:fs";
import { dirname, join, resolve } from "node:path";

import { ownerAdvice } from "../common/denied-file.ts";
import { isError } from "../common/realms.ts";

type Owner = Pick<Stats, "uid" | "gid">;

/** What a node keeps at the top of its directory. An operator may keep other things there. */
const nodeNames =
  /^(?:identity|raft|logs?|keys|times|checkpoint|incoming|lock|wiped|outvoted|disputed|damaged)\b/;

/** The path and those of its parents that don't exist, innermost first. */
export function missingPaths(path: string): string[] {
  return existsSync(path) || dirname(path) === path ? [] : [path, ...missingPaths(dirname(path))];
}

/** Who should get what root writes at a path: its owner, or that of the nearest directory. */
export function intendedOwnerOf(path: string): Owner | undefined {
  if (process.geteuid?.() !== 0) return undefined;
  const outermost = missingPaths(resolve(path)).at(-1);
  return statSync(outermost === undefined ? path : dirname(outermost));
}

/** Hands over one of root's files. A file with a second name may be anybody's, so it stays. */
export function transferOwnership(path: string, intendedOwner: Owner | undefined): void {
  if (intendedOwner === undefined) return;
  try {
    const found = lstatSync(path);
    if (found.uid !== 0 || (found.nlink > 1 && !found.isDirectory())) return;
    lchownSync(path, intendedOwner.uid, intendedOwner.gid);
  } catch {
    // The file is gone, or its file system has fixed owners. A start that is denied says so.
  }
}

/** Makes the directories private that LevelDB has created with the default mode. */
export function closeToOthers(directory: string): void {
  for (const path of ["checkpoint", "lock"].map((name) => join(directory, name))) {
    try {
      const found = lstatSync(path);
      if (found.isDirectory()) chmodSync(path, found.mode & 0o7700);
    } catch {
      // It belongs to another user, or its file system has fixed modes.
    }
  }
}

/** Runs work on a data directory. Even if it fails, the node's user then owns what root wrote. */
export async function preservingOwner<T>(directory: string, work: () => Promise<T>): Promise<T> {
  // The top of a mounted volume often belongs to root, so the identity's owner counts first.
  const identity = join(directory, "identity.json");
  const [intendedOwner, created] = [intendedOwnerOf(identity), missingPaths(resolve(directory))];
  try {
    return await work();
  } finally {
    if (intendedOwner !== undefined && intendedOwner.uid !== 0) {
      // A mistyped path may lead to a directory with other files.
      const written = pathsIn(directory, existsSync(identity) ? nodeNames : /^lock$/);
      for (const path of [...written, ...created]) transferOwnership(path, intendedOwner);
    }
  }
}

/** Everything below a directory that can be listed, parents first. */
function* pathsIn(directory: string, names = /^/): Generator<string, void> {
  try {
    for (const entry of readdirSync(directory, { withFileTypes: true })) {
      if (!names.test(entry.name)) continue;
      const path = join(directory, entry.name);
      yield path;
      if (entry.isDirectory()) yield* pathsIn(path);
    }
  } catch {
    // The caller has seen the directory itself.
  }
}

/** If an error comes from a file that this user is denied: its owner and the remedy. */
export function explainDeniedFile(directory: string, error: unknown): string | undefined {
  if (!isDenial(error)) return undefined;
  const [missing] = missingPaths(directory).slice(-1);
  const paths =
    missing === undefined ? [directory, ...pathsIn(directory, nodeNames)] : [dirname(missing)];
  const denied = paths.find(isDenied);
  const advice = denied === undefined ? "" : ownerAdvice(denied, statSync, directory);
  return advice === "" ? undefined : `The data directory isn't writable.${advice}`;
}

/** LevelDB's errors have no code for this. */
function isDenial(error: unknown): boolean {
  if (!isError(error) || error.message.startsWith("listen ")) return false;
  return /permission denied/i.test(error.message) || isDenial(error.cause);
}

function isDenied(path: string): boolean {
  try {
    const { R_OK, W_OK, X_OK } = constants;
    accessSync(path, R_OK | W_OK | (statSync(path).isDirectory() ? X_OK : 0));
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EACCES";
  }
}
