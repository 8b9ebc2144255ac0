/**
 * Replaces a damaged segment with its salvaged frames, on all members.
 *
 * Invariant: the leader's file, or a new object, has all surviving frames before a rewrite is
 * proposed. So a member whose own file has further damage can fetch the new segment.
 */
import { ProglogError } from "../../common/errors.ts";
import { isHole, slicesOf } from "../../common/record.ts";
import type { Replica } from "../../replica/replica.ts";
import type { RewriteChange } from "../../state-machine/cleaning/table.ts";
import { CompactedFrames } from "../../storage/commit-log/cleaning/compacted-frames.ts";
import { batchesAround, intactFrames } from "../../storage/commit-log/salvage.ts";
import { isEvicted, segmentId } from "../../storage/commit-log/segment.ts";
import { SparseIndex } from "../../storage/commit-log/sparse-index.ts";
import { writeAll } from "../../storage/disk/disk.ts";
import type { Offloading } from "../bucket/offloading.ts";
import type { SalvagedSegment } from "./salvage.ts";

export interface ReplaceSegmentParts {
  readonly replica: Replica;
  readonly withObject: Offloading["withObject"];
  /** Aborts when the term ends. */
  readonly signal: AbortSignal;
}

const sliceCount = 4096;

/** The segment must be sealed. @returns False if it has changed meanwhile. */
export async function replaceSegment(
  parts: ReplaceSegmentParts,
  salvaged: SalvagedSegment,
): Promise<boolean> {
  const { replica, withObject, signal } = parts;
  const { ref, gaps, isBetter } = salvaged;
  const propose = async (change: RewriteChange): Promise<boolean> => {
    signal.throwIfAborted();
    return replica.change("cleaning", change, Infinity);
  };
  if (isEvicted(ref)) {
    const { change, frames } = await plan(replica, salvaged);
    const { stored: _, ...fresh } = { ...ref, ...change.result };
    return withObject(fresh, Buffer.concat(frames), async (stored) =>
      propose({ ...change, stored }),
    );
  }
  if ((replica.disk.freeBytes ?? Infinity) < 2 * ref.bytes) {
    throw new ProglogError(
      "disk-full",
      "The leader doesn't have enough disk space for a new segment. Free some space.",
    );
  }
  if (isBetter) await replaceFile(replica, salvaged);
  return gaps.length === 0 || propose((await plan(replica, salvaged)).change);
}

async function replaceFile(
  { logs, budget }: Replica,
  { ref, plain }: SalvagedSegment,
): Promise<void> {
  const index = new SparseIndex();
  index.add(0, 0);
  for (const { header, position, bytes } of intactFrames(ref, plain)) {
    if (position > 0) index.add(header.key - ref.baseOffset, position);
    await budget.lane("background").take(0.25 + bytes.length / 8192);
  }
  await logs.at(ref.log).replaceSegment(ref, async (tempFile) => {
    await writeAll(tempFile, 0, plain);
    return index;
  });
}

async function plan(
  replica: Replica,
  salvaged: SalvagedSegment,
): Promise<{ change: RewriteChange; frames: Buffer[] }> {
  const { ref, plain, gaps } = salvaged;
  const { log, baseOffset } = ref;
  const runs = gaps.flatMap(({ from, to }, at) => [
    from - (gaps[at - 1]?.to ?? baseOffset),
    to - from,
  ]);
  const lost = { firstMs: await firstMsOf(replica, salvaged) };
  const generation = replica.status().lastIndex + 1;
  const frames = new CompactedFrames(segmentId(log, baseOffset, generation), () => false);
  for (const batch of batchesAround(ref, plain, { ...lost, runs })) {
    for (const slice of slicesOf(batch, sliceCount)) {
      frames.add(slice);
      const work = (isHole(slice) ? 1 : 4 + slice.count) / 32 + slice.records.length / 8192;
      await replica.budget.lane("background").take(work);
    }
  }
  frames.finish();
  const result = { generation, bytes: frames.bytes, checksum: frames.checksum };
  const inputs = [[baseOffset, ref.generation ?? 0]] as const;
  const change = { type: "rewrite", log, settings: {}, inputs, runs, result, lost } as const;
  return { change, frames: frames.take() };
}

/**
 * The timestamp for a hole at the segment's start. It's a neighbour's, to keep timestamps
 * monotonic.
 */
async function firstMsOf({ logs }: Replica, { ref, plain }: SalvagedSegment): Promise<number> {
  const [first] = intactFrames(ref, plain);
  const known = ref.stored?.firstMs ?? first?.header.timestampMs;
  if (known !== undefined) return known;
  for (const offset of [ref.baseOffset - 1, ref.endOffset]) {
    // A neighbour may be trimmed or damaged too.
    const [batch] = await logs
      .at(ref.log)
      .read(offset, 1)
      .catch(() => []);
    if (batch !== undefined) return batch.timestampMs;
  }
  return 0;
}
