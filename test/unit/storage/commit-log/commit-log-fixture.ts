/**
 * Helpers that fill a commit log and read it back.
 */
import { crc32 } from "node:zlib";

import { decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { emptyCommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import type {
  CommitLog,
  CommitLogOptions,
  CommitLogState,
} from "../../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { manualClock } from "../simulated.ts";
import type { ManualClock } from "../simulated.ts";

/** Large enough for several pairs in an index. */
export const segmentBytes = 16 * 1024;

const valueBytes = 180;

export const smallLog: CommitLogOptions = {
  log: 0,
  directory: "log",
  tailCacheBytes: 2048,
  writeBytesMax: 4096,
  writeBytesMin: 0,
  writeDelayMs: 10,
  unwrittenBytesMax: 8192,
  syncBytes: 64 * 1024,
  fullRetryMs: 500,
  openFilesMax: 4,
  isRepairable: false,
};

/** Keeps no written records in memory, so that reads go to the disk. */
export const uncached: Partial<CommitLogOptions> = { tailCacheBytes: 0 };

export interface OpenCommitLog {
  readonly logs: CommitLogs;
  /** The default log in `logs`. */
  readonly log: CommitLog;
  readonly failures: Error[];
  readonly clock: ManualClock;
}

export async function openCommitLog(
  disk: Disk,
  state: CommitLogState = emptyCommitLog,
  options: Partial<CommitLogOptions> = {},
): Promise<OpenCommitLog> {
  const failures: Error[] = [];
  const clock = manualClock();
  const checkpoint = { ...emptyCheckpoint, ...state };
  const logs = await CommitLogs.open(
    disk,
    clock,
    checkpoint,
    { ...smallLog, ...options },
    (error) => failures.push(error),
  );
  return { logs, log: logs.default, failures, clock };
}

/** Appends records that contain their offsets, as one batch. */
export function add(log: CommitLog, count: number, timestampMs = 1000): number {
  const values = Array.from({ length: count }, (_, at) => {
    return { value: Buffer.from(valueOf(log.endOffset + at)) };
  });
  const records = encodeRecords(values);
  const append = { count, term: 1, timestampMs, records, recordsCrc: crc32(records) };
  return log.append(append, segmentBytes);
}

export function valueOf(offset: number): string {
  return `record ${String(offset)} `.padEnd(valueBytes, ".");
}

/** The values of a batch, after a check of the offsets in them. */
export function valuesOf(batches: readonly RecordBatch[]): string[] {
  return batches.flatMap((batch) =>
    [...decodeBatch(batch)].map((record) => {
      const text = record.value.toString();
      if (!text.startsWith(`record ${String(record.offset)} `)) {
        throw new Error(`offset ${String(record.offset)} holds "${text}"`);
      }
      return text;
    }),
  );
}

/** Reads from an offset to the end, in parts. Every record must contain its own offset. */
export async function readAll(log: CommitLog, from: number, bytesMax = 1000): Promise<number> {
  let offset = from;
  while (offset < log.endOffset) {
    const batches = await log.read(offset, bytesMax);
    if (batches[0]?.offset !== offset) throw new Error(`no batch starts at ${String(offset)}`);
    offset += valuesOf(batches).length;
  }
  return offset;
}
