/**
 * The files of an index by key, which are called runs (key-run.ts). At a start, the runs that cover
 * consecutive offsets are opened. Runs are merged so that each is larger than the next few.
 */
import { cutOut, isHole } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { ReadKeyBytes } from "../bucket/segment-keys.ts";
import type { StoredRef } from "../commit-log/bucket/remote-segments.ts";
import type { SegmentRef } from "../commit-log/segment.ts";
import { DamageError } from "../damage.ts";
import { removeIfThere } from "../disk/disk.ts";
import { KeyRun, markOf } from "./key-run.ts";
import type { RunFiles } from "./key-run.ts";
import type { MarkedRange } from "./run-file.ts";

/** What an index by key reads of its log. */
export interface IndexedLog {
  readonly startOffset: number;
  readonly endOffset: number;
  /** As in `CommitLog`. */
  readonly generation: number;
  readonly segments: readonly SegmentRef[];
  read(offset: number, bytesMax: number): Promise<RecordBatch[]>;
  /** For a log that may have evicted segments. As in `CommitLog`. */
  readonly evicted?: {
    readonly at: (offset: number) => StoredRef | undefined;
    readonly readKeys: ReadKeyBytes;
  };
}

/** The least and the most runs that are merged into one. */
const mergeCountMin = 4;
const mergeCountMax = 64;
/** A merge makes its oldest run at least this many times larger, so rows are rewritten rarely. */
const growthMin = 3;
/** Smaller runs count as this large. */
const runBytesMin = 16 * 1024;
/** A merge needs disk space for a second copy, so it makes no run that is larger. */
const runBytesMax = 1024 * 1024 * 1024;

/**
 * Opens the runs that cover consecutive offsets of a log, and deletes all other files.
 *
 * A run isn't used if the log ends before the run does, or has different records at the run's
 * offsets. Both can happen: a log can lose its newest records in a crash, and a cluster without a
 * quorum can be given a new history.
 */
export async function openRuns(
  files: RunFiles,
  directory: string,
  log: IndexedLog,
): Promise<readonly KeyRun[]> {
  const { disk } = files;
  const found: KeyRun[] = [];
  for (const name of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    try {
      found.push(await KeyRun.open(files, path));
    } catch (error) {
      if (!(error instanceof DamageError)) throw error;
      await removeIfThere(disk, path);
    }
  }
  // If a crash interrupted a merge, the merged run sorts before the runs that it replaces.
  found.sort(
    (one, other) => one.from - other.from || other.to - one.to || other.generation - one.generation,
  );
  const chain: KeyRun[] = [];
  for (const run of found) {
    const follows = chain.length === 0 || chain.at(-1)?.to === run.from;
    if (run.to > log.startOffset && run.to <= log.endOffset && follows) chain.push(run);
  }
  while (chain.length > 0 && !(await isOf(log, chain.at(-1)))) chain.pop();
  const kept = (chain[0]?.from ?? 0) <= log.startOffset ? chain : [];
  for (const run of found) {
    if (kept.includes(run)) continue;
    await run.close();
    await removeIfThere(disk, run.path);
  }
  return kept;
}

async function isOf(log: IndexedLog, run: MarkedRange | undefined): Promise<boolean> {
  if (run === undefined) return false;
  // Only a log's newest records can change, and those aren't evicted.
  if (log.evicted?.at(run.to - 1) !== undefined) return true;
  const [batch] = await log.read(run.to - 1, 1);
  const last = batch === undefined ? undefined : cutOut(batch, run.to - 1, run.to);
  // A removed record was committed, and so were all before it.
  return last !== undefined && (isHole(last) || markOf(last) === run.mark);
}

/** One more than the highest number in the runs' names. */
export function nextSequence(runs: readonly Pick<KeyRun, "path">[]): number {
  const numbers = runs.map(({ path }) =>
    Number.parseInt(path.slice(path.lastIndexOf("/") + 1), 10),
  );
  return 1 + Math.max(0, ...numbers);
}

export function runName(sequence: number, generation = 0): string {
  return `${String(sequence).padStart(10, "0")}${generation === 0 ? "" : `.g${generation}`}.keys`;
}

/** The oldest adjacent runs that are worth merging, or none. */
export function mergeable<Run extends Pick<KeyRun, "bytes">>(runs: readonly Run[]): readonly Run[] {
  const sizes = runs.map(({ bytes }) => Math.max(bytes, runBytesMin));
  for (const [first, firstBytes] of sizes.entries()) {
    let [count, sum] = [0, 0];
    for (const bytes of sizes.slice(first, first + mergeCountMax)) {
      if (sum + bytes > runBytesMax) break;
      [count, sum] = [count + 1, sum + bytes];
    }
    const isWorthIt = count >= mergeCountMin && sum >= growthMin * firstBytes;
    if (isWorthIt) return runs.slice(first, first + count);
  }
  return [];
}
