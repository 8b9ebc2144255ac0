/**
 * A file of the Raft log: its name, its header, and how it is checked after a crash.
 *
 *     0     8 bytes  magic: "PLRAFT01"; the last two digits are the version
 *     8     u64      sequence of the file, as in its name
 *     16    u64      size of the file
 *     24    u64      salt, below 2^48, drawn again each time the file is reused
 *     32    u32      CRC-32 of bytes 0..32
 *     4096  frames, one after the other, followed by zeros or old data of a recycled file
 *
 * The salt is the file id of all frames in the file. Clients never see it. So neither the old data
 * of a recycled file nor records that look like frames can pass for frames. The first frame is
 * always a hard state. Its key is the position where the previous file ended.
 *
 * Torn or damaged? Each frame names a position, its barrier. Everything below the barrier was
 * durable when the frame was written. Let p be the position where the chain of valid frames ends:
 *
 * - The file is damaged if a valid frame header after p has a barrier above p, or if a later file
 *   is in use and says that this file didn't end at p.
 * - It's also damaged if the durable mark lies after p (durable-mark.ts).
 * - Otherwise, nothing was promised about the bytes after p. They are a torn tail, which is zeroed.
 *
 * One risk remains: after a crash, damage to the writes that no mark covers yet looks like a torn
 * tail (docs/internals/formats.md).
 */
import { crc32 } from "node:zlib";

import { DamageError, NewerFormatError } from "../damage.ts";
import { readWholeFile } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import {
  findFileId,
  frameBytesOf,
  frameHeaderBytes,
  hasRecords,
  isBodyValid,
  isOfNewerVersion,
  readFileId,
  readHeader,
  readPreambleBytes,
} from "../frame.ts";
import type { FrameHeader } from "../frame.ts";

export const raftFileHeaderBytes = 4096;
const magic = "PLRAFT01";

/** Returns a file's name, such as `00000000000000000007.raft` for sequence 7. */
export function raftFileName(sequence: number): string {
  return `${String(sequence).padStart(20, "0")}.raft`;
}

/** The sequence in a file's name, or undefined if it isn't a Raft log file. */
export function sequenceOf(name: string): number | undefined {
  const match = /^(\d{20})\.raft$/.exec(name);
  return match === null ? undefined : Number(match[1]);
}

/**
 * The temporary name of the file that is being prepared. A leftover one is deleted at startup.
 */
export const tempFileName = "next.tmp";

export interface RaftFileHeader {
  readonly sequence: number;
  readonly bytes: number;
  readonly salt: number;
}

export function encodeRaftFileHeader({ sequence, bytes, salt }: RaftFileHeader): Buffer {
  const header = Buffer.alloc(raftFileHeaderBytes);
  header.write(magic, 0, "latin1");
  header.writeBigUInt64BE(BigInt(sequence), 8);
  header.writeBigUInt64BE(BigInt(bytes), 16);
  header.writeBigUInt64BE(BigInt(salt), 24);
  header.writeUInt32BE(crc32(header.subarray(0, 32)), 32);
  return header;
}

/**
 * Reads the header of the file with this sequence.
 *
 * A file gets its name only once its header is durable, so any fault in the header is damage.
 *
 * @throws DamageError
 */
export function readRaftFileHeader(path: string, bytes: Buffer, sequence: number): RaftFileHeader {
  const isWhole =
    bytes.length >= raftFileHeaderBytes && bytes.readUInt32BE(32) === crc32(bytes.subarray(0, 32));
  if (!isWhole) throw new DamageError(path, 0, "the file's header is damaged");
  if (bytes.toString("latin1", 0, 8) !== magic) {
    throw new NewerFormatError(path, 0, "the file");
  }
  const header = {
    sequence: Number(bytes.readBigUInt64BE(8)),
    bytes: Number(bytes.readBigUInt64BE(16)),
    salt: Number(bytes.readBigUInt64BE(24)),
  };
  if (header.sequence !== sequence) {
    throw new DamageError(
      path,
      8,
      `the file was renamed: its header says ${raftFileName(header.sequence)}`,
    );
  }
  if (header.bytes !== bytes.length) {
    const sizes = `${String(bytes.length)} bytes, not ${String(header.bytes)}`;
    throw new DamageError(path, bytes.length, `the file has ${sizes}`);
  }
  return header;
}

export interface ScannedFrame {
  readonly header: FrameHeader;
  readonly position: number;
}

export interface ScannedFile {
  readonly frames: readonly ScannedFrame[];
  /** The position where the chain of valid frames ends. */
  readonly end: number;
  /** Highest barrier in a valid frame header after `end`, or 0. */
  readonly barrierBeyond: number;
  /**
   * True if there are frames of this file after `end`. They must be zeroed before the next write.
   */
  readonly hasRemains: boolean;
}

/** A file as it is read when the node starts. */
export interface RaftFileContent {
  readonly salt: number;
  readonly bytes: Buffer;
  readonly scanned: ScannedFile;
}

/** @throws DamageError */
export async function readRaftFile(
  disk: Disk,
  path: string,
  sequence: number,
): Promise<RaftFileContent> {
  const bytes = await readWholeFile(disk, path);
  const { salt } = readRaftFileHeader(path, bytes, sequence);
  return { salt, bytes, scanned: scanRaftFile(path, bytes, salt) };
}

/**
 * Bytes to read at once from a file whose entries a checkpoint covers. The first read after skipped
 * records is small. As long as nothing is skipped between reads, each read is twice as large as the
 * one before.
 */
const stepBytes = { min: 4096, max: 64 * 1024 };

/**
 * Like `readRaftFile`, for a file whose entries a checkpoint covers. Only a member that lags needs
 * such entries, and their records are checked when they are read for that member. So this function
 * reads the frame headers and skips most of the records, which can be over 100 MB. The skipped
 * parts of `bytes` have arbitrary content.
 *
 * @throws DamageError
 */
export async function readCoveredFile(
  disk: Disk,
  path: string,
  sequence: number,
): Promise<RaftFileContent> {
  const file = await disk.open(path);
  try {
    // The system provides memory only for the parts that are filled, so skipped parts need none.
    const bytes = Buffer.allocUnsafeSlow(await file.size());
    let [from, to, step] = [0, 0, stepBytes.min];
    const load = async (start: number, end: number): Promise<boolean> => {
      if (end > bytes.length) return false;
      if (start >= from && end <= to) return true;
      step = start <= to ? Math.min(2 * step, stepBytes.max) : stepBytes.min;
      from = start;
      to = Math.min(bytes.length, Math.max(end, start + step));
      (await file.read(from, to - from)).copy(bytes, from);
      return true;
    };
    await load(0, Math.min(raftFileHeaderBytes, bytes.length));
    const { salt } = readRaftFileHeader(path, bytes, sequence);
    const frames: ScannedFrame[] = [];
    let end = raftFileHeaderBytes;
    while (await load(end, end + frameHeaderBytes)) {
      // The checksum of the header covers the preamble.
      if (!(await load(end, end + frameHeaderBytes + readPreambleBytes(bytes, end)))) break;
      const header = readFrame(bytes, end, salt);
      const next = end + (header === undefined ? 0 : frameBytesOf(header));
      if (header === undefined || next > bytes.length) break;
      const isSkipped = hasRecords(header);
      if (!isSkipped && !((await load(end, next)) && isBodyValid(bytes, end, header))) break;
      frames.push({ header, position: end });
      end = next;
    }
    checkVersion(path, bytes, end, salt);
    return { salt, bytes, scanned: { frames, end, barrierBeyond: 0, hasRemains: false } };
  } finally {
    await file.close();
  }
}

/**
 * Reads the chain of valid frames, then searches the rest of the file for signs of damage.
 *
 * @throws DamageError if a frame has a kind that this version doesn't know.
 */
export function scanRaftFile(path: string, bytes: Buffer, salt: number): ScannedFile {
  const frames: ScannedFrame[] = [];
  let end = raftFileHeaderBytes;
  for (;;) {
    const header = readFrame(bytes, end, salt);
    if (header === undefined || !isBodyValid(bytes, end, header)) break;
    frames.push({ header, position: end });
    end += frameBytesOf(header);
  }
  checkVersion(path, bytes, end, salt);
  let barrierBeyond = 0;
  let hasRemains = false;
  // The rest is long, and mostly zeros or old frames. So only places with this file's id are read.
  for (let at = findFileId(bytes, end, salt); at >= 0; at = findFileId(bytes, at + 1, salt)) {
    const header = readFrame(bytes, at, salt);
    if (header === undefined) continue;
    hasRemains = true;
    barrierBeyond = Math.max(barrierBeyond, header.barrier);
  }
  return { frames, end, barrierBeyond, hasRemains };
}

/** @throws DamageError if there is a frame here that this version doesn't know. */
function checkVersion(path: string, bytes: Buffer, at: number, salt: number): void {
  if (at + frameHeaderBytes > bytes.length || !isOfNewerVersion(bytes, at)) return;
  if (readFileId(bytes, at) !== salt) return;
  throw new NewerFormatError(path, at, "a frame");
}

/**
 * Reads the header of a frame of this file. Comparing the salt first is cheaper than a checksum.
 */
function readFrame(bytes: Buffer, at: number, salt: number): FrameHeader | undefined {
  if (at + frameHeaderBytes > bytes.length || readFileId(bytes, at) !== salt) return undefined;
  return readHeader(bytes, at);
}

/**
 * Checks that the chain of valid frames covers everything that was durable.
 *
 * @param nextKey The position at which this file ended, according to the next file. Undefined for
 *   the active file and for files without frames.
 * @throws DamageError
 */
export function checkEnd(path: string, scanned: ScannedFile, nextKey: number | undefined): void {
  const isRight = nextKey === undefined || nextKey === scanned.end;
  if (isRight && scanned.barrierBeyond <= scanned.end) return;
  const durableEnd = nextKey ?? scanned.barrierBeyond;
  const what = `a frame is damaged, although the file was durable up to ${String(durableEnd)}`;
  throw new DamageError(path, scanned.end, what);
}
