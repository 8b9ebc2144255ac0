/**
 * The reads of a run that shares another transaction's commit (commit-group.ts). The group can't
 * wait for a server between two functions. So the reads of the previous run are sent again in
 * advance, and the writes of earlier members come from memory.
 *
 * Invariant: a stored record that the function sees becomes a condition of the commit. So a
 * prefetched read may be outdated.
 */
import type { KeyReadOptions, KeyState } from "../keys/key-stream.ts";
import type { OwnWrites } from "./own-writes.ts";
import { idOf, ReadSet } from "./read-set.ts";
import type { KeyHandle, ReadCall, ReadMethod } from "./read-set.ts";

interface Prefetch extends ReadCall {
  readonly reads: ReadSet;
  readonly result: Promise<unknown>;
}

/** The calls that need a server, if earlier members write the keys with these ids. */
export function remoteCalls(calls: readonly ReadCall[], written: readonly string[]): ReadCall[] {
  return calls.filter(({ place, method }) => method === "read" || !written.includes(idOf(place)));
}

export class GuestReads extends ReadSet {
  isLoaded = false;
  /** The writes of the earlier members, oldest first. */
  earlier: readonly OwnWrites[] = [];
  /** True if the function has met something that only a committed record has, like its offset. */
  needsCommitted = false;
  #prefetches: Prefetch[] = [];

  /** Sends the reads that the run will probably make. Never rejects. */
  async load(options: KeyReadOptions, expected: readonly ReadCall[]): Promise<void> {
    this.#prefetches = expected.map(({ place, method }) => {
      const reads = new ReadSet(options);
      return { place, method, reads, result: reads.read(place, method) };
    });
    await Promise.allSettled(this.#prefetches.map(async ({ result }) => result));
    this.isLoaded = true;
  }

  override async read(place: KeyHandle, method: ReadMethod): Promise<unknown> {
    const onEarlyUse = (): void => void (this.needsCommitted = true);
    try {
      if (method === "last") {
        const writer = this.earlier.findLast((writes) => writes.of(place).length > 0);
        if (writer === undefined) return await this.#stored(place, method);
        // A typed log skips the copy of a tombstone. That case is left to a run of its own.
        const record = writer.last(place, onEarlyUse);
        if (record === undefined) onEarlyUse();
        return record;
      }
      return this.earlier.reduce(
        (state, writes) => writes.after(state, place, writes.of(place), onEarlyUse),
        (await this.#stored(place, method)) as KeyState<object>,
      );
    } catch (error) {
      // A schema's error names the record's offset.
      onEarlyUse();
      throw error;
    }
  }

  async #stored(place: KeyHandle, method: ReadMethod): Promise<unknown> {
    const isSame = ({ place: { lookup, key, addData }, method: own }: Prefetch): boolean =>
      own === method && key === place.key && lookup === place.lookup && addData === place.addData;
    // Each result is used once, because the function may change its records.
    const at = this.#prefetches.findIndex(isSame);
    const [prefetch] = at < 0 ? [] : this.#prefetches.splice(at, 1);
    if (prefetch === undefined) return super.read(place, method);
    const result = await prefetch.result;
    for (const seen of prefetch.reads.keys) this.note(seen);
    return result;
  }
}
