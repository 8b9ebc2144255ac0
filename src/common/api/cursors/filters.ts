/**
 * A cursor moves past the records that its consumer's filter leaves out. So it remembers that
 * filter, and refuses a consumer with another one, until somebody sets the cursor.
 */
import { ProglogError } from "../../errors.ts";

/** The filter of a consumer that reads every record. */
export const noFilter = "none";

/** What a request may name as its filter. */
export const filterPattern = /^[\w+:.-]{1,64}$/;

/** True if the cursor remembers another filter than the one that a caller names. */
export function hasOtherFilter(
  cursor: { readonly filter?: string | null | undefined },
  filter: string | undefined,
): boolean {
  return filter !== undefined && (cursor.filter ?? filter) !== filter;
}

/** The refusal of a consumer whose filter isn't that of its cursor. */
export function otherFilterError(cursor: {
  readonly name: string;
  readonly offset: number;
  readonly filter?: string | null | undefined;
}): ProglogError {
  const { name, offset, filter = null } = cursor;
  const what = filter === noFilter ? "without a filter" : `with another filter (${filter})`;
  const detail =
    `The cursor ${JSON.stringify(name)} is used by consumers ${what}. Two filters on one cursor ` +
    "would skip each other's records. Give each filter its own cursor. To change the filter, " +
    "reset or delete the cursor first.";
  return new ProglogError("invalid-request", detail, { fields: { filter, offset } });
}
