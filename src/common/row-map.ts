/**
 * A map of rows that caches its array of rows until the next change. A checkpoint skips a table
 * whose list is the same array as last time.
 */
export class RowMap<Key, Row> extends Map<Key, Row> {
  #list: readonly Row[] | undefined;

  /** The rows, in the order of the map. The array never changes. */
  list(): readonly Row[] {
    return (this.#list ??= [...this.values()]);
  }

  override set(key: Key, row: Row): this {
    this.#list = undefined;
    return super.set(key, row);
  }

  override delete(key: Key): boolean {
    this.#list = undefined;
    return super.delete(key);
  }

  override clear(): void {
    this.#list = undefined;
    super.clear();
  }
}
