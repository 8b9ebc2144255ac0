/**
 * `proglog-node inspect DIR`: verifies every checksum in the data directory of a stopped node. It
 * changes nothing. If something is damaged, the command prints the file and the position and exits
 * with 1.
 */
import { join } from "node:path";

import { DiskError } from "../../storage/disk/disk.js";
import { inspectDirectory } from "../../storage/inspect/inspect.js";
import { exitCodes } from "../surroundings.js";
import type { Surroundings } from "../surroundings.js";
import { warnIfRunning } from "./lock-holder.js";

/** Prints a summary of the directory, and the damage on standard error. */
export async function inspect(directory: string, surroundings: Surroundings): Promise<number> {
  const { print, complain } = surroundings;
  warnIfRunning(directory, surroundings);
  const { lines, faults, held } = await inspectDirectory(directory).catch((error: unknown) => {
    if (!(error instanceof DiskError) || error.fault !== "denied") throw error;
    const path = join(directory, error.path);
    throw new Error(`Can't read ${path}. Check its owner and permissions.`, { cause: error });
  });
  for (const line of lines) print(line);
  for (const { file, position, what } of faults) {
    complain(`${file} at ${String(position)}: ${what}`);
  }
  // A wrong path or an unmounted disk must not look like intact data.
  if (faults.length === 0 && held.identity === undefined) {
    complain(`${directory} isn't the data directory of a node. Check the path.`);
    return exitCodes.couldNotRun;
  }
  return faults.length === 0 ? exitCodes.asAsked : exitCodes.couldNotRun;
}
