/**
 * Creates the data directory of a new cluster of one node from a backup. Backups of other logs can
 * be added as long as no node has run with the directory.
 *
 * The backup is read once, and verified while its records are written (bootstrap.ts).
 *
 * Invariant: no log is added to a directory once a node has run with it, because other nodes may
 * have copied that node's state. The files of an added log are valid only once the checkpoint is
 * saved.
 */
import { formatFor } from "../common/formats.ts";
import { topicOf } from "../common/api/log-description.ts";
import { parseConfiguration } from "../replica/entry-frame.ts";
import { checkpointIn } from "../service/logs/cluster-backups.ts";
import { checkName } from "../service/logs/replicated-logs.ts";
import type { BackupReader, BackupSummary, SavedLog } from "../storage/backup-file.ts";
import { allSegments, emptyCheckpoint } from "../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import { bytesIn, logDirectory } from "../storage/commit-log/segment.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { readIdentity } from "../storage/identity.ts";
import { findRaftLog } from "../storage/raft-log/raft-log-recovery.ts";
import { raftLogDefaults } from "../storage/raft-log/raft-log.ts";
import { UsageError } from "../common/usage-error.ts";
import { defaultLogName } from "../state-machine/log-table.ts";
import { replacing, withAdvancedCounters, withNewestFormat } from "./advance-counters.ts";
import {
  bootstrapCluster,
  bootstrapState,
  unlimitedRetention,
  whileLocked,
  withUnlimitedRetention,
} from "./bootstrap.ts";
import type { BootstrapParts, RestoredIds } from "./bootstrap.ts";
import { refuseExpiredLogs } from "./expired-logs.ts";
import { restoredTerm } from "./offline-logs.ts";
import { RestoreSpace } from "./restore-space.ts";
import { writeCluster, writeLog } from "./restore-writing.ts";
import type { RestoreWriting } from "./restore-writing.ts";

export interface RestoreParts extends BootstrapParts {
  /** A backup that was just opened. */
  readonly backup: BackupReader;
  /** The size of the backup, if it is known. */
  readonly backupBytes?: number | undefined;
  /** For a backup of one log: the log that gets the records. Default: the one that was saved. */
  readonly logName?: string | undefined;
  /** The segment size of the new cluster. */
  readonly segmentBytes: number;
  /** Receives the bytes of the backup that were restored so far. */
  readonly onProgress?: (bytes: number) => void;
  readonly signal?: AbortSignal;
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
  const log = wantedLog(parts);
  const saved = log === undefined ? checkpointIn(parts.backup) : emptyCheckpoint;
  const restored = await whileLocked(parts.disk, log, async (isEmpty) =>
    isEmpty || log === undefined ? createCluster(parts, saved, log) : addLog(parts, log),
  );
  return { ...restored, logName: log?.name };
}

/** The log to restore, or undefined for a whole cluster. @throws UsageError */
function wantedLog({ backup, logName, keepsRetention }: RestoreParts): SavedLog | undefined {
  if (backup.contents.kind === "cluster") {
    if (logName === undefined) return undefined;
    throw new UsageError("This is a backup of a whole cluster; restore it without --log.");
  }
  const saved: SavedLog = backup.contents.log ?? { name: defaultLogName, ...unlimitedRetention };
  const name = logName ?? saved.name;
  if (topicOf(name) !== name) {
    throw new UsageError(`${name} is a partition of a topic; choose a name without ~ with --log.`);
  }
  checkName(name);
  return { ...(keepsRetention === false ? withUnlimitedRetention(saved) : saved), name };
}

type Written = Omit<Restored, "logName">;

/** Makes a new cluster in an empty directory. */
async function createCluster(
  parts: RestoreParts,
  saved: Checkpoint,
  log: SavedLog | undefined,
): Promise<Written> {
  const { backup, backupBytes = 0, random, segmentBytes } = parts;
  const ids = { nodeId: random.uuid(), clusterId: random.uuid() };
  const copy = bootstrapState(parts, ids, { ...saved, segmentBytes });
  const start = replacing(copy, replacedIdOf(parts), saved);
  const bytes = Math.max(backupBytes, bytesIn(allSegments(start)));
  return bootstrapCluster(parts, { ids, bytes }, async (space) => {
    const writing = writingOf(parts, space);
    if (log === undefined) await writeCluster(writing, start);
    const checkpoint = log === undefined ? start : await writeLog(writing, start, log);
    return { checkpoint, backup: await backup.finish() };
  });
}

function replacedIdOf({ replacesSource, backup }: RestoreParts): string | undefined {
  return replacesSource === true ? backup.origin.clusterId : undefined;
}

function writingOf(parts: RestoreParts, space: RestoreSpace): RestoreWriting {
  const { disk, clock, backup, signal, onProgress } = parts;
  const beforeWrite = (): void => {
    space.check(backup.bytes);
    onProgress?.(backup.bytes);
    signal?.throwIfAborted();
  };
  return { disk, clock, backup, beforeWrite, bytesOf: (ref) => backup.segment(ref) };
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
    const start =
      (saved.format ?? 0) >= formatFor.uniqueSchedules
        ? withNewestFormat(saved)
        : withAdvancedCounters(saved, random, clock.wallNow());
    const written = await writeAdded(parts, replacing(start, replacedIdOf(parts), start), log);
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
  const number = start.named?.nextLog ?? 1;
  try {
    const space = new RestoreSpace(await parts.disk.freeBytes(), parts.raftLogFileBytes);
    space.check(parts.backupBytes ?? 0);
    const checkpoint = await writeLog(writingOf(parts, space), start, log);
    const backup = await parts.backup.finish();
    if (parts.keepsRetention === undefined) await refuseExpiredLogs(parts, checkpoint, number);
    return { checkpoint, backup };
  } catch (error) {
    // If the removal fails, a node deletes the files when it starts.
    await parts.disk.removeTree(logDirectory(number)).catch(() => undefined);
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
  const { locations, hardState } = await findRaftLog(disk, raftLogDefaults.directory);
  // The first election raises the term, and its leader adds an entry.
  const isUnused = locations.isEmpty && hardState.term === restoredTerm;
  const isAlone = voters.length === 1 && learners.length === 0;
  if (!isUnused || !isAlone || voters[0]?.id !== identity?.nodeId) return undefined;
  const { nodeId, clusterId } = identity ?? { clusterId: null };
  return nodeId === undefined || clusterId === null ? undefined : { nodeId, clusterId };
}
