/**
 * Compacted frames (of kind `survivors`) hold the records that remain when others are removed from
 * a segment (ADR-0051).
 *
 * Such a frame covers `count` offsets from its `key` on, so frames still follow each other without
 * gaps. Its `term` is the segment's generation, and its timestamp is that of its first offset.
 *
 *     Body
 *     u32      bytes of the table, big-endian
 *     table    for each run of consecutive records with one timestamp, four numbers in LEB128:
 *              the removed offsets before it, its records, their bytes, and how much later it is
 *              than the run before it, or than the frame
 *     records  of all runs
 *
 * A removed offset has the timestamp of the run before it, or else that of the frame.
 *
 * Invariant: every node must get the same bytes from `CompactedFrames`. So any change of what it
 * writes, even of its sizes, needs a new disk format.
 */
import { crc32 } from "node:zlib";

import { assert } from "../../../common/assert.ts";
import { holeOf } from "../../../common/holes.ts";
import { isHole, nextRecordPosition } from "../../../common/record.ts";
import type { RecordBatch } from "../../../common/record.ts";
import { allocateFrame, frameBody, frameHeaderBytes, frameKinds, sealFrame } from "../../frame.ts";
import type { LocatedFrame, SegmentId } from "../segment.ts";
import { SparseIndex } from "../sparse-index.ts";

/** A segment spans at most this many offsets, because frames and indexes count them in 32 bits. */
export const spanMax = 2 ** 32 - 1;
/** The body of a frame in which no record survives. */
export const emptyCompactedBody = Buffer.alloc(4);
/** A frame is closed once it reaches this size. Reading one record reads its whole frame. */
const targetBytes = 16 * 1024;

/** The batches in a frame of either kind, from the one that has the offset `from`. */
export function* batchesIn(
  { header, bytes: frame }: Omit<LocatedFrame, "position">,
  from = 0,
): Generator<RecordBatch, void> {
  const body = frameBody(frame, 0, header);
  let { key: offset, timestampMs } = header;
  if (header.kind === frameKinds.records) {
    yield { offset, count: header.count, timestampMs, records: body };
    return;
  }
  const tableEnd = 4 + body.readUInt32BE(0);
  let [at, position] = [4, tableEnd];
  const next = (): number => {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = body[at] ?? 0;
      at += 1;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  };
  while (at < tableEnd) {
    const removed = next();
    if (removed > 0 && offset + removed > from) yield holeOf(offset, removed, timestampMs);
    offset += removed;
    const count = next();
    const end = position + next();
    timestampMs += next();
    if (offset + count > from)
      yield { offset, count, timestampMs, records: body.subarray(position, end) };
    offset += count;
    position = end;
  }
  const rest = header.key + header.count - offset;
  if (rest > 0) yield holeOf(offset, rest, timestampMs);
}

/** Says whether a record is removed. It is called once for each record, in order. */
export type IsRemoved = (offset: number, records: Buffer, position: number) => boolean;

/**
 * Returns a predicate that says which offsets `runs` removes.
 *
 * @param runs Alternating counts of offsets to keep and to remove, starting at `baseOffset`.
 */
export function removedBy(baseOffset: number, runs: readonly number[]): IsRemoved {
  let [at, from, to] = [0, baseOffset, baseOffset];
  return (offset) => {
    while (offset >= to) {
      from = to + (runs[at] ?? Infinity);
      to = from + (runs[at + 1] ?? 0);
      at += 2;
    }
    return offset >= from;
  };
}

/** The frame that is being filled. */
interface OpenFrame {
  readonly offset: number;
  readonly timestampMs: number;
  /** The table's bytes (varints) for all runs but the last. */
  readonly table: number[];
  /** The last run, as the table will have it. */
  readonly run: Record<"removed" | "count" | "bytes" | "laterMs", number>;
  /** Where that run ends, and its timestamp. */
  runEnd: number;
  runMs: number;
  recordBytes: number;
}

/** Adds a record to a frame's runs. @returns The approximate size of the frame's body. */
function keep(frame: OpenFrame, offset: number, bytes: number, timestampMs: number): number {
  const { run } = frame;
  if (offset !== frame.runEnd || timestampMs !== frame.runMs) {
    assert(timestampMs >= frame.runMs, "timestamps never fall along a log");
    endRun(frame);
    run.removed = offset - frame.runEnd;
    run.laterMs = timestampMs - frame.runMs;
    frame.runMs = timestampMs;
  }
  run.count += 1;
  run.bytes += bytes;
  frame.runEnd = offset + 1;
  frame.recordBytes += bytes;
  return frame.table.length + frame.recordBytes;
}

function endRun({ table, run }: OpenFrame): void {
  if (run.count === 0) return;
  for (let rest of [run.removed, run.count, run.bytes, run.laterMs]) {
    for (; rest >= 0x80; rest = Math.floor(rest / 128)) table.push(0x80 + (rest % 128));
    table.push(rest);
  }
  run.count = 0;
  run.bytes = 0;
}

/** Makes the frames of a rewritten segment from the batches of the segments that it replaces. */
export class CompactedFrames {
  /** The total size of the frames so far. */
  bytes = 0;
  checksum = 0;
  readonly index = new SparseIndex();
  readonly #id: SegmentId;
  readonly #isRemoved: IsRemoved;
  #endOffset: number;
  #open: OpenFrame | undefined;
  /** The open frame's records. Views would keep all the batches that they came from in memory. */
  #records = Buffer.allocUnsafe(2 * targetBytes);
  #copiedBytes = 0;
  #ready: Buffer[] = [];

  constructor(id: SegmentId, isRemoved: IsRemoved) {
    this.#id = id;
    this.#isRemoved = isRemoved;
    this.#endOffset = id.baseOffset;
  }

  /** Adds a batch. The resulting frames are the same whether it's added whole or in parts. */
  add(batch: RecordBatch): void {
    const { records, timestampMs } = batch;
    assert(batch.offset === this.#endOffset, "the batches of a rewrite have no gaps");
    if (isHole(batch)) this.#frameAt(batch.offset, timestampMs);
    // The records from `keptAt` on are copied together.
    let keptAt = 0;
    for (let offset = batch.offset, at = 0; at < records.length; offset += 1) {
      const frame = this.#frameAt(offset, timestampMs);
      const end = nextRecordPosition(records, at);
      if (this.#isRemoved(offset, records, at)) {
        this.#copy(records, keptAt, at);
        keptAt = end;
      } else if (keep(frame, offset, end - at, timestampMs) >= targetBytes) {
        this.#copy(records, keptAt, end);
        keptAt = end;
        this.#close(offset + 1);
      }
      at = end;
    }
    this.#copy(records, keptAt, records.length);
    this.#endOffset = batch.offset + batch.count;
  }

  /** Leaves the offsets before this one without a frame, which readers report as damage. */
  skipTo(offset: number): void {
    if (offset > this.#endOffset) this.finish();
    this.#endOffset = offset;
  }

  /** Ends the last frame. */
  finish(): void {
    this.#close(this.#endOffset);
  }

  /** The frames that were completed since the last call. */
  take(): Buffer[] {
    return this.#ready.splice(0);
  }

  #frameAt(offset: number, timestampMs: number): OpenFrame {
    this.#open ??= {
      offset,
      timestampMs,
      table: [],
      run: { removed: 0, count: 0, bytes: 0, laterMs: 0 },
      recordBytes: 0,
      runEnd: offset,
      runMs: timestampMs,
    };
    return this.#open;
  }

  #copy(records: Buffer, from: number, to: number): void {
    if (from === to) return;
    const bytes = this.#copiedBytes + to - from;
    if (bytes > this.#records.length) this.#records = Buffer.concat([this.#records], bytes);
    records.copy(this.#records, this.#copiedBytes, from, to);
    this.#copiedBytes = bytes;
  }

  #close(endOffset: number): void {
    if (this.#open === undefined) return;
    endRun(this.#open);
    const { offset, timestampMs, table, recordBytes } = this.#open;
    const { log, baseOffset, generation = 0 } = this.#id;
    [this.#open, this.#copiedBytes] = [undefined, 0];
    const bodyBytes = 4 + table.length + recordBytes;
    const frame = allocateFrame(0, bodyBytes);
    const tableAt = frame.writeUInt32BE(table.length, frameHeaderBytes);
    frame.set(table, tableAt);
    this.#records.copy(frame, tableAt + table.length, 0, recordBytes);
    sealFrame(frame, {
      kind: frameKinds.survivors,
      preambleBytes: 0,
      bodyBytes,
      key: offset,
      term: generation,
      fileId: baseOffset,
      barrier: 0,
      timestampMs,
      count: endOffset - offset,
      log,
    });
    this.index.add(offset - baseOffset, this.bytes);
    this.bytes += frame.length;
    this.checksum = crc32(frame, this.checksum);
    this.index.pieces.add({
      count: endOffset - offset,
      bytes: frame.length,
      checksum: this.checksum,
    });
    this.#ready.push(frame);
  }
}
