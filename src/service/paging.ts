/**
 * Keyset pagination for lists. A page starts after a name, so adding or deleting an item between
 * two requests doesn't shift the others.
 */
import type { Listing } from "../common/api/operations.ts";

/** A page of topics or groups ends once it has this many of their partitions or topics. */
const weightMax = 5000;

/**
 * Cuts a page out of a list of names. A page's `next` is the name of its last item, or null on the
 * last page.
 *
 * @param describe Returns undefined to leave a name out.
 */
export function pageByName<Item extends { readonly name: string }>(
  names: readonly string[],
  { after = "", limit = 1000 }: Listing,
  describe: (name: string) => { readonly item: Item; readonly weight: number } | undefined,
): { readonly page: Item[]; readonly next: string | null } {
  const page: Item[] = [];
  let weight = 0;
  for (const name of names.filter((one) => one > after).sort()) {
    const found = describe(name);
    if (found === undefined) continue;
    if (page.length >= limit || weight >= weightMax) {
      return { page, next: page.at(-1)?.name ?? null };
    }
    page.push(found.item);
    weight += found.weight;
  }
  return { page, next: null };
}

/**
 * Cuts a page out of a list of queues or cursors, which is sorted by log and name.
 * A page's `next` is `log/name` of its last item, or null on the last page.
 */
export function pageAfter<Item extends { readonly log: string; readonly name: string }>(
  items: readonly Item[],
  after: string,
  limit: number,
): { readonly page: Item[]; readonly next: string | null } {
  // A space sorts before every character of a name.
  const all = items
    .map((item) => ({ item, place: `${item.log} ${item.name}` }))
    .filter(({ place }) => place > after.replace("/", " "))
    .sort((one, other) => (one.place < other.place ? -1 : 1));
  const last = all.length > limit ? all[limit - 1] : undefined;
  const page = all.slice(0, limit).map(({ item }) => item);
  return { page, next: last?.place.replace(" ", "/") ?? null };
}
