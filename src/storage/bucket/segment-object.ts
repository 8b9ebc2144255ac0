/**
 * The object of a sealed segment. `StoredSegment` has the sizes of its parts.
 *
 *     the segment's plain bytes, or a compressed file of them (compressed-file.ts)
 *     the index, big-endian
 *          u32  number of marks
 *          for each mark: f64 offset, f64 position, f64 timestamp, f64 highest time up to the next
 *          an index file (sparse-index.ts)
 *          u32  CRC-32 of this part
 *     the keys (segment-keys.ts), if the log keeps an index by key
 *     u32  the object's checksum (objects.ts)
 */
import { crc32 } from "node:zlib";

import { present } from "../../common/assert.ts";
import { batchesIn } from "../commit-log/cleaning/compacted-frames.ts";
import { writeCompressed } from "../commit-log/compressed-file.ts";
import type { CompressBlocks } from "../commit-log/compressed-file.ts";
import type { RemoteIndex, TimeMark } from "../commit-log/bucket/remote-segments.ts";
import type { StoredSegment } from "../commit-log/segment-ref.ts";
import type { SegmentRef } from "../commit-log/segment.ts";
import { SparseIndex } from "../commit-log/sparse-index.ts";
import type { DiskFile } from "../disk/disk.ts";
import { frameBytesOf, readHeader } from "../frame.ts";
import type { KeyWidth } from "../keys/key-width.ts";
import { latestTimeOf } from "../record-time.ts";
import { checksumBytes, withChecksumInSteps } from "./objects.ts";
import { SegmentKeysBuilder } from "./segment-keys.ts";

const markBytes = 32;
const markSpacingBytes = 256 * 1024;

export interface SegmentSource {
  readonly name: string;
  readonly ref: SegmentRef;
  /** All plain bytes of the segment. They must match its checksum. */
  readonly plain: Buffer;
  /** Undefined if the log has no index by key. */
  readonly keyWidth: KeyWidth | undefined;
  /** Without it, the object has the plain bytes. */
  readonly compress: CompressBlocks | undefined;
  /** Awaited between steps, with the work that was done in the units of `WorkBudget`. */
  readonly pause: (work: number) => Promise<void>;
}

export interface SegmentObject {
  readonly stored: StoredSegment;
  readonly buffers: readonly Buffer[];
}

/** The size of a segment's whole object. */
export function objectBytesOf({ storeBytes, indexBytes, keysBytes }: StoredSegment): number {
  return storeBytes + indexBytes + keysBytes + checksumBytes;
}

/** Makes the object of a segment, in memory. */
export async function buildSegmentObject(source: SegmentSource): Promise<SegmentObject> {
  const { name, plain, compress, pause } = source;
  const keysBuilder = source.keyWidth && new SegmentKeysBuilder(source.keyWidth);
  const { index, times } = await describe(source, keysBuilder);
  const store = compress === undefined ? [plain] : await compressed(plain, compress);
  const keys = keysBuilder?.finish() ?? [];
  const steps = withChecksumInSteps(name, [...store, index, ...keys]);
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) await pause(step.value);
  const sizes = { storeBytes: sizeOf(store), indexBytes: index.length, keysBytes: sizeOf(keys) };
  const stored = { name, ...sizes, isCompressed: compress !== undefined, ...times };
  return { stored, buffers: step.value };
}

function sizeOf(buffers: readonly Buffer[]): number {
  return buffers.reduce((sum, { length }) => sum + length, 0);
}

async function describe(
  { ref, plain, pause }: SegmentSource,
  keysBuilder: SegmentKeysBuilder | undefined,
): Promise<{ index: Buffer; times: Pick<StoredSegment, "firstMs" | "lastMs" | "latestMs"> }> {
  const index = new SparseIndex();
  const marks: { -readonly [Field in keyof TimeMark]: number }[] = [];
  let [lastMs, latestMs, work] = [0, -Infinity, 0];
  for (let position = 0; position < plain.length;) {
    const header = present(readHeader(plain, position), "an intact segment consists of frames");
    const { key: offset, timestampMs } = header;
    const bytes = plain.subarray(position, position + frameBytesOf(header));
    index.add(offset - ref.baseOffset, position);
    if (position >= (marks.at(-1)?.position ?? -Infinity) + markSpacingBytes) {
      marks.push({ offset, position, timestampMs, latestMs: -Infinity });
    }
    const mark = present(marks.at(-1), "the first frame has a mark");
    for (const batch of batchesIn({ header, bytes })) {
      lastMs = batch.timestampMs;
      mark.latestMs = Math.max(mark.latestMs, latestTimeOf(batch));
      latestMs = Math.max(latestMs, mark.latestMs);
      keysBuilder?.add(batch);
    }
    position += bytes.length;
    work += 0.25 + Math.min(header.count, bytes.length / 8) / (keysBuilder ? 32 : 200);
    if (work < 100) continue;
    await pause(work);
    work = 0;
  }
  const firstMs = marks[0]?.timestampMs ?? 0;
  const times = { firstMs, lastMs, ...(latestMs > -Infinity && { latestMs }) };
  return { index: encodeIndex(ref, { index, marks }), times };
}

function encodeIndex(ref: SegmentRef, { index, marks }: RemoteIndex): Buffer {
  const head = Buffer.alloc(4 + marks.length * markBytes);
  let at = head.writeUInt32BE(marks.length);
  for (const { offset, position, timestampMs, latestMs } of marks) {
    for (const value of [offset, position, timestampMs, latestMs]) {
      at = head.writeDoubleBE(value, at);
    }
  }
  const part = Buffer.concat([head, index.encode(ref), Buffer.alloc(4)]);
  part.writeUInt32BE(crc32(part.subarray(0, -4)), part.length - 4);
  return part;
}

/** @returns undefined if the bytes aren't the index of this segment's object. */
export function decodeIndex(ref: SegmentRef, part: Buffer): RemoteIndex | undefined {
  const body = part.subarray(0, -4);
  if (body.length < 4 || crc32(body) !== part.readUInt32BE(body.length)) return undefined;
  const marks = Array.from({ length: body.readUInt32BE(0) }, (_, nth) => {
    const field = (at: number): number => body.readDoubleBE(4 + nth * markBytes + at * 8);
    const [offset, position] = [field(0), field(1)];
    return { offset, position, timestampMs: field(2), latestMs: field(3) };
  });
  const index = SparseIndex.decode(body.subarray(4 + marks.length * markBytes), ref);
  return index && { index, marks };
}

async function compressed(plain: Buffer, compress: CompressBlocks): Promise<Buffer[]> {
  const parts: Buffer[] = [];
  const memory: Pick<DiskFile, "write" | "sync"> = {
    write: (position, buffers, done) => {
      // A block is a small part of a large buffer, which a copy frees. The head is written last.
      parts.splice(position === 0 ? 0 : parts.length, 0, Buffer.concat(buffers));
      done(undefined);
    },
    sync: (done) => done(undefined),
  };
  const read = async (position: number, bytes: number): Promise<Buffer> =>
    Promise.resolve(plain.subarray(position, position + bytes));
  await writeCompressed(memory, { bytes: plain.length, read, compress });
  return parts;
}
