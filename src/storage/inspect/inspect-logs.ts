/**
 * Checks the segments of a stopped node against its checkpoint, without changing anything
 * (inspect.ts).
 */
import { crc32 } from "node:zlib";

import { emptyCheckpoint } from "../checkpoint/checkpoint.ts";
import type { LogState } from "../checkpoint/checkpoint.ts";
import { isRewrittenIn } from "../commit-log/obsolete-files.ts";
import type { StoredRef } from "../commit-log/bucket/remote-segments.ts";
import {
  Segment,
  indexName,
  isEvicted,
  logDirectory,
  namedDirectory,
  segmentOfFile,
  storeName,
} from "../commit-log/segment.ts";
import type { SegmentLocation, SegmentRef } from "../commit-log/segment.ts";
import { SparseIndex } from "../commit-log/sparse-index.ts";
import { DamageError } from "../damage.ts";
import { DiskError, readWholeFile } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import type { Report } from "./inspect-report.ts";

/** Checks the segments of all logs. */
export async function inspectLogs(
  disk: Disk,
  report: Report,
  checkpoint = emptyCheckpoint,
): Promise<void> {
  await inspectLog(disk, report, 0, checkpoint);
  const named = checkpoint.named?.logs ?? [];
  for (const { row, state } of named) {
    const { startOffset, endOffset } = state;
    const span = `start offset ${String(startOffset)}, end offset ${String(endOffset)}`;
    report.say(`${logDirectory(row.log)}: log ${row.name}, ${span}`);
    await inspectLog(disk, report, row.log, state);
  }
  const known = new Set(named.map(({ row }) => logDirectory(row.log)));
  for (const name of await disk.list(namedDirectory)) {
    const directory = `${namedDirectory}/${name}`;
    if (known.has(directory)) continue;
    report.say(`${directory}: not in the checkpoint, and removed at the next start`);
  }
}

async function inspectLog(
  disk: Disk,
  report: Report,
  log: number,
  { segments, startOffset }: LogState,
): Promise<void> {
  const directory = logDirectory(log);
  const names = await disk.list(directory);
  const named = new Set<string>();
  let expected = segments[0]?.baseOffset ?? startOffset;
  if (expected > startOffset) {
    const path = `${directory}/${storeName(expected)}`;
    report.fault(
      path,
      0,
      `the log starts at offset ${String(startOffset)}, before its first segment`,
    );
  }
  for (const ref of segments) {
    const name = storeName(ref.baseOffset, ref.generation);
    named.add(name);
    const path = `${directory}/${name}`;
    if (ref.baseOffset !== expected) {
      report.fault(path, 0, `its first offset should be ${String(expected)}`);
    }
    expected = ref.endOffset;
    if (isEvicted(ref)) report.say(evictedLine(path, ref, names.includes(name)));
    else if (names.includes(name)) await inspectSegment(disk, report, { directory, log }, ref);
    else report.fault(path, 0, "the file is missing");
  }
  for (const name of names) {
    const id = segmentOfFile(name);
    if (id === undefined || !name.endsWith(".log") || named.has(name)) continue;
    const isRewritten = isRewrittenIn(segments, id);
    const status =
      isRewritten || id.baseOffset < startOffset
        ? `${isRewritten ? "rewritten" : "trimmed"}, and removed at the next start`
        : "not in the checkpoint, and written again from the Raft log";
    report.say(`${directory}/${name}: ${status}`);
  }
}

/** A node that finds damage in such a file reads the object instead, so the file isn't checked. */
function evictedLine(path: string, ref: StoredRef, hasFile: boolean): string {
  const { bytes, baseOffset, endOffset, stored } = ref;
  const held = `${bytes} bytes, offsets ${baseOffset} to ${endOffset - 1}`;
  const file = hasFile ? "; the node hasn't removed the file yet" : "";
  return `${path}: ${held}, evicted to the object ${stored.name}${file}`;
}

async function inspectSegment(
  disk: Disk,
  report: Report,
  place: SegmentLocation,
  ref: SegmentRef,
): Promise<void> {
  const segment = new Segment(disk, place, ref.baseOffset).sealAs(ref);
  const { path } = segment;
  try {
    const size = await report.attempt(() => segment.size());
    if (size === undefined) return;
    const stored = await (await segment.file()).size();
    const packed = (await segment.isCompressed()) ? ` (compressed to ${stored})` : "";
    if (size < ref.bytes) report.fault(path, size, "the file is shorter than its checkpoint says");
    const summary = await report.attempt(() => readThrough(segment, path, ref));
    const after =
      size > ref.bytes ? `, ${String(size - ref.bytes)} bytes after the checkpoint` : "";
    const held = summary ?? "damaged";
    report.say(
      `${path}: ${ref.bytes} bytes${packed}, ${held}${after}${await indexNote(disk, place, ref)}`,
    );
  } finally {
    await segment.close();
  }
}

/** @throws DamageError */
async function readThrough(segment: Segment, path: string, ref: SegmentRef): Promise<string> {
  let checksum = 0;
  let frameCount = 0;
  let offset = ref.baseOffset;
  for await (const { header, position, bytes } of segment.frames(0)) {
    if (header.key !== offset) {
      throw new DamageError(path, position, `offset ${String(offset)} is missing`);
    }
    checksum = crc32(bytes, checksum);
    frameCount += 1;
    offset = header.key + header.count;
  }
  if (offset !== ref.endOffset || checksum !== ref.checksum) {
    throw new DamageError(path, 0, "the segment doesn't match its checkpoint");
  }
  if (frameCount === 0) return "no records";
  return `${String(frameCount)} frames, offsets ${String(ref.baseOffset)} to ${String(offset - 1)}`;
}

/** An index can be rebuilt, so a problem with it is mentioned but isn't a fault. */
async function indexNote(
  disk: Disk,
  { directory }: SegmentLocation,
  ref: SegmentRef,
): Promise<string> {
  try {
    const bytes = await readWholeFile(
      disk,
      `${directory}/${indexName(ref.baseOffset, ref.generation)}`,
    );
    const isUsable = SparseIndex.decode(bytes, ref) !== undefined;
    return isUsable ? ", index" : ", index unusable (rebuilt when needed)";
  } catch (error) {
    if (error instanceof DiskError && error.fault === "not-found") return "";
    throw error;
  }
}
