/**
 * Handles the entries that `recover` drops: checks that they may be dropped, counts their contents,
 * and keeps a copy of their Raft files (ADR-0016).
 */
import type { Entry } from "../raft/index.ts";
import { decodeConditions, decodeParts } from "../state-machine/command.ts";
import { asideDirectory } from "../storage/damage.ts";
import { readWholeFile, replaceFile } from "../storage/disk/disk.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { kindNameOf } from "../storage/entry-error.ts";
import { hasRecords, readHeader } from "../storage/frame.ts";
import { sequenceOf } from "../storage/raft-log/raft-file.ts";
import { raftLogDefaults } from "../storage/raft-log/raft-log.ts";

/** A summary of the entries that a recovery drops. It includes duplicate and refused appends. */
export interface DroppedEntries {
  readonly firstIndex: number;
  /** The number of entries of each kind. */
  readonly kinds: Record<string, number>;
  /** The number of records, by the id of their log. */
  readonly records: Record<number, number>;
  erasureCount: number;
  /** Entries with appends that couldn't be counted. */
  unreadableCount: number;
}

/** Why a node can't go back to the state before an entry; undefined if it can. */
export function whyNotBefore(
  index: number,
  { commitIndex, lastIndex }: Record<"commitIndex" | "lastIndex", number>,
): string | undefined {
  const fault = `--before-entry can't be ${index}`;
  if (index > lastIndex) return `${fault}, because the node's last entry is ${lastIndex}.`;
  if (index <= commitIndex) {
    return (
      `${fault}, because the node's checkpoint includes the entries up to ${commitIndex}. If the ` +
      "node has been recovered already, start it. Otherwise use another node, or restore a backup."
    );
  }
  return index > 2 ? undefined : `${fault}, because the first two entries create the cluster.`;
}

export function noneDropped(firstIndex: number): DroppedEntries {
  return { firstIndex, kinds: {}, records: {}, erasureCount: 0, unreadableCount: 0 };
}

/** Counts these entries. @returns undefined if there are none. */
export async function allDropped(
  entries: AsyncIterable<Entry>,
): Promise<DroppedEntries | undefined> {
  let dropped: DroppedEntries | undefined;
  for await (const entry of entries) noteDropped((dropped ??= noneDropped(entry.index)), entry);
  return dropped;
}

/** Counts an entry, which may be malformed. */
export function noteDropped(dropped: DroppedEntries, { kind, data }: Entry): void {
  const name = kind === "command" ? kindNameOf(data) : kind;
  dropped.kinds[name] = (dropped.kinds[name] ?? 0) + 1;
  const header = readHeader(data, 0);
  if (header === undefined || !hasRecords(header)) return;
  try {
    for (const { log, count, conditions } of decodeParts(data, header)) {
      dropped.records[log] = (dropped.records[log] ?? 0) + count;
      dropped.erasureCount += decodeConditions(conditions).filter((one) => one.erases).length;
    }
  } catch {
    dropped.unreadableCount += 1;
  }
}

/** Where a cluster's Raft files are kept. Erasures wait until an operator has deleted them. */
export function keptDirectoryOf(clusterId: string): string {
  return `${asideDirectory}/${clusterId}`;
}

/** Makes a durable copy of the Raft files. It can be repeated after a crash. */
export async function keepRaftFiles(disk: Disk, kept: string): Promise<void> {
  const { directory } = raftLogDefaults;
  await disk.makeDirectory(`${kept}/${directory}`);
  for (const parent of ["", asideDirectory, kept]) await disk.syncDirectory(parent);
  for (const name of await disk.list(directory)) {
    if (sequenceOf(name) === undefined) continue;
    const path = `${directory}/${name}`;
    await replaceFile(disk, `${kept}/${path}`, await readWholeFile(disk, path));
  }
}
