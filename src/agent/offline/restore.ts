/**
 * Creates the data directory of a new cluster of one node from a backup. Backups of other logs can
 * be added as long as no node has run with the directory.
 *
 * The directory looks like that of a node that has just taken a checkpoint: an identity, a Raft log
 * with a term and no entries, the commit logs, and the checkpoint. The backup is read once, and
 * verified while its records are written.
 *
 * Invariants:
 * - The identity is written first and the checkpoint last, once the whole backup is verified. After
 *   an interruption in between, a node refuses the directory, because the identity says that there
 *   is a checkpoint.
 * - No log is added to a directory once a node has run with it, because other nodes may have copied
 *   that node's state. The files of an added log are valid only once the checkpoint is saved.
 * - The new cluster has its own id and never merges with the old one. It doesn't give out the old
 *   one's numbers again (new-numbers.ts).
 */
import { topicOf } from "../../common/api/log-description.js";
import type { Clock } from "../../common/clock.js";
import type { Random } from "../../common/random.js";
import { defaultLogName } from "../../machine/log-table.js";
import type { Configuration } from "../../raft/index.js";
import { parseConfiguration } from "../../replica/entry-frame.js";
import { checkpointIn } from "../../service/logs/cluster-backups.js";
import { checkName } from "../../service/logs/replicated-logs.js";
import type { BackupReader, BackupSummary, SavedLog } from "../../storage/backup-file.js";
import { allSegments, emptyCheckpoint } from "../../storage/checkpoint/checkpoint.js";
import type {
  Checkpoint,
  CheckpointStore,
  DefaultRetention,
} from "../../storage/checkpoint/checkpoint.js";
import { logDirectory } from "../../storage/commit-log/segment.js";
import type { Disk } from "../../storage/disk/disk.js";
import { noFormation, readIdentity, writeIdentity } from "../../storage/identity.js";
import { findRaftLog } from "../../storage/raft-log/raft-log-recovery.js";
import { raftLogDefaults } from "../../storage/raft-log/raft-log.js";
import { UsageError } from "../options/usage-error.js";
import { withNewNumbers } from "./new-numbers.js";
import { createRaftLog, restoredTerm } from "./offline-logs.js";
import { RestoreRoom } from "./restore-room.js";
import { writeCluster, writeLog } from "./restore-writing.js";
import type { RestoreWriting } from "./restore-writing.js";

/** Names that an empty directory may contain: the lock, and what a new file system starts with. */
const emptyNames: ReadonlySet<string> = new Set(["lock", "lost+found"]);
/** Every cluster starts with two entries: its members and its settings. */
const foundingCount = 2;

export interface RestoreParts {
  /** The data directory. */
  readonly disk: Disk;
  /** Opens the checkpoints in the directory. Called after the directory is locked. */
  readonly openCheckpoints: () => Promise<CheckpointStore>;
  /** A backup that was just opened. */
  readonly backup: BackupReader;
  /** The size of the backup, if it is known. */
  readonly backupBytes?: number | undefined;
  /** For a backup of one log: the log that gets the records. Default: the one that was saved. */
  readonly logName?: string | undefined;
  /** False: the restored logs keep everything, whatever their retention and compaction were. */
  readonly keepsRetention?: boolean | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly nodeName: string;
  /** Where the node will be reached, if known. The node updates its addresses when it starts. */
  readonly rpcAddr?: string | undefined;
  readonly httpAddr?: string | undefined;
  /** The segment size of the new cluster. */
  readonly segmentBytes: number;
  readonly raftLogFileBytes: number;
  /** Receives the bytes of the backup that were restored so far. */
  readonly onProgress?: (bytes: number) => void;
  readonly signal?: AbortSignal;
}

interface RestoredIds {
  readonly nodeId: string;
  readonly clusterId: string;
}

/** The result of a restore. */
export interface Restored extends RestoredIds {
  readonly backup: BackupSummary;
  /** The log that got the records. Undefined for a backup of a cluster. */
  readonly logName: string | undefined;
  /** The state of the new cluster. */
  readonly checkpoint: Checkpoint;
}

/**
 * Restores a backup. If that fails, it removes what it has created.
 *
 * @throws UsageError if the directory can't be used; DamageError if the backup is damaged or
 *   incomplete; ProglogError `disk-full`; DiskError; the signal's reason.
 */
export async function restore(parts: RestoreParts): Promise<Restored> {
  const { disk } = parts;
  const log = wantedLog(parts);
  // Check before the lock is created, and again under the lock, when nobody else can add files.
  await checkEmpty(disk, log);
  const lock = await disk.lock();
  try {
    const isEmpty = await checkEmpty(disk, log);
    const restored = isEmpty || log === undefined ? found(parts, log) : addLog(parts, log);
    return { ...(await restored), logName: log?.name };
  } finally {
    await lock.release();
  }
}

const keepAll = { retentionBytes: 0, retentionMs: 0 };

/** The settings of a log that neither deletes nor compacts its records. */
function keepingAll<Settings extends DefaultRetention>({ compact: _, ...settings }: Settings) {
  return { ...settings, ...keepAll };
}

/** The log to restore, or undefined for a whole cluster. @throws UsageError */
function wantedLog({ backup, logName, keepsRetention }: RestoreParts): SavedLog | undefined {
  if (backup.contents.kind === "cluster") {
    if (logName === undefined) return undefined;
    throw new UsageError("This is a backup of a whole cluster; restore it without --log.");
  }
  const saved: SavedLog = backup.contents.log ?? { name: defaultLogName, ...keepAll };
  const name = logName ?? saved.name;
  if (topicOf(name) !== name) {
    throw new UsageError(`${name} is a partition of a topic; choose a name without ~ with --log.`);
  }
  checkName(name);
  return { ...(keepsRetention === false ? keepingAll(saved) : saved), name };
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

type Written = Omit<Restored, "logName">;

/** Makes a new cluster in an empty directory. */
async function found(parts: RestoreParts, log: SavedLog | undefined): Promise<Written> {
  const { disk, backup, random } = parts;
  const ids = { nodeId: random.uuid(), clusterId: random.uuid() };
  try {
    const start = founded(parts, ids, log === undefined ? checkpointIn(backup) : emptyCheckpoint);
    const writing = await writingOf(parts, start, log);
    const whole = { isFounding: false, hasLog: true, hasCheckpoint: true, hasLeft: false };
    await writeIdentity(disk, { ...ids, ...whole, formation: noFormation });
    await createRaftLog(parts, restoredTerm);
    const state = await (log === undefined
      ? writeCluster(writing, start)
      : writeLog(writing, start, log));
    const checkpoint = parts.keepsRetention === false ? withoutRetention(state) : state;
    const summary = await backup.finish();
    const checkpoints = await parts.openCheckpoints();
    try {
      // Make the name of the checkpoints' directory durable before the checkpoint itself.
      await disk.syncDirectory("");
      await checkpoints.save(checkpoint);
    } finally {
      await checkpoints.close();
    }
    return { ...ids, backup: summary, checkpoint };
  } catch (error) {
    await removeAll(disk);
    throw error;
  }
}

/** Makes a saved state that of a new cluster, in which this node is the only member. */
function founded(parts: RestoreParts, ids: RestoredIds, saved: Checkpoint): Checkpoint {
  // Don't guess a missing address. The guess may be the address of a node of the old cluster, and
  // clients that ask for the leader would write there.
  const { nodeName: name, rpcAddr = "", httpAddr = "", segmentBytes, clock, random } = parts;
  const voters = [{ id: ids.nodeId, name, rpcAddr, httpAddr }];
  const members: Configuration = { voters, learners: [] };
  const { formerClusterId: _former, raftFile: _file, ...state } = saved;
  return {
    ...withNewNumbers(state, random, clock.wallNow()),
    appliedIndex: Math.max(saved.appliedIndex, foundingCount),
    // The frames of saved segments keep their old terms. Nothing reads the terms in segments.
    appliedTerm: restoredTerm,
    configurationIndex: 1,
    configuration: JSON.stringify(members),
    clusterId: ids.clusterId,
    segmentBytes,
  };
}

function withoutRetention(checkpoint: Checkpoint): Checkpoint {
  const { named } = checkpoint;
  if (named === undefined) return checkpoint;
  const defaultRetention = keepingAll(named.defaultRetention);
  const logs = named.logs.map(({ row, state }) => ({ row: keepingAll(row), state }));
  return { ...checkpoint, named: { ...named, defaultRetention, logs } };
}

/** @throws ProglogError `disk-full` if it's already known that the backup doesn't fit. */
async function writingOf(
  parts: RestoreParts,
  start: Checkpoint,
  log: SavedLog | undefined,
): Promise<RestoreWriting> {
  const { disk, clock, backup, backupBytes = 0, signal, onProgress } = parts;
  const room = new RestoreRoom(await disk.freeBytes(), parts.raftLogFileBytes);
  const segments = log === undefined ? allSegments(start) : [];
  room.check(
    Math.max(
      backupBytes,
      segments.reduce((sum, { bytes }) => sum + bytes, 0),
    ),
  );
  const beforeWrite = (): void => {
    room.check(backup.bytes);
    onProgress?.(backup.bytes);
    signal?.throwIfAborted();
  };
  return { disk, clock, backup, beforeWrite };
}

/** Adds a named log to a cluster that has never run. */
async function addLog(parts: RestoreParts, log: SavedLog): Promise<Written> {
  const { disk, random, clock } = parts;
  const checkpoints = await parts.openCheckpoints();
  try {
    const saved = await checkpoints.load();
    const ids = await idsOf(disk, saved);
    if (saved === undefined || ids === undefined) {
      const detail = "A log can only be added to a directory that was restored and never started";
      throw new UsageError(`${detail}; choose another --data-dir.`);
    }
    if (saved.named?.logs.some(({ row }) => row.name === log.name) === true) {
      throw new UsageError(`The directory already has a log ${JSON.stringify(log.name)}.`);
    }
    // An older release may have restored the directory.
    const start = saved.floors ? saved : withNewNumbers(saved, random, clock.wallNow());
    const written = await writeAdded(parts, start, log);
    await checkpoints.save(written.checkpoint);
    return { ...ids, ...written };
  } finally {
    await checkpoints.close();
  }
}

async function writeAdded(
  parts: RestoreParts,
  start: Checkpoint,
  log: SavedLog,
): Promise<Pick<Restored, "backup" | "checkpoint">> {
  try {
    const checkpoint = await writeLog(await writingOf(parts, start, log), start, log);
    return { checkpoint, backup: await parts.backup.finish() };
  } catch (error) {
    // If the removal fails, a node deletes the files when it starts.
    await parts.disk.removeTree(logDirectory(start.named?.nextLog ?? 1)).catch(() => undefined);
    throw error;
  }
}

/** Returns undefined if a node may have run with the directory. */
async function idsOf(
  disk: Disk,
  checkpoint: Checkpoint | undefined,
): Promise<RestoredIds | undefined> {
  const identity = await readIdentity(disk);
  const { voters = [], learners = [] } = parseConfiguration(checkpoint?.configuration ?? "") ?? {};
  const { places, hardState } = await findRaftLog(disk, raftLogDefaults.directory);
  // The first election raises the term, and its leader adds an entry.
  const isUnused = places.isEmpty && hardState.term === restoredTerm;
  const isAlone = voters.length === 1 && learners.length === 0;
  if (!isUnused || !isAlone || voters[0]?.id !== identity?.nodeId) return undefined;
  const { nodeId, clusterId } = identity ?? { clusterId: null };
  return nodeId === undefined || clusterId === null ? undefined : { nodeId, clusterId };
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
