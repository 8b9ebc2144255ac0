/**
 * The interface through which a commit log reads evicted segments from their objects.
 * storage/bucket implements it.
 */
import type { ByteRange } from "../../bucket/bucket.ts";
import type { StoredBytes } from "../segment-bytes.ts";
import type { SparseIndex } from "../sparse-index.ts";
import type { SegmentRef, StoredSegment } from "../segment-ref.ts";

export type StoredRef = SegmentRef & { readonly stored: StoredSegment };

/** A frame at which a search by time can start. A segment has one in about every 256 KiB. */
export interface TimeMark {
  readonly offset: number;
  readonly position: number;
  readonly timestampMs: number;
  /** As in `StoredSegment`, for the records up to the next mark; `-Infinity` if there are none. */
  readonly latestMs: number;
}

export interface RemoteIndex {
  readonly index: SparseIndex;
  /** By rising position. The first one is at position 0. */
  readonly marks: readonly TimeMark[];
}

/**
 * Reads throw ProglogError `unavailable` if the bucket fails or is slow, and DamageError if the
 * object is missing, too short or damaged. They never throw a DiskError.
 */
export interface RemoteSegments {
  /** The segment as its object stores it. Opening makes no request. */
  open(ref: StoredRef): StoredBytes;
  indexOf(ref: StoredRef): Promise<RemoteIndex>;
  /** Reads from the object's keys. The result is shorter only at their end. */
  readKeys(ref: StoredRef, range: ByteRange): Promise<Buffer>;
  /** Drops what is cached of an object, because a reader has found damage in it. */
  forget(ref: StoredRef): void;
}
