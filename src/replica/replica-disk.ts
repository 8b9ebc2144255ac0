/**
 * A replica's disk, as services see it: how much room it has, and the ways to free more.
 *
 * Nothing here removes a record from a log. It only deletes files that the state no longer needs.
 */
import type { WipeState } from "../common/api/removal.js";
import { ProglogError } from "../common/errors.js";
import type { ReplicaLoop, ReplicaParts } from "./loop.js";
import type { DiskWiper } from "./retention/disk-wiper.js";
import { copies } from "./watch/disk-watch.js";

/** Beside a new segment, its index and the checkpoint need room. */
const rewriteMargin = 1.25;
/** The share of the reserve that one leader may use for records that can't be refused. */
const borrowedShare = 1 / 8;

export class ReplicaDisk {
  readonly #parts: ReplicaParts;
  readonly #loop: ReplicaLoop;
  readonly #wiper: DiskWiper;
  /** Since appends have been refused. */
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

  /** The names of the voters without room, if appends could only commit by using their reserve. */
  get fullVoters(): string[] {
    const { raft, proposals } = this.#loop;
    const ids = raft.blockingVoters(
      (index) => copies * Math.max(proposals.pendingBytes, this.#parts.raftLog.bytesAfter(index)),
    );
    if (ids.length === 0) return ids;
    const { voters } = raft.status().configuration;
    return voters.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
  }

  /** Why this leader takes no appends now; undefined if there is room for them. */
  refusal(): ProglogError | undefined {
    const remedy = "Free some space, then retry.";
    if (this.isLow) return new ProglogError("disk-full", `The leader's disk is full. ${remedy}`);
    const { fullVoters } = this;
    if (fullVoters.length === 0) return undefined;
    const fact = `Too few voters have room. These disks are full: ${fullVoters.join(", ")}.`;
    return new ProglogError("disk-full", `${fact} ${remedy}`);
  }

  /** Counts records that follow from other entries. @returns False if they must be left out. */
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

  /** True while the disk has no room for the Raft log's next file. */
  get isRaftLogFull(): boolean {
    return this.#parts.raftLog.isFull;
  }

  /** How long ago this node's disk was last too slow; Infinity if it never was. */
  get slowAgoMs(): number {
    return this.#loop.diskPace.slowAgoMs;
  }

  /** Deletes the remains of snapshots if this node has caught up, or needs their room to do so. */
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
   * @returns False if this disk, or those of most voters, have no room for it. @throws DiskError
   */
  async makeRoomFor(bytes: number): Promise<boolean> {
    const { disk, logs, options } = this.#parts;
    // A rewrite may borrow the reserve. A voter that can't finish it couldn't apply a later trim.
    const beyondReserve = rewriteMargin * bytes - options.diskFreeBytesMin;
    if (!this.isLow && this.#loop.raft.blockingVoters(() => beyondReserve).length > 0) return false;
    const hasRoom = async (): Promise<boolean> => (await disk.freeBytes()) >= rewriteMargin * bytes;
    if (this.#loop.rewriteRoom.fits(bytes) && (await hasRoom())) return true;
    if (logs.hasTrimmed && !this.#loop.isStopped) await this.#loop.checkpointer.tidy();
    return hasRoom();
  }

  /** How far this node has cleared its disk of removed records. @throws DiskError */
  async wipeState(): Promise<WipeState> {
    return { id: this.#loop.raft.status().id, ...(await this.#wiper.state()) };
  }

  /** True if this node leads, and a member has been silent for no longer than a restart takes. */
  get isAnybodyRestarting(): boolean {
    return this.#wiper.isAnybodyRestarting;
  }
}
