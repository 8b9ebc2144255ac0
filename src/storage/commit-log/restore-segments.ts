/**
 * Opens the segments of a commit log as a checkpoint describes them: at startup, and when a
 * snapshot replaces the log.
 *
 * This code checks everything that the checkpoint names before it changes anything. Then it cuts
 * off the records after the checkpoint and removes files that the checkpoint doesn't name.
 */
import { assert } from "../../common/assert.ts";
import { DamageError, IntactDataError } from "../damage.ts";
import type { Disk } from "../disk/disk.ts";
import { Segment, filesOf, storeName } from "./segment.ts";
import type { SegmentLocation, SegmentRef } from "./segment.ts";
import { SparseIndex } from "./sparse-index.ts";

export interface RestoreParts {
  readonly disk: Disk;
  readonly place: SegmentLocation;
  /**
   * Called for a fault in a segment. Throws the error if other members can't repair the segment.
   */
  readonly accept: (baseOffset: number, error: unknown) => void;
}

/**
 * @param kept Files that stay even though the checkpoint doesn't name them.
 * @throws DamageError if a part that the checkpoint names is missing or damaged.
 */
export async function restoreSegments(
  parts: RestoreParts,
  refs: readonly SegmentRef[],
  kept: readonly string[],
): Promise<Segment[]> {
  const { disk, place } = parts;
  const { directory } = place;
  const names = new Set(await disk.list(directory));
  const segments: Segment[] = [];
  for (const [ordinal, ref] of refs.entries()) {
    const segment = await restoreSegment(parts, ref, names, ordinal === refs.length - 1);
    assert(
      segment.baseOffset === (segments.at(-1)?.endOffset ?? segment.baseOffset),
      "there is no gap between segments",
    );
    segments.push(segment);
  }
  const known = new Set([...refs.flatMap(filesOf), ...kept]);
  for (const name of names) {
    if (!known.has(name)) await disk.remove(`${directory}/${name}`);
  }
  const active = segments.at(-1);
  await active?.expand();
  await active?.cutBack();
  await active?.sync();
  await disk.syncDirectory(directory);
  return segments;
}

async function restoreSegment(
  parts: RestoreParts,
  ref: SegmentRef,
  names: ReadonlySet<string>,
  isActive: boolean,
): Promise<Segment> {
  const { disk, place, accept } = parts;
  const segment = new Segment(disk, place, ref.baseOffset).sealAs(ref);
  if (ref.isEvicted === true) return segment;
  if (!names.has(storeName(ref.baseOffset, ref.generation))) {
    // If there are no files at all, perhaps a volume isn't mounted. Then the data must not be
    // replaced.
    const Fault = names.size === 0 ? IntactDataError : DamageError;
    accept(ref.baseOffset, new Fault(segment.path, 0, "the file is missing"));
    if (!isActive) return segment;
    await (await disk.create(segment.path)).close();
  }
  try {
    const bytes = await segment.sizeUpTo(ref.bytes);
    const what = "the file is shorter than its checkpoint says";
    if (bytes < ref.bytes) throw new DamageError(segment.path, bytes, what);
  } catch (error) {
    accept(ref.baseOffset, error);
  } finally {
    await segment.close();
  }
  // Sealed segments aren't read here. Each later read checks the frames that it touches.
  return isActive ? readActive(parts, ref) : segment;
}

/** Reads the active segment up to the checkpoint, to check it and to build its index. */
async function readActive(
  { disk, place, accept }: RestoreParts,
  ref: SegmentRef,
): Promise<Segment> {
  const index = new SparseIndex(place.pieceBytes);
  const segment = new Segment(disk, place, ref.baseOffset, index).resumeAsActive(ref);
  let checksum = 0;
  let endOffset = ref.baseOffset;
  try {
    for await (const { header, bytes } of segment.frames(0)) {
      checksum = index.addValid(header, bytes);
      endOffset = header.key + header.count;
    }
    if (checksum !== ref.checksum || endOffset !== ref.endOffset) {
      throw new DamageError(segment.path, 0, "the segment doesn't match its checkpoint");
    }
  } catch (error) {
    accept(ref.baseOffset, error);
  }
  return segment;
}
