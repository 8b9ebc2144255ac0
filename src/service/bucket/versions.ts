/**
 * Finds the objects of intermediate segment versions, which no restore reads (ADR-0054). A restore
 * needs a segment's object only if a base refers to it, or an entry evicts it (restore-plan.ts). It
 * rebuilds every other version from the rewrites in the journal.
 */
import type { Replica } from "../../replica/replica.ts";
import { segmentOfObject } from "../../storage/bucket/objects.ts";
import type { RetiredRow } from "../../storage/checkpoint/rows.ts";
import { segmentWith } from "../../storage/commit-log/obsolete-files.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";

/**
 * True if one rewrite created this version and another replaced it, without a base or an eviction
 * in between, and the current version is uploaded.
 *
 * @param segments The segments of the object's log.
 * @param baseIndexes The indexes of all bases in the bucket, even those that no entry records.
 */
export function isInterimVersion(
  { name, index }: Pick<RetiredRow, "name" | "index">,
  segments: readonly SegmentRef[],
  baseIndexes: readonly number[],
): boolean {
  // A version's generation is a lower bound for the index of the entry that created it.
  const { baseOffset = 0, generation = 0 } = segmentOfObject(name) ?? {};
  if (generation === 0) return false;
  const { stored, isEvicted, generation: newest = 0 } = segmentWith(segments, baseOffset) ?? {};
  // Evicted segments never return to the disks, so a local one has had only local versions.
  if (stored === undefined || isEvicted === true || newest <= generation) return false;
  // The upload time is ignored, because the object may replace a lost one of an earlier base.
  return !baseIndexes.some((base) => generation <= base && base < index);
}

/** The interim versions among these objects, in the logs that don't offload. */
export function interimVersions(
  { logs, state: { logTable } }: Replica,
  rows: readonly RetiredRow[],
  baseIndexes: readonly number[],
): string[] {
  const byLog = new Map<number, readonly SegmentRef[]>();
  return rows.flatMap((row) => {
    const { log = -1 } = segmentOfObject(row.name) ?? {};
    const { localBytes = 0, localMs = 0 } = logTable.settingsOf(log) ?? {};
    // `bucket check` can't tell whether an eviction came too late to have an effect.
    if (!logs.has(log) || localBytes + localMs > 0) return [];
    const segments = byLog.getOrInsertComputed(log, () => logs.stateOf(log).segments);
    return isInterimVersion(row, segments, baseIndexes) ? row.name : [];
  });
}
