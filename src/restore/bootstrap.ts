/**
 * Bootstraps a new single-node cluster in an empty data directory, for every kind of restore.
 *
 * The directory looks like that of a node that has just taken a checkpoint: an identity, a Raft log
 * with a term and no entries, the commit logs, and the checkpoint.
 *
 * Invariants:
 * - The identity is written first and the checkpoint last, once the whole backup is verified. After
 *   an interruption in between, a node refuses the directory, because the identity says that there
 *   is a checkpoint.
 * - The new cluster has its own id and never merges with the old one. It doesn't give out the old
 *   one's numbers again (advance-counters.ts).
 */
import type { Clock } from "../common/clock.ts";
import type { Random } from "../common/random.ts";
import type { Configuration } from "../raft/index.ts";
import type { SavedLog } from "../storage/backup-file.ts";
import type {
  Checkpoint,
  CheckpointStore,
  DefaultRetention,
} from "../storage/checkpoint/checkpoint.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { noFormation, writeIdentity } from "../storage/identity.ts";
import { UsageError } from "../common/usage-error.ts";
import { defaultLogName } from "../state-machine/log-table.ts";
import { withAdvancedCounters } from "./advance-counters.ts";
import { refuseExpiredLogs } from "./expired-logs.ts";
import { createRaftLog, restoredTerm } from "./offline-logs.ts";
import { RestoreSpace } from "./restore-space.ts";

/** Names that an empty directory may contain: the lock, and what a new file system starts with. */
const emptyNames: ReadonlySet<string> = new Set(["lock", "lost+found"]);
/** Every cluster starts with two entries: its members and its settings. */
const bootstrapEntryCount = 2;

export interface BootstrapParts {
  /** The data directory. */
  readonly disk: Disk;
  /** Opens the checkpoints in the directory. Called after the directory is locked. */
  readonly openCheckpoints: () => Promise<CheckpointStore>;
  /**
   * False: the restored logs keep everything, whatever their retention and compaction were.
   * Undefined: they keep their retention, but the restore is refused if that would empty a log.
   */
  readonly keepsRetention?: boolean | undefined;
  /** True if the new cluster replaces the one that was saved. By default, it's a copy. */
  readonly replacesSource?: boolean | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly nodeName: string;
  /** Where the node will be reached, if known. The node updates its addresses when it starts. */
  readonly rpcAddr?: string | undefined;
  readonly httpAddr?: string | undefined;
  readonly raftLogFileBytes: number;
}

export interface RestoredIds {
  readonly nodeId: string;
  readonly clusterId: string;
}

/**
 * Runs a restore while holding the directory's lock.
 *
 * @param log Only for a backup of one log. A named log may be added to a directory that isn't
 *   empty.
 * @throws UsageError if the directory can't be used.
 */
export async function whileLocked<Result>(
  disk: Disk,
  log: SavedLog | undefined,
  run: (isEmpty: boolean) => Promise<Result>,
): Promise<Result> {
  // Check before the lock is created, and again under the lock, when nobody else can add files.
  await checkEmpty(disk, log);
  const lock = await disk.lock();
  try {
    return await run(await checkEmpty(disk, log));
  } finally {
    await lock.release();
  }
}

/** @returns True if the directory is empty. @throws UsageError if it isn't, but must be. */
async function checkEmpty(disk: Disk, log: SavedLog | undefined): Promise<boolean> {
  const names = (await disk.list("")).filter((name) => !emptyNames.has(name));
  if (names.length === 0) return true;
  const isNamed = log !== undefined && log.name !== defaultLogName;
  if (isNamed && names.some((name) => name.startsWith("identity"))) return false;
  const order = log?.name === defaultLogName ? " Restore the default log before other logs." : "";
  const detail = "The directory to restore into is not empty; choose another --data-dir.";
  throw new UsageError(`${detail}${order}`);
}

/**
 * Fills an empty directory. If that fails, it removes what it has created.
 *
 * @param plan `bytes` is the space that the logs are already known to need.
 * @param write Writes the commit logs durably, and returns their state as `bootstrapState` makes
 *   it.
 * @throws UsageError; ProglogError `disk-full`; DiskError; what `write` throws.
 */
export async function bootstrapCluster<Written extends { readonly checkpoint: Checkpoint }>(
  parts: BootstrapParts,
  { ids, bytes }: { readonly ids: RestoredIds; readonly bytes: number },
  write: (space: RestoreSpace) => Promise<Written>,
): Promise<Written & RestoredIds> {
  const { disk } = parts;
  try {
    const space = new RestoreSpace(await disk.freeBytes(), parts.raftLogFileBytes);
    space.check(bytes);
    const flags = { isFounding: false, hasLog: true, hasCheckpoint: true, hasLeft: false };
    await writeIdentity(disk, { ...ids, ...flags, formation: noFormation });
    await createRaftLog(parts, restoredTerm);
    const written = await write(space);
    const state = written.checkpoint;
    if (parts.keepsRetention === undefined) await refuseExpiredLogs(parts, state);
    const checkpoint = parts.keepsRetention === false ? withoutRetention(state) : state;
    const checkpoints = await parts.openCheckpoints();
    try {
      // Make the name of the checkpoints' directory durable before the checkpoint itself.
      await disk.syncDirectory("");
      await checkpoints.save(checkpoint);
    } finally {
      await checkpoints.close();
    }
    return { ...written, ...ids, checkpoint };
  } catch (error) {
    await removeAll(disk);
    throw error;
  }
}

/** Converts a saved state into that of a new cluster, in which this node is the only member. */
export function bootstrapState(
  parts: BootstrapParts,
  ids: RestoredIds,
  saved: Checkpoint,
): Checkpoint {
  // Don't guess a missing address. The guess may be the address of a node of the old cluster, and
  // clients that ask for the leader would write there.
  const { nodeName: name, rpcAddr = "", httpAddr = "", clock, random } = parts;
  const voters = [{ id: ids.nodeId, name, rpcAddr, httpAddr }];
  const members: Configuration = { voters, learners: [] };
  const { formerClusterId: _former, raftFile: _file, ...state } = saved;
  return {
    ...withAdvancedCounters(state, random, clock.wallNow()),
    appliedIndex: Math.max(saved.appliedIndex, bootstrapEntryCount),
    // The frames of saved segments keep their old terms. Nothing reads the terms in segments.
    appliedTerm: restoredTerm,
    configurationIndex: 1,
    configuration: JSON.stringify(members),
    clusterId: ids.clusterId,
  };
}

function withoutRetention(checkpoint: Checkpoint): Checkpoint {
  const { named } = checkpoint;
  if (named === undefined) return checkpoint;
  const defaultRetention = withUnlimitedRetention(named.defaultRetention);
  const logs = named.logs.map(({ row, state }) => ({ row: withUnlimitedRetention(row), state }));
  return { ...checkpoint, named: { ...named, defaultRetention, logs } };
}

export const unlimitedRetention = { retentionBytes: 0, retentionMs: 0 };

/**
 * The settings of a log that neither deletes nor compacts its records. Local limits stay, because
 * they lose no record, and the log may be larger than the disk.
 */
export function withUnlimitedRetention<Settings extends DefaultRetention>({
  compact: _,
  ...settings
}: Settings) {
  return { ...settings, ...unlimitedRetention };
}

/** Removes an incomplete restore. If the removal fails, a node refuses the directory. */
async function removeAll(disk: Disk): Promise<void> {
  try {
    const names = (await disk.list("")).filter((name) => !emptyNames.has(name));
    // Remove the identity last. As long as it exists, a node refuses the directory.
    const identity = names.filter((name) => name.startsWith("identity"));
    for (const name of names) if (!identity.includes(name)) await disk.removeTree(name);
    await disk.syncDirectory("");
    for (const name of [...identity, "lock"]) await disk.removeTree(name);
    await disk.syncDirectory("");
  } catch {
    // The caller reports why the restore failed. That matters more than this error.
  }
}
