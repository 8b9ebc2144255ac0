/**
 * Backups of a whole cluster. Such a backup is a snapshot in the form of a backup file, so it has
 * all state as of one entry, and shares the node's rate limit for snapshots.
 *
 * Invariant: while a backup is being sent, the node keeps the files of trimmed records and deleted
 * logs. So the backup ends if its reader stops reading, or if the disk needs that space.
 */
import { unlessAborted } from "../../common/abort.js";
import { lossAdvice } from "../../common/api/damage.js";
import { settingsInFormat } from "../../common/api/queues/settings.js";
import { assert, present } from "../../common/assert.js";
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { formatFor } from "../../common/formats.js";
import type { Random } from "../../common/random.js";
import type { Replica } from "../../replica/replica.js";
import type { SnapshotSender } from "../../replica/snapshot/snapshot-sender.js";
import { withNarrowKeys } from "../../state-machine/log-table.js";
import {
  withOlderQueues,
  withoutEvents,
  withoutPriorities,
} from "../../state-machine/queues/table.js";
import { BackupWriter, backupHeaderBytes } from "../../storage/backup-file.js";
import type { BackupReader, BackupSink } from "../../storage/backup-file.js";
import { decodeCheckpoint } from "../../storage/checkpoint/checkpoint-text.js";
import { allSegments, formatOf, formatVersionMax } from "../../storage/checkpoint/checkpoint.js";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.js";
import type { QueueRow } from "../../storage/checkpoint/rows.js";
import { generationOf } from "../../storage/commit-log/segment.js";
import { DamageError } from "../../storage/damage.js";

/** Maximum number of backups that a node sends at the same time. */
const backupCountMax = 2;
/** Maximum bytes that are handed to the reader at once. */
const pieceBytesMax = 1024 * 1024;
/** How long the reader may take for one piece. */
const stallMsMax = 5 * 60_000;

export interface ClusterBackupsParts {
  readonly replica: Pick<Replica, "confirm" | "appliedIndex" | "logs" | "budget"> & {
    readonly disk: Pick<Replica["disk"], "isLow">;
  };
  readonly sending: Pick<SnapshotSender, "send">;
  readonly clock: Clock;
  readonly random: Random;
}

export class ClusterBackups {
  readonly #parts: ClusterBackupsParts;
  #count = 0;

  constructor(parts: ClusterBackupsParts) {
    this.#parts = parts;
  }

  /**
   * Sends a backup with everything that was acknowledged before the call.
   *
   * @param formatMax The newest disk format that the caller can read.
   * @throws ProglogError; what the sink throws.
   */
  async send(sink: BackupSink, formatMax = formatVersionMax): Promise<void> {
    if (this.#count >= backupCountMax) {
      throw new ProglogError("overloaded", "The node is sending too many backups.");
    }
    this.#count += 1;
    const { removal } = this.#parts.replica.logs;
    const { brokenCount } = removal;
    const release = removal.hold("backup");
    try {
      await this.#write(formatMax, async (bytes) => {
        for (let at = 0; at < bytes.length; at += pieceBytesMax) {
          await this.#sendPiece(sink, bytes.subarray(at, at + pieceBytesMax));
        }
      });
    } catch (error) {
      if (removal.brokenCount > brokenCount) throw tooFull();
      throw error instanceof DamageError ? damaged(error) : error;
    } finally {
      release();
      this.#count -= 1;
    }
  }

  async #write(formatMax: number, sink: BackupSink): Promise<void> {
    const { replica, sending, clock, random } = this.#parts;
    const takenMs = clock.wallNow();
    await replica.confirm();
    let writer: BackupWriter | undefined;
    const request = { indexMin: replica.appliedIndex, held: [], isWhole: true };
    for await (const part of sending.send(request)) {
      if (part.kind === "chunk") {
        await present(writer, "the checkpoint comes first").addSegmentBytes(part.chunk.data);
        continue;
      }
      const origin = { clusterId: part.checkpoint.clusterId, startOffset: 0, takenMs };
      const state = inFormat(formatMax, part.checkpoint);
      writer = new BackupWriter(sink, random, origin);
      await writer.addCheckpoint(state, (work) => replica.budget.lane("background").take(work));
    }
    await present(writer, "a snapshot has a checkpoint").finish();
  }

  async #sendPiece(sink: BackupSink, piece: Buffer): Promise<void> {
    const { replica, clock } = this.#parts;
    if (replica.disk.isLow && replica.logs.hasTrimmed) throw tooFull();
    const stalled = new AbortController();
    const timer = clock.setTimer(stallMsMax, () => {
      stalled.abort(
        new ProglogError(
          "unavailable",
          "The client didn't read from the backup stream for five minutes.",
        ),
      );
    });
    try {
      await unlessAborted(sink(piece), stalled.signal);
    } finally {
      timer.cancel();
    }
  }
}

function damaged({ file, what }: DamageError): ProglogError {
  const fact = `The segment ${file} is damaged: ${what}.`;
  const rest =
    "After that, a backup will include all other records. Until then, back up other " +
    "logs with --log.";
  return new ProglogError("data-damaged", `${fact} ${lossAdvice} ${rest}`);
}

function tooFull(): ProglogError {
  const detail = "The node's disk is too full to keep deleted records for the backup.";
  return new ProglogError("disk-full", detail);
}

/**
 * Converts a checkpoint to an older format, so that an older CLI can still take backups after the
 * cluster is upgraded.
 */
export function inFormat(formatMax: number, state: Checkpoint): Checkpoint {
  if (formatOf(state) <= formatMax) return state;
  // `inFormat3` refuses the limits of format 4, instead of dropping them.
  const format = Math.max(formatMax, formatFor.newerQueues);
  const queues = state.queues.map((row) => ({
    ...row,
    settings: settingsInFormat(format, row.settings),
  }));
  let older: Checkpoint = { ...state, queues, format: formatMax };
  if (formatMax < formatFor.wideKeys) older = withNarrowKeys(older);
  if (formatMax < formatFor.queueEvents) older = withoutEvents(older);
  if (formatMax < formatFor.jobOptions) older = withoutPriorities(older);
  if (formatMax < formatFor.jobOutcomes) older = withOlderQueues(older);
  return formatMax < formatFor.statedFormat ? inFormat3(older) : older;
}

/**
 * For release 0.3.0. Only the members of groups are left out, which a restore drops anyway.
 *
 * @throws ProglogError `unsafe-change` if the cluster has something that 0.3.0 would lose.
 */
function inFormat3(checkpoint: Checkpoint): Checkpoint {
  const { format: _, wipes: _wipes, ...state } = checkpoint;
  const isNewer = ({ settings: { activeMax = 0, startsMax = 0, only } }: QueueRow): boolean =>
    activeMax + startsMax > 0 || only === "newest";
  if (state.schedules.length > 0 || state.queues.some(isNewer)) {
    const detail =
      "The cluster has schedules or queue settings that this version of the command " +
      "doesn't support.";
    throw new ProglogError("unsafe-change", `${detail} Upgrade the command.`, { retryable: false });
  }
  const settings = [
    state.named?.defaultRetention,
    ...(state.named?.logs ?? []).map(({ row }) => row),
  ];
  const hasRemovals =
    state.compactions.length + state.erasures.length > 0 ||
    settings.some((one) => one?.compact === true) ||
    generationOf(allSegments(checkpoint)) > 0;
  if (hasRemovals) {
    const detail =
      "The cluster has compaction or erasures, which this version of the command doesn't support.";
    throw new ProglogError("unsafe-change", `${detail} Upgrade the command.`, { retryable: false });
  }
  return { ...state, groups: [], groupMembers: [] };
}

/** The checkpoint in a backup of a cluster. @throws DamageError */
export function checkpointIn({ contents, path }: BackupReader): Checkpoint {
  assert(contents.kind === "cluster", "only a backup of a cluster has a checkpoint");
  const checkpoint = decodeCheckpoint(contents.checkpoint);
  if (checkpoint !== undefined) return checkpoint;
  throw new DamageError(path, backupHeaderBytes, "the checkpoint can't be read");
}

/** How much a backup of a cluster holds. */
export interface ClusterCounts {
  /** Includes the default log. */
  readonly logCount: number;
  readonly cursorCount: number;
  readonly queueCount: number;
  /** Records in all logs. */
  readonly count: number;
}

/** Counts what a checkpoint holds. */
export function countsOf(checkpoint: Checkpoint): ClusterCounts {
  const { cursors, queues, named: { logs = [] } = {} } = checkpoint;
  const states = [checkpoint, ...logs.map(({ state }) => state)];
  const count = states.reduce((sum, state) => sum + state.endOffset - state.startOffset, 0);
  return { logCount: states.length, cursorCount: cursors.length, queueCount: queues.length, count };
}
