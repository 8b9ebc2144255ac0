/**
 * Owns the files that wait for deletion: those of trimmed and rewritten segments, those of deleted
 * logs, and what a crash or a snapshot has left behind.
 *
 * A file goes once a durable checkpoint has given it up. A snapshot or a backup that is being sent
 * puts a hold on the checkpoint of its start. Files then go only as far as the oldest held
 * checkpoint allows, so holds that overlap delay a deletion, but never prevent it.
 *
 * Invariants: no file is deleted that the durable checkpoint or any later one names. So a removal
 * may run while the next checkpoint is being saved, but not while a snapshot is being installed. A
 * removal needs no room on the disk.
 */
import type { Clock } from "../../common/clock.js";
import type { Checkpoint } from "../checkpoint/checkpoint.js";
import { DiskError } from "../disk/disk.js";
import type { Disk } from "../disk/disk.js";
import type { CommitLog } from "./commit-log.js";
import { removeObsolete } from "./obsolete-files.js";
import { logDirectory, namedDirectory } from "./segment.js";

export interface FileRemovalParts {
  readonly disk: Disk;
  readonly clock: Pick<Clock, "now">;
  readonly defaultLog: CommitLog;
  readonly has: (log: number) => boolean;
  /** A named log, unless it rests. One with files that wait for deletion never does. */
  readonly awake: (log: number) => CommitLog | undefined;
  readonly onFailed: (error: Error) => void;
}

/**
 * A snapshot can go on from a newer checkpoint. So its hold has a time limit, and doesn't keep what
 * the default log has trimmed. A backup would have to start again.
 */
export type Holder = "snapshot" | "backup";

const snapshotHoldMsMax = 10 * 60_000;

export class FileRemoval {
  /** No file that the checkpoint with this index has left behind can come back (`sweepSoon`). */
  sweptIndex = 0;
  /** The last checkpoint whose files are gone, as far as no hold keeps them. */
  followedIndex = 0;
  /** Rises when holds have been ended for lack of room. */
  brokenCount = 0;
  readonly #parts: FileRemovalParts;
  /** Named logs with files of trimmed or rewritten segments. */
  readonly #trimmed = new Set<number>();
  /** Deleted logs whose directories still exist. */
  readonly #deleted = new Map<number, CommitLog>();
  /** Oldest first. */
  readonly #holds = new Set<{ readonly holder: Holder; readonly checkpoint: Checkpoint }>();
  /** Since when snapshots have been sent without a pause. */
  #snapshotsSinceMs = 0;
  #durable: Checkpoint;
  /** True if files may be left that `#durable` has given up. */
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

  /** Keeps the files of the durable checkpoint and of all later ones. @returns The release. */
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

  /** Makes the removal that covers this entry look at every directory, and sync it. */
  sweepSoon(index: number): void {
    this.#wantedSweepIndex = index;
  }

  /**
   * Deletes the files that a checkpoint has given up.
   *
   * @param checkpoint It must be durable. After this call, no older one can be used.
   * @throws DiskError; `retry` deletes the remaining files.
   */
  async follow(checkpoint: Checkpoint): Promise<void> {
    this.#durable = checkpoint;
    await this.#inTurn();
  }

  /**
   * Deletes what a hold, a fault or a crash has left, without a new checkpoint, which needs room.
   *
   * @param needsRoom True to end all holds. Their transfers fail when they miss a file.
   * @throws DiskError
   */
  async retry(needsRoom: boolean): Promise<void> {
    if (!this.#isOwed) return;
    if (needsRoom && this.#holds.size > 0) {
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
      // After a failed sync, nobody knows what isn't durable (ADR-0004).
      if (fault !== "full") this.#parts.onFailed(error as Error);
      throw error;
    });
  }
}
