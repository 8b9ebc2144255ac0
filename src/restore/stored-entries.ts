/**
 * Reads the entries after the checkpoint from the Raft log of a stopped node.
 *
 * It changes nothing on disk. It uses the same rules as a starting node to check that the log fits
 * the checkpoint (storage/checkpoint/checkpoint-check.ts).
 */
import type { Entry } from "../raft/index.ts";
import { decodeEntry } from "../replica/entry-frame.ts";
import {
  checkCovered,
  checkFollows,
  isReplacedBySnapshot,
} from "../storage/checkpoint/checkpoint-check.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import { DamageError } from "../storage/damage.ts";
import { readWholeFile } from "../storage/disk/disk.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { findFileId, readHeader } from "../storage/frame.ts";
import {
  raftFileHeaderBytes,
  readRaftFileHeader,
  sequenceOf,
} from "../storage/raft-log/raft-file.ts";
import { salvageRaftLog } from "../storage/raft-log/raft-log-recovery.ts";
import type { FoundLog } from "../storage/raft-log/raft-log-recovery.ts";
import { raftLogDefaults } from "../storage/raft-log/raft-log.ts";

/** The last entry that a node has in its log, or that its checkpoint covers. */
export interface LogEnd {
  readonly index: number;
  readonly term: number;
}

/**
 * Finds the last entry in the checkpoint or the log.
 *
 * @throws DamageError if entries are missing between the two.
 */
export function logEnd({ locations, coveredIndex }: FoundLog, checkpoint: Checkpoint): LogEnd {
  const { appliedIndex, appliedTerm } = checkpoint;
  checkCovered(coveredIndex, checkpoint);
  checkFollows(locations, checkpoint);
  if (locations.isEmpty || isReplacedBySnapshot(locations, checkpoint)) {
    return { index: appliedIndex, term: appliedTerm };
  }
  return { index: locations.lastIndex, term: locations.at(locations.lastIndex)?.term ?? 0 };
}

/** The entries after the checkpoint and before an index. @throws DamageError, DiskError */
export async function* entriesAfter(
  disk: Disk,
  found: FoundLog,
  checkpoint: Checkpoint,
  beforeIndex = Infinity,
): AsyncGenerator<Entry, void, undefined> {
  const last = Math.min(logEnd(found, checkpoint).index, beforeIndex - 1);
  let open: { readonly path: string; readonly bytes: Buffer } | undefined;
  for (let index = checkpoint.appliedIndex + 1; index <= last; index += 1) {
    const location = found.locations.at(index);
    const file = found.files.find(({ sequence }) => sequence === location?.sequence);
    if (location === undefined || file === undefined) {
      throw new DamageError("raft", 0, `entry ${String(index)} is missing`);
    }
    if (open?.path !== file.path) {
      open = { path: file.path, bytes: await readWholeFile(disk, file.path) };
    }
    const entry = decodeEntry(open.bytes, location.position)?.entry;
    if (entry?.index !== index) {
      throw new DamageError(file.path, location.position, `entry ${String(index)} is damaged`);
    }
    yield entry;
  }
}

/**
 * Reads a Raft log up to its first damage. Ignores damage in files before the checkpoint's file.
 */
export async function salvageAfter(
  disk: Disk,
  { raftFile = 0 }: Checkpoint,
): ReturnType<typeof salvageRaftLog> {
  return salvageRaftLog(disk, raftLogDefaults.directory, { neededFrom: raftFile });
}

/** The intact entries beyond the end of a damaged log. They can't be applied after a gap. */
export async function* entriesBeyond(
  disk: Disk,
  end: LogEnd,
): AsyncGenerator<Entry, void, undefined> {
  const { directory } = raftLogDefaults;
  for (const name of await disk.list(directory)) {
    const sequence = sequenceOf(name);
    if (sequence === undefined) continue;
    const bytes = await readWholeFile(disk, `${directory}/${name}`);
    const salt = saltOf(bytes, sequence);
    if (salt === undefined) continue;
    for (let at = findFileId(bytes, 0, salt); at >= 0; at = findFileId(bytes, at + 1, salt)) {
      const entry = decodeEntry(bytes, at)?.entry;
      if (entry !== undefined && entry.index > end.index && entry.term >= end.term) yield entry;
    }
  }
}

/** Reads a Raft file's salt from its header or, if that is damaged, from its first frame. */
function saltOf(bytes: Buffer, sequence: number): number | undefined {
  try {
    return readRaftFileHeader("", bytes, sequence).salt;
  } catch (error) {
    if (!(error instanceof DamageError)) throw error;
    return readHeader(bytes, raftFileHeaderBytes)?.fileId;
  }
}
