/**
 * Uploads markers: tiny objects that show a copy of this cluster that the original is running. The
 * original may upload nothing else, if it keeps no backup or is forked (ADR-0060). A sweep that
 * finds a foreign marker deletes nothing.
 *
 * Invariant: a marker's writer is committed, so every later leader of this history knows it.
 * Tested in `test/unit/service/bucket/copies.test.ts`: "a cluster knows its own markers, and keeps
 * the newest".
 */
import { entryOfMarker, markerName, withChecksum } from "../../storage/bucket/objects.ts";
import type { Marker } from "../../storage/bucket/objects.ts";
import { stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";

export class Markers {
  readonly #parts: TermParts;
  /** The last marker of this term. */
  #last: (Marker & { readonly index: number; readonly atMs: number }) | undefined;

  constructor(parts: TermParts) {
    this.#parts = parts;
  }

  /**
   * Uploads a marker if one is due.
   *
   * @param hasJournal True if the journal's objects show the newest entries.
   * @throws BucketError
   */
  async step(hasJournal: boolean): Promise<void> {
    const { replica, access, notes, clock, limits, term, signal } = this.#parts;
    const { sources = [] } = stateOf(this.#parts);
    const [last, index, atMs] = [this.#last, replica.appliedIndex, clock.now()];
    const isDue =
      last?.sources.length !== sources.length ||
      (!hasJournal && index > last.index && atMs - last.atMs >= limits.markerMs);
    if (isDue) {
      const name = notes.marked(markerName({ index, term }), index);
      const contents = Buffer.from(JSON.stringify({ sources } satisfies Marker));
      await access.put(name, withChecksum(name, [contents]), signal);
      this.#last = { index, atMs, sources };
    }
    access.forget("markers");
  }
}

/** A marker of an unknown writer counts as foreign, because age proves nothing. */
export function isOwnMarker({ replica, notes }: TermParts, name: string): boolean {
  const { index = 0, term } = entryOfMarker(name) ?? {};
  const isKnown = notes.originOf(name) === "own" || notes.isOfFormerWriter(name);
  return isKnown && (replica.termAt(index) ?? term) === term;
}
