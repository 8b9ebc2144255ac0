/**
 * Finds the objects of versions of a segment that no restore reads (ADR-0077). A restore needs a
 * segment's object only if a base names it, or an entry evicts it (restore-plan.ts). It makes every
 * other version again, from the rewrites in the journal.
 */
import type { Replica } from "../../replica/replica.js";
import { segmentOfObject } from "../../storage/bucket/objects.js";
import type { RetiredRow } from "../../storage/checkpoint/rows.js";
import { segmentWith } from "../../storage/commit-log/obsolete-files.js";
import type { SegmentRef } from "../../storage/commit-log/segment.js";

/**
 * True if one rewrite has made this version and another has replaced it, without a base or an
 * eviction in between, and if the present version has an object.
 *
 * @param segments Those of its log.
 * @param baseIndexes Of all bases in the bucket, even those that no entry has recorded.
 */
export function isInterimVersion(
  { name, index }: Pick<RetiredRow, "name" | "index">,
  segments: readonly SegmentRef[],
  baseIndexes: readonly number[],
): boolean {
  // The entry that makes a version has at least its generation as its index.
  const { baseOffset = 0, generation = 0 } = segmentOfObject(name) ?? {};
  if (generation === 0) return false;
  const { stored, isEvicted, generation: newest = 0 } = segmentWith(segments, baseOffset) ?? {};
  // Evicted segments never return to the disks, so a local one has had only local versions.
  if (stored === undefined || isEvicted === true || newest <= generation) return false;
  // A new object stands in for a lost one that an earlier base names, so its upload doesn't count.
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
    const segments = byLog.get(log) ?? logs.stateOf(log).segments;
    byLog.set(log, segments);
    return isInterimVersion(row, segments, baseIndexes) ? row.name : [];
  });
}
