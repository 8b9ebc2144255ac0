/**
 * The Raft log on disk: entries and the hard state, in files that are recycled.
 *
 * Everything that a node promises to its peers is in this log, as one ordered sequence of frames.
 * `append` calls back when its data is durable. One group of appends is written and synced at a
 * time. Appends that arrive in the meantime form the next group (group commit). The blocks of a
 * file are allocated before it is used, because a sync of overwritten blocks doesn't have to commit
 * the file system's journal (ADR-0008).
 *
 * Nothing in the log is changed in place. If a new entry has an index that is already in the log,
 * the old entry and all entries after it become void. Once all entries of a file are covered by a
 * checkpoint, the file is recycled. The file's old frames aren't valid after that (raft-file.ts).
 *
 * A recycled file still contains its old bytes, which may include erased records. So a wipe
 * switches to a zero-filled file, and deletes all earlier files, which are called "stale".
 *
 * A failed write or sync is fatal: `onFailed` is called, and nothing is acknowledged any more
 * (ADR-0004). A full disk only causes a delay: the log needs space only to prepare a new file, and
 * it retries the preparation.
 */
import { assert, present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import type { Random } from "../../common/random.ts";
import { DamageError, IntactDataError } from "../damage.ts";
import { gathered, syncFile, writeAll } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import {
  controlFrame,
  frameBytesOf,
  frameKinds,
  isBodyValid,
  readHeader,
  stampLocation,
} from "../frame.ts";
import { MarkWriter } from "./durable-mark.ts";
import type { EntryLocations } from "./entry-locations.ts";
import { RaftFilePool, zero } from "./raft-file-pool.ts";
import type { LogFile } from "./raft-file-pool.ts";
import { raftFileHeaderBytes } from "./raft-file.ts";
import { checkReaches, findRaftLog, forgetCut, syncFound } from "./raft-log-recovery.ts";
import type { FoundLog, StoredHardState } from "./raft-log-recovery.ts";

export interface RaftLogOptions {
  readonly directory: string;
  /** Size of a file. A frame that is too large for this size gets a larger file. */
  readonly fileBytes: number;
  /** How many obsolete files are kept for recycling, which is cheaper than creating a new file. */
  readonly spareCount: number;
  /** Maximum bytes to write before a sync. */
  readonly groupBytesMax: number;
  /** Time to wait before a full disk is tried again. */
  readonly fullRetryMs: number;
  /** True if this directory has had a log. Then an empty directory is damage, not a first start. */
  readonly mustExist: boolean;
  /**
   * Sequence of a file that was once durable. The newest file must have at least this sequence.
   */
  readonly reachesFile: number;
  /** If true, damaged files before `reachesFile` are removed, along with all earlier files. */
  readonly dropsCovered: boolean;
}

export const raftLogDefaults: Omit<RaftLogOptions, "fileBytes"> = Object.freeze({
  directory: "raft",
  spareCount: 1,
  groupBytesMax: 2 * 1024 * 1024,
  fullRetryMs: 500,
  mustExist: false,
  reachesFile: 0,
  dropsCovered: false,
});

export interface RaftLogPorts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  /** Called after each sync, with the time that it took. */
  readonly onSynced?: ((ms: number) => void) | undefined;
}

/** What one append makes durable, in this order. */
export interface RaftLogAppend {
  readonly hardState?: StoredHardState;
  /** The log is truncated from this index on. */
  readonly truncateFrom?: number;
  /** With `truncateFrom`: a durable checkpoint covers the entries up to this index. */
  readonly coveredIndex?: number;
  /** Sealed frames with their index and term. The log sets their file id and barrier. */
  readonly frames: readonly {
    readonly index: number;
    readonly term: number;
    readonly frame: Buffer;
  }[];
}

interface QueuedFrame {
  readonly frame: Buffer;
  /** The entry's index, or 0 for a control frame. */
  readonly index: number;
  readonly term: number;
  /** For a truncation: the first index that is removed. */
  readonly truncateFrom?: number;
  readonly hardState?: StoredHardState;
  /** True if the log must switch to the next file before it writes this frame. */
  readonly startsFile?: boolean;
  /** Called when the frame is durable. Set only on the last frame of an append. */
  readonly done: (() => void) | undefined;
}

/** The opened log, and the state that was recovered from its files. */
export type OpenedRaftLog = Pick<
  FoundLog,
  "hardState" | "configurations" | "timestampMs" | "tornBytes" | "coveredIndex" | "needless"
> & { readonly log: RaftLogStore };

export class RaftLogStore {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #options: RaftLogOptions;
  readonly #onSynced: RaftLogPorts["onSynced"];
  readonly #pool: RaftFilePool;
  readonly #marks: MarkWriter;
  readonly #onFailed: (error: Error) => void;
  readonly #locations: EntryLocations;
  readonly #files: LogFile[] = [];
  #next: LogFile | undefined;
  #preparing: Promise<void> | undefined;
  #trimming: Promise<void> = Promise.resolve();
  #position: number;
  #durablePosition: number;
  /** The latest hard state that was written to a file. */
  #hardState: StoredHardState;
  #queue: QueuedFrame[] = [];
  #isWriting = false;
  #hasFailed = false;
  #isClosing = false;
  #closed: Promise<void> | undefined;
  /** A checkpoint covers the entries up to here, so they can be dropped. */
  #coveredIndex = 0;
  /** Index of the last entry that is durable and hasn't been truncated, or 0. */
  #lastDurableIndex: number;
  #whenIdle: (() => void)[] = [];
  /**
   * Files with a lower sequence are stale: they may still contain erased records. A stale file is
   * zeroed if it is recycled.
   */
  #staleBelow = 0;

  /**
   * Opens the log, or creates an empty one.
   *
   * @throws DamageError if durable data is missing or damaged. In that case, nothing has been
   *   changed.
   */
  static async open(
    ports: RaftLogPorts,
    options: RaftLogOptions,
    onFailed: (error: Error) => void,
  ): Promise<OpenedRaftLog> {
    const { disk } = ports;
    await disk.makeDirectory(options.directory);
    await disk.syncDirectory("");
    const { directory, mustExist, dropsCovered, reachesFile } = options;
    const found = await findRaftLog(disk, directory, {
      neededFrom: dropsCovered ? reachesFile : 0,
      coveredBefore: reachesFile,
    });
    if (mustExist && found.files.length === 0 && found.unused.length === 0) {
      // Perhaps a volume isn't mounted.
      throw new IntactDataError(directory, 0, "the files of the Raft log are missing");
    }
    checkReaches(found, options.reachesFile);
    const log = new RaftLogStore(ports, options, onFailed, found);
    await log.#openFiles(found);
    const { hardState, configurations, timestampMs, tornBytes, coveredIndex, needless } = found;
    return { log, hardState, configurations, timestampMs, tornBytes, coveredIndex, needless };
  }

  private constructor(
    { disk, clock, random, onSynced }: RaftLogPorts,
    options: RaftLogOptions,
    onFailed: (error: Error) => void,
    found: FoundLog,
  ) {
    this.#disk = disk;
    this.#clock = clock;
    this.#options = options;
    this.#onSynced = onSynced;
    this.#pool = new RaftFilePool(disk, clock, random, options);
    this.#marks = new MarkWriter({
      disk,
      clock,
      directory: options.directory,
      found: found.mark,
      onFailed: (error) => this.#fail(error),
    });
    this.#onFailed = onFailed;
    this.#locations = found.locations;
    this.#hardState = found.hardState;
    this.#position = found.files.at(-1)?.end ?? 0;
    this.#durablePosition = this.#position;
    this.#lastDurableIndex = found.locations.lastIndex;
  }

  /** Where each entry is stored. */
  get locations(): EntryLocations {
    return this.#locations;
  }

  /** Size of all files. */
  get bytes(): number {
    return this.#files.reduce((sum, file) => sum + file.bytes, this.#next?.bytes ?? 0);
  }

  /** True while the disk is too full for the next file. Appends that need that file wait. */
  get isFull(): boolean {
    return this.#pool.isFull;
  }

  async #openFiles(found: FoundLog): Promise<void> {
    await this.#pool.clean();
    for (const path of found.needless) {
      await this.#disk.remove(path);
      await this.#disk.syncDirectory(this.#options.directory);
    }
    for (const { path, end: _end, ...rest } of found.files) {
      const file = await this.#disk.open(path);
      assert((await file.size()) === rest.bytes, "a file that was read has not changed");
      this.#files.push({ ...rest, path, file });
    }
    // These files may contain a torn first write. The newest is removed first, so that a crash
    // leaves no gap.
    for (const { path } of [...found.unused].reverse()) {
      await this.#disk.remove(path);
      await this.#disk.syncDirectory(this.#options.directory);
    }
    const active = this.#files.at(-1);
    if (active === undefined) {
      await this.#prepareNext(found.unused[0]?.sequence ?? 1, 0);
      this.#activateNext();
      this.#pump();
      return;
    }
    // Zeroes the torn tail. Otherwise, frames in it would become part of the log once new frames
    // fill the gap before them.
    if (found.tornBytes > 0) await zero(active.file, this.#position, active.bytes);
    await syncFound(active.file, found);
    this.#markDurable(active);
    this.#startPreparing();
  }

  /** Appends, and calls back when everything is durable. After a failure, it never calls back. */
  append(append: RaftLogAppend, done: () => void): void {
    assert(!this.#isClosing, "a closed log takes no appends");
    if (this.#hasFailed) return;
    const frames: Omit<QueuedFrame, "done">[] = [];
    const { truncateFrom, coveredIndex, hardState } = append;
    if (hardState !== undefined) {
      frames.push({ frame: hardStateFrame(hardState, 0), index: 0, term: 0, hardState });
    }
    if (truncateFrom !== undefined) {
      const fields = { key: truncateFrom, term: 0 };
      const body = coveredIndex === undefined ? "" : JSON.stringify({ coveredIndex });
      const frame = controlFrame(frameKinds.truncate, fields, Buffer.from(body));
      frames.push({ frame, index: 0, term: 0, truncateFrom });
    }
    for (const { frame, index, term } of append.frames) frames.push({ frame, index, term });
    assert(frames.length > 0, "an append holds something");
    frames.forEach((queued, ordinal) => {
      this.#queue.push({ done: ordinal === frames.length - 1 ? done : undefined, ...queued });
    });
    this.#pump();
  }

  /** Writes and syncs one group of frames, then the next. */
  #pump(): void {
    if (this.#isWriting || this.#hasFailed) return;
    const first = this.#queue[0];
    if (first === undefined) {
      this.#wakeIdle();
      return;
    }
    const active = this.#files.at(-1);
    const { frame, startsFile = false } = first;
    if (active === undefined || startsFile || this.#position + frame.length > active.bytes) {
      if (startsFile) this.#queue[0] = { ...first, startsFile: false };
      this.#roll(first.frame.length);
      return;
    }
    this.#writeGroup(active);
  }

  #wakeIdle(): void {
    const idle = this.#whenIdle;
    this.#whenIdle = [];
    for (const resolve of idle) resolve();
  }

  #writeGroup(active: LogFile): void {
    const start = this.#position;
    const group: QueuedFrame[] = [];
    let bytes = 0;
    for (const queued of this.#queue) {
      const end = start + bytes + queued.frame.length;
      if (queued.startsFile === true) break;
      if (end > active.bytes || (bytes > 0 && bytes >= this.#options.groupBytesMax)) break;
      stampLocation(queued.frame, active.salt, this.#durablePosition);
      this.#noteWritten(queued, active, start + bytes);
      group.push(queued);
      bytes += queued.frame.length;
    }
    this.#queue = this.#queue.slice(group.length);
    this.#position = start + bytes;
    this.#isWriting = true;
    const frames = group.map((queued) => queued.frame);
    active.file.write(start, gathered(frames, bytes), (writeError) => {
      if (writeError !== undefined) {
        this.#fail(writeError);
        return;
      }
      const startMs = this.#clock.now();
      active.file.sync((syncError) => {
        this.#onSynced?.(this.#clock.now() - startMs);
        if (syncError === undefined) this.#written(active, group, start + bytes);
        else this.#fail(syncError);
      });
    });
  }

  #written(active: LogFile, group: readonly QueuedFrame[], end: number): void {
    this.#durablePosition = end;
    this.#markDurable(active);
    this.#isWriting = false;
    for (const { index, truncateFrom } of group) this.#noteDurable(index, truncateFrom);
    // Preparing the next file may recycle the previous one. So the preparation starts only now,
    // when the active file has a durable hard state of its own.
    this.#startPreparing();
    for (const queued of group) queued.done?.();
    this.#pump();
  }

  #markDurable({ sequence, salt }: LogFile): void {
    this.#marks.noteDurable({ sequence, salt, position: this.#durablePosition });
  }

  #noteWritten(queued: QueuedFrame, active: LogFile, position: number): void {
    const { index, term, frame, truncateFrom, hardState } = queued;
    if (truncateFrom !== undefined) this.#locations.truncateSuffix(truncateFrom);
    if (hardState !== undefined) this.#hardState = hardState;
    if (index === 0) return;
    const { sequence } = active;
    this.#locations.set(index, { sequence, position, bytes: frame.length, term });
  }

  /**
   * Keeps `lastIndex` of the files up to date. Once a truncation is durable, the removed entries
   * don't count any more. Otherwise they would keep their file from being recycled.
   */
  #noteDurable(index: number, truncateFrom = index): void {
    const active = present(this.#files.at(-1), "a file was written");
    if (truncateFrom > 0 && truncateFrom <= this.#lastDurableIndex) {
      forgetCut(this.#files, truncateFrom);
      this.#lastDurableIndex = truncateFrom - 1;
    }
    if (index === 0) return;
    active.lastIndex = index;
    this.#lastDurableIndex = index;
  }

  #fail(error: Error): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#marks.stop();
    this.#queue = [];
    this.#wakeIdle();
    this.#onFailed(error);
  }

  /** Continues in the next file, once it is prepared. */
  #roll(firstFrameBytes: number): void {
    const next = this.#next;
    const needed =
      raftFileHeaderBytes + hardStateFrame(this.#hardState, 0).length + firstFrameBytes;
    if (next !== undefined && next.bytes >= needed) {
      this.#activateNext();
      this.#pump();
      return;
    }
    this.#isWriting = true;
    const isReady = this.#next !== undefined;
    const prepared =
      this.#preparing ??
      (isReady ? Promise.resolve() : this.#prepareNext(this.#nextSequence(), needed));
    prepared
      .then(async () => {
        // A file of the usual size may be too small for a very large frame.
        if (this.#next !== undefined && this.#next.bytes < needed) await this.#replaceNext(needed);
        this.#isWriting = false;
        if (this.#isClosing && this.#next === undefined) this.#wakeIdle();
        else this.#pump();
      })
      .catch((error: unknown) => {
        this.#fail(error as Error);
      });
  }

  #nextSequence(): number {
    return (this.#files.at(-1)?.sequence ?? 0) + 1;
  }

  #activateNext(): void {
    const next = present(this.#next, "the next file is prepared");
    this.#next = undefined;
    // Each file starts with the hard state, so the vote survives when older files are removed.
    const frame = hardStateFrame(this.#hardState, this.#position);
    this.#files.push(next);
    this.#position = raftFileHeaderBytes;
    this.#durablePosition = raftFileHeaderBytes;
    this.#queue.unshift({ frame, index: 0, term: 0, done: undefined });
  }

  #startPreparing(): void {
    if (this.#preparing !== undefined || this.#next !== undefined) return;
    const preparing = this.#prepareNext(this.#nextSequence(), 0);
    this.#preparing = preparing;
    preparing.catch((error: unknown) => {
      this.#fail(error as Error);
    });
  }

  async #prepareNext(sequence: number, bytesMin: number): Promise<void> {
    // Frees one file at a time, oldest first. Two at once could leave a gap after a crash.
    const trimmed = this.#trimming;
    const preparing = trimmed.then(async () =>
      this.#pool.prepare(
        sequence,
        bytesMin,
        () => this.#takeCovered(bytesMin),
        (file) => file.sequence < this.#staleBelow,
      ),
    );
    this.#trimming = preparing.then(() => undefined);
    this.#trimming.catch(() => undefined);
    this.#next = await preparing;
    this.#preparing = undefined;
  }

  async #replaceNext(bytesMin: number): Promise<void> {
    const small = present(this.#next, "the next file is prepared");
    this.#next = undefined;
    await this.#pool.remove(small);
    await this.#prepareNext(small.sequence, bytesMin);
  }

  /** Takes the oldest file if a checkpoint covers all its entries and a newer file is in use. */
  #takeCovered(bytesMin: number): LogFile | undefined {
    const oldest = this.#files[0];
    if (oldest === undefined || this.#files.length < 2) return undefined;
    if (oldest.lastIndex > this.#coveredIndex || oldest.bytes < bytesMin) return undefined;
    this.#files.shift();
    this.#forgetFile(oldest);
    return oldest;
  }

  /** Forgets the locations of the entries in a file that is being recycled or removed. */
  #forgetFile(file: LogFile): void {
    let last = 0;
    for (let index = this.#locations.firstIndex; index <= file.lastIndex; index += 1) {
      if (this.#locations.at(index)?.sequence === file.sequence) last = index;
    }
    this.#locations.truncatePrefix(last);
  }

  /** A checkpoint covers the entries up to this index, so their files can be recycled. */
  truncatePrefix(index: number): void {
    this.#coveredIndex = Math.max(this.#coveredIndex, index);
    this.#trimming = this.#trimming.then(async () => this.#trim());
    this.#trimming.catch((error: unknown) => {
      this.#fail(error as Error);
    });
  }

  /**
   * Deletes files that a checkpoint covers, except `spareCount` of them, so that the log shrinks
   * after a peak.
   */
  async #trim(): Promise<void> {
    const { spareCount } = this.#options;
    for (;;) {
      const oldest = this.#files.slice(0, -1).slice(0, spareCount + 1);
      const coveredCount = oldest.filter((file) => file.lastIndex <= this.#coveredIndex).length;
      const isSpare = coveredCount <= spareCount && this.#staleFiles.length === 0;
      if (isSpare || this.#isClosing || this.#hasFailed) return;
      const file = this.#takeCovered(0);
      if (file === undefined) return;
      await this.#pool.remove(file);
    }
  }

  get #staleFiles(): LogFile[] {
    return this.#files.filter(({ sequence }) => sequence < this.#staleBelow);
  }

  /**
   * Switches to a zero-filled file, and marks all earlier files as stale. After a failure, this
   * never resolves.
   */
  async startAfresh(): Promise<void> {
    this.#staleBelow = Infinity;
    const before = this.#files.at(-1);
    for (let active = before; active === before || active?.isZeroed !== true;) {
      // Wait until the next file is ready. Switching earlier would block appends too.
      await this.#preparing;
      await this.#write(
        controlFrame(frameKinds.barrier, { key: 0, term: 0 }, Buffer.alloc(0)),
        true,
      );
      active = this.#files.at(-1);
    }
    this.#staleBelow = this.#nextSequence() - 1;
  }

  async #write(frame: Buffer, startsFile: boolean): Promise<void> {
    if (this.#isClosing || this.#hasFailed) throw new Error("the Raft log is closed");
    await new Promise<void>((done) => {
      this.#queue.push({ frame, index: 0, term: 0, startsFile, done });
      this.#pump();
    });
  }

  /** The last entry in the stale files, or 0. */
  get staleIndex(): number {
    return Math.max(0, ...this.#staleFiles.map(({ lastIndex }) => lastIndex));
  }

  /**
   * Deletes the stale files. After a failure, this may never resolve.
   *
   * @param coveredIndex A durable checkpoint covers the entries up to here, at least `staleIndex`.
   */
  async dropStale(coveredIndex: number): Promise<void> {
    assert(coveredIndex >= this.staleIndex, "a checkpoint covers the stale files");
    // The log may be empty afterwards. So store `coveredIndex` in a truncate frame that removes
    // nothing. Recovery can then detect if the checkpoint is lost.
    const nothing = { key: Number.MAX_SAFE_INTEGER, term: 0 };
    const body = Buffer.from(JSON.stringify({ coveredIndex }));
    await this.#write(controlFrame(frameKinds.truncate, nothing, body), false);
    this.truncatePrefix(coveredIndex);
    await this.#trimming;
    if (this.#staleFiles.length > 0) throw new Error("the Raft log is closed");
  }

  /** The approximate size, in bytes, of the written entries after this index. */
  bytesAfter(index: number): number {
    const { locations } = this;
    const first = locations.at(Math.max(index + 1, locations.firstIndex));
    const last = locations.at(locations.lastIndex);
    if (first === undefined || last === undefined) return 0;
    const between = (last.sequence - first.sequence) * this.#options.fileBytes;
    return Math.max(0, between + last.position + last.bytes - first.position);
  }

  /** The last index that can be dropped while keeping at least `bytes` of newer files, or 0. */
  indexBehind(bytes: number): number {
    let kept = 0;
    for (let ordinal = this.#files.length - 1; ordinal > 0; ordinal -= 1) {
      kept += this.#files[ordinal]?.bytes ?? 0;
      if (kept >= bytes) return this.#files[ordinal - 1]?.lastIndex ?? 0;
    }
    return 0;
  }

  /**
   * Reads durable entries from an index on: whole frames, up to `bytesMax`, but at least one.
   *
   * @returns Fewer entries, or none, if some have been dropped or aren't durable yet.
   * @throws DamageError if a frame isn't what was written.
   */
  async read(from: number, bytesMax: number): Promise<Buffer[]> {
    const frames: Buffer[] = [];
    let bytes = 0;
    let index = from;
    while (index <= this.#locations.lastIndex) {
      const run = this.#contiguous(index, bytesMax - bytes, frames.length === 0);
      if (run === undefined) break;
      const part = await this.#readRun(index, run);
      frames.push(...part);
      index += part.length;
      bytes += run.bytes;
    }
    return frames;
  }

  /** Reads one byte, to test the disk's latency. @throws DiskError */
  async readAnything(): Promise<void> {
    await this.#files[0]?.file.read(0, 1);
  }

  /** The run of entries from an index on that are next to each other in one file. */
  #contiguous(
    index: number,
    bytesMax: number,
    isFirst: boolean,
  ): { readonly file: LogFile; readonly position: number; readonly bytes: number } | undefined {
    const first = this.#locations.at(index);
    if (first === undefined || (!isFirst && first.bytes > bytesMax)) return undefined;
    const file = this.#files.find((candidate) => candidate.sequence === first.sequence);
    if (file === undefined) return undefined;
    const end = file === this.#files.at(-1) ? this.#durablePosition : file.bytes;
    if (first.position + first.bytes > end) return undefined;
    let { bytes } = first;
    for (let next = index + 1; ; next += 1) {
      const location = this.#locations.at(next);
      const follows =
        location?.sequence === first.sequence && location.position === first.position + bytes;
      if (!follows || bytes + location.bytes > bytesMax) break;
      if (location.position + location.bytes > end) break;
      bytes += location.bytes;
    }
    return { file, position: first.position, bytes };
  }

  async #readRun(
    from: number,
    run: { readonly file: LogFile; readonly position: number; readonly bytes: number },
  ): Promise<Buffer[]> {
    const bytes = await run.file.file.read(run.position, run.bytes);
    const frames: Buffer[] = [];
    let at = 0;
    while (at < run.bytes) {
      const header = readHeader(bytes, at);
      const isWanted = header?.fileId === run.file.salt && header.key === from + frames.length;
      if (!isWanted || !isBodyValid(bytes, at, header)) {
        const what = `entry ${String(from + frames.length)} is damaged`;
        throw new DamageError(run.file.path, run.position + at, what);
      }
      frames.push(bytes.subarray(at, at + frameBytesOf(header)));
      at += frameBytesOf(header);
    }
    return frames;
  }

  /**
   * Waits until all appends are durable, writes a final barrier and closes the files. If the disk
   * is full, appends that are waiting for space are dropped. They were never acknowledged.
   */
  async close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    this.#isClosing = true;
    if (this.#pool.isFull) this.#queue = [];
    this.#pool.close();
    await this.#idle();
    await this.#preparing?.catch(() => undefined);
    await this.#trimming.catch(() => undefined);
    await this.#marks.close();
    if (!this.#hasFailed) await this.#seal();
    for (const { file } of this.#files) await file.close();
    await this.#next?.file.close();
  }

  /**
   * Writes a last frame, which says that everything before it was durable (its barrier). It tells
   * damage from a torn tail even if the mark is lost.
   */
  async #seal(): Promise<void> {
    const active = this.#files.at(-1);
    const frame = controlFrame(frameKinds.barrier, { key: 0, term: 0 }, Buffer.alloc(0));
    if (active === undefined || this.#position === raftFileHeaderBytes) return;
    if (this.#position + frame.length > active.bytes) return;
    stampLocation(frame, active.salt, this.#durablePosition);
    await writeAll(active.file, this.#position, frame);
    await syncFile(active.file);
  }

  async #idle(): Promise<void> {
    if (this.#hasFailed || (!this.#isWriting && this.#queue.length === 0)) return;
    await new Promise<void>((resolve) => {
      this.#whenIdle.push(resolve);
    });
  }
}

function hardStateFrame(hardState: StoredHardState, previousEnd: number): Buffer {
  const fields = { key: previousEnd, term: hardState.term };
  return controlFrame(frameKinds.hardState, fields, Buffer.from(hardState.vote));
}
