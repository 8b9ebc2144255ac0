/**
 * Finds the values that a checkpoint must write and delete, by comparing each of its lists with
 * that of the checkpoint before it.
 *
 * Unchanged rows usually keep their order, so both lists are walked in step, and only the rows
 * around a change need a key. Any other order gives the same result, but more slowly.
 */
import type { Steps } from "../../common/work-budget.ts";

/** The rows of one table, or all segments or logs. No two of them have the same key. */
export interface RowList<Row = object> {
  readonly rows: readonly Row[];
  key(row: Row): string;
  /** What is stored, if that isn't the row itself. */
  value?(row: Row): object;
}

/** The most unchanged rows that are passed in one step. */
const runMax = 64;
/** A changed row costs as much as this many unchanged ones. */
const changeCost = 6;

export class RowChanges {
  /** The values that are new or have changed, by key. */
  readonly written = new Map<string, object>();
  /** The stored values whose keys the new lists haven't had so far. */
  readonly deleted: Map<string, object>;

  /** @param unlisted Stored values that are in none of the earlier lists. */
  constructor(unlisted = new Map<string, object>()) {
    this.deleted = unlisted;
  }

  /** Yields the cost of each step, in unchanged rows. */
  *compare(before: readonly object[], list: RowList): Steps<void> {
    const { rows } = list;
    if (before === rows) return;
    for (let from = 0, to = 0; from < before.length || to < rows.length;) {
      const same = sameCount(before, from, rows, to);
      from += same;
      to += same;
      yield same > 0 ? Math.min(same, runMax) : changeCost;
      if (same > 0) continue;
      const [old, row] = [before[from], rows[to]];
      // A list that is behind the other one catches up alone.
      const isOldBehind = old !== undefined && this.written.has(list.key(old));
      const isNewBehind = !isOldBehind && row !== undefined && this.deleted.has(list.key(row));
      if (old !== undefined && !isNewBehind) {
        this.#add(this.deleted, list, old);
        from += 1;
      }
      if (row !== undefined && !isOldBehind) {
        this.#add(this.written, list, row);
        to += 1;
      }
    }
  }

  #add(side: Map<string, object>, list: RowList, row: object): void {
    const key = list.key(row);
    side.set(key, list.value?.(row) ?? row);
    const [old, value] = [this.deleted.get(key), this.written.get(key)];
    if (old === undefined || value === undefined) return;
    this.deleted.delete(key);
    if (isSame(old, value)) this.written.delete(key);
  }
}

/** The number of equal rows from these places on. Identical ones don't count toward `runMax`. */
function sameCount(
  before: readonly object[],
  from: number,
  rows: readonly object[],
  to: number,
): number {
  const countMax = Math.min(before.length - from, rows.length - to);
  let count = 0;
  for (let compared = 0; compared < runMax; compared += 1) {
    while (count < countMax && before[from + count] === rows[to + count]) count += 1;
    if (count === countMax || !isSame(before[from + count] ?? {}, rows[to + count] ?? {})) break;
    count += 1;
  }
  return count;
}

/** True if two values have the same fields. Fields that are objects never change in place. */
function isSame(one: object, other: object): boolean {
  return one === other || (isWithin(one, other) && isWithin(other, one));
}

function isWithin(one: object, other: object): boolean {
  for (const name in one) if (one[name as never] !== other[name as never]) return false;
  return true;
}
