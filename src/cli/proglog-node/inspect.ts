/**
 * `proglog-node inspect DIR`: verifies every checksum in the data directory of a stopped node. It
 * changes nothing. If something is damaged, the command prints the file and the position and exits
 * with 1. It also exits with 1 if an entry after the checkpoint can't be applied.
 */
import { join } from "node:path";

import { dryRunEntries } from "../../restore/dry-run.ts";
import { entriesAfter } from "../../restore/stored-entries.ts";
import { emptyCheckpoint } from "../../storage/checkpoint/checkpoint.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import { NodeDisk } from "../../storage/disk/node-disk.ts";
import type { StoredState } from "../../storage/inspect/inspect-report.ts";
import { inspectDirectory } from "../../storage/inspect/inspect.ts";
import { exitCodes } from "../process-context.ts";
import type { ProcessContext } from "../process-context.ts";
import { warnIfRunning } from "./lock-holder.ts";
import { badEntryLines } from "./recover-lines.ts";

/** Prints a summary of the directory, and the damage on standard error. */
export async function inspect(directory: string, context: ProcessContext): Promise<number> {
  const { print, complain } = context;
  warnIfRunning(directory, context);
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
  const hasBadEntry = await inspectEntries(directory, held, context);
  return faults.length === 0 && !hasBadEntry ? exitCodes.asAsked : exitCodes.couldNotRun;
}

/** @returns True if an entry can't be applied. */
async function inspectEntries(
  directory: string,
  { raft, checkpoint = emptyCheckpoint }: StoredState,
  { clock, print, complain }: ProcessContext,
): Promise<boolean> {
  if (raft === undefined || raft.locations.lastIndex <= checkpoint.appliedIndex) return false;
  const disk = new NodeDisk(directory, "read");
  const dryRun = await dryRunEntries(
    { disk, clock },
    checkpoint,
    entriesAfter(disk, raft, checkpoint),
  );
  switch (dryRun.kind) {
    case "applied":
      print("Raft log: all entries after the checkpoint can be applied");
      return false;
    case "unfinished":
      print(`Raft log: not all entries after the checkpoint were tried: ${dryRun.why}`);
      return false;
    case "bad-entry":
      for (const line of badEntryLines(dryRun.entry)) complain(line);
      return true;
  }
}
