/**
 * Checkpoints: when to take one, and in which order its parts become durable (rule R-S3).
 *
 * The order is: the commit log's bytes, then the checkpoint that names them. Only then does the
 * Raft log drop the entries that the checkpoint covers, and only then does the commit log delete
 * the segments that the checkpoint no longer names. A crash between any two steps leaves either the
 * older or the new checkpoint in force, with everything that is needed to continue from it.
 *
 * A checkpoint never covers an entry that this node's own Raft log hasn't made durable. Taking one
 * doesn't block appends or applying.
 */
import type { Clock } from "../common/clock.ts";
import type { Logger } from "../observability/logger.ts";
import type { Checkpoint, CheckpointStore } from "../storage/checkpoint/checkpoint.ts";
import type { CommitLogs } from "../storage/commit-log/commit-logs.ts";
import type { RaftLogStore } from "../storage/raft-log/raft-log.ts";
import type { Task } from "./background.ts";
import type { ReplicaObserver } from "./watch/observer.ts";

interface CheckpointerParts {
  readonly logs: Pick<
    CommitLogs,
    "sync" | "removeTrimmed" | "hasTrimmed" | "default" | "unsyncedCount" | "isHurried"
  >;
  readonly raftLog: RaftLogStore;
  readonly checkpoints: CheckpointStore;
  readonly options: { readonly checkpointBytes: number; readonly keepBytes: number };
  readonly clock: Pick<Clock, "now">;
  readonly logger: Pick<Logger, "debug" | "error">;
  readonly observer?: Pick<ReplicaObserver, "checkpointEnded">;
  readonly task?: Pick<Task, "succeeded" | "failed">;
  capture(): Checkpoint;
  whenDurable(index: number): Promise<void>;
  compact(index: number): void;
  /** Returns the last index that the Raft log may drop, even if the checkpoint covers more. */
  readonly droppableIndex?: () => number;
}

/**
 * If a checkpoint that would free disk space fails, it is retried after this fraction of
 * `checkpointBytes` has been applied. Other failed checkpoints aren't retried early.
 */
const retryShare = 1 / 16;
/**
 * A checkpoint syncs the files of each named log with unsynced records. That takes a long time if
 * there are many such logs. So for each of them, the node applies this many more bytes before it
 * takes the next checkpoint.
 */
const bytesPerLog = 64 * 1024;

export class Checkpointer {
  readonly #parts: CheckpointerParts;
  #bytes = 0;
  #running: Promise<void> | undefined;
  #freeing: Promise<void> | undefined;
  #isPaused = false;
  /** True if a checkpoint is wanted because it frees disk space. */
  #isDue = false;
  /**
   * After a failure, the next attempt waits until `#bytes` reaches this value, so that a full disk
   * doesn't cause an attempt at every entry.
   */
  #retryAtBytes = 0;
  #saved: Checkpoint | undefined;
  /** The index up to which the Raft log was last compacted. */
  #droppedIndex = 0;
  #isHeld = false;

  constructor(parts: CheckpointerParts) {
    this.#parts = parts;
  }

  /** Counts applied bytes, and takes a checkpoint when there are enough. */
  applied(bytes: number): void {
    this.#bytes += bytes;
    if (this.#isDue && this.#bytes >= this.#retryAtBytes) this.trimmed();
    const { logs, options } = this.#parts;
    if (this.#bytes < options.checkpointBytes + bytesPerLog * logs.unsyncedCount) return;
    if (this.#running !== undefined || this.#isPaused) return;
    this.#bytes = 0;
    this.#start();
  }

  /**
   * Takes a checkpoint soon, because trimmed records are only deleted once a checkpoint is durable.
   * If the checkpoint fails, the next attempt follows when this method is called again or enough
   * bytes have been applied.
   */
  trimmed(): void {
    this.#isDue = true;
    if (this.#running === undefined && !this.#isPaused) this.#start();
  }

  /**
   * Runs `remove`, which deletes files, without waiting for a running checkpoint. That checkpoint
   * may itself be waiting for the disk space. Does nothing while checkpoints are paused, so that no
   * files are deleted while a snapshot is being installed.
   */
  free(remove: () => Promise<void>): void {
    if (this.#isPaused) return;
    this.#freeing ??= remove()
      // The next checkpoint retries the deletion, and reports the error.
      .catch(() => undefined)
      .finally(() => (this.#freeing = undefined));
  }

  #start(): void {
    if (this.#running !== undefined) return;
    this.#isDue = false;
    const running = this.#take();
    this.#running = running;
    running.then(
      () => {
        this.#running = undefined;
        this.#retryAtBytes = 0;
        this.#parts.task?.succeeded();
        if (this.#isDue && !this.#isPaused) this.#start();
      },
      (error: unknown) => {
        // If one of the logs has failed, that has already stopped the node. If only the checkpoint
        // couldn't be saved, the old one stays in force.
        this.#running = undefined;
        this.#isDue ||= this.#parts.logs.hasTrimmed;
        this.#retryAtBytes = this.#bytes + this.#parts.options.checkpointBytes * retryShare;
        this.#parts.task?.failed(error);
        this.#report(error);
      },
    );
  }

  async #take(): Promise<void> {
    const { logs, logger } = this.#parts;
    const checkpoint = this.#parts.capture();
    if (checkpoint.appliedIndex === this.#saved?.appliedIndex) {
      await logs.removeTrimmed(checkpoint);
      return;
    }
    const startMs = this.#parts.clock.now();
    let isSaved = false;
    try {
      await this.#save(checkpoint);
      isSaved = true;
    } finally {
      this.#parts.observer?.checkpointEnded(this.#parts.clock.now() - startMs, isSaved);
    }
    const index = this.#shorten(0);
    const { appliedIndex, startOffset, endOffset } = checkpoint;
    await logs.removeTrimmed(checkpoint);
    logger.debug({ appliedIndex, startOffset, endOffset, compactedTo: index }, "checkpoint");
  }

  /**
   * Continues a compaction of the Raft log that stopped early, because a follower or the journal
   * (the Raft log's copy in the bucket) still needed the entries.
   */
  shortenLog(): void {
    if (this.#isHeld && !this.#isPaused) this.#shorten(this.#droppedIndex);
  }

  /**
   * Compacts the Raft log as far as the saved checkpoint allows, if that is further than `beyond`.
   *
   * @returns The last index that may be dropped.
   */
  #shorten(beyond: number): number {
    const { raftLog, options, droppableIndex } = this.#parts;
    const { appliedIndex = 0 } = this.#saved ?? {};
    const unkept = raftLog.indexBehind(options.keepBytes);
    const index = Math.min(appliedIndex, unkept, droppableIndex?.() ?? Infinity);
    this.#isHeld = index < Math.min(appliedIndex, unkept);
    if (index <= beyond) return index;
    this.#droppedIndex = index;
    this.#parts.compact(index);
    raftLog.truncatePrefix(index);
    return index;
  }

  async #save(checkpoint: Checkpoint): Promise<void> {
    const { logs, raftLog, checkpoints } = this.#parts;
    await logs.sync();
    await this.#parts.whenDurable(checkpoint.appliedIndex);
    const raftFile = raftLog.locations.at(checkpoint.appliedIndex)?.sequence;
    await checkpoints.save({ ...checkpoint, raftFile });
    this.#saved = checkpoint;
  }

  /**
   * The newest checkpoint, to send to a peer. It covers the index, unless this node hasn't applied
   * that entry or can't save a checkpoint now.
   */
  async atLeast(index: number): Promise<Checkpoint | undefined> {
    await this.#ended();
    // Take a new checkpoint if the default log was trimmed after the saved one, because the trimmed
    // segments can't be sent. Named logs need no such check: their trimmed segments can still be
    // sent (`FileRemoval.hold`).
    const { startOffset } = this.#parts.logs.default;
    const saved = this.#saved;
    if (saved === undefined || saved.appliedIndex < index || saved.startOffset < startOffset) {
      if (this.#isPaused) return undefined;
      // `#start` does nothing if another checkpoint is running by now. That checkpoint started
      // during the wait above, so it is recent enough.
      this.#start();
      await this.#ended();
    }
    return this.#saved;
  }

  /** Like `trimmed`, but waits for the end of a checkpoint attempt that started after this call. */
  async tidy(): Promise<void> {
    await this.#ended();
    if (this.#running === undefined) this.trimmed();
    await this.#ended();
  }

  /** The newest checkpoint that this process has saved. */
  get saved(): Checkpoint | undefined {
    return this.#saved;
  }

  /** Waits only for the current checkpoint, because new ones may follow each other indefinitely. */
  async #ended(): Promise<void> {
    await this.#running?.catch(() => undefined);
  }

  /** Waits for the checkpoint in progress, and takes no more until `resume`. */
  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#freeing;
    await this.#ended();
  }

  resume(): void {
    this.#isPaused = false;
  }

  /** Takes a last checkpoint at a clean stop, so that the next start has nothing to replay. */
  async finish(): Promise<void> {
    // If checkpoints are already paused, a snapshot was being installed, and the snapshot's own
    // checkpoint is the newest.
    if (this.#isPaused) return;
    await this.pause();
    try {
      await this.#take();
    } catch (error) {
      this.#report(error);
    }
  }

  #report(error: unknown): void {
    // A shutdown that has run out of time skips the checkpoint on purpose.
    if (this.#parts.logs.isHurried) return;
    this.#parts.logger.error({ error: (error as Error).message }, "checkpoint-failed");
  }
}
