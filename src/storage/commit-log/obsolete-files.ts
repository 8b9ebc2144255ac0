/**
 * Finds the files of trimmed or rewritten segments that a durable checkpoint no longer references.
 *
 * Invariant: no later entry and no later snapshot creates a file with such a name again, because
 * base offsets of new segments rise, and so do generations. So the files can go at any time.
 */
import type { LogState } from "../checkpoint/checkpoint.ts";
import { removeIfThere } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import { logDirectory, ordinalFrom, segmentOfFile } from "./segment.ts";
import type { SegmentId, SegmentRef } from "./segment.ts";

type Named = Omit<SegmentId, "log">;

/** The segment that has an offset, or else the last one before it. */
export function segmentWith<Item extends Named>(
  segments: readonly Item[],
  offset: number,
): Item | undefined {
  return segments[ordinalFrom(segments, offset + 1) - 1];
}

/** True if a rewrite has put the records of a segment into one of these. */
export function isRewrittenIn(segments: readonly SegmentRef[], id: Named): boolean {
  const { endOffset = 0, generation = 0 } = segmentWith(segments, id.baseOffset) ?? {};
  return id.baseOffset < endOffset && generation > (id.generation ?? 0);
}

/** Deletes the obsolete files of a log, including temporary files and what a crash has left. */
export async function removeObsolete(disk: Disk, log: number, state: LogState): Promise<void> {
  const directory = logDirectory(log);
  const first = state.segments[0]?.baseOffset ?? state.endOffset;
  for (const name of await disk.list(directory)) {
    const id = segmentOfFile(name);
    const isObsolete = id && (id.baseOffset < first || isRewrittenIn(state.segments, id));
    if (isObsolete === true) await removeIfThere(disk, `${directory}/${name}`);
  }
}
