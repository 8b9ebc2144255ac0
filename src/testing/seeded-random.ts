/**
 * Random numbers from a seed. The same seed gives the same numbers in every process.
 *
 * The generator is sfc32 (Chris Doty-Humphrey, PractRand). A hash (splitmix32) seeds it, so that
 * neighbouring seeds give unrelated numbers. Don't use it for secrets.
 */
import { randomInteger } from "../common/random.ts";
import type { Random } from "../common/random.ts";

export class SeededRandom implements Random {
  #a: number;
  #b: number;
  #c: number;
  #counter = 1;

  /** @param stream Streams with different names are independent, even if their seed is the same. */
  constructor(seed: number, stream = "") {
    let state = 0x811c9dc5;
    for (const character of `${String(seed)}/${stream}`) {
      state = Math.imul(state ^ character.charCodeAt(0), 0x01000193) >>> 0;
    }
    const mix = (): number => {
      state = (state + 0x9e3779b9) >>> 0;
      let mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
      mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
      return (mixed ^ (mixed >>> 15)) >>> 0;
    };
    this.#a = mix();
    this.#b = mix();
    this.#c = mix();
    for (let round = 0; round < 12; round += 1) this.#word();
  }

  #word(): number {
    const result = (((this.#a + this.#b) | 0) + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = ((this.#c << 21) | (this.#c >>> 11)) + result;
    this.#c |= 0;
    return result >>> 0;
  }

  next(): number {
    return this.#word() / 2 ** 32;
  }

  uuid(): string {
    const hex = (): string => Math.floor(this.next() * 16).toString(16);
    const variant = "89ab"[Math.floor(this.next() * 4)] ?? "8";
    return `xxxxxxxx-xxxx-4xxx-${variant}xxx-xxxxxxxxxxxx`.replace(/x/g, hex);
  }

  /** Returns true with this probability, from 0 to 1. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  /** Returns an integer from `min` to `max`, including both. */
  integer(min: number, max: number): number {
    return min + randomInteger(this, max - min + 1);
  }

  /** Returns a number from `min` to `max`, excluding `max`. */
  between(min: number, max: number): number {
    return min + this.next() * (max - min);
  }

  /** Returns an exponentially distributed number with this mean. */
  exponential(mean: number): number {
    return -mean * Math.log(1 - this.next());
  }

  /** Returns one of the items. @throws if the list is empty. */
  pick<T>(items: readonly T[]): T {
    const item = items[randomInteger(this, items.length)];
    if (item === undefined) throw new Error("can't pick from an empty list");
    return item;
  }

  /** Returns the items in a random order. */
  shuffled<T>(items: readonly T[]): T[] {
    const rest = [...items];
    const result: T[] = [];
    while (rest.length > 0) result.push(...rest.splice(randomInteger(this, rest.length), 1));
    return result;
  }
}
