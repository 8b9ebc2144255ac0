/**
 * A replica's disk, as services see it: how much room it has, and the ways to free more.
 *
 * Nothing here removes a record from a log. It only deletes files that the state no longer needs.
 */
import type { WipeState } from "../common/api/removal.js";
import type { ReplicaLoop, ReplicaParts } from "./loop.js";
import type { DiskWiper } from "./retention/disk-wiper.js";

/** Beside a new segment, its index and the checkpoint need room. */
const rewriteMargin = 1.25;

export class ReplicaDisk {
  readonly #parts: ReplicaParts;
  readonly #loop: ReplicaLoop;
  readonly #wiper: DiskWiper;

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
   * @returns False if the disk has no room for it. @throws DiskError
   */
  async makeRoomFor(bytes: number): Promise<boolean> {
    const { disk, logs } = this.#parts;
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
