/**
 * Uploads an evicted segment again if its object is lost, and a member has kept the file. It tries
 * after each sweep, and those come every hour while an object is lost.
 *
 * It never gives up a record. It uploads only to a store that shows that it had the object, because
 * a leader with a wrong endpoint would otherwise replace good objects (salvage.ts).
 */
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { storedSegments } from "../bucket/scan.ts";
import { Copies } from "./copies.ts";
import { replaceSegment } from "./replace-segment.ts";
import { salvageSegment } from "./salvage.ts";
import type { SearchParts } from "./search.ts";

/** Runs until the signal aborts. */
export function repairFromKeptFiles(parts: SearchParts): void {
  const { replica, signal } = parts;
  let triedMs = replica.state.bucket.state?.sweptMs;
  let isBusy = false;
  const unsubscribe = replica.onApplied(() => {
    const sweptMs = replica.state.bucket.state?.sweptMs;
    if (isBusy || sweptMs === triedMs) return;
    triedMs = sweptMs;
    isBusy = true;
    void repairAll(parts).then(() => (isBusy = false));
  });
  signal.addEventListener("abort", unsubscribe);
}

/** Never rejects. */
async function repairAll(parts: SearchParts): Promise<void> {
  const { replica, logger, signal } = parts;
  const { missing = [], damaged = [] } = replica.state.bucket.state?.notes ?? {};
  const lost = new Set([...missing, ...damaged]);
  if (lost.size === 0) return;
  for (const [object, ref] of storedSegments(replica.logs)) {
    try {
      if (lost.has(object) && (await repair(parts, ref)))
        logger.warn({ object }, "bucket-object-lost");
    } catch (error) {
      if (signal.aborted) return;
      logger.warn({ error: (error as Error).message }, "bucket-work-failed");
    }
  }
}

async function repair(parts: SearchParts, ref: SegmentRef): Promise<boolean> {
  const copies = new Copies(parts, ref);
  const starts = [undefined, ...parts.members()].map(async (member) => copies.file(member)(0, 1));
  if ((await Promise.all(starts)).every((start) => start === undefined)) return false;
  const salvaged = await salvageSegment(parts, ref);
  if (salvaged === undefined || salvaged.gaps.length + salvaged.doubts.length > 0) return false;
  return parts.replica.logs.holds(ref) && replaceSegment(parts, salvaged);
}
