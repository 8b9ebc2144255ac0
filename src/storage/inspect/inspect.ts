/**
 * Checks every checksum in the data directory of a stopped node, without changing anything.
 *
 * The report says what each file contains, and lists faults by file and position. A torn tail, a
 * missing index or a segment that no checkpoint names isn't a fault, because a start takes care of
 * it.
 *
 * This code must never write into the directory. The lock is a LevelDB database, which writes when
 * it's opened, so this code doesn't try to take the lock. While a node is running, the files change
 * during the inspection, and the report is unreliable.
 */
import {
  checkCovered,
  checkFollows,
  checkHolds,
  checkTerm,
} from "../checkpoint/checkpoint-check.ts";
import { allSegments } from "../checkpoint/checkpoint.ts";
import type { Checkpoint } from "../checkpoint/checkpoint.ts";
import { readCheckpointFiles } from "../checkpoint/leveldb-checkpoint.ts";
import { isEvicted } from "../commit-log/segment.ts";
import { readWholeFile } from "../disk/disk.ts";
import type { Disk } from "../disk/disk.ts";
import { NodeDisk } from "../disk/node-disk.ts";
import { frameBody, frameKinds } from "../frame.ts";
import { identityFaults, readIdentity, refuseLostIdentity } from "../identity.ts";
import type { Identity } from "../identity.ts";
import { markFileName } from "../raft-log/durable-mark.ts";
import { readRaftFileHeader, scanRaftFile, sequenceOf } from "../raft-log/raft-file.ts";
import type { ScannedFile } from "../raft-log/raft-file.ts";
import { checkReaches, findRaftLog } from "../raft-log/raft-log-recovery.ts";
import type { FoundLog } from "../raft-log/raft-log-recovery.ts";
import { raftLogDefaults } from "../raft-log/raft-log.ts";
import { inspectLogs } from "./inspect-logs.ts";
import { Report } from "./inspect-report.ts";
import type { Inspection, StoredState } from "./inspect-report.ts";

const checkpointDirectory = "checkpoint";
const raftDirectory = raftLogDefaults.directory;

/**
 * Inspects a data directory.
 *
 * @param directory The data directory of a stopped node.
 * @throws DiskError if a file can't be read at all; NewerFormatError.
 */
export async function inspectDirectory(directory: string): Promise<Inspection> {
  const disk = new NodeDisk(directory, "read");
  const report = new Report();
  const names = await disk.list("");
  if (names.length === 0) {
    report.say("The directory is empty or doesn't exist.");
    return report;
  }
  for (const { file, position, what } of await identityFaults(disk)) {
    report.fault(file, position, what);
  }
  const identity = await report.attempt(() => readIdentity(disk));
  sayIdentity(report, identity);
  await report.attempt(() => refuseLostIdentity(disk));
  const checkpoint = await inspectCheckpoint(disk, report);
  const raft = await inspectRaftLog(disk, report);
  report.held = { identity, checkpoint, raft };
  await checkFit(report, report.held);
  await inspectLogs(disk, report, checkpoint);
  if (names.includes("incoming")) {
    const count = (await disk.list("incoming")).length;
    report.say(`incoming: ${String(count)} files of an incomplete snapshot`);
  }
  return report;
}

function sayIdentity(report: Report, identity: Identity | undefined): void {
  if (identity === undefined) {
    report.say("identity: none");
    return;
  }
  const cluster = identity.clusterId ?? "none yet";
  report.say(`identity: node ${identity.nodeId}, cluster ${cluster}`);
}

async function inspectCheckpoint(disk: Disk, report: Report): Promise<Checkpoint | undefined> {
  const found = await report.attempt(() => readCheckpointFiles(disk, checkpointDirectory));
  if (found === undefined) return undefined;
  const loaded = found.checkpoint;
  if (loaded === undefined) {
    report.say(`checkpoint: ${found.exists ? "empty" : "none"}`);
    return undefined;
  }
  const { appliedIndex, appliedTerm, startOffset, endOffset, segments } = loaded;
  const { clusterId, segmentBytes } = loaded;
  report.say(
    `checkpoint: applied up to index ${String(appliedIndex)} of term ${String(appliedTerm)}, ` +
      `start offset ${String(startOffset)}, end offset ${String(endOffset)}, ` +
      `${String(segments.length)} segments, ` +
      `segment size ${String(segmentBytes)}, cluster ${clusterId === "" ? "none yet" : clusterId}`,
  );
  const { cursors, queues, named: { logs = [] } = {} } = loaded;
  report.say(
    `checkpoint: ${String(logs.length)} named logs, ` +
      `${String(allSegments(loaded).length)} segments in all logs, ` +
      `${String(cursors.length)} cursors, ${String(queues.length)} queues`,
  );
  if (loaded.bucket !== undefined) {
    const { address = "none yet" } = loaded.bucket;
    const count = allSegments(loaded).filter(isEvicted).length;
    const more = "run proglog bucket check to verify them";
    report.say(`checkpoint: bucket ${address}, ${count} evicted segments; ${more}`);
  }
  if (loaded.configurationIndex > 0) {
    const { configurationIndex, configuration } = loaded;
    report.say(
      `checkpoint: configuration of index ${String(configurationIndex)}: ${configuration}`,
    );
  }
  return loaded;
}

/** Checks each file by itself, and then reads all of them as a start would. */
async function inspectRaftLog(disk: Disk, report: Report): Promise<FoundLog | undefined> {
  const names = await disk.list(raftDirectory);
  for (const name of names) {
    const sequence = sequenceOf(name);
    const path = `${raftDirectory}/${name}`;
    if (sequence !== undefined) await inspectRaftFile(disk, report, path, sequence);
    else if (name !== markFileName) report.say(`${path}: not part of the Raft log`);
  }
  const found = await report.attempt(() => findRaftLog(disk, raftDirectory));
  if (found === undefined) return undefined;
  const { locations, hardState, tornBytes, configurations } = found;
  const { term, vote } = hardState;
  const held = locations.isEmpty
    ? "no entries"
    : `entries ${String(locations.firstIndex)} to ${String(locations.lastIndex)}`;
  const voted = vote === "" ? "no vote" : `vote for ${vote}`;
  report.say(`Raft log: ${held}, term ${String(term)}, ${voted}`);
  for (const { index, body } of configurations) {
    report.say(`Raft log: configuration at index ${String(index)}: ${body.toString()}`);
  }
  if (tornBytes > 0) {
    report.say(
      "Raft log: a torn tail (an incomplete write) from a crash; the next start discards it",
    );
  }
  return found;
}

async function inspectRaftFile(
  disk: Disk,
  report: Report,
  path: string,
  sequence: number,
): Promise<void> {
  const bytes = await readWholeFile(disk, path);
  const scanned = await report.attempt(() => {
    const { salt } = readRaftFileHeader(path, bytes, sequence);
    return scanRaftFile(path, bytes, salt);
  });
  if (scanned === undefined) {
    report.say(`${path}: ${String(bytes.length)} bytes, damaged`);
    return;
  }
  const remains = scanned.hasRemains ? ", frames after the end" : "";
  report.say(
    `${path}: ${String(bytes.length)} bytes, ${summaryOf(scanned, bytes)}, ` +
      `ends at ${String(scanned.end)}${remains}`,
  );
}

const kindNames = new Map<number, string>(
  Object.entries(frameKinds).map(([name, kind]) => [kind, name]),
);

/** Counts the frames of each kind, and adds the ranges of entries and terms, and the last vote. */
function summaryOf({ frames }: ScannedFile, bytes: Buffer): string {
  if (frames.length === 0) return "no frames";
  const counts = new Map<string, number>();
  let indexMin = Infinity;
  let indexMax = 0;
  let termMin = Infinity;
  let termMax = 0;
  let vote = "";
  for (const { header, position } of frames) {
    const kind = kindNames.get(header.kind) ?? "";
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    if (header.kind === frameKinds.hardState) {
      vote = frameBody(bytes, position, header).toString();
      termMin = Math.min(termMin, header.term);
      termMax = Math.max(termMax, header.term);
    } else if (header.kind < frameKinds.hardState || header.kind === frameKinds.writes) {
      indexMin = Math.min(indexMin, header.key);
      indexMax = Math.max(indexMax, header.key);
    }
  }
  const kinds = [...counts].map(([kind, count]) => `${String(count)} ${kind}`).join(", ");
  const entries = indexMax === 0 ? "" : `, entries ${String(indexMin)} to ${String(indexMax)}`;
  const voted = vote === "" ? "no vote" : `vote for ${vote}`;
  const span = `${String(termMin)} to ${String(termMax)}`;
  const terms = `hard states of terms ${span}, ${voted} at the end`;
  return `${String(frames.length)} frames (${kinds})${entries}, ${terms}`;
}

/** Checks that the parts fit together, as a start does. */
async function checkFit(
  report: Report,
  { identity, checkpoint, raft }: StoredState,
): Promise<void> {
  if (raft === undefined) return;
  const isBare = raft.files.length === 0 && raft.unused.length === 0;
  if (identity?.hasLog === true && isBare) {
    report.fault(raftDirectory, 0, "the files of the Raft log are missing");
  }
  const isReported = report.faults.some(({ file }) => file.startsWith(checkpointDirectory));
  if (identity?.hasCheckpoint === true && checkpoint === undefined && !isReported) {
    report.fault("checkpoint", 0, "the checkpoint is missing");
  }
  if (checkpoint === undefined) return;
  const checks = [
    () => checkReaches(raft, checkpoint.raftFile ?? 0),
    () => checkTerm(raft.hardState.term, checkpoint),
    () => checkFollows(raft.locations, checkpoint),
    () => checkHolds(raft.locations, checkpoint),
    () => checkCovered(raft.coveredIndex, checkpoint),
  ];
  for (const check of checks) await report.attempt(check);
}
