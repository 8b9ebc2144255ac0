/**
 * Searches the evicted segments of a log by their records' own times (see time-index.ts).
 *
 * A segment's ref has its highest time, and its marks have that of each range. So a search reads
 * one object's index and one range, and needs to remember nothing. Only the range in which the
 * log starts may be read in vain, because its highest time may be that of a trimmed record.
 */
import type { RecordBatch } from "../../common/record.ts";
import type { StoredRef, TimeMark } from "../../storage/commit-log/bucket/remote-segments.ts";
import { latestTimeOf } from "../../storage/record-time.ts";

export interface EvictedTimesParts {
  /** The log's evicted segments, in order. */
  readonly refs: readonly StoredRef[];
  readonly startOffset: number;
  /** Undefined while this node reads the segment from its file. */
  readonly marksAt: (offset: number) => Promise<readonly TimeMark[] | undefined>;
  /** Reads the records of a range. The last slice may reach beyond `to`. */
  readonly slices: (from: number, to: number) => AsyncIterable<RecordBatch>;
}

interface TimedRange {
  readonly from: number;
  readonly to: number;
  readonly latestMs: number;
}

function latestOf({ stored }: StoredRef): number {
  return stored.latestMs ?? -Infinity;
}

async function stretchesOf(parts: EvictedTimesParts, ref: StoredRef): Promise<TimedRange[]> {
  const { baseOffset, endOffset } = ref;
  const marks = (await parts.marksAt(baseOffset)) ?? [
    { offset: baseOffset, latestMs: latestOf(ref) },
  ];
  return marks
    .map(({ offset, latestMs }, at) => ({
      ...{ from: offset, latestMs },
      to: marks[at + 1]?.offset ?? endOffset,
    }))
    .filter(({ to }) => to > parts.startOffset);
}

/** Reads the ranges that may have a record of this time or a later one, in order. */
export async function* evictedSlicesWith(
  parts: EvictedTimesParts,
  timeMs: number,
): AsyncGenerator<RecordBatch, void> {
  for (const ref of parts.refs.filter((one) => latestOf(one) >= timeMs)) {
    for (const { from, to, latestMs } of await stretchesOf(parts, ref)) {
      if (latestMs >= timeMs) yield* parts.slices(from, to);
    }
  }
}

/** The highest time of the evicted records. If it's below `timeMsMin`, any such time may come. */
export async function highestEvicted(parts: EvictedTimesParts, timeMsMin: number): Promise<number> {
  const [first, ...rest] = parts.refs;
  let highestMs = rest.reduce((highest, ref) => Math.max(highest, latestOf(ref)), -Infinity);
  if (first === undefined || latestOf(first) <= highestMs) return highestMs;
  if (first.baseOffset >= parts.startOffset || latestOf(first) < timeMsMin) return latestOf(first);
  for (const { from, to, latestMs } of (await stretchesOf(parts, first)).reverse()) {
    if (latestMs <= highestMs) continue;
    if (from >= parts.startOffset) highestMs = latestMs;
    else {
      for await (const slice of parts.slices(from, to)) {
        highestMs = Math.max(highestMs, latestTimeOf(slice));
      }
    }
  }
  return highestMs;
}
