/**
 * After a recovery, copies the objects of the former cluster to the new one's id. Until that is
 * done, readers fall back on the originals. It never deletes those.
 */
import { isNotFound } from "../../storage/bucket/bucket.ts";
import { storedSegments } from "./scan.ts";
import { change, stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";

/** The maximum number of copies per round, so that the leader's other work isn't starved. */
const roundCountMax = 32;

export class InheritedObjects {
  readonly #parts: TermParts;
  /** The objects that are still to be copied. Undefined until the first listing. */
  #left: Set<string> | undefined;

  constructor(parts: TermParts) {
    this.#parts = parts;
  }

  /**
   * Checks the bucket's address before it's recorded. It can't be changed later, so a typo would
   * make the evicted segments unreachable.
   *
   * @throws Error if this node's bucket has no objects of the clusters that stored those segments.
   */
  async checkAddress(): Promise<void> {
    const { replica, access, signal } = this.#parts;
    if (storedSegments(replica.logs).size === 0 || (await access.hasAny("segments/", signal)))
      return;
    for (const source of stateOf(this.#parts).sources ?? []) {
      if (await access.hasAny("", signal, source)) return;
    }
    throw new Error(
      `${access.address} lacks this cluster's offloaded records. Start the nodes with the ` +
        "--bucket that has them. If they are lost, delete their logs or shorten the retention.",
    );
  }

  /** @returns True if the last object was copied just now. */
  async round(): Promise<boolean> {
    const { sources } = stateOf(this.#parts);
    if (sources === undefined) return false;
    const left = (this.#left ??= await this.#listMissing());
    const needed = this.#needed();
    for (const name of [...left].slice(0, roundCountMax)) {
      left.delete(name);
      if (!needed.has(name)) continue;
      await this.#copy(name, sources).catch((error: unknown) => {
        // Retry it last, because a store may never be able to copy a damaged object.
        left.add(name);
        throw error;
      });
    }
    if (left.size > 0) return false;
    this.#parts.access.forget("copy");
    return change(this.#parts, { type: "copied" });
  }

  /** A base may still need a retired object, so those count too. */
  #needed(): Set<string> {
    const { replica, signal } = this.#parts;
    signal.throwIfAborted();
    return new Set([
      ...storedSegments(replica.logs).keys(),
      ...replica.state.bucket.retired.keys(),
    ]);
  }

  async #listMissing(): Promise<Set<string>> {
    const { access, signal } = this.#parts;
    const left = this.#needed();
    for await (const name of access.names("segments/", signal)) left.delete(name);
    return left;
  }

  /** If no source has the object, the next sweep reports it. */
  async #copy(name: string, sources: readonly string[]): Promise<void> {
    const { access, signal } = this.#parts;
    for (const source of sources) {
      try {
        await access.copy(name, source, signal);
        return;
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    }
  }
}
