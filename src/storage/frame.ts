/**
 * The frame: the unit of data in the Raft log, in the commit log, and between peers.
 *
 * A frame is a header, an optional preamble (conditions that the state machine reads) and a body
 * (encoded records, or other data, such as a configuration), padded with zeros to a multiple of 8
 * bytes. The header has its own checksum and also contains the body's checksum. So a node can
 * change a batch's index, term and place without reading its records.
 *
 *     Header, 64 bytes, big-endian
 *      0  u32  CRC-32 of bytes 4..64 and of the preamble
 *      4  u8   version: 1
 *      5  u8   kind (frameKinds)
 *      6  u16  preamble bytes
 *      8  u32  body bytes
 *     12  u32  CRC-32 of the body
 *     16  u64  key: Raft index (Raft log), offset of the first record (commit log)
 *     24  u64  term of the entry
 *     32  u64  file id: salt of the Raft log file, or base offset of the segment
 *     40  u64  Raft log: barrier, the position in the file below which everything was durable when
 *              the frame was written. Named log: record position of the frame's first record (its
 *              number among the records of all logs). Default log: 0
 *     48  u64  timestamp, milliseconds since 1970
 *     56  u32  record count
 *     60  u32  number of the log whose segment this is in; 0 in the default log and the Raft log
 *     64  preamble, body, zeros up to a multiple of 8
 *
 * A frame at a position is valid if and only if:
 *
 * 1. its header is inside the file, its version is 1, and its kind is in `frameKinds`;
 * 2. the header checksum matches the header and the preamble;
 * 3. the file id is that of the file, which rejects old frames in a recycled file, and blocks that
 *    were written to the wrong file;
 * 4. the whole frame is inside the file, the body's checksum matches, and the padding is zero.
 *
 * CRC-32 (IEEE) is built into Node. ADR-0003 explains why this isn't CRC-32C.
 */
import { crc32 } from "node:zlib";

import { assert, assertSafe } from "../common/assert.ts";
import { crc32Between } from "./crc32-range.ts";
import { checksumOfRecords } from "./record-cuts.ts";

export const frameHeaderBytes = 64;
/** Frames start at multiples of this number. */
export const frameAlignmentBytes = 8;
/** Maximum size of a body. This limits what a reader allocates for a damaged or hostile length. */
const frameBodyBytesMax = 64 * 1024 * 1024;
export const framePreambleBytesMax = 0xffff;

const frameVersion = 1;
const two32 = 2 ** 32;

/** The kinds of frames. The numbers are used on disk and between nodes. */
export const frameKinds = {
  /** Entry: a new leader's first entry. */
  noop: 1,
  /** Entry: the members of the cluster. */
  configuration: 2,
  /** Entry: records to append to the commit log. */
  records: 3,
  /** Entry: settings that all nodes of the cluster share. */
  settings: 4,
  /** Entry: drops the records of the default log below an offset. */
  trim: 5,
  /** Entry: records to append to named logs. */
  logRecords: 6,
  /** Entry: creates, changes, deletes and trims logs. */
  logs: 7,
  /** Entry: creates, moves, claims and deletes cursors. */
  cursors: 8,
  /** Entry: the entries after it follow the rules of a newer disk format. */
  format: 9,
  /** Entry: changes queues, their workers and their jobs. */
  queues: 10,
  /** Entry: replaces consumer groups and their members. */
  groups: 11,
  /** Entry: changes schedules. */
  schedules: 12,
  /** Entry: seals and rewrites segments, and notes how far compactions and erasures have come. */
  cleaning: 13,
  /** Entry: records which objects in the bucket are in use, and evicts segments. */
  bucket: 14,
  /** Entry: records to append to several logs, either all of them or none. */
  atomicRecords: 15,
  /** Raft log only: the term and the vote. */
  hardState: 16,
  /** Raft log only: truncates the log from the index in `key` on. */
  truncate: 17,
  /**
   * Raft log only: an empty frame, written at a clean shutdown to mark all earlier ones as durable.
   */
  barrier: 18,
  /** Entry: plain and atomic appends to any logs, which are applied in their order of arrival. */
  writes: 19,
  /**
   * Commit log only: the records that remain in a range of offsets
   * (commit-log/cleaning/compacted-frames.ts).
   */
  survivors: 24,
} as const;

export type FrameKind = (typeof frameKinds)[keyof typeof frameKinds];

/** True for the kinds of entries whose body is records. */
export function hasRecords({ kind }: Pick<FrameHeader, "kind">): boolean {
  const { records, logRecords, atomicRecords, writes } = frameKinds;
  return kind === records || kind === logRecords || kind === atomicRecords || kind === writes;
}

const knownKinds = new Set<number>(Object.values(frameKinds));

export interface FrameHeader {
  readonly kind: FrameKind;
  readonly preambleBytes: number;
  readonly bodyBytes: number;
  readonly bodyCrc: number;
  readonly key: number;
  readonly term: number;
  readonly fileId: number;
  readonly barrier: number;
  readonly timestampMs: number;
  readonly count: number;
  /** Number of a named log. 0 in frames of the default log and in those of the Raft log. */
  readonly log: number;
}

/** What a writer knows about a frame. Only frames of named logs have a `log`. */
export type NewHeader = Omit<FrameHeader, "bodyCrc" | "log"> & { readonly log?: number };

/** Size of the whole frame, with its padding. */
export function frameBytes(preambleBytes: number, bodyBytes: number): number {
  const bytes = frameHeaderBytes + preambleBytes + bodyBytes;
  return bytes + ((frameAlignmentBytes - (bytes % frameAlignmentBytes)) % frameAlignmentBytes);
}

/** Allocates a frame for a preamble and a body. The padding is zero, the header isn't set yet. */
export function allocateFrame(preambleBytes: number, bodyBytes: number): Buffer {
  assert(preambleBytes <= framePreambleBytesMax, "a preamble has at most 65 535 bytes");
  assert(bodyBytes <= frameBodyBytesMax, "a body has at most frameBodyBytesMax bytes");
  const frame = Buffer.allocUnsafeSlow(frameBytes(preambleBytes, bodyBytes));
  frame.fill(0, frameHeaderBytes + preambleBytes + bodyBytes);
  return frame;
}

function writeU64(target: Buffer, value: number, position: number): void {
  assertSafe(value, "a 64-bit field of a frame");
  target.writeUInt32BE(Math.floor(value / two32), position);
  target.writeUInt32BE(value % two32, position + 4);
}

function readU64(source: Buffer, position: number): number {
  return source.readUInt32BE(position) * two32 + source.readUInt32BE(position + 4);
}

function headerCrc(buffer: Buffer, position: number, preambleBytes: number): number {
  return crc32Between(buffer, position + 4, position + frameHeaderBytes + preambleBytes);
}

/**
 * Writes the header of a frame whose preamble and body are in place.
 *
 * @param bodyCrc CRC-32 of the body, if the caller already knows it.
 */
export function sealFrame(frame: Buffer, header: NewHeader, bodyCrc?: number): void {
  const bodyPosition = frameHeaderBytes + header.preambleBytes;
  assert(
    frame.length === frameBytes(header.preambleBytes, header.bodyBytes),
    "a frame is as long as its header says",
  );
  const body = frame.subarray(bodyPosition, bodyPosition + header.bodyBytes);
  sealHeader(frame, header, bodyCrc ?? crc32(body));
}

/** Writes a header without its body. If there is a preamble, it must already follow the header. */
export function sealHeader(target: Buffer, header: NewHeader, bodyCrc: number): void {
  target[4] = frameVersion;
  target[5] = header.kind;
  target.writeUInt16BE(header.preambleBytes, 6);
  target.writeUInt32BE(header.bodyBytes, 8);
  target.writeUInt32BE(bodyCrc, 12);
  writeU64(target, header.key, 16);
  writeU64(target, header.term, 24);
  writeU64(target, header.fileId, 32);
  writeU64(target, header.barrier, 40);
  writeU64(target, header.timestampMs, 48);
  target.writeUInt32BE(header.count, 56);
  target.writeUInt32BE(header.log ?? 0, 60);
  target.writeUInt32BE(headerCrc(target, 0, header.preambleBytes), 0);
}

/** Sets the index and term of a sealed frame. */
export function stampSlot(frame: Buffer, key: number, term: number): void {
  writeU64(frame, key, 16);
  writeU64(frame, term, 24);
  frame.writeUInt32BE(headerCrc(frame, 0, frame.readUInt16BE(6)), 0);
}

/** Sets the file id and barrier of a sealed frame, just before it is written. */
export function stampLocation(frame: Buffer, fileId: number, barrier: number): void {
  writeU64(frame, fileId, 32);
  writeU64(frame, barrier, 40);
  frame.writeUInt32BE(headerCrc(frame, 0, frame.readUInt16BE(6)), 0);
}

/** Size of the frame with this header, with its padding. */
export function frameBytesOf(header: FrameHeader): number {
  return frameBytes(header.preambleBytes, header.bodyBytes);
}

/**
 * Reads the header at a position.
 *
 * @returns undefined if there is no valid header by rules 1 and 2 above. The caller must check the
 *   file id and the body.
 */
export function readHeader(buffer: Buffer, position: number): FrameHeader | undefined {
  if (position + frameHeaderBytes > buffer.length || buffer[position + 4] !== frameVersion) {
    return undefined;
  }
  const kind = buffer[position + 5] ?? 0;
  const preambleBytes = buffer.readUInt16BE(position + 6);
  const bodyBytes = checkedU32(buffer, position + 8);
  if (!knownKinds.has(kind) || bodyBytes > frameBodyBytesMax) return undefined;
  if (position + frameHeaderBytes + preambleBytes > buffer.length) return undefined;
  if (headerCrc(buffer, position, preambleBytes) !== checkedU32(buffer, position)) return undefined;
  return {
    kind: kind as FrameKind,
    preambleBytes,
    bodyBytes,
    bodyCrc: checkedU32(buffer, position + 12),
    key: checkedU64(buffer, position + 16),
    term: checkedU64(buffer, position + 24),
    fileId: checkedU64(buffer, position + 32),
    barrier: checkedU64(buffer, position + 40),
    timestampMs: checkedU64(buffer, position + 48),
    count: checkedU32(buffer, position + 56),
    log: checkedU32(buffer, position + 60),
  };
}

/** Like `readUInt32BE`, at a position that the caller has checked. It's several times as quick. */
function checkedU32(bytes: Buffer, at: number): number {
  const high = ((bytes[at] ?? 0) << 24) | ((bytes[at + 1] ?? 0) << 16);
  return (high | ((bytes[at + 2] ?? 0) << 8) | (bytes[at + 3] ?? 0)) >>> 0;
}

function checkedU64(bytes: Buffer, at: number): number {
  return checkedU32(bytes, at) * two32 + checkedU32(bytes, at + 4);
}

/** Reads the file id at a position, without checking that there is a valid frame. */
export function readFileId(buffer: Buffer, position: number): number {
  return readU64(buffer, position + 32);
}

/**
 * Finds the next possible frame with a file id, from a position on.
 *
 * @param fileId Below 2^48. The search skips the id's two leading zero bytes, because searching for
 *   zeros is slow in a file that is mostly zeros.
 * @returns The position of the frame, or -1.
 */
export function findFileId(buffer: Buffer, position: number, fileId: number): number {
  const bytes = Buffer.alloc(6);
  bytes.writeUIntBE(fileId, 0, 6);
  let at = position - 1;
  do at = buffer.indexOf(bytes, at + 1 + 34) - 34;
  while (at >= 0 && at % frameAlignmentBytes !== 0);
  return Math.max(at, -1);
}

/**
 * Skips the frames whose records are all below `offset`, and returns the position of the next
 * frame. It doesn't validate the frames.
 */
export function skipFramesBelow(frames: Buffer, offset: number): number {
  let at = 0;
  while (at + frameHeaderBytes <= frames.length) {
    if (readU64(frames, at + 16) + frames.readUInt32BE(at + 56) > offset) break;
    at += frameBytes(frames.readUInt16BE(at + 6), frames.readUInt32BE(at + 8));
  }
  return at;
}

/** Reads the preamble's size at a position, without checking that there is a valid frame. */
export function readPreambleBytes(buffer: Buffer, position: number): number {
  return buffer.readUInt16BE(position + 6);
}

/** True if there is a header with a valid checksum but an unknown version or kind. */
export function isOfNewerVersion(buffer: Buffer, position: number): boolean {
  if (position + frameHeaderBytes > buffer.length) return false;
  const isKnown =
    buffer[position + 4] === frameVersion && knownKinds.has(buffer[position + 5] ?? 0);
  const preambleBytes = buffer.readUInt16BE(position + 6);
  if (isKnown || position + frameHeaderBytes + preambleBytes > buffer.length) return false;
  return headerCrc(buffer, position, preambleBytes) === buffer.readUInt32BE(position);
}

/** Rule 4: true if the frame is complete, the body's checksum matches, and the padding is zero. */
export function isBodyValid(buffer: Buffer, position: number, header: FrameHeader): boolean {
  return (
    isWhole(buffer, position, header) &&
    checksumOfRecords(frameBody(buffer, position, header)) === header.bodyCrc
  );
}

/**
 * Like `isBodyValid`, for records that are already in a commit log. It is faster, because it
 * doesn't also divide the records into pieces (record-cuts.ts).
 */
export function isStoredBodyValid(buffer: Buffer, position: number, header: FrameHeader): boolean {
  const start = position + frameHeaderBytes + header.preambleBytes;
  return (
    isWhole(buffer, position, header) &&
    crc32Between(buffer, start, start + header.bodyBytes) === header.bodyCrc
  );
}

function isWhole(buffer: Buffer, position: number, header: FrameHeader): boolean {
  const end = position + frameBytesOf(header);
  if (end > buffer.length) return false;
  const bodyEnd = position + frameHeaderBytes + header.preambleBytes + header.bodyBytes;
  for (let at = bodyEnd; at < end; at += 1) if (buffer[at] !== 0) return false;
  return true;
}

/** A view of the preamble. */
export function framePreamble(buffer: Buffer, position: number, header: FrameHeader): Buffer {
  const start = position + frameHeaderBytes;
  return buffer.subarray(start, start + header.preambleBytes);
}

/** A view of the body. */
export function frameBody(buffer: Buffer, position: number, header: FrameHeader): Buffer {
  const start = position + frameHeaderBytes + header.preambleBytes;
  return buffer.subarray(start, start + header.bodyBytes);
}

/** Makes a sealed frame of a kind that has no records. */
export function controlFrame(
  kind: FrameKind,
  fields: { readonly key: number; readonly term: number; readonly timestampMs?: number },
  body: Buffer,
): Buffer {
  const frame = allocateFrame(0, body.length);
  body.copy(frame, frameHeaderBytes);
  sealFrame(frame, {
    kind,
    preambleBytes: 0,
    bodyBytes: body.length,
    key: fields.key,
    term: fields.term,
    fileId: 0,
    barrier: 0,
    timestampMs: fields.timestampMs ?? 0,
    count: 0,
  });
  return frame;
}
