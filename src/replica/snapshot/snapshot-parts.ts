/**
 * The parts of a snapshot on its way between two nodes: a checkpoint, then the segments that the
 * receiver lacks, in chunks. Sealed segments have the same bytes on every node, so any member can
 * send them, and a broken transfer continues where it stopped.
 */
import type { Member } from "../../raft/index.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import type { SegmentId } from "../../storage/commit-log/segment.ts";

/** The first bytes of a segment, which the receiver already has. */
export interface HeldSegment extends SegmentId {
  readonly bytes: number;
  /** CRC-32 of these bytes. */
  readonly checksum: number;
}

export interface SnapshotRequest {
  /** The receiver needs a snapshot that reaches at least this index. */
  readonly indexMin: number;
  readonly held: readonly HeldSegment[];
  /** For a backup: evicted segments are sent too, and the checkpoint names no object. */
  readonly isWhole?: boolean;
}

export interface SegmentChunk extends SegmentId {
  readonly position: number;
  readonly data: Buffer;
}

export type SnapshotPart =
  | { readonly kind: "checkpoint"; readonly checkpoint: Checkpoint }
  | { readonly kind: "chunk"; readonly chunk: SegmentChunk };

/** Asks a peer for a snapshot. */
export type SnapshotSource = (
  peer: Member,
  request: SnapshotRequest,
  signal: AbortSignal,
) => AsyncIterable<SnapshotPart>;
