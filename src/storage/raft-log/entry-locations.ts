/**
 * Where each entry of the Raft log is stored: the file, the position and the size, by index.
 *
 * These locations are rebuilt from the files at startup. With small appends, there can be a million
 * of them. So they are kept in typed arrays, outside the V8 heap, which may grow to four times the
 * size of its live data.
 *
 * Invariant: there is a location for every index from `firstIndex` to `lastIndex`.
 */
import { assert, present } from "../../common/assert.ts";

export interface EntryLocation {
  /** Sequence of the file. */
  readonly sequence: number;
  readonly position: number;
  readonly bytes: number;
  readonly term: number;
}

const locationsPerPage = 1024;
const fieldCount = 4;

const pageOf = (index: number): number => Math.floor(index / locationsPerPage);
const startOf = (index: number): number => fieldCount * (index % locationsPerPage);

export class EntryLocations {
  /** The pages of locations, keyed by `pageOf(index)`. */
  readonly #pages = new Map<number, Float64Array>();
  #firstIndex = 1;
  #lastIndex = 0;

  get firstIndex(): number {
    return this.#firstIndex;
  }

  /** firstIndex - 1 if there are no entries. */
  get lastIndex(): number {
    return this.#lastIndex;
  }

  get isEmpty(): boolean {
    return this.#lastIndex < this.#firstIndex;
  }

  at(index: number): EntryLocation | undefined {
    if (index < this.#firstIndex || index > this.#lastIndex) return undefined;
    const page = present(this.#pages.get(pageOf(index)), "places are dense");
    const at = startOf(index);
    return {
      sequence: page[at] as number,
      position: page[at + 1] as number,
      bytes: page[at + 2] as number,
      term: page[at + 3] as number,
    };
  }

  /**
   * Sets the location of an entry. Drops the earlier entry with this index, if there is one, and
   * all entries after it.
   */
  set(index: number, location: EntryLocation): void {
    if (this.isEmpty) {
      this.#firstIndex = index;
      this.#lastIndex = index - 1;
    }
    assert(index >= this.#firstIndex && index <= this.lastIndex + 1, "entries follow each other");
    this.truncateSuffix(index);
    const page = this.#pages.get(pageOf(index)) ?? new Float64Array(fieldCount * locationsPerPage);
    page.set([location.sequence, location.position, location.bytes, location.term], startOf(index));
    this.#pages.set(pageOf(index), page);
    this.#lastIndex = index;
  }

  truncateSuffix(from: number): void {
    if (from > this.#lastIndex) return;
    this.#lastIndex = Math.max(from, this.#firstIndex) - 1;
    this.#dropUnused();
  }

  truncatePrefix(upTo: number): void {
    if (upTo < this.#firstIndex) return;
    this.#firstIndex = Math.min(upTo, this.#lastIndex) + 1;
    this.#dropUnused();
  }

  #dropUnused(): void {
    for (const page of this.#pages.keys()) {
      const isOutside = page < pageOf(this.#firstIndex) || page > pageOf(this.#lastIndex);
      if (isOutside || this.isEmpty) this.#pages.delete(page);
    }
  }

  /** The runs of entries with the same term, oldest first. */
  termRuns(): { readonly index: number; readonly term: number }[] {
    const runs: { index: number; term: number }[] = [];
    for (let index = this.#firstIndex; index <= this.lastIndex; index += 1) {
      const { term } = present(this.at(index), "places are dense");
      if (runs.at(-1)?.term !== term) runs.push({ index, term });
    }
    return runs;
  }
}
