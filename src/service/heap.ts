/**
 * A binary min-heap with lazy deletion. Outdated items aren't removed immediately. They are dropped
 * when they reach the top, or when the heap has doubled in size.
 */
export class Heap<Item> {
  #items: Item[] = [];
  /** The size at which outdated items are dropped. */
  #pruneAt = 64;
  readonly #rank: (item: Item) => number;
  readonly #isCurrent: (item: Item) => boolean;

  /** @param rank The lowest comes first. It must never change for an item. */
  constructor(rank: (item: Item) => number, isCurrent: (item: Item) => boolean) {
    this.#rank = rank;
    this.#isCurrent = isCurrent;
  }

  push(item: Item): void {
    // Rebuilding a very large heap takes too long, unless most of its items are outdated.
    if (this.#items.length >= this.#pruneAt && this.#seemsOutdated()) {
      const current = this.#items.filter(this.#isCurrent);
      this.#items = [];
      for (const kept of current) this.#add(kept);
    }
    if (this.#items.length >= this.#pruneAt) this.#pruneAt = 2 * this.#items.length;
    this.#add(item);
  }

  /** Estimates from a sample whether most items are outdated. */
  #seemsOutdated(): boolean {
    const step = Math.floor(this.#items.length / 32);
    const sample = Array.from({ length: 32 }, (_, at) => this.#items[at * step] as Item);
    return sample.filter(this.#isCurrent).length < 16;
  }

  #add(item: Item): void {
    const items = this.#items;
    const rank = this.#rank(item);
    let at = items.length;
    for (; at > 0 && this.#rank(items[(at - 1) >> 1] as Item) > rank; at = (at - 1) >> 1) {
      items[at] = items[(at - 1) >> 1] as Item;
    }
    items[at] = item;
  }

  /**
   * The first item that is current.
   *
   * @param dropMax After it has dropped this many outdated items, it returns the next, which may be
   *   outdated too.
   */
  peek(dropMax = Infinity): Item | undefined {
    for (let left = dropMax; left > 0 && this.#items.length > 0; left -= 1) {
      if (this.#isCurrent(this.#items[0] as Item)) break;
      this.pop();
    }
    return this.#items[0];
  }

  /** Removes the item that `peek` has returned. */
  pop(): void {
    const items = this.#items;
    const last = items.pop();
    if (last === undefined || items.length === 0) return;
    const rankAt = (at: number): number =>
      at < items.length ? this.#rank(items[at] as Item) : Infinity;
    const rank = this.#rank(last);
    let at = 0;
    for (;;) {
      const child = rankAt(2 * at + 2) < rankAt(2 * at + 1) ? 2 * at + 2 : 2 * at + 1;
      if (rankAt(child) >= rank) break;
      items[at] = items[child] as Item;
      at = child;
    }
    items[at] = last;
  }
}
