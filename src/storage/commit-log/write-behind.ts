/**
 * Writes a commit log's appends to the files of its segments, and syncs them. Only one write or
 * sync runs at a time, and a write contains many appends.
 *
 * Only a checkpoint waits for these writes. Readers get the records from memory, and the Raft log
 * keeps the records until they are durable in the segments. So a small write waits briefly for more
 * appends, and a full disk only causes a delay: the same write is tried again. Any other error is
 * fatal (ADR-0004).
 *
 * Invariant: frames reach their files in the order in which they were added.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import { DiskError, gathered } from "../disk/disk.ts";
import type { Disk, DiskCallback, DiskFile } from "../disk/disk.ts";
import type { Segment } from "./segment.ts";

export interface WriteBehindOptions {
  readonly directory: string;
  /** Maximum bytes per write. */
  readonly writeBytesMax: number;
  /** If fewer bytes than this are waiting, the write is delayed, so that small appends share it. */
  readonly writeBytesMin: number;
  /**
   * How long a small write is delayed. With Infinity, the write waits for more bytes or a sync,
   * without a timer.
   */
  readonly writeDelayMs: number;
  /**
   * Once this many written bytes are unsynced, a sync starts in the background. This shortens the
   * wait of a checkpoint.
   */
  readonly syncBytes: number;
  /** Time to wait before a full disk is tried again. */
  readonly fullRetryMs: number;
}

/** Counts the bytes that all logs of a node still have to write. */
export class WriteLoad {
  /** Bytes that were added but haven't reached their file. */
  unwrittenBytes = 0;
  /** Number of logs that wait for space on a full disk. */
  fullCount = 0;
  /** Number of rewritten segments whose files aren't written yet. */
  rewriteCount = 0;
}

/** A frame to write at the end of its segment. Without bytes, it only creates the file. */
export interface PendingWrite {
  readonly segment: Segment;
  readonly buffers: readonly Buffer[];
  readonly bytes: number;
  /** Called when the frame has reached the file. */
  readonly written: () => void;
}

export interface WriteBehindParts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly options: WriteBehindOptions;
  readonly load: WriteLoad;
  /**
   * Opens or creates the file of the segment that the next write goes to. By then, the previous
   * segment is completely written, so its index file can be saved. Called again if a full disk
   * interrupts it.
   */
  readonly openFile: (segment: Segment) => Promise<void>;
  readonly onFailed: (error: Error) => void;
}

/** Bytes to write again at their original position. */
interface Rewrite {
  readonly segment: Segment;
  readonly position: number;
  readonly buffers: readonly Buffer[];
  readonly done: DiskCallback;
}

interface Waiter {
  /**
   * The wait ends when `#writtenCount` reaches this value. For a caller of `sync`, those writes
   * must also have been synced.
   */
  readonly count: number;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

export class WriteBehind {
  readonly #parts: WriteBehindParts;
  #queue: PendingWrite[] = [];
  #unwrittenBytes = 0;
  /** Number of writes that have reached their files. */
  #writtenCount = 0;
  /** Segments with written bytes that are not synced. */
  readonly #unsynced = new Set<Segment>();
  #unsyncedBytes = 0;
  /** True if a file was created since the last sync of the directory. */
  #isDirectoryNew = false;
  #syncWaiters: Waiter[] = [];
  #writeWaiters: Waiter[] = [];
  #rewrites: Rewrite[] = [];
  #isWriting = false;
  #isFull = false;
  #hasFailed = false;
  #isClosed = false;
  #delay: Timer | undefined;
  #isDue = false;

  constructor(parts: WriteBehindParts) {
    this.#parts = parts;
  }

  /** True if everything that was added is durable, and nothing is under way. */
  get isAtRest(): boolean {
    const isWritten = this.#queue.length === 0 && this.#unsynced.size === 0;
    const isIdle = !this.#isWriting && this.#rewrites.length === 0;
    return isWritten && isIdle && this.#syncWaiters.length === 0;
  }

  /** True while something is being written or synced. */
  get isBusy(): boolean {
    return this.#isWriting || this.#rewrites.length > 0;
  }

  /** True while the disk is full. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** True after a fatal error. Nothing is written any more. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  get #addedCount(): number {
    return this.#writtenCount + this.#queue.length;
  }

  add(write: PendingWrite): void {
    this.#queue.push(write);
    this.#addUnwritten(write.bytes);
    this.#pump();
  }

  #addUnwritten(bytes: number): void {
    this.#unwrittenBytes += bytes;
    this.#parts.load.unwrittenBytes += bytes;
  }

  #setFull(isFull: boolean): void {
    if (this.#isFull !== isFull) this.#parts.load.fullCount += isFull ? 1 : -1;
    this.#isFull = isFull;
  }

  /** Writes a part of the active segment again. It is durable after the next sync. */
  rewrite(rewrite: Rewrite): void {
    if (this.#hasFailed) {
      refuse(rewrite, "the commit log has failed");
      return;
    }
    this.#rewrites.push(rewrite);
    this.#pump();
  }

  /** Resolves when everything that was added so far is durable. */
  async sync(): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      if (this.#hasFailed) {
        reject(new Error("the commit log has failed"));
        return;
      }
      this.#syncWaiters.push({ count: this.#addedCount, resolve, reject });
      this.#pump();
    });
  }

  /**
   * Resolves when everything that was added so far is written, though perhaps not durable.
   *
   * @returns False if there was nothing to write.
   */
  async flush(): Promise<boolean> {
    if (this.#queue.length === 0) return false;
    if (this.#hasFailed) throw new Error("the commit log has failed");
    await new Promise<void>((resolve, reject) => {
      this.#writeWaiters.push({ count: this.#addedCount, resolve, reject });
      this.#pump();
    });
    return true;
  }

  /** Stops the retries on a full disk. The caller must not add anything afterwards. */
  close(): void {
    this.#isClosed = true;
    this.#delay?.cancel();
    this.#setFull(false);
    this.#addUnwritten(-this.#unwrittenBytes);
  }

  /** Ends writing after a fatal error. Passes the error to the node and to everyone who waits. */
  fail(error: Error): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#reject(error);
    for (const rewrite of this.#rewrites.splice(0)) refuse(rewrite, "the commit log has failed");
    this.#parts.onFailed(error);
  }

  /** Tells everyone who waits that a write has failed. */
  #reject(error: Error): void {
    for (const { reject } of [...this.#syncWaiters, ...this.#writeWaiters]) reject(error);
    this.#syncWaiters = [];
    this.#writeWaiters = [];
  }

  /** Starts the next write or sync, if none is running. */
  #pump(): void {
    if (this.#isWriting || this.#hasFailed) return;
    const rewrite = this.#rewrites.shift();
    if (rewrite !== undefined) {
      this.#writeAgain(rewrite);
      return;
    }
    // Start a requested sync as soon as the writes that it waits for are done, even if more are
    // queued. Otherwise, a steady stream of appends could keep delaying the sync.
    const isAskedFor = (this.#syncWaiters[0]?.count ?? Infinity) <= this.#writtenCount;
    if (isAskedFor || this.#unsyncedBytes >= this.#parts.options.syncBytes) {
      this.#syncAll();
      return;
    }
    const first = this.#queue[0];
    if (first === undefined || this.#mayWait()) return;
    this.#isWriting = true;
    const file = first.segment.openFile;
    if (file === undefined) this.#startSegment(first.segment);
    else this.#writeGroup(first.segment, file);
  }

  /** True if a small write can wait for more appends, because nobody is waiting for a sync. */
  #mayWait(): boolean {
    const { clock, options } = this.#parts;
    const isAwaited = this.#syncWaiters.length > 0 || this.#writeWaiters.length > 0;
    const isUrgent = isAwaited || this.#isClosed || this.#isFull;
    if (isUrgent || this.#isDue || this.#unwrittenBytes >= options.writeBytesMin) return false;
    if (options.writeDelayMs === Infinity) return true;
    this.#delay ??= clock.setTimer(options.writeDelayMs, () => {
      this.#delay = undefined;
      this.#isDue = true;
      this.#pump();
    });
    return true;
  }

  #writeAgain(rewrite: Rewrite): void {
    const { segment, position, buffers, done } = rewrite;
    const file = segment.openFile;
    if (segment.isRetired || (file === undefined && segment.isSealed)) {
      refuse(rewrite, "the segment was closed");
      this.#pump();
      return;
    }
    this.#isWriting = true;
    if (file === undefined) {
      // The log has been idle, so its file must first be opened, or even created.
      this.#rewrites.unshift(rewrite);
      this.#startSegment(segment);
      return;
    }
    file.write(position, buffers, (error) => {
      this.#isWriting = false;
      this.#unsynced.add(segment);
      done(error);
      this.#pump();
    });
  }

  #writeGroup(segment: Segment, file: DiskFile): void {
    const group: PendingWrite[] = [];
    let bytes = 0;
    for (const write of this.#queue) {
      const isOver = bytes > 0 && bytes + write.bytes > this.#parts.options.writeBytesMax;
      if (write.segment !== segment || isOver) break;
      group.push(write);
      bytes += write.bytes;
    }
    this.#isDue = false;
    const buffers = group.flatMap((write) => write.buffers);
    file.write(segment.writtenBytes, gathered(buffers, bytes), (error) => {
      this.#isWriting = false;
      if (error !== undefined) {
        this.#onWriteError(error);
        return;
      }
      this.#queue = this.#queue.slice(group.length);
      if (!this.#isClosed) {
        this.#setFull(false);
        this.#addUnwritten(-bytes);
      }
      segment.noteWritten(bytes);
      this.#unsyncedBytes += bytes;
      this.#unsynced.add(segment);
      this.#writtenCount += group.length;
      for (const { written } of group) written();
      while ((this.#writeWaiters[0]?.count ?? Infinity) <= this.#writtenCount) {
        this.#writeWaiters.shift()?.resolve();
      }
      this.#pump();
    });
  }

  /**
   * Retries the write later if the disk is full. That is safe, because these bytes haven't been
   * reported as durable yet. Any other error is fatal.
   */
  #onWriteError(error: Error): void {
    if (!(error instanceof DiskError) || error.fault !== "full") {
      this.fail(error);
      return;
    }
    if (!this.#isClosed) this.#setFull(true);
    this.#isWriting = true;
    this.#reject(error);
    this.#parts.clock.setTimer(this.#parts.options.fullRetryMs, () => {
      this.#isWriting = false;
      if (!this.#isClosed) this.#pump();
    });
  }

  #startSegment(segment: Segment): void {
    if (segment.writtenBytes === 0) this.#isDirectoryNew = true;
    this.#parts.openFile(segment).then(
      () => {
        this.#isWriting = false;
        this.#pump();
      },
      (error: unknown) => {
        this.#isWriting = false;
        this.#onWriteError(error as Error);
      },
    );
  }

  #syncAll(): void {
    this.#isWriting = true;
    const isMet = (waiter: Waiter): boolean => waiter.count <= this.#writtenCount;
    const waiters = this.#syncWaiters.filter(isMet);
    this.#syncWaiters = this.#syncWaiters.filter((waiter) => !isMet(waiter));
    const segments = [...this.#unsynced];
    this.#unsynced.clear();
    this.#unsyncedBytes = 0;
    const isDirectoryNew = this.#isDirectoryNew;
    this.#isDirectoryNew = false;
    const syncs = async (): Promise<void> => {
      for (const segment of segments) {
        if (!segment.isRetired) await segment.sync();
      }
      if (isDirectoryNew) await this.#parts.disk.syncDirectory(this.#parts.options.directory);
    };
    syncs().then(
      () => {
        this.#isWriting = false;
        for (const { resolve } of waiters) resolve();
        this.#pump();
      },
      (error: unknown) => {
        for (const { reject } of waiters) reject(error as Error);
        this.fail(error as Error);
      },
    );
  }
}

function refuse({ segment, done }: Rewrite, why: string): void {
  done(new DiskError("io", "write", segment.path, new Error(why)));
}
