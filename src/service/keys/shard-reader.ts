/**
 * Reads the records of some shards, for one consumer of a group (ADR-0123).
 *
 * Among many consumers, each has only a few records in a chunk. So one call goes through several
 * chunks, until its records are worth a message.
 *
 * Invariant: the reader skips an offset only if it has seen the record, or a hole.
 */
import { shardCount } from "../../common/api/cursors/shares.ts";
import type { Shards } from "../../common/api/keys/keys.ts";
import { mergedMax, withDeltas } from "../../common/api/merged-batch.ts";
import { timestampOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Lane } from "../../common/work-budget.ts";
import { progressTo } from "./match-reader.ts";
import type { Chunk, ShardedBatch } from "./shard-chunks.ts";

/** A call returns after this many chunks, even without records, so that progress is reported. */
const chunksMax = 32;
/** The cost of looking at a record's shard, and of copying bytes, in the units of `WorkBudget`. */
const recordWork = 1 / 512;
const bytesPerWork = 16 * 1024;

export interface ShardReaderParts {
  readonly shards: Shards;
  /** Returns a chunk that has the offset; undefined if the offset has been trimmed. */
  readonly chunkAt: (offset: number) => Promise<Chunk | undefined>;
  /** True if the log has the offset, and can read it without the bucket. */
  readonly isAtHand: (offset: number) => boolean;
  readonly lane: Pick<Lane, "take">;
}

export class ShardReader {
  readonly #parts: ShardReaderParts;
  /** For each shard, the first offset that the consumer wants. */
  readonly #firsts = new Float64Array(shardCount).fill(Infinity);

  constructor(parts: ShardReaderParts) {
    this.#parts = parts;
    for (const [shard, offset] of parts.shards) this.#firsts[shard] = offset;
  }

  /**
   * Reads from an offset, which must be below the end of the log, up to `end` at most.
   *
   * @returns Batches that may have deltas, followed by an empty batch that says where to continue;
   *   undefined if the offset has been trimmed.
   */
  async next(offset: number, end: number): Promise<RecordBatch[] | undefined> {
    const { chunkAt, isAtHand, lane } = this.#parts;
    const batches: RecordBatch[] = [];
    let [next, bytes] = [offset, 0];
    let chunk = await chunkAt(offset);
    if (chunk === undefined) return undefined;
    for (let count = 1; chunk !== undefined; count += 1) {
      let work = 0;
      for (const part of chunk.parts) {
        const batch = this.#pick(part, next, end);
        const { length } = batch?.records ?? [];
        if (batch !== undefined) batches.push(batch);
        bytes += length;
        work += 1 + part.batch.count * recordWork + length / bytesPerWork;
      }
      next = Math.min(chunk.to, end);
      const turn = lane.take(work);
      if (turn !== undefined) await turn;
      const isEnough = bytes >= mergedMax.bytes || count === chunksMax || next === end;
      if (isEnough || !isAtHand(next)) break;
      // The consumer gets the records before an error. The next call then meets that error.
      chunk = await chunkAt(next).catch(() => undefined);
    }
    return [...batches, progressTo(next)];
  }

  /** Copies the wanted records, so that a slow consumer doesn't keep the whole chunk in memory. */
  #pick({ batch, shards, ends }: ShardedBatch, from: number, to: number): RecordBatch | undefined {
    const firsts = this.#firsts;
    const offsets: number[] = [];
    let bytes = 0;
    const end = Math.min(batch.count, to - batch.offset);
    for (let ordinal = Math.max(0, from - batch.offset); ordinal < end; ordinal += 1) {
      if (batch.offset + ordinal < (firsts[shards[ordinal] ?? 0] ?? 0)) continue;
      offsets.push(batch.offset + ordinal);
      bytes += (ends[ordinal] ?? 0) - (ordinal === 0 ? 0 : (ends[ordinal - 1] ?? 0));
    }
    const [offset] = offsets;
    if (offset === undefined) return undefined;
    const records = Buffer.allocUnsafe(bytes);
    const times: number[] = [];
    let at = 0;
    for (const one of offsets) {
      const ordinal = one - batch.offset;
      at += batch.records.copy(records, at, ordinal === 0 ? 0 : ends[ordinal - 1], ends[ordinal]);
      times.push(timestampOf(batch, ordinal));
    }
    const timestampMs = times[0] ?? 0;
    return withDeltas({ offset, count: offsets.length, timestampMs, records }, offsets, times);
  }
}
