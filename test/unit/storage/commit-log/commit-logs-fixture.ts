/** Named logs of one node on a simulated disk. Each test that opens some must close them. */
import { crc32 } from "node:zlib";

import { expect } from "vitest";

import { decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import type { CommitLogOptions } from "../../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import type { SegmentId } from "../../../../src/storage/commit-log/segment.ts";
import type { CrashMode, SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { manualClock, quickDisk } from "../simulated.ts";
import type { ManualClock } from "../simulated.ts";

const segmentBytes = 1000;

export interface Node {
  readonly disk: SimulatedDisk;
  readonly clock: ManualClock;
  readonly logs: CommitLogs;
  readonly failures: Error[];
  readonly damaged: SegmentId[];
}

const opened: Node[] = [];

/** Closes all logs that were opened. None of them may have failed. */
export async function closeAll(): Promise<void> {
  for (const { logs, failures } of opened.splice(0)) {
    await logs.close();
    expect(failures).toEqual([]);
  }
}

export async function open(
  disk = quickDisk(),
  checkpoint = emptyCheckpoint,
  options: Partial<CommitLogOptions> = {},
): Promise<Node> {
  const clock = manualClock();
  const failures: Error[] = [];
  const logs = await CommitLogs.open(
    disk,
    clock,
    checkpoint,
    { ...commitLogDefaults, tailCacheBytes: 0, ...options },
    (error) => failures.push(error),
  );
  const damaged: SegmentId[] = [];
  logs.onDamage((segment) => damaged.push(segment));
  const node = { disk, clock, logs, failures, damaged };
  opened.push(node);
  return node;
}

/** Ends a node suddenly, and starts it again from a checkpoint. */
export async function crashed(
  node: Node,
  mode: CrashMode,
  checkpoint: Checkpoint,
  options: Partial<CommitLogOptions> = {},
): Promise<Node> {
  expect(node.failures).toEqual([]);
  // The logs of a dead disk can't be closed.
  opened.splice(opened.indexOf(node), 1);
  return open(node.disk.crash(mode), checkpoint, options);
}

/** Appends one record, as the state machine does. */
export function add({ logs }: Node, log: number, text: string): void {
  const records = encodeRecords([{ value: Buffer.from(text) }]);
  const append = { count: 1, term: 1, timestampMs: 1, records, recordsCrc: crc32(records) };
  logs.at(log).append({ ...append, position: 0 }, segmentBytes);
  logs.appended(log);
}

export async function textsOf({ logs }: Node, log: number): Promise<string[]> {
  const texts: string[] = [];
  const commitLog = logs.at(log);
  while (texts.length < commitLog.endOffset) {
    for (const batch of await commitLog.read(texts.length, 10_000)) {
      for (const { value } of decodeBatch(batch)) texts.push(value.toString());
    }
  }
  return texts;
}

/** What a checkpoint would hold now. */
export function checkpointOf({ logs }: Node): Checkpoint {
  const named = logs
    .all()
    .slice(1)
    .map((log) => ({
      row: { log, name: String(log), retentionBytes: 0, retentionMs: 0 },
      state: logs.stateOf(log),
    }));
  const common = { nextLog: 99, position: 0, defaultRetention: {}, nextCursor: 1, cursors: [] };
  return { ...emptyCheckpoint, ...logs.default.state(), named: { ...common, logs: named } };
}

/** A node that was restarted after it had made these records of log 1 durable. */
export async function restarted(texts: readonly string[]): Promise<Node> {
  const before = await open();
  before.logs.create(1);
  for (const text of texts) add(before, 1, text);
  await before.logs.sync();
  const options = { isRepairable: true };
  return open(before.disk.crash("lose-unsynced"), checkpointOf(before), options);
}

export const long = "x".repeat(600);
