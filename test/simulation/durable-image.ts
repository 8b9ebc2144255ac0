/**
 * Reads what a node would find on its disk if it lost power now. It reads the durable bytes of the
 * simulated disk with its own reader, so that the code under test doesn't judge itself.
 */
import { hash } from "node:crypto";
import { brotliDecompressSync, crc32 } from "node:zlib";

import type { Configuration } from "../../src/raft/index.ts";
import {
  frameBody,
  frameBytesOf,
  frameKinds,
  isBodyValid,
  readHeader,
} from "../../src/storage/frame.ts";
import {
  raftFileHeaderBytes,
  raftFileName,
  sequenceOf,
} from "../../src/storage/raft-log/raft-file.ts";
import { isLocal } from "../../src/storage/checkpoint/checkpoint.ts";
import type { LogState, NamedLogs } from "../../src/storage/checkpoint/checkpoint.ts";
import type { SegmentRef } from "../../src/storage/commit-log/segment.ts";
import { segmentPath } from "../../src/storage/commit-log/segment.ts";
import { checkpointFile } from "../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../src/testing/simulated/disk.ts";
import type { SparseImage } from "../../src/testing/simulated/file-system.ts";
import { SimulatedDirectory, SimulatedInode } from "../../src/testing/simulated/file-system.ts";

export interface DurableImage {
  readonly term: number;
  readonly vote: string;
  /** The highest index of any entry in the files, even if it was cut off later. */
  readonly highestIndex: number;
  /** Terms of the entries in the log, by index. */
  readonly terms: ReadonlyMap<number, number>;
  /** The last entry that the checkpoint covers. */
  readonly checkpointIndex: number;
  /** The end of the log, which decides votes. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Ids of the voters in the last configuration. */
  readonly voters: readonly string[];
}

/** The fields of a checkpoint that are used here. */
interface Covered extends LogState {
  readonly appliedIndex: number;
  readonly appliedTerm: number;
  readonly configuration: string;
  readonly named?: Pick<NamedLogs, "logs">;
}

interface HeldConfiguration {
  readonly index: number;
  readonly voters: readonly string[];
}

export function durableImage(disk: SimulatedDisk): DurableImage {
  const terms = new Map<number, number>();
  const configurations: HeldConfiguration[] = [];
  let highestIndex = 0;
  let term = 0;
  let vote = "";
  for (const name of durableNames(disk, "raft")) {
    if (sequenceOf(name) === undefined) continue;
    const file = disk.fileSystem.findDurable(`raft/${name}`);
    if (!(file instanceof SimulatedInode)) continue;
    for (const frame of framesOf(file.durable)) {
      if (frame.kind === frameKinds.hardState) {
        term = frame.term;
        vote = frame.vote;
      } else {
        const { index } = frame;
        if (frame.kind !== frameKinds.truncate) highestIndex = Math.max(highestIndex, index);
        forgetFrom(terms, configurations, index);
        if (frame.kind !== frameKinds.truncate) terms.set(index, frame.term);
        if (frame.voters !== undefined) configurations.push({ index, voters: frame.voters });
      }
    }
  }
  const covered = coveredBy(disk);
  const { appliedIndex, appliedTerm } = covered;
  const held = terms.get(appliedIndex);
  const logEnd = Math.max(0, ...terms.keys());
  // A node that starts ignores a log that a snapshot has overtaken, so do the same here.
  const isOvertaken = logEnd < appliedIndex || (held !== undefined && held !== appliedTerm);
  if (isOvertaken) terms.clear();
  const voters = isOvertaken ? undefined : configurations.at(-1)?.voters;
  const lastIndex = isOvertaken ? appliedIndex : logEnd;
  return {
    term,
    vote,
    highestIndex,
    terms,
    lastIndex,
    checkpointIndex: appliedIndex,
    lastTerm: terms.get(lastIndex) ?? appliedTerm,
    voters: voters ?? votersOf(covered.configuration),
  };
}

/**
 * The content of a frame of the Raft log. Barriers are left out, because nothing here needs them.
 */
interface HeldFrame {
  readonly kind: number;
  readonly term: number;
  readonly vote: string;
  readonly index: number;
  /** Set for a configuration. */
  readonly voters: readonly string[] | undefined;
}

/** Files are read far more often than they change. */
const knownFrames = new WeakMap<SparseImage, { version: number; frames: readonly HeldFrame[] }>();

function framesOf(file: SparseImage): readonly HeldFrame[] {
  const known = knownFrames.get(file);
  if (known?.version === file.version) return known.frames;
  const frames = readFrames(file.read(0, file.size));
  knownFrames.set(file, { version: file.version, frames });
  return frames;
}

function readFrames(bytes: Buffer): readonly HeldFrame[] {
  const frames: HeldFrame[] = [];
  if (bytes.length < raftFileHeaderBytes) return frames;
  const salt = Number(bytes.readBigUInt64BE(24));
  for (let at = raftFileHeaderBytes; ;) {
    const header = at + 64 <= bytes.length ? readHeader(bytes, at) : undefined;
    if (header?.fileId !== salt || !isBodyValid(bytes, at, header)) return frames;
    const { kind, term, key } = header;
    if (kind !== frameKinds.barrier) {
      const isVote = kind === frameKinds.hardState;
      const isConfiguration = kind === frameKinds.configuration;
      const body = isVote || isConfiguration ? frameBody(bytes, at, header).toString() : "";
      const voters = isConfiguration ? votersOf(body) : undefined;
      frames.push({ kind, term, index: key, vote: isVote ? body : "", voters });
    }
    at += frameBytesOf(header);
  }
}

/**
 * Returns how much of a Raft log file had been durable before its last frame was written. Damage
 * before this position can't be mistaken for a torn tail (see docs/internals/formats.md).
 */
export function provenBytes(bytes: Buffer): number {
  if (bytes.length < raftFileHeaderBytes) return 0;
  const salt = Number(bytes.readBigUInt64BE(24));
  let proven = 0;
  for (let at = raftFileHeaderBytes; ;) {
    const header = at + 64 <= bytes.length ? readHeader(bytes, at) : undefined;
    if (header?.fileId !== salt || !isBodyValid(bytes, at, header)) return proven;
    proven = Math.max(proven, header.barrier);
    at += frameBytesOf(header);
  }
}

/**
 * Returns the Raft log file that the durable mark names, and how much of it the mark covers. Damage
 * there can't be mistaken for a torn tail either, even if it destroys all later frames.
 */
export function markedEnd(disk: SimulatedDisk): { path: string; bytes: number } | undefined {
  const marks = disk.durableBytes(markPath) ?? Buffer.alloc(0);
  const [last] = [0, 4096]
    .flatMap((at) => readHeader(marks, at) ?? [])
    .sort((one, other) => other.key - one.key || other.barrier - one.barrier);
  return last && { path: `raft/${raftFileName(last.key)}`, bytes: last.barrier };
}

export const markPath = "raft/durable";

function forgetFrom(
  terms: Map<number, number>,
  configurations: HeldConfiguration[],
  index: number,
): void {
  while ((configurations.at(-1)?.index ?? 0) >= index) configurations.pop();
  // Almost always, the entry directly follows the last one, so there is nothing to forget.
  if (!terms.has(index) && terms.has(index - 1)) return;
  for (const held of [...terms.keys()]) if (held >= index) terms.delete(held);
}

function votersOf(configuration: string): readonly string[] {
  if (configuration === "") return [];
  const { voters } = JSON.parse(configuration) as Configuration;
  return voters.map((voter) => voter.id);
}

/** A sealed segment, as listed in the checkpoint. */
export interface SealedSegment {
  readonly path: string;
  /** How much of the file holds the segment. */
  readonly bytes: number;
  /** True if the file still has the content that was written. */
  readonly isWhole: boolean;
}

/**
 * Returns the sealed segments in the checkpoint, of the default log or of all logs. A node trusts
 * their checksums at a start.
 */
export function sealedSegments(disk: SimulatedDisk, logs: "default" | "all"): SealedSegment[] {
  const states = logsIn(coveredBy(disk)).slice(0, logs === "all" ? undefined : 1);
  return states.flatMap(({ segments }) => lookAt(disk, segments.slice(0, -1)));
}

/** Returns all segments of all logs in the checkpoint. The last of a log may have grown since. */
export function namedSegments(disk: SimulatedDisk): SealedSegment[] {
  return lookAt(disk, segmentsIn(disk));
}

export function segmentsIn(disk: SimulatedDisk): SegmentRef[] {
  return logsIn(coveredBy(disk)).flatMap(({ segments }) => segments);
}

/** Returns the plain bytes of a segment, unless its file is missing or damaged. */
export function wholeBytes(disk: SimulatedDisk, ref: SegmentRef): Buffer | undefined {
  const stored = disk.durableBytes(segmentPath(ref)) ?? Buffer.alloc(0);
  const held = plainOf(stored).subarray(0, ref.bytes);
  return held.length === ref.bytes && crc32(held) === ref.checksum ? held : undefined;
}

/** The states of all logs in a checkpoint. */
function logsIn(covered: Covered): LogState[] {
  return [covered, ...(covered.named?.logs ?? []).map(({ state }) => state)];
}

/** Leaves out evicted segments, whose files may go at any time. */
function lookAt(disk: SimulatedDisk, segments: readonly SegmentRef[]): SealedSegment[] {
  return segments.filter(isLocal).map((ref) => {
    const path = segmentPath(ref);
    const stored = disk.durableBytes(path) ?? Buffer.alloc(0);
    const isWhole = wholeBytes(disk, ref) !== undefined;
    return { path, isWhole, bytes: isCompressed(stored) ? stored.length : ref.bytes };
  });
}

function isCompressed(file: Buffer): boolean {
  return file.toString("latin1", 0, 8) === "PLBROTLI";
}

/** By the checksum of the file, because files are read far more often than they change. */
const knownPlain = new Map<string, Buffer>();

/** The plain bytes of a segment's file. Empty if a compressed file is damaged anywhere. */
export function plainOf(file: Buffer): Buffer {
  if (!isCompressed(file)) return file;
  if (knownPlain.size > 10_000) knownPlain.clear();
  const key = hash("md5", file);
  const plain = knownPlain.get(key) ?? decompressed(file);
  knownPlain.set(key, plain);
  return plain;
}

function decompressed(file: Buffer): Buffer {
  const isChecked = (from: number, to: number, at = to): boolean =>
    Math.max(to, at + 4) <= file.length && crc32(file.subarray(from, to)) === file.readUInt32BE(at);
  if (!isChecked(0, 20)) return Buffer.alloc(0);
  const tableEnd = 24 + 8 * Math.ceil(file.readUInt32BE(16) / file.readUInt32BE(12));
  if (!isChecked(24, tableEnd)) return Buffer.alloc(0);
  const blocks: Buffer[] = [];
  for (let [row, from] = [24, tableEnd + 4]; row < tableEnd; row += 8) {
    const to = file.readUInt32BE(row);
    if (!isChecked(from, to, row + 4)) return Buffer.alloc(0);
    blocks.push(brotliDecompressSync(file.subarray(from, to)));
    from = to;
  }
  return Buffer.concat(blocks);
}

/**
 * Returns what is wrong with the segments in the checkpoint: one is missing, or they don't follow
 * each other from the start of the log to its end. Checks both the durable bytes and the current
 * ones, because the node could lose power or be killed.
 *
 * @param mayBeDamaged If so, the file of a failed rewrite may be missing or short until a repair.
 */
export function faultOfCheckpoint(disk: SimulatedDisk, mayBeDamaged: boolean): string | undefined {
  for (const view of ["durable", "current"] as const) {
    const read = (path: string): Buffer | undefined =>
      view === "durable" ? disk.durableBytes(path) : disk.snapshotBytes(path);
    for (const state of logsIn(coveredBy(disk, read(checkpointFile)))) {
      const fault = faultOfLog(state, read, mayBeDamaged);
      if (fault !== undefined) return `the ${view} checkpoint ${fault}`;
    }
  }
  return undefined;
}

function faultOfLog(
  { segments, startOffset, endOffset }: LogState,
  read: (path: string) => Buffer | undefined,
  mayBeDamaged: boolean,
): string | undefined {
  const [first] = segments;
  let next = first?.baseOffset ?? startOffset;
  if (next > startOffset || (segments.length > 1 && startOffset >= (first?.endOffset ?? 0)))
    return `starts at ${startOffset}, its first segment at ${next}`;
  for (const ref of segments) {
    const path = segmentPath(ref);
    if (ref.baseOffset !== next) return `has a gap before ${path}`;
    const file = read(path);
    const bytes = file === undefined ? -1 : lengthOf(file);
    if (file !== undefined && isCompressed(file) && ref === segments.at(-1)) {
      return `names the compressed file ${path} as the active segment`;
    }
    const isAwaited = ref.generation !== undefined && mayBeDamaged;
    if (bytes < ref.bytes && !isAwaited && isLocal(ref))
      return `names ${ref.bytes} bytes of ${path}, there are ${bytes}`;
    next = ref.endOffset;
  }
  return next === endOffset ? undefined : `ends at ${endOffset}, its log at ${next}`;
}

function lengthOf(file: Buffer): number {
  return isCompressed(file) ? plainOf(file).length : file.length;
}

function durableNames(disk: SimulatedDisk, directory: string): string[] {
  const node = disk.fileSystem.findDurable(directory);
  return node instanceof SimulatedDirectory ? [...node.durable.keys()].sort() : [];
}

const nothing: Covered = {
  appliedIndex: 0,
  appliedTerm: 0,
  configuration: "",
  startOffset: 0,
  endOffset: 0,
  segments: [],
};

function coveredBy(disk: SimulatedDisk, bytes = disk.durableBytes(checkpointFile)): Covered {
  if (bytes === undefined || bytes.length <= 4) return nothing;
  try {
    // Further lines hold the rows of the tables.
    const end = bytes.indexOf("\n", 4);
    const head = JSON.parse(bytes.toString("utf8", 4, end < 0 ? bytes.length : end)) as Covered;
    // The segments of the default log are stored without its number.
    return { ...head, segments: head.segments.map((ref) => ({ ...ref, log: 0 })) };
  } catch {
    return nothing;
  }
}
