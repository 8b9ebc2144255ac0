/**
 * Saves what it can if a rewrite meets damage on a node that nobody can repair. The old segments
 * have left the log by then, and their files will be deleted.
 *
 * Invariant: the result has no frame for the offsets that couldn't be read. So it counts as damaged
 * until an operator gives those up (ADR-0063).
 */
import type { RecordBatch } from "../../common/record.js";
import type { Segment, SegmentRef } from "./segment.js";
import { batchesIn, removedBy, SurvivorFrames } from "./survivors.js";
import { intactFrames, readableOf } from "./salvage.js";

/** @returns The bytes of the new file; undefined if no old frame is damaged. @throws DiskError */
export async function remainsOfRewrite(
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
  for (;;) {
    const frames = framesOf(batches, output, runs);
    let excess = frames.reduce((sum, { length }) => sum + length, -output.bytes);
    if (excess <= 0) return Buffer.concat(frames, output.bytes);
    // The header after a gap may be larger than what is lost, and the entry has fixed the size.
    while (excess > 0) excess -= batches.pop()?.records.length ?? excess;
  }
}

function framesOf(
  batches: readonly RecordBatch[],
  output: SegmentRef,
  runs: readonly number[],
): Buffer[] {
  const frames = new SurvivorFrames(output, removedBy(output.baseOffset, runs));
  for (const batch of batches) {
    frames.skipTo(batch.offset);
    frames.add(batch);
  }
  frames.finish();
  return frames.take();
}
