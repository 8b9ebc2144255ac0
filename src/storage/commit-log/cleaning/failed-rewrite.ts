/**
 * Salvages the intact records if a rewrite finds damage that no other member can repair. The old
 * segments have left the log by then, and their files will be deleted.
 *
 * Invariant: the result has no frame for the offsets that couldn't be read. So it counts as damaged
 * until an operator gives those up (ADR-0014). It has every other record, and may therefore be
 * longer than its entry says: the header after a gap may be larger than what is lost.
 */
import type { RecordBatch } from "../../../common/record.ts";
import { batchesIn, CompactedFrames, removedBy } from "./compacted-frames.ts";
import type { Segment, SegmentRef } from "../segment.ts";
import { intactFrames, readableOf } from "../salvage.ts";

/** @returns The bytes of the new file; undefined if no old frame is damaged. @throws DiskError */
export async function salvageRewrite(
  inputs: readonly Segment[],
  output: SegmentRef,
  runs: readonly number[],
): Promise<Buffer | undefined> {
  const batches: RecordBatch[] = [];
  for (const input of inputs) {
    for (const frame of intactFrames(input.ref, await readableOf(input))) {
      for (const batch of batchesIn(frame)) batches.push(batch);
    }
    input.pause();
  }
  const count = batches.reduce((sum, batch) => sum + batch.count, 0);
  if (count === output.endOffset - output.baseOffset) return undefined;
  const frames = framesOf(batches, output, runs);
  const bytes = frames.reduce((sum, { length }) => sum + length, 0);
  return Buffer.concat(frames, Math.max(bytes, output.bytes));
}

function framesOf(
  batches: readonly RecordBatch[],
  output: SegmentRef,
  runs: readonly number[],
): Buffer[] {
  const frames = new CompactedFrames(output, removedBy(output.baseOffset, runs));
  for (const batch of batches) {
    frames.skipTo(batch.offset);
    frames.add(batch);
  }
  frames.finish();
  return frames.take();
}
