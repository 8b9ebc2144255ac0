/** A log whose segments have two records each. A record's time is ten times its offset. */
import { crc32 } from "node:zlib";

import { present } from "../../../../src/common/assert.ts";
import { decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import type { CommitLogOptions } from "../../../../src/storage/commit-log/commit-log.ts";
import {
  CompactedFrames,
  removedBy,
} from "../../../../src/storage/commit-log/cleaning/compacted-frames.ts";
import {
  compressAtOnce,
  writeCompressed,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { segmentWith } from "../../../../src/storage/commit-log/obsolete-files.ts";
import type { SegmentId, SegmentRef } from "../../../../src/storage/commit-log/segment-ref.ts";
import type { Rewrite } from "../../../../src/storage/commit-log/cleaning/segment-rewrites.ts";
import { logDirectory, segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { quickDisk } from "../simulated.ts";
import { checkpointOf, open } from "./commit-logs-fixture.ts";
import type { Node } from "./commit-logs-fixture.ts";

/** The size of each record's frame. */
export const stride = 472;

export function grow({ logs }: Node, log: number, endOffset: number): void {
  if (!logs.has(log)) logs.create(log);
  for (let offset = logs.at(log).endOffset; offset < endOffset; offset += 1) {
    const records = encodeRecords([{ value: Buffer.alloc(400, 65 + offset) }]);
    const fields = { count: 1, term: 1, timestampMs: 10 * offset };
    logs.at(log).append({ ...fields, records, recordsCrc: crc32(records) }, 2 * stride);
    logs.appended(log);
  }
}

/** Durable, with sealed segments at 0, 2 and 4, and one record in the active one. */
export async function paired(
  log: number,
  options: Partial<CommitLogOptions> = {},
  disk = quickDisk(),
): Promise<Node> {
  const node = await open(disk, undefined, options);
  grow(node, log, 7);
  await node.logs.sync();
  return node;
}

export function refAt({ logs }: Node, log: number, offset: number): SegmentRef {
  return present(segmentWith(logs.stateOf(log).segments, offset), "the log has the offset");
}

export function bytesAt({ disk }: Node, id: SegmentId): Buffer {
  return Buffer.from(present(disk.snapshotBytes(segmentPath(id)), "the segment has a file"));
}

/** The segments that have any file, such as `0.g1 2 4`. */
export async function filesIn(disk: Disk, log: number): Promise<string> {
  const names = await disk.list(logDirectory(log));
  return [...new Set(names.map((name) => name.replace(/^0{1,19}|\.\w+$/g, "")))].join(" ");
}

/** The offsets of the records that a reader gets, such as `0136`. */
export async function served({ logs }: Node, log: number): Promise<string> {
  let found = "";
  for (let next = logs.at(log).startOffset; next < logs.at(log).endOffset;) {
    for (const batch of await logs.at(log).read(next, 10_000)) {
      for (const { value } of decodeBatch(batch)) found += String(value.readUInt8(0) - 65);
      next = batch.offset + batch.count;
    }
  }
  return found;
}

/** Plans a rewrite of one segment, by default without its first record. */
export async function planned(
  node: Node,
  id: Required<SegmentId>,
  runs = [0, 1],
): Promise<Rewrite & { readonly file: Buffer }> {
  const input = refAt(node, id.log, id.baseOffset);
  const frames = new CompactedFrames(id, removedBy(id.baseOffset, runs));
  await node.logs.at(id.log).readSegment(input, async (batch) => frames.add(batch));
  frames.finish();
  const result = { generation: id.generation, bytes: frames.bytes, checksum: frames.checksum };
  const file = Buffer.concat(frames.take());
  return { inputs: [[id.baseOffset, input.generation ?? 0]], runs, result, file };
}

export async function pack(node: Node, ref: SegmentRef, mayGoOn?: Promise<void>): Promise<void> {
  await node.logs.at(ref.log).replaceSegment(ref, async (draft) => {
    const plain = bytesAt(node, ref);
    await mayGoOn;
    const read = async (at: number, bytes: number) => plain.subarray(at, at + bytes);
    await writeCompressed(draft, { bytes: ref.bytes, read, compress: compressAtOnce });
    return undefined;
  });
}

export async function afterPowerCut(
  node: Node,
  options: Partial<CommitLogOptions> = {},
): Promise<Node> {
  return open(node.disk.fork("lose-unsynced"), checkpointOf(node), options);
}
