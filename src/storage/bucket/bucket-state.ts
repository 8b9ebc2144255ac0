/**
 * Reads a checkpoint's bucket state, and rewrites its object references for a restored or recovered
 * cluster. That cluster has a new id, and owns only the objects with that id as their prefix.
 */
import { allSegments, isLocal } from "../checkpoint/checkpoint.ts";
import type { BucketState, Checkpoint } from "../checkpoint/checkpoint.ts";
import type { SegmentRef } from "../commit-log/segment.ts";

/**
 * True while another history's journal is ahead of this cluster's. No entry clears `isForked`, so
 * it counts only until a leader notes what it has found (ADR-0060).
 */
export function isForked(state: BucketState | undefined): boolean {
  const foreign = state?.notes?.strangers;
  return foreign === undefined ? state?.isForked === true : foreign?.isAhead === true;
}

/** The state without any object. All its segments need their files. */
export function withoutBucket(checkpoint: Checkpoint): Checkpoint {
  const { bucket, ...state } = checkpoint;
  return bucket === undefined ? checkpoint : withSegments({ ...state, retired: [] }, withoutObject);
}

/**
 * The state for a cluster with a new id. It names only the objects of evicted segments, and has
 * neither an address nor a backup yet.
 *
 * @param formerId The cluster that has these objects, unless they are copied already.
 */
export function withInheritedObjects(checkpoint: Checkpoint, formerId?: string): Checkpoint {
  if (allSegments(checkpoint).every(isLocal)) return withoutBucket(checkpoint);
  const from = formerId !== undefined && {
    sources: [formerId, ...(checkpoint.bucket?.sources ?? [])],
  };
  const bucket = { bases: [], cleanIndex: checkpoint.bucket?.cleanIndex ?? 0, ...from };
  const kept = (ref: SegmentRef): SegmentRef => (isLocal(ref) ? withoutObject(ref) : ref);
  return withSegments({ ...checkpoint, bucket, retired: [] }, kept);
}

function withoutObject({ stored: _, isEvicted: _isEvicted, ...ref }: SegmentRef): SegmentRef {
  return ref;
}

/** The state with other descriptions of its segments. */
export function withSegments(
  checkpoint: Checkpoint,
  map: (ref: SegmentRef) => SegmentRef,
): Checkpoint {
  const { named } = checkpoint;
  const logs = named?.logs.map(({ row, state }) => ({
    row,
    state: { ...state, segments: state.segments.map(map) },
  }));
  const segments = checkpoint.segments.map(map);
  return { ...checkpoint, segments, ...(named && logs && { named: { ...named, logs } }) };
}
