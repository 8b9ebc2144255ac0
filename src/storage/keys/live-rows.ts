/**
 * Leaves the rows of removed records out of a run (key-run.ts). The log says which records these
 * are: the holes in its segments of a later generation than the run's.
 */
import { ProglogError } from "../../common/errors.ts";
import { isHole } from "../../common/record.ts";
import type { Lane } from "../../common/work-budget.ts";
import type { SegmentRef } from "../commit-log/segment.ts";
import type { EvictedKeys } from "./evicted-keys.ts";
import { rowEnd, rowOffset } from "./key-rows.ts";
import type { IndexedLog } from "./key-runs.ts";

/** The offsets that a part of an index covers, and the log's generation when it was made. */
export interface Covered {
  readonly from: number;
  readonly to: number;
  readonly generation: number;
}

/** Further segments wait for another round, once there are this many bounds of holes. */
const boundsMax = 4_000_000;
const readBytes = 256 * 1024;

/** The segments in which records may have been removed since, oldest generation first. */
export function rewrittenSince(
  log: Pick<IndexedLog, "generation" | "segments">,
  { from, to, generation }: Covered,
): SegmentRef[] {
  if (log.generation <= generation || from === to) return [];
  const isNewer = (ref: SegmentRef): boolean =>
    (ref.generation ?? 0) > generation && ref.baseOffset < to && ref.endOffset > from;
  return log.segments.filter(isNewer).sort((one, other) => generationOf(one) - generationOf(other));
}

function generationOf({ generation = 0 }: SegmentRef): number {
  return generation;
}

/** A log looks empty while a snapshot replaces it. That must not count as having no holes. */
export function logReplaced(): ProglogError {
  return new ProglogError("unavailable", "The log is being deleted or replaced. Retry.");
}

export interface Holes {
  /** Rising: where a hole starts, where it ends, and so on. */
  readonly bounds: readonly number[];
  /** They include every hole that the log had in this generation. */
  readonly generation: number;
}

/** Reads the holes that a run may not know. @throws DamageError, DiskError, ProglogError */
export async function holesIn(
  log: IndexedLog,
  evictedKeys: EvictedKeys,
  run: Covered,
  throttle: (work: number) => Promise<void>,
): Promise<Holes> {
  const lists: number[][] = [];
  let [generation, count] = [Math.max(run.generation, log.generation), 0];
  for (const ref of rewrittenSince(log, run)) {
    if (count >= boundsMax) {
      generation = generationOf(ref) - 1;
      break;
    }
    const bounds: number[] = [];
    const to = Math.min(ref.endOffset, run.to);
    let offset = Math.max(ref.baseOffset, run.from);
    for await (const keys of evictedKeys.keysFrom(offset)) {
      await throttle(1 + (keys.rows.length + keys.holes.length) / 32);
      for (const bound of keys.holes) bounds.push(Math.min(to, bound));
      offset = keys.to;
      if (offset >= to) break;
    }
    while ((offset = Math.max(offset, log.startOffset)) < Math.min(to, log.endOffset)) {
      const batches = await evictedKeys.read(offset, readBytes);
      await throttle(1 + batches.length / 32);
      for (const batch of batches) {
        offset = Math.min(to, batch.offset + batch.count);
        if (isHole(batch) && batch.offset < to) bounds.push(batch.offset, offset);
      }
    }
    if (offset < to) throw logReplaced();
    count += bounds.length;
    if (bounds.length > 0) lists.push(bounds);
  }
  lists.sort((one, other) => (one[0] ?? 0) - (other[0] ?? 0));
  return { bounds: ([] as number[]).concat(...lists), generation };
}

/** The rows at or after `from` whose offsets aren't in a hole. */
export async function* liveRows(
  parts: AsyncIterable<Buffer>,
  { from, bounds }: { readonly from: number; readonly bounds: readonly number[] },
  lane: Lane,
): AsyncGenerator<Buffer, void, undefined> {
  for await (const part of parts) {
    await lane.take(part.length / 512);
    const live = Buffer.allocUnsafe(part.length);
    let bytes = 0;
    for (let at = 0; at < part.length; at = rowEnd(part, at)) {
      const offset = rowOffset(part, at);
      if (offset < from || isInside(bounds, offset)) continue;
      for (let next = at, end = rowEnd(part, at); next < end; next += 1, bytes += 1) {
        live[bytes] = part[next] ?? 0;
      }
    }
    // A view would keep the whole buffer in memory until enough rows are collected for a write.
    if (bytes > 0) yield Buffer.from(live.subarray(0, bytes));
  }
}

/** True if an odd number of bounds is at or below the offset. */
function isInside(bounds: readonly number[], offset: number): boolean {
  let [low, high] = [0, bounds.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((bounds[middle] ?? 0) <= offset) low = middle + 1;
    else high = middle;
  }
  return low % 2 === 1;
}
