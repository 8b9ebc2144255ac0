/**
 * `proglog-node recover`: compares the nodes that survive the loss of a majority, and makes a new
 * cluster from one of them. With `--before-entry`, that cluster lacks an entry that stops every
 * node.
 *
 * With `--dry-run`, the command only reads. Otherwise it changes a single directory, and only after
 * someone has typed the id of the cluster. The command locks that directory, so its node must be
 * stopped.
 */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";

import type { Argv } from "yargs";

import { preservingOwner } from "../../agent/file-ownership.ts";
import { whyNotBefore } from "../../restore/dropped-entries.ts";
import { recover } from "../../restore/recover.ts";
import type { Recovered } from "../../restore/recover.ts";
import { nodeOptions } from "../../agent/options/options.ts";
import { UsageError } from "../../common/usage-error.ts";
import { StartError } from "../../agent/start-error.ts";
import { systemRandom } from "../../common/system.ts";
import {
  compare,
  isFurther,
  nodeReportOf,
  parseNodeReports,
} from "../../restore/surviving-nodes.ts";
import type { NodeReport } from "../../restore/surviving-nodes.ts";
import { LevelDbCheckpointStore } from "../../storage/checkpoint/leveldb-checkpoint.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import { NodeDisk } from "../../storage/disk/node-disk.ts";
import { inspectDirectory } from "../../storage/inspect/inspect.ts";
import { exitCodes } from "../process-context.ts";
import type { ProcessContext } from "../process-context.ts";
import { integerOf, textsOf } from "../proglog/flags.ts";
import { warnIfRunning } from "./lock-holder.ts";
import type { SplitArguments } from "./node-flags.ts";
import {
  backupLines,
  badEntryLines,
  doneLines,
  droppedLines,
  nodeReportLines,
  verdictLines,
} from "./recover-lines.ts";

export interface RecoverOptions {
  readonly dataDirs: readonly string[];
  readonly peerReports: readonly string[];
  readonly isDryRun: boolean;
  readonly isJsonPrinted: boolean;
  readonly acceptsDamage: boolean;
  readonly beforeEntry: number | undefined;
  /**
   * The cluster's id from `--yes-i-lose-data`, which confirms the recovery. Without that flag, the
   * command asks the user to type the id.
   */
  readonly confirmed: string | undefined;
}

export function addRecoverFlags(command: Argv): Argv {
  return command
    .option("data-dir", {
      array: true,
      string: true,
      nargs: 1,
      describe: "Data directory of a stopped node. Can be repeated with --dry-run.",
    })
    .option("dry-run", { boolean: true, describe: "Compare the nodes, and change nothing." })
    .option("peer-report", {
      array: true,
      string: true,
      nargs: 1,
      describe: "Output of --dry-run --json on another machine. Can be repeated.",
    })
    .option("yes-i-lose-data", {
      string: true,
      nargs: 1,
      describe: "Id of the cluster. Without it, the command asks for the id.",
    })
    .option("accept-damage", {
      boolean: true,
      describe: "Recover a damaged directory, and give up what --dry-run lists.",
    })
    .option("before-entry", {
      string: true,
      nargs: 1,
      describe: "Index of an entry that stops every node. Drop it and all later ones.",
    })
    .option("json", { boolean: true, describe: "Print one JSON object." });
}

/** Reads the flags of the command. @throws UsageError */
export function recoverOptions(split: SplitArguments): RecoverOptions {
  const dataDirs = textsOf(split, "data-dir");
  const peerReports = textsOf(split, "peer-report");
  const isDryRun = split["dry-run"] === true;
  if (dataDirs.length === 0 && !(isDryRun && peerReports.length > 0)) {
    throw new UsageError("recover needs --data-dir.");
  }
  if (dataDirs.length > 1 && !isDryRun) {
    throw new UsageError("recover changes only one directory. To compare several, add --dry-run.");
  }
  const [confirmed, ...more] = textsOf(split, "yes-i-lose-data");
  if (more.length > 0) throw new UsageError("Use --yes-i-lose-data only once.");
  const isJsonPrinted = split["json"] === true;
  const acceptsDamage = split["accept-damage"] === true;
  const beforeEntry = integerOf(split, "before-entry", { min: 1, max: Number.MAX_SAFE_INTEGER });
  if (beforeEntry !== undefined && dataDirs.length === 0) {
    throw new UsageError("--before-entry needs --data-dir.");
  }
  return { dataDirs, peerReports, isDryRun, isJsonPrinted, acceptsDamage, beforeEntry, confirmed };
}

/** Runs the command. @throws UsageError, StartError, DamageError, ProglogError */
export async function runRecover(
  options: RecoverOptions,
  context: ProcessContext,
): Promise<number> {
  const reported = options.peerReports.flatMap((path) => readReport(path, context));
  if (options.isDryRun) return dryRun(options, reported, context);
  const [dataDir = ""] = options.dataDirs;
  return preservingOwner(dataDir, async () => realRun(dataDir, options, reported, context));
}

async function realRun(
  dataDir: string,
  options: RecoverOptions,
  reported: readonly NodeReport[],
  context: ProcessContext,
): Promise<number> {
  const disk = await diskOf(dataDir);
  const lock = await disk.lock().catch(cannotLock);
  try {
    const nodeReport = await nodeReportAt(dataDir, options, context);
    checkEntries(nodeReport, options);
    checkFit(nodeReport, reported, options);
    await confirm(nodeReport, reported, options, context);
    const recovered = await recoverAt(disk, options, context);
    const { print } = context;
    if (options.isJsonPrinted) print(JSON.stringify({ dataDir: resolve(dataDir), ...recovered }));
    else for (const line of doneLines(dataDir, recovered)) print(line);
    return exitCodes.asAsked;
  } finally {
    await lock.release();
  }
}

async function recoverAt(
  disk: NodeDisk,
  { acceptsDamage, beforeEntry }: RecoverOptions,
  { clock, hostname }: ProcessContext,
): Promise<Recovered> {
  const { raftLogFileBytes } = nodeOptions({}, hostname);
  const path = join(disk.rootDirectory, "checkpoint");
  return recover({
    disk,
    clock,
    random: systemRandom,
    raftLogFileBytes,
    acceptsDamage,
    beforeEntry,
    openCheckpoints: async () => LevelDbCheckpointStore.open(path),
  });
}

async function dryRun(
  options: RecoverOptions,
  reported: readonly NodeReport[],
  context: ProcessContext,
): Promise<number> {
  const { print } = context;
  const { dataDirs, isJsonPrinted, beforeEntry } = options;
  const here: NodeReport[] = [];
  for (const dataDir of dataDirs) {
    await diskOf(dataDir);
    warnIfRunning(dataDir, context);
    here.push(await nodeReportAt(dataDir, options, context));
  }
  const all = distinct([...here, ...reported]);
  const comparison = compare(all);
  const { best: bestHere } = compare(here);
  if (beforeEntry !== undefined && bestHere !== undefined) checkEntries(bestHere, options);
  if (isJsonPrinted) {
    const { best, missing, isComplete } = comparison;
    const verdict = { recover: best?.nodeId ?? null, missing, isComplete };
    print(JSON.stringify({ directories: comparison.order, ...verdict }));
  } else {
    for (const line of comparison.order.flatMap(nodeReportLines)) print(line);
    for (const line of verdictLines(comparison)) print(line);
  }
  return exitCodes.asAsked;
}

/** Removes duplicates. @throws UsageError if the nodes are from different clusters. */
function distinct(nodeReports: readonly NodeReport[]): NodeReport[] {
  const clusters = new Set(nodeReports.map(({ clusterId }) => clusterId));
  if (clusters.size > 1) {
    const ids = [...clusters].map(String).join(", ");
    throw new UsageError(`The directories belong to different clusters: ${ids}.`);
  }
  // The first report of a node wins, because a saved one may be older than a directory.
  return nodeReports.filter(
    (one) => one === nodeReports.find(({ nodeId }) => nodeId === one.nodeId),
  );
}

/** Opens a directory. @throws UsageError if it isn't the data directory of a node. */
async function diskOf(dataDir: string): Promise<NodeDisk> {
  const disk = new NodeDisk(dataDir);
  const names = existsSync(dataDir) ? await disk.list("") : [];
  if (names.includes("identity.json")) return disk;
  throw new UsageError(`${dataDir} isn't the data directory of a node. Check --data-dir.`);
}

function cannotLock(error: unknown): never {
  const isLocked = error instanceof DiskError && error.fault === "locked";
  if (!isLocked) throw error;
  const what = "The data directory is in use by another process, such as a running node";
  throw new StartError(`${what}. Stop it first. Nothing was changed.`, { cause: error });
}

/** @throws StartError if the identity of the node can't be read. */
async function nodeReportAt(
  dataDir: string,
  { beforeEntry }: RecoverOptions,
  { clock }: ProcessContext,
): Promise<NodeReport> {
  const inspection = await inspectDirectory(dataDir);
  const disk = new NodeDisk(dataDir, "read");
  const nodeReport = await nodeReportOf(resolve(dataDir), { disk, clock, beforeEntry }, inspection);
  if (nodeReport !== undefined) return nodeReport;
  const [first] = inspection.faults;
  const why = first === undefined ? "It has no identity" : `${first.file}: ${first.what}`;
  throw new StartError(`Can't recover ${dataDir}. ${why}.`);
}

function readReport(path: string, { readFile }: ProcessContext): NodeReport[] {
  let text: string;
  try {
    text = readFile(path);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`Can't read the report ${path}.`, { cause: error });
  }
  const nodeReports = parseNodeReports(text);
  if (nodeReports !== undefined) return nodeReports;
  const wanted = "the output of proglog-node recover --dry-run --json";
  throw new UsageError(`${path} isn't a report. Use ${wanted}.`);
}

/** @throws UsageError if `--before-entry` doesn't fit; StartError if a kept entry would fail. */
function checkEntries(nodeReport: NodeReport, { beforeEntry }: RecoverOptions): void {
  const refusal = beforeEntry === undefined ? undefined : whyNotBefore(beforeEntry, nodeReport);
  if (refusal !== undefined) throw new UsageError(refusal);
  if (nodeReport.badEntry === undefined) return;
  throw new StartError(["Nothing was changed.", ...badEntryLines(nodeReport.badEntry)].join(" "));
}

/** @throws StartError if another node is a better choice, or if this one is damaged. */
function checkFit(
  nodeReport: NodeReport,
  reported: readonly NodeReport[],
  { acceptsDamage }: RecoverOptions,
): void {
  distinct([nodeReport, ...reported]);
  const further = reported.find((other) => isFurther(other, nodeReport));
  if (further !== undefined) {
    const name = further.name ?? further.nodeId;
    const theirs = `${name} has a more complete log, up to index ${String(further.lastIndex)}`;
    const remedy = "Recover that node. If it's lost too, leave out its report";
    throw new StartError(`${theirs}. ${remedy}. Nothing was changed.`);
  }
  const [first] = nodeReport.damage;
  if (first === undefined || acceptsDamage) return;
  const where = `${first.file} at ${String(first.position)}: ${first.what}`;
  const loss = droppedLines(nodeReport).join("; ");
  const drops = loss === "" ? "" : `, which drops ${loss}`;
  const remedy = `Recover another node, or accept the loss with --accept-damage${drops}`;
  throw new StartError(`The directory is damaged: ${where}. ${remedy}. Nothing was changed.`);
}

/** @throws UsageError unless someone types the id of the cluster. */
async function confirm(
  nodeReport: NodeReport,
  reported: readonly NodeReport[],
  { confirmed, isJsonPrinted }: RecoverOptions,
  { ask, print, complain }: ProcessContext,
): Promise<void> {
  const { clusterId } = nodeReport;
  if (clusterId === null) throw new UsageError("The node doesn't belong to a cluster yet.");
  const drops = droppedLines(nodeReport);
  if (drops.length > 0 && (confirmed !== undefined || isJsonPrinted)) {
    complain(["The recovery drops:", ...drops].join("\n  "));
  }
  if (confirmed !== undefined) {
    const warning = backupLines(compare([nodeReport, ...reported]));
    if (warning.length > 0) complain(warning.join("\n"));
    if (confirmed === clusterId) return;
    const given = JSON.stringify(confirmed);
    throw new UsageError(`--yes-i-lose-data can't be ${given}. The cluster's id is ${clusterId}.`);
  }
  if (ask === undefined) {
    const remedy = `Run it in a terminal, or add --yes-i-lose-data ${clusterId}`;
    throw new UsageError(`This needs a confirmation. ${remedy}.`);
  }
  if (!isJsonPrinted) {
    for (const line of [
      ...nodeReportLines(nodeReport),
      ...verdictLines(compare([nodeReport, ...reported])),
    ])
      print(line);
  }
  const lost =
    nodeReport.dropped === undefined
      ? "Records that only the lost nodes had"
      : `The entries from ${nodeReport.dropped.firstIndex} on`;
  const answer = await ask(`${lost} will be gone. To continue, type the cluster's id: `);
  if (answer.trim() === clusterId) return;
  throw new UsageError("That isn't the cluster's id. Nothing was changed.");
}
