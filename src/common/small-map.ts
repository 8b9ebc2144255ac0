/**
 * A map and a set for calls in flight, of which a connection often has only one (ADR-0083). V8
 * allocates a new table whenever a `Map` or a `Set` becomes empty, and for a long-lived one it does
 * so in the old generation. These keep their oldest member in a field instead.
 *
 * They keep the order of insertion. A loop may delete members, but may miss one that it adds.
 */

type Key = object | string | number | bigint;

export class SmallMap<K extends Key, V> {
  #key: K | undefined;
  #value: V | undefined;
  /** The members that came while there were others. */
  #later: Map<K, V> | undefined;

  get size(): number {
    return (this.#key === undefined ? 0 : 1) + (this.#later?.size ?? 0);
  }

  has(key: K): boolean {
    return key === this.#key || this.#later?.has(key) === true;
  }

  get(key: K): V | undefined {
    return key === this.#key ? this.#value : this.#later?.get(key);
  }

  set(key: K, value: V): this {
    if (key === this.#key || this.size === 0) {
      this.#key = key;
      this.#value = value;
    } else (this.#later ??= new Map<K, V>()).set(key, value);
    return this;
  }

  delete(key: K): boolean {
    if (key !== this.#key) return this.#later?.delete(key) === true;
    this.#key = this.#value = undefined;
    return true;
  }

  clear(): void {
    this.#key = this.#value = undefined;
    if (this.size > 0) this.#later?.clear();
  }

  keys(): IterableIterator<K> {
    // A generator is several times slower.
    return this.#key === undefined && this.#later ? this.#later.keys() : this.#allKeys();
  }

  *#allKeys(): Generator<K, void> {
    if (this.#key !== undefined) yield this.#key;
    if (this.#later !== undefined) yield* this.#later.keys();
  }

  *values(): Generator<V, void> {
    if (this.#key !== undefined) yield this.#value as V;
    if (this.#later !== undefined) yield* this.#later.values();
  }

  *[Symbol.iterator](): Generator<[K, V], void> {
    if (this.#key !== undefined) yield [this.#key, this.#value as V];
    if (this.#later !== undefined) yield* this.#later;
  }
}

export class SmallSet<K extends Key> {
  readonly #map = new SmallMap<K, undefined>();

  get size(): number {
    return this.#map.size;
  }

  has(key: K): boolean {
    return this.#map.has(key);
  }

  add(key: K): void {
    this.#map.set(key, undefined);
  }

  delete(key: K): boolean {
    return this.#map.delete(key);
  }

  clear(): void {
    this.#map.clear();
  }

  [Symbol.iterator](): IterableIterator<K> {
    return this.#map.keys();
  }
}
