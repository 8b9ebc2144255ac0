/**
 * Clears this node's disk of everything that was removed from the logs before a `wipe` entry
 * (ADR-0052). Such records can still be in the Raft log, in the files of old segments, in indexes
 * by key, and in a snapshot that was never installed.
 *
 * The state has the index of the last `wipe` entry, so a snapshot can't skip it. The file `wiped`
 * has the index of the last wipe that this node has finished.
 *
 * Invariant: that file is written only after all removals are durable. Every step can be repeated.
 */
import { unlessAborted } from "../../common/abort.ts";
import { sleep } from "../../common/clock.ts";
import type { RaftStatus } from "../../raft/index.ts";
import { eventLogsIn } from "../../state-machine/queues/events.ts";
import { DiskError, readWholeFile, replaceFile } from "../../storage/disk/disk.ts";
import { asideDirectory } from "../../storage/damage.ts";
import type { Task } from "../background.ts";
import type { KeyIndexes } from "../keys/indexes.ts";
import type { ReplicaLoop, ReplicaParts } from "../loop.ts";
import { incomingDirectory } from "../snapshot/incoming-segments.ts";

/** What keeps a node from finishing a wipe. */
export type WipeObstacle = "damaged" | "full" | "backup" | "snapshot" | "bucket" | "fault";

const fileName = "wiped";
const intervalMs = 100;
/** How often to check while a backup or a snapshot is under way, and after a fault. */
const retryMs = 1000;
/** How long a leader keeps old entries for followers that would otherwise need a snapshot. */
const graceMs = 60_000;

export class DiskWiper {
  readonly #parts: ReplicaParts;
  readonly #task: Task;
  readonly #loop: ReplicaLoop;
  readonly #keys: KeyIndexes;
  readonly #closing = new AbortController();
  /** The last wipe that is finished. It is 0 until the file has been read. */
  #index = 0;
  #obstacle: WipeObstacle | undefined;
  #running: Promise<void> | undefined;

  constructor(parts: ReplicaParts, loop: ReplicaLoop, keys: KeyIndexes) {
    this.#parts = parts;
    this.#task = loop.background.task({
      name: "wiping its disk",
      signal: this.#closing.signal,
      onFailure: ({ message }) => parts.logger.warn({ error: message }, "wipe-failed"),
    });
    this.#loop = loop;
    this.#keys = keys;
  }

  get #wantedIndex(): number {
    return this.#loop.applier.machine.cleaning.wipes.index;
  }

  /** Call this at the start, and when entries were applied. */
  wipeIfDue(): void {
    if (this.#wantedIndex <= this.#index || this.#closing.signal.aborted) return;
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined;
      this.wipeIfDue();
    });
  }

  /** Returns the last finished wipe. It's incomplete while damaged data is set aside on disk. */
  async state(): Promise<{ readonly index: number; readonly obstacle: WipeObstacle | undefined }> {
    const isAside = (await this.#parts.disk.list(asideDirectory)).length > 0;
    const { raftLog, logs } = this.#parts;
    const obstacle = raftLog.isFull || logs.isFull ? "full" : this.#obstacle;
    return { index: this.#index, obstacle: isAside ? "damaged" : obstacle };
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    const { disk, clock, logger } = this.#parts;
    const { signal } = this.#closing;
    const index = this.#wantedIndex;
    try {
      if (this.#index === 0) this.#index = await this.#readIndex();
      if (this.#index >= index) {
        this.#task.succeeded();
        return;
      }
      await this.#clearRaftLog(index);
      await this.#clearSegments(index);
      const { machine } = this.#loop.applier;
      const erased = machine.cleaning
        .erasedLogs()
        .flatMap((log) => [log, ...eventLogsIn(machine, log)]);
      await this.#keys.wipe([...new Set(erased)]);
      await this.#clearIncoming();
      await replaceFile(disk, fileName, Buffer.from(`${index}\n`));
      this.#index = index;
      this.#obstacle = undefined;
      this.#task.succeeded();
      logger.info({ index }, "disk-wiped");
      // This node wasn't a member while it was being replaced, so erasures didn't wait for it.
      if ((await this.state()).obstacle === "damaged") logger.warn({ index }, "damaged-not-wiped");
    } catch (error) {
      if (signal.aborted) return;
      this.#task.failed(error);
      this.#obstacle = "fault";
      await sleep(clock, retryMs, signal).catch(() => undefined);
    }
  }

  /** Reads the file `wiped`. If it's missing or damaged, the wipe is simply repeated. */
  async #readIndex(): Promise<number> {
    try {
      const text = (await readWholeFile(this.#parts.disk, fileName)).toString();
      const index = /^\d+\n$/.test(text) ? Number(text) : 0;
      return index === this.#wantedIndex ? index : 0;
    } catch (error) {
      if (error instanceof DiskError) return 0;
      throw error;
    }
  }

  async #clearRaftLog(index: number): Promise<void> {
    const { raftLog, clock } = this.#parts;
    const { signal } = this.#closing;
    // After this checkpoint, no writes are pending for entries from before the wipe.
    await this.#checkpoint(index);
    await unlessAborted(raftLog.startAfresh(), signal);
    await this.#until(() => this.#loop.applier.machine.appliedIndex >= raftLog.staleIndex);
    const { staleIndex } = raftLog;
    const coveredIndex = await this.#checkpoint(staleIndex);
    const untilMs = clock.now() + graceMs;
    await this.#until(() => {
      const isAllowed = this.#loop.journal.allowsWipe(index, staleIndex);
      this.#obstacle = isAllowed ? undefined : "bucket";
      return isAllowed;
    });
    await this.#until(() => clock.now() >= untilMs || !this.#isAnybodyBelow(staleIndex));
    this.#loop.dispatch({ type: "compact", index: staleIndex });
    await unlessAborted(raftLog.dropStale(coveredIndex), signal);
  }

  #isAnybodyBelow(index: number): boolean {
    return this.#expectedFollowers().some(
      ({ matchIndex, state }) => matchIndex < index && state !== "snapshot",
    );
  }

  /** True if this node leads, and a member has been silent for no longer than a restart takes. */
  get isAnybodyRestarting(): boolean {
    return this.#expectedFollowers().some(({ id }) => !this.#loop.isHeard(id));
  }

  #expectedFollowers(): RaftStatus["followers"] {
    const { tickMs } = this.#parts.options;
    return this.#loop.raft
      .status()
      .followers.filter(({ silentTicks }) => silentTicks * tickMs < graceMs);
  }

  /** @returns The index of a durable checkpoint that covers an entry, which must be applied. */
  async #checkpoint(index: number): Promise<number> {
    const { signal } = this.#closing;
    signal.throwIfAborted();
    const saved = await unlessAborted(this.#loop.checkpointer.atLeast(index), signal);
    if (saved !== undefined && saved.appliedIndex >= index) return saved.appliedIndex;
    throw new Error("no checkpoint can be saved now");
  }

  async #clearSegments(index: number): Promise<void> {
    const { removal } = this.#parts.logs;
    removal.sweepSoon(index);
    for (;;) {
      await unlessAborted(this.#loop.checkpointer.tidy(), this.#closing.signal);
      if (removal.sweptIndex >= index) break;
      this.#obstacle = removal.holder;
      await this.#pause(retryMs);
    }
    this.#obstacle = undefined;
  }

  async #clearIncoming(): Promise<void> {
    const { disk } = this.#parts;
    while ((await disk.list(incomingDirectory)).length > 0) {
      this.#obstacle = "snapshot";
      this.#loop.installing.tidy(true);
      await this.#pause(retryMs);
    }
  }

  async #until(holds: () => boolean): Promise<void> {
    while (!holds()) await this.#pause(intervalMs);
    this.#closing.signal.throwIfAborted();
  }

  async #pause(ms: number): Promise<void> {
    await sleep(this.#parts.clock, ms, this.#closing.signal);
  }

  async close(): Promise<void> {
    this.#closing.abort(new Error("the node is stopping"));
    await this.#running;
  }
}
