/**
 * A map that doesn't keep its values alive, so that a client can find the logs and producers that
 * are still in use. On a runtime without `WeakRef`, it keeps them all.
 */

const sweepSizeMin = 64;

export class WeakValues<Key, Value extends object> {
  readonly #refs = new Map<Key, Pick<WeakRef<Value>, "deref">>();
  /** At this size, the keys of collected values are dropped. */
  #sweepSize = sweepSizeMin;

  get(key: Key): Value | undefined {
    return this.#refs.get(key)?.deref();
  }

  set(key: Key, value: Value): void {
    this.#refs.set(key, "WeakRef" in globalThis ? new WeakRef(value) : { deref: () => value });
    if (this.#refs.size < this.#sweepSize) return;
    for (const [old, ref] of this.#refs) if (ref.deref() === undefined) this.#refs.delete(old);
    this.#sweepSize = sweepSizeMin + 2 * this.#refs.size;
  }

  delete(key: Key): void {
    this.#refs.delete(key);
  }

  values(): Value[] {
    return [...this.#refs.values()].flatMap((ref) => ref.deref() ?? []);
  }
}
