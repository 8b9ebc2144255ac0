/**
 * Runs a recurring job over its items, so that failing items can't starve the others. A round ends
 * after a few failures, because the bucket is then probably down. Failed items go last next time.
 */
const failuresMax = 3;

export class RoundRobin<Item> {
  readonly #keyOf: (item: Item) => string | number;
  /** The items whose last try has failed. The latest failure is last. */
  readonly #failed = new Set<string | number>();

  constructor(keyOf: (item: Item) => string | number) {
    this.#keyOf = keyOf;
  }

  /** True if an item's last try has failed. */
  hasFailed(item: Item): boolean {
    return this.#failed.has(this.#keyOf(item));
  }

  /** @returns The first error, and whether the round has ended early. */
  async round(
    items: readonly Item[],
    work: (item: Item) => Promise<void>,
  ): Promise<{ readonly error: Error | undefined; readonly isCutShort: boolean }> {
    const queue = new Map(items.map((item) => [this.#keyOf(item), item]));
    for (const key of this.#failed) {
      const item = queue.get(key);
      queue.delete(key);
      if (item === undefined) this.#failed.delete(key);
      else queue.set(key, item);
    }
    const errors: Error[] = [];
    for (const [key, item] of queue) {
      if (errors.length === failuresMax) return { error: errors[0], isCutShort: true };
      this.#failed.delete(key);
      await work(item).catch((error: unknown) => {
        this.#failed.add(key);
        errors.push(error as Error);
      });
    }
    return { error: errors[0], isCutShort: false };
  }
}
