/**
 * Salvages a damaged segment in memory, by merging the intact frames of all its copies. It changes
 * nothing.
 *
 * It tries the members' files before the bucket, because only the missing ranges of a file are
 * read.
 */
import { crc32 } from "node:zlib";

import type { LostRange } from "../../common/api/damage.ts";
import type { Steps } from "../../common/work-budget.ts";
import { checksumBytes, withChecksumInSteps } from "../../storage/bucket/objects.ts";
import { objectBytesOf } from "../../storage/bucket/segment-object.ts";
import { intactFrames, readInto, wholeOf } from "../../storage/commit-log/salvage.ts";
import type { FrameRange, ReadCopy } from "../../storage/commit-log/salvage.ts";
import { isEvicted, segmentName } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { mayBeInBackup } from "../bucket/last-copies.ts";
import { Copies } from "./copies.ts";
import type { CopiesParts } from "./copies.ts";
import { ReadableRecords } from "./readable.ts";

export interface SalvagedSegment {
  readonly ref: SegmentRef;
  /** The segment's bytes. Those in the gaps mean nothing. */
  readonly plain: Buffer;
  /** The ranges that no reachable copy has intact. */
  readonly gaps: readonly FrameRange[];
  /** The offsets in the gaps that some member still serves. */
  readonly readable: readonly LostRange[];
  /** True if other members may serve more of them. */
  readonly mayHaveReadable: boolean;
  /** True if other copies had frames that this node's file lacks. */
  readonly isBetter: boolean;
  /** One sentence for each unread copy that might make the replacement unnecessary. */
  readonly doubts: readonly string[];
}

const checkedBytes = 1024 * 1024;

/** @returns undefined if the copy from which this node serves the segment is intact. */
export async function salvageSegment(
  parts: CopiesParts,
  ref: SegmentRef,
): Promise<SalvagedSegment | undefined> {
  const { replica, members } = parts;
  const lane = replica.budget.lane("background");
  if (isEvicted(ref)) {
    const { name } = ref.stored;
    const object = await new Copies(parts, ref).download(name, objectBytesOf(ref.stored));
    const intact = await lane.run(withChecksumInSteps(name, [object.subarray(0, -checksumBytes)]));
    if (intact.at(-1)?.equals(object.subarray(-checksumBytes)) === true) return undefined;
  }
  const copies = new Copies(parts, ref);
  let plain = Buffer.alloc(ref.bytes);
  await readInto(plain, copies.file(), wholeOf(ref));
  if (!isEvicted(ref) && (await lane.run(checksumOf(plain))) === ref.checksum) return undefined;
  if (replica.logs.holds(ref)) {
    plain = Buffer.concat([plain, await replica.logs.at(ref.log).readExcess(ref)]);
  }
  const own = await lane.run(gapsIn(ref, plain, [wholeOf(ref, plain.length)]));
  let gaps = own;
  const served = new ReadableRecords(ref);
  await served.load(replica.logs, own);
  await lane.run(served.merge(plain));
  const fill = async (read: ReadCopy): Promise<void> => {
    for (const gap of gaps) {
      await readInto(plain, read, { ...gap, endPosition: Math.min(gap.endPosition, ref.bytes) });
    }
    await lane.run(served.merge(plain));
    gaps = await lane.run(gapsIn(ref, plain, gaps));
  };
  for (const member of members()) await fill(copies.file(member));
  for (const name of copies.objectNames()) {
    if (gaps.length === 0) break;
    const read = await copies.object(name);
    // Try the whole object first, because a failed rewrite leaves frames at other positions.
    const whole = Buffer.alloc(ref.bytes);
    await readInto(whole, read, wholeOf(ref));
    if ((await lane.run(checksumOf(whole))) === ref.checksum) {
      whole.copy(plain);
      gaps = [];
    } else await fill(read);
  }
  if (gaps.length === 0) plain = plain.subarray(0, ref.bytes);
  if (gaps.length === 0 && (await lane.run(checksumOf(plain))) !== ref.checksum) {
    throw new Error(`The frames of ${segmentName(ref)} are valid, but its checksum is wrong.`);
  }
  // Even a repair would replace a good object with one in the wrong store.
  const isInDoubt =
    gaps.length > 0 || (isEvicted(ref) && !(await copies.confirmStore(ref.stored.name)));
  if (gaps.length > 0) for (const name of copies.objectNames()) await copies.confirmStore(name);
  const doubts = Array.from(
    copies.unreached,
    ([name, why]) => `The copy ${name} can't be read: ${why}`,
  );
  if (gaps.length > 0 && mayBeInBackup(replica, ref)) {
    doubts.push("The backup in the bucket may have these records. Try proglog restore --local.");
  }
  const isBetter = countIn(gaps) < countIn(own);
  const readable = gaps.flatMap((gap) => served.within(gap));
  const mayHaveReadable = members().length > 0 && gaps.some((gap) => served.isUnknown(gap));
  return { ref, plain, gaps, readable, mayHaveReadable, isBetter, doubts: isInDoubt ? doubts : [] };
}

/** The number of offsets. */
export function countIn(ranges: readonly Pick<FrameRange, "from" | "to">[]): number {
  return ranges.reduce((sum, { from, to }) => sum + to - from, 0);
}

function* checksumOf(plain: Buffer): Steps<number> {
  let checksum = 0;
  for (let at = 0; at < plain.length; at += checkedBytes) {
    const part = plain.subarray(at, at + checkedBytes);
    checksum = crc32(part, checksum);
    yield part.length / 8192;
  }
  return checksum;
}

function* gapsIn(
  ref: SegmentRef,
  plain: Buffer,
  ranges: readonly FrameRange[],
): Steps<FrameRange[]> {
  const gaps: FrameRange[] = [];
  for (const range of ranges) {
    let { from, position } = range;
    for (const { header, position: found, bytes } of intactFrames(ref, plain, range)) {
      if (header.key > from) gaps.push({ from, to: header.key, position, endPosition: found });
      from = header.key + header.count;
      position = found + bytes.length;
      yield 0.25 + bytes.length / 8192;
    }
    if (from < range.to) gaps.push({ ...range, from, position });
  }
  return gaps;
}
