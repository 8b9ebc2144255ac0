/**
 * Adds the bytes that a snapshot has brought to the file of an active segment.
 *
 * Invariant: the bytes that this node has applied aren't written again. So after a crash, the older
 * checkpoint still holds, and the rest is cut off as usual.
 */
import { crc32 } from "node:zlib";

import { isRepairable } from "../damage.ts";
import { DiskError, writeAll } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import { Segment, logDirectory } from "./segment.ts";
import type { SegmentRef } from "./segment.ts";

export interface SegmentTail {
  /** The segment in the snapshot. */
  readonly ref: SegmentRef;
  /** The segment on this node, when the transfer began. */
  readonly own: SegmentRef;
  /** The file with the bytes after `own`. */
  readonly path: string;
}

const copyBytes = 1024 * 1024;

/**
 * @param held The segment on this node now. It must be durable.
 * @throws DiskError; the call can be repeated if the disk was full.
 */
export async function addTail(disk: Disk, tail: SegmentTail, held: SegmentRef): Promise<void> {
  const { ref, own, path } = tail;
  if (held.bytes >= ref.bytes) return;
  const location = { log: ref.log, directory: logDirectory(ref.log) };
  const segment = new Segment(disk, location, ref.baseOffset).resumeAsActive(held);
  const source = await disk.open(path);
  try {
    await segment.expand();
    await segment.cutBack();
    let { checksum } = held;
    for (let position = held.bytes; position < ref.bytes; position += copyBytes) {
      const bytes = Math.min(copyBytes, ref.bytes - position);
      const data = await source.read(position - own.bytes, bytes);
      checksum = crc32(data, checksum);
      await writeAll(await segment.file(), position, data);
    }
    // The tail was never synced, so only the checksum shows whether the disk has lost data.
    if (checksum !== ref.checksum)
      throw new DiskError("io", "read", path, new Error("the file's checksum is wrong"));
    await segment.sync();
  } catch (error) {
    // The segment's file was lost during the transfer. It is repaired like any other lost file.
    if (!isRepairable(error)) throw error;
  } finally {
    await source.close();
    await segment.close();
  }
}
