/**
 * Reads the lists that a program passes to a call, which may be any iterable. An iterator can be
 * read only once, so a call must keep the result for all its tries.
 */
import { invalid } from "../support/errors.ts";

/** No request can carry more records. */
const itemsMax = 4_000_000;

/**
 * Returns the items as an array. A string is iterable too, but is refused, because it's one value.
 *
 * @param subject Names the list in the error.
 * @param countMax Ends an iterator that never does.
 * @throws ProglogError `invalid-request`; what the iterator throws.
 */
export function arrayOf<Item>(
  given: Iterable<Item>,
  subject: string,
  countMax = itemsMax,
): readonly Item[] {
  if (typeof given !== "object" || !(Symbol.iterator in (Object(given) as object)))
    throw invalid(`${subject} must be an array, a set or another iterable that isn't async.`);
  const items = Array.isArray(given)
    ? (given as Item[])
    : Iterator.from(given)
        .take(countMax + 1)
        .toArray();
  if (items.length <= countMax) return items;
  throw invalid(`${subject} can have at most ${countMax} items.`);
}
