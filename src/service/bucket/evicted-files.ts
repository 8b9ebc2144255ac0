/**
 * Deletes this node's files of evicted segments.
 *
 * Invariant: a file goes only after a durable checkpoint says that its segment is evicted, and
 * after this node has itself read from that object. Until then, the node serves the file.
 * Tested in `test/unit/service/bucket/offloading.test.ts`: "a node keeps and serves its files until
 * it has itself read from the bucket", "old segments leave every disk, and are read from the
 * bucket, after a crash too".
 */
import type { Replica } from "../../replica/replica.ts";
import { isNotFound } from "../../storage/bucket/bucket.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import { segmentWith } from "../../storage/commit-log/obsolete-files.ts";
import type { StoredRef } from "../../storage/commit-log/bucket/remote-segments.ts";
import { isEvicted, logDirectory, segmentOfFile } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import { RoundRobin } from "./round-robin.ts";

export interface EvictedFilesParts {
  readonly replica: Pick<Replica, "logs" | "checkpoint">;
  readonly disk: Pick<Disk, "list">;
  /** Reads a small range of an object, to prove that this node can access it. */
  readonly touch: (ref: StoredRef) => Promise<unknown>;
}

export class EvictedFiles {
  readonly #parts: EvictedFilesParts;
  /** For each log, an offset below which no evicted segment has a file. */
  readonly #doneBelow = new Map<number, number>();
  /** The retry order of each log in which a file couldn't be deleted. */
  readonly #retryOrders = new Map<number, RoundRobin<StoredRef>>();
  /** The logs' counters as of the last run that left nothing to do. */
  #seen = { evictedCount: -1, replacedCount: 0 };

  constructor(parts: EvictedFilesParts) {
    this.#parts = parts;
  }

  /** @throws DiskError, BucketError, ProglogError */
  async look(): Promise<void> {
    const { logs } = this.#parts.replica;
    const { evictedCount, replacedCount } = logs;
    // A snapshot may have evicted segments of which this node has a part.
    if (replacedCount !== this.#seen.replacedCount) this.#doneBelow.clear();
    else if (evictedCount === this.#seen.evictedCount) return;
    for (const log of this.#doneBelow.keys()) if (!logs.has(log)) this.#doneBelow.delete(log);
    const due = new Map<number, number>();
    for (const log of logs.all()) {
      const offset = logs.localOffsetOf(log);
      const doneBelow = Math.max(logs.boundsOf(log).startOffset, this.#doneBelow.get(log) ?? 0);
      if (offset > doneBelow) due.set(log, offset);
    }
    for (const log of this.#retryOrders.keys()) if (!due.has(log)) this.#retryOrders.delete(log);
    const checkpoint = due.size > 0 ? await this.#parts.replica.checkpoint(true) : undefined;
    const faults: unknown[] = [];
    for (const [log, offset] of due) {
      await this.#drop(log, offset, checkpoint).catch((error: unknown) => faults.push(error));
    }
    if (faults.length > 0) throw faults[0];
    this.#seen = { evictedCount, replacedCount };
  }

  async #drop(log: number, offset: number, checkpoint: Checkpoint | undefined): Promise<void> {
    const { replica, disk, touch } = this.#parts;
    const { logs } = replica;
    const segments = segmentsOf(checkpoint, log);
    const held = new Set<StoredRef>();
    for (const name of await disk.list(logDirectory(log))) {
      const { baseOffset = -1, generation } = segmentOfFile(name) ?? {};
      const ref = segmentWith(segments, baseOffset);
      if (isEvicted(ref) && ref.baseOffset === baseOffset && ref.generation === generation) {
        held.add(ref);
      }
    }
    const retryOrder =
      this.#retryOrders.get(log) ?? new RoundRobin<StoredRef>(({ stored }) => stored.name);
    const { error } = await retryOrder.round([...held], async (ref) => {
      try {
        if (logs.holds(ref)) await touch(ref);
      } catch (cause) {
        // A leader with a wrong endpoint may have put this one into another store.
        if (!isNotFound(cause)) throw cause;
        throw new Error(`the bucket lacks ${ref.stored.name}, so this node keeps its file`, {
          cause,
        });
      }
      if (logs.has(log)) await logs.at(log).evicted.removeFiles(ref);
    });
    if (error !== undefined) {
      this.#retryOrders.set(log, retryOrder);
      throw error;
    }
    if (!logs.has(log) || offset <= logs.boundsOf(log).startOffset) return;
    if (!isEvicted(segmentWith(segments, offset - 1))) throw new Error("no checkpoint was saved");
    this.#doneBelow.set(log, offset);
  }
}

function segmentsOf(checkpoint: Checkpoint | undefined, log: number): readonly SegmentRef[] {
  const named = checkpoint?.named?.logs.find(({ row }) => row.log === log);
  return (log === 0 ? checkpoint : named?.state)?.segments ?? [];
}
