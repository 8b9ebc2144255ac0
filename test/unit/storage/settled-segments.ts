import type { CommitLog } from "../../../src/storage/commit-log/commit-log.ts";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.ts";

/** The sealed segments that are completely written, oldest first. */
export function settledSegments(log: CommitLog): SegmentRef[] {
  return log.sealedFrom(0).flatMap(({ baseOffset }) => log.sealedSegment(baseOffset) ?? []);
}
