/**
 * Checks the files of a log without opening the log or changing a segment. This lets idle named
 * logs stay closed while they are checked at startup or by the scrub.
 */
import type { ByteRange } from "../bucket/bucket.ts";
import { DamageError } from "../damage.ts";
import type { Disk } from "../disk/disk.ts";
import { unlessDamage } from "./salvage.ts";
import { Segment, firstLocalIn, logDirectory, segmentPath } from "./segment.ts";
import type { SegmentRef } from "./segment.ts";
import { SparseIndex } from "./sparse-index.ts";

function segmentOf(disk: Disk, ref: SegmentRef): Segment {
  const { log } = ref;
  return new Segment(disk, { directory: logDirectory(log), log }, ref.baseOffset).sealAs(ref);
}

/** Checks that a segment's file exists and is long enough. @throws DamageError, DiskError */
export async function checkLength(disk: Disk, ref: SegmentRef): Promise<void> {
  const segment = segmentOf(disk, ref);
  try {
    const bytes = await segment.sizeUpTo(ref.bytes);
    if (bytes >= ref.bytes) return;
    throw new DamageError(segmentPath(ref), bytes, "the file is shorter than its checkpoint says");
  } finally {
    await segment.close();
  }
}

/** Reads plain bytes of a segment's file, without checking them. @throws DamageError, DiskError */
export async function readFile(disk: Disk, ref: SegmentRef, range: ByteRange): Promise<Buffer> {
  const segment = segmentOf(disk, ref);
  return segment.readRaw(range.position, range.bytes).finally(async () => segment.close());
}

/** Writes the table of pieces for a sealed segment, unless that is damaged. @throws DiskError */
export async function writePieces(disk: Disk, ref: SegmentRef): Promise<void> {
  const segment = segmentOf(disk, ref);
  await segment
    .buildPieces()
    .catch(unlessDamage)
    .finally(async () => segment.close());
}

export interface FramesCheck {
  /** How much of the segment has reached its file. */
  readonly writtenBytes: number;
  readonly pieceBytes?: number | undefined;
  /** Awaited after each frame, to limit the rate. */
  readonly throttle?: (bytes: number) => Promise<void>;
}

/**
 * Checks the written frames of a segment. If all are written, checks the segment's checksum too.
 *
 * @returns The index of these frames.
 * @throws DamageError, DiskError
 */
export async function checkFrames(
  disk: Disk,
  ref: SegmentRef,
  { writtenBytes, throttle, pieceBytes }: FramesCheck,
): Promise<SparseIndex> {
  const index = new SparseIndex(pieceBytes);
  if (writtenBytes === 0) return index;
  const segment = segmentOf(disk, { ...ref, bytes: writtenBytes });
  let checksum = 0;
  let expected = ref.baseOffset;
  try {
    for await (const { header, position, bytes } of segment.frames(0)) {
      if (header.key !== expected) {
        throw new DamageError(segment.path, position, `offset ${String(expected)} is missing`);
      }
      expected += header.count;
      checksum = index.addValid(header, bytes);
      if (throttle !== undefined) await throttle(bytes.length);
    }
  } finally {
    await segment.close();
  }
  if (writtenBytes < ref.bytes || checksum === ref.checksum) return index;
  throw new DamageError(segment.path, 0, "the segment's checksum is wrong");
}

/**
 * Startup reads the newest segments of named logs up to this many bytes in all, so that it stays
 * quick. The scrub reads the rest.
 */
const startBytesMax = 512 * 1024 * 1024;
/** Number of files that startup checks at the same time. */
const startFilesMax = 8;

/**
 * Checks named logs at startup, as `restoreSegments` checks the default log: all files must exist
 * and be long enough, and the newest segment of each log must be intact.
 *
 * @param accept Called for each damaged segment. If it throws, the check ends with that error.
 * @returns The indexes of the segments that were read.
 */
export async function checkAtStart(
  disk: Disk,
  logs: readonly (readonly SegmentRef[])[],
  accept: (ref: SegmentRef, error: unknown) => void,
  pieceBytes?: number,
): Promise<Map<SegmentRef, SparseIndex>> {
  const indexes = new Map<SegmentRef, SparseIndex>();
  let leftBytes = startBytesMax;
  const checks = logs.flatMap((refs) =>
    refs.slice(firstLocalIn(refs)).map((ref) => {
      const isRead = ref === refs.at(-1) && ref.bytes <= leftBytes;
      if (isRead) leftBytes -= ref.bytes;
      return { ref, isRead };
    }),
  );
  for (let from = 0; from < checks.length; from += startFilesMax) {
    const some = checks.slice(from, from + startFilesMax);
    const results = await Promise.allSettled(
      some.map(async ({ ref, isRead }) => {
        if (isRead)
          indexes.set(ref, await checkFrames(disk, ref, { writtenBytes: ref.bytes, pieceBytes }));
        else await checkLength(disk, ref);
      }),
    );
    for (const [at, { ref }] of some.entries()) {
      const result = results[at];
      if (result?.status === "rejected") accept(ref, result.reason);
    }
  }
  return indexes;
}
