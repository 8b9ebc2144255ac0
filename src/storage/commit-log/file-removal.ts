/**
 * Owns the files that wait for deletion: those of trimmed and rewritten segments, those of deleted
 * logs, and what a crash or a snapshot has left behind.
 *
 * A file is deleted once the durable checkpoint no longer references it. A snapshot or a backup
 * that is being sent puts a hold on the checkpoint that it started from. Files are then deleted
 * only as far as the oldest held checkpoint allows, so holds that overlap delay a deletion, but
 * never prevent it.
 *
 * Invariants: no file is deleted that the durable checkpoint or any later one names. So a removal
 * may run while the next checkpoint is being saved, but not while a snapshot is being installed. A
 * removal needs no free disk space.
 */
import type { Clock } from "../../common/clock.ts";
import type { Checkpoint } from "../checkpoint/checkpoint.ts";
import { DiskError } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import type { CommitLog } from "./commit-log.ts";
import { removeObsolete } from "./obsolete-files.ts";
import { logDirectory, namedDirectory } from "./segment.ts";

export interface FileRemovalParts {
  readonly disk: Disk;
  readonly clock: Pick<Clock, "now">;
  readonly defaultLog: CommitLog;
  readonly has: (log: number) => boolean;
  /** Returns a named log, unless it's resting. A log with files to delete never rests. */
  readonly awake: (log: number) => CommitLog | undefined;
  readonly onFailed: (error: Error) => void;
}

/**
 * Who holds a checkpoint. A snapshot transfer can resume from a newer checkpoint, so its hold
 * expires, and doesn't protect the default log's trimmed files. A backup's hold has neither limit,
 * because the backup would have to start over.
 */
export type Holder = "snapshot" | "backup";

const snapshotHoldMsMax = 10 * 60_000;

export class FileRemoval {
  /** The index of the last checkpoint whose obsolete files are durably deleted (`sweepSoon`). */
  sweptIndex = 0;
  /** The index of the last checkpoint whose obsolete files are deleted, except for held ones. */
  followedIndex = 0;
  /** Incremented when holds are cancelled to free disk space. */
  brokenCount = 0;
  readonly #parts: FileRemovalParts;
  /** Named logs with files of trimmed or rewritten segments. */
  readonly #trimmed = new Set<number>();
  /** Deleted logs whose directories still exist. */
  readonly #deleted = new Map<number, CommitLog>();
  /** The active holds, oldest first. */
  readonly #holds = new Set<{ readonly holder: Holder; readonly checkpoint: Checkpoint }>();
  /** The start of the current period in which at least one snapshot transfer has been running. */
  #snapshotsSinceMs = 0;
  #durable: Checkpoint;
  /** True if files that `#durable` no longer references may still need deleting. */
  #isOwed: boolean;
  /** True if there may be files that no log knows of. */
  #hasLeftovers: boolean;
  #wantedSweepIndex = 0;
  /** Removals run one at a time. This never rejects. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(parts: FileRemovalParts, durable: Checkpoint) {
    this.#parts = parts;
    this.#durable = durable;
    // A crash may have prevented a removal. The default log tidies up when it opens.
    this.#hasLeftovers = (durable.named?.logs.length ?? 0) > 0;
    this.#isOwed = this.#hasLeftovers;
  }

  /** True if files exist that no log needs any more. */
  get hasFiles(): boolean {
    const ofNamed = this.#trimmed.size + this.#deleted.size > 0 || this.#hasLeftovers;
    return ofNamed || this.#parts.defaultLog.hasTrimmed;
  }

  /** Segments have left a log. */
  noteTrimmed(log: number): void {
    if (log !== 0) this.#trimmed.add(log);
  }

  noteDeleted(log: number, commitLog: CommitLog): void {
    this.#deleted.set(log, commitLog);
  }

  /** A snapshot has replaced the logs. */
  noteLeftovers(): void {
    this.#hasLeftovers = true;
  }

  /** The deleted logs that still have their files. */
  get deleted(): ReadonlyMap<number, CommitLog> {
    return this.#deleted;
  }

  /**
   * Keeps the files of the durable checkpoint and of all later ones.
   *
   * @returns A function that releases the hold.
   */
  hold(holder: Holder): () => void {
    if (holder === "snapshot" && !this.#isHeldBy(holder))
      this.#snapshotsSinceMs = this.#parts.clock.now();
    const hold = { holder, checkpoint: this.#durable };
    this.#holds.add(hold);
    return () => void this.#holds.delete(hold);
  }

  /** Who has the oldest hold, if anybody has one. */
  get holder(): Holder | undefined {
    return this.#oldestHold()?.holder;
  }

  #oldestHold() {
    const isExpired = this.#parts.clock.now() - this.#snapshotsSinceMs >= snapshotHoldMsMax;
    return [...this.#holds].find(({ holder }) => holder === "backup" || !isExpired);
  }

  #isHeldBy(holder: Holder): boolean {
    return [...this.#holds].some((hold) => hold.holder === holder);
  }

  /** Requests a sweep: once a checkpoint covers `index`, every directory is scanned and synced. */
  sweepSoon(index: number): void {
    this.#wantedSweepIndex = index;
  }

  /**
   * Deletes the files that a checkpoint no longer references.
   *
   * @param checkpoint It must be durable. After this call, no older one can be used.
   * @throws DiskError; `retry` deletes the remaining files.
   */
  async removeUnneeded(checkpoint: Checkpoint): Promise<void> {
    this.#durable = checkpoint;
    await this.#inTurn();
  }

  /**
   * Deletes the files that remain after a hold, an error or a crash. It doesn't need a new
   * checkpoint, which would take disk space.
   *
   * @param needsSpace True to end all holds. Their transfers fail when they miss a file.
   * @throws DiskError
   */
  async retry(needsSpace: boolean): Promise<void> {
    if (!this.#isOwed) return;
    if (needsSpace && this.#holds.size > 0) {
      this.#holds.clear();
      this.brokenCount += 1;
    }
    if (this.holder === undefined) await this.#inTurn();
  }

  async #inTurn(): Promise<void> {
    const removing = this.#last.then(async () => this.#remove());
    this.#last = removing.catch(() => undefined);
    await removing;
  }

  async #remove(): Promise<void> {
    const { defaultLog } = this.#parts;
    const durable = this.#durable;
    const allowed = this.#oldestHold()?.checkpoint ?? durable;
    const isHeld = allowed !== durable;
    this.#isOwed = true;
    if (isHeld && !this.#isHeldBy("backup"))
      await defaultLog.removeTrimmed(durable.startOffset, durable.segments, true);
    await defaultLog.removeTrimmed(allowed.startOffset, allowed.segments);
    await this.#removeNamed(allowed);
    const isSweepDue =
      this.sweptIndex < this.#wantedSweepIndex && this.#wantedSweepIndex <= allowed.appliedIndex;
    if (isSweepDue || (this.#hasLeftovers && !isHeld)) {
      await this.#removeLeftovers(allowed, isSweepDue);
      this.#hasLeftovers &&= isHeld;
      if (isSweepDue) this.sweptIndex = allowed.appliedIndex;
    }
    this.followedIndex = durable.appliedIndex;
    this.#isOwed = isHeld && this.hasFiles;
  }

  async #removeNamed({ named }: Checkpoint): Promise<void> {
    if (named === undefined || this.#trimmed.size + this.#deleted.size === 0) return;
    const states = new Map(named.logs.map(({ row, state }) => [row.log, state]));
    for (const log of this.#trimmed) {
      const commitLog = this.#parts.awake(log) ?? this.#deleted.get(log);
      const { startOffset = 0, segments } = states.get(log) ?? {};
      await commitLog?.removeTrimmed(startOffset, segments);
      if (commitLog?.hasTrimmed !== true) this.#trimmed.delete(log);
    }
    for (const [log, deleted] of this.#deleted) {
      // A later checkpoint may name a log that is newer than this one.
      if (states.has(log) || log >= named.nextLog) continue;
      await deleted.retire();
      await this.#parts.disk.removeTree(logDirectory(log));
      this.#deleted.delete(log);
      this.#trimmed.delete(log);
    }
  }

  /** @param isSweep True to include the default log, and to make all removals durable. */
  async #removeLeftovers(checkpoint: Checkpoint, isSweep: boolean): Promise<void> {
    await this.removeUnknown();
    const named = (checkpoint.named?.logs ?? []).map(({ row, state }) => [row.log, state] as const);
    for (const [log, state] of isSweep ? [[0, checkpoint] as const, ...named] : named) {
      if (state.endOffset === 0) continue;
      await removeObsolete(this.#parts.disk, log, state);
      if (isSweep) await this.#sync(logDirectory(log));
    }
    if (isSweep) await this.#sync(namedDirectory);
  }

  /** Deletes the directories that belong to no log. */
  async removeUnknown(): Promise<void> {
    const { disk, has } = this.#parts;
    for (const name of await disk.list(namedDirectory)) {
      // Look the log up only now, because it may have been created since this call started.
      const log = Number(name);
      if (!has(log) && !this.#deleted.has(log)) await disk.removeTree(`${namedDirectory}/${name}`);
    }
  }

  async #sync(directory: string): Promise<void> {
    await this.#parts.disk.syncDirectory(directory).catch((error: unknown) => {
      const fault = error instanceof DiskError ? error.fault : undefined;
      if (fault === "not-found") return;
      // A failed sync is fatal, because it's unknown which changes were lost (ADR-0004).
      if (fault !== "full") this.#parts.onFailed(error as Error);
      throw error;
    });
  }
}
