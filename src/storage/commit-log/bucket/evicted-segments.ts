/**
 * The evicted segments of a commit log, which are its oldest ones.
 *
 * Such a segment keeps its file until a durable checkpoint says that it's evicted. After that,
 * readers get its object (remote-segments.ts).
 */
import type { ByteRange } from "../../bucket/bucket.ts";
import { removeIfThere } from "../../disk/disk.ts";
import type { Disk } from "../../disk/disk.ts";
import { segmentWith } from "../obsolete-files.ts";
import { readFile } from "../segment-check.ts";
import type { SegmentReplacer } from "../segment-replacement.ts";
import { filesOf, isEvicted, ordinalFrom } from "../segment.ts";
import type { Segment, SegmentId } from "../segment.ts";
import type { OpenSegments } from "../shared-resources.ts";
import type { StoredRef, TimeMark } from "./remote-segments.ts";

export interface EvictedSegmentsParts {
  readonly disk: Disk;
  readonly directory: string;
  readonly open: OpenSegments;
  readonly replacer: SegmentReplacer;
  /** Returns the log's live array of segments. An item is replaced when its file is dropped. */
  readonly segments: () => Segment[];
  /** Runs a read of a segment, counting it towards the open-file limit and reporting any damage. */
  readonly watched: <T>(segment: Segment, read: () => Promise<T>) => Promise<T>;
}

export class EvictedSegments {
  readonly #parts: EvictedSegmentsParts;

  constructor(parts: EvictedSegmentsParts) {
    this.#parts = parts;
  }

  /** The segment that has an offset, if it's evicted. */
  at(offset: number): StoredRef | undefined {
    const { ref } = this.#segmentWith(offset) ?? {};
    return isEvicted(ref) ? ref : undefined;
  }

  /** As `Segment.timeMarks`, for the segment that has an offset. */
  async timeMarksAt(offset: number): Promise<readonly TimeMark[] | undefined> {
    const segment = this.#segmentWith(offset);
    if (segment?.isEvicted !== true) return undefined;
    return this.#parts.watched(segment, async () => segment.timeMarks());
  }

  /** As `Segment.readKeys`; undefined too if the segment has left the log. */
  async readKeys(ref: StoredRef, range: ByteRange): Promise<Buffer | undefined> {
    const segment = this.#segmentWith(ref.baseOffset);
    if (segment?.stored?.name !== ref.stored.name) return undefined;
    return this.#parts.watched(segment, async () => segment.readKeys(range));
  }

  /** Reads plain bytes from the file that a segment may still have. @throws DamageError */
  async readFile({ isEvicted: _, ...ref }: StoredRef, range: ByteRange): Promise<Buffer> {
    return readFile(this.#parts.disk, ref, range);
  }

  /**
   * Deletes the files of a segment. A durable checkpoint must say that it's evicted.
   *
   * @throws DiskError
   */
  async removeFiles(id: SegmentId): Promise<void> {
    const { disk, directory, replacer } = this.#parts;
    const segment = this.#segmentWith(id.baseOffset);
    if (segment?.baseOffset !== id.baseOffset || !segment.isEvicted) return;
    if (segment.generation !== (id.generation ?? 0)) return;
    if (replacer.segment === segment) await replacer.ended();
    this.leaveFile(segment);
    for (const name of filesOf(id)) await removeIfThere(disk, `${directory}/${name}`);
  }

  /** Switches the segment's readers from its local file to its object in the bucket. */
  leaveFile(segment: Segment): void {
    const segments = this.#parts.segments();
    const ordinal = ordinalFrom(segments, segment.baseOffset);
    if (segments[ordinal] !== segment || segment.isRemote || !segment.isAtRest) return;
    segments[ordinal] = segment.withoutFile();
    this.#parts.open.forget(segment);
    segment.retire();
  }

  #segmentWith(offset: number): Segment | undefined {
    return segmentWith(this.#parts.segments(), offset);
  }
}
