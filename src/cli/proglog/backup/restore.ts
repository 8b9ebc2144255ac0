/**
 * `proglog restore FILE --data-dir DIR`: makes the data directory of a new cluster from a backup.
 *
 * No node has to run for this. The directory must be empty for the first restore. Further restores
 * can add named logs, as long as no node has run with the directory. A restore that fails leaves
 * nothing. `proglog-node start --data-dir DIR` then starts the new cluster.
 */
import { rmdir } from "node:fs/promises";
import { join, resolve } from "node:path";

import { missingPaths, preservingOwner } from "../../../agent/file-ownership.ts";
import { restore as restoreInto } from "../../../restore/restore.ts";
import type { Restored, RestoreParts } from "../../../restore/restore.ts";
import { flagOf, nodeOptions, parseOption } from "../../../agent/options/options.ts";
import type { NodeOptions } from "../../../agent/options/options.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { checkpointIn, countsOf } from "../../../service/logs/cluster-backups.ts";
import { BackupReader, chunksOf } from "../../../storage/backup-file.ts";
import type { Checkpoint, DefaultRetention } from "../../../storage/checkpoint/checkpoint.ts";
import { LevelDbCheckpointStore } from "../../../storage/checkpoint/leveldb-checkpoint.ts";
import { NodeDisk } from "../../../storage/disk/node-disk.ts";
import { quoted } from "../../shell-quoting.ts";
import { isOn, textOf } from "../flags.ts";
import { fileOf, openBackup, pipeName, withDiskErrors } from "./backup-location.ts";
import { BackupProgress } from "./backup-progress.ts";
import { countsText } from "./backup.ts";
import type { BackupContext } from "./backup.ts";

const optionKeys = [
  "dataDir",
  "nodeName",
  "segmentBytes",
  "advertiseRpcAddr",
  "advertiseHttpAddr",
] as const satisfies readonly (keyof NodeOptions)[];

export interface RestoreOptions extends Partial<Pick<NodeOptions, (typeof optionKeys)[number]>> {
  readonly file: string;
  readonly dataDir: string;
  /** The log that gets the records. Default: the one that was saved. */
  readonly logName?: string | undefined;
  /** `--retention` or `--no-retention`; undefined if the operator hasn't chosen. */
  readonly keepsRetention?: boolean | undefined;
  /** True if the new cluster replaces the one that was saved. */
  readonly replacesSource?: boolean;
  readonly json?: boolean;
}

/** Reads the command's flags from what yargs parsed. @throws UsageError */
export function restoreOptions(split: Readonly<Record<string, unknown>>): RestoreOptions {
  const given: Record<string, unknown> = {};
  for (const key of optionKeys) {
    const flag = flagOf(key);
    if (split[flag] !== undefined) given[key] = parseOption(key, split[flag], `--${flag}`);
  }
  const { dataDir, ...rest } = given as Partial<NodeOptions>;
  if (dataDir === undefined) throw new UsageError("restore needs --data-dir.");
  const logName = textOf(split, "log");
  const flags = {
    keepsRetention: "retention" in split ? isOn(split, "retention") : undefined,
    replacesSource: split["replace"] === true,
    json: split["json"] === true,
  };
  return { ...rest, file: fileOf(split), dataDir, logName, ...flags };
}

export interface RestoreContext extends BackupContext {
  readonly hostname: string;
  /** Standard input, for the file `-`. @throws UsageError if it is a terminal. */
  readonly openInput: () => AsyncIterable<Buffer>;
}

/**
 * Runs the command.
 *
 * @throws UsageError; DamageError for an incomplete or damaged backup; ProglogError if the disk
 *   fails or is full; the signal's reason.
 */
export async function restore(options: RestoreOptions, context: RestoreContext): Promise<Restored> {
  const { print, note, openInput } = context;
  const { file, json, dataDir } = options;
  const saved = file === pipeName ? undefined : await openBackup(file);
  try {
    const backup = await (saved === undefined
      ? BackupReader.open("Standard input", openInput())
      : withDiskErrors(file, async () => BackupReader.open(saved.path, chunksOf(saved))));
    const backupBytes = await saved?.size();
    const keepsSize = backup.contents.kind === "cluster" && options.segmentBytes === undefined;
    const restored = await intoDirectory(options, context, async (parts, progress) =>
      restoreInto({
        ...parts,
        ...(keepsSize && { segmentBytes: checkpointIn(backup).segmentBytes }),
        backup,
        backupBytes,
        logName: options.logName,
        onProgress: (bytes) => progress.at("Restoring", bytes, backupBytes),
      }),
    );
    for (const line of notesOf(backup, restored, options)) note(line);
    print(json === true ? jsonOf(resolve(dataDir), restored) : lineOf(dataDir, restored));
    return restored;
  } finally {
    await saved?.close();
  }
}

/** Runs a restore of any kind. If it fails, the directories that it has created go. */
export async function intoDirectory<Result>(
  options: RestoreOptions,
  { clock, random, signal, hostname, showProgress }: RestoreContext,
  write: (parts: Omit<RestoreParts, "backup">, progress: BackupProgress) => Promise<Result>,
): Promise<Result> {
  const {
    file: _file,
    json: _json,
    logName: _log,
    keepsRetention,
    replacesSource,
    ...given
  } = options;
  const { dataDir, nodeName, raftLogFileBytes, segmentBytes, ...node } = nodeOptions(
    given,
    hostname,
  );
  const missing = missingPaths(resolve(dataDir));
  const disk = new NodeDisk(dataDir);
  const progress = new BackupProgress(clock, showProgress);
  const parts = {
    ...{ disk, keepsRetention, clock, random, signal, nodeName, raftLogFileBytes, segmentBytes },
    replacesSource,
    rpcAddr: node.advertiseRpcAddr,
    httpAddr: node.advertiseHttpAddr,
    openCheckpoints: async () =>
      LevelDbCheckpointStore.open(join(disk.rootDirectory, "checkpoint")),
  };
  try {
    return await withDiskErrors(options.dataDir, async () =>
      preservingOwner(dataDir, async () => write(parts, progress)),
    );
  } catch (error) {
    // This fails for a directory that wasn't created, or that somebody else has filled.
    for (const directory of missing) await rmdir(directory).catch(() => undefined);
    throw error;
  } finally {
    progress.end();
  }
}

/** What the user may not expect. */
function* notesOf(
  { contents }: BackupReader,
  { logName, checkpoint }: Restored,
  options: RestoreOptions,
): Generator<string, void, undefined> {
  const saved = contents.kind === "log" ? contents.log : undefined;
  if (saved !== undefined && saved.name !== (options.logName ?? "default")) {
    const where =
      logName === saved.name ? "that log, not into default" : `the log ${logName ?? ""}`;
    yield `This is a backup of the log ${saved.name}. Its records went into ${where}.`;
  }
  yield* replacementNote(checkpoint);
  yield* retentionNote(contents.kind === "log" ? [saved] : settingsIn(checkpoint), options);
}

/** Confirms `--replace`, which changes where running programs write. */
export function* replacementNote({ restored }: Checkpoint): Generator<string, void, undefined> {
  const id = restored?.recoveredFrom?.[0];
  if (id !== undefined) yield `The new cluster replaces ${id}. Keep that cluster's nodes stopped.`;
}

/** The settings of all logs. */
export function settingsIn({ named }: Checkpoint): (DefaultRetention | undefined)[] {
  return [named?.defaultRetention, ...(named?.logs ?? []).map(({ row }) => row)];
}

/** Says that the oldest records may expire as soon as the node starts, unless that was chosen. */
export function* retentionNote(
  settings: readonly (DefaultRetention | undefined)[],
  options: RestoreOptions,
): Generator<string, void, undefined> {
  if (options.keepsRetention === undefined && settings.some((one) => (one?.retentionMs ?? 0) > 0)) {
    const remedy = "To keep them, restore with --no-retention.";
    yield `Retention was restored too: the node deletes expired records when it starts. ${remedy}`;
  }
}

function jsonOf(dataDir: string, restored: Restored): string {
  const { backup, nodeId, clusterId, logName, checkpoint } = restored;
  const { startOffset, endOffset, count, takenMs } = backup;
  const what = logName === undefined ? countsOf(checkpoint) : { startOffset, endOffset, count };
  const source = { backupClusterId: backup.clusterId, takenAt: new Date(takenMs).toISOString() };
  return JSON.stringify({ dataDir, clusterId, nodeId, ...what, ...source });
}

function lineOf(dataDir: string, { backup, clusterId, logName, checkpoint }: Restored): string {
  const records = `${String(backup.count)} records, the next offset is ${String(backup.endOffset)}`;
  const what = logName === undefined ? countsText(countsOf(checkpoint)) : records;
  const where = logName === undefined || logName === "default" ? "" : `log ${logName} of `;
  return `${dataDir}: ${where}new cluster ${clusterId} with ${what}. ${startLine(dataDir)}`;
}

/** Says how to start the restored node. More flags may follow. */
export function startLine(dataDir: string): string {
  const join = "If it will have other nodes, give it --join with the addresses of all nodes.";
  return `${join} Start it with proglog-node --data-dir ${quoted(dataDir.replace(/^-/, "./-"))}`;
}
