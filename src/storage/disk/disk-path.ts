/**
 * Checks of the paths that the disk port accepts. The real disk and the simulated one share them.
 *
 * Only our own code makes these paths, so a wrong path is a bug, not bad input. The checks stop
 * such a bug from reaching a file outside the data directory.
 */
import { assert } from "../../common/assert.ts";

const namePattern = /^[A-Za-z0-9._-]{1,255}$/;

/** Asserts that a file's path consists of names joined by `/`, without `.` or `..`. */
export function assertFilePath(path: string): void {
  for (const name of path.split("/")) {
    assert(
      namePattern.test(name) && name !== "." && name !== "..",
      "a path on the disk is relative and made of plain names",
    );
  }
}

/** Asserts that a name, whatever its characters are, stays within its directory. */
export function assertFileName(name: string): void {
  assert(!/^\.{0,2}$|\//.test(name), "a file's name isn't a path");
}

/** Asserts the path of a directory: like a file's path, or `""` for the root. */
export function assertDirectoryPath(path: string): void {
  if (path !== "") assertFilePath(path);
}

/** The parent directory. `""` is the root. */
export function parentOf(path: string): string {
  const slash = path.lastIndexOf("/");
  return slash < 0 ? "" : path.slice(0, slash);
}
