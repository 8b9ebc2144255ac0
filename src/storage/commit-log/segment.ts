/**
 * A segment of the commit log: a store, which is a file of record frames, and its index.
 *
 * Only the last segment of a log, the active one, grows. The others are sealed and never change.
 * Nothing in a frame differs between nodes. So sealed segments are the same bytes on every node,
 * and can be compared by checksum and copied. A node may store them compressed (segment-bytes.ts).
 *
 * An evicted segment is read from its object in the bucket (eviction/), once its file is gone. For
 * small reads, a segment is divided into "pieces", which can be read and verified separately
 * (pieces/piece-table.ts).
 *
 * A rewrite replaces sealed segments with one of a higher generation, in a file with another name.
 *
 * A frame names its log and its segment. So a block that was written to the wrong file isn't
 * served.
 */
import { assert } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import type { ByteRange } from "../bucket/bucket.ts";
import { DamageError, NewerFormatError, isRepairable } from "../damage.ts";
import {
  DiskError,
  readWholeFile,
  removeIfThere,
  replaceFile,
  syncFile,
  writeAll,
} from "../disk/disk.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import {
  frameBytesOf,
  frameHeaderBytes,
  frameKinds,
  isStoredBodyValid,
  isOfNewerVersion,
  readHeader,
} from "../frame.ts";
import type { FrameHeader } from "../frame.ts";
import type { PageCache } from "../page-cache.ts";
import { pieceBytes } from "../record-cuts.ts";
import { CompressedFile, isCompressed } from "./compressed-file.ts";
import type { RemoteSegments, StoredRef, TimeMark } from "./bucket/remote-segments.ts";
import { PieceFile } from "./pieces/piece-file.ts";
import { PieceTable, pieceIn } from "./pieces/piece-table.ts";
import type { AddedFrame, Piece } from "./pieces/piece-table.ts";
import type { SegmentBytes, StoredBytes } from "./segment-bytes.ts";
import type { SegmentId, SegmentRef, StoredSegment } from "./segment-ref.ts";
import { SparseIndex } from "./sparse-index.ts";

export type { SegmentId, SegmentRef };

/** Builds a segment id, leaving out a generation of 0. */
export function segmentId(log: number, baseOffset: number, generation = 0): SegmentId {
  return generation === 0 ? { log, baseOffset } : { log, baseOffset, generation };
}

/** True if the segment is evicted: it is in the bucket, and its local file may be gone. */
export function isEvicted(ref: SegmentRef | undefined): ref is StoredRef {
  return ref?.isEvicted === true;
}

/** The array index of the first segment that isn't evicted, or `segments.length` if all are. */
export function firstLocalIn(segments: readonly { readonly isEvicted?: boolean }[]): number {
  let [low, high] = [0, segments.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (segments[middle]?.isEvicted === true) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A frame found in a segment. */
export interface LocatedFrame {
  readonly header: FrameHeader;
  readonly position: number;
  /** The whole frame. */
  readonly bytes: Buffer;
}

/** How a segment's frames are read. */
interface ReadPlan {
  /** How many bytes to read at a position. A larger frame is read whole. */
  readonly bytesAt: (position: number) => number;
  /** Returns false to end the read before this frame. */
  readonly isWanted?: (header: FrameHeader) => boolean;
  /** Called for each valid frame. Says whether the reader gets it, and whether others follow. */
  readonly take?: (header: FrameHeader) => "skip" | "more" | "last";
  readonly isFresh?: boolean;
}

/** Bytes to read at once. */
const readBytes = 256 * 1024;
/** Size of the first disk read for a small request. The index points to a frame every 4 KiB. */
const smallReadBytes = 8 * 1024;

function stemOf(baseOffset: number, generation: number): string {
  return String(baseOffset).padStart(20, "0") + (generation === 0 ? "" : `.g${generation}`);
}

/** `00000000000000000042.log` for base offset 42, and `…42.g7.log` in generation 7. */
export function storeName(baseOffset: number, generation = 0): string {
  return `${stemOf(baseOffset, generation)}.log`;
}

export function indexName(baseOffset: number, generation = 0): string {
  return `${stemOf(baseOffset, generation)}.index`;
}

function piecesName(baseOffset: number, generation = 0): string {
  return `${stemOf(baseOffset, generation)}.pieces`;
}

/** File names of a segment's store, index and piece table. */
export function filesOf({ baseOffset, generation }: Omit<SegmentId, "log">): string[] {
  return [storeName, indexName, piecesName].map((nameOf) => nameOf(baseOffset, generation));
}

/** Parses the name of any of a segment's files. Returns undefined for other names. */
export function segmentOfFile(name: string, log = 0): SegmentId | undefined {
  const [, baseOffset, generation = 0] = /^(\d{20})(?:\.g(\d+))?\./.exec(name) ?? [];
  if (baseOffset === undefined) return undefined;
  return segmentId(log, Number(baseOffset), Number(generation));
}

/**
 * The temporary path of a segment's new file while it's written, before it replaces the old one.
 */
export function tempNameOf(path: string): string {
  return `${path}.repair`;
}

/** The array index of the first segment that starts at or after an offset, or `segments.length`. */
export function ordinalFrom(
  segments: readonly Pick<SegmentId, "baseOffset">[],
  offset: number,
): number {
  let [low, high] = [0, segments.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((segments[middle]?.baseOffset ?? Infinity) < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The segments of a log that start at or after an offset, without the active one. */
export function sealedFrom<Item extends Pick<SegmentId, "baseOffset">>(
  segments: readonly Item[],
  offset: number,
  countMax: number,
): Item[] {
  const first = ordinalFrom(segments, offset);
  return segments.slice(first, Math.max(first, Math.min(segments.length - 1, first + countMax)));
}

export function bytesIn(segments: readonly Pick<SegmentRef, "bytes">[]): number {
  return segments.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** The highest generation among segments. */
export function generationOf(segments: readonly SegmentId[]): number {
  return segments.reduce((highest, { generation = 0 }) => Math.max(highest, generation), 0);
}

/** Where a log keeps its segments. */
export interface SegmentLocation {
  readonly directory: string;
  readonly log: number;
  /**
   * Reads from the bucket. Without it, an evicted segment is readable only while its file exists.
   */
  readonly remote?: RemoteSegments | undefined;
  /** Overrides the default size of pieces. */
  readonly pieceBytes?: number | undefined;
  readonly pages?: PageCache;
}

/** False if the segment is too small to benefit from a piece table. */
export function needsPieces(bytes: number, location: Pick<SegmentLocation, "pieceBytes">): boolean {
  return bytes > 3 * (location.pieceBytes ?? pieceBytes);
}

/** The parent directory of all named logs. */
export const namedDirectory = "logs";

/** Directory of a log's segments: `logs/0000000007` for log 7. */
export function logDirectory(log: number): string {
  return log === 0 ? "log" : `${namedDirectory}/${String(log).padStart(10, "0")}`;
}

/** File name of a segment that is being received from another node. */
export function incomingName({ log, baseOffset, generation }: SegmentId): string {
  const name = storeName(baseOffset, generation);
  return log === 0 ? name : `${String(log).padStart(10, "0")}-${name}`;
}

/** The segment that a name from `incomingName` stands for, or undefined for any other name. */
export function incomingSegment(name: string): SegmentId | undefined {
  const [, log = 0, store = ""] = /^(?:(\d{10})-)?(.*)$/.exec(name) ?? [];
  const id = segmentOfFile(store, Number(log));
  return id && storeName(id.baseOffset, id.generation) === store ? id : undefined;
}

/** Path of a segment's `.log` file in the data directory. */
export function segmentPath({ log, baseOffset, generation }: SegmentId): string {
  return `${logDirectory(log)}/${storeName(baseOffset, generation)}`;
}

/** A segment's name in log events. It contains the directory only if the log is a named one. */
export function segmentName(id: SegmentId): string {
  return id.log === 0 ? storeName(id.baseOffset, id.generation) : segmentPath(id);
}

/**
 * The life cycle of a segment. A sealed segment takes no more records, and it is "settled" once its
 * files are completely written. Only the methods of `Segment` change the stage:
 *
 *     active ──seal──▶ sealed ──settle──▶ settled ◀──settle── rewriting
 *
 * A segment from a checkpoint starts as settled (`sealAs`) or active (`resumeAsActive`), and the
 * output of a rewrite starts as rewriting (`rewriteAs`). In any stage, it can be evicted
 * (`storeAs`) or retired.
 */
type Stage = "active" | "sealed" | "settled" | "rewriting";

export class Segment {
  readonly baseOffset: number;
  #stage: Stage = "active";
  #generation = 0;
  /** Waits until the rewrite has written the file. Set only in the `rewriting` stage. */
  #whenWritten: (() => Promise<void>) | undefined;
  #endOffset: number;
  #bytes = 0;
  #writtenBytes = 0;
  #syncedBytes = 0;
  #checksum = 0;
  #isUnchecked = false;
  #stored: StoredSegment | undefined;
  #isEvicted = false;
  /** False once the local file of an evicted segment is known to be deleted or unusable. */
  #mayHaveFile = true;
  #isRetired = false;
  #readerCount = 0;
  readonly #disk: Disk;
  readonly #location: SegmentLocation;
  #index: SparseIndex | undefined;
  #indexing: Promise<SparseIndex> | undefined;
  #pieceFile: PieceFile | undefined;
  /** The call of `buildPieces` that is under way. */
  #build: { readonly stop: AbortController; readonly ended: Promise<unknown> } | undefined;
  /** The open file or bucket object that readers use. */
  #source: StoredBytes | undefined;
  /** Equals `#source` if that is a local file, and is undefined otherwise. */
  #file: DiskFile | undefined;
  #opening: Promise<StoredBytes> | undefined;
  /** An uncompressed view of `#source`. Set once it's known whether the source is compressed. */
  #plain: SegmentBytes | undefined;
  #ref: SegmentRef | undefined;

  constructor(disk: Disk, location: SegmentLocation, baseOffset: number, index?: SparseIndex) {
    this.#disk = disk;
    this.#location = location;
    this.baseOffset = baseOffset;
    this.#endOffset = baseOffset;
    this.#index = index;
  }

  get generation(): number {
    return this.#generation;
  }

  get endOffset(): number {
    return this.#endOffset;
  }

  /** Bytes added to the segment, written or not. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Bytes that have reached the file. */
  get writtenBytes(): number {
    return this.#writtenBytes;
  }

  /** CRC-32 of everything that was added to the segment. */
  get checksum(): number {
    return this.#checksum;
  }

  get isSealed(): boolean {
    return this.#stage !== "active";
  }

  /** True if the segment is sealed, and its `.log` file and index are completely written. */
  get isSettled(): boolean {
    return this.#stage === "settled";
  }

  /** True if the file may still contain bytes past the checkpoint, left over from a crash. */
  get isUnchecked(): boolean {
    return this.#isUnchecked;
  }

  add(frame: AddedFrame): void {
    assert(this.#stage === "active", "only an active segment grows");
    this.#index?.add(this.#endOffset - this.baseOffset, this.#bytes);
    const pieces = this.#index?.pieces;
    if (pieces?.bytes === this.#bytes && pieces.checksum === this.#checksum) pieces.add(frame);
    this.#endOffset += frame.count;
    this.#bytes += frame.bytes;
    this.#checksum = frame.checksum;
  }

  noteWritten(bytes: number): void {
    this.#writtenBytes += bytes;
    assert(this.#writtenBytes <= this.#bytes, "only bytes that were added are written");
  }

  /** Makes the written bytes durable. @throws DiskError */
  async sync(): Promise<void> {
    const bytes = this.#writtenBytes;
    await syncFile(await this.file());
    this.#syncedBytes = bytes;
  }

  /** Truncates the bytes that a crash left past the checkpoint. @throws DiskError */
  async cutBack(): Promise<void> {
    await (await this.file()).truncate(this.#writtenBytes);
    this.#isUnchecked = false;
  }

  /** Stops the segment from growing. Does nothing if it's already sealed. */
  seal(): void {
    if (this.#stage === "active") this.#stage = "sealed";
  }

  /** Marks the segment's files as completely written. */
  settle(): void {
    assert(this.#stage !== "active", "a segment is sealed before it's settled");
    this.#stage = "settled";
    this.#whenWritten = undefined;
  }

  /** Initializes a sealed, durable segment from `ref`. */
  sealAs(ref: SegmentRef): this {
    return this.#startAs("settled", ref);
  }

  /** Initializes the active segment from a checkpoint. Call `cutBack` before the first write. */
  resumeAsActive(ref: SegmentRef): this {
    this.#isUnchecked = true;
    return this.#startAs("active", ref);
  }

  /** Initializes the output of a rewrite. Readers wait until its file is written. */
  rewriteAs(ref: SegmentRef, whenWritten: () => Promise<void>): this {
    this.#whenWritten = whenWritten;
    return this.#startAs("rewriting", ref);
  }

  #startAs(stage: Stage, ref: SegmentRef): this {
    assert(this.#stage === "active" && this.#bytes === 0, "only a new segment takes over a ref");
    this.#stage = stage;
    this.#generation = ref.generation ?? 0;
    this.#endOffset = ref.endOffset;
    this.#bytes = ref.bytes;
    this.#writtenBytes = ref.bytes;
    this.#syncedBytes = ref.bytes;
    this.#checksum = ref.checksum;
    return this.storeAs(ref);
  }

  /** Sets the segment's object in the bucket, and whether the segment is evicted. */
  storeAs({
    stored,
    isEvicted = false,
  }: {
    stored?: StoredSegment | undefined;
    isEvicted?: boolean;
  }): this {
    [this.#stored, this.#isEvicted, this.#ref] = [stored, isEvicted, undefined];
    return this;
  }

  get stored(): StoredSegment | undefined {
    return this.#stored;
  }

  get isEvicted(): boolean {
    return this.#isEvicted;
  }

  /**
   * The path of the segment's file, or the object's name if the segment is read from the bucket.
   */
  get path(): string {
    if (this.isRemote && this.#stored) return this.#stored.name;
    return `${this.#directory}/${storeName(this.baseOffset, this.#generation)}`;
  }

  get #indexPath(): string {
    return `${this.#directory}/${indexName(this.baseOffset, this.#generation)}`;
  }

  get id(): SegmentId {
    return segmentId(this.#location.log, this.baseOffset, this.#generation);
  }

  get #directory(): string {
    return this.#location.directory;
  }

  /** Describes the segment for a checkpoint. Returns the same object until the segment changes. */
  get ref(): SegmentRef {
    const { endOffset, bytes, checksum } = this;
    if (this.#ref?.bytes !== bytes || this.#ref.checksum !== checksum) {
      const [stored, evicted] = [this.#stored, this.#isEvicted && ({ isEvicted: true } as const)];
      this.#ref = { ...this.id, endOffset, bytes, checksum, ...(stored && { stored }), ...evicted };
    }
    return this.#ref;
  }

  /** The index, if it is in memory. */
  get index(): SparseIndex | undefined {
    return this.#index;
  }

  /** The segment's `.log` file, if it is open. */
  get openFile(): DiskFile | undefined {
    return this.#file;
  }

  /**
   * Creates the `.log` file of a new segment. If a full disk interrupted an earlier call, any file
   * that it left is deleted first.
   */
  async create(): Promise<DiskFile> {
    assert(this.#writtenBytes === 0, "a store with records is never created again");
    await removeIfThere(this.#disk, this.path);
    this.#file = await this.#disk.create(this.path);
    this.#source = this.#file;
    this.#plain = this.#file;
    return this.#file;
  }

  /** Returns the local file for writing, and opens it if necessary. */
  async file(): Promise<DiskFile> {
    // This is a loop, because `pause()` may close the file again during the await.
    while (this.#file === undefined) {
      await this.#openSource();
      assert(!this.isRemote, "an object is never written to");
    }
    return this.#file;
  }

  async #openSource(): Promise<StoredBytes> {
    if (this.#source !== undefined) return this.#source;
    this.#opening ??= this.#open();
    return this.#opening;
  }

  async #open(): Promise<StoredBytes> {
    try {
      if (this.#whenWritten !== undefined) await this.#whenWritten();
      const file = this.#mayHaveFile ? await this.#openLocal() : undefined;
      this.#file = file;
      if (file !== undefined) return (this.#source = file);
      this.#mayHaveFile = false;
      const [remote, ref] = this.#remote();
      return (this.#source = remote.open(ref));
    } finally {
      this.#opening = undefined;
    }
  }

  /** @returns undefined if the segment is evicted, and its file is gone. */
  async #openLocal(): Promise<DiskFile | undefined> {
    try {
      return await this.#disk.open(this.path, this.isAtRest ? "read" : undefined);
    } catch (error) {
      if (!(error instanceof DiskError) || error.fault !== "not-found") throw error;
      if (this.#isEvicted && this.isSettled) return undefined;
      throw new DamageError(this.path, 0, "the file is missing", error);
    }
  }

  #remote(): [RemoteSegments, StoredRef] {
    const [{ remote }, { ref }] = [this.#location, this];
    assert(isEvicted(ref), "only an evicted segment is read from its object");
    if (remote !== undefined) return [remote, ref];
    const detail = "These records are only in the bucket, and this node runs without --bucket.";
    throw new ProglogError("unavailable", detail);
  }

  /** True if the segment is known to be read from the bucket. */
  get isRemote(): boolean {
    return !this.#mayHaveFile;
  }

  /** Returns a copy of an evicted segment that always reads from the bucket. */
  withoutFile(): Segment {
    const segment = new Segment(this.#disk, this.#location, this.baseOffset).sealAs(this.ref);
    segment.#mayHaveFile = false;
    return segment;
  }

  /** Starting points for a search by time. Undefined unless the segment is read from the bucket. */
  async timeMarks(): Promise<readonly TimeMark[] | undefined> {
    return this.#reading(async () => {
      if (!this.isRemote) return undefined;
      const [remote, ref] = this.#remote();
      return (await remote.indexOf(ref)).marks;
    });
  }

  /**
   * Reads a range of the keys that are stored in the segment's object. Undefined unless the segment
   * is read from the bucket.
   */
  async readKeys(range: ByteRange): Promise<Buffer | undefined> {
    return this.#reading(async () => {
      if (!this.isRemote) return undefined;
      const [remote, ref] = this.#remote();
      return remote.readKeys(ref, range);
    });
  }

  /** Returns an uncompressed view of the file. */
  async #bytesOf(file: StoredBytes): Promise<SegmentBytes> {
    if (this.#source === file && this.#plain !== undefined) return this.#plain;
    // If the start of the file is unreadable, treat it as uncompressed. The rest may be readable.
    const isPacked = this.isRemote
      ? this.#stored?.isCompressed
      : await isCompressed(file).catch(() => undefined);
    const bytes = isPacked === true ? new CompressedFile(file) : file;
    if (this.#source !== file || isPacked === undefined) return bytes;
    this.#plain ??= bytes;
    return this.#plain;
  }

  /** True if the file is compressed. @throws DamageError, DiskError */
  async isCompressed(): Promise<boolean> {
    return this.#reading(async (file) => (await this.#bytesOf(file)) !== file);
  }

  /** The uncompressed size of the file. @throws DamageError, DiskError */
  async size(): Promise<number> {
    return this.#reading(async (file) => (await this.#bytesOf(file)).size());
  }

  /**
   * The uncompressed size of the file, capped at `bytes`. If the size on disk already reaches
   * `bytes`, the file's content isn't read.
   */
  async sizeUpTo(bytes: number): Promise<number> {
    const stored = await this.#reading(async (file) => file.size());
    return stored >= bytes ? bytes : Math.min(bytes, await this.size());
  }

  /**
   * Decompresses the file, so that it can be written to. A log's last segment is normally
   * uncompressed, so this is only needed if the node has lost its newest checkpoint. Damaged parts
   * are written as zeros, which a repair replaces later.
   */
  async expand(): Promise<void> {
    if (!(await this.isCompressed())) return;
    const tempPath = tempNameOf(this.path);
    await removeIfThere(this.#disk, tempPath);
    const file = await this.#disk.create(tempPath);
    try {
      for (let position = 0; position < this.#writtenBytes; position += readBytes) {
        const bytes = Math.min(readBytes, this.#writtenBytes - position);
        const plain = await this.readRaw(position, bytes).catch((error: unknown) => {
          if (isRepairable(error)) return Buffer.alloc(bytes);
          throw error;
        });
        await writeAll(file, position, plain);
      }
      await syncFile(file);
    } finally {
      await file.close();
    }
    await this.#disk.rename(tempPath, this.path);
    await this.#disk.syncDirectory(this.#directory);
    await this.close();
  }

  /** True while someone reads from the segment, so its file must stay open. */
  get isBeingRead(): boolean {
    return this.#readerCount > 0 || this.#opening !== undefined;
  }

  /** Closes an idle segment's file, and frees its index. The next read or write opens it again. */
  release(): void {
    const isAtRest = this.isSealed || this.#syncedBytes === this.#bytes;
    assert(isAtRest && !this.isBeingRead, "only a segment at rest is released");
    this.#index = undefined;
    void this.#closeFile();
  }

  /** Closes the file until the next read or write, unless somebody is reading it. */
  pause(): void {
    if (!this.isBeingRead) void this.#closeFile();
  }

  async #closeFile(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    this.#source = undefined;
    this.#plain = undefined;
    await (this.#pieceFile ? Promise.all([file?.close(), this.#pieceFile.close()]) : file?.close());
  }

  /**
   * Called when this segment's file was replaced or is about to be deleted, or when its log is no
   * longer in use. The file is closed after its last reader.
   */
  retire(): void {
    this.#isRetired = true;
    this.#build?.stop.abort();
    this.#closeIfRetired();
  }

  #closeIfRetired(): void {
    if (this.#isRetired && !this.isBeingRead) this.release();
  }

  /** True if the file was replaced or deleted, or its log is no longer in use. */
  get isRetired(): boolean {
    return this.#isRetired;
  }

  /** True if the segment is settled and durable. */
  get isAtRest(): boolean {
    return this.isSettled && this.#syncedBytes === this.#bytes;
  }

  async close(): Promise<void> {
    if (this.#build !== undefined) await this.stopBuild();
    if (this.isSealed) this.#index = undefined;
    await this.#opening?.catch(() => undefined);
    await this.#closeFile();
  }

  /** Writes the index of a sealed segment. A lost index is rebuilt from the frames. */
  async saveIndex(): Promise<void> {
    await this.saveIndexAs(await this.#usableIndex());
  }

  async saveIndexAs(index: SparseIndex): Promise<void> {
    await replaceFile(this.#disk, this.#indexPath, index.encode(this));
    if (this.usesPieces) await this.#savePieces(index.pieces);
    // The index can be read back from its file.
    this.#index = undefined;
  }

  /** The index: from memory, from its file, or rebuilt from the frames. */
  async #usableIndex(): Promise<SparseIndex> {
    if (this.#index !== undefined) return this.#index;
    // Concurrent readers of an evicted segment don't share `#indexing`, because each read from the
    // bucket has its own timeout. Their requests to the bucket are merged anyway.
    if (this.#isEvicted) return this.#findIndex();
    this.#indexing ??= this.#findIndex().finally(() => {
      this.#indexing = undefined;
    });
    return this.#indexing;
  }

  async #findIndex(): Promise<SparseIndex> {
    this.#index = (await this.#loadIndex()) ?? (await this.#rebuildIndex());
    return this.#index;
  }

  async #loadIndex(): Promise<SparseIndex | undefined> {
    if (this.#isEvicted) await this.#openSource();
    if (this.isRemote) {
      const [remote, ref] = this.#remote();
      return (await remote.indexOf(ref)).index;
    }
    try {
      return SparseIndex.decode(await readWholeFile(this.#disk, this.#indexPath), this);
    } catch (error) {
      if (error instanceof DiskError && error.fault === "not-found") return undefined;
      throw error;
    }
  }

  async #rebuildIndex(): Promise<SparseIndex> {
    const index = new SparseIndex(this.#location.pieceBytes);
    for await (const { header, bytes } of this.frames(0)) index.addValid(header, bytes);
    return index;
  }

  /** True if small reads should use the piece table, once it has been built. */
  get usesPieces(): boolean {
    return !this.isRemote && needsPieces(this.#bytes, this.#location);
  }

  /** How much `buildPieces` has to read. */
  get bytesWithoutPieces(): number {
    return this.#writtenBytes - (this.#index?.pieces.bytes ?? 0);
  }

  get #savedPieces(): PieceFile {
    if (this.#pieceFile !== undefined) return this.#pieceFile;
    const path = `${this.#directory}/${piecesName(this.baseOffset, this.#generation)}`;
    return (this.#pieceFile = new PieceFile(this.#disk, path, this.ref, this.#location.pages));
  }

  /**
   * Finds the piece that contains an offset, if the piece table covers it. This doesn't read the
   * segment's `.log` file.
   */
  async findPiece(offset: number): Promise<Piece | undefined> {
    if (this.isRemote) return undefined;
    const relative = offset - this.baseOffset;
    const piece = this.#index && pieceIn(this.#index.pieces.rows(), relative);
    return piece ?? (this.isSettled ? this.#savedPieces.find(relative) : undefined);
  }

  /**
   * Reads the piece that contains an offset, without verifying its bytes. Undefined if the piece
   * table doesn't cover the offset.
   */
  pieceAt(offset: number): Promise<[Piece, Buffer] | undefined> {
    return this.#reading(async (file) => {
      const piece = await this.findPiece(offset);
      if (piece === undefined) return undefined;
      const { start, end } = piece;
      const bytes = Math.max(0, Math.min(end.position, this.#writtenBytes) - start.position);
      return [piece, await this.#read(file, start.position, bytes)];
    });
  }

  /** Completes the table of pieces from the frames. @throws DamageError, DiskError, ProglogError */
  async buildPieces(): Promise<void> {
    if (!this.usesPieces || this.#isEvicted || this.#isRetired) return;
    assert(this.#build === undefined, "one table is built at a time");
    const stop = new AbortController();
    const building = this.#reading(async () => this.#buildPieces(stop.signal));
    this.#build = { stop, ended: building.catch(() => undefined) };
    await building.finally(() => {
      this.#build = undefined;
    });
  }

  async #buildPieces(signal: AbortSignal): Promise<void> {
    const known = (this.isSettled ? this.#index : await this.#usableIndex())?.pieces;
    const isNew = known === undefined || (this.isSettled && known.bytes === 0);
    const table = isNew ? new PieceTable(this.#location.pieceBytes) : known;
    for await (const { header, position, bytes } of this.frames(table.bytes)) {
      // Stop if the table already has this frame. Once the table has reached the end of the
      // segment, `add` puts each new frame into it.
      if (signal.aborted || position !== table.bytes) return;
      table.addValid(header, bytes);
    }
    if (this.isSettled && !signal.aborted) await this.#savePieces(table);
  }

  async #savePieces(table: PieceTable): Promise<void> {
    if (await this.#savedPieces.save(table)) this.forgetPieces();
    // If the segment was retired during the save, its other files may already have been deleted.
    // Remove the new file, so that it isn't left behind.
    if (this.#isRetired) await this.#savedPieces.remove();
  }

  /** Drops the in-memory piece table. */
  forgetPieces(): void {
    if (this.#index !== undefined) this.#index.pieces = new PieceTable(this.#location.pieceBytes);
  }

  /** Resolves when `buildPieces` has stopped. */
  async stopBuild(): Promise<void> {
    this.#build?.stop.abort();
    await this.#build?.ended;
  }

  /**
   * Reads frames, several at a time, starting with the one that contains the offset.
   *
   * @param bytesMax Maximum bytes of records. The first frame is returned even if it's larger.
   * @throws DamageError at the first frame that isn't what was written.
   */
  async *framesFrom(
    offset: number,
    bytesMax = Infinity,
  ): AsyncGenerator<readonly LocatedFrame[], void, undefined> {
    this.#readerCount += 1;
    try {
      const index = await this.#usableIndex();
      let bytes = 0;
      const plan: ReadPlan = {
        // End each disk read just past the start of a frame. A frame that is cut off is read again
        // from its start, so this keeps the repeated part small.
        bytesAt: (position) => {
          const end = index.positionBelow(position + Math.min(readBytes, bytesMax - bytes));
          return Math.max(0, end - position) + smallReadBytes;
        },
        isWanted: ({ bodyBytes }) => bytes === 0 || bytes + bodyBytes <= bytesMax,
        take: ({ key, count, bodyBytes }) => {
          if (key + count <= offset) return "skip";
          bytes += bodyBytes;
          return bytes >= bytesMax ? "last" : "more";
        },
      };
      const from = index.floor(offset - this.baseOffset);
      yield* this.#frames(await this.#openSource(), from, plan);
    } finally {
      this.#readerCount -= 1;
      this.#closeIfRetired();
    }
  }

  /** Position of the last indexed frame at or before an offset. */
  async positionOf(offset: number): Promise<number> {
    return this.whileOpen(async () => (await this.#usableIndex()).floor(offset - this.baseOffset));
  }

  /** Position of the last indexed frame with a timestamp before `timestampMs`. */
  async positionBefore(timestampMs: number): Promise<number> {
    const marks = this.#isEvicted ? await this.timeMarks() : undefined;
    if (marks) return marks.findLast((mark) => mark.timestampMs < timestampMs)?.position ?? 0;
    return this.#reading(async (file) => this.#positionBefore(file, timestampMs));
  }

  /** Reads plain bytes from the disk, without checking their frames. @throws DamageError */
  async readRaw(position: number, bytes: number): Promise<Buffer> {
    return this.#reading(async (file) => {
      const data = await this.#read(file, position, bytes, true);
      if (data.length < bytes) throw this.#tooShort(position + data.length);
      return data;
    });
  }

  /** Keeps the file open during several reads. */
  whileOpen<T>(read: () => Promise<T>): Promise<T> {
    return this.#reading(read);
  }

  async #reading<T>(read: (file: StoredBytes) => Promise<T>): Promise<T> {
    this.#readerCount += 1;
    try {
      return await read(await this.#openSource());
    } finally {
      this.#readerCount -= 1;
      this.#closeIfRetired();
    }
  }

  #tooShort(bytes: number): DamageError {
    return new DamageError(this.path, bytes, "the file is shorter than what was written");
  }

  /** Reads from the segment, and reports unreadable bytes as damage. */
  async #read(
    file: StoredBytes,
    position: number,
    bytes: number,
    isFresh = false,
  ): Promise<Buffer> {
    try {
      return await (await this.#bytesOf(file)).read(position, bytes, isFresh);
    } catch (error) {
      if (!(error instanceof DiskError) || error.fault !== "io") throw error;
      if (this.#source !== file) {
        // The file was closed during the read, so the disk isn't at fault.
        const detail = "The node is stopping or installing a snapshot. Retry.";
        throw new ProglogError("unavailable", detail, { cause: error });
      }
      throw new DamageError(this.path, position, "the disk can't read this part", error);
    }
  }

  async #positionBefore(file: StoredBytes, timestampMs: number): Promise<number> {
    const index = await this.#usableIndex();
    let low = 0;
    let high = index.countBelow(this.#writtenBytes);
    while (low < high) {
      const middle = (low + high) >> 1;
      const position = index.positionAt(middle);
      const header = readHeader(await this.#read(file, position, frameHeaderBytes + 0xffff), 0);
      if (header === undefined) throw new DamageError(this.path, position, "a frame is damaged");
      if (header.timestampMs < timestampMs) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? 0 : index.positionAt(low - 1);
  }

  /**
   * Reads frames from the position `from`, which must be the start of a frame, to the end of the
   * written bytes. If `from` is 0, caches are bypassed, so that a check of the whole segment finds
   * all damage.
   */
  async *frames(from: number): AsyncGenerator<LocatedFrame, void, undefined> {
    this.#readerCount += 1;
    try {
      const plan = { bytesAt: () => readBytes, isFresh: from === 0 };
      for await (const frames of this.#frames(await this.#openSource(), from, plan)) {
        for (const frame of frames) yield frame;
      }
    } finally {
      this.#readerCount -= 1;
      this.#closeIfRetired();
    }
  }

  /** Yields the frames of each disk read together, because an `await` costs as much as a frame. */
  async *#frames(
    file: StoredBytes,
    from: number,
    { bytesAt, isWanted, take, isFresh }: ReadPlan,
  ): AsyncGenerator<readonly LocatedFrame[], void, undefined> {
    let chunk: Buffer = Buffer.alloc(0);
    let chunkPosition = from;
    let position = from;
    let frames: LocatedFrame[] = [];
    while (position < this.#writtenBytes) {
      const at = position - chunkPosition;
      const header = readHeader(chunk, at);
      if (header !== undefined && isWanted?.(header) === false) break;
      const located = header && locate(chunk, at, { header, position });
      if (located !== undefined && this.#isOurs(located.header, chunk, at)) {
        const taken = take?.(located.header);
        if (taken !== "skip") frames.push(located);
        if (taken === "last") break;
        position += located.bytes.length;
        continue;
      }
      if (frames.length > 0) yield frames;
      frames = [];
      // Read at least the whole frame, if its header is known.
      const wanted = Math.max(bytesAt(position), header === undefined ? 0 : frameBytesOf(header));
      if (
        located !== undefined ||
        chunk.length - at >= Math.min(wanted, this.#writtenBytes - position)
      ) {
        if (!isOfNewerVersion(chunk, at)) {
          throw new DamageError(this.path, position, "a frame is damaged");
        }
        throw new NewerFormatError(this.path, position, "a frame");
      }
      // Compute the length once, because `#writtenBytes` may grow during the read.
      const readable = Math.min(wanted, this.#writtenBytes - position);
      chunk = await this.#read(file, position, readable, isFresh);
      chunkPosition = position;
      if (chunk.length < readable) throw this.#tooShort(position + chunk.length);
    }
    if (frames.length > 0) yield frames;
  }

  #isOurs(header: FrameHeader, chunk: Buffer, at: number): boolean {
    return (
      header.key >= this.baseOffset &&
      isFrameOf(this.id, header) &&
      isStoredBodyValid(chunk, at, header)
    );
  }
}

/** True if this is the header of a frame in this segment. */
export function isFrameOf(
  { log, baseOffset, generation = 0 }: SegmentId,
  header: FrameHeader,
): boolean {
  if (header.fileId !== baseOffset || header.log !== log) return false;
  if (header.kind === frameKinds.survivors) return header.term === generation;
  return header.kind === frameKinds.records && generation === 0;
}

/** The frame that starts at `at` in the chunk, if the chunk contains the whole frame. */
function locate(
  chunk: Buffer,
  at: number,
  { header, position }: Omit<LocatedFrame, "bytes">,
): LocatedFrame | undefined {
  const end = at + frameBytesOf(header);
  if (end > chunk.length) return undefined;
  return { header, position, bytes: chunk.subarray(at, end) };
}
