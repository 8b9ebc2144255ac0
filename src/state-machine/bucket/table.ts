/**
 * Tracks which objects in the cluster's bucket are in use, and which may be deleted (ADR-0054). The
 * leader uploads and deletes (service/bucket). This table keeps the results for the next leader.
 *
 * Invariants: an object is either referenced by one segment, or retired (waiting for deletion), or
 * never referenced again. The evicted segments of a log are its oldest ones.
 */
import { assert } from "../../common/assert.ts";
import type {
  BaseRow,
  BucketNotes,
  BucketState,
  Checkpoint,
} from "../../storage/checkpoint/checkpoint.ts";
import type { RetiredRow, Rows } from "../../storage/checkpoint/rows.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { StoredSegment } from "../../storage/commit-log/segment-ref.ts";
import type { SegmentId } from "../../storage/commit-log/segment.ts";
import type { Inherit } from "../inheritance.ts";
import type { LogTable } from "../log-table.ts";

export type BucketChange =
  /** Has no effect if the cluster has a bucket already. */
  | { readonly type: "attach"; readonly address: string }
  /**
   * Changes nothing. Once it's applied, no earlier proposal of its leader can still take effect.
   */
  | { readonly type: "barrier" }
  | { readonly type: "stored"; readonly id: SegmentId; readonly stored: StoredSegment }
  /** With `lost`, the object is missing or damaged, and the segment has to be uploaded again. */
  | { readonly type: "evict" | "lost"; readonly id: SegmentId; readonly name: string }
  /** Restarts the journal after this entry if `isKept` is true, and ends it otherwise. */
  | { readonly type: "journal"; readonly isKept: boolean }
  | { readonly type: "shipped"; readonly index: number }
  | { readonly type: "based"; readonly base: BaseRow }
  /** The bases below this index aren't kept any more. */
  | { readonly type: "expired"; readonly index: number }
  | { readonly type: "deleted"; readonly names: readonly string[] }
  | { readonly type: "swept"; readonly cleanIndex: number }
  /** Replaces these fields of the notes. Only from format 5 on. */
  | { readonly type: "noted"; readonly notes: BucketNotes }
  | { readonly type: "forked" | "copied" };

export interface BucketTableParts {
  readonly logs: Pick<CommitLogs, "has" | "store" | "evict" | "takeRetired">;
  readonly table: Pick<LogTable, "settingsOf">;
  /** The index of the entry that is being applied. */
  readonly index: () => number;
  /** Called when `cleanIndex` has risen. */
  readonly onClean: () => void;
}

/** Leaves this to the restore (bucket-state.ts), which knows which objects it has copied. */
export const inheritBucket: Inherit = (saved) => {
  const isUnused = saved.bucket?.address === undefined && saved.retired.length === 0;
  assert(isUnused, "a new cluster doesn't take over the backup of the lost one");
  return saved;
};

export class BucketTable {
  readonly #parts: BucketTableParts;
  #state: BucketState | undefined;
  /** The retired objects, by name. */
  readonly #retired: Map<string, RetiredRow>;

  constructor({ bucket, retired }: Checkpoint, parts: BucketTableParts) {
    this.#parts = parts;
    this.#state = bucket;
    this.#retired = new Map(retired.map((row) => [row.name, row]));
  }

  /** Undefined until a leader has used a bucket. The object is replaced when anything changes. */
  get state(): BucketState | undefined {
    return this.#state;
  }

  /** The objects that no segment references any more, but that may still exist, keyed by name. */
  get retired(): ReadonlyMap<string, RetiredRow> {
    return this.#retired;
  }

  /** Retires the objects of the segments that the current entry has removed from their logs. */
  retire(atMs: number): void {
    const { logs, index } = this.#parts;
    for (const name of logs.takeRetired()) this.#retired.set(name, { name, index: index(), atMs });
  }

  /** @returns False if the change has no effect. */
  apply(change: BucketChange, atMs: number): boolean {
    const { logs, table, index } = this.#parts;
    const state = this.#state;
    if (change.type === "attach") {
      if (state?.address !== undefined) return false;
      this.#state = { bases: [], cleanIndex: index(), ...state, address: change.address };
      return true;
    }
    if (state === undefined || ("id" in change && !logs.has(change.id.log))) return false;
    switch (change.type) {
      case "stored":
        return logs.store(change.id, undefined, change.stored);
      case "lost":
        return logs.store(change.id, change.name, undefined);
      case "evict":
        return (
          table.settingsOf(change.id.log)?.compact !== true && logs.evict(change.id, change.name)
        );
      case "deleted":
        for (const name of change.names) this.#retired.delete(name);
        return true;
      default:
        this.#state = this.#changed(state, change, atMs);
        if (this.#state.cleanIndex > state.cleanIndex) this.#parts.onClean();
        return true;
    }
  }

  #changed(state: BucketState, change: BucketChange, atMs: number): BucketState {
    const { journal, ...withoutJournal } = state;
    const index = this.#parts.index();
    switch (change.type) {
      case "journal":
        if (!change.isKept) return { ...withoutJournal, bases: [] };
        return { ...state, journal: { startIndex: index, shippedIndex: index } };
      case "shipped":
        if (journal === undefined || change.index <= journal.shippedIndex) return state;
        return { ...state, journal: { ...journal, shippedIndex: change.index } };
      case "based":
        if (journal === undefined || change.base.index <= (state.bases.at(-1)?.index ?? 0)) {
          return state;
        }
        return { ...state, bases: [...state.bases, change.base] };
      case "expired":
        return { ...state, bases: state.bases.filter((base) => base.index >= change.index) };
      case "swept":
        return {
          ...state,
          sweptMs: atMs,
          cleanIndex: Math.max(state.cleanIndex, change.cleanIndex),
        };
      case "noted":
        return { ...state, notes: { ...state.notes, ...change.notes } };
      case "forked":
        return { ...state, isForked: true };
      case "copied": {
        const { sources: _, ...own } = state;
        return own;
      }
      default:
        return state;
    }
  }

  capture(): Pick<Rows, "retired"> & Pick<Checkpoint, "bucket"> {
    const retired = [...this.#retired.values()].sort((one, other) =>
      one.name < other.name ? -1 : 1,
    );
    return { retired, ...(this.#state && { bucket: this.#state }) };
  }

  /** Does nothing, because `retire` handles the objects of a deleted log. */
  dropLog(): void {
    return undefined;
  }
}
