/**
 * Reads records of a commit log from its segments, by offset and by time.
 *
 * The log may be trimmed during a read. The segment's file can then be missing, and the reader gets
 * `offset-trimmed`. After a rewrite, the read starts again. Any other fault in a segment is
 * reported as damage.
 */
import { crc32 } from "node:zlib";

import { present } from "../../common/assert.ts";
import { cutOut, isHole } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { DamageError, isDamage } from "../damage.ts";
import { pieceBytes } from "../record-cuts.ts";
import { batchesIn } from "./cleaning/compacted-frames.ts";
import { readPiece } from "./pieces/piece-reads.ts";
import { ordinalFrom } from "./segment.ts";
import type { Segment } from "./segment.ts";
import { isTrimmedError, offsetTrimmed } from "./trimmed.ts";

export interface ReaderParts {
  readonly log: {
    readonly startOffset: number;
    readonly endOffset: number;
    readonly generation: number;
    /** Reads from memory if it can. */
    read(offset: number, bytesMax: number): Promise<RecordBatch[]>;
  };
  /** The log's segments at this moment. */
  readonly segments: () => readonly Segment[];
  /** Called for damage that a read has found. */
  readonly noteDamage: (segment: Segment, damage: DamageError) => void;
  /** Called if a small read couldn't use the piece table, and had to read whole frames. */
  readonly noteMiss: (segment: Segment) => void;
  /** Bytes to read at once in a search by time. */
  readonly searchBytes: number;
}

export class SegmentReader {
  readonly #parts: ReaderParts;
  #searchCount = 0;

  constructor(parts: ReaderParts) {
    this.#parts = parts;
  }

  /** True during a search by time, which may read more than one segment. */
  get isSearching(): boolean {
    return this.#searchCount > 0;
  }

  /** Reads batches, starting at `offset`. The offset must be in the segment. */
  async read(segment: Segment, offset: number, bytesMax: number): Promise<RecordBatch[]> {
    const { log } = this.#parts;
    const { generation } = log;
    try {
      const read = bytesMax <= pieceBytes && segment.usesPieces ? this.#readFew : readFrom;
      return await this.watched(segment, async () => read(segment, offset, bytesMax), offset);
    } catch (error) {
      if (generation === log.generation && !this.#hasMoved(segment)) throw error;
      return await log.read(offset, bytesMax);
    }
  }

  readonly #readFew: typeof readFrom = async (segment, offset, bytesMax) =>
    // Keep the file open from `readPiece` until the fallback `readFrom` has ended, because the file
    // may be replaced between the two reads.
    segment.whileOpen(async () => {
      const few = await readPiece(segment, offset, bytesMax);
      if (few.length > 0) return trimStart(few, offset);
      const batches = await readFrom(segment, offset, bytesMax);
      this.#parts.noteMiss(segment);
      return batches;
    });

  /** True if the log has dropped an evicted segment's file, and now reads it from the bucket. */
  #hasMoved(segment: Segment): boolean {
    return segment.isEvicted && segment.isRetired && !this.#parts.segments().includes(segment);
  }

  /** Runs a read of a segment, and reports damage that it finds. */
  async watched<T>(
    segment: Segment,
    read: () => Promise<T>,
    offset = segment.baseOffset,
  ): Promise<T> {
    try {
      return await read();
    } catch (error) {
      // If the segment was trimmed during the read, a missing file isn't damage.
      const { log, noteDamage } = this.#parts;
      const { startOffset } = log;
      if (segment.endOffset <= startOffset) throw offsetTrimmed(offset, startOffset);
      if (isDamage(error)) noteDamage(segment, error);
      throw error;
    }
  }

  /** Reads a whole segment. @returns The damage in it, if there is any. */
  async findDamage(segment: Segment): Promise<DamageError | undefined> {
    try {
      await this.watched(segment, async () => readThrough(segment));
    } catch (error) {
      if (error instanceof DamageError) return error;
      if (!isTrimmedError(error)) throw error;
    }
    return undefined;
  }

  segmentOf(offset: number): Segment {
    const segments = this.#parts.segments();
    const ordinal = Math.max(0, ordinalFrom(segments, offset + 1) - 1);
    return present(segments[ordinal], "an offset in the log is in a segment");
  }

  /** The first offset whose record isn't older than `timestampMs`, or the end of the log. */
  async offsetAt(timestampMs: number): Promise<number> {
    const { log } = this.#parts;
    const { startOffset, generation } = log;
    this.#searchCount += 1;
    try {
      return Math.max(await this.#offsetAt(timestampMs), log.startOffset);
    } catch (error) {
      // If the segment was trimmed during the search, search again in the rest of the log.
      const isTrimmed = startOffset !== log.startOffset && isTrimmedError(error);
      if (!isTrimmed && generation === log.generation) throw error;
      return await this.offsetAt(timestampMs);
    } finally {
      this.#searchCount -= 1;
    }
  }

  /**
   * Finds the last segment that starts before the time. It looks at the newest segments first, in
   * growing steps, so that damage in an old segment doesn't stop a search for a recent time.
   */
  async #offsetAt(timestampMs: number): Promise<number> {
    const { log } = this.#parts;
    const segments = [...this.#parts.segments()];
    let [low, high] = [0, segments.length];
    for (let step = 1; low < high; step *= 2) {
      const middle = low === 0 ? Math.max(high >> 1, high - step) : (low + high) >> 1;
      const { baseOffset, stored } = present(segments[middle], "middle is a segment");
      const firstMs =
        stored?.firstMs ??
        (await log.read(Math.max(baseOffset, log.startOffset), 1))[0]?.timestampMs;
      if (firstMs !== undefined && firstMs < timestampMs) low = middle + 1;
      else high = middle;
    }
    const segment = segments[low - 1];
    if (segment === undefined) return log.startOffset;
    if ((segment.stored?.lastMs ?? Infinity) < timestampMs) return segment.endOffset;
    try {
      return await this.watched(segment, async () => this.#offsetIn(segment, timestampMs));
    } catch (error) {
      if (!this.#hasMoved(segment)) throw error;
      return await this.#offsetAt(timestampMs);
    }
  }

  /** Searches a segment that starts before `timestampMs`: first its file, then memory. */
  async #offsetIn(segment: Segment, timestampMs: number): Promise<number> {
    const { log, searchBytes } = this.#parts;
    let offset = Math.max(segment.baseOffset, log.startOffset);
    if (segment.writtenBytes > 0) {
      for await (const frame of segment.frames(await segment.positionBefore(timestampMs))) {
        const { header } = frame;
        for (const batch of batchesIn(frame)) {
          if (batch.timestampMs >= timestampMs) return batch.offset;
        }
        // After a trim, the log may start after this frame. The offset must not fall below that
        // start.
        offset = Math.max(offset, header.key + header.count);
      }
    }
    while (offset < log.endOffset) {
      for (const batch of await log.read(offset, searchBytes)) {
        if (batch.timestampMs >= timestampMs) return batch.offset;
        offset = batch.offset + batch.count;
      }
    }
    return log.endOffset;
  }
}

async function readFrom(
  segment: Segment,
  offset: number,
  bytesMax: number,
): Promise<RecordBatch[]> {
  const batches: RecordBatch[] = [];
  let [expected, bytes] = [offset, 0];
  for await (const frames of segment.framesFrom(offset, bytesMax)) {
    for (const frame of frames) {
      const { key, count } = frame.header;
      // The first frame may start before the offset. The others follow without gaps or repeats.
      if (batches.length > 0 ? key !== expected : key > expected) {
        throw new DamageError(
          segment.path,
          frame.position,
          `offset ${String(expected)} is missing`,
        );
      }
      for (const batch of batchesIn(frame, offset)) {
        // A hole counts as one byte. Otherwise a request for one batch could return many holes.
        bytes += isHole(batch) ? 1 : batch.records.length;
        if (batches.length > 0 && bytes > bytesMax) return trimStart(batches, offset);
        batches.push(batch);
      }
      expected = key + count;
    }
  }
  if (batches.length === 0) {
    throw new DamageError(segment.path, segment.bytes, `offset ${String(offset)} is missing`);
  }
  return trimStart(batches, offset);
}

/** Checks every frame, and the checksum of the whole segment. @throws DamageError */
async function readThrough(segment: Segment): Promise<void> {
  let checksum = 0;
  let expected = segment.baseOffset;
  for await (const { header, position, bytes } of segment.frames(0)) {
    if (header.key !== expected) {
      throw new DamageError(segment.path, position, `offset ${String(expected)} is missing`);
    }
    expected += header.count;
    checksum = crc32(bytes, checksum);
  }
  if (checksum === segment.checksum && expected === segment.endOffset) return;
  throw new DamageError(segment.path, 0, "the segment's checksum is wrong");
}

/** Reads all batches of a sealed segment, a frame at a time. @throws DamageError */
export async function* batchesOfSegment(
  segment: Segment,
): AsyncGenerator<Iterable<RecordBatch>, void, undefined> {
  let expected = segment.baseOffset;
  for await (const frame of segment.frames(0)) {
    if (frame.header.key !== expected) break;
    expected += frame.header.count;
    yield batchesIn(frame);
  }
  if (expected === segment.endOffset) return;
  throw new DamageError(segment.path, 0, `offset ${String(expected)} is missing`);
}

/** Removes the records before the offset from the first batch. */
export function trimStart(batches: RecordBatch[], offset: number): RecordBatch[] {
  const first = batches[0];
  if (first === undefined || first.offset === offset) return batches;
  const trimmed = present(cutOut(first, offset, Infinity), "the first batch has the offset");
  return [trimmed, ...batches.slice(1)];
}
