/**
 * Builds a replica from its data directory, which may be empty. It opens, in this order:
 *
 * - the checkpoint
 * - the Raft log, which must reach back to the checkpoint
 * - the commit logs, which are truncated to the checkpoint
 * - the core, as a follower
 *
 * Entries after the checkpoint are replayed once a leader says which of them are committed. The
 * commit logs aren't changed before the checkpoint and the Raft log are known to be consistent with
 * each other.
 */
import { Raft } from "../raft/index.ts";
import type {
  Configuration,
  ConfigurationAt,
  LogImage,
  Member,
  RaftOptions,
} from "../raft/index.ts";
import { encodeSettings } from "../state-machine/command.ts";
import type { Settings } from "../state-machine/command.ts";
import { StateMachine } from "../state-machine/state-machine.ts";
import {
  checkCovered,
  checkFollows,
  checkHolds,
  checkTerm,
  isReplacedBySnapshot,
} from "../storage/checkpoint/checkpoint-check.ts";
import { emptyCheckpoint } from "../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import type { CommitLogOptions } from "../storage/commit-log/commit-log.ts";
import { CommitLogs } from "../storage/commit-log/commit-logs.ts";
import { DamageError } from "../storage/damage.ts";
import { stampSlot } from "../storage/frame.ts";
import type { EntryLocations } from "../storage/raft-log/entry-locations.ts";
import { RaftLogStore } from "../storage/raft-log/raft-log.ts";
import type { OpenedRaftLog, RaftLogOptions } from "../storage/raft-log/raft-log.ts";
import { frameOf, parseConfiguration } from "./entry-frame.ts";
import type { ReplicaParts } from "./loop.ts";
import { Replica } from "./replica.ts";

export interface OpenReplicaParts extends Omit<
  ReplicaParts,
  "raft" | "raftLog" | "logs" | "machine"
> {
  readonly nodeId: string;
  readonly raftOptions: RaftOptions;
  readonly raftLogOptions: RaftLogOptions;
  readonly commitLogOptions: CommitLogOptions;
  /** True to open damaged logs if the checkpoint or other members have the missing data. */
  readonly acceptsDamage: boolean;
  /** True to accept damage even without other members, so that lost records can be discarded. */
  readonly acceptsDamageAlone?: boolean;
  /**
   * Set on the node that bootstraps the cluster. The cluster's first entries are made from these
   * values, unless the Raft log already has them.
   */
  readonly founding?: { readonly settings: Settings; readonly member: Member };
}

/** The number of entries that bootstrap a cluster: the configuration and the settings. */
const foundingCount = 2;

/** @throws DamageError, DiskError */
export async function openReplica(parts: OpenReplicaParts): Promise<Replica> {
  const { disk, clock, random, nodeId } = parts;
  const { promise: failing, reject: onFailed } = Promise.withResolvers<never>();
  failing.catch(() => undefined);
  const checkpoint = (await parts.checkpoints.load()) ?? emptyCheckpoint;
  const raftLogOptions = {
    ...parts.raftLogOptions,
    reachesFile: checkpoint.raftFile ?? 0,
    dropsCovered: parts.acceptsDamage,
  };
  const onSynced = parts.observer?.raftLogSynced.bind(parts.observer);
  const ports = { disk, clock, random, onSynced };
  const opened = await RaftLogStore.open(ports, raftLogOptions, onFailed);
  const image = await Promise.race([fitLog(opened, checkpoint), failing]);
  // A crash during bootstrap may have lost some of the first entries, so write them all again. This
  // is safe, because the node acknowledges nothing until all of them are durable.
  if (parts.founding !== undefined && image.lastIndex < foundingCount) {
    await Promise.race([found(opened.log, parts.founding, clock.wallNow()), failing]);
    // Reopen the replica, so that the new entries are loaded in the usual way.
    await opened.log.close();
    const { founding: _written, ...rest } = parts;
    return openReplica(rest);
  }
  let configurationNow = (): Configuration => configurationIn(checkpoint);
  const hasOthers = (): boolean => {
    const { voters, learners } = configurationNow();
    return voters.length + learners.length > 1;
  };
  const commitLogOptions = {
    ...parts.commitLogOptions,
    keepsRemains: () => parts.acceptsDamageAlone === true && !hasOthers(),
    /**
     * True if a damaged log may stay open until it's repaired. It's a getter because other members
     * may join after startup, and can then repair this node's logs.
     */
    get isRepairable(): boolean {
      return parts.acceptsDamage && (hasOthers() || parts.acceptsDamageAlone === true);
    },
  };
  const logs = await CommitLogs.open(disk, clock, checkpoint, commitLogOptions, onFailed);
  const { term, vote } = opened.hardState;
  const raft = new Raft(
    {
      id: nodeId,
      hardState: { term, vote: vote === "" ? null : vote },
      log: image,
      configurations: configurationsOf(opened, checkpoint),
      appliedIndex: checkpoint.appliedIndex,
    },
    parts.raftOptions,
    random,
  );
  configurationNow = () => raft.status().configuration;
  const machine = new StateMachine(logs, checkpoint, clock, parts.options.producers);
  await machine.prepare(clock);
  if (opened.tornBytes > 0) parts.logger.warn({ bytes: opened.tornBytes }, "torn-tail-zeroed");
  const { needless: files } = opened;
  if (files.length > 0) parts.logger.warn({ files }, "raft-log-files-dropped");
  const { log: raftLog, timestampMs: storedMs } = opened;
  const replica = new Replica({ ...parts, raft, raftLog, logs, machine, storedMs });
  failing.catch((error: unknown) => {
    replica.ioFailed(error as Error);
  });
  return replica;
}

/**
 * Reconciles the Raft log with the checkpoint, and returns the log that the core starts with. If a
 * snapshot has superseded the entries on disk, they are truncated first.
 */
async function fitLog(opened: OpenedRaftLog, checkpoint: Checkpoint): Promise<LogImage> {
  const { locations } = opened.log;
  const { appliedIndex, appliedTerm } = checkpoint;
  checkTerm(opened.hardState.term, checkpoint);
  checkCovered(opened.coveredIndex, checkpoint);
  checkFollows(locations, checkpoint);
  checkHolds(locations, checkpoint);
  if (locations.isEmpty) return atCheckpoint(checkpoint);
  if (isReplacedBySnapshot(locations, checkpoint)) {
    await new Promise<void>((resolve) => {
      opened.log.append({ truncateFrom: 1, coveredIndex: appliedIndex, frames: [] }, resolve);
    });
    return atCheckpoint(checkpoint);
  }
  if (locations.firstIndex === 1) return imageOf(locations, 0, 0);
  if (locations.firstIndex === appliedIndex + 1)
    return imageOf(locations, appliedIndex, appliedTerm);
  return imageOf(locations, locations.firstIndex, locations.at(locations.firstIndex)?.term ?? 0);
}

function atCheckpoint({ appliedIndex, appliedTerm }: Checkpoint): LogImage {
  const termRuns: LogImage["termRuns"] = [];
  return {
    snapshotIndex: appliedIndex,
    snapshotTerm: appliedTerm,
    lastIndex: appliedIndex,
    termRuns,
  };
}

/**
 * Describes the entries after `snapshotIndex` for the core. The entry at `snapshotIndex` is treated
 * as compacted, so only its term is kept.
 */
function imageOf(locations: EntryLocations, snapshotIndex: number, snapshotTerm: number): LogImage {
  const runs = locations.termRuns();
  const termRuns = runs
    .filter(
      (_run, ordinal) => (runs[ordinal + 1]?.index ?? locations.lastIndex + 1) > snapshotIndex + 1,
    )
    .map((run) => ({ index: Math.max(run.index, snapshotIndex + 1), term: run.term }))
    .filter((run) => run.index <= locations.lastIndex);
  return { snapshotIndex, snapshotTerm, lastIndex: locations.lastIndex, termRuns };
}

/** The checkpoint's configuration, and those of the entries after it. */
function configurationsOf(opened: OpenedRaftLog, checkpoint: Checkpoint): ConfigurationAt[] {
  const found: ConfigurationAt[] = [];
  if (checkpoint.configurationIndex > 0) {
    const configuration = parse(checkpoint.configuration);
    found.push({ index: checkpoint.configurationIndex, configuration });
  }
  for (const { index, body } of opened.configurations) {
    if (index <= checkpoint.configurationIndex || index > opened.log.locations.lastIndex) continue;
    found.push({ index, configuration: parse(body.toString()) });
  }
  return found;
}

function configurationIn({ configuration }: Checkpoint): Configuration {
  return configuration === "" ? { voters: [], learners: [] } : parse(configuration);
}

function parse(text: string): Configuration {
  const configuration = parseConfiguration(text);
  if (configuration === undefined) {
    throw new DamageError("raft", 0, "a configuration can't be read");
  }
  return configuration;
}

/**
 * Bootstraps a cluster by writing its first two entries: the configuration, and the settings that
 * all members must share (rule R-M9).
 */
async function found(
  log: RaftLogStore,
  { settings, member }: { readonly settings: Settings; readonly member: Member },
  timestampMs: number,
): Promise<void> {
  const configuration: Configuration = { voters: [member], learners: [] };
  const data = Buffer.alloc(0);
  const first = frameOf({ index: 1, term: 1, kind: "configuration", configuration, data });
  const second = encodeSettings(settings, timestampMs);
  stampSlot(second, 2, 1);
  await new Promise<void>((resolve) => {
    log.append(
      {
        hardState: { term: 1, vote: "" },
        truncateFrom: 1,
        frames: [
          { index: 1, term: 1, frame: first },
          { index: 2, term: 1, frame: second },
        ],
      },
      resolve,
    );
  });
}
