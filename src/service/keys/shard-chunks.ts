/**
 * The parts of logs that the consumers of groups have read recently, with the shard of each record.
 * Consumers that are close together share one read, one check of its checksums, and one hash of
 * each key. The first of them is the slowest, so they tend to stay together.
 *
 * Invariants: a chunk is used only while its log has had no rewrite, so it never shows a removed
 * record. The chunks of all logs share one limit, and an unused chunk is dropped within seconds.
 */
import { merged, mergedMax } from "../../common/api/merged-batch.ts";
import { setRoutineTimer } from "../../common/clock.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import { isHole, nextRecordPosition, slicesOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Lane, Steps } from "../../common/work-budget.ts";
import { shardAt } from "./shard-filter.ts";

/** A chunk counts as at least this large. That limits the number of chunks to search. */
const chunkBytesMin = 32 * 1024;
/** The memory of a part's objects. In a compacted log, it can exceed that of the records. */
const partBytes = 600;
const sweepMs = 3000;
/** The cost of hashing a key, in the units of `WorkBudget`. */
const hashWork = 1 / 32;

/** Consecutive records. For each of them, it has the shard, and the position after its bytes. */
export interface ShardedBatch {
  readonly batch: RecordBatch;
  readonly shards: Uint8Array;
  readonly ends: Uint32Array;
}

/** The records from the offset `from` up to `to`, without the holes among them. */
export interface Chunk {
  readonly from: number;
  readonly to: number;
  readonly parts: readonly ShardedBatch[];
}

/** The commit log that a chunk comes from. */
export interface ChunkSource {
  readonly generation: number;
}

interface Entry {
  readonly source: ChunkSource;
  readonly generation: number;
  readonly from: number;
  /** Until the read has ended, only its first offset is known to be in the chunk. */
  to: number;
  bytes: number;
  isUsed: boolean;
  readonly chunk: Promise<Chunk | undefined>;
}

export class ShardChunks {
  readonly #clock: Clock;
  readonly #lane: Lane;
  readonly #bytesMax: number;
  /** The oldest comes first. */
  #entries: Entry[] = [];
  #timer: Timer | undefined;

  constructor(clock: Clock, lane: Lane, bytesMax: number) {
    this.#clock = clock;
    this.#lane = lane;
    this.#bytesMax = bytesMax;
  }

  /**
   * Returns a chunk that has the offset; undefined if the offset has been trimmed.
   *
   * @param read Reads from the offset on. Other consumers may wait for it, so it must not depend on
   *   its caller.
   */
  async at(
    source: ChunkSource,
    offset: number,
    read: () => Promise<readonly RecordBatch[] | undefined>,
  ): Promise<Chunk | undefined> {
    const { generation } = source;
    const entry =
      this.#entries.findLast(
        (one) =>
          one.from <= offset &&
          offset < one.to &&
          one.source === source &&
          one.generation === generation,
      ) ?? this.#add({ source, generation, from: offset }, read);
    entry.isUsed = true;
    return entry.chunk;
  }

  #add(
    place: Pick<Entry, "source" | "generation" | "from">,
    read: () => Promise<readonly RecordBatch[] | undefined>,
  ): Entry {
    const { source, from } = place;
    const chunk = read().then(async (batches) => batches && this.#lane.run(chunkOf(from, batches)));
    const entry = { ...place, to: from + 1, bytes: 0, isUsed: true, chunk };
    // At the end of a log, each append is a chunk. These must not push out the chunks of a backlog.
    this.#keep((one) => !(one.source === source && one.bytes === chunkBytesMin));
    this.#entries.push(entry);
    const settle = (found?: Chunk): void => {
      entry.to = found?.to ?? from;
      entry.bytes = Math.max(chunkBytesMin, bytesOf(found));
      let bytes = this.#entries.reduce((sum, one) => sum + one.bytes, 0);
      while (bytes > this.#bytesMax) bytes -= this.#entries.shift()?.bytes ?? 0;
    };
    chunk.then(settle, () => settle());
    this.#sweepLater();
    return entry;
  }

  #keep(isKept: (entry: Entry) => boolean): void {
    this.#entries = this.#entries.filter(isKept);
  }

  #sweepLater(): void {
    if (this.#timer !== undefined) return;
    this.#timer = setRoutineTimer(this.#clock, sweepMs, () => {
      this.#timer = undefined;
      this.#keep(({ isUsed }) => isUsed);
      for (const entry of this.#entries) entry.isUsed = false;
      if (this.#entries.length > 0) this.#sweepLater();
    });
    this.#timer.unref?.();
  }
}

function* chunkOf(from: number, batches: readonly RecordBatch[]): Steps<Chunk> {
  const parts: ShardedBatch[] = [];
  let to = from;
  for (const whole of merged(batches)) {
    to = whole.offset + whole.count;
    for (const batch of isHole(whole) ? [] : slicesOf(whole, mergedMax.count)) {
      const { offset, count, records } = batch;
      yield 1 + count * hashWork;
      const part = { batch, shards: new Uint8Array(count), ends: new Uint32Array(count) };
      for (let ordinal = 0, at = 0; ordinal < count; ordinal += 1) {
        part.shards[ordinal] = shardAt(offset + ordinal, records, at);
        at = nextRecordPosition(records, at);
        part.ends[ordinal] = at;
      }
      parts.push(part);
    }
  }
  return { from, to, parts };
}

function bytesOf(chunk: Chunk | undefined): number {
  const sizeOf = ({ batch, shards, ends }: ShardedBatch): number =>
    partBytes + batch.records.length + shards.byteLength + ends.byteLength;
  return (chunk?.parts ?? []).reduce((sum, part) => sum + sizeOf(part), 0);
}
