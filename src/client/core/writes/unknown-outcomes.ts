/**
 * Remembers a client's named appends (see `DeliveryOptions.named`) that failed with an unknown
 * outcome. If the program repeats one, the repeat reuses the first call's `since`. So a cluster
 * that may have forgotten the first call refuses the repeat, instead of appending it twice.
 */

/** Beyond this many names, the oldest tenth is forgotten. */
const namesMax = 250_000;

export class UnknownOutcomes {
  readonly #since = new Map<string, number>();

  /** The lowest `since` of these names; undefined if none has an unknown outcome. */
  sinceOf(names: readonly string[]): number | undefined {
    if (this.#since.size === 0) return undefined;
    const since = Math.min(...names.map((name) => this.#since.get(name) ?? Infinity));
    return since < Infinity ? since : undefined;
  }

  remember(names: readonly string[], since: number): void {
    for (const name of names)
      this.#since.set(name, Math.min(since, this.#since.get(name) ?? since));
    if (this.#since.size > namesMax) this.forget([...this.#since.keys()].slice(0, namesMax / 10));
  }

  forget(names: readonly string[]): void {
    for (const name of names) this.#since.delete(name);
  }
}
