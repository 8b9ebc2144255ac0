/**
 * Decides whether the backup may have the last copy of live records (ADR-0054). A restore can
 * rebuild a segment without its object, from a base that predates the upload and the later journal.
 */
import type { Replica } from "../../replica/replica.ts";
import { segmentOfObject } from "../../storage/bucket/objects.ts";
import { markOf } from "../../storage/bucket/writers.ts";
import type { BucketNotes } from "../../storage/checkpoint/checkpoint.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";

type Tables = Pick<Replica, "state" | "logs">;

/** The segment that refers to this object, if a log still has it. */
export function segmentNaming(logs: CommitLogs, name: string): SegmentRef | undefined {
  const id = segmentOfObject(name);
  if (id === undefined || !logs.holds(id)) return undefined;
  return logs.sealedFrom(id.log, id.baseOffset, 1).find(({ stored }) => stored?.name === name);
}

/** True if the oldest base doesn't need this segment's object. */
export function mayBeInBackup({ state: { bucket } }: Tables, { stored }: SegmentRef): boolean {
  const [oldest] = bucket.state?.bases ?? [];
  if (oldest === undefined) return false;
  if (stored === undefined) return true;
  const mark = markOf(stored.name);
  return mark === undefined ? oldest.atMs <= stored.lastMs : oldest.index <= mark.index;
}

/** A lost object whose records the backup may still have. While there is one, nothing expires. */
export function lostButInBackup(
  replica: Tables,
  { missing = [], damaged = [] }: BucketNotes = {},
): string | undefined {
  return [...missing, ...damaged].findLast((name) => {
    const ref = segmentNaming(replica.logs, name);
    return ref !== undefined && mayBeInBackup(replica, ref);
  });
}
