/**
 * `proglog bucket`: lists, checks and deletes what clusters have in a bucket. No node has to run.
 * Only `forget` changes anything.
 */
import { createInterface } from "node:readline";

import { openBucket } from "../../../agent/bucket/open-bucket.ts";
import { chooseCluster, clustersIn } from "../../../restore/bucket/backup-catalog.ts";
import { timeText } from "../../../restore/bucket/backup-catalog.ts";
import { BucketCalls } from "../../../restore/bucket/bucket-calls.ts";
import { checkBucket, noBackup } from "../../../restore/bucket/check-bucket.ts";
import type { BucketCheck } from "../../../restore/bucket/check-bucket.ts";
import {
  clustersSharingSegment,
  describeCluster,
} from "../../../restore/bucket/describe-cluster.ts";
import type { ClusterDescription } from "../../../restore/bucket/describe-cluster.ts";
import { forgetCluster } from "../../../restore/bucket/forget-cluster.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { forkText } from "../../../restore/bucket/forks.ts";
import { bucketLimits } from "../../../service/bucket/limits.ts";
import { counted } from "../../../service/explain/types.ts";
import type { Bucket } from "../../../storage/bucket/bucket.ts";
import { BackupProgress, progressLine, roundBytes } from "../backup/backup-progress.ts";
import type { Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { escapeLine } from "../queues/lines.ts";
import type { BucketOptions } from "./bucket-options.ts";

/** Even an idle cluster writes a base each day. */
const aliveMs = bucketLimits.baseMs + 60 * 60_000;

type BucketSession = Pick<Session, "clock" | "output" | "stopping" | "context" | "timeoutMs">;

interface Run extends BucketOptions {
  readonly session: BucketSession;
  readonly calls: BucketCalls;
  readonly progress: BackupProgress;
}

/** A result for `--json`, the lines for people, and the exit code if it isn't 0. */
type Result = readonly [result: object, lines: readonly string[], code?: number];

/**
 * Runs the command, and returns its exit code.
 *
 * @param given A bucket that is already open.
 * @throws UsageError, BucketError, the signal's reason.
 */
export async function runBucket(
  options: BucketOptions,
  session: BucketSession,
  given?: Bucket,
): Promise<number> {
  const { clock, output, stopping: signal, context } = session;
  const bucket = given ?? (await openBucket(options.place));
  const { random } = context;
  const calls = new BucketCalls({
    bucket,
    clock,
    random,
    signal,
    firstPatienceMs: session.timeoutMs,
    onWait: context.complain,
  });
  const progress = new BackupProgress(clock, progressLine(context));
  const running = { list, check, forget }[options.action]({ ...options, session, calls, progress });
  const [result, lines, code = exitCodes.done] = await running.finally(() => progress.end());
  for (const line of options.json ? [JSON.stringify(result)] : lines.map(escapeLine)) {
    await output.line(line);
  }
  return code;
}

async function clustersOf({ calls, clusterId }: Run): Promise<string[]> {
  return clusterId === undefined ? clustersIn(calls) : [await chooseCluster(calls, clusterId)];
}

async function list(run: Run): Promise<Result> {
  const { calls, session } = run;
  const found: ClusterDescription[] = [];
  for (const id of await clustersOf(run)) found.push(await describeCluster(calls, id));
  if (found.length === 0) session.context.complain(`${calls.address} has no cluster.`);
  return [found.map(jsonOf), found.flatMap(linesOf)];
}

function jsonOf({ spans, newestMs, ...rest }: ClusterDescription): object {
  const times = spans.map(({ fromMs, toMs }) => ({ from: timeText(fromMs), to: timeText(toMs) }));
  return { ...rest, times, newestAt: newestMs === undefined ? null : timeText(newestMs) };
}

const noBase = "  restore  nothing: it has no complete base. Its nodes may still need its segments";

function linesOf(cluster: ClusterDescription): string[] {
  const { clusterId, spans, newestMs = 0, baseCount, objectCount, bytes } = cluster;
  const line = (what: string, fromMs: number, toMs: number): string =>
    `  ${what.padEnd(7)}  ${timeText(fromMs)} to ${timeText(toMs)}`;
  const times = spans.flatMap(({ fromMs, toMs }, at) => {
    const nextMs = spans[at + 1]?.fromMs ?? (newestMs > toMs ? newestMs : undefined);
    const gap = nextMs === undefined ? [] : [line("gap", toMs, nextMs)];
    return [line("restore", fromMs, toMs), ...gap];
  });
  const sizes = [
    `segments ${roundBytes(bytes.segments)}`,
    `journal ${roundBytes(bytes.journal)}`,
    `${counted(baseCount, "base")} ${roundBytes(bytes.bases)}`,
  ];
  return [
    clusterId,
    ...(times.length > 0 ? times : [noBase]),
    ...remarksOn(cluster),
    `  size     ${roundBytes(bytes.all)} in ${counted(objectCount, "object")}: ${sizes.join(", ")}`,
  ];
}

function* remarksOn(cluster: ClusterDescription): Generator<string, void, undefined> {
  const { fromClusterId, sharesWith, needs, missingCount, forks } = cluster;
  const from = cluster.hasOriginal ? fromClusterId : "a cluster that isn't here";
  if (fromClusterId !== undefined) yield `  origin   restored or recovered from ${from}`;
  if (sharesWith.length > 0) yield `  origin   has the same segments as ${sharesWith.join(", ")}`;
  const segments = missingCount > 0 ? counted(missingCount, "segment") : "segments";
  if (needs.length > 0) yield `  needs    ${segments} of ${needs.join(", ")}`;
  else if (missingCount > 0) yield `  fault    lacks ${segments}; run proglog bucket check`;
  for (const fork of forks) yield `  fault    ${forkText(fork)}`;
}

/** True for what a restore has copied from an intact backup, if no node has run with it. */
async function isUnusedCopy(
  { calls }: Run,
  one: BucketCheck,
  all: readonly BucketCheck[],
): Promise<boolean> {
  if (one.faults.length !== 1 || one.faults[0]?.what !== noBackup) return false;
  const sharers = await clustersSharingSegment(calls, one.clusterId);
  return all.some(({ clusterId, faults }) => faults.length === 0 && sharers.includes(clusterId));
}

async function check(run: Run): Promise<Result> {
  const { calls, progress, toEntry } = run;
  const ids =
    toEntry === undefined ? await clustersOf(run) : [await chooseCluster(calls, run.clusterId)];
  // A wrong prefix must not look like an intact backup.
  if (ids.length === 0) throw new Error(`${calls.address} has no cluster. Check the prefix.`);
  const checks: BucketCheck[] = [];
  for (const id of ids) {
    const onProgress = (bytes: number): void => progress.at(`Checking ${id}`, bytes, undefined);
    checks.push(await checkBucket(calls, id, { toEntry, onProgress }));
  }
  const copies = new Set<string>();
  for (const one of checks) if (await isUnusedCopy(run, one, checks)) copies.add(one.clusterId);
  const lines = checks.flatMap(({ clusterId, objectCount, bytes, faults, gapCount, ...end }) => {
    const read = `${counted(objectCount, "object")}, ${roundBytes(bytes)}`;
    if (copies.has(clusterId)) return `${clusterId}: ${read}, copied segments with no backup`;
    const verdict = faults.length === 0 ? "intact" : counted(faults.length, "fault");
    const gaps = gapCount === 0 ? "" : `; ${counted(gapCount, "gap")}, which bucket list shows`;
    return [
      ...faults.map(({ key, what }) => `${key}: ${what}`),
      `${clusterId}: ${read}, ${verdict}${gaps}`,
      ...(faults.length === 0 ? endLines(end, toEntry) : []),
    ];
  });
  const isIntact = checks.every(
    ({ clusterId, faults }) => faults.length === 0 || copies.has(clusterId),
  );
  return [checks, lines, isIntact ? exitCodes.done : exitCodes.couldNot];
}

function endLines(
  { lastIndex, lastMs }: Pick<BucketCheck, "lastIndex" | "lastMs">,
  toEntry: number | undefined,
): string[] {
  const end = `  A restore reaches entry ${lastIndex}, written at ${timeText(lastMs)}.`;
  const limit =
    "  The bucket can't show whether later uploads were lost. To check, add --to-entry.";
  return toEntry === undefined ? [end, limit] : [end];
}

async function forget(run: Run): Promise<Result> {
  const { calls, session, progress } = run;
  const clusterId = await chooseCluster(calls, run.clusterId);
  if (run.isForced !== true) await checkUnneeded(calls, clusterId);
  const cluster = await describeCluster(calls, clusterId);
  const note = (line: string): void => session.context.writeError(`${line}\n`);
  const { newestMs } = cluster;
  if (newestMs !== undefined && session.clock.wallNow() - newestMs < aliveMs) {
    const loss = "It would lose its backup, and the records that are only in the bucket.";
    note(`This cluster wrote at ${timeText(newestMs)}, and may still be running. ${loss}`);
  }
  note(
    "This command can't see a restore that is under way, or a recovered cluster that hasn't run.",
  );
  if (!run.isConfirmed) await confirm(session, cluster);
  const onProgress = (bytes: number): void => progress.at("Deleting", bytes, cluster.bytes.all);
  const { count, bytes } = await forgetCluster(calls, clusterId, onProgress);
  const line = `forgot ${clusterId}: deleted ${counted(count, "object")}, ${roundBytes(bytes)}`;
  return [{ forgot: clusterId, objectCount: count, bytes }, [line]];
}

/** @throws Error if `bucket list` says that another cluster needs this one's objects. */
async function checkUnneeded(calls: BucketCalls, clusterId: string): Promise<void> {
  for (const id of await clustersIn(calls)) {
    if (id === clusterId || !(await describeCluster(calls, id)).needs.includes(clusterId)) continue;
    throw new Error(
      `The cluster ${id} still needs offloaded records of this one, so nothing was deleted. Wait ` +
        "until its bucket-copying finding clears. If this error persists, run proglog bucket " +
        "base. To delete those records anyway, add --force.",
    );
  }
}

/** @throws UsageError unless someone types the id of the cluster. */
async function confirm(session: BucketSession, cluster: ClusterDescription): Promise<void> {
  const { context, stopping: signal } = session;
  if (!context.terminals.stdin) {
    throw new UsageError("This needs a confirmation. Run it in a terminal, or add --yes.");
  }
  const question = "All of this will be deleted. To continue, type the cluster's id: ";
  context.writeError([...linesOf(cluster), question].join("\n"));
  const lines = createInterface({ input: context.stdin, signal });
  const answer = await lines[Symbol.asyncIterator]().next();
  lines.close();
  signal.throwIfAborted();
  if (answer.done !== true && answer.value.trim() === cluster.clusterId) return;
  throw new UsageError("That isn't the cluster's id. Nothing was deleted.");
}
