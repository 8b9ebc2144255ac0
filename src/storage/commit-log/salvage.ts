/**
 * Finds what is left of a damaged segment: the frames that are intact in any of its copies.
 *
 * All copies have the same frames at the same positions. So each further copy is read only where
 * the earlier ones have left gaps. The whole segment is in memory.
 *
 * Invariant: `batchesAround` returns the same batches for any copy that has all surviving frames,
 * regardless of the bytes in the damaged ranges. Changing its output needs a new disk format
 * (ADR-0014).
 */
import { holeOf } from "../../common/holes.ts";
import type { RecordBatch } from "../../common/record.ts";
import { isDamage } from "../damage.ts";
import { frameAlignmentBytes, frameBytesOf, isStoredBodyValid, readHeader } from "../frame.ts";
import { batchesIn, removedBy } from "./cleaning/compacted-frames.ts";
import { blockBytes } from "./compressed-file.ts";
import { isFrameOf } from "./segment.ts";
import type { LocatedFrame, Segment, SegmentRef } from "./segment.ts";

/** Reads exactly these plain bytes of a copy. @returns undefined if it lacks any of them. */
export type ReadCopy = (position: number, bytes: number) => Promise<Buffer | undefined>;

/** Adjacent frames of a segment: the offsets `from` to before `to`, and where they are stored. */
export type FrameRange = Readonly<Record<"from" | "to" | "position" | "endPosition", number>>;

/** What a rewrite says about lost records. */
export interface Loss {
  /** The lost offsets, in the format of `removedBy`. Each run consists of whole frames. */
  readonly runs: readonly number[];
  /** The timestamp of a hole at the start of the segment. */
  readonly firstMs: number;
}

export function wholeOf(ref: SegmentRef, bytes = ref.bytes): FrameRange {
  return { from: ref.baseOffset, to: ref.endOffset, position: 0, endPosition: bytes };
}

/** A `catch` handler for a `ReadCopy`, which turns damage into undefined. */
export function unlessDamage(error: unknown): undefined {
  if (!isDamage(error)) throw error;
  return undefined;
}

/** Copies the readable bytes of a range into `plain`, and leaves the others as they are. */
export async function readInto(plain: Buffer, read: ReadCopy, range: FrameRange): Promise<void> {
  for (let { position } = range; position < range.endPosition;) {
    // A compressed file fails every read that touches a damaged block.
    const bytes = Math.min(range.endPosition - position, blockBytes - (position % blockBytes));
    const block = (await read(position, bytes)) ?? (await readStart(read, position, bytes));
    block?.copy(plain, position);
    position += bytes;
  }
}

/** Finds the longest readable prefix of a range by binary search, for a copy that ends early. */
async function readStart(read: ReadCopy, position: number, tooMany: number): ReturnType<ReadCopy> {
  let longest = await read(position, 1);
  for (let high = tooMany; longest !== undefined && longest.length + 1 < high;) {
    const middle = (longest.length + high) >> 1;
    const part = await read(position, middle);
    if (part === undefined) high = middle;
    else longest = part;
  }
  return longest;
}

/** The intact frames in a range, in order. After a damaged header, it searches for the next. */
export function* intactFrames(
  ref: SegmentRef,
  plain: Buffer,
  range = wholeOf(ref, plain.length),
): Generator<LocatedFrame, void> {
  let { from: offset, position } = range;
  let latestMs = 0;
  while (position < range.endPosition) {
    const header = readHeader(plain, position);
    const isInPlace =
      header !== undefined &&
      isFrameOf(ref, header) &&
      header.key >= offset &&
      header.key + header.count <= range.to &&
      header.timestampMs >= latestMs &&
      position + frameBytesOf(header) <= range.endPosition;
    if (!isInPlace) {
      position += frameAlignmentBytes;
      continue;
    }
    const bytes = plain.subarray(position, position + frameBytesOf(header));
    if (isStoredBodyValid(bytes, 0, header)) yield { header, position, bytes };
    position += bytes.length;
    offset = header.key + header.count;
    latestMs = header.timestampMs;
  }
}

/** The batches of a segment, with holes in place of lost and of damaged frames. */
export function* batchesAround(
  ref: SegmentRef,
  plain: Buffer,
  { runs, firstMs }: Loss,
): Generator<RecordBatch, void> {
  const isLost = removedBy(ref.baseOffset, runs);
  let offset = ref.baseOffset;
  let latestMs = firstMs;
  for (const frame of intactFrames(ref, plain)) {
    const { key, count } = frame.header;
    if (isLost(key, frame.bytes, 0)) continue;
    if (key > offset) yield holeOf(offset, key - offset, latestMs);
    for (const batch of batchesIn(frame)) {
      latestMs = batch.timestampMs;
      yield batch;
    }
    offset = key + count;
  }
  if (offset < ref.endOffset) yield holeOf(offset, ref.endOffset - offset, latestMs);
}

/** As `batchesOfSegment`, for a rewrite that gives up lost records. @throws DiskError */
export async function* salvagedBatches(
  segment: Segment,
  loss: Loss,
): AsyncGenerator<Iterable<RecordBatch>, void, undefined> {
  yield batchesAround(segment.ref, await readableOf(segment), loss);
}

/**
 * The plain bytes of a segment from a position on, with zeros for those that can't be read. They
 * include what a failed rewrite has left beyond the segment's size.
 *
 * @throws DiskError
 */
export async function readableOf(segment: Segment, from = 0): Promise<Buffer> {
  const { ref } = segment;
  const mayBeLonger = segment.generation > 0 && segment.isSealed && !segment.isEvicted;
  const fileBytes = mayBeLonger ? await segment.size().catch(unlessDamage) : undefined;
  const plain = Buffer.alloc(Math.max(ref.bytes, fileBytes ?? 0) - from);
  const read: ReadCopy = async (position, bytes) =>
    segment.readRaw(from + position, bytes).catch(unlessDamage);
  await readInto(plain, read, wholeOf(ref, plain.length));
  return plain;
}
