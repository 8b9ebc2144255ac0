/**
 * Writes the records of a backup to the files of a data directory (restore.ts).
 *
 * The records don't go through the state machine. It never lets timestamps go back, not even from
 * one log to the next, so it would change those of a log that is restored after a newer one.
 */
import { settingsInForce } from "../common/api/log-settings.ts";
import { assert, present } from "../common/assert.ts";
import type { Clock } from "../common/clock.ts";
import { erasuresAmong } from "../common/holes.ts";
import { defaultLogName, withWideKeys } from "../state-machine/log-table.ts";
import type { BackupReader, SavedLog } from "../storage/backup-file.ts";
import { isLocal } from "../storage/checkpoint/checkpoint.ts";
import type { Checkpoint, LogState } from "../storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../storage/commit-log/commit-log.ts";
import { CommitLogs } from "../storage/commit-log/commit-logs.ts";
import { writePieces } from "../storage/commit-log/segment-check.ts";
import { logDirectory, namedDirectory, segmentPath } from "../storage/commit-log/segment.ts";
import type { SegmentRef } from "../storage/commit-log/segment.ts";
import { syncFile, writeAll } from "../storage/disk/disk.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { frameBody } from "../storage/frame.ts";
import { Failing, restoredTerm, syncBytes } from "./offline-logs.ts";

interface SegmentWriting {
  readonly disk: Disk;
  /** Yields the uncompressed bytes of a segment, and throws if they are damaged. */
  readonly bytesOf: (ref: SegmentRef) => AsyncIterable<Buffer>;
  /** Called for each part of the backup. Throws to end the restore. */
  readonly beforeWrite: (bytes: number) => void;
}

export interface RestoreWriting extends SegmentWriting {
  readonly clock: Clock;
  readonly backup: BackupReader;
}

/** Writes a cluster's local segments, in their order. They are durable when this resolves. */
export async function writeCluster(writing: SegmentWriting, checkpoint: Checkpoint): Promise<void> {
  const { disk } = writing;
  await writeSegments(writing, 0, checkpoint.segments);
  await disk.makeDirectory(namedDirectory);
  for (const { row, state } of checkpoint.named?.logs ?? []) {
    if (state.segments.length > 0) await writeSegments(writing, row.log, state.segments);
  }
  await disk.syncDirectory(namedDirectory);
}

async function writeSegments(
  { disk, bytesOf, beforeWrite }: SegmentWriting,
  log: number,
  segments: readonly SegmentRef[],
): Promise<void> {
  await disk.makeDirectory(logDirectory(log));
  for (const ref of segments.filter(isLocal)) {
    const file = await disk.create(segmentPath(ref));
    try {
      let position = 0;
      for await (const chunk of bytesOf(ref)) {
        beforeWrite(chunk.length);
        await writeAll(file, position, chunk);
        position += chunk.length;
      }
      await syncFile(file);
    } finally {
      await file.close();
    }
    if (ref !== segments.at(-1)) await writePieces(disk, ref);
  }
  await disk.syncDirectory(logDirectory(log));
}

/**
 * Writes the records of one log. They are durable when this resolves. Each erasure whose tombstone
 * is among them starts again, because the backup may still have the key's records.
 *
 * @param start A state with advanced counters, and without records in this log.
 * @returns That state with the log.
 */
export async function writeLog(
  writing: RestoreWriting,
  start: Checkpoint,
  saved: SavedLog,
): Promise<Checkpoint> {
  const { disk, clock, backup, beforeWrite } = writing;
  const named = present(start.named, "a restored cluster has its own numbers");
  const log = saved.name === defaultLogName ? 0 : named.nextLog;
  const empty = withLog(start, saved, await emptyLog(writing, log));
  const failing = new Failing();
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const logs = await CommitLogs.open(disk, clock, empty, options, failing.onFailed);
  try {
    let { position } = named;
    let { timestampMs: newestMs } = start;
    let unsynced = 0;
    const erasures = [...start.erasures];
    for await (const { header, frame } of backup.frames()) {
      beforeWrite(frame.length);
      const { count, timestampMs, bodyCrc: recordsCrc } = header;
      const records = frameBody(frame, 0, header);
      const append = { count, term: restoredTerm, timestampMs, records, recordsCrc, position };
      const offset = logs.at(log).append(append, start.segmentBytes);
      assert(offset === header.key, "a restored record keeps its offset");
      logs.appended(log);
      for (const { ordinal } of erasuresAmong(records)) {
        erasures.push({
          log,
          offset: offset + ordinal,
          index: start.appliedIndex,
          atMs: timestampMs,
        });
      }
      position += count;
      newestMs = Math.max(newestMs, timestampMs);
      unsynced += frame.length;
      if (unsynced < syncBytes) continue;
      await failing.unless(logs.sync());
      unsynced = 0;
    }
    await failing.unless(logs.sync());
    const end = { ...start, erasures, timestampMs: newestMs, named: { ...named, position } };
    return withLog(end, saved, logs.stateOf(log));
  } finally {
    await logs.close();
  }
}

/** A log without records. In the default log, an empty segment marks a start above 0. */
async function emptyLog(writing: RestoreWriting, log: number): Promise<LogState> {
  const { startOffset } = writing.backup.origin;
  const ends = { startOffset, endOffset: startOffset };
  if (log !== 0 || startOffset === 0) return { ...ends, segments: [] };
  const segments = [
    { log, baseOffset: startOffset, endOffset: startOffset, bytes: 0, checksum: 0 },
  ];
  await writeSegments(writing, log, segments);
  return { ...ends, segments };
}

function withLog(checkpoint: Checkpoint, saved: SavedLog, state: LogState): Checkpoint {
  const named = present(checkpoint.named, "a restored cluster has its own numbers");
  if (saved.name !== defaultLogName) {
    const logs = [...named.logs, { row: { ...withWideKeys(saved), log: named.nextLog }, state }];
    return { ...checkpoint, named: { ...named, nextLog: named.nextLog + 1, logs } };
  }
  // A stored 0 would override the options of the new nodes.
  const defaultRetention = withWideKeys(settingsInForce(saved));
  return { ...checkpoint, ...state, named: { ...named, defaultRetention } };
}
