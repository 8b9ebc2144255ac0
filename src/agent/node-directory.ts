/**
 * A node's data directory: its lock, its identity and its checkpoints.
 *
 * Invariants: once a directory belongs to a cluster, it stays in that cluster. Only a recovery
 * (recover.ts) moves it to another one. Once a directory has a log or a checkpoint, it never loses
 * them. Only the replacement of a damaged member (replacement.ts) sets them aside.
 */
import { assert } from "../common/assert.ts";
import type { Random } from "../common/random.ts";
import type { Checkpoint, CheckpointStore } from "../storage/checkpoint/checkpoint.ts";
import { DamageError } from "../storage/damage.ts";
import { DiskError } from "../storage/disk/disk.ts";
import type { Disk, DiskLock } from "../storage/disk/disk.ts";
import { noFormation, readIdentity, restoreIdentity, writeIdentity } from "../storage/identity.ts";
import type { FormationState, Identity } from "../storage/identity.ts";
import { setAside } from "./replacement.ts";
import { StartError } from "./start-error.ts";

export interface NodeDirectoryParts {
  readonly disk: Disk;
  /** Opens the checkpoints in the directory. Called after the directory is locked. */
  readonly openCheckpoints: () => Promise<CheckpointStore>;
  readonly random: Random;
  /** True if the node founds a cluster when the directory is empty. */
  readonly isFounding: boolean;
}

export class NodeDirectory {
  readonly disk: Disk;
  readonly checkpoints: CheckpointStore;
  readonly #lock: DiskLock;
  #identity: Identity;

  /**
   * Opens and locks the directory. A new directory gets an identity.
   *
   * @throws StartError if the directory is in use or can't be written; DamageError.
   */
  static async open(parts: NodeDirectoryParts): Promise<NodeDirectory> {
    const { disk, random, isFounding } = parts;
    const lock = await disk.lock().catch(cannotUse);
    try {
      const found = await readIdentity(disk);
      const identity =
        found === undefined
          ? await newIdentity(disk, random, isFounding)
          : await setAside(disk, found);
      await restoreIdentity(disk, identity);
      const checkpoints = await parts.openCheckpoints().catch(cannotUse);
      await disk.syncDirectory("");
      return new NodeDirectory(disk, lock, identity, checkpoints);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  private constructor(
    disk: Disk,
    lock: DiskLock,
    identity: Identity,
    checkpoints: CheckpointStore,
  ) {
    this.disk = disk;
    this.checkpoints = {
      load: async () => this.#loadCheckpoint(checkpoints),
      save: async (checkpoint) => this.#saveCheckpoint(checkpoints, checkpoint),
      close: async () => checkpoints.close(),
    };
    this.#lock = lock;
    this.#identity = identity;
  }

  get identity(): Identity {
    return this.#identity;
  }

  /** Binds the directory to a cluster permanently. */
  async bindTo(clusterId: string): Promise<void> {
    await this.#change({ clusterId, hasLeft: false });
  }

  /**
   * Notes that the node is leaving the cluster voluntarily, so that it joins again if it comes
   * back. In contrast, a node that was removed by others must stop. Called with true before the
   * node asks to leave, and with false if the node stays after all.
   */
  async noteLeft(hasLeft: boolean): Promise<void> {
    if (hasLeft !== this.#identity.hasLeft) await this.#change({ hasLeft });
  }

  /** Notes that this node creates the cluster with this id when the directory is next opened. */
  async found(clusterId: string): Promise<void> {
    assert(this.#identity.clusterId === null, "only a node without a cluster founds one");
    await this.#change({ clusterId, isFounding: true });
  }

  /** Saves what a node must remember if it crashes while a cluster is being formed. */
  async keepFormation(formation: FormationState): Promise<void> {
    await this.#change({ formation });
  }

  /**
   * Saves the addresses of the other members. If the log is damaged one day, the node looks for the
   * members at these addresses.
   */
  async keepMembers(members: readonly string[]): Promise<void> {
    if (this.#identity.members?.join() !== members.join()) await this.#change({ members });
  }

  /**
   * Notes that the Raft log exists. On a founder, also notes that the first entries are written.
   */
  async noteLog(): Promise<void> {
    const { hasLog, isFounding } = this.#identity;
    if (!hasLog || isFounding) await this.#change({ hasLog: true, isFounding: false });
  }

  async #loadCheckpoint(checkpoints: CheckpointStore): Promise<Checkpoint | undefined> {
    const checkpoint = await checkpoints.load();
    if (checkpoint === undefined && this.#identity.hasCheckpoint) {
      throw new DamageError("checkpoint", 0, "the checkpoint is missing");
    }
    // If a recovery was interrupted after it saved the checkpoint, the identity still names the
    // former cluster. The checkpoint is right.
    const former = checkpoint?.formerClusterId;
    const isFormer = former !== undefined && former === (this.#identity.clusterId ?? former);
    if (checkpoint !== undefined && isFormer) {
      // Clear `hasLeft`. Otherwise, a node that had left the former cluster would keep asking to
      // join it again.
      const { clusterId } = checkpoint;
      await this.#change({ clusterId, hasCheckpoint: true, hasLeft: false });
    }
    return checkpoint;
  }

  /**
   * Saves a checkpoint. The first time, it also notes in the identity that a checkpoint exists.
   * Only then may the Raft log delete entries.
   */
  async #saveCheckpoint(checkpoints: CheckpointStore, checkpoint: Checkpoint): Promise<void> {
    await checkpoints.save(checkpoint);
    if (!this.#identity.hasCheckpoint) await this.#change({ hasCheckpoint: true });
  }

  async #change(change: Partial<Identity>): Promise<void> {
    const changing = this.#changing.then(async () => {
      const identity = { ...this.#identity, ...change };
      await writeIdentity(this.disk, identity);
      this.#identity = identity;
    });
    this.#changing = changing.catch(() => undefined);
    await changing;
  }

  /** The last change of the identity file. Changes run one at a time. */
  #changing: Promise<void> = Promise.resolve();

  /**
   * Closes the checkpoints and releases the lock. The replica normally closes the checkpoints, but
   * not if the start failed.
   */
  async close(): Promise<void> {
    await this.checkpoints.close();
    // Nothing may be written once another process can have the lock.
    await this.#changing;
    await this.#lock.release();
  }
}

async function newIdentity(disk: Disk, random: Random, isFounding: boolean): Promise<Identity> {
  const clusterId = isFounding ? random.uuid() : null;
  const identity: Identity = {
    nodeId: random.uuid(),
    clusterId,
    isFounding,
    hasLog: false,
    hasCheckpoint: false,
    hasLeft: false,
    formation: noFormation,
  };
  await writeIdentity(disk, identity);
  return identity;
}

/**
 * Turns a disk error into advice. Used for the first accesses, which show whether the directory can
 * be used at all.
 */
function cannotUse(error: unknown): never {
  if (!(error instanceof DiskError)) throw error;
  throw new StartError(directoryFaults[error.fault], { cause: error });
}

const directoryFaults = {
  locked: "The data directory is in use by another process; stop it or choose another --data-dir.",
  denied:
    "The data directory isn't writable; check its owner and mode, or choose another --data-dir.",
  full: "The data directory's disk is full; free some space and start the node again.",
  "not-found": "The data directory can't be created; check --data-dir.",
  exists: "The data directory can't be created because a file has its name; check --data-dir.",
  io: "The data directory can't be read or written; check the disk.",
} as const;
