/**
 * Finds the first record of a log whose own time isn't older than a given one.
 *
 * Producers' times can run backwards, so a binary search doesn't work. Instead, a search skips the
 * sealed segments whose highest time is too low. It reads the segment that has the answer, and
 * perhaps the first one, whose highest time may be that of a trimmed record. A search for the
 * highest time also reads the last one.
 *
 * Of the segments that it has read, the index remembers the highest time of each MiB, so that the
 * next search reads little. It forgets them when records are removed from inside the log.
 *
 * Evicted segments are searched apart from all this (evicted-times.ts).
 *
 * Invariant: only one search of local segments runs at a time.
 */
import { ProglogError } from "../../common/errors.ts";
import { holeOf } from "../../common/holes.ts";
import { isRemoved } from "../../common/older-records.ts";
import { isHole, nextRecordPosition, slicesOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { Semaphore } from "../../common/semaphore.ts";
import { latestTimeOf, recordTime } from "../../storage/record-time.ts";
import type { Lane } from "../../common/work-budget.ts";
import type { SegmentTime } from "../../replica/kafka/segment-times.ts";
import type { LogService } from "../../service/api.ts";
import { DamageError } from "../../storage/damage.ts";
import { sliceCount } from "./batch-layout.ts";
import { evictedSlicesWith, highestEvicted } from "./evicted-times.ts";
import type { EvictedTimesParts } from "./evicted-times.ts";
import { batchesFrom } from "./partitions.ts";

const rangeBytes = 1024 * 1024;

export interface TimedOffset {
  readonly offset: number;
  readonly timeMs: number;
}

/** The records from `from` to just before `to`. */
interface TimedRange {
  readonly from: number;
  to: number;
  bytes: number;
  /** The first record with the highest time. It may have been trimmed since. */
  latest: TimedOffset;
}

export interface TimeIndexParts {
  readonly records: LogService;
  /** The log's sealed segments, in order. */
  readonly sealed: () => Promise<readonly SegmentTime[]>;
  readonly evicted: () => Pick<EvictedTimesParts, "refs" | "marksAt">;
  /** Changes whenever a segment of the log is rewritten. */
  readonly generation: () => number;
  readonly lane: Lane;
  /** Ends a search that has started. */
  readonly stopping: AbortSignal;
}

const nothing: TimedOffset = { offset: -1, timeMs: -Infinity };

export class TimeIndex {
  readonly #parts: TimeIndexParts;
  /** Each connection waits for at most one search. */
  readonly #searches = new Semaphore({ placesMax: 1, waitingMax: Infinity });
  /** By the base offset of their segment. They have no gaps, and may reach beyond its end. */
  readonly #ranges = new Map<number, TimedRange[]>();
  /** The log's generation before the first of these ranges was read. */
  #generation = 0;

  constructor(parts: TimeIndexParts) {
    this.#parts = parts;
  }

  /**
   * Searches the records that the log has now.
   *
   * @param wanted A time, or "highest" for the first record with the highest time.
   * @param signal Only ends the wait for other searches. A search that has started goes on, so that
   *   it's quick when the client asks again.
   * @returns Undefined if all records are older.
   * @throws ProglogError, or the reason of a signal.
   */
  async find(wanted: number | "highest", signal: AbortSignal): Promise<TimedOffset | undefined> {
    for (;;) {
      try {
        return await this.#search(wanted, signal);
      } catch (error) {
        // After a trim, the search starts again with what is left.
        if (!(error instanceof ProglogError) || error.code !== "offset-trimmed") throw error;
      }
    }
  }

  async #search(wanted: number | "highest", signal: AbortSignal): Promise<TimedOffset | undefined> {
    const slices = this.#slices.bind(this);
    const evicted = { ...this.#parts.evicted(), startOffset: this.#startOffset, slices };
    const firstEvicted = async (timeMs: number): Promise<TimedOffset | undefined> => {
      for await (const slice of evictedSlicesWith(evicted, timeMs)) {
        const found = firstIn(slice, timeMs);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    const local = async (): Promise<TimedOffset | undefined> =>
      this.#searches.run(signal, async () => {
        const segments = await this.#segments(evicted.refs.at(-1)?.endOffset ?? 0);
        return wanted === "highest" ? this.#highest(segments) : this.#first(segments, wanted);
      });
    if (wanted !== "highest") return (await firstEvicted(wanted)) ?? local();
    const best = await local();
    const { timeMs } = best ?? nothing;
    const highestMs = await highestEvicted(evicted, timeMs);
    return highestMs < timeMs || highestMs === -Infinity
      ? best
      : ((await firstEvicted(highestMs)) ?? best);
  }

  get #startOffset(): number {
    return this.#parts.records.bounds().startOffset;
  }

  /** The segments from an offset on. The highest time of the last one isn't known. */
  async #segments(from: number): Promise<readonly SegmentTime[]> {
    const generation = this.#parts.generation();
    if (generation !== this.#generation) this.#ranges.clear();
    this.#generation = generation;
    const { endOffset } = this.#parts.records.bounds();
    const sealed = await this.#parts.sealed().catch(noneIfDamaged);
    const active = { baseOffset: sealed.at(-1)?.endOffset ?? from, endOffset, latestMs: Infinity };
    const startOffset = Math.max(from, this.#startOffset);
    const segments = [...sealed, active].filter((one) => one.endOffset > startOffset);
    const kept = new Set(segments.map(({ baseOffset }) => baseOffset));
    for (const base of this.#ranges.keys()) if (!kept.has(base)) this.#ranges.delete(base);
    return segments;
  }

  async #first(segments: readonly SegmentTime[], timeMs: number): Promise<TimedOffset | undefined> {
    for (const segment of segments.filter(({ latestMs }) => latestMs >= timeMs)) {
      for await (const slice of this.#slicesWith(segment, timeMs)) {
        const found = firstIn(slice, timeMs);
        if (found !== undefined) return found;
      }
    }
    return undefined;
  }

  /** Reads the parts of a segment that may have a record of this time or a later one. */
  async *#slicesWith(segment: SegmentTime, timeMs: number): AsyncGenerator<RecordBatch, void> {
    for (const { from, to, latest } of this.#rangesOf(segment)) {
      if (latest.timeMs >= timeMs) yield* this.#slices(from, to);
    }
    for await (const slice of this.#unseen(segment)) {
      this.#note(segment, slice);
      yield slice;
    }
  }

  /** Reads the segments from the highest time down, until none of the rest can be better. */
  async #highest(segments: readonly SegmentTime[]): Promise<TimedOffset | undefined> {
    const hopes = segments.map((one) => ({ ...one, offset: one.baseOffset, timeMs: one.latestMs }));
    let best = nothing;
    for (const segment of hopes.sort(byRank)) {
      if (byRank(best, segment) < 0) break;
      for await (const slice of this.#unseen(segment)) this.#note(segment, slice);
      for (const range of this.#rangesOf(segment)) {
        if (range.latest.offset < this.#startOffset) await this.#refresh(range);
        if (byRank(range.latest, best) < 0) best = range.latest;
      }
    }
    return best === nothing ? undefined : best;
  }

  /** Finds the highest time among the records of a range that aren't trimmed. */
  async #refresh(range: TimedRange): Promise<void> {
    let latest = nothing;
    for await (const slice of this.#slices(range.from, range.to)) {
      latest = latestWith(latest, slice);
    }
    range.latest = latest;
  }

  #rangesOf({ baseOffset }: SegmentTime): TimedRange[] {
    return this.#ranges.getOrInsert(baseOffset, []);
  }

  /** Reads the part of a segment that has no ranges yet. */
  #unseen(segment: SegmentTime): AsyncGenerator<RecordBatch, void> {
    const from = this.#rangesOf(segment).at(-1)?.to ?? segment.baseOffset;
    return this.#slices(from, segment.endOffset);
  }

  /** Adds the next slice of a segment to its ranges. */
  #note(segment: SegmentTime, slice: RecordBatch): void {
    const ranges = this.#rangesOf(segment);
    let last = ranges.at(-1);
    if (last === undefined || last.bytes >= rangeBytes) {
      last = { from: slice.offset, to: slice.offset, bytes: 0, latest: nothing };
      ranges.push(last);
    }
    last.to = slice.offset + slice.count;
    last.bytes += slice.records.length;
    last.latest = latestWith(last.latest, slice);
  }

  /** Starts later if `from` has been trimmed. The last slice may reach beyond `to`. */
  async *#slices(from: number, to: number): AsyncGenerator<RecordBatch, void> {
    const { records, lane, stopping } = this.#parts;
    const offset = Math.max(from, this.#startOffset);
    if (offset >= to) return;
    for await (const batch of batchesFrom(records, offset)) {
      // No search may find a stub.
      const stored = isRemoved(batch)
        ? holeOf(batch.offset, batch.count, batch.timestampMs)
        : batch;
      for (const slice of slicesOf(stored, sliceCount)) {
        await lane.take(isHole(slice) ? 1 : 1 + slice.count / 64 + slice.records.length / 16_384);
        stopping.throwIfAborted();
        yield slice;
        if (slice.offset + slice.count >= to) return;
      }
    }
  }
}

/** The log then counts as one segment, so a search only fails if it reaches the damage. */
function noneIfDamaged(error: unknown): SegmentTime[] {
  if (error instanceof DamageError) return [];
  throw error;
}

/** Sorts the highest time first, and equal times by their offsets. */
function byRank(one: TimedOffset, other: TimedOffset): number {
  return one.timeMs === other.timeMs ? one.offset - other.offset : other.timeMs - one.timeMs;
}

function firstIn(slice: RecordBatch, timeMs: number): TimedOffset | undefined {
  for (let [ordinal, at] = [0, 0]; at < slice.records.length; ordinal += 1) {
    const ownMs = recordTime(slice, at);
    if (ownMs >= timeMs) return { offset: slice.offset + ordinal, timeMs: ownMs };
    at = nextRecordPosition(slice.records, at);
  }
  return undefined;
}

/** The first record with the highest time, of an earlier one and those of a slice. */
function latestWith(earlier: TimedOffset, slice: RecordBatch): TimedOffset {
  const latestMs = latestTimeOf(slice);
  return latestMs > earlier.timeMs ? (firstIn(slice, latestMs) ?? earlier) : earlier;
}
