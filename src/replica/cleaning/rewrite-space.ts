/**
 * Limits the disk space that rewrites use. An old segment can't be deleted until a checkpoint no
 * longer references it, and that checkpoint must wait until all new segments are written. So
 * rewrites must not get far ahead of the checkpoints, however many of them are committed.
 *
 * Invariant: this wait can't deadlock. A rewrite waits only for a checkpoint of earlier entries,
 * and that checkpoint doesn't depend on the rewrite.
 */
import type { Entry } from "../../raft/index.ts";
import type { CleaningChange } from "../../state-machine/cleaning/table.ts";
import { decodeCommand } from "../../state-machine/command.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import { frameKinds, readHeader } from "../../storage/frame.ts";

export interface RewriteSpaceParts {
  readonly logs: Pick<CommitLogs, "removal" | "onRewritten">;
  readonly segmentBytes: () => number;
  /** undefined if it isn't known yet. */
  readonly freeBytes: () => number | undefined;
}

export class RewriteSpace {
  readonly #parts: RewriteSpaceParts;
  /** The entries whose old files wait for a checkpoint, and the sizes of their new segments. */
  #ahead: { readonly index: number; readonly bytes: number }[] = [];
  /** The size of the new segments of the entry that is being applied. */
  #newBytes = 0;
  /** Caches each entry's size, because `admits` is called repeatedly while the entry waits. */
  readonly #bytesOf = new WeakMap<Entry, number>();

  constructor(parts: RewriteSpaceParts) {
    this.#parts = parts;
    parts.logs.onRewritten(({ bytes, isEvicted }) => (this.#newBytes += isEvicted ? 0 : bytes));
  }

  /** Call this after each entry that has trimmed, rewritten or deleted something. */
  trimmed(index: number): void {
    this.#forget();
    // A trim needs no space, so its item can be replaced by the next one.
    if (this.#ahead.at(-1)?.bytes === 0) this.#ahead.pop();
    this.#ahead.push({ index, bytes: this.#newBytes });
    this.#newBytes = 0;
  }

  /** True if a new segment may be written now. Pending ones may total at most one full segment. */
  fits(bytes: number): boolean {
    const { segmentBytes, freeBytes } = this.#parts;
    this.#forget();
    if (this.#ahead.length === 0 || bytes === 0) return true;
    const total = this.#ahead.reduce((sum, one) => sum + one.bytes, bytes);
    // The measured free space may be stale, so use only half of it.
    return total <= Math.min(segmentBytes(), (freeBytes() ?? 0) / 2);
  }

  /** True if the entry may be applied now. */
  admits(entry: Entry): boolean {
    this.#forget();
    if (this.#ahead.length === 0) return true;
    const bytes = this.#bytesOf.get(entry) ?? newBytesOf(entry);
    if (bytes > 0) this.#bytesOf.set(entry, bytes);
    return this.fits(bytes);
  }

  #forget(): void {
    if (this.#ahead.length === 0) return;
    const { followedIndex, hasFiles } = this.#parts.logs.removal;
    this.#ahead = this.#ahead.filter(({ index }) => hasFiles && index > followedIndex);
  }
}

function newBytesOf({ kind, data }: Entry): number {
  const header = kind === "command" ? readHeader(data, 0) : undefined;
  if (header?.kind !== frameKinds.cleaning) return 0;
  try {
    const changes = decodeCommand(data, header) as readonly CleaningChange[];
    const local = changes
      .filter((change) => change.type === "rewrite")
      .filter(({ stored }) => !stored);
    return local.reduce((sum, { result }) => sum + result.bytes, 0);
  } catch {
    // Let the state machine report the invalid entry, because its error says which one it is.
    return 0;
  }
}
