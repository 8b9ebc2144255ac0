/**
 * The files of an index by key, which are called runs (key-run.ts). At a start, the runs that cover
 * consecutive offsets are opened. When there are enough runs of similar size, they are merged.
 */
import { cutOut } from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";
import { DamageError } from "../damage.js";
import { removeIfThere } from "../disk/disk.js";
import type { Disk } from "../disk/disk.js";
import { isBefore, KeyRun, markOf } from "./key-run.js";
import type { KeyRow, MarkedRange } from "./key-run.js";

/** What an index by key reads of its log. */
export interface IndexedLog {
  readonly startOffset: number;
  readonly endOffset: number;
  read(offset: number, bytesMax: number): Promise<RecordBatch[]>;
}

/** Number of runs of the same level that are merged into one. */
const mergeCount = 4;
/**
 * Maximum size of a run at level 0. The limit of each further level is `mergeCount` times higher.
 */
const smallRunBytes = 256 * 1024;
/** The level of the largest runs, which aren't merged any further. */
const levelMax = 5;

/**
 * Opens the runs that cover consecutive offsets of a log, and deletes all other files.
 *
 * A run isn't used if the log ends before the run does, or has different records at the run's
 * offsets. Both can happen: a log can lose its newest records in a crash, and a cluster without a
 * quorum can be given a new history.
 */
export async function openRuns(
  disk: Disk,
  directory: string,
  log: IndexedLog,
): Promise<readonly KeyRun[]> {
  const found: KeyRun[] = [];
  for (const name of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    try {
      found.push(await KeyRun.open(disk, path));
    } catch (error) {
      if (!(error instanceof DamageError)) throw error;
      await removeIfThere(disk, path);
    }
  }
  // If a crash interrupted a merge, the merged run sorts before the runs that it replaces.
  found.sort((one, other) => one.from - other.from || other.to - one.to);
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
  const [batch] = await log.read(run.to - 1, 1);
  const last = batch === undefined ? undefined : cutOut(batch, run.to - 1, run.to);
  return last !== undefined && markOf(last) === run.mark;
}

/** One more than the highest number in the runs' names. */
export function nextSequence(runs: readonly Pick<KeyRun, "path">[]): number {
  return (
    1 + Math.max(0, ...runs.map(({ path }) => Number.parseInt(path.slice(-runName(0).length), 10)))
  );
}

export function runName(sequence: number): string {
  return `${String(sequence).padStart(10, "0")}.keys`;
}

function levelOf({ bytes }: Pick<KeyRun, "bytes">): number {
  const level = Math.floor(Math.log(bytes / smallRunBytes) / Math.log(mergeCount)) + 1;
  return Math.min(levelMax, Math.max(0, level));
}

/**
 * The oldest adjacent runs of the same level, if there are enough of them to merge; otherwise none.
 */
export function mergeable<Run extends Pick<KeyRun, "bytes">>(runs: readonly Run[]): readonly Run[] {
  const levels = runs.map(levelOf);
  const start = levels.findIndex(
    (level, at) =>
      level < levelMax &&
      at + mergeCount <= levels.length &&
      levels.slice(at, at + mergeCount).every((other) => other === level),
  );
  return start < 0 ? [] : runs.slice(start, start + mergeCount);
}

/** One run while it's being merged. */
interface Source {
  readonly pages: AsyncGenerator<readonly KeyRow[], void, undefined>;
  rows: readonly KeyRow[];
  at: number;
}

const rowsAtOnce = 1024;

/** The rows of several runs, in order. */
export async function* mergedRows(
  runs: readonly KeyRun[],
): AsyncGenerator<readonly KeyRow[], void, undefined> {
  const sources: Source[] = [];
  const refill = async (source: Source): Promise<boolean> => {
    const { done, value } = await source.pages.next();
    [source.rows, source.at] = [value ?? [], 0];
    return done !== true;
  };
  try {
    for (const run of runs) {
      const source = { pages: run.rowsFrom({ key: "", offset: 0 }), rows: [], at: 0 };
      if (await refill(source)) sources.push(source);
    }
    let part: KeyRow[] = [];
    while (sources.length > 0) {
      const source = firstOf(sources);
      const row = source.rows[source.at];
      if (row !== undefined) part.push(row);
      source.at += 1;
      if (source.at >= source.rows.length && !(await refill(source))) {
        sources.splice(sources.indexOf(source), 1);
      }
      if (part.length < rowsAtOnce && sources.length > 0) continue;
      yield part;
      part = [];
    }
  } finally {
    for (const { pages } of sources) await pages.return();
  }
}

/** The source with the next row. */
function firstOf(sources: readonly Source[]): Source {
  return sources.reduce((first, source) => {
    const [row, other] = [source.rows[source.at], first.rows[first.at]];
    return row !== undefined && other !== undefined && isBefore(row, other) ? source : first;
  });
}
