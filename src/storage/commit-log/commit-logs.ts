/**
 * All commit logs of a node, by number. The default log is log 0. It keeps the layout of disk
 * format 1, so it has a different directory, always stays open, and schedules its own writes.
 * Callers see no difference.
 *
 * A named log has a directory of its own. Most logs are unused most of the time: they "rest". A
 * resting log has no open file and no object of its own, only the state from which it continues
 * (`CommitLog.resume`).
 *
 * Named logs are written together when enough data has accumulated, and synced together at a
 * checkpoint. A write for each append of each log would be slow. All logs share the same memory
 * limits.
 *
 * Invariants: a log's number is never used again. The files of a deleted log stay until a durable
 * checkpoint no longer names them.
 */
import { assert, present } from "../../common/assert.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Checkpoint, LogState } from "../checkpoint/checkpoint.ts";
import { DamageError, isRepairable } from "../damage.ts";
import { DiskError } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import { CommitLog, emptyCommitLog } from "./commit-log.ts";
import type { CommitLogOptions } from "./commit-log.ts";
import { FileRemoval } from "./file-removal.ts";
import { existing } from "./missing-log.ts";
import type { StoredSegment } from "./segment-ref.ts";
import { checkAtStart, checkFrames } from "./segment-check.ts";
import { addTail } from "./segment-tail.ts";
import type { SegmentTail } from "./segment-tail.ts";
import type { Rewrite } from "./cleaning/segment-rewrites.ts";
import {
  bytesIn,
  firstLocalIn,
  generationOf,
  incomingName,
  logDirectory,
  namedDirectory,
  needsPieces,
  sealedFrom,
  segmentPath,
} from "./segment.ts";
import type { SegmentId, SegmentRef } from "./segment.ts";
import { SharedResources } from "./shared-resources.ts";
import { segmentTrimmed } from "./trimmed.ts";

/** Called for damage in a segment. */
export type DamageListener = (segment: SegmentId, damage: DamageError) => void;

/** Maximum number of named logs that keep their newest file open for the next write. */
export const openLogsMax = 1000;
/** How long a log must be unused before it rests, which closes its files and frees its memory. */
const restMs = 60_000;

export interface CommitLogsOptions extends CommitLogOptions {
  /** Overrides `openLogsMax` if the process has a low limit on open files. */
  readonly openLogsMax?: number;
}

interface Ports {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly options: CommitLogsOptions;
  readonly onFailed: (error: Error) => void;
}

export class CommitLogs {
  readonly default: CommitLog;
  /** The files that wait for deletion. */
  readonly removal: FileRemoval;
  /** Rises when a segment is evicted. */
  evictedCount = 0;
  readonly #ports: Ports;
  readonly #shared: SharedResources;
  /** The states of the named logs that are resting. */
  readonly #resting = new Map<number, LogState>();
  readonly #restingBytes = new WeakMap<LogState, number>();
  /** The named logs that aren't resting. */
  readonly #awake = new Map<number, CommitLog>();
  /** Logs that were used since the last call of `#restUnused`. */
  readonly #used = new Set<number>();
  /** Logs with records that may not be durable. */
  #unsynced = new Set<number>();
  /** Logs whose newest file is open for writing, or will be at their next write. */
  readonly #inUse = new Set<number>();
  #appendedBytes = 0;
  #onDamage: DamageListener = () => undefined;
  /** Damage in named logs that was found at the start. Kept until a listener is set. */
  #damaged: [SegmentId, DamageError][] = [];
  readonly #onRecords: ((log: number, batch: RecordBatch) => void)[] = [];
  readonly #onRewritten: ((ref: SegmentRef, freedBytes: number) => void)[] = [];
  #syncing: Promise<void> | undefined;
  #restTimer: Timer | undefined;
  #isWriting = false;
  /** True if something was appended since the current round of writes began. */
  #hasMore = false;
  #retryTimer: Timer | undefined;
  #isClosed = false;
  #isHurried = false;

  /**
   * Opens the logs as they were at a checkpoint.
   *
   * @throws DamageError if a log is damaged and other members can't repair it.
   */
  static async open(
    disk: Disk,
    clock: Clock,
    checkpoint: Checkpoint,
    options: CommitLogsOptions,
    onFailed: (error: Error) => void,
  ): Promise<CommitLogs> {
    const shared = new SharedResources(options);
    const { segments, startOffset, endOffset, named } = checkpoint;
    const state = { segments, startOffset, endOffset };
    const damaged: [SegmentId, DamageError][] = [];
    const refs = (named?.logs ?? []).map((log) => log.state.segments);
    const accept = (ref: SegmentRef, error: unknown): void => {
      if (!options.isRepairable || !isRepairable(error)) throw error;
      damaged.push([ref, error]);
    };
    const indexes = await checkAtStart(disk, refs, accept, options.pieceBytes);
    for (const [ref, index] of indexes) shared.indexes.set(ref, index);
    const first = await CommitLog.open(disk, clock, state, options, onFailed, shared);
    const logs = new CommitLogs({ disk, clock, options, onFailed }, first, shared, checkpoint);
    logs.#damaged = damaged;
    await logs.removal.removeUnknown();
    return logs;
  }

  private constructor(ports: Ports, first: CommitLog, shared: SharedResources, saved: Checkpoint) {
    this.#ports = ports;
    this.default = first;
    this.#shared = shared;
    for (const { row, state } of saved.named?.logs ?? []) this.#resting.set(row.log, state);
    this.removal = new FileRemoval(
      {
        ...ports,
        defaultLog: first,
        has: (log) => this.has(log),
        awake: (log) => this.#awake.get(log),
      },
      saved,
    );
  }

  /** The numbers of all logs, in ascending order. */
  all(): number[] {
    return [0, ...this.#resting.keys(), ...this.#awake.keys()].sort((one, other) => one - other);
  }

  has(log: number): boolean {
    return log === 0 || this.#awake.has(log) || this.#resting.has(log);
  }

  /** The log with this number, which must exist. */
  at(log: number): CommitLog {
    if (log === 0) return this.default;
    this.#used.add(log);
    return this.#awake.get(log) ?? this.#wake(log);
  }

  /** A log's segments, and its start and end offsets. Doesn't wake the log. */
  stateOf(log: number): LogState {
    return existing(this.#ifAwake(log)?.state() ?? this.#resting.get(log), log);
  }

  /** A log's start and end offsets. Unlike `stateOf`, this takes constant time. */
  boundsOf(log: number): Omit<LogState, "segments"> {
    const found = this.#ifAwake(log) ?? this.#resting.get(log);
    const { startOffset, endOffset } = existing(found, log);
    return { startOffset, endOffset };
  }

  /** Rises with each rewrite of a log. Doesn't wake the log. */
  generationOf(log: number): number {
    return this.#ifAwake(log)?.generation ?? generationOf(this.stateOf(log).segments);
  }

  /**
   * Uncompressed size of a log's segments. The sum is cached, so this is as cheap as `boundsOf`.
   */
  bytesOf(log: number): number {
    const awake = this.#ifAwake(log);
    if (awake !== undefined) return awake.bytes;
    const state = this.stateOf(log);
    const bytes = this.#restingBytes.get(state) ?? bytesIn(state.segments);
    this.#restingBytes.set(state, bytes);
    return bytes;
  }

  /** A log's segments from an offset on, without the active one. Doesn't wake the log. */
  sealedFrom(log: number, offset: number, countMax = Infinity): SegmentRef[] {
    const awake = this.#ifAwake(log);
    if (awake !== undefined) return awake.sealedFrom(offset, countMax);
    return sealedFrom(this.stateOf(log).segments, offset, countMax);
  }

  /** Rises when a repair or a snapshot has replaced files of segments. */
  get replacedCount(): number {
    return this.#shared.replacedCount;
  }

  #ifAwake(log: number): CommitLog | undefined {
    return log === 0 ? this.default : this.#awake.get(log);
  }

  #wake(log: number): CommitLog {
    const awake = this.#resume(log);
    this.#resting.delete(log);
    this.#awake.set(log, awake);
    this.#restLater();
    return awake;
  }

  #resume(log: number): CommitLog {
    const { disk, clock, options: common, onFailed } = this.#ports;
    const state = existing(this.#resting.get(log), log);
    const directory = logDirectory(log);
    const options = {
      ...common,
      log,
      directory,
      writeDelayMs: Infinity,
      // This is a getter, because the value changes if other members join while the log is awake.
      get isRepairable(): boolean {
        return common.isRepairable;
      },
    };
    const parts = { disk, clock, options, shares: this.#shared, onFailed };
    const resumed = CommitLog.resume(parts, state);
    resumed.onDamage((baseOffset, damage) => {
      this.#onDamage(resumed.idAt(baseOffset), damage);
    });
    return resumed;
  }

  #restLater(): void {
    this.#restTimer ??= this.#ports.clock.setTimer(restMs, () => {
      this.#restTimer = undefined;
      void this.#restUnused();
    });
  }

  /** Puts unused logs to rest. */
  async #restUnused(): Promise<void> {
    // Ignore an error of the sync. If the disk is full, try again later. After any other failure,
    // the node stops anyway.
    const isSynced = await this.sync().then(
      () => true,
      () => false,
    );
    if (this.#isClosed) return;
    if (!isSynced) {
      this.#restLater();
      return;
    }
    for (const [log, awake] of this.#awake) {
      const state = this.#used.has(log) ? undefined : awake.rest();
      if (state === undefined) continue;
      this.#awake.delete(log);
      this.#inUse.delete(log);
      this.#resting.set(log, state);
    }
    this.#used.clear();
    if (this.#awake.size > 0) this.#restLater();
  }

  /** Creates an empty log. */
  create(log: number): void {
    assert(!this.has(log), "a log's number is never used again");
    this.#resting.set(log, emptyCommitLog);
  }

  /**
   * Deletes a log. Its files are removed once a checkpoint without the log is durable
   * (`removeTrimmed`).
   */
  delete(log: number): void {
    assert(this.has(log), "the log exists");
    for (const { stored } of this.stateOf(log).segments) {
      if (stored !== undefined) this.#shared.retired.push(stored.name);
    }
    this.removal.noteDeleted(log, this.#awake.get(log) ?? this.#resume(log));
    this.#inUse.delete(log);
    this.#awake.delete(log);
    this.#resting.delete(log);
  }

  /** Adds a function that is called with all records that are appended to any log. */
  onRecords(listener: (log: number, batch: RecordBatch) => void): void {
    this.#onRecords.push(listener);
  }

  /** Notifies the listeners. Called with the records of each append, after they were added. */
  recorded(log: number, batch: RecordBatch): void {
    this.#appendedBytes += batch.records.length;
    for (const listener of this.#onRecords) listener(log, batch);
  }

  /** Bytes of the records that were appended to all logs since they were opened. */
  get appendedBytes(): number {
    return this.#appendedBytes;
  }

  /** Called after each append. Writes all named logs once enough data is waiting. */
  appended(log: number): void {
    if (log === 0) return;
    this.#unsynced.add(log);
    this.#inUse.add(log);
    this.#writeLoad();
  }

  /** True if the logs in use can't all keep a file open. */
  get #isCrowded(): boolean {
    return this.#inUse.size > (this.#ports.options.openLogsMax ?? openLogsMax);
  }

  /**
   * Writes the named logs again and again until little is left to be written. This method doesn't
   * sync them, because syncing would take much longer than the appends do.
   */
  #writeLoad(): void {
    const isLow = this.#shared.load.unwrittenBytes < this.#ports.options.unwrittenBytesMax / 2;
    this.#hasMore = true;
    const isEnding = this.#isClosed || this.#isHurried;
    if (isLow || this.#isWriting || isEnding || this.#unsynced.size === 0) return;
    this.#isWriting = true;
    this.#hasMore = false;
    this.#writeNamed().then(
      (hasWritten) => {
        this.#isWriting = false;
        // If the named logs had nothing to write, the unwritten bytes belong to the default log,
        // which writes them by itself.
        if (hasWritten || this.#hasMore) this.#writeLoad();
      },
      // The log whose write failed reports the error itself. If the disk was full, the remaining
      // writes are retried.
      () => {
        if (this.#isClosed) return;
        this.#retryTimer = this.#ports.clock.setTimer(this.#ports.options.fullRetryMs, () => {
          this.#isWriting = false;
          this.#writeLoad();
        });
      },
    );
  }

  async #writeNamed(): Promise<boolean> {
    // With very many logs in use, their files can't all stay open. A file is synced before it is
    // closed. Otherwise disk errors could be missed.
    if (this.#isCrowded) {
      await this.sync();
      return true;
    }
    let hasWritten = false;
    for (const log of [...this.#unsynced]) {
      if (this.#isClosed) return false;
      if ((await this.#writable(log)?.write()) === true) hasWritten = true;
    }
    return hasWritten;
  }

  /**
   * Returns the log even if it has just been deleted, because a checkpoint that is being saved may
   * still name it.
   */
  #writable(log: number): CommitLog | undefined {
    return this.#awake.get(log) ?? this.removal.deleted.get(log);
  }

  /** Writes what a log has in memory to its files. */
  async write(log: number): Promise<void> {
    const commitLog = this.at(log);
    if (!this.#isCrowded) {
      await commitLog.write();
      return;
    }
    await commitLog.sync();
    commitLog.closeNewest();
  }

  /** Drops the records of a log below an offset. */
  trim(log: number, startOffset: number): void {
    const commitLog = this.at(log);
    commitLog.trim(startOffset);
    if (commitLog.hasTrimmed) this.removal.noteTrimmed(log);
  }

  /** Seals the active segment of a log, unless it's empty. */
  seal(log: number): void {
    this.at(log).seal();
    this.appended(log);
  }

  /** Removes records from sealed segments. @returns False if the log no longer has them. */
  rewrite(log: number, rewrite: Rewrite): boolean {
    const commitLog = this.at(log);
    const { bytes } = commitLog;
    const ref = commitLog.rewrite(rewrite);
    if (ref === undefined) return false;
    this.removal.noteTrimmed(log);
    this.appended(log);
    for (const listener of this.#onRewritten) listener(ref, Math.max(0, bytes - commitLog.bytes));
    return true;
  }

  /** See `CommitLog.store`. */
  store(id: SegmentId, name: string | undefined, stored: StoredSegment | undefined): boolean {
    return this.at(id.log).store(id, name, stored);
  }

  /** See `CommitLog.evict`. */
  evict({ log }: SegmentId, name: string): boolean {
    this.evictedCount += 1;
    return this.at(log).evict(name);
  }

  /**
   * Returns the names of the bucket objects that segments have stopped using since the last call.
   */
  takeRetired(): string[] {
    return this.#shared.retired.splice(0);
  }

  /** The first offset of a log that every node has on its disk. Doesn't wake the log. */
  localOffsetOf(log: number): number {
    const awake = this.#ifAwake(log);
    if (awake !== undefined) return awake.localOffset;
    const { segments, startOffset } = this.stateOf(log);
    return Math.max(startOffset, segments[firstLocalIn(segments)]?.baseOffset ?? 0);
  }

  /** A log's sealed segments that aren't evicted. Doesn't wake the log. */
  localSealedOf(log: number): SegmentRef[] {
    const { startOffset } = this.boundsOf(log);
    const localOffset = this.localOffsetOf(log);
    // The first segment may begin before the start of the log.
    const sealed = this.sealedFrom(log, localOffset > startOffset ? localOffset : 0);
    return sealed.slice(firstLocalIn(sealed));
  }

  /** Like `bytesOf`, without the evicted segments. */
  localBytesOf(log: number): number {
    if (this.sealedFrom(log, 0, 1)[0]?.isEvicted !== true) return this.bytesOf(log);
    const active = this.#ifAwake(log)?.activeSegment() ?? this.stateOf(log).segments.at(-1);
    return bytesIn(this.localSealedOf(log)) + (active?.bytes ?? 0);
  }

  /** True if the segment is in its log and isn't evicted, so every node needs its file. */
  holdsFile(id: SegmentId): boolean {
    return this.holds(id) && this.at(id.log).evicted.at(id.baseOffset) === undefined;
  }

  /** Adds a function that is called with each segment that a rewrite makes. */
  onRewritten(listener: (ref: SegmentRef, freedBytes: number) => void): void {
    this.#onRewritten.push(listener);
  }

  /** True if the segment is in its log, and has been neither trimmed nor rewritten. */
  holds(id: SegmentId): boolean {
    return this.has(id.log) && this.at(id.log).holds(id);
  }

  /** True if so much is waiting to be written that no more entries should be applied. */
  get isBehind(): boolean {
    return this.default.isBehind;
  }

  /** Like `isBehind`, but true only if the cause is a slow disk, not a full disk or a rewrite. */
  get isDiskBehind(): boolean {
    return this.unwrittenBytes > this.#ports.options.unwrittenBytesMax && !this.isFull;
  }

  /** Bytes of applied records that are still only in memory. */
  get unwrittenBytes(): number {
    return this.#shared.load.unwrittenBytes;
  }

  /** True while the disk is full. */
  get isFull(): boolean {
    return this.#shared.load.fullCount > 0;
  }

  /** Size of the local segments of all logs, including bytes that aren't written yet. */
  get bytes(): number {
    return this.all().reduce((sum, log) => sum + this.localBytesOf(log), 0);
  }

  /** Number of named logs with records that may not be durable. */
  get unsyncedCount(): number {
    return this.#unsynced.size;
  }

  /** True if files exist that no log needs any more. */
  get hasTrimmed(): boolean {
    return this.removal.hasFiles;
  }

  /** Makes everything that was appended so far durable. */
  async sync(): Promise<void> {
    await this.default.sync();
    const isDurable = this.#unsynced.size === 0 && !this.#shared.hasNewDirectories;
    if (this.#syncing === undefined && isDurable) return;
    const before = this.#syncing;
    const syncing = (before ?? Promise.resolve())
      .catch(() => undefined)
      .then(async () => this.#syncNamed());
    this.#syncing = syncing;
    try {
      await syncing;
    } finally {
      if (this.#syncing === syncing) this.#syncing = undefined;
    }
  }

  async #syncNamed(): Promise<void> {
    await this.#syncFiles();
    if (!this.#shared.hasNewDirectories) return;
    this.#shared.hasNewDirectories = false;
    try {
      await this.#ports.disk.syncDirectory(namedDirectory);
      await this.#ports.disk.syncDirectory("");
    } catch (error) {
      this.#shared.hasNewDirectories = true;
      // A failed sync is fatal, because there is no way to tell which data was lost (ADR-0004).
      if (!(error instanceof DiskError) || error.fault !== "full")
        this.#ports.onFailed(error as Error);
      throw error;
    }
  }

  /**
   * Syncs one log after the other, so that a sync of the Raft log never has to wait for many syncs.
   */
  async #syncFiles(): Promise<void> {
    const isCrowded = this.#isCrowded;
    // If too many files are open, close those of idle logs too, so that busy logs can keep theirs
    // open again.
    const waiting = isCrowded ? new Set([...this.#unsynced, ...this.#inUse]) : this.#unsynced;
    this.#unsynced = new Set();
    for (const log of waiting) {
      waiting.delete(log);
      try {
        this.#endIfHurried();
        await this.#writable(log)?.sync();
        if (!isCrowded && !this.#isCrowded) continue;
        this.#writable(log)?.closeNewest();
        if (!this.#unsynced.has(log)) this.#inUse.delete(log);
      } catch (error) {
        for (const left of [log, ...waiting]) this.#unsynced.add(left);
        this.#writeLoad();
        throw error;
      }
    }
  }

  /** Reads the uncompressed bytes of a segment, even if its log was deleted just now. */
  async readRaw(id: SegmentId, position: number, bytes: number): Promise<Buffer> {
    // A snapshot can remove a log while this node is sending another snapshot or a backup.
    if (!this.removal.deleted.has(id.log) && !this.has(id.log)) throw segmentTrimmed();
    const commitLog = this.removal.deleted.get(id.log) ?? this.at(id.log);
    return commitLog.readRaw(id.baseOffset, position, bytes, id.generation);
  }

  /** Deletes the files that a durable checkpoint no longer needs (file-removal.ts). */
  async removeTrimmed(checkpoint: Checkpoint): Promise<void> {
    await this.removal.removeUnneeded(checkpoint);
  }

  /** Sets the listener for damage in any log. */
  onDamage(listener: DamageListener): void {
    this.#onDamage = listener;
    this.default.onDamage((baseOffset, damage) => {
      listener(this.default.idAt(baseOffset), damage);
    });
    for (const [segment, damage] of this.#damaged.splice(0)) listener(segment, damage);
  }

  /**
   * Checks what has been written of a log's newest segment, without waking the log. Damage goes to
   * the listener.
   *
   * @throws DiskError; what `throttle` throws.
   */
  async checkNewest(log: number, throttle: (bytes: number) => Promise<void>): Promise<void> {
    const ref = this.stateOf(log).segments.at(-1);
    if (ref === undefined) return;
    const writtenBytes = this.#ifAwake(log)?.activeSegment()?.writtenBytes ?? ref.bytes;
    try {
      await checkFrames(this.#ports.disk, ref, { writtenBytes, throttle });
    } catch (error) {
      if (!(error instanceof DamageError)) throw error;
      // The segment may have been trimmed or rewritten in the meantime, or its log deleted.
      const { baseOffset } = ref;
      const segments = this.has(log) ? this.stateOf(log).segments : [];
      const isHeld = segments.some((held) => segmentPath(held) === segmentPath(ref));
      if (isHeld && !this.#isClosed) this.#onDamage({ log, baseOffset }, error);
    }
  }

  /** Returns the non-empty active segments that pass the same checks as at startup. */
  async intactActive(): Promise<SegmentRef[]> {
    const active = this.all()
      .flatMap((log) => this.stateOf(log).segments.slice(-1))
      .filter(({ bytes }) => bytes > 0);
    // A segment that can't be written fails the check.
    for (const { log } of active) {
      if (this.#ifAwake(log) && !this.isFull) await this.write(log).catch(() => undefined);
    }
    const intact = new Set(active);
    const refs = active.map((ref) => [ref]);
    await checkAtStart(this.#ports.disk, refs, (ref) => intact.delete(ref));
    return [...intact];
  }

  /**
   * Appends a snapshot's additional bytes to an active segment (segment-tail.ts). The caller must
   * call `install` next, and must not apply entries in between.
   */
  async addTail(tail: SegmentTail): Promise<void> {
    this.#endIfHurried();
    const { log, baseOffset } = tail.ref;
    const held = this.stateOf(log).segments.findLast((ref) => ref.baseOffset === baseOffset);
    this.#shared.hasTails = true;
    await addTail(this.#ports.disk, tail, present(held, "a segment of a newer snapshot is kept"));
  }

  /**
   * Replaces all logs with those of a snapshot, whose new segments are durable in another
   * directory. If this is interrupted, everything that the older checkpoint names is still there.
   */
  async install(
    { segments, startOffset, endOffset, named }: Checkpoint,
    incoming: string,
    fetched: ReadonlySet<string>,
  ): Promise<void> {
    const { disk } = this.#ports;
    const own = segments.filter((ref) => fetched.has(incomingName(ref)));
    const fetchedOwn = new Set(own.map(({ baseOffset }) => baseOffset));
    await this.default.install({ segments, startOffset, endOffset }, incoming, fetchedOwn);
    for (const awake of this.#awake.values()) await awake.retire();
    this.#awake.clear();
    this.#inUse.clear();
    this.#resting.clear();
    this.#shared.hasTails = false;
    for (const { row, state } of named?.logs ?? []) {
      const directory = logDirectory(row.log);
      const arrived = state.segments.filter((ref) => fetched.has(incomingName(ref)));
      if (arrived.length > 0) {
        this.#endIfHurried();
        await disk.makeDirectory(directory);
        for (const ref of arrived) {
          await disk.rename(`${incoming}/${incomingName(ref)}`, segmentPath(ref));
        }
        await disk.syncDirectory(directory);
      }
      this.#resting.set(row.log, state);
    }
    if (this.#resting.size > 0) {
      await disk.makeDirectory(namedDirectory);
      await disk.syncDirectory(namedDirectory);
      await disk.syncDirectory("");
    }
    this.removal.noteLeftovers();
    this.#shared.replacedCount += 1;
    void this.#buildPieces(fetched);
  }

  /**
   * Builds the piece tables of fetched segments in the background. A snapshot doesn't include them.
   */
  async #buildPieces(fetched: ReadonlySet<string>): Promise<void> {
    const refs = this.all().flatMap((log) =>
      this.stateOf(log)
        .segments.toReversed()
        .filter((ref, nth) => nth === 0 || fetched.has(incomingName(ref))),
    );
    for (const { log, baseOffset, bytes } of refs) {
      if (this.#isClosed || this.#isHurried) return;
      if (this.has(log) && needsPieces(bytes, this.#ports.options))
        await this.at(log).buildPieces(baseOffset);
    }
  }

  #endIfHurried(): void {
    if (this.#isHurried) throw new Error("the node is stopping");
  }

  get isHurried(): boolean {
    return this.#isHurried;
  }

  /**
   * Stops syncing named logs, to speed up a shutdown. Their unsynced records are in the Raft log.
   */
  hurry(): void {
    this.#isHurried = true;
  }

  /** Writes the remaining appends if the disk allows it, and closes all logs. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#restTimer?.cancel();
    this.#retryTimer?.cancel();
    await this.default.close();
    for (const log of [...this.#awake.values(), ...this.removal.deleted.values()])
      await log.close(this.#isHurried);
  }
}
