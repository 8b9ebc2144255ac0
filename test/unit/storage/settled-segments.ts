import type { CommitLog } from "../../../src/storage/commit-log/commit-log.js";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.js";

/** The sealed segments that are completely written, oldest first. */
export function settledSegments(log: CommitLog): SegmentRef[] {
  return log.sealedFrom(0).flatMap(({ baseOffset }) => log.sealedSegment(baseOffset) ?? []);
}
