/**
 * Walks the keys of an index in order, across its runs and the keys in memory.
 *
 * A walk keeps no state between two calls, so runs may be written and merged in between.
 */
import type { Lane } from "../../common/work-budget.ts";
import { rangeOf } from "./key-rows.ts";
import type { KeyRow, KeyWalk } from "./key-rows.ts";
import type { KeyRun } from "./key-run.ts";
import type { KeyWidth } from "./key-width.ts";
import type { RecentKeys } from "./recent-keys.ts";

/** The parts of an index at one moment. */
export interface WalkedParts {
  readonly runs: readonly KeyRun[];
  readonly inMemory: readonly RecentKeys[];
  readonly width: KeyWidth;
  readonly lane: Pick<Lane, "take">;
}

/** The newest offset of each key that has been found. */
type Newest = Map<string, number>;

/** The cost of reading a page, and of decoding or sorting a row, in the units of `WorkBudget`. */
const pageWork = 10;
const rowWork = 1 / 8;

/**
 * For each run: starts that many of its keys share, although none of those keys is hashed. Without
 * this, every page of a listing would read all those keys again.
 */
const unhashedStarts = new WeakMap<KeyRun, Set<string>>();
const remembered = { rowsMin: 256, startsMax: 256 };

/** See `KeyIndex.firstKeys`. */
export async function firstKeys(
  { runs, inMemory, lane }: WalkedParts,
  whole: KeyWalk,
  count: number,
): Promise<KeyRow[]> {
  let [walk, first] = [whole, [] as KeyRow[]];
  const merge = (rows: readonly KeyRow[]): void => {
    first = merged(first, rows, walk.reverse).slice(0, count);
    const last = first[count - 1]?.key;
    // The other parts needn't be read beyond the last key that can be in the result.
    if (last !== undefined)
      walk = { ...walk, ...(walk.reverse ? { low: last } : { high: `${last}\0` }) };
  };
  for (const run of runs.filter(({ from }) => from < whole.to)) {
    let own: KeyRow[] = [];
    for await (const rows of run.walk(walk)) {
      await lane.take(pageWork + rows.length * rowWork);
      own = merged(own, rows, walk.reverse);
      // Only a further key shows that no newer row of the last one follows.
      if (own.length > count) break;
    }
    merge(own);
  }
  for (const keys of inMemory) {
    await lane.take((count + keys.unsortedCount) * rowWork);
    merge(keys.walk(walk, count));
  }
  return first;
}

/** Merges two lists that are in the order of a walk. Of two rows of a key, the newer one stays. */
function merged(one: readonly KeyRow[], other: readonly KeyRow[], reverse: boolean): KeyRow[] {
  const all: KeyRow[] = [];
  let at = 0;
  for (const row of other) {
    let newest = row;
    for (let own = one[at]; own !== undefined; own = one[at]) {
      if (reverse ? own.key < row.key : own.key > row.key) break;
      if (own.key !== row.key) all.push(own);
      else if (own.offset > row.offset) newest = own;
      at += 1;
    }
    all.push(newest);
  }
  return all.concat(one.slice(at));
}

/** See `KeyIndex.hashedKeys`. */
export async function hashedKeys(
  { runs, inMemory, width, lane }: WalkedParts,
  { start, from, to }: { readonly start: string; readonly from: number; readonly to: number },
  count: number,
): Promise<KeyRow[]> {
  const walk = { ...rangeOf(start), reverse: false, to };
  const newest: Newest = new Map();
  // The parts are read oldest first, so a later row of a key is a newer one.
  const note = (rows: readonly KeyRow[]): void => {
    for (const { key, offset } of rows) if (offset >= from) newest.set(key, offset);
  };
  for (const run of runs) {
    const known = unhashedStarts.get(run) ?? new Set();
    if (run.from >= to || known.has(start)) continue;
    let [rowCount, hashedCount] = [0, 0];
    for await (const rows of run.walk(walk)) {
      await lane.take(pageWork + rows.length * rowWork);
      const hashed = rows.filter(({ key }) => width.isHashed(key));
      [rowCount, hashedCount] = [rowCount + rows.length, hashedCount + hashed.length];
      note(hashed);
      if (newest.size > count) return rowsOf(newest);
    }
    if (hashedCount > 0 || rowCount < remembered.rowsMin || run.to > to) continue;
    if (known.size >= remembered.startsMax) known.clear();
    unhashedStarts.set(run, known.add(start));
  }
  for (const keys of inMemory) {
    await lane.take(pageWork + keys.unsortedCount * rowWork);
    note(keys.walk(walk, Infinity, (key) => width.isHashed(key)));
  }
  return rowsOf(newest);
}

function rowsOf(newest: Newest): KeyRow[] {
  return Array.from(newest, ([key, offset]) => ({ key, offset }));
}
