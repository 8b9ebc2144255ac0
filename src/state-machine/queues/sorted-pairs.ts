/**
 * A sorted list of pairs of numbers, for what a node knows about each of millions of jobs.
 *
 * A pair takes about 20 bytes, because an array stores plain numbers without an object for each.
 * An entry of a `Map` takes up to 70, and a large `Map` stalls the event loop whenever it doubles.
 */

type Pair = readonly [first: number, second: number];

/** A chunk with this many numbers is split in two. */
const chunkLengthMax = 512;

/** Pairs in the order of their first numbers, and then of their second. A pair may be repeated. */
export class SortedPairs {
  /** The pairs in order, split into flat arrays of numbers. No chunk is empty. */
  #chunks: number[][] = [];

  get lowest(): Pair | undefined {
    const chunk = this.#chunks[0];
    return chunk && [chunk[0] ?? 0, chunk[1] ?? 0];
  }

  get highestFirst(): number | undefined {
    return this.#chunks.at(-1)?.at(-2);
  }

  /** The lowest first number that is at least `from`. */
  firstFrom(from: number): number | undefined {
    const chunk = this.#chunks[this.#chunkOf(from, -Infinity)];
    return chunk?.[placeIn(chunk, from, -Infinity)];
  }

  /** The lowest number that is paired with `first`, and is at least `from`. */
  get(first: number, from = -Infinity): number | undefined {
    const chunk = this.#chunks[this.#chunkOf(first, from)];
    if (chunk === undefined) return undefined;
    const at = placeIn(chunk, first, from);
    return chunk[at] === first ? chunk[at + 1] : undefined;
  }

  add(first: number, second: number): void {
    const nth = this.#chunkOf(first, second);
    const chunk = (this.#chunks[nth] ??= []);
    chunk.splice(placeIn(chunk, first, second), 0, first, second);
    if (chunk.length < chunkLengthMax) return;
    const half = chunkLengthMax / 2;
    this.#chunks.splice(nth, 1, chunk.slice(0, half), chunk.slice(half));
  }

  /** Removes the pair once, if it's there. */
  delete(first: number, second: number): void {
    const nth = this.#chunkOf(first, second);
    const chunk = this.#chunks[nth] ?? [];
    const at = placeIn(chunk, first, second);
    if (chunk[at] !== first || chunk[at + 1] !== second) return;
    chunk.splice(at, 2);
    if (chunk.length === 0) this.#chunks.splice(nth, 1);
    // Copy the chunk to free memory, because an array keeps its capacity when it shrinks.
    else if (chunk.length % 32 === 0) this.#chunks[nth] = chunk.slice();
  }

  /** Removes the pair that `get` finds. @returns Its second number. */
  take(first: number): number | undefined {
    const second = this.get(first);
    if (second !== undefined) this.delete(first, second);
    return second;
  }

  /** The number of pairs with this first number. */
  count(first: number): number {
    let count = 0;
    for (let nth = this.#chunkOf(first, -Infinity); ; nth += 1) {
      const chunk = this.#chunks[nth] ?? [];
      const isWhole = chunk[0] === first && chunk.at(-2) === first;
      if (isWhole) count += chunk.length / 2;
      else count += (placeIn(chunk, first, Infinity) - placeIn(chunk, first, -Infinity)) / 2;
      if (chunk.at(-2) !== first) return count;
    }
  }

  /** Visits each distinct first number, with the number of its pairs. */
  eachFirst(visit: (first: number, count: number) => void): void {
    let first = NaN;
    let count = 0;
    for (const chunk of this.#chunks) {
      for (let at = 0; at < chunk.length; at += 2, count += 1) {
        if (chunk[at] === first) continue;
        if (count > 0) visit(first, count);
        first = chunk[at] ?? 0;
        count = 0;
      }
    }
    if (count > 0) visit(first, count);
  }

  /**
   * Removes the pairs whose second number is at least `from`.
   *
   * @param from A function gives that bound for each first number.
   * @param visit Gets the pairs that are removed, in order.
   */
  cut(
    from: number | ((first: number) => number),
    visit?: (first: number, second: number) => void,
  ): void {
    const kept: number[][] = [];
    let last = NaN;
    let bound = typeof from === "number" ? from : NaN;
    for (const chunk of this.#chunks) {
      let to = 0;
      for (let at = 0; at < chunk.length; at += 2) {
        const first = chunk[at] ?? 0;
        const second = chunk[at + 1] ?? 0;
        if (typeof from !== "number" && first !== last) bound = from((last = first));
        if (second >= bound) {
          visit?.(first, second);
          continue;
        }
        chunk[to] = first;
        chunk[to + 1] = second;
        to += 2;
      }
      if (to > 0) kept.push(to === chunk.length ? chunk : chunk.slice(0, to));
    }
    this.#chunks = kept;
  }

  get size(): number {
    return this.#chunks.reduce((size, { length }) => size + length / 2, 0);
  }

  /** Removes the pairs whose first number is at least `from`. */
  truncate(from: number): void {
    const [chunk = []] = this.#chunks.splice(this.#chunkOf(from, -Infinity));
    const at = placeIn(chunk, from, -Infinity);
    if (at > 0) this.#chunks.push(chunk.slice(0, at));
  }

  /** Returns the first number of each of the lowest pairs, in ascending order. */
  firsts({ from = -Infinity, below = Infinity, countMax = Infinity }): number[] {
    const found: number[] = [];
    for (let nth = this.#chunkOf(from, -Infinity); nth < this.#chunks.length; nth += 1) {
      const chunk = this.#chunks[nth] ?? [];
      for (let at = placeIn(chunk, from, -Infinity); at < chunk.length; at += 2) {
        const first = chunk[at] ?? 0;
        if (first >= below || found.length >= countMax) return found;
        found.push(first);
      }
    }
    return found;
  }

  /** Finds the chunk where a pair belongs: the first that ends at or after it, or else the last. */
  #chunkOf(first: number, second: number): number {
    let low = 0;
    for (let high = this.#chunks.length - 1; low < high;) {
      const middle = (low + high) >> 1;
      const chunk = this.#chunks[middle] ?? [];
      if (isBefore(chunk, chunk.length - 2, first, second)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function isBefore(chunk: readonly number[], at: number, first: number, second: number): boolean {
  const own = chunk[at] ?? 0;
  return own < first || (own === first && (chunk[at + 1] ?? 0) < second);
}

/** Returns the index of a pair in a chunk, or its insertion point. */
function placeIn(chunk: readonly number[], first: number, second: number): number {
  let low = 0;
  for (let high = chunk.length / 2; low < high;) {
    const middle = (low + high) >> 1;
    if (isBefore(chunk, 2 * middle, first, second)) low = middle + 1;
    else high = middle;
  }
  return 2 * low;
}
