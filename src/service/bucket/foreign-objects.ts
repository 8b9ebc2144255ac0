/**
 * Reports the objects that this cluster didn't write, or can't prove that it wrote. The leader logs
 * their names, because only an operator may delete them.
 */
import { basePartOf, journalRangeOf } from "../../storage/bucket/objects.ts";
import type { BucketScan } from "./scan.ts";
import type { TermParts } from "./term.ts";

const loggedMax = 1000;
const examplesMax = 3;

export class ForeignObjects {
  /** This term's last scan: the applied index at its start, and the monotonic time of its end. */
  listed = { index: 0, atMs: -Infinity };
  /**
   * The highest index in foreign journal objects and bases. Only a later base is safe from them.
   */
  foreignIndex = 0;
  readonly #parts: TermParts;
  #logged = new Set<string>();

  constructor(parts: TermParts) {
    this.#parts = parts;
  }

  /** @param ahead The object that shows a fork, if there is one. */
  async note({ index, foreign: found, leftovers }: BucketScan, ahead?: string): Promise<void> {
    const { notes, clock, logger } = this.#parts;
    const foreign = ahead === undefined ? found : [...new Set([ahead, ...found])];
    const unknown = leftovers.flatMap(({ name, isOwn, duplicates }) =>
      isOwn || duplicates.length > 0 ? [] : name,
    );
    const others = foreign.length > 0 ? foreign : unknown;
    const named = others.slice(0, loggedMax);
    for (const object of named) {
      if (!this.#logged.has(object)) logger.warn({ object }, "bucket-object-foreign");
    }
    this.#logged = new Set(named);
    const strangers = {
      count: others.length,
      names: others.slice(0, examplesMax),
      isForeign: foreign.length > 0,
      ...(ahead !== undefined && { isAhead: true as const }),
    };
    await notes.update(() => ({ strangers: others.length > 0 ? strangers : null }));
    this.foreignIndex = foreign
      .map((name) => journalRangeOf(name)?.last ?? basePartOf(name)?.index ?? 0)
      .reduce((most, last) => Math.max(most, last), 0);
    this.listed = { index, atMs: clock.now() };
  }
}
