/**
 * Reads a few records from one piece of a segment.
 *
 * It never decides that something is damaged. If a check fails, the caller reads whole frames.
 */
import { crc32 } from "node:zlib";

import type { RecordBatch } from "../../../common/record.ts";
import { frameBytesOf, isStoredBodyValid, readHeader, skipFramesBelow } from "../../frame.ts";
import { batchesIn } from "../cleaning/compacted-frames.ts";
import { isFrameOf } from "../segment.ts";
import type { Segment } from "../segment.ts";

/** @returns Batches from the one that has the offset; none if whole frames have to be read. */
export async function readPiece(
  segment: Segment,
  offset: number,
  bytesMax: number,
): Promise<RecordBatch[]> {
  const found = await segment.pieceAt(offset);
  if (found === undefined) return [];
  const [{ start, end, timestampMs }, records] = found;
  if (timestampMs === undefined) return batchesFrom(segment, records, { offset, bytesMax });
  const isWhole = records.length === end.position - start.position;
  if (!isWhole || crc32(records, start.crc) !== end.crc) return [];
  const count = end.offset - start.offset;
  return [{ offset: segment.baseOffset + start.offset, count, timestampMs, records }];
}

function batchesFrom(
  { id }: Segment,
  frames: Buffer,
  { offset, bytesMax }: Readonly<Record<"offset" | "bytesMax", number>>,
): RecordBatch[] {
  const batches: RecordBatch[] = [];
  let next = offset;
  let bytes = 0;
  for (let at = skipFramesBelow(frames, offset); bytes === 0 || bytes < bytesMax;) {
    const header = readHeader(frames, at);
    if (header === undefined || !isFrameOf(id, header) || !isStoredBodyValid(frames, at, header))
      break;
    if (bytes > 0 ? header.key !== next : header.key > next) break;
    for (const batch of batchesIn({ header, bytes: frames.subarray(at) }, offset)) {
      // Count a hole as one byte. Otherwise a request for one batch could return many holes.
      bytes += Math.max(1, batch.records.length);
      if (batches.length > 0 && bytes > bytesMax) return batches;
      batches.push(batch);
    }
    next = header.key + header.count;
    at += frameBytesOf(header);
  }
  return batches;
}
