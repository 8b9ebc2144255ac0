/**
 * A replica's disk, as services see it: how much free space it has, and the ways to free more.
 *
 * Nothing here removes a record from a log. It only deletes files that the state no longer needs.
 */
import type { WipeState } from "../common/api/cleaning/removal.ts";
import { ProglogError } from "../common/errors.ts";
import type { ReplicaLoop, ReplicaParts } from "./loop.ts";
import type { DiskWiper } from "./cleaning/disk-wiper.ts";
import { copies } from "./watch/disk-watch.ts";

/**
 * A rewrite needs this multiple of the new segment's size, to fit its index and a checkpoint too.
 */
const rewriteMargin = 1.25;
/** The fraction of the disk's reserve that one leader may use for queue events (`borrow`). */
const borrowedShare = 1 / 8;

export class ReplicaDisk {
  readonly #parts: ReplicaParts;
  readonly #loop: ReplicaLoop;
  readonly #wiper: DiskWiper;
  /** Bytes taken from the reserve since this leader started to refuse appends. */
  #borrowedBytes = 0;

  constructor(parts: ReplicaParts, loop: ReplicaLoop, wiper: DiskWiper) {
    this.#parts = parts;
    this.#loop = loop;
    this.#wiper = wiper;
  }

  /** Free bytes of the disk at the last check; undefined before the first one. */
  get freeBytes(): number | undefined {
    return this.#loop.diskWatch.freeBytes;
  }

  get isLow(): boolean {
    const { logs, raftLog } = this.#parts;
    return this.#loop.diskWatch.isLow || logs.isFull || raftLog.isFull;
  }

  /**
   * The names of the voters with full disks, if appends can't commit without using their reserve.
   */
  get fullVoters(): string[] {
    const { raft, proposals } = this.#loop;
    const ids = raft.blockingVoters(
      (index) => copies * Math.max(proposals.pendingBytes, this.#parts.raftLog.bytesAfter(index)),
    );
    if (ids.length === 0) return ids;
    const { voters } = raft.status().configuration;
    return voters.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
  }

  /** The `disk-full` error for new appends, or undefined if there is enough space. */
  refusal(): ProglogError | undefined {
    const remedy = "Free some space, then retry.";
    if (this.isLow) return new ProglogError("disk-full", `The leader's disk is full. ${remedy}`);
    const { fullVoters } = this;
    if (fullVoters.length === 0) return undefined;
    const fact = `Too few voters have free space. These disks are full: ${fullVoters.join(", ")}.`;
    return new ProglogError("disk-full", `${fact} ${remedy}`);
  }

  /**
   * Claims disk space for records that other entries generate, such as queue events. Those entries
   * can't be refused, so on a full disk the records may use a part of the reserve.
   *
   * @returns False if the records don't fit, and must be left out.
   */
  borrow(bytes: number): boolean {
    const total = this.refusal() === undefined ? 0 : this.#borrowedBytes + copies * bytes;
    if (total > borrowedShare * this.#parts.options.diskFreeBytesMin) return false;
    this.#borrowedBytes = total;
    this.#loop.diskWatch.take(bytes);
    return true;
  }

  get raftLogBytes(): number {
    return this.#parts.raftLog.bytes;
  }

  /** True while the disk has no space for the Raft log's next file. */
  get isRaftLogFull(): boolean {
    return this.#parts.raftLog.isFull;
  }

  /** How long ago this node's disk was last too slow; Infinity if it never was. */
  get slowAgoMs(): number {
    return this.#loop.slowDisk.slowAgoMs;
  }

  /** Deletes leftover snapshot files if this node has caught up, or needs the space to catch up. */
  tidy(): void {
    const { raft, lag } = this.#loop;
    const isLevel = raft.role === "leader" || (raft.leaderId !== null && lag.entries === 0);
    if ((isLevel || this.#parts.logs.isFull) && !this.#loop.isStopped) this.#loop.installing.tidy();
  }

  /** Tries again to delete the files of trimmed segments, if an earlier attempt failed. */
  retryRemoval(): void {
    const { logs } = this.#parts;
    if (this.#loop.isStopped || !logs.hasTrimmed) return;
    this.#loop.checkpointer.free(async () => logs.removal.retry(this.isLow));
    this.#loop.checkpointer.trimmed();
  }

  /**
   * Waits until a rewrite with a new segment of this size wouldn't hold up later entries here.
   *
   * @returns False if this disk, or those of most voters, have no space for it. @throws DiskError
   */
  async makeRoomFor(bytes: number): Promise<boolean> {
    const { disk, logs, options } = this.#parts;
    // A rewrite may use the reserve, but it must fit. A voter that is stuck in a rewrite couldn't
    // apply a later trim to free space.
    const beyondReserve = rewriteMargin * bytes - options.diskFreeBytesMin;
    if (!this.isLow && this.#loop.raft.blockingVoters(() => beyondReserve).length > 0) return false;
    const hasSpace = async (): Promise<boolean> =>
      (await disk.freeBytes()) >= rewriteMargin * bytes;
    if (this.#loop.rewriteSpace.fits(bytes) && (await hasSpace())) return true;
    if (logs.hasTrimmed && !this.#loop.isStopped) await this.#loop.checkpointer.tidy();
    return hasSpace();
  }

  /** This node's progress in wiping removed records from its disk. @throws DiskError */
  async wipeState(): Promise<WipeState> {
    return { id: this.#loop.raft.status().id, ...(await this.#wiper.state()) };
  }

  /** True if this node leads, and a member has been silent for no longer than a restart takes. */
  get isAnybodyRestarting(): boolean {
    return this.#wiper.isAnybodyRestarting;
  }
}
