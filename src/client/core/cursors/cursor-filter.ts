/**
 * Identifies a consumer's filter for its cursor, which moves past the records that are left out.
 * Invariant: the digest never changes, because clusters store it.
 */
import { noFilter } from "../../../common/api/cursors/filters.ts";
import { hashBytes } from "../../../common/api/cursors/shares.ts";
import type { KeyOptions, SearchOptions } from "../options/key-options.ts";

/** The filter's options with a digest of their values, so that no key is stored: `key:1a2b3c4d`. */
export function filterIdOf({ key, keyPrefix, contains }: KeyOptions & SearchOptions): string {
  // An empty prefix is a filter, because it leaves out the records without a key.
  const parts = Object.entries({
    key,
    keyPrefix,
    contains: contains === "" ? undefined : contains,
  });
  const given = parts.filter(([, value]) => value !== undefined);
  if (given.length === 0) return noFilter;
  const digest = hashBytes(new TextEncoder().encode(JSON.stringify(given))) >>> 0;
  return `${given.map(([name]) => name).join("+")}:${digest.toString(16).padStart(8, "0")}`;
}
