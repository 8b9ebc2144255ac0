/**
 * The resources that all commit logs of a node share: memory limits, the limit on open files, and
 * the state of their parent directory.
 */
import { PageCache } from "../page-cache.ts";
import { PieceBuilds } from "./pieces/piece-builds.ts";
import type { Segment, SegmentRef } from "./segment.ts";
import type { SparseIndex } from "./sparse-index.ts";
import { TailLimit } from "./tail-cache.ts";
import { WriteLoad } from "./write-behind.ts";

export class SharedResources {
  readonly tail: TailLimit;
  readonly open: OpenSegments;
  readonly load = new WriteLoad();
  /** Caches pages of the sealed segments' piece tables. */
  readonly pages = new PageCache();
  readonly builds = new PieceBuilds();
  /**
   * The indexes of the active segments of resting logs (commit-logs.ts). Each is about 0.5% of its
   * segment's size. An active segment has no index file, so without this map, the first read after
   * a log wakes up would scan the whole segment.
   */
  readonly indexes = new WeakMap<SegmentRef, SparseIndex>();
  /** True if directories of named logs were created since `namedDirectory` was synced. */
  hasNewDirectories = false;
  /** True while active segments contain bytes from a snapshot that isn't installed yet. */
  hasTails = false;
  /** Rises when a repair or a snapshot has replaced files of segments. */
  replacedCount = 0;
  /** The names of the bucket objects that segments have stopped using (`takeRetired`). */
  readonly retired: string[] = [];

  constructor(options: Readonly<Record<"tailCacheBytes" | "openFilesMax", number>>) {
    this.tail = new TailLimit(options.tailCacheBytes);
    this.open = new OpenSegments(options.openFilesMax);
  }
}

/** An LRU limit on the files that are open for reading. A file that is in use stays open. */
export class OpenSegments {
  readonly #countMax: number;
  /** The most recently used segment is at the end. */
  readonly #order = new Map<Segment, (() => void) | undefined>();

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  /**
   * Notes that a segment is being used, and closes the least recently used segments if too many are
   * open.
   *
   * @param pause Closes the file of an active segment, if its log isn't writing to it.
   */
  use(segment: Segment, pause?: () => void): void {
    this.#order.delete(segment);
    this.#order.set(segment, pause);
    for (const [open, pauseOpen] of this.#order) {
      if (this.#order.size <= this.#countMax || open === segment) return;
      if (open.isBeingRead || (!open.isAtRest && pauseOpen === undefined)) continue;
      this.#order.delete(open);
      if (open.isAtRest) open.release();
      else pauseOpen?.();
    }
  }

  /** Stops counting the segment, because it is closed or will be. */
  forget(segment: Segment): void {
    this.#order.delete(segment);
  }
}
