/**
 * A fallback index is a temporary key index, used while the real one is stuck at unreadable
 * records. It covers only the segments after the last unreadable one. So it knows the newest
 * records of the keys that it has, and nothing about other keys.
 *
 * A fallback index is built when a call needs it. Its files are deleted when the real index
 * recovers, during a wipe, and at startup.
 */
import { ProglogError } from "../../common/errors.ts";
import { segmentWith } from "../../storage/commit-log/obsolete-files.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import type { KeyIndex } from "../../storage/keys/key-index.ts";

export interface FallbackKeyIndexesParts {
  readonly disk: Disk;
  readonly segmentsOf: (log: number) => readonly SegmentRef[];
  /** Opens an index of a log as if the log started at `from()`. */
  readonly open: (log: number, directory: string, from: () => number) => Promise<KeyIndex>;
}

interface FallbackIndex {
  readonly index: KeyIndex;
  readonly start: { offset: number };
}

const directory = "keys-later";

export class FallbackKeyIndexes {
  readonly #parts: FallbackKeyIndexesParts;
  readonly #fallbacks = new Map<number, FallbackIndex>();
  /** The tail of the promise chain that serializes opening and deleting. It never rejects. */
  #changing: Promise<unknown> = Promise.resolve();
  #mayHaveFiles = true;
  #isClosed = false;

  constructor(parts: FallbackKeyIndexesParts) {
    this.#parts = parts;
  }

  find(log: number): KeyIndex | undefined {
    return this.#fallbacks.get(log)?.index;
  }

  /**
   * Builds a log's fallback index up to an offset.
   *
   * @param from Where the real index is stuck.
   * @throws DiskError, ProglogError
   */
  async reach(
    log: number,
    { from, to }: Readonly<Record<"from" | "to", number>>,
  ): Promise<KeyIndex> {
    const after = (offset: number): number =>
      segmentWith(this.#parts.segmentsOf(log), offset)?.endOffset ?? offset;
    const { index, start } = await this.#inTurn(async () => this.#open(log, after(from)));
    while (index.to < to) {
      await index.reach(to).catch((error: unknown) => {
        if (!index.isStuck || after(index.to) === index.to) throw error;
        start.offset = Math.max(start.offset, after(index.to));
      });
    }
    return index;
  }

  async #open(log: number, offset: number): Promise<FallbackIndex> {
    const known = this.#fallbacks.get(log);
    if (this.#isClosed) throw new ProglogError("unavailable", "The node is stopping.");
    if (known !== undefined) return known;
    if (this.#fallbacks.size === 0) await this.#clear();
    this.#mayHaveFiles = true;
    const start = { offset };
    const index = await this.#parts.open(log, `${directory}/${log}`, () => start.offset);
    this.#fallbacks.set(log, { index, start });
    return { index, start };
  }

  /** Durably deletes all fallback indexes, unless all are still needed. @throws DiskError */
  async clearUnless(isNeeded: (log: number) => boolean): Promise<void> {
    const logs = [...this.#fallbacks.keys()];
    if (!this.#mayHaveFiles || (logs.length > 0 && logs.every(isNeeded))) return;
    await this.#inTurn(async () => this.#clear());
  }

  async #clear(): Promise<void> {
    const { disk } = this.#parts;
    await this.#closeAll();
    if ((await disk.list("")).includes(directory)) {
      await disk.removeTree(directory);
      await disk.syncDirectory("");
    }
    this.#mayHaveFiles = false;
  }

  async #closeAll(): Promise<void> {
    const all = [...this.#fallbacks.values()];
    this.#fallbacks.clear();
    for (const { index } of all) await index.close();
  }

  async #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const changing = this.#changing.then(change);
    this.#changing = changing.catch(() => undefined);
    return changing;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#inTurn(async () => this.#closeAll());
  }
}
