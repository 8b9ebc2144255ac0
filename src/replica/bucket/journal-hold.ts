/**
 * Keeps the entries of the Raft log that the bucket's journal still lacks, and reads them for it.
 * Every member does, because any of them may lead next.
 *
 * The kept entries have a size limit, and are released when disk space is low, so they never block
 * an append.
 */
import type { Raft } from "../../raft/index.ts";
import { isForked } from "../../storage/bucket/bucket-state.ts";
import { gathered } from "../../storage/disk/disk.ts";
import { readHeader } from "../../storage/frame.ts";
import type { RaftLogStore } from "../../storage/raft-log/raft-log.ts";
import type { Applier } from "../applier.ts";
import type { ReplicaOptions } from "../options.ts";

interface JournalHoldParts {
  readonly raftLog: RaftLogStore;
  readonly options: Pick<ReplicaOptions, "heldBytesMax">;
}

/** What the hold needs of the replica's loop. */
interface Loop {
  readonly raft: Pick<Raft, "role" | "durableIndex">;
  readonly applier: Pick<Applier, "machine">;
  readonly diskWatch: { readonly isLow: boolean };
}

/** The frames of consecutive entries. */
export interface JournalEntries {
  readonly buffers: readonly Buffer[];
  readonly bytes: number;
  /** The index and the term of the last one. */
  readonly last: number;
  readonly term: number;
}

export class JournalHold {
  /** The last index that this node has uploaded as leader. The replicated state lags behind it. */
  uploadedIndex = 0;
  readonly #parts: JournalHoldParts;
  readonly #loop: Loop;

  constructor(parts: JournalHoldParts, loop: Loop) {
    this.#parts = parts;
    this.#loop = loop;
  }

  /** The last entry that may be dropped. */
  get droppableIndex(): number {
    const { raftLog, options } = this.#parts;
    const { state } = this.#loop.applier.machine.bucket;
    const journal = state?.journal;
    const { heldBytesMax = 0 } = options;
    const isTight = this.#loop.diskWatch.isLow || raftLog.isFull;
    if (journal === undefined || isForked(state) || heldBytesMax === 0 || isTight) return Infinity;
    return Math.max(journal.shippedIndex, raftLog.indexBehind(heldBytesMax));
  }

  /**
   * True if a wipe may drop its stale entries, because they are uploaded or are no longer kept for
   * the journal. Each wipe makes the leader record how far it has uploaded.
   */
  allowsWipe(wipeIndex: number, staleIndex: number): boolean {
    const { droppableIndex } = this;
    const isUploaded = this.#loop.raft.role !== "leader" || this.uploadedIndex >= staleIndex;
    return droppableIndex >= staleIndex || (droppableIndex >= wipeIndex && isUploaded);
  }

  /**
   * Reads committed entries: at least one, and no more than `bytesMax` otherwise.
   *
   * @returns `later` if this node's disk doesn't have the first one yet.
   * @throws DamageError, DiskError
   */
  async read(
    from: number,
    to: number,
    bytesMax: number,
  ): Promise<JournalEntries | "later" | "gone"> {
    // Beyond this, the disk may still have entries that were replaced.
    const end = Math.min(to, this.#loop.raft.durableIndex);
    if (from > end) return "later";
    const frames = (await this.#parts.raftLog.read(from, bytesMax)).slice(0, end + 1 - from);
    const newest = frames.at(-1);
    const header = newest && readHeader(newest, 0);
    if (header === undefined) return "gone";
    const bytes = frames.reduce((sum, { length }) => sum + length, 0);
    return { buffers: gathered(frames, bytes), bytes, last: header.key, term: header.term };
  }
}
