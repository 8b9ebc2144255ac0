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
