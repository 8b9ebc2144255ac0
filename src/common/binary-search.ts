/**
 * Binary search in a sorted list, by any condition. Tables use it to find a row, or the start of a
 * page, without walking the rows before it.
 */

/** The number of leading items for which `isBefore` is true. It must be false for all others. */
export function countBefore<Item>(
  items: readonly Item[],
  isBefore: (item: Item) => boolean,
): number {
  let low = 0;
  for (let high = items.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
