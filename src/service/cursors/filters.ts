/**
 * Decides what an entry says about a cursor's filter (common/api/cursors/filters.ts).
 * Invariant: no entry has a filter before format 13, because older members would ignore it.
 */
import {
  filterPattern,
  hasOtherFilter,
  otherFilterError,
} from "../../common/api/cursors/filters.ts";
import { ProglogError } from "../../common/errors.ts";
import { formatVersionNext } from "../../common/formats.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";

/** True if the cluster's cursors remember their filters. */
export function keepsFilters({ state }: Replica): boolean {
  return state.format >= formatVersionNext;
}

/** @throws ProglogError `invalid-request` if the filter is invalid, or the cursor has another. */
export function checkFilter(row: CursorRow | undefined, filter: string | undefined): void {
  if (filter === undefined || filter === row?.filter) return;
  if (!filterPattern.test(filter)) {
    const detail = 'A filter must have 1 to 64 letters, digits or characters of "_+:.-".';
    throw new ProglogError("invalid-request", detail);
  }
  if (row !== undefined && hasOtherFilter(row, filter)) throw otherFilterError(row);
}

/** The field `filter` of an entry. Most commits need none, because the cursor has it already. */
export function filterToStore(
  replica: Replica,
  row: CursorRow | undefined,
  filter: string | null | undefined,
): string | null | undefined {
  return filter !== row?.filter && keepsFilters(replica) ? filter : undefined;
}
