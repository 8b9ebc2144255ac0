/**
 * Handles the segments that have no file after a restore has replayed the journal. It downloads
 * them, or accepts the loss of their records, whose offsets then become holes.
 */
import { crc32 } from "node:zlib";

import { holeOf } from "../../common/holes.ts";
import { allSegments } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import { withSegments } from "../../storage/bucket/bucket-state.ts";
import { CompactedFrames } from "../../storage/commit-log/cleaning/compacted-frames.ts";
import { bytesIn, generationOf, logDirectory } from "../../storage/commit-log/segment.ts";
import { segmentId, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import { DiskError, removeIfThere, syncFile, writeAll } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import { Replay } from "../replay.ts";
import type { ReplayParts } from "../replay.ts";
import { asDamage } from "./bucket-calls.ts";
import type { BucketCalls } from "./bucket-calls.ts";
import { prefetch } from "./prefetch.ts";
import { downloadSegment, isStored } from "./segment-objects.ts";
import type { Owners } from "./segment-objects.ts";

/** A segment that has no intact object in the bucket. */
export interface LostSegment {
  readonly ref: SegmentRef;
  readonly damage: DamageError;
  /** The timestamp that its hole gets. */
  readonly firstMs: number;
}

interface Downloading {
  readonly calls: BucketCalls;
  readonly disk: Disk;
  readonly owners: Owners;
  /** The segments of the base that couldn't be downloaded. */
  readonly lost: readonly LostSegment[];
  readonly onProgress: (bytes: number, all: number) => void;
}

/** The directory for segment files that one attempt of a restore keeps for later attempts. */
export const sparesDirectory = "spares";

function sparePath(ref: SegmentRef): string {
  return `${sparesDirectory}/${segmentPath(ref).replaceAll("/", "-")}`;
}

/** Moves a segment's file to where `downloadMissing` looks first. */
export async function setAside(disk: Disk, ref: SegmentRef): Promise<void> {
  await disk.makeDirectory(sparesDirectory);
  await disk.rename(segmentPath(ref), sparePath(ref));
}

async function spareOf(disk: Disk, ref: SegmentRef): Promise<Buffer | undefined> {
  if ((await fileBytesOf(disk, sparePath(ref))) < ref.bytes) return undefined;
  const file = await disk.open(sparePath(ref));
  const plain = await file.read(0, ref.bytes).finally(async () => file.close());
  return crc32(plain) === ref.checksum ? plain : undefined;
}

/** Downloads and syncs the missing files of these segments. @returns The segments that are lost. */
export async function downloadMissing(
  { calls, disk, owners, lost, onProgress }: Downloading,
  refs: readonly SegmentRef[],
): Promise<LostSegment[]> {
  const missing: SegmentRef[] = [];
  for (const ref of refs)
    if ((await fileBytesOf(disk, segmentPath(ref))) < ref.bytes) missing.push(ref);
  const download = async (
    ref: SegmentRef,
  ): Promise<LostSegment | { ref: SegmentRef; plain: Buffer }> => {
    const spare = await spareOf(disk, ref);
    if (spare !== undefined) return { ref, plain: spare };
    if (isStored(ref)) {
      const plain = await downloadSegment(calls, owners, ref).catch(asDamage);
      const { firstMs } = ref.stored;
      return plain instanceof DamageError ? { ref, damage: plain, firstMs } : { ref, plain };
    }
    const cause = lost.find(
      ({ ref: { log, baseOffset } }) =>
        log === ref.log && ref.baseOffset <= baseOffset && baseOffset < ref.endOffset,
    );
    if (cause !== undefined) return { ...cause, ref };
    throw new DamageError(segmentPath(ref), 0, "the rewritten segment can't be rebuilt");
  };
  const [left, all]: [LostSegment[], number] = [[], bytesIn(missing)];
  let bytes = 0;
  for await (const found of prefetch(missing, download)) {
    if ("plain" in found) await writeSegment(disk, found.ref, [found.plain]);
    else left.push(found);
    bytes += found.ref.bytes;
    onProgress(bytes, all);
  }
  return left;
}

/** Replaces lost segments with holes. @returns The resulting state. */
export async function replaceWithHoles(
  parts: ReplayParts,
  state: Checkpoint,
  lost: readonly LostSegment[],
): Promise<Checkpoint> {
  // A rewrite updates the state machine's tables for the loss, but it needs a file to read.
  const placeholders = new Map<string, SegmentRef>();
  for (const one of lost) {
    const frames = holeFor(one, one.ref.generation ?? 0);
    await writeSegment(parts.disk, one.ref, frames.take());
    const { bytes, checksum } = frames;
    const { stored: _, isEvicted: _isEvicted, ...ref } = one.ref;
    placeholders.set(segmentPath(ref), { ...ref, bytes, checksum });
  }
  const readable = withSegments(state, (ref) => placeholders.get(segmentPath(ref)) ?? ref);
  const replay = await Replay.open(parts, readable);
  try {
    let generation = generationOf(allSegments(state));
    for (const one of lost) {
      const { log, baseOffset, endOffset } = one.ref;
      generation += 1;
      const { bytes, checksum } = holeFor(one, generation);
      const inputs = [[baseOffset, one.ref.generation ?? 0]] as const;
      const [runs, result] = [[0, endOffset - baseOffset], { generation, bytes, checksum }];
      const change = { type: "rewrite", log, inputs, runs, result, settings: {} } as const;
      await replay.rewrite(change, state.timestampMs);
    }
    return await replay.finish();
  } finally {
    await replay.close();
  }
}

function holeFor({ ref, firstMs }: LostSegment, generation: number): CompactedFrames {
  const { log, baseOffset, endOffset } = ref;
  const frames = new CompactedFrames(segmentId(log, baseOffset, generation), () => true);
  frames.add(holeOf(baseOffset, endOffset - baseOffset, firstMs));
  frames.finish();
  return frames;
}

async function fileBytesOf(disk: Disk, path: string): Promise<number> {
  try {
    const file = await disk.open(path);
    return await file.size().finally(async () => file.close());
  } catch (error) {
    if (error instanceof DiskError && error.fault === "not-found") return 0;
    throw error;
  }
}

async function writeSegment(disk: Disk, ref: SegmentRef, plain: readonly Buffer[]): Promise<void> {
  await removeIfThere(disk, segmentPath(ref));
  const file = await disk.create(segmentPath(ref));
  try {
    await writeAll(file, 0, ...plain);
    await syncFile(file);
  } finally {
    await file.close();
  }
  await disk.syncDirectory(logDirectory(ref.log));
}
