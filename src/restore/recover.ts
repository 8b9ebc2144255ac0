/**
 * Turns the data directory of one survivor into a new cluster of one node, in place.
 *
 * This is for a cluster whose majority is permanently lost. No quorum can say which of the last
 * entries were committed, so the recovery keeps everything that this node has. Records that only
 * the others had are lost. The new cluster has its own id and never merges with the old one. It
 * never gives out a number or an epoch that the lost entries may have used (advance-counters.ts).
 * That needs the newest disk format, which is safe because this node is the only member.
 *
 * It's also the way out if an entry stops every node. Then it drops that entry and all later ones.
 *
 * A crash at any point leaves the old state or the new one:
 * 1. What a killed node has left in the page cache is made durable. The entries after the
 *    checkpoint are applied to the commit logs, past the ends that the checkpoint names. After a
 *    crash here, a starting node truncates the commit logs to those ends and applies the entries
 *    again, as after any crash. If entries are dropped, the Raft files are copied aside.
 * 2. A new checkpoint is saved in one atomic step, and the directory belongs to the new cluster.
 *    The checkpoint covers one entry more than the Raft log has, which makes the Raft log obsolete.
 *    The checkpoint also names the former cluster, so that a starting node corrects its identity
 *    after a crash here.
 * 3. The identity is written.
 * 4. If the Raft log is damaged and the damage is accepted, the log is replaced. After a crash
 *    here, a node still refuses to start with the directory, as it did before the recovery. Running
 *    the recovery again completes it.
 */
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import type { Random } from "../common/random.ts";
import type { Configuration, Member } from "../raft/index.ts";
import { parseConfiguration } from "../replica/entry-frame.ts";
import { keysDirectory } from "../replica/keys/indexes.ts";
import { withInheritedObjects } from "../storage/bucket/bucket-state.ts";
import { checkTerm } from "../storage/checkpoint/checkpoint-check.ts";
import { allSegments, emptyCheckpoint } from "../storage/checkpoint/checkpoint.ts";
import type { Checkpoint, CheckpointStore } from "../storage/checkpoint/checkpoint.ts";
import { isEvicted, logDirectory, namedDirectory } from "../storage/commit-log/segment.ts";
import { DamageError } from "../storage/damage.ts";
import { spaceOf } from "../storage/disk/disk-space.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { readIdentity, writeIdentity } from "../storage/identity.ts";
import type { Identity } from "../storage/identity.ts";
import {
  checkReaches,
  findRaftLog,
  reachesFile,
  syncFound,
} from "../storage/raft-log/raft-log-recovery.ts";
import type { FoundLog } from "../storage/raft-log/raft-log-recovery.ts";
import { raftLogDefaults } from "../storage/raft-log/raft-log.ts";
import { UsageError } from "../common/usage-error.ts";
import { withAdvancedCounters } from "./advance-counters.ts";
import { keepRaftFiles, keptDirectoryOf, whyNotBefore } from "./dropped-entries.ts";
import { LogExtents } from "./log-extents.ts";
import { createRaftLog, spareBytes } from "./offline-logs.ts";
import { replayed } from "./replay.ts";
import { entriesAfter, entriesBeyond, logEnd, salvageAfter } from "./stored-entries.ts";

export interface RecoverParts {
  /** The data directory. The caller must have locked it. */
  readonly disk: Disk;
  readonly openCheckpoints: () => Promise<CheckpointStore>;
  readonly clock: Clock;
  readonly random: Random;
  readonly raftLogFileBytes: number;
  /** True to continue despite a damaged Raft log, and lose the entries after the damage. */
  readonly acceptsDamage: boolean;
  /** The index of the first entry to drop. By default, all entries are applied. */
  readonly beforeEntry?: number | undefined;
}

export interface RecoveredLog {
  readonly name: string;
  readonly id: number;
  readonly startOffset: number;
  readonly endOffset: number;
}

export interface Recovered {
  readonly nodeId: string;
  readonly formerClusterId: string;
  readonly clusterId: string;
  /** The offsets of the default log. */
  readonly startOffset: number;
  readonly endOffset: number;
  /** The named logs. */
  readonly logs: readonly RecoveredLog[];
  /** Number of cursors in all logs. */
  readonly cursorCount: number;
  readonly queueCount: number;
  /** Only if there are any: the segments that are still under the former cluster's id. */
  readonly evictedCount?: number;
  /** Only if entries were dropped: where the old Raft files are, within the data directory. */
  readonly keptDirectory?: string;
}

/**
 * Recovers the directory. The comment at the top of this file says what a crash leaves behind.
 *
 * @throws UsageError if the directory doesn't belong to a cluster, or `beforeEntry` doesn't fit;
 *   EntryError; DamageError if a necessary file is damaged; ProglogError `disk-full`; DiskError.
 */
export async function recover(parts: RecoverParts): Promise<Recovered> {
  const { disk, random, clock, beforeEntry } = parts;
  const identity = await readIdentity(disk);
  if (identity === undefined) throw new UsageError("The directory isn't a node's data directory.");
  const checkpoints = await parts.openCheckpoints();
  try {
    const saved = await checkpoints.load();
    if (saved === undefined && identity.hasCheckpoint) {
      throw new DamageError("checkpoint", 0, "the checkpoint is missing");
    }
    const checkpoint = saved ?? emptyCheckpoint;
    const { found, isDamaged } = await readRaftLog(parts, identity, checkpoint);
    const end = logEnd(found, checkpoint);
    const isCut = beforeEntry !== undefined;
    const stored = { commitIndex: checkpoint.appliedIndex, lastIndex: end.index };
    const refusal = isCut ? whyNotBefore(beforeEntry, stored) : undefined;
    if (refusal !== undefined) throw new UsageError(refusal);
    const keepsFiles =
      isCut || (isDamaged && (await entriesBeyond(disk, end).next()).done !== true);
    await checkDiskSpace({ ...parts, keepsFiles }, found, checkpoint);
    await disk.syncDirectory("");
    if (!isDamaged) await syncRaftLog(disk, found);
    if (isDamaged || isCut) await removeDerivedFiles(disk, checkpoint);
    const clusterId = random.uuid();
    const term = Math.max(found.hardState.term, end.term);
    const entries = entriesAfter(disk, found, checkpoint, beforeEntry);
    const state = await replayed(parts, checkpoint, entries);
    const applied = {
      ...withInheritedObjects(state, state.clusterId),
      appliedIndex: end.index + 1,
      appliedTerm: term,
      configurationIndex: end.index + 1,
      configuration: JSON.stringify(aloneIn(state, identity.nodeId)),
      clusterId,
      formerClusterId: clusterOf(state, identity),
    };
    const next = withAdvancedCounters(applied, random, clock.wallNow());
    const keptDirectory = keptDirectoryOf(state.clusterId);
    if (keepsFiles) await keepRaftFiles(disk, keptDirectory);
    await checkpoints.save(next);
    // Clear `hasLeft`: even if the node left the former cluster, it's a member of the new one.
    const flags = { isFounding: false, hasLog: true, hasCheckpoint: true, hasLeft: false };
    await writeIdentity(disk, { ...identity, clusterId, ...flags });
    if (isDamaged) {
      await disk.removeTree(raftLogDefaults.directory);
      await disk.syncDirectory("");
      await createRaftLog(parts, term);
    }
    return { nodeId: identity.nodeId, ...summaryOf(next), ...(keepsFiles && { keptDirectory }) };
  } finally {
    await checkpoints.close();
  }
}

function summaryOf(checkpoint: Checkpoint): Omit<Recovered, "nodeId"> {
  const { formerClusterId = "", clusterId, startOffset, endOffset, named } = checkpoint;
  const logs = (named?.logs ?? []).map(({ row, state }) => ({
    name: row.name,
    id: row.log,
    startOffset: state.startOffset,
    endOffset: state.endOffset,
  }));
  const counts = { cursorCount: checkpoint.cursors.length, queueCount: checkpoint.queues.length };
  const evictedCount = allSegments(checkpoint).filter(isEvicted).length;
  const evicted = evictedCount > 0 && { evictedCount };
  return { formerClusterId, clusterId, startOffset, endOffset, logs, ...counts, ...evicted };
}

/** Reads the Raft log. @throws DamageError if it's damaged and the damage isn't accepted. */
async function readRaftLog(
  { disk, acceptsDamage }: RecoverParts,
  identity: Identity,
  checkpoint: Checkpoint,
): Promise<{ readonly found: FoundLog; readonly isDamaged: boolean }> {
  const { directory } = raftLogDefaults;
  if (acceptsDamage) {
    const { found, damage } = await salvageAfter(disk, checkpoint);
    const isMissing = found.files.length === 0 && identity.hasLog;
    const isOld = found.hardState.term < checkpoint.appliedTerm;
    const isShort = !reachesFile(found, checkpoint.raftFile ?? 0);
    const hasDamage = damage !== undefined || found.needless.length > 0;
    return { found, isDamaged: hasDamage || isMissing || isOld || isShort };
  }
  const found = await findRaftLog(disk, directory);
  if (found.files.length === 0 && found.unused.length === 0 && identity.hasLog) {
    throw new DamageError(directory, 0, "the files of the Raft log are missing");
  }
  checkReaches(found, checkpoint.raftFile ?? 0);
  checkTerm(found.hardState.term, checkpoint);
  return { found, isDamaged: false };
}

/**
 * Syncs the Raft log. The new checkpoint gets its term, and a node refuses a log with a lower term.
 */
async function syncRaftLog(disk: Disk, found: FoundLog): Promise<void> {
  const active = found.files.at(-1);
  if (active === undefined) return;
  await disk.syncDirectory(raftLogDefaults.directory);
  const file = await disk.open(active.path);
  try {
    await syncFound(file, found);
  } finally {
    await file.close();
  }
}

/** Checks the free space. On a full disk, a log waits for space, so the recovery would hang. */
async function checkDiskSpace(
  { disk, beforeEntry, keepsFiles }: RecoverParts & { readonly keepsFiles: boolean },
  found: FoundLog,
  checkpoint: Checkpoint,
): Promise<void> {
  const logs = new LogExtents(checkpoint);
  for await (const entry of entriesAfter(disk, found, checkpoint, beforeEntry)) logs.note(entry);
  const copyBytes = keepsFiles ? await spaceOf(disk, raftLogDefaults.directory) : 0;
  const needed = spareBytes + logs.neededBytes + copyBytes;
  const free = await disk.freeBytes();
  if (free >= needed) return;
  const detail = `Recovery needs ${String(needed)} free bytes, and the disk has ${String(free)}`;
  throw new ProglogError("disk-full", `${detail}; free some space first. Nothing was changed.`);
}

/**
 * Removes files that a node may have derived from the lost entries, whose offsets will be reused.
 * The old checkpoint needs none of these files.
 */
async function removeDerivedFiles(disk: Disk, { named }: Checkpoint): Promise<void> {
  await disk.removeTree(keysDirectory);
  await disk.syncDirectory("");
  if ((await disk.list(namedDirectory)).length === 0) return;
  // A log with segments removes such files by itself, before its next write.
  for (const { row, state } of named?.logs ?? []) {
    if (state.segments.length === 0) await disk.removeTree(logDirectory(row.log));
  }
  await disk.syncDirectory(namedDirectory);
}

/** The cluster that the node belonged to. @throws UsageError if it never got data from one. */
function clusterOf({ clusterId }: Checkpoint, identity: Identity): string {
  if (clusterId !== "") return identity.clusterId ?? clusterId;
  const remedy = "Empty the directory and start the node with --join or --bootstrap.";
  throw new UsageError(`The node has no cluster data yet. ${remedy}`);
}

/** A configuration with this node as the only member, with its old name and addresses. */
function aloneIn({ configuration }: Checkpoint, nodeId: string): Configuration {
  const { voters, learners } = parseConfiguration(configuration) ?? { voters: [], learners: [] };
  const known = [...voters, ...learners].find(({ id }) => id === nodeId);
  // The node updates its name and addresses when it starts.
  const member: Member = known ?? { id: nodeId, name: nodeId, rpcAddr: "", httpAddr: "" };
  const { isStandby: _isStandby, ...voter } = member;
  return { voters: [voter], learners: [] };
}
