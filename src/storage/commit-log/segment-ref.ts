/**
 * What the replicated state says about a segment. It is the same on every node, however a node
 * stores the segment, and is never changed in place.
 */

/** Identifies a segment among those of all logs. */
export interface SegmentId {
  readonly log: number;
  readonly baseOffset: number;
  /** Rises with each rewrite of the log. It's missing, and counts as 0, in an original segment. */
  readonly generation?: number;
}

/** Describes a segment in a checkpoint or snapshot. */
export interface SegmentRef extends SegmentId {
  /** Offset after its last record. */
  readonly endOffset: number;
  readonly bytes: number;
  /** CRC-32 of its bytes. */
  readonly checksum: number;
  /** Its object in the bucket, once it has one (format 4). */
  readonly stored?: StoredSegment;
  /** Set once the nodes may delete the segment's file. `stored` is then set too. */
  readonly isEvicted?: true;
}

/** The object that has a sealed segment (storage/bucket/segment-object.ts). Never changed. */
export interface StoredSegment {
  /** The object's name, relative to the prefix with the cluster's id. */
  readonly name: string;
  /** The sizes of its three parts, which follow each other: the segment, its index, its keys. */
  readonly storeBytes: number;
  readonly indexBytes: number;
  /** 0 if the log kept no index by key. */
  readonly keysBytes: number;
  /** True if the first part is a compressed file, with its table of blocks at the start. */
  readonly isCompressed: boolean;
  /** The timestamps of its first and its last batch. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** The highest time of its records as Kafka's clients see it; missing if it has only holes. */
  readonly latestMs?: number;
}
