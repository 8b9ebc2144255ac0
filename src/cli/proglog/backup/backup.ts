/**
 * `proglog backup FILE`: copies a running cluster, or one of its logs, into a file or a pipe.
 *
 * For one log, the command asks the leader where the log ends, and copies the records up to there
 * from any nodes. For a cluster, one node sends the whole backup. The cluster can keep working
 * meanwhile, and the command's memory doesn't grow with the records.
 *
 * Invariant: a backup starts again only if nothing of it has gone into a pipe.
 */
import { parseInteger } from "../../../agent/options/option-kinds.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { hasCode } from "../../../client/core/support/errors.ts";
import { backOffBeforeRetry } from "../../../client/core/servers/retries.ts";
import { secretsFrom } from "../../../client/grpc/secrets.ts";
import type { SecretOptions } from "../../../client/grpc/secrets.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Random } from "../../../common/random.ts";
import { counted } from "../../../service/explain/types.ts";
import type { ClusterCounts } from "../../../service/logs/cluster-backups.ts";
import { BackupWriter } from "../../../storage/backup-file.ts";
import type { BackupSink, BackupSummary } from "../../../storage/backup-file.ts";
import { isTrimmedError } from "../../../storage/commit-log/trimmed.ts";
import { isRefusal } from "../../../wire/call-errors.ts";
import { credentialsWith } from "../../../wire/credentials.ts";
import { textOf } from "../flags.ts";
import { gatewayHint } from "../gateway-hint.ts";
import { fileOf, keepBackup, locationOf, pipeName, withDiskErrors } from "./backup-location.ts";
import { BackupProgress, roundBytes } from "./backup-progress.ts";
import { SourceError, copyCluster } from "./cluster-source.ts";
import { copyLog } from "./log-copy.ts";
import { LogSource } from "./log-source.ts";
import { removeAbandonedTempFiles } from "./temp-files.ts";

/** How often the copy of a log starts, if records are deleted that it is about to read. */
const startsMax = 5;
/** The pause before the nodes are asked again, after all have failed. */
const roundPauseMs = 250;

export interface BackupOptions {
  readonly file: string;
  /** gRPC addresses of some nodes. */
  readonly servers: readonly string[];
  readonly secrets?: SecretOptions | undefined;
  /** False: connect only to `servers`. */
  readonly discovery?: boolean | undefined;
  /** How long to wait for the cluster. */
  readonly timeoutMs?: number | undefined;
  /** The one log to copy. Default: the whole cluster. */
  readonly logName?: string | undefined;
  /** First offset to copy; default: the start of the log. */
  readonly from?: number | undefined;
  readonly json?: boolean | undefined;
}

/** What backup and restore need from the process. */
export interface BackupContext {
  readonly clock: Clock;
  readonly random: Random;
  /** Prints a line on standard output. */
  readonly print: (line: string) => void;
  /** Prints a line on standard error. */
  readonly note: (line: string) => void;
  /** Replaces the last line on standard error; undefined if that isn't a terminal. */
  readonly showProgress?: ((line: string) => void) | undefined;
  /** Aborts the command, which then removes its unfinished files. */
  readonly signal: AbortSignal;
}

/** Reads the command's flags from what yargs parsed. @throws UsageError */
export function backupOptions(
  split: Readonly<Record<string, unknown>>,
  servers: readonly string[],
): BackupOptions {
  const given = split["from"];
  const from = parseInteger(given, { range: [0, Number.MAX_SAFE_INTEGER] });
  if (given !== undefined && from === undefined) {
    throw new UsageError(`--from can't be ${JSON.stringify(given)}; it takes an offset.`);
  }
  // PROGLOG_LOG doesn't apply. Otherwise a variable for other commands would shrink the backup.
  const logName = textOf(split, "log");
  if (split["all"] === true && (from !== undefined || logName !== undefined)) {
    throw new UsageError("--all saves every log from its start; leave out --log and --from.");
  }
  if (from !== undefined && logName === undefined) {
    throw new UsageError("--from is an offset of one log; name that log with --log.");
  }
  return { file: fileOf(split), servers, logName, from, json: split["json"] === true };
}

/** What `backup` needs from the process. */
export interface CopyContext extends BackupContext {
  /** Standard output, for the file `-`. @throws UsageError if it is a terminal. */
  readonly openOutput: () => BackupSink;
  /** Makes standard output durable, if it is a file. */
  readonly syncOutput?: (() => void) | undefined;
}

/** Where a backup goes. */
interface Target {
  /** Runs a copy. A file keeps its bytes only if it succeeds. */
  readonly keep: <T>(copy: (sink: BackupSink) => Promise<T>) => Promise<T>;
  readonly canStartAgain: () => boolean;
}

function targetOf(file: string, context: CopyContext): Target {
  const { openOutput, syncOutput, clock, random } = context;
  if (file !== pipeName) {
    const location = locationOf(file);
    const keep: Target["keep"] = async (copy) =>
      withDiskErrors(file, async () => {
        await removeAbandonedTempFiles(location.disk, clock);
        return keepBackup(location, random, copy);
      });
    return { keep, canStartAgain: () => true };
  }
  const output = openOutput();
  let isUsed = false;
  const sink: BackupSink = async (bytes) => {
    isUsed = true;
    await output(bytes);
  };
  const keep: Target["keep"] = async (copy) => {
    const saved = await copy(sink);
    syncOutput?.();
    return saved;
  };
  return { keep, canStartAgain: () => !isUsed };
}

/** A backup under way. */
interface Copying extends BackupContext {
  readonly options: BackupOptions;
  readonly source: LogSource;
  readonly target: Target;
  readonly progress: BackupProgress;
  readonly clusterId: string;
}

/** A backup of one log, or of a cluster. */
export type Saved = BackupSummary | (BackupSummary & ClusterCounts);

/**
 * Runs the command.
 *
 * @throws UsageError; ProglogError if the cluster or the disk fails; the signal's reason.
 */
export async function backup(options: BackupOptions, context: CopyContext): Promise<Saved> {
  const { clock, random, signal, print, note, showProgress } = context;
  const { file, servers, secrets, discovery, timeoutMs, logName } = options;
  const target = targetOf(file, context);
  const connection = { servers, secrets, discovery, timeoutMs };
  const source = new LogSource({ ...connection, logName, clock, random, signal });
  const progress = new BackupProgress(clock, showProgress);
  try {
    const clusterId = await clusterIdOf(source, options, clock);
    const destination = file === pipeName ? "the pipe's reader" : "the disk";
    progress.onStall(() =>
      note(`Waiting for a node to send records, or for ${destination} to take them.`),
    );
    const copying = { ...context, options, source, target, progress, clusterId };
    const saved = await (logName === undefined ? saveCluster(copying) : saveLog(copying));
    progress.end();
    const say = file === pipeName ? note : print;
    say(options.json === true ? jsonOf(file, saved) : lineOf(file, saved));
    return saved;
  } finally {
    progress.end();
    await source.close();
  }
}

async function clusterIdOf(
  source: LogSource,
  { servers, secrets = {} }: BackupOptions,
  clock: Clock,
): Promise<string> {
  try {
    return await source.clusterId();
  } catch (error) {
    if (!(error instanceof ProglogError) || error.code !== "unavailable") throw error;
    const hint = await gatewayHint(servers, secretsFrom(secrets, clock), clock);
    throw hint === undefined ? error : new UsageError(hint);
  }
}

/** Asks one node after another, followers first, until each has failed and the time is up. */
async function saveCluster(copying: Copying): Promise<Saved> {
  const { options, source, target, progress, clock, signal, clusterId } = copying;
  const secrets = secretsFrom(options.secrets ?? {}, clock);
  const parts = {
    clock,
    signal,
    clusterId: () => clusterId,
    credentials: () => credentialsWith(secrets),
    limits: { dialClock: clock },
    onProgress: (bytes: number, all: number) => progress.at("Copying the cluster", bytes, all),
  };
  const deadline = source.deadline();
  let failures = new Map<string, SourceError>();
  for (;;) {
    const address = source.servers.readTarget([...failures.keys()]);
    try {
      return await target.keep(async (sink) => copyCluster({ ...parts, address }, sink));
    } catch (error) {
      if (!(error instanceof SourceError)) throw error;
      failures.set(address, error);
      if (isRefusal(error) || !target.canStartAgain()) throw error;
    }
    if (source.servers.hasUntried([...failures.keys()])) continue;
    if (!(await backOffBeforeRetry(clock, roundPauseMs, deadline)))
      throw clearest([...failures.values()]);
    failures = new Map();
  }
}

/** The error of a node that has answered explains more than that of a node that is down. */
function clearest(errors: readonly SourceError[]): SourceError {
  return errors.reduce((best, error) =>
    best.code === "unavailable" && error.code !== "unavailable" ? error : best,
  );
}

async function saveLog(copying: Copying): Promise<Saved> {
  const { options, source, target, progress, clock, random, clusterId } = copying;
  for (let starts = 1; ; starts += 1) {
    const { startOffset, endOffset } = rangeOf(await source.bounds(), options.from);
    const origin = { clusterId, startOffset, takenMs: clock.wallNow() };
    const described = await source.describe();
    try {
      return await target.keep(async (sink) => {
        const writer = new BackupWriter(sink, random, origin, { kind: "log", log: described.log });
        const onProgress = (end: number): void =>
          progress.at("Copying the log", writer.endOffset - startOffset, end - startOffset);
        await copyLog({ source, described, endOffset, clock, onProgress }, writer);
        return writer.finish();
      });
    } catch (error) {
      const isOvertaken = isTrimmedError(error) || hasCode(error, "tombstones-purged");
      if (!isOvertaken || starts === startsMax || !target.canStartAgain()) throw error;
    }
  }
}

interface Range {
  readonly startOffset: number;
  readonly endOffset: number;
}

/** @throws ProglogError if the log has no record at the offset `from`. */
function rangeOf({ startOffset, endOffset }: Range, start: number | undefined): Range {
  if (start === undefined) return { startOffset, endOffset };
  if (start < startOffset) {
    const detail = `The log starts at offset ${String(startOffset)}; --from is ${String(start)}.`;
    throw new ProglogError("offset-trimmed", detail, { fields: { startOffset } });
  }
  if (start >= endOffset && start > 0) {
    const detail = `Nothing to copy: the next record will get offset ${String(endOffset)}.`;
    throw new ProglogError("offset-out-of-range", detail, { fields: { endOffset } });
  }
  return { startOffset: start, endOffset };
}

function jsonOf(file: string, saved: Saved): string {
  const { takenMs, startOffset, endOffset, ...rest } = saved;
  const range = "logCount" in saved ? {} : { startOffset, endOffset };
  return JSON.stringify({ file, ...range, ...rest, takenAt: new Date(takenMs).toISOString() });
}

function lineOf(file: string, saved: Saved): string {
  const name = file === pipeName ? "Saved" : `${file}:`;
  const what = "logCount" in saved ? countsText(saved) : recordsText(saved);
  return `${name} ${what}, ${roundBytes(saved.bytes)}, from cluster ${saved.clusterId}`;
}

function recordsText({ count, startOffset, endOffset }: BackupSummary): string {
  if (endOffset === startOffset) return "no records, because the log is empty";
  return `${String(count)} records, offsets ${String(startOffset)} to ${String(endOffset - 1)}`;
}

/** Says how much a backup of a cluster holds. */
export function countsText({ logCount, count, cursorCount, queueCount }: ClusterCounts): string {
  const all = [counted(logCount, "log"), counted(count, "record"), counted(cursorCount, "cursor")];
  return [...all, counted(queueCount, "queue")].join(", ");
}
