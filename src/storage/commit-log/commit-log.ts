/**
 * A commit log: committed records by offset, in append-only segments. A node has one for the
 * default log and one for each named log that is in use (commit-logs.ts).
 *
 * An append returns at once and is written in the background. `sync` makes appends durable, for a
 * checkpoint. The Raft log still has everything that a crash loses here: at startup, the node cuts
 * the commit log back to its checkpoint, and the state machine applies the later entries again. So
 * the end of the commit log is cut only at startup, and readers never see an uncommitted byte.
 *
 * A trim raises the start of the log, and readers see the new start at once. On disk, only whole
 * segments are removed, once a durable checkpoint no longer names them (`removeTrimmed`).
 *
 * A rewrite removes records from sealed segments, and leaves holes. The old segments' files are
 * deleted in the same way as those of trimmed ones.
 *
 * An evicted segment stays in the log, and is read from the bucket once its file has been removed.
 *
 * Invariants: offsets have no gaps. A frame is never split between segments. Where a segment ends
 * depends only on the frames and the cluster's segment size, so segments are the same on every
 * node.
 *
 * A full disk delays writing (`isFull`). Any other error is fatal (`onFailed`).
 */
import { crc32 } from "node:zlib";

import { assert } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { isHole } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { LogState } from "../checkpoint/checkpoint.ts";
import { crc32Combine } from "../crc32-combine.ts";
import { DamageError, isRepairable } from "../damage.ts";
import { removeIfThere } from "../disk/disk.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { frameBytes, frameHeaderBytes, frameKinds, sealHeader } from "../frame.ts";
import { emptyCompactedBody, spanMax } from "./cleaning/compacted-frames.ts";
import type { CompressBlocks } from "./compressed-file.ts";
import { EvictedSegments } from "./bucket/evicted-segments.ts";
import type { RemoteSegments } from "./bucket/remote-segments.ts";
import { isRewrittenIn, segmentWith } from "./obsolete-files.ts";
import type { StoredSegment } from "./segment-ref.ts";
import { restoreSegments } from "./restore-segments.ts";
import type { Piece } from "./pieces/piece-table.ts";
import { readableOf } from "./salvage.ts";
import { batchesOfSegment, SegmentReader, trimStart } from "./segment-reader.ts";
import { SegmentReplacer } from "./segment-replacement.ts";
import type { SegmentWriter } from "./segment-replacement.ts";
import { SegmentRewrites } from "./cleaning/segment-rewrites.ts";
import type { Rewrite } from "./cleaning/segment-rewrites.ts";
import {
  Segment,
  bytesIn,
  filesOf,
  firstLocalIn,
  isEvicted,
  generationOf,
  logDirectory,
  namedDirectory,
  ordinalFrom,
  sealedFrom,
  segmentId,
  storeName,
  tempNameOf,
} from "./segment.ts";
import type { SegmentId, SegmentLocation, SegmentRef } from "./segment.ts";
import { SharedResources } from "./shared-resources.ts";
import type { OpenSegments } from "./shared-resources.ts";
import { SparseIndex } from "./sparse-index.ts";
import { TailCache } from "./tail-cache.ts";
import { isTrimmedError, offsetTrimmed, segmentTrimmed } from "./trimmed.ts";
import { WriteBehind } from "./write-behind.ts";
import type { WriteBehindOptions, WriteLoad } from "./write-behind.ts";

export interface CommitLogOptions extends WriteBehindOptions {
  readonly log: number;
  readonly tailCacheBytes: number;
  /** If more than this many bytes are unwritten, `isBehind` tells the state machine to wait. */
  readonly unwrittenBytesMax: number;
  /** Maximum number of segment files that stay open for reading. */
  readonly openFilesMax: number;
  /** If true, the log opens even with damaged or missing segments, because peers have copies. */
  readonly isRepairable: boolean;
  /**
   * Returns true if the node keeps running with damaged segments, although it has no peers to
   * repair them from.
   */
  readonly keepsRemains?: () => boolean;
  /**
   * Compresses the output when compressed segments are rewritten. Without it, the output is
   * uncompressed.
   */
  readonly compress?: CompressBlocks | undefined;
  /** Reads evicted segments from the bucket. */
  readonly remote?: RemoteSegments | undefined;
  /**
   * Overrides the size of "pieces", the parts of a segment that can be read separately
   * (pieces/piece-table.ts). Simulations lower it, so that even their small frames have several.
   */
  readonly pieceBytes?: number | undefined;
}

export const commitLogDefaults: Omit<CommitLogOptions, "tailCacheBytes"> = Object.freeze({
  log: 0,
  directory: logDirectory(0),
  writeBytesMax: 1024 * 1024,
  writeBytesMin: 256 * 1024,
  writeDelayMs: 1000,
  syncBytes: 1024 * 1024,
  unwrittenBytesMax: 32 * 1024 * 1024,
  fullRetryMs: 500,
  openFilesMax: 32,
  isRepairable: false,
});

/** Records to append, which the state machine took from an entry. */
export interface CommitLogAppend {
  readonly count: number;
  readonly term: number;
  readonly timestampMs: number;
  /**
   * The encoded records. Empty for a hole (a range of removed records), which only a restore
   * appends.
   */
  readonly records: Buffer;
  /** CRC-32 of `records`. */
  readonly recordsCrc: number;
  /** In a named log: the first record's number among the records of all logs. */
  readonly position?: number | undefined;
}

/** The log's segments, and its start and end offsets, as a checkpoint stores them. */
export type CommitLogState = LogState;

export const emptyCommitLog: CommitLogState = { segments: [], startOffset: 0, endOffset: 0 };

/** The parts of a node that its commit logs use. */
export interface CommitLogParts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly options: CommitLogOptions;
  readonly shares: SharedResources;
  readonly onFailed: (error: Error) => void;
}

/** Called for damage in a segment. */
export type SegmentDamageListener = (baseOffset: number, damage: DamageError) => void;

const padding = Buffer.alloc(8);
const holeFrame = {
  kind: frameKinds.survivors,
  term: 0,
  records: emptyCompactedBody,
  recordsCrc: crc32(emptyCompactedBody),
};

export class CommitLog {
  readonly evicted: EvictedSegments;
  readonly #disk: Disk;
  readonly #options: CommitLogOptions;
  readonly #location: SegmentLocation;
  readonly #shared: SharedResources;
  readonly #load: WriteLoad;
  readonly #open: OpenSegments;
  readonly #tail: TailCache;
  readonly #writes: WriteBehind;
  readonly #reader: SegmentReader;
  readonly #replacer: SegmentReplacer;
  readonly #rewrites: SegmentRewrites;
  /** The last result of `state`, until something changes. */
  #state: CommitLogState | undefined;
  #segments: Segment[] = [];
  /** Trimmed or rewritten segments whose files still exist, because a checkpoint may name them. */
  #trimmed: Segment[] = [];
  /** Size of all segments but the active one. Undefined after the list has changed. */
  #sealedBytes: number | undefined;
  #startOffset = 0;
  #endOffset = 0;
  #generation = 0;
  /** Below this offset, the tail cache may still hold records that a rewrite has removed. */
  #rewrittenOffset = 0;
  #isClosed = false;
  #closed: Promise<void> | undefined;
  /** True once a named log's directory is known to exist. */
  #hasDirectory = false;
  #onDamage: SegmentDamageListener = () => undefined;
  /**
   * Damage that was found when the log was opened, by base offset. Kept until a listener is set.
   */
  readonly #damaged = new Map<number, DamageError>();
  #isInstalling = false;
  /** The number of `buildPieces` calls in progress. */
  #buildCount = 0;

  /**
   * Opens the log as it was at a checkpoint. Later records are cut off, to be applied again.
   *
   * @throws DamageError if a part that the checkpoint names is missing or damaged, and other
   *   members can't repair it.
   */
  static async open(
    disk: Disk,
    clock: Clock,
    state: CommitLogState,
    options: CommitLogOptions,
    onFailed: (error: Error) => void,
    shares = new SharedResources(options),
  ): Promise<CommitLog> {
    const log = new CommitLog({ disk, clock, options, shares, onFailed });
    await disk.makeDirectory(options.directory);
    await disk.syncDirectory("");
    await log.#restore(state);
    return log;
  }

  /**
   * Opens a named log without reading the disk. Leftovers from a crash are removed before the first
   * write.
   */
  static resume(parts: CommitLogParts, state: CommitLogState): CommitLog {
    const log = new CommitLog(parts);
    const { segments } = state;
    log.#segments = segments.map((ref, at) => log.#unread(ref, at === segments.length - 1));
    log.#startOffset = state.startOffset;
    log.#endOffset = state.endOffset;
    log.#generation = generationOf(segments);
    log.#state = state;
    return log;
  }

  private constructor({ disk, clock, options, shares, onFailed }: CommitLogParts) {
    this.#disk = disk;
    this.#options = options;
    this.#location = { ...options, pages: shares.pages };
    this.#shared = shares;
    this.#load = shares.load;
    this.#open = shares.open;
    this.#tail = new TailCache(shares.tail);
    const openFile = async (segment: Segment): Promise<void> => this.#openFile(segment);
    this.#writes = new WriteBehind({ disk, clock, options, load: this.#load, openFile, onFailed });
    this.#reader = new SegmentReader({
      log: this,
      segments: () => this.#segments,
      noteDamage: (segment, damage) => {
        this.#noteDamage(segment, damage);
      },
      noteMiss: (segment) => {
        if (shares.builds.isDueAfterMiss(segment)) void this.buildPieces(segment.baseOffset);
      },
      searchBytes: options.writeBytesMax,
    });
    const fail = (error: Error): void => this.#writes.fail(error);
    this.#replacer = new SegmentReplacer(disk, options.directory, fail);
    this.evicted = new EvictedSegments({
      ...{ disk, directory: options.directory, open: this.#open, replacer: this.#replacer },
      segments: () => this.#segments,
      watched: async (segment, read) => {
        this.#use(segment);
        return this.#reader.watched(segment, read);
      },
    });
    this.#rewrites = new SegmentRewrites({
      ...{ disk, clock, options, load: this.#load, onFailed: fail },
      prepare: async () => {
        await this.#writes.sync();
        if (options.log !== 0) await this.#restoreDirectory();
      },
      onEnd: (segment, damage) => {
        this.#tail.trim(segment.endOffset);
        if (damage !== undefined) this.#report(segment, damage);
      },
    });
  }

  /** A segment as `ref` describes it. Its file hasn't been opened yet. */
  #unread(ref: SegmentRef, isActive: boolean): Segment {
    const index = this.#shared.indexes.get(ref);
    this.#shared.indexes.delete(ref);
    const segment = new Segment(this.#disk, this.#location, ref.baseOffset, index);
    return isActive ? segment.resumeAsActive(ref) : segment.sealAs(ref);
  }

  /** First offset in the log. */
  get startOffset(): number {
    return this.#startOffset;
  }

  /** Offset after the last record, also called the high watermark. */
  get endOffset(): number {
    return this.#endOffset;
  }

  /** Rises with each rewrite. It is 0 if no segment has been rewritten. */
  get generation(): number {
    return this.#generation;
  }

  /**
   * True if so much is waiting to be written, in all logs together, that no more entries should be
   * applied.
   */
  get isBehind(): boolean {
    const { unwrittenBytes, rewriteCount } = this.#load;
    return unwrittenBytes > this.#options.unwrittenBytesMax || rewriteCount >= 2;
  }

  /** Uncompressed size of the segments, including bytes that aren't written yet. */
  get bytes(): number {
    this.#sealedBytes ??= bytesIn(this.#segments.slice(0, -1));
    return this.#sealedBytes + (this.#segments.at(-1)?.bytes ?? 0);
  }

  /** True while the disk is full. */
  get isFull(): boolean {
    return this.#writes.isFull;
  }

  /**
   * Returns the log's state for a checkpoint. This is the same object as last time if nothing has
   * changed. Otherwise it lists all segments, so it must not be called for each append.
   */
  state(): CommitLogState {
    this.#state ??= {
      segments: this.#segments.map((segment) => segment.ref),
      startOffset: this.#startOffset,
      endOffset: this.#endOffset,
    };
    return this.#state;
  }

  /**
   * Closes all files if the log is at rest: everything is durable, and no read is in progress. This
   * object can then be dropped, and the log can be resumed from the returned state.
   *
   * @returns undefined if the log isn't at rest.
   */
  rest(): CommitLogState | undefined {
    const isBusy = this.#replacer.segment !== undefined || this.#trimmed.length > 0;
    const isInUse =
      this.#reader.isSearching || this.#segments.some((segment) => segment.isBeingRead);
    if (isBusy || isInUse || this.#buildCount > 0 || !this.#writes.isAtRest) return undefined;
    const state = this.state();
    const [ref, index] = [state.segments.at(-1), this.#segments.at(-1)?.index];
    if (ref !== undefined && index !== undefined) this.#shared.indexes.set(ref, index);
    for (const segment of this.#segments) {
      this.#open.forget(segment);
      segment.release();
    }
    this.#tail.clear();
    return state;
  }

  /** @param kept Files that stay even though the checkpoint doesn't name them. */
  async #restore(state: CommitLogState, kept: readonly string[] = []): Promise<void> {
    const endOffset = state.segments.at(-1)?.endOffset ?? 0;
    assert(endOffset === state.endOffset, "a log ends where its last segment ends");
    const firstOffset = state.segments[0]?.baseOffset ?? 0;
    assert(firstOffset <= state.startOffset, "the first segment holds the start");
    assert(state.startOffset <= endOffset, "a log starts before it ends");
    const accept = (baseOffset: number, error: unknown): void => {
      if (!this.#options.isRepairable || !isRepairable(error)) throw error;
      if (!this.#damaged.has(baseOffset)) this.#damaged.set(baseOffset, error);
    };
    const parts = { disk: this.#disk, place: this.#location, accept };
    this.#segments = await restoreSegments(parts, state.segments, kept);
    this.#sealedBytes = undefined;
    this.#startOffset = state.startOffset;
    this.#endOffset = state.endOffset;
    this.#state = undefined;
    this.#generation = generationOf(state.segments);
  }

  /**
   * Appends records. Readers see them at once, and the disk gets them soon after.
   *
   * @param segmentBytes The cluster's segment size. A frame that would exceed it starts a new
   *   segment.
   * @returns Offset of the first record.
   */
  append(append: CommitLogAppend, segmentBytes: number): number {
    const { count, timestampMs } = append;
    const { kind, term, records, recordsCrc } = isHole(append)
      ? holeFrame
      : { kind: frameKinds.records, ...append };
    assert(count > 0, "an append holds records");
    assert(!this.#isClosed, "a closed log takes no appends");
    const offset = this.#endOffset;
    const bytes = frameBytes(0, records.length);
    const segment = this.#segmentFor({ bytes, count }, segmentBytes);
    const header = Buffer.allocUnsafeSlow(frameHeaderBytes);
    sealHeader(
      header,
      {
        kind,
        preambleBytes: 0,
        bodyBytes: records.length,
        key: offset,
        term,
        fileId: segment.baseOffset,
        // Named logs store the first record's position in `barrier`. The default log stores 0, so
        // that its frames have the same bytes as in release 0.1.0.
        barrier: this.#options.log === 0 ? 0 : (append.position ?? 0),
        timestampMs,
        count,
        log: this.#options.log,
      },
      recordsCrc,
    );
    const pad = bytes - frameHeaderBytes - records.length;
    const buffers = pad === 0 ? [header, records] : [header, records, padding.subarray(0, pad)];
    let checksum = crc32Combine(crc32(header, segment.checksum), records, recordsCrc);
    if (pad > 0) checksum = crc32(padding.subarray(0, pad), checksum);
    segment.add({ count, bytes, checksum, body: append });
    this.#endOffset = offset + count;
    this.#state = undefined;
    const cached = this.#tail.add({ offset, count, timestampMs, records: append.records });
    const written = (): void => {
      this.#tail.written(cached);
    };
    this.#writes.add({ segment, buffers, bytes, written });
    return offset;
  }

  #segmentFor(frame: Record<"bytes" | "count", number>, segmentBytes: number): Segment {
    const active = this.#segments.at(-1);
    if (active === undefined) return this.#startSegment();
    const span = active.endOffset + frame.count - active.baseOffset;
    const fits = active.bytes + frame.bytes <= segmentBytes && span <= spanMax;
    return fits || active.bytes === 0 ? active : this.#startSegment();
  }

  #startSegment(): Segment {
    this.#segments.at(-1)?.seal();
    const segment = new Segment(
      this.#disk,
      this.#location,
      this.#endOffset,
      new SparseIndex(this.#options.pieceBytes),
    );
    this.#segments.push(segment);
    this.#sealedBytes = undefined;
    return segment;
  }

  /** Seals the active segment, unless it's empty, so that it can be rewritten. */
  seal(): void {
    if ((this.#segments.at(-1)?.bytes ?? 0) === 0) return;
    this.#state = undefined;
    const segment = this.#startSegment();
    this.#writes.add({ segment, buffers: [], bytes: 0, written: () => undefined });
  }

  /**
   * Replaces sealed segments with a single new segment from which some records are removed. The
   * change takes effect at once, but reads of the new segment wait until its file is written.
   *
   * @returns The new segment; undefined if the log doesn't have exactly these segments any more.
   */
  rewrite({ inputs: ids, runs, result, stored, index, lost }: Rewrite): SegmentRef | undefined {
    const [[baseOffset] = [0]] = ids;
    const inputs = sealedFrom(this.#segments, baseOffset, ids.length);
    const isSame = ([base, generation]: (typeof ids)[number], at: number): boolean =>
      inputs[at]?.baseOffset === base &&
      inputs[at].generation === generation &&
      inputs[at].isEvicted === (stored !== undefined);
    const endOffset = inputs.at(-1)?.endOffset;
    if (endOffset === undefined || !ids.every(isSame)) return undefined;
    // Every node must decide alike, so compare with the current segments, not with `#generation`.
    // That field can differ between nodes: it includes the generations of trimmed segments, but
    // only until `resume` recomputes it from the remaining ones.
    if (result.generation <= generationOf(this.state().segments)) return undefined;
    const id = segmentId(this.#options.log, baseOffset, result.generation);
    const evicted = stored && ({ stored, isEvicted: true } as const);
    const ref = { ...id, endOffset, bytes: result.bytes, checksum: result.checksum, ...evicted };
    const output = new Segment(this.#disk, this.#location, baseOffset);
    if (stored === undefined) this.#rewrites.add({ inputs, output, runs, index, lost }, ref);
    else output.sealAs(ref);
    const first = ordinalFrom(this.#segments, baseOffset);
    this.#segments = this.#segments.toSpliced(first, inputs.length, output);
    this.#generation = result.generation;
    this.#rewrittenOffset = Math.max(this.#rewrittenOffset, endOffset);
    this.#leave(inputs);
    if (stored !== undefined) this.#tail.trim(endOffset);
    return ref;
  }

  /**
   * Sets or clears the bucket object that holds a copy of a sealed segment. An evicted segment
   * can't be changed.
   *
   * @param name The name of the object that the segment is expected to have now.
   * @returns False if nothing was changed.
   */
  store(id: SegmentId, name: string | undefined, stored: StoredSegment | undefined): boolean {
    const [segment] = this.holds(id) ? sealedFrom(this.#segments, id.baseOffset, 1) : [];
    if (segment === undefined || segment.isEvicted || segment.stored?.name !== name) return false;
    if (name !== undefined) this.#shared.retired.push(name);
    segment.storeAs({ stored });
    this.#state = undefined;
    return true;
  }

  /**
   * Evicts the oldest local segment, if its bucket object has this name. The file is deleted later.
   */
  evict(name: string): boolean {
    const segment = this.#segments[firstLocalIn(this.#segments)];
    if (segment?.stored?.name !== name) return false;
    segment.storeAs({ stored: segment.stored, isEvicted: true });
    this.#state = undefined;
    if (this.#replacer.segment === segment) this.#replacer.stop(segmentTrimmed());
    return true;
  }

  /** The first offset that isn't evicted to the bucket, and so is on every node's disk. */
  get localOffset(): number {
    const { baseOffset = 0 } = this.#segments[firstLocalIn(this.#segments)] ?? {};
    return Math.max(this.#startOffset, baseOffset);
  }

  /** Notes that segments have left the log. Their files stay until `removeTrimmed`. */
  #leave(segments: readonly Segment[]): void {
    this.#trimmed = [...this.#trimmed, ...segments];
    for (const { stored } of segments) if (stored) this.#shared.retired.push(stored.name);
    this.#state = undefined;
    this.#sealedBytes = undefined;
    if (this.#replacesTrimmed) this.#replacer.stop(segmentTrimmed());
  }

  /**
   * Opens or creates the file of the segment that the next write goes to. Creating the file is the
   * last step. So if a full disk interrupts this method, the next call repeats all steps.
   */
  async #openFile(segment: Segment): Promise<void> {
    if (segment.writtenBytes > 0 || segment.isUnchecked) {
      await this.#openAgain(segment);
      return;
    }
    await this.#settleBefore(segment);
    const { directory, log } = this.#options;
    if (log !== 0 && !this.#hasDirectory) {
      await this.#disk.makeDirectory(directory);
      this.#shared.hasNewDirectories = true;
      this.#hasDirectory = true;
    }
    await segment.create();
  }

  /**
   * Opens the file of a segment that already has records. The first time, this method truncates the
   * bytes that a crash left past the checkpoint, and deletes files that don't belong to the log.
   * Damage is reported, and repaired while writing goes on.
   */
  async #openAgain(segment: Segment): Promise<void> {
    const { directory } = this.#options;
    if (segment.isUnchecked) {
      const names = await this.#disk.list(directory);
      const known = new Set([...this.#trimmed, ...this.#segments].flatMap(filesOf));
      for (const name of names) {
        const isBusy = this.#replacer.segment !== undefined || this.#rewrites.isBusy;
        const isTempFile = isBusy && /\.(?:repair|tmp)$/.test(name);
        if (!known.has(name) && !isTempFile)
          await removeIfThere(this.#disk, `${directory}/${name}`);
      }
      if (!names.includes(storeName(segment.baseOffset))) {
        this.#report(segment, new DamageError(segment.path, 0, "the file is missing"));
        await this.#restoreDirectory();
        await (await this.#disk.create(segment.path)).close();
        await this.#disk.syncDirectory(directory);
      }
    }
    if (segment.isUnchecked) await segment.expand();
    const file = await segment.file();
    if (!segment.isUnchecked) return;
    const bytes = await file.size();
    if (bytes < segment.writtenBytes) {
      const what = "the file is shorter than its checkpoint says";
      this.#report(segment, new DamageError(segment.path, bytes, what));
    }
    if (!this.#shared.hasTails) await segment.cutBack();
  }

  /** Recreates a named log's directory, durably, if it has been lost. */
  async #restoreDirectory(): Promise<void> {
    const { directory } = this.#options;
    if ((await this.#disk.list(directory)).length > 0) return;
    await this.#disk.makeDirectory(directory);
    await this.#disk.syncDirectory(namedDirectory);
    await this.#disk.syncDirectory("");
  }

  /** Reports damage that other members can repair. @throws The damage, if they can't. */
  #report(segment: Segment, damage: DamageError): void {
    if (!this.#options.isRepairable) throw damage;
    this.#noteDamage(segment, damage);
  }

  /** When a segment starts, the one before it is complete, so its index can be saved. */
  async #settleBefore(segment: Segment): Promise<void> {
    // A rewrite may have replaced either segment by now, so look up the previous one by offset.
    const sealed = segmentWith(this.#segments, segment.baseOffset - 1);
    if (sealed?.generation !== 0) return;
    try {
      await sealed.saveIndex();
    } catch (error) {
      // The segment is damaged, so its index can't be rebuilt until it is repaired. Only a settled
      // segment can be repaired, so report the damage and settle the segment without an index.
      if (!(error instanceof DamageError)) throw error;
      this.#noteDamage(sealed, error);
    }
    sealed.settle();
    this.#open.use(sealed);
  }

  /**
   * Drops all records below an offset. Readers get `offset-trimmed` for them from now on.
   *
   * Segments with no remaining records are dropped. The active segment is kept in two cases: in the
   * default log, and if it is empty, because its successor would get the same file name.
   *
   * @param startOffset An offset below the current start has no effect. An offset beyond the end
   *   counts as the end.
   */
  trim(startOffset: number): void {
    assert(Number.isSafeInteger(startOffset), "an offset is an integer");
    this.#startOffset = Math.max(this.#startOffset, Math.min(startOffset, this.#endOffset));
    this.#state = undefined;
    const kept = this.#segments.findIndex((segment) => segment.endOffset > this.#startOffset);
    const keepsActive = this.#options.log === 0 || this.#segments.at(-1)?.bytes === 0;
    const all = this.#segments.length - (keepsActive ? 1 : 0);
    const count = kept >= 0 ? kept : all;
    if (count <= 0) return;
    // If the active segment is dropped too, seal it. The next append starts a new segment.
    if (count === this.#segments.length) for (const segment of this.#segments) segment.seal();
    // `#segments` gets a new array, so that a running loop over the old array can finish.
    this.#leave(this.#segments.slice(0, count));
    this.#segments = this.#segments.slice(count);
    this.#tail.trim(this.#startOffset);
  }

  /** About how many bytes of the first segment are trimmed records. @throws DamageError */
  async trimmedBytes(): Promise<number> {
    await this.write();
    const [first] = this.#segments;
    if (first === undefined || first.baseOffset === this.#startOffset) return 0;
    this.#use(first);
    return this.#reader.watched(first, async () => first.positionOf(this.#startOffset));
  }

  get #replacesTrimmed(): boolean {
    const { segment } = this.#replacer;
    return segment !== undefined && this.#trimmed.includes(segment);
  }

  /** True if files of segments that have left the log still exist. */
  get hasTrimmed(): boolean {
    return this.#trimmed.length > 0;
  }

  /** True if a segment with this base offset existed and was trimmed. */
  isTrimmed(baseOffset: number): boolean {
    return baseOffset < this.#startOffset && this.#segmentAt(baseOffset) === undefined;
  }

  /** True if this segment is in the log, and has been neither trimmed nor rewritten. */
  holds({ baseOffset, generation = 0 }: Omit<SegmentId, "log">): boolean {
    return this.#segmentAt(baseOffset)?.generation === generation;
  }

  /** The id of the segment that starts at this offset now. */
  idAt(baseOffset: number): SegmentId {
    return segmentId(this.#options.log, baseOffset, this.#segmentAt(baseOffset)?.generation);
  }

  /**
   * Deletes the files of trimmed and rewritten segments. If this is interrupted, or a power cut
   * undoes it, the node deletes the rest at the next startup, because no checkpoint names them.
   *
   * @param startOffset The start of the log in a durable checkpoint. After this call, no older
   *   checkpoint can be used.
   * @param named The segments in that checkpoint.
   * @param keepsRewritten True to delete only trimmed segments, and keep rewritten ones.
   * @throws DiskError; the call can be repeated for the remaining files.
   */
  async removeTrimmed(
    startOffset: number,
    named: readonly SegmentRef[] = [],
    keepsRewritten = false,
  ): Promise<void> {
    const { directory } = this.#options;
    const firstOffset = Math.min(startOffset, named[0]?.baseOffset ?? Infinity);
    const leaving = this.#trimmed.filter(
      (old) => old.endOffset <= firstOffset || (!keepsRewritten && isRewrittenIn(named, old)),
    );
    if (leaving.length === 0) return;
    // If a trimmed segment's file is being replaced, wait for that to end. Otherwise the
    // replacement could rename its new file into place after the old one was deleted.
    if (this.#replacesTrimmed) await this.#replacer.ended();
    for (const segment of leaving) await segment.stopBuild();
    const names = new Set(await this.#disk.list(directory));
    for (const segment of leaving) {
      this.#open.forget(segment);
      segment.retire();
      // Also delete any unfinished replacement file (`tempNameOf`) that a crash has left.
      for (const name of filesOf(segment).flatMap((file) => [tempNameOf(file), file])) {
        if (names.has(name)) await removeIfThere(this.#disk, `${directory}/${name}`);
      }
      this.#trimmed = this.#trimmed.filter((other) => other !== segment);
    }
  }

  /**
   * Writes everything that was appended so far to the files, without a sync.
   *
   * @returns False if there was nothing to write.
   */
  async write(): Promise<boolean> {
    return this.#writes.flush();
  }

  /** Closes the active segment's file, unless it is in use. The next write opens it again. */
  closeNewest(): void {
    if (!this.#writes.isBusy) this.#segments.at(-1)?.pause();
  }

  /** Makes everything that was appended or rewritten so far durable. */
  async sync(): Promise<void> {
    await this.#writes.sync();
    if (this.#rewrites.isBusy) await this.#rewrites.written();
  }

  /**
   * Reads batches from an offset on. The first batch starts exactly at that offset. Removed records
   * are returned as holes.
   *
   * @param bytesMax Stops after this many bytes, but returns at least one batch. If this is at most
   *   `pieceBytes`, only one piece is read from disk, so the result may be just a part of a batch.
   * @returns An empty array if the offset is at or past the end.
   * @throws DamageError if the records are damaged; ProglogError `offset-trimmed`.
   */
  async read(offset: number, bytesMax: number): Promise<RecordBatch[]> {
    if (offset < this.#startOffset) throw offsetTrimmed(offset, this.#startOffset);
    if (offset >= this.#endOffset) return [];
    const cached = this.#cached(offset, bytesMax);
    if (cached !== undefined) return trimStart(cached, offset);
    const segment = this.#reader.segmentOf(offset);
    this.#use(segment);
    return this.#reader.read(segment, offset, bytesMax);
  }

  /**
   * Builds a segment's piece table (pieces/piece-table.ts), if that's possible now. Never rejects.
   */
  async buildPieces(baseOffset: number): Promise<void> {
    const build = async (): Promise<void> => {
      const segment = this.#segmentAt(baseOffset);
      if (segment === undefined || this.#isClosed || this.#isInstalling) return;
      this.#use(segment);
      await this.#reader.watched(segment, async () => segment.buildPieces());
    };
    this.#buildCount += 1;
    await this.#shared.builds.run(build).catch((bug: unknown) => this.#writes.fail(bug as Error));
    this.#buildCount -= 1;
  }

  /** Reads from the tail cache, but never returns the outdated records of a rewritten segment. */
  #cached(offset: number, bytesMax: number): RecordBatch[] | undefined {
    const cached = this.#tail.read(offset, bytesMax);
    if (cached === undefined || offset >= this.#rewrittenOffset) return cached;
    // Below `#rewrittenOffset`, bypass the cache only for segments that were rewritten. The others
    // (generation 0) must still be read from the cache, because they may not be on disk yet.
    const { generation, endOffset } = this.#reader.segmentOf(offset);
    return generation === 0 ? cached.filter((batch) => batch.offset < endOffset) : undefined;
  }

  /**
   * Reads a whole sealed segment, even its records below the start of the log. The segment must be
   * written (`write`).
   *
   * @throws DamageError; ProglogError if the segment has left the log; what `visit` throws.
   */
  async readSegment(
    id: SegmentId,
    visit: (batch: RecordBatch) => Promise<void> | undefined,
  ): Promise<void> {
    const segment = this.#segmentAt(id.baseOffset);
    if (segment === undefined || !this.holds(id)) throw segmentTrimmed();
    this.#use(segment);
    await this.#reader.watched(segment, async () => {
      for await (const batches of batchesOfSegment(segment)) {
        for (const batch of batches) {
          const pause = visit(batch);
          if (pause !== undefined) await pause;
        }
      }
    });
  }

  /**
   * Counts a segment against the limit on open files. The active segment of a named log can be
   * closed too, because there may be too many named logs to keep a file open for each.
   */
  #use(segment: Segment): void {
    if (segment.isSealed || this.#options.log === 0) {
      this.#open.use(segment);
      return;
    }
    this.#open.use(segment, () => {
      // A file that is being written stays open. Such files have their own limit (commit-logs.ts).
      if (this.#writes.isAtRest) segment.pause();
    });
  }

  /** The first offset whose timestamp is at or after `timestampMs`, or else the end of the log. */
  async offsetAt(timestampMs: number): Promise<number> {
    return this.#reader.offsetAt(timestampMs);
  }

  /**
   * Sets the listener for damage that any kind of read finds. The listener is also called for
   * damage that was found when the log was opened.
   */
  onDamage(listener: SegmentDamageListener): void {
    this.#onDamage = listener;
    for (const [baseOffset, damage] of this.#damaged) listener(baseOffset, damage);
    this.#damaged.clear();
  }

  /**
   * Reports damage, unless it's in a file that has been replaced. A reader may still have had such
   * a file open.
   */
  #noteDamage(segment: Segment, damage: DamageError): void {
    const { ref } = segment;
    if (isEvicted(ref)) {
      // Peers can't repair an evicted segment. Drop its local and cached copies instead, so that
      // the next read downloads it again. The damage may have been only in a copy or in one
      // download.
      this.#options.remote?.forget(ref);
      this.evicted.leaveFile(segment);
      return;
    }
    const isHeld = this.#segments.includes(segment);
    if (isHeld && !this.#isClosed) this.#onDamage(segment.baseOffset, damage);
  }

  /** Reads the uncompressed bytes of a segment from the disk, without checking their frames. */
  async readRaw(
    baseOffset: number,
    position: number,
    bytes: number,
    generation = 0,
  ): Promise<Buffer> {
    // A snapshot or a backup may still need a segment that has left the log (`FileRemoval.hold`).
    const segment = [this.#segmentAt(baseOffset), ...this.#trimmed].find(
      (one) => one?.baseOffset === baseOffset && one.generation === generation,
    );
    if (segment === undefined || position + bytes > segment.writtenBytes) {
      if (this.isTrimmed(baseOffset)) throw segmentTrimmed();
      throw new ProglogError("unavailable", "This node doesn't have that part of the segment.");
    }
    this.#use(segment);
    try {
      return await this.#reader.watched(segment, async () => segment.readRaw(position, bytes));
    } catch (error) {
      throw isTrimmedError(error) || !this.holds(segment) ? segmentTrimmed() : error;
    }
  }

  /**
   * Reads the bytes that a failed rewrite left past the segment's expected size. @throws DiskError
   */
  async readExcess(id: SegmentId): Promise<Buffer> {
    const segment = this.holds(id) ? this.#segmentAt(id.baseOffset) : undefined;
    return segment === undefined ? Buffer.alloc(0) : readableOf(segment, segment.bytes);
  }

  /** Finds the piece that contains an offset, if this node has a piece table for the segment. */
  async findPiece(id: SegmentId, offset: number): Promise<Piece | undefined> {
    return this.holds(id) ? this.#segmentAt(id.baseOffset)?.findPiece(offset) : undefined;
  }

  /** From this offset on, reads come from memory, except those of rewritten segments. */
  get cachedOffset(): number {
    return this.#tail.startOffset ?? this.#endOffset;
  }

  #segmentAt(baseOffset: number): Segment | undefined {
    const segment = this.#segments[ordinalFrom(this.#segments, baseOffset)];
    return segment?.baseOffset === baseOffset ? segment : undefined;
  }

  /** The segments that start at or after an offset, without the active one. */
  sealedFrom(offset: number, countMax = Infinity): SegmentRef[] {
    return sealedFrom(this.#segments, offset, countMax).map((segment) => segment.ref);
  }

  /** True if the segment's file is compressed. @throws DamageError, DiskError */
  async isCompressed(baseOffset: number): Promise<boolean> {
    const segment = this.#segmentAt(baseOffset);
    if (segment === undefined) throw segmentTrimmed();
    this.#use(segment);
    return this.#reader.watched(segment, async () => segment.isCompressed());
  }

  /** The active segment, and how much of it is written. */
  activeSegment(): Readonly<Pick<Segment, "baseOffset" | "bytes" | "writtenBytes">> | undefined {
    return this.#segments.at(-1);
  }

  /** The sealed segment with this base offset, if it is completely written and not evicted. */
  sealedSegment(baseOffset: number): SegmentRef | undefined {
    const segment = this.#segmentAt(baseOffset);
    return segment?.isSettled === true && !segment.isEvicted ? segment.ref : undefined;
  }

  /**
   * Overwrites the newest segment with the bytes that should be there, and syncs it. Appends
   * continue in the meantime.
   *
   * @param write Gets a `ref` that covers everything that has been appended so far.
   * @returns False if another segment is the newest one.
   */
  async rewriteActive(
    baseOffset: number,
    write: (ref: SegmentRef, tempFile: Pick<DiskFile, "write">) => Promise<void>,
  ): Promise<boolean> {
    const segment = this.#segments.at(-1);
    if (segment?.baseOffset !== baseOffset) return false;
    const { ref } = segment;
    await this.sync();
    await write(ref, {
      write: (position, buffers, done) => {
        this.#writes.rewrite({ segment, position, buffers, done });
      },
    });
    // The piece table may have been built from the damaged bytes.
    segment.forgetPieces();
    await this.sync();
    void this.buildPieces(baseOffset);
    return true;
  }

  /** Reads a whole sealed segment to find damage, which also goes to the `onDamage` listener. */
  async findDamage(baseOffset: number): Promise<DamageError | undefined> {
    const segment = this.#segmentAt(baseOffset);
    return segment?.isSettled === true ? this.#reader.findDamage(segment) : undefined;
  }

  /**
   * Replaces the file of a sealed segment. Readers that have the old file open continue with it,
   * and all others get the new one. A crash leaves either the old file or the new one. Only one
   * replacement runs at a time in each log.
   *
   * @param ref Describes the copy that `write` makes. `write` must reject if its copy doesn't
   *   match.
   * @param write Gets a signal that aborts when the log closes, trims the segment, or is about to
   *   install a snapshot.
   * @throws The writer's error, DiskError, or ProglogError if the segment can't be replaced now.
   */
  async replaceSegment(ref: SegmentRef, write: SegmentWriter): Promise<void> {
    // Sync the segment first if it isn't durable yet, so that no later sync goes to the old file.
    if (this.#segmentAt(ref.baseOffset)?.isAtRest !== true) await this.sync();
    if (this.#options.log !== 0) await this.#restoreDirectory();
    while (this.#replacer.segment !== undefined) await this.#replacer.ended();
    const segment = this.#segmentAt(ref.baseOffset);
    const canReplace = !this.#isClosed && !this.#writes.hasFailed && !this.#isInstalling;
    const hasLeft = segment !== undefined && (!this.holds(ref) || segment.isEvicted);
    if (this.isTrimmed(ref.baseOffset) || hasLeft) throw segmentTrimmed();
    if (segment?.isAtRest !== true || !canReplace) {
      throw new ProglogError("unavailable", "The segment can't be replaced now.");
    }
    const swap = (isChanged: boolean): Segment | undefined => {
      // If the segment was trimmed in the meantime, `removeTrimmed` deletes the file by its name.
      const ordinal = this.#segments.indexOf(segment);
      if (ordinal < 0) return undefined;
      const fresh = new Segment(this.#disk, this.#location, ref.baseOffset).sealAs(ref);
      this.#segments[ordinal] = fresh.storeAs(segment);
      this.#state = undefined;
      if (isChanged) this.#shared.replacedCount += 1;
      this.#open.forget(segment);
      segment.retire();
      return fresh;
    };
    await this.#replacer.replace({ segment, write, swap });
  }

  async #stopReplacing(): Promise<void> {
    if (this.#replacer.segment === undefined) return;
    const detail = "The log is closing or installing a snapshot.";
    this.#replacer.stop(new ProglogError("unavailable", detail));
    await this.#replacer.ended();
  }

  /**
   * Replaces the log's segments with those of a snapshot, which are durable in another directory.
   *
   * If this is interrupted, the node can still start from its previous checkpoint, for two reasons.
   * A file that replaces one of the log's files starts with the same bytes as the old file. And a
   * segment that isn't in the snapshot is only deleted by `removeTrimmed`, once the snapshot's
   * checkpoint is durable.
   */
  async install(
    state: CommitLogState,
    incoming: string,
    fetched: ReadonlySet<number>,
  ): Promise<void> {
    this.#isInstalling = true;
    try {
      await this.#stopReplacing();
      await this.#install(state, incoming, fetched);
    } finally {
      this.#isInstalling = false;
    }
  }

  async #install(
    state: CommitLogState,
    incoming: string,
    fetched: ReadonlySet<number>,
  ): Promise<void> {
    await this.sync();
    assert(state.startOffset >= this.#startOffset, "the start of a log never falls");
    // Reads continue during the installation, and reopen the files that are closed below. That is
    // safe even if a file has been replaced by then, because the new file starts with the same
    // bytes.
    const old = this.#segments;
    const named = new Set(state.segments.flatMap(filesOf));
    const trimmed = [...this.#trimmed, ...old].filter(
      (segment) =>
        !named.has(storeName(segment.baseOffset, segment.generation)) &&
        (segment.endOffset <= state.startOffset || isRewrittenIn(state.segments, segment)),
    );
    for (const segment of old) await segment.close();
    const { directory } = this.#options;
    for (const { baseOffset, generation } of state.segments) {
      const name = storeName(baseOffset, generation);
      if (fetched.has(baseOffset))
        await this.#disk.rename(`${incoming}/${name}`, `${directory}/${name}`);
    }
    await this.#disk.syncDirectory(directory);
    // The cache may have records that the snapshot lacks.
    this.#tail.clear();
    await this.#restore(state, trimmed.flatMap(filesOf));
    for (const segment of trimmed) segment.seal();
    this.#trimmed = trimmed;
    for (const segment of old) {
      this.#open.forget(segment);
      await segment.close();
    }
  }

  /** Makes everything durable, and then closes this object. Reads in progress can finish. */
  async retire(): Promise<void> {
    await this.sync();
    this.#isClosed = true;
    this.#writes.close();
    await this.#stopReplacing();
    if (this.#rewrites.isBusy) await this.#rewrites.close();
    for (const segment of [...this.#trimmed, ...this.#segments]) {
      this.#open.forget(segment);
      segment.retire();
      await segment.stopBuild();
    }
    this.#tail.clear();
  }

  /**
   * Writes the remaining appends if the disk allows it, and closes. Appends that can't be written
   * are still in the Raft log.
   *
   * @param isHurried True to skip the final sync, unless a write is already in progress.
   */
  async close(isHurried = false): Promise<void> {
    this.#closed ??= this.#close(isHurried);
    return this.#closed;
  }

  async #close(isHurried: boolean): Promise<void> {
    const isWanted = !isHurried || this.#writes.isBusy || this.#rewrites.isBusy;
    if (isWanted && !this.#writes.hasFailed && !this.isFull)
      await this.sync().catch(() => undefined);
    this.#isClosed = true;
    this.#writes.close();
    await this.#stopReplacing();
    if (this.#rewrites.isBusy) await this.#rewrites.close();
    for (const segment of [...this.#trimmed, ...this.#segments]) {
      this.#open.forget(segment);
      await segment.close();
    }
    this.#tail.clear();
  }
}
